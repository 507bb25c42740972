// @ts-check
// A message as its real bytes, and how a reader with the old schema sorts its fields into slots. A
// field that fits no slot is dropped, and a slot that gets no field keeps its default value.
import {
  arrow,
  CAPTION,
  CODE,
  circle,
  cross,
  definePicture,
  LABEL,
  NOTE,
  recentNotes,
  rect,
  text,
  widthOf,
  wire,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, Tone } from "/static/player/figure/types.js" */
/** @typedef {{name: string, value: number | string}} ReadField */

const [TOP, ROW, ROWS] = [42, 36, 6];
const TRAVEL_US = 600_000;
const BYTES_MAX = 5; // of a value are shown on a phone

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { width, narrow, constants } = view;
  const { orders, receipts } = view.state.nodes;
  const { sent, format, ticket, change } = orders.state;
  /** @type {ReadField[]} */
  const read = receipts.state.ticket === ticket ? receipts.state.read : [];
  const [fieldWidth, slotWidth] = narrow ? [152, 118] : [Math.min(300, width * 0.48), 150];
  const right = width - slotWidth - 1;
  const schema =
    change === "unchanged"
      ? "old schema"
      : /** @type {any} */ (view.lab).labels[change].toLowerCase();
  text(scene, 0, 9, "Order service", { anchor: "start", strong: true });
  text(scene, 0, 26, `sends (${schema})`, NOTE);
  text(scene, right, 9, "Receipt service", { anchor: "start", strong: true });
  text(scene, right, 26, `looks for ${format === "json" ? "names" : "numbers"}`, NOTE);

  /** @type {{number: number, name: string}[]} */
  const slots = constants.old_schema.map((/** @type {[number, string]} */ [number, name]) => ({
    number,
    name,
  }));
  const yOf = (/** @type {number} */ row) => TOP + row * ROW + ROW / 2 - 2;
  const [sale] = recentNotes(view, "receipt", TRAVEL_US).slice(-1);
  for (const [i, field] of sent.entries()) {
    const area = { x: 1, y: TOP + i * ROW, width: fieldWidth, height: ROW - 4 };
    drawField(scene, view, area, field);
    if (!read[i]) continue;
    const slot = slots.findIndex(({ name }) => name === read[i].name);
    const from = { x: fieldWidth + 1, y: yOf(i) };
    const to = slot < 0 ? { x: (from.x + right) / 2, y: from.y } : { x: right, y: yOf(slot) };
    /** @type {Tone} */
    const tone = slot < 0 ? "warn" : "info";
    const way = wire(scene, from, to, { tone, bend: "x" });
    if (slot < 0) cross(scene, to, { tone });
    if (slot < 0 && !narrow) text(scene, to.x + 12, to.y, "ignored", { ...LABEL, tone });
    if (sale && !view.reduced) {
      const part = (view.t_us - sale.t_us) / TRAVEL_US;
      circle(scene, way(part), 5, { tone, fill: "solid", layer: "marks" });
    }
  }
  for (const [i, slot] of slots.entries()) {
    const area = { x: right, y: TOP + i * ROW, width: slotWidth, height: ROW - 4 };
    drawSlot(scene, view, area, slot, read);
  }
  const foot = TOP + ROWS * ROW;
  drawReceipt(scene, view, { x: right, y: foot - 18, width: slotWidth, height: 58 });
  rect(scene, { x: 1, y: foot + 5, width: 14, height: 14 }, { tone: "accent", radius: 3 });
  text(scene, 21, foot + 12, format === "json" ? "field name" : "field number and type", NOTE);
  // any earlier, the legend would give away what happens to an unknown field
  if (read.some((field) => !slots.some(({ name }) => name === field.name))) {
    cross(scene, { x: 8, y: foot + 31 }, { tone: "warn", r: 5 });
    text(scene, 21, foot + 31, "unknown, so ignored", NOTE);
  }
  return foot + 42;
}

/**
 * The part of the encoding that identifies the field stands out from its value.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {{number: number, name: string, encoding: string}} field
 */
