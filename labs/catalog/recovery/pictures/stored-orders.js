// @ts-check
// The orders that the primary and its replica store, as piles of squares, below the newest orders
// and whether each was accepted.
import {
  CAPTION,
  cells,
  definePicture,
  drawPowerButton,
  HEADING,
  link,
  recentOperations,
  rect,
  SMALL,
  side,
  text,
} from "/static/player/drawing.js";
import { clock, columnOf, NUMBERS, nowOf } from "./disaster.js";

/** @import { Area, DrawingView, Node, Scene } from "/static/player/figure/types.js" */

const [COLUMNS, ROWS] = [10, 8];
const [NEWEST, SPAN_US] = [10, 1_000_000];
/** @type {Record<string, string>} By status or role. */
const WORDS = { down: "stopped", paused: "paused", restoring: "restoring", empty: "no data" };

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { primary, replica } = view.state.nodes;
  const { left, span } = columnOf(view);
  const width = span / 2 - 22;
  const [first, second] = [left, left + span - width].map((x) => ({
    x,
    y: 76,
    width,
    height: 170,
  }));
  text(scene, left, 10, "New orders", HEADING);
  text(scene, left + span, 10, clock(nowOf(view)), { anchor: "end", strong: true });
  const ended = recentOperations(view, SPAN_US).slice(-NEWEST);
  cells(
    scene,
    { x: left, y: 22, width: span, height: 22 },
    Array.from({ length: NEWEST }, (_, i) => {
      if (!ended[i]) return null;
      return ended[i].type === "ok"
        ? { text: "✓", tone: "ok" }
        : { text: "✗", tone: "bad", fill: "solid" };
    }),
  );
  const door = side(first, "top");
  link(scene, view, ["customers", { x: door.x, y: 44 }], ["primary", door], {
    look: (kind) => kind === "Order" && { r: 4 },
  });
  link(scene, view, ["primary", side(first, "right")], ["replica", side(second, "left")], {
    look: () => ({ r: 4, leg: 0 }),
  });
  const unit = 20 * Math.max(1, Math.ceil(NUMBERS.stored(view) / (20 * COLUMNS * ROWS)));
  drawPile(scene, view, first, primary, "Primary", unit);
  drawPile(scene, view, second, replica, "Replica", unit);
  drawPowerButton(scene, view, primary, { x: first.x + width - 16, y: first.y + 16 }, "Primary");
  text(scene, view.width / 2, 258, `A square is ${unit} orders on disk.`, CAPTION);
  return 268;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {Node} node
 * @param {string} title
 * @param {number} unit How many orders a square stands for.
 */
function drawPile(scene, view, area, { id, status, state }, title, unit) {
  const [isUp, isDropped] = [status === "up", state.role === "dropped"];
  const { x } = side(area, "top");
  rect(scene, area, {
    radius: 8,
    tone: !isUp ? "muted" : isDropped ? "bad" : "plain",
    dashed: !isUp,
  });
  text(scene, x, area.y + 14, title, { strong: true });
  text(scene, x, area.y + 31, WORDS[status] ?? WORDS[state.role] ?? "running", CAPTION);
  if (isDropped)
    text(scene, x, area.y + 100, "✗ table dropped", { ...SMALL, tone: "bad", strong: true });
  const step = (area.width - 14) / COLUMNS;
  for (let i = 0; i < Math.ceil(state.orders / unit); i++) {
    const y = area.y + area.height - 21 - 15 * Math.floor(i / COLUMNS);
    const square = { x: area.x + 8 + step * (i % COLUMNS), y, width: step - 2, height: 13 };
    rect(scene, square, { tone: "info", fill: "solid", radius: 2 });
  }
  if (id !== "primary") view.clickable({ type: "node", id }, area, title);
}

/** @param {import("/static/player/figure/types.js").View} view */
function describe(view) {
  const { primary, replica } = view.state.nodes;
  const rows = Object.entries({ Primary: primary, Replica: replica }).map(
    ([title, { status, state }]) => [
      title,
      state.role === "dropped"
        ? "table dropped"
        : (WORDS[status] ?? WORDS[state.role] ?? "running"),
      state.orders,
    ],
  );
  const ended = recentOperations(view, SPAN_US).slice(-NEWEST);
  const accepted = ended.filter(({ type }) => type === "ok").length;
  return {
    summary: `The shop accepted ${accepted} of the ${ended.length} newest orders.`,
    parts: [{ title: "Databases", columns: ["Database", "State", "Orders on disk"], rows }],
  };
}

export default definePicture(draw, NUMBERS, describe);
