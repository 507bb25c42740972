// @ts-check
// A circuit breaker, drawn as a switch in a wire.
import { circle, path } from "/static/player/drawing.js";

/** @import { Point, Scene, Tone } from "/static/player/figure/types.js" */

/** @type {Record<string, {tone: Tone, angle: number, words: string}>} */
export const STATES = {
  closed: { tone: "ok", angle: 0, words: "Closed: calls go through" },
  open: { tone: "bad", angle: 0.7, words: "Open: calls fail at once" },
  "half-open": { tone: "warn", angle: 0, words: "Half-open: one trial call" },
};

/**
 * @param {Scene} scene
 * @param {Point} hinge
 * @param {Point} contact To the right of the hinge.
 * @param {string} state
 */
export function drawLever(scene, hinge, contact, state) {
  const [{ tone, angle }, length] = [STATES[state], contact.x - hinge.x];
  const tip = { x: hinge.x + length * Math.cos(angle), y: hinge.y - length * Math.sin(angle) };
  path(scene, [hinge, tip], { tone, thick: true, dashed: state === "half-open" });
  for (const point of [hinge, contact]) circle(scene, point, 5, { tone, thick: true });
}
