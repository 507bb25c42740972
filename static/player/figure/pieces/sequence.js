// @ts-check
// A sequence diagram: a lifeline under each party, and a labelled arrow for each message.
import { server } from "../pieces.js";
import { around, arrow, between, circle, clamp, path, rect, text, widthOf } from "../shapes.js";

/** @import { DrawingView, Message, Scene, Tone, View } from "../types.js" */

const HEAD = 46;

/**
 * `parties` are options of `server`, each with an `id`. One that is `absent` has no line, so that
 * no message seems to pass it. Returns the x of each lifeline by id.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {(Parameters<typeof server>[3] & {id: string, absent?: boolean})[]} parties
 * @param {number} bottom
 */
export function lifelines(scene, view, parties, bottom) {
  const span = view.width - 2;
  const lane = span / parties.length;
  /** @type {Record<string, number>} */
  const xs = {};
  for (const [i, { id, absent, ...party }] of parties.entries()) {
    const x = (view.width - span) / 2 + (i + 0.5) * lane;
    const head = around({ x, y: 2 + HEAD / 2 }, Math.min(lane - 4, 140), HEAD);
    if (!absent) path(scene, `M${x} ${HEAD}V${bottom}`, { tone: "empty" });
    server(scene, view, head, { node: view.state.nodes[id], icon: false, ...party });
    xs[id] = x;
  }
  return xs;
}

/**
 * `part` says how far a message that is still under way has come.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {[from: number, to: number]} ends
 * @param {number} y
 * @param {string} words
 * @param {{tone?: Tone, part?: number}} [options]
 */
export function sequenceArrow(scene, view, [x1, x2], y, words, { tone = "info", part = 1 } = {}) {
  const [from, to] = [x1, x2].map((x) => ({ x, y }));
  const width = widthOf(words, { size: "small" }) + 8;
  const x = clamp((x1 + x2) / 2, width / 2, view.width - width / 2);
  arrow(scene, from, to, { tone, dashed: part < 1 });
  if (part < 1) circle(scene, between(from, to, part), 5, { tone, fill: "solid", layer: "marks" });
  rect(scene, around({ x, y: y - 13 }, width, 16), { fill: "tint", radius: 2 });
  text(scene, x, y - 13, words, { size: "small" });
}

/**
 * How far the message in flight that `matches` has come, or 1 if there is none.
 * @param {View} view
 * @param {(message: Message) => unknown} matches
 */
export function progressOf({ state, t_us }, matches) {
  const message = state.flight.find(matches);
  return message ? clamp((t_us - message.t_us) / (message.arrives_us - message.t_us)) : 1;
}
