// @ts-check
// A sequence diagram of two machines, with time from left to right, and the axis for that time.
import { addCaption } from "../captions.js";
import { between, circle, cross, path, text } from "../shapes.js";
import { CAPTION, NOTE } from "../styles.js";

/** @import { Fields, Message, Scene, Style, View } from "../types.js" */
/** @typedef {{id: string, title: string, y: number}} Lane */

/**
 * `lanes` lists the two machines. Returns the function that draws a message.
 * @param {Scene} scene
 * @param {View} view
 * @param {{left: number, right: number, lanes: Lane[], xOf: (t_us: number) => number}} plan
 * @returns {(message: Pick<Message, "src" | "t_us" | "arrives_us"> & Fields, style: Style) => void}
 */
export function ladder(scene, { t_us: now_us, reduced }, { left, right, lanes, xOf }) {
  for (const { title, y } of lanes) {
    path(scene, `M${left} ${y}H${right}`, { tone: "wire" });
    text(scene, 0, y, title, { anchor: "start", strong: true, size: "small" });
  }
  return ({ src, t_us, arrives_us, fate = "delivered" }, style) => {
    const [own, other] = lanes[0].id === src ? lanes : lanes.toReversed();
    const from = { x: xOf(t_us), y: own.y };
    const to = { x: xOf(arrives_us), y: other.y };
    const end = ["lost", "cut"].includes(fate) ? 0.5 : 1;
    const part = Math.min(end, (now_us - t_us) / (arrives_us - t_us));
    const start = Math.max(0, (left - from.x) / (to.x - from.x));
    if (start >= part) return;
    const head = between(from, to, part);
    path(scene, [between(from, to, start), head], style);
    if (part < end && !reduced && !style.faint)
      circle(scene, head, 3, { tone: style.tone, fill: "solid", layer: "marks" });
    else if (part === 0.5 && end === 0.5) cross(scene, head);
  };
}

/**
 * Grid lines from `top` to `floor` with their milliseconds, at least 44 px apart.
 * @param {Scene} scene
 * @param {{left: number, right: number, top: number, floor: number}} edges
 * @param {number} span_ms
 */
export function timeAxis(scene, { left, right, top, floor }, span_ms) {
  const steps = [50, 100, 200, 500, 1000, 2000, 5000];
  const step = steps.find((ms) => ((right - left) * ms) / span_ms >= 44) ?? span_ms;
  for (let ms = 0; ms <= span_ms; ms += step) {
    const x = left + ((right - left) * ms) / span_ms;
    path(scene, `M${x} ${top}V${floor}`, { tone: "empty", faint: true });
    text(scene, x, floor + 10, ms, CAPTION);
  }
  text(scene, 0, floor + 10, "Time, ms", NOTE);
  addCaption(scene, { x: 0, y: floor + 10, width: right + 1, height: 0 }, "");
}

/**
 * Every other second of a window that slides with the run.
 * @param {Scene} scene
 * @param {number} y
 * @param {number} from_us
 * @param {number} span_us
 * @param {(t_us: number) => number} xOf
 */
export function secondsAxis(scene, y, from_us, span_us, xOf) {
  for (let s = 2 * Math.ceil(from_us / 2e6); s * 1e6 <= from_us + span_us; s += 2)
    text(scene, xOf(s * 1e6), y, s, CAPTION);
  text(scene, 0, y, "Time, s", NOTE);
  addCaption(scene, { x: 0, y, width: xOf(from_us + span_us) + 1, height: 0 }, "");
}
