// A timeline with a row for each instance of a function. An invocation is a bar, which begins with
// a cold start if its instance is new, and a line shows how long the idle instance stays warm.
import {
  CAPTION,
  cells,
  centre,
  circle,
  clamp,
  definePicture,
  NOTE,
  path,
  recentNotes,
  rect,
  SMALL,
  server,
  side,
  text,
  wire,
} from "/static/player/drawing.js";

const SPAN_US = 6_000_000;
const TICKS_S = [6, 4, 2, 0];
const [TOP, ROW] = [96, 16];
const ROWS_STEP = 3; // the axis grows in steps, so that the rows seldom move
const COLD = { tone: "warn" };
const WORK = { tone: "info", fill: "solid" };
const WARM = { tone: "wire" };
const IDLE = { tone: "muted", fill: "solid" };
const STATES = { starting: COLD, working: WORK, idle: IDLE };
const ORDER_US = 200_000; // how long an arriving order stays in sight

/** The invocations whose instance could still be in view, the oldest first. */
function invocations(moment) {
  const { warm_us } = moment.constants;
  return recentNotes(moment, "invoked", SPAN_US + warm_us).map(({ t_us, fields }) => {
    const ready_us = t_us + 1000 * fields.cold_ms;
    const done_us = ready_us + 1000 * fields.work_ms;
    return { row: fields.instance - 1, t_us, ready_us, done_us, gone_us: done_us + warm_us };
  });
}

function listInstances({ t_us, constants }, all) {
  return Array.from({ length: constants.instances_max }, (_, row) => {
    const last = all.findLast((one) => one.row === row);
    if (!last || last.gone_us <= t_us) return null;
    return t_us < last.ready_us ? COLD : t_us < last.done_us ? WORK : IDLE;
  });
}

/** The customers, and the function with a cell for each instance that it may have. */
function drawFunction(scene, view, all) {
  const { t_us, width } = view;
  const customers = { x: 1, y: 16, width: 104, height: 38 };
  const box = { x: width * 0.38, y: 1, width: width * 0.62 - 1, height: 70 };
  const way = wire(scene, side(customers, "right"), side(box, "left"));
  for (const one of all.filter((order) => t_us - order.t_us < ORDER_US))
    circle(scene, way(0.5 + (0.5 * (t_us - one.t_us)) / ORDER_US), 5, { ...WORK, layer: "marks" });
  server(scene, view, customers, { title: "Customers", icon: "person", tone: "plain", radius: 19 });
  const states = listInstances(view, all);
  rect(scene, box, { tone: "plain", radius: 8 });
  text(scene, centre(box).x, 14, "Invoice function", { strong: true });
  cells(scene, { x: box.x + 6, y: 27, width: box.width - 12, height: 18 }, states);
  for (const [i, [words, look]] of Object.entries(STATES).entries()) {
    const count = states.filter((state) => state === look).length;
    const style = count && look !== IDLE ? { ...SMALL, tone: look.tone, strong: true } : CAPTION;
    text(scene, box.x + box.width * [0.19, 0.55, 0.86][i], 58, `${count} ${words}`, style);
  }
}

function draw(scene, view) {
  const [left, right, floor] = [24, view.width - 16, TOP + view.constants.instances_max * ROW];
  const xOf = (at_us) => right - (right - left) * clamp((view.t_us - at_us) / SPAN_US);
  const all = invocations(view);
  const used = Math.max(1, ...all.map(({ row }) => row + 1));
  const rows = ROWS_STEP * Math.ceil(used / ROWS_STEP);
  const pitch = (floor - TOP) / rows;
  const height = Math.min(pitch / 2, 24);
  const yOf = (row) => TOP + (row + 0.5) * pitch;
  drawFunction(scene, view, all);
  text(scene, 2, TOP - 11, "Instance", NOTE);
  for (let row = 0; row < rows; row++)
    text(scene, left - 6, yOf(row), row + 1, { ...CAPTION, anchor: "end" });
  path(scene, `M${left} ${floor}H${right}V${TOP}`, { tone: "empty" });
  for (const tick of TICKS_S)
    text(scene, xOf(view.t_us - tick * 1e6), floor + 13, tick || "now", CAPTION);
  text(scene, (left + right) / 2, floor + 29, "Seconds ago", CAPTION);

  for (const [i, one] of all.entries()) {
    const y = yOf(one.row);
    const next = all.find((other, j) => j > i && other.row === one.row);
    const idleUntil_us = Math.min(one.gone_us, next?.t_us ?? Infinity);
    const [began, ready, done, gone] = [one.t_us, one.ready_us, one.done_us, idleUntil_us].map(xOf);
    const bar = (from, to, style) =>
      rect(
        scene,
        { x: from, y: y - height / 2, width: to - from, height },
        { radius: 2, ...style },
      );
    if (ready > began) bar(began, ready, COLD);
    if (done > ready) bar(ready, done, WORK);
    if (gone > done) path(scene, `M${done} ${y}H${gone}`, WARM);
    if (pitch < 30) continue;
    if (ready > began && began > left + 16 && began < right - 16)
      text(scene, (began + ready) / 2, y - height / 2 - 7, "cold", { ...SMALL, tone: COLD.tone });
    if (gone - done > 96) text(scene, (done + gone) / 2, y + 10, "idle and warm", CAPTION);
  }
  if (!all.some(({ gone_us }) => gone_us > view.t_us - SPAN_US))
    text(scene, (left + right) / 2, (TOP + floor) / 2, "No requests, so no instances", CAPTION);
  return floor + 38;
}

function countStarts(moment, isCold) {
  const notes = recentNotes(moment, "invoked", SPAN_US);
  return notes.filter(({ fields }) => fields.cold_ms > 0 === isCold).length;
}

function countInstances(moment) {
  const alive = invocations(moment).filter(({ gone_us }) => gone_us > moment.t_us);
  return new Set(alive.map(({ row }) => row)).size;
}

function describe(view) {
  const states = listInstances(view, invocations(view));
  const items = Object.entries(STATES).map(
    ([words, look]) => `${states.filter((state) => state === look).length} ${words}`,
  );
  const [cold, warm] = [true, false].map((isCold) => countStarts(view, isCold));
  return {
    summary: `In the last 6 s, orders with a cold start: ${cold}. With a warm instance: ${warm}.`,
    parts: [{ title: "Instances of the invoice function", items }],
  };
}

export default definePicture(
  draw,
  {
    instances: countInstances,
    cold: (moment) => countStarts(moment, true),
    warm: (moment) => countStarts(moment, false),
  },
  describe,
);
