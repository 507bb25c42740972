// @ts-check
// A cat's face, which wears sunglasses if it is famous.
/** @import { Point, Scene, Tone } from "/static/player/figure/types.js" */

// Each part fits a square of 24 around the origin.
const HEAD = "M-10 -2l.5 -9l6 4.5q3.5 -1 7 0l6 -4.5l.5 9c3 8 -3 12 -10 12s-13 -4 -10 -12z";
const WHISKERS = "M-8 4.5l-5 -.5M-7.5 6l-4.5 2M8 4.5l5 -.5M7.5 6l4.5 2";
const EYES = "M-4.5 -1.5a1.4 1.7 0 1 0 .01 0zM4.5 -1.5a1.4 1.7 0 1 0 .01 0z";
const CROSSED_EYES = "M-6 -1.5l3 3m0 -3l-3 3M3 -1.5l3 3m0 -3l-3 3";
const SUNGLASSES = "M-9.5 -2.5h19l-1 4q-4 3 -7 -.5l-.7 -2h-1.6l-.7 2q-3 3.5 -7 .5z";
const SMILE = "M-3 5.5q1.5 2 3 -.5q1.5 2.5 3 .5";
const FROWN = "M-2.5 7q2.5 -3.5 5 0";

/**
 * @param {Scene} scene
 * @param {Point} centre
 * @param {number} size
 * @param {{isFamous?: boolean, isFailing: boolean, tone?: Tone}} look
 */
export function drawCat(scene, { x, y }, size, { isFamous, isFailing, tone: ownTone }) {
  const drawPart = (/** @type {string} */ d, /** @type {Tone} */ tone, fill = "none") =>
    scene.add("shapes", "path", {
      d,
      transform: `translate(${x} ${y}) scale(${size / 24})`,
      "vector-effect": "non-scaling-stroke",
      class: `tone-${tone} fill-${fill}`,
    });
  const usualTone = isFailing ? "bad" : "info";
  const tone = ownTone ?? (isFamous ? "highlight" : usualTone);
  drawPart(HEAD, tone, "soft");
  drawPart((isFailing ? FROWN : SMILE) + (size > 30 ? WHISKERS : ""), tone);
  if (isFamous) drawPart(SUNGLASSES, "ink", "solid");
  else if (isFailing) drawPart(CROSSED_EYES, tone);
  else drawPart(EYES, tone, "solid");
}
