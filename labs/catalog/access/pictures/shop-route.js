// The way of a request through the simulated shop, from its two callers to the database.
import {
  CODE,
  LABEL,
  legend,
  link,
  NOTE,
  path,
  server,
  side,
  text,
} from "/static/player/drawing.js";
import { aliceLine, byCaller } from "./exchange.js";

/** Joins each pair of boxes from left to right, with the messages between those nodes. */
export function join(scene, view, boxes, pairs) {
  const look = byCaller(view);
  for (const [a, b] of pairs)
    link(scene, view, [a, side(boxes[a], "right")], [b, side(boxes[b], "left")], { look });
}

/**
 * `lines` has the lines of the boxes gateway, orders and database, and `stoppedBy` names the one
 * that refused the request. It is 96 px high.
 */
export function shopRoute(scene, view, { left, span, lines, stoppedBy }) {
  const { state, narrow } = view;
  const width = narrow ? 77 : 104;
  const box = (place, y, height) => ({ x: left + (place * (span - width)) / 3, y, width, height });
  const boxes = {
    Alice: box(0, 2, 42),
    Mallory: box(0, 50, 42),
    gateway: box(1, 18, 58),
    orders: box(2, 18, 58),
    database: box(3, 18, 58),
  };
  join(scene, view, boxes, ROUTE);
  const x = (left + width + boxes.gateway.x) / 2;
  path(scene, `M${x} 2V94`, { tone: "warn", dashed: true });
  text(scene, x + 5, 88, "trust boundary", { ...LABEL, tone: "warn" });
  legend(scene, left + span - 152, 88, [
    { text: "request", tone: "info" },
    { text: "response", tone: "info", fill: "soft" },
  ]);
  for (const [id, title, tone, said = lines[id]] of [
    ["Alice", "Alice", "info", [aliceLine(state)]],
    ["Mallory", "Mallory", "accent", ["attacker"]],
    ["gateway", "Gateway", "plain"],
    ["orders", "Service", "plain"],
    ["database", narrow ? "DB" : "Database", "plain"],
  ]) {
    const thick = id === stoppedBy;
    server(scene, view, boxes[id], { node: state.nodes[id], title, lines: said, tone, thick });
  }
}

export const ROUTE = [
  ["Alice", "gateway"],
  ["Mallory", "gateway"],
  ["gateway", "orders"],
  ["orders", "database"],
];

/** Rows of a label and a piece of code, 19 px apart. */
export function codeRows(scene, { x, y, indent }, rows) {
  for (const [i, [label, code]] of rows.entries()) {
    text(scene, x, y + 19 * i, label, NOTE);
    text(scene, x + indent, y + 19 * i, code, CODE);
  }
}
