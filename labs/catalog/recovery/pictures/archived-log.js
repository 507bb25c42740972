// The newest statements of the archived log as a tape, which a line cuts at the recovery target.
// Below it is the table that a replay fills, and the backups from which a restore begins.
import {
  around,
  arrow,
  CAPTION,
  cells,
  circle,
  cross,
  definePicture,
  HEADING,
  LABEL,
  offerTap,
  path,
  rect,
  SMALL,
  server,
  side,
  text,
} from "/static/player/drawing.js";
import { activeOf, columnOf, database, dayOf, NUMBERS } from "./disaster.js";

const [TAPE, TABLE, MACHINES] = [136, 212, 290];
const MISTAKE = "DROP TABLE orders";

const secondOf = (time) => time.split(":").reduce((sum, part) => 60 * sum + Number(part), 0);
const isOrder = ({ statement }) => statement.startsWith("INSERT");

function draw(scene, view) {
  const { left, span } = columnOf(view);
  const active = activeOf(view);
  const { replayed, target } = active.state;
  const pitch = (span - 16) / view.constants.statements_kept;
  const log = replayed.length ? replayed : view.state.nodes.backups.state.log;
  const entries = log.map(({ time, statement }, i) => ({
    time,
    statement,
    x: left + 8 + (i + 0.5) * pitch,
    isReplayed: !target || secondOf(time) <= secondOf(target),
  }));
  const count = entries.filter(({ isReplayed }) => isReplayed).length;
  text(scene, left, 10, "The end of the archived log", HEADING);
  const tape = { x: left + 8, y: TAPE - 28, width: span - 16, height: 56 };
  rect(scene, tape, { tone: "empty", layer: "back" });
  rect(scene, { ...tape, width: count * pitch }, { tone: "accent", fill: "tint", layer: "back" });
  for (const [i, entry] of entries.entries()) drawStatement(scene, entry, i % 2 ? 72 : 36);
  for (const { x, time, statement } of entries) {
    const [hour, minute, second] = time.split(":").map(Number);
    offerTap(scene, view, `statement ${time}`, {
      area: around({ x, y: TAPE }, pitch - 2, tape.height),
      label: `Stop the replay after ${statement}, at ${time}`,
      action: "set_target",
      args: { hour, minute, second },
    });
  }
  if (entries.length) drawTarget(scene, tape, count * pitch, target, count === entries.length);
  else text(scene, left + span / 2, TAPE, "New statements will appear here", CAPTION);
  drawTable(scene, { x: left, y: TABLE, width: span, height: 58 }, entries, active.state);
  drawMachines(scene, view, left, span, active);
  return MACHINES + 64;
}

function drawTarget(scene, tape, offset, target, isBeyond) {
  const x = tape.x + offset;
  path(scene, `M${x} ${tape.y - 6}V${TAPE + 38}`, { tone: "accent", thick: true, layer: "shapes" });
  const words = target
    ? `${isBeyond ? "no statement" : "stops"} after ${target}`
    : "replay stops at the end";
  const anchor = offset > tape.width / 2 ? "end" : "start";
  text(scene, x, TAPE + 48, words, { ...SMALL, tone: "accent", strong: true, anchor });
}

function drawStatement(scene, entry, top) {
  const { x, time, statement, isReplayed } = entry;
  const tone = isReplayed ? undefined : "muted";
  const [, verb, object = ""] = /^(DROP TABLE|\S+) ?(.+)?$/.exec(statement);
  text(scene, x, top, verb, { ...SMALL, tone });
  text(scene, x, top + 15, object, { ...SMALL, tone, strong: true });
  path(scene, `M${x} ${top + (object ? 24 : 9)}V${TAPE - 28}`, { tone: "wire" });
  const at = { x, y: TAPE - 8 };
  const icon = around(at, 28, 22);
  if (isOrder(entry)) cells(scene, icon, [{ tone: tone ?? "info", fill: "solid", text: "+1" }]);
  else if (object) {
    rect(scene, icon, { tone: tone ?? "warn", radius: 3 });
    cross(scene, at, { tone: tone ?? "warn" });
  } else circle(scene, at, 6, { tone: "muted", fill: "solid" });
  text(scene, x, TAPE + 16, time, { ...SMALL, tone });
}

/** Each order of the log has its place in the table, below its statement. */
function drawTable(scene, area, entries, { role, replayed, lost_orders }) {
  const isDropped = role === "dropped";
  const tone = role === "ok" ? "info" : isDropped ? "bad" : "warn";
  rect(scene, area, { tone, dashed: role !== "ok", layer: "back" });
  const state = { ok: "", dropped: replayed.length ? ": dropped again" : ": dropped" };
  const title = `Table orders${state[role] ?? ": not restored yet"}`;
  text(scene, area.x + 8, area.y + 46, title, { ...LABEL, strong: true, tone });
  const orders = entries.filter(isOrder);
  for (const [i, { x, statement }] of orders.entries()) {
    const isLost = role === "ok" && i >= orders.length - lost_orders;
    const look = role === "ok" && !isLost ? { tone, fill: "solid" } : { tone, dashed: true };
    const order = isLost ? { tone: "bad", text: "lost" } : { text: statement.split(" ").at(-1) };
    const card = around({ x, y: area.y + 20 }, 44, 24);
    cells(scene, card, [role === "ok" ? { ...look, ...order } : look]);
  }
  const mistake = entries.findLast(({ statement }) => statement === MISTAKE);
  if (isDropped && replayed.length && mistake)
    cross(scene, { x: mistake.x, y: area.y + 20 }, { r: 12 });
}

function drawMachines(scene, view, left, span, active) {
  const { applied, step } = active.state;
  const width = Math.min(200, span / 2 - 20);
  const [store, box] = [left, left + span - width].map((x) => ({
    x,
    y: MACHINES,
    width,
    height: 62,
  }));
  server(scene, view, store, {
    title: "Backups",
    icon: "drive",
    tone: step === "reading" ? "warn" : "plain",
    lines: [applied.length ? `restored up to ${dayOf(applied.at(-1))}` : "one each night"],
  });
  const lacks = applied.length ? "target not reached" : undefined;
  database(scene, view, box, active, "Database", { lacks });
  arrow(scene, side(store, "right"), side(box, "left"), { tone: "muted" });
  const top = side(box, "top");
  path(scene, [top, { x: top.x, y: TABLE + 58 }], { tone: "muted" });
}

function describe(view) {
  const { replayed, target, role, lost_orders } = activeOf(view).state;
  const log = replayed.length ? replayed : view.state.nodes.backups.state.log;
  const rows = log.map(({ time, statement }) => [
    time,
    statement,
    !target || secondOf(time) <= secondOf(target) ? "yes" : "no",
  ]);
  const table =
    { ok: `in use. Lost orders: ${lost_orders ?? 0}`, dropped: "dropped" }[role] ??
    "not restored yet";
  return {
    summary: `The table orders is ${table}. A replay stops ${target ? `after ${target}` : "at the end"}.`,
    parts: [
      {
        title: "The end of the archived log",
        columns: ["Time", "Statement", "Within the target"],
        rows,
      },
    ],
  };
}

export default definePicture(draw, NUMBERS, describe);
