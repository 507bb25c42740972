// A timeline with a row for each instance of a function. An invocation is a bar, which begins with
// a cold start if its instance is new, and a line shows how long the idle instance stays warm.
import {
  CAPTION,
  clamp,
  definePicture,
  legend,
  NOTE,
  path,
  recentNotes,
  rect,
  text,
} from "/static/player/drawing.js";

const SPAN_US = 6_000_000;
const TICKS_S = [6, 4, 2, 0];
const [TOP, ROW] = [46, 18];
const ROWS_STEP = 3; // the axis grows in steps, so that the rows seldom move
const COLD = { tone: "warn" };
const WORK = { tone: "info", fill: "solid" };
const WARM = { tone: "wire" };

/** The invocations whose instance could still be in view, the oldest first. */
function invocations(moment) {
  const { warm_us } = moment.constants;
  return recentNotes(moment, "invoked", SPAN_US + warm_us).map(({ t_us, fields }) => {
    const ready_us = t_us + 1000 * fields.cold_ms;
    const done_us = ready_us + 1000 * fields.work_ms;
    return { row: fields.instance - 1, t_us, ready_us, done_us, gone_us: done_us + warm_us };
  });
}

function draw(scene, view) {
  const [left, right, floor] = [24, view.width - 16, TOP + view.constants.instances_max * ROW];
  const xOf = (at_us) => right - (right - left) * clamp((view.t_us - at_us) / SPAN_US);
  const all = invocations(view);
  const used = Math.max(1, ...all.map(({ row }) => row + 1));
  const rows = ROWS_STEP * Math.ceil(used / ROWS_STEP);
  const pitch = (floor - TOP) / rows;
  const height = (2 * pitch) / 3;
  const yOf = (row) => TOP + (row + 0.5) * pitch;
  legend(scene, 2, 9, [
    { text: "cold start", square: true, fill: "soft", ...COLD },
    { text: "working", square: true, ...WORK },
    { text: "idle and warm", line: true, ...WARM },
  ]);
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

export default definePicture(draw, {
  instances: countInstances,
  cold: (moment) => countStarts(moment, true),
  warm: (moment) => countStarts(moment, false),
});
