// @ts-check
// The readiness probe below a row of pods: its switch, its test orders, and each pod's answer.
import {
  around,
  between,
  circle,
  drawSwitch,
  NOTE,
  path,
  readRound,
  rect,
  remaining,
  SMALL,
  side,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Point, Scene, View } from "/static/player/figure/types.js" */
/** @typedef {{words: string, tone: "ok" | "bad"}} Answer */

/** @type {Answer} */
const PASSED = { words: "ok", tone: "ok" };
/** @type {Record<string, Answer | undefined>} For the letters of the controller's census. */
const ANSWERS = { o: PASSED, n: PASSED, u: { words: "error", tone: "bad" } };
const BADGE = { width: 44, height: 17 };

/** @param {View} view */
const readController = ({ state }) => state.nodes.control.state;

/**
 * An update keeps the setting with which it began, so the switch may be ahead of the run.
 * @param {View} view
 * @returns {{words: string, tone: "muted" | "bad"}}
 */
export function describeProbe(view) {
  const [{ census, probes }, { probe }] = [readController(view), readRound(view).choices];
  if (probe !== probes) return { words: `${probe} from the next update`, tone: "muted" };
  if (probes === "off") return { words: "off: nothing tests the pods", tone: "muted" };
  if (census.includes("u")) return { words: "v3 fails the test order", tone: "bad" };
  return { words: "sends each pod a test order", tone: "muted" };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area[]} machines
 * @param {number} y Of the line on which the answers stand. The switch is below it.
 */
export function drawProbe(scene, view, machines, y) {
  const { census, probes } = readController(view);
  const feet = machines.map((area) => side(area, "bottom"));
  const [left, row, isOn] = [machines[0].x, y + 24, probes === "on"];
  const tone = isOn ? "wire" : "empty";
  const line = `M${left + 19} ${row - 11}V${y}H${feet[feet.length - 1].x}`;
  path(scene, line, { tone, dashed: !isOn });
  for (const [index, foot] of feet.entries()) {
    if (census[index] === "." || census[index] === "t") continue;
    path(scene, [foot, { x: foot.x, y }], { tone, dashed: !isOn });
    if (isOn) drawTestOrder(scene, view, foot, y, ANSWERS[census[index]]);
  }
  drawSwitch(scene, view, "probe", { x: left, y: row });
  const note = describeProbe(view);
  const style = { ...NOTE, tone: note.tone, strong: note.tone === "bad" };
  text(scene, left + 166, row, note.words, style);
}

/**
 * A dot goes up to the pod, and returns in the colour of its answer. A starting pod gives none.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Point} foot Of the pod.
 * @param {number} y
 * @param {Answer | undefined} answer
 */
function drawTestOrder(scene, view, foot, y, answer) {
  const part = 1 - (remaining(view, "control", "probe") ?? 1);
  const badge = around({ x: foot.x, y }, BADGE.width, BADGE.height);
  const point = between(side(badge, "top"), foot, 1 - Math.abs(2 * part - 1));
  const tone = part < 0.5 ? "plain" : answer?.tone;
  if (tone && !view.reduced) circle(scene, point, 4, { tone, fill: "solid" });
  if (!answer) return;
  rect(scene, badge, { tone: answer.tone, radius: 8 });
  text(scene, foot.x, y, answer.words, { ...SMALL, tone: answer.tone });
}
