// What a responder has to go on: the database's audit log, the invoice service and its backups.
import {
  cells,
  definePicture,
  HEADING,
  LABEL,
  NOTE,
  rect,
  SMALL,
  server,
  text,
} from "/static/player/drawing.js";
import { aliceLine, leaving } from "./exchange.js";

const COLUMNS = { Time: 0.02, "Calling service": 0.18, "For customer": 0.48, "Rows read": 0.78 };
const [ROWS, ROW, BACKUPS] = [6, 19, 6];

function draw(scene, view) {
  const { state, narrow } = view;
  const { database, invoices } = state.nodes;
  const span = Math.min(view.width - 4, 540);
  const left = (view.width - span) / 2;
  const row = (y, values, style) => {
    for (const [i, part] of Object.values(COLUMNS).entries())
      text(scene, left + part * span, y, values[i], { ...LABEL, ...style });
  };
  text(scene, left, 10, "Audit log of the database", HEADING);
  row(30, Object.keys(COLUMNS), { tone: "muted" });
  const entries = database.state.audit.slice(-ROWS);
  for (let i = 0; i < ROWS; i++) {
    const odd = entries[i]?.customer === "nobody";
    const area = { x: left, y: 40 + i * ROW, width: span, height: ROW - 2 };
    rect(scene, area, { tone: odd ? "bad" : "wire", fill: "tint", radius: 3 });
    if (!entries[i]) continue;
    const { time, caller, customer, rows } = entries[i];
    row(
      area.y + area.height / 2,
      [time, caller, customer, rows],
      odd ? { tone: "bad", strong: true } : {},
    );
  }
  const below = 50 + ROWS * ROW;
  const first = database.state.totals.find(({ customer }) => customer === "nobody")?.time;
  const finding = first ? `First read for no customer: ${first}` : "Every read was for a customer";
  text(scene, left, below, finding, { ...LABEL, strong: true, tone: first ? "bad" : "ok" });
  const alice = aliceLine(state);
  text(scene, left + span, below, `Alice ${alice.text}`, {
    ...SMALL,
    anchor: "end",
    tone: alice.tone,
  });
  const isolated = state.links.some(({ src, how }) => src === "invoices" && how.cut);
  const { intruder, patched, backups } = invoices.state;
  const box = { x: left, y: below + 14, width: narrow ? 138 : 170, height: 60 };
  server(scene, view, box, {
    node: invoices,
    title: "Invoice service",
    tone: isolated ? "warn" : intruder ? "bad" : "plain",
    dashed: isolated,
    lines: [
      isolated ? "isolated" : intruder ? "intruder inside" : "serving",
      patched ? "library patched" : "vulnerable library",
    ],
  });
  const x = box.x + box.width + 10;
  const shown = backups.length > BACKUPS ? [...backups.slice(0, 3), ...backups.slice(-3)] : backups;
  const places = Array.from({ length: BACKUPS }, (_, i) =>
    i < shown.length ? { text: `${shown[i]} s`, tone: "info" } : null,
  );
  text(scene, x, box.y + 12, "Its backups were made at", NOTE);
  cells(scene, { x, y: box.y + 26, width: left + span - x, height: 28 }, places);
  return box.y + box.height + 3;
}

export default definePicture(draw, { leaving });