function drawField(scene, view, area, { number, name, encoding }) {
  const isJson = view.state.nodes.orders.state.format === "json";
  const at = isJson ? encoding.indexOf(":") + 1 : 2;
  const [key, value] = [encoding.slice(0, at), encoding.slice(at).trim()];
  const bytes = value.split(" ");
  const fits = isJson || widthOf(encoding, CODE) + 20 < area.width;
  const shown = fits
    ? value
    : `${bytes.slice(0, BYTES_MAX - 1).join(" ")} +${bytes.length - BYTES_MAX + 1}`;
  const keyWidth = widthOf(key, CODE) + 6;
  const y = area.y + (isJson ? 16 : 22);
  rect(scene, area, { tone: "info", fill: "tint", radius: 4 });
  rect(
    scene,
    { x: area.x + 2, y: y - 8, width: keyWidth, height: 16 },
    { tone: "accent", radius: 3 },
  );
  text(scene, area.x + 5, y, key, CODE);
  text(scene, area.x + keyWidth + 5, y, shown, CODE);
  if (!isJson) text(scene, area.x + 4, area.y + 7, `${name} = ${number}`, NOTE);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {{number: number, name: string}} slot
 * @param {ReadField[]} read
 */
function drawSlot(scene, view, area, { number, name }, read) {
  const found = read.find((field) => field.name === name);
  const isMissing = read.length > 0 && !found;
  const value = name === "paid" && found ? Boolean(found.value) : found?.value;
  const isJson = view.state.nodes.orders.state.format === "json";
  rect(scene, area, { tone: isMissing ? "bad" : "plain", dashed: !found, radius: 4 });
  text(scene, area.x + 6, area.y + 9, isJson ? name : `${name} = ${number}`, NOTE);
  const words = isMissing ? "0, the default" : String(value ?? "");
  text(scene, area.x + 6, area.y + 23, words, { ...CODE, tone: isMissing ? "bad" : undefined });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawReceipt(scene, { state, constants }, area) {
  const euros = (/** @type {number} */ cents) => `€${(cents / 100).toFixed(2)}`;
  const cents = state.nodes.receipts.state.receipt_cents ?? null;
  const x = area.x + area.width / 2;
  /** @type {Tone} */
  const tone = cents === null ? "muted" : cents === constants.price_cents ? "ok" : "bad";
  arrow(scene, { x, y: area.y - 20 }, { x, y: area.y - 2 }, { tone });
  rect(scene, area, { tone, radius: 2 });
  text(scene, x, area.y + 11, "Receipt", CAPTION);
  text(scene, x, area.y + 29, cents === null ? "–" : euros(cents), { size: "big", tone });
  text(scene, x, area.y + 48, `Ama paid ${euros(constants.price_cents)}`, CAPTION);
}

/** @param {import("/static/player/figure/types.js").View} view */
function describe({ state, constants }) {
  const { sent, format, ticket } = state.nodes.orders.state;
  const receipts = state.nodes.receipts.state;
  /** @type {ReadField[]} */
  const read = receipts.ticket === ticket ? receipts.read : [];
  /** @type {string[]} */
  const slots = constants.old_schema.map((/** @type {[number, string]} */ [, name]) => name);
  const rows = sent.map((/** @type {any} */ { name, number }, /** @type {number} */ i) => {
    const isKnown = slots.includes(read[i]?.name);
    const fate = isKnown ? `${read[i].name} = ${read[i].value}` : "unknown, so ignored";
    return [format === "json" ? name : `${name}, number ${number}`, read[i] ? fate : "not yet"];
  });
  const unfilled = slots.filter((name) => read.length && !read.some((one) => one.name === name));
  const [paid, billed] = [constants.price_cents, receipts.receipt_cents ?? null].map((cents) =>
    cents === null ? "nothing yet" : `€${(cents / 100).toFixed(2)}`,
  );
  const key = format === "json" ? "names" : "numbers";
  return {
    summary: `The receipt service looks for ${key}. Ama paid ${paid}, and the receipt says ${billed}.`,
    parts: [
      { title: "Fields that the order service sends", columns: ["Field", "Read as"], rows },
      { title: "Fields that keep the default of 0", items: unfilled },
    ],
  };
}

export default definePicture(draw, {}, describe);
