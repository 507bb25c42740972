// Two axes with their labels, for a picture that shows a curve beside its mechanism.
import { addCaption } from "../captions.js";
import { clamp, path, text } from "../shapes.js";
import { CAPTION } from "../styles.js";

/** @import { Area, Point, Scene } from "../types.js" */

/**
 * An axis is {title, ticks, unit}, and runs from 0 to its last tick. The horizontal one runs from
 * right to left if it is `reversed`. The labels lie within `area`. Returns
 * the function that gives the point of two values.
 * @param {Scene} scene
 * @param {Area} area
 * @param {{title: string, ticks: number[], unit?: string, reversed?: boolean}} across
 * @param {{title: string, ticks: number[]}} up
 * @returns {(x: number, y: number) => Point}
 */
export function plot(scene, area, across, up) {
  const [left, right] = [area.x + 36, area.x + area.width - 20];
  const [top, floor] = [area.y + 26, area.y + area.height - 36];
  const [start, end] = across.reversed ? [right, left] : [left, right];
  const at = (x, y) => ({
    x: start + (end - start) * clamp(x / across.ticks.at(-1)),
    y: floor - (floor - top) * clamp(y / up.ticks.at(-1)),
  });
  path(scene, `M${left} ${top}V${floor}H${right}`, { tone: "wire" });
  for (const tick of across.ticks)
    text(scene, at(tick, 0).x, floor + 13, `${tick}${across.unit ?? ""}`, CAPTION);
  for (const tick of up.ticks)
    text(scene, left - 6, at(0, tick).y, tick, { ...CAPTION, anchor: "end" });
  text(scene, (left + right) / 2, floor + 29, across.title, CAPTION);
  text(scene, area.x + 2, area.y + 8, up.title, { ...CAPTION, anchor: "start" });
  addCaption(scene, { x: area.x, y: top - 6, width: left - area.x, height: floor - top + 12 }, "");
  addCaption(scene, { ...area, y: floor + 6, height: 30 }, `A chart of this by ${across.title}`);
  return at;
}
