// @ts-check
// The database and its queue. Each box is one query, and holds the shoppers who wait for it.
import {
  CAPTION,
  centre,
  chooseFont,
  drawDatabase,
  drawIcon,
  drawPowerButton,
  drawProduct,
  drawSwitch,
  HEADING,
  legend,
  NOTE,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { identifyProduct, readDatabase } from "./free-play-model.js";
import { describeLeftovers, describeWaiting, listQueries } from "./free-play-queue-model.js";

/** @import { Area, DrawingView, Scene } from "/static/player/figure/types.js" */
/** @import { Query } from "./free-play-queue-model.js" */
/** @typedef {{query: Query, first: number, seats: number}} Seating */

const [HEAD, FOOT] = [48, 32];
const SHOPPERS_IN_SEAT = 3; // who share a query

/**
 * Returns the place of each product's latest query.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
export function drawQueue(scene, view, area) {
  const { refused, isFailing, summary } = readDatabase(view);
  const queries = listQueries(view);
  const { x, y, width, height } = area;
  const drum = { x: x + 9, y: y + 7, width: 34, height: 35 };
  const foot = y + height - 17;
  rect(scene, area, { tone: isFailing ? "bad" : "wire", fill: "tint", radius: 12, layer: "back" });
  drawDatabase(scene, drum, isFailing ? "bad" : "plain");
  drawPowerButton(
    scene,
    view,
    view.state.nodes.db,
    { x: centre(drum).x, y: y + 28 },
    "the database",
  );
  text(scene, x + 52, y + 15, summary, { ...HEADING, tone: isFailing ? "bad" : undefined });
  const isMerging = view.findControl("single_flight")?.index === 1;
  const waiting = (isMerging && describeLeftovers(queries)) || describeWaiting(queries);
  text(scene, x + 52, y + 33, waiting, { ...chooseFont(view), anchor: "start" });
  drawSwitch(scene, view, "single_flight", { x: x + 9, y: foot });
  text(scene, x + width - 10, foot, `Refused so far: ${refused}`, { ...NOTE, anchor: "end" });
  if (width > 680)
    legend(scene, x + width - 310, y + 24, [
      { text: "one query", tone: "accent", fill: "soft", square: true },
      {
        text: "lost: waits for the timeout",
        tone: "bad",
        fill: "none",
        dashed: true,
        square: true,
      },
    ]);
  return drawSeats(scene, view, queries, {
    x: x + 8,
    y: y + HEAD,
    width: width - 12,
    height: height - HEAD - FOOT,
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Query[]} queries
 * @param {Area} area
 */
function drawSeats(scene, view, queries, area) {
  const [columns, rows] = view.narrow ? [11, 3] : [16, 2];
  const [width, height] = [area.width / columns, area.height / rows];
  const locate = (/** @type {number} */ first, seats = 1) => ({
    x: area.x + (first % columns) * width,
    y: area.y + Math.floor(first / columns) * height,
    width: seats * width - 4,
    height: height - 4,
  });
  const seating = seatQueries(queries, columns, rows);
  for (let seat = 0; seat < columns * rows; seat++)
    rect(scene, locate(seat), { fill: "tint", faint: true, radius: 9, layer: "back" });
  for (const { query, first, seats } of seating)
    drawQuery(scene, view, query, locate(first, seats), seats);
  if (!queries.length)
    text(
      scene,
      centre(area).x,
      centre(area).y - 2,
      "After a cache miss, a shopper waits here.",
      CAPTION,
    );
  return new Map(seating.map(({ query, first }) => [query.key, centre(locate(first))]));
}

/**
 * If the shoppers do not all fit, the largest groups get fewer seats and show their number.
 * @param {Query[]} queries
 * @param {number} columns
 * @param {number} rows
 * @returns {Seating[]}
 */
function seatQueries(queries, columns, rows, seatsMax = columns) {
  let next = 0;
  const seating = queries.map((query) => {
    const seats = Math.min(Math.ceil(query.shoppers / SHOPPERS_IN_SEAT) || 1, seatsMax);
    const left = columns - (next % columns);
    const first = seats > left ? next + left : next;
    next = first + seats;
    return { query, first, seats };
  });
  if (next > columns * rows && seatsMax > 1)
    return seatQueries(queries, columns, rows, seatsMax - 1);
  return seating.filter(({ first }) => first < columns * rows);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Query} query
 * @param {Area} box
 * @param {number} seats
 */
function drawQuery(scene, view, { key, shoppers, isWrite, isLost }, box, seats) {
  const { kind, number } = identifyProduct(view, key);
  const size = box.height * 0.46;
  const [top, bottom] = [0.3, 0.76].map((part) => box.y + part * box.height);
  rect(scene, box, {
    tone: isLost ? "bad" : isWrite ? "warn" : "accent",
    dashed: isLost,
    radius: 9,
  });
  const { x } = centre(box);
  if (kind) drawProduct(scene, { x, y: top }, kind, size);
  text(scene, x, top, kind ? number : "?", { ...SMALL, strong: true });
  if (isWrite) return text(scene, x, bottom, view.narrow ? "$" : "new $", SMALL);
  if (shoppers > seats * SHOPPERS_IN_SEAT) {
    drawIcon(scene, { x: x - size / 2, y: bottom }, "person", size * 0.75);
    return text(scene, x, bottom, shoppers, { ...HEADING, ...SMALL });
  }
  const step = Math.min(size * 0.7, (box.width - size / 2) / shoppers);
  for (let place = 0; place < shoppers; place++)
    drawIcon(
      scene,
      { x: x + (place - (shoppers - 1) / 2) * step, y: bottom },
      "person",
      size * 0.75,
    );
}
