// @ts-check
import { rect, text } from "../shapes.js";

/** @import { Area, Scene, Tone } from "../types.js" */

/**
 * A strip with a result on its left, and a verdict on its right.
 * @param {Scene} scene
 * @param {Area} area
 * @param {string} result
 * @param {{words: string, tone: Tone}} verdict
 */
export function verdictStrip(scene, area, result, { words, tone }) {
  const y = area.y + area.height / 2;
  rect(scene, area, { tone, fill: "tint" });
  text(scene, area.x + 8, y, result, { anchor: "start", size: "small", room: area.width - 120 });
  text(scene, area.x + area.width - 8, y, words, {
    anchor: "end",
    size: "small",
    strong: true,
    tone,
  });
}
