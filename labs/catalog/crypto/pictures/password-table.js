// The shop's table of password hashes, what the thief has cracked of her copy, and how far she is
// through her dictionary.
import {
  CAPTION,
  CODE,
  definePicture,
  gauge,
  HEADING,
  LABEL,
  NOTE,
  rect,
  text,
} from "/static/player/drawing.js";

const COLUMNS = { User: 0.02, Salt: 0.17, Hash: 0.32, "Mallory knows": 0.68 };
const [TOP, ROW] = [40, 22];

function draw(scene, { state, constants, width }) {
  const { table } = state.nodes.accounts.state;
  const { loot, tried, guess, hashes, cracked: fallen, looked_up } = state.nodes.GPU.state;
  const span = Math.min(width - 4, 520);
  const left = (width - span) / 2;
  const xs = Object.values(COLUMNS).map((part) => left + part * span);
  const isCurrent = loot.length > 0 && loot[0].hash === table[0].hash;
  const rows = isCurrent ? loot : table;
  text(
    scene,
    left,
    10,
    isCurrent ? "Mallory's copy of the table" : "The shop's password table",
    HEADING,
  );
  const sharing = rows.filter((row) =>
    rows.some((other) => other !== row && other.hash === row.hash),
  );
  for (const [i, name] of Object.keys(COLUMNS).entries()) text(scene, xs[i], 30, name, NOTE);
  for (const [i, { user, salt, hash }] of rows.entries()) {
    const cracked = isCurrent && loot[i].cracked;
    const y = TOP + (i + 0.5) * ROW - 1;
    const isShared = sharing.includes(rows[i]);
    rect(
      scene,
      { x: left, y: TOP + i * ROW, width: span, height: ROW - 2 },
      { tone: cracked ? "bad" : "wire", fill: "tint", radius: 3 },
    );
    text(scene, xs[0], y, user, LABEL);
    text(scene, xs[1], y, salt || "none", {
      ...LABEL,
      mono: Boolean(salt),
      tone: salt ? undefined : "muted",
    });
    text(scene, xs[2], y, hash, { ...CODE, strong: isShared, tone: isShared ? "warn" : undefined });
    if (isShared) text(scene, xs[2] + 66, y, "same", { ...LABEL, tone: "warn" });
    text(scene, xs[3], y, cracked ? `✗ ${cracked}` : "nothing", {
      ...LABEL,
      strong: Boolean(cracked),
      tone: cracked ? "bad" : "muted",
    });
  }
  const y = TOP + table.length * ROW + 16;
  const count = (number) => number.toLocaleString("en");
  const [done, work] = isCurrent ? [tried, hashes] : [0, 0];
  text(
    scene,
    left,
    y,
    `Her dictionary: ${count(done)} of ${count(constants.dictionary_size)} words tried`,
    LABEL,
  );
  gauge(scene, { x: left, y: y + 11, width: span, height: 12 }, done / constants.dictionary_size, {
    tone: "accent",
  });
  text(scene, left, y + 37, done ? `last guess: ${guess}` : "no guess yet", NOTE);
  text(scene, left + span, y + 37, `${count(work)} hashes computed`, { ...CAPTION, anchor: "end" });
  const how = `${looked_up} found in her precomputed table, ${fallen - looked_up} by guessing`;
  text(scene, left, y + 55, isCurrent ? how : "She has not stolen this table yet", LABEL);
  return y + 66;
}

export default definePicture(draw);
