// Each user's hash as a padlock, which opens when one of Mallory's guesses fits. Without a salt she
// hashes a guess once for all users, and with a salt once for each.
import {
  chooseFont,
  commandsSoFar,
  definePicture,
  drawIcon,
  drawTag,
  gauge,
  path,
  text,
} from "/static/player/drawing.js";

const count = (number) => number.toLocaleString("en");

function drawLock(scene, view, { x, y }, size, { user, hash, cracked }, isShared) {
  const font = chooseFont(view);
  drawIcon(scene, { x, y }, cracked ? "unlocked" : "lock", size, cracked ? "bad" : "info");
  const rows = [
    [user, { strong: true }],
    [hash.slice(0, 6), { mono: true, tone: isShared ? "warn" : "muted" }],
    [cracked, { tone: "bad" }],
  ];
  for (const [i, [words, style]] of rows.entries())
    text(scene, x, y + size / 2 + 10 + 17 * i, words, { ...font, ...style });
}

/** The whole seconds since she stole the table as it is now. */
function countSeconds(view) {
  const last = commandsSoFar(view).at(-1);
  return last?.action === "steal" ? Math.floor((view.t_us - last.t_us) / 1e6) : null;
}

function readTable({ nodes }) {
  const [{ table }, { loot }] = [nodes.accounts.state, nodes.GPU.state];
  const isStolen = loot.length > 0 && loot[0].hash === table[0].hash;
  return { isStolen, rows: isStolen ? loot : table.map((row) => ({ ...row, cracked: "" })) };
}

function draw(scene, view) {
  const { state, constants, width, narrow } = view;
  const { tried, guess, hashes, cracked, looked_up } = state.nodes.GPU.state;
  const { isStolen, rows } = readTable(state);
  const [done, work] = isStolen ? [tried, hashes] : [0, 0];
  const font = chooseFont(view);
  const seconds = countSeconds(view);
  const size = narrow ? 36 : 60;
  const [guessY, hashY, lockY] = narrow ? [52, 98, 148] : [60, 124, 200];
  text(scene, 0, 9, `${count(done)} of ${count(constants.dictionary_size)} words tried`, {
    ...font,
    anchor: "start",
  });
  text(scene, width, 9, `${count(work)} hashes${seconds === null ? "" : `, ${seconds} s`}`, {
    ...font,
    anchor: "end",
  });
  gauge(scene, { x: 0, y: 21, width, height: 10 }, done / constants.dictionary_size, {
    tone: "accent",
  });
  const isSalted = Boolean(rows[0].salt);
  const tone = isStolen ? "accent" : "empty";
  for (const [i, row] of rows.entries()) {
    const lock = { x: ((i + 0.5) * width) / rows.length, y: lockY };
    const hasher = { x: isSalted ? lock.x : width / 2, y: hashY };
    const way = [{ x: width / 2, y: guessY }, hasher, { x: lock.x, y: lockY - size / 2 - 3 }];
    path(scene, way, { tone: row.cracked ? "empty" : tone, thick: isStolen && !row.cracked });
    if (isSalted)
      drawTag(scene, view, hasher, { text: `${narrow ? "" : "salt "}+${row.salt}`, tone: "token" });
    const isShared = rows.some((other) => other !== row && other.hash === row.hash);
    drawLock(scene, view, lock, size, row, isShared);
  }
  if (!isSalted)
    drawTag(
      scene,
      view,
      { x: width / 2, y: hashY },
      { text: "one hash tests all accounts", tone: "token" },
    );
  const words = isStolen ? `guess: ${guess}` : "Mallory has not stolen this table";
  drawTag(
    scene,
    view,
    { x: width / 2, y: guessY },
    { icon: "attacker", text: words, tone: "accent" },
  );
  const y = lockY + size / 2 + 66;
  const how = `${looked_up} from her precomputed table, ${cracked - looked_up} by guessing`;
  text(scene, width / 2, y, isStolen ? how : "", font);
  return y + 10;
}

function describe({ state, constants }) {
  const { tried, cracked, looked_up } = state.nodes.GPU.state;
  const { isStolen, rows: table } = readTable(state);
  const rows = table.map((row) => {
    const twins = table.filter((other) => other !== row && other.hash === row.hash);
    const hash = twins.length ? `the same as ${twins[0].user}'s` : "unique";
    return [row.user, row.salt || "none", hash, row.cracked ? `cracked: ${row.cracked}` : "safe"];
  });
  const progress = `Mallory has tried ${count(tried)} of ${count(constants.dictionary_size)} words.`;
  const how = `She got ${looked_up} from her precomputed table, and ${cracked - looked_up} by guessing.`;
  return {
    summary: isStolen ? `${progress} ${how}` : "Mallory has not stolen this table.",
    parts: [{ title: "Accounts", columns: ["User", "Salt", "Hash", "Password"], rows }],
  };
}

export default definePicture(draw, { guessing: countSeconds }, describe);
