// @ts-check
// A slider from the most open policy to the strictest, with the name of each stop.
import {
  between,
  circle,
  dragAlong,
  drawHandle,
  path,
  SMALL,
  text,
} from "/static/player/drawing.js";

/** @import { DrawingView, Point, Scene } from "/static/player/figure/types.js" */

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} name
 * @param {Point} from
 * @param {number} length
 */
export function drawScale(scene, view, name, from, length) {
  const to = { x: from.x + length, y: from.y };
  const area = { x: from.x - 24, y: from.y - 15, width: length + 48, height: 45 };
  const handle = dragAlong(scene, view, name, { from, to, area });
  const options = view.findControl(name)?.options;
  if (!handle || !options) return;
  path(scene, [from, to], { tone: "track", heavy: true });
  path(scene, [from, handle.point], { tone: "info", heavy: true });
  for (const [index, option] of options.entries()) {
    const point = between(from, to, index / (options.length - 1));
    const tone = option.value === handle.option.value ? undefined : "muted";
    circle(scene, point, 4, { tone: "ink" });
    text(scene, point.x, point.y + 22, option.label, { ...SMALL, tone });
  }
  drawHandle(scene, handle);
}
