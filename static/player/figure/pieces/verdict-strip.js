// @ts-check
import { rect, text, widthOf } from "../shapes.js";

/** @import { Area, Scene, TextStyle, Tone } from "../types.js" */

/**
 * A strip with a result on its left, and a verdict on its right.
 * @param {Scene} scene
 * @param {Area} area
 * @param {string} result
 * @param {{words: string, tone: Tone}} verdict
 * @param {TextStyle} [font]
 */
export function verdictStrip(scene, area, result, { words, tone }, font = { size: "small" }) {
  const y = area.y + area.height / 2;
  const room = area.width - 22 - widthOf(words, { ...font, strong: true });
  rect(scene, area, { tone, fill: "tint" });
  text(scene, area.x + 8, y, result, { ...font, anchor: "start", room });
  text(scene, area.x + area.width - 8, y, words, { ...font, anchor: "end", strong: true, tone });
}
