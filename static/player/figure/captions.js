// @ts-check
// What the pieces of a picture say about themselves, for its transcript (transcript.js).

/** @import { Area, Scene } from "./types.js" */
/** @typedef {string | (() => string)} Words A function is called only when the words are needed. */

/**
 * Says what an area shows, in place of the text that is drawn within it. Empty words leave the
 * area out, as for a legend or the ticks of an axis.
 * @param {Scene} scene
 * @param {Area} area
 * @param {Words} words
 */
export function addCaption(scene, area, words) {
  scene.captions.push({ area, words });
}

/**
 * Counts equal neighbours, so that twelve ticks are "12 × passed".
 * @param {string[]} items
 */
export function countRuns(items) {
  /** @type {[string, number][]} */
  const runs = [];
  for (const item of items) {
    const last = runs.at(-1);
    if (last?.[0] === item) last[1] += 1;
    else runs.push([item, 1]);
  }
  return runs.map(([item, count]) => (count > 1 ? `${count} × ${item}` : item)).join(", ");
}
