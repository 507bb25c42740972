// @ts-check
// The button that stops and starts a node.
import { around, circle, path } from "../shapes.js";
import { offerTap } from "./taps.js";

/** @import { DrawingView, Node, Point, Scene } from "../types.js" */

/**
 * @param {Scene} scene
 * @param {Point} point
 */
export function drawPowerSymbol(scene, point) {
  if (scene.isExported) return;
  const { x, y } = point;
  const symbol = `M${x - 3.2} ${y - 2.8}a4.6 4.6 0 1 0 6.4 0M${x} ${y - 5.2}v4.6`;
  circle(scene, point, 9.5, { tone: "ink", fill: "solid" });
  path(scene, symbol, { tone: "inverse", layer: "shapes" });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} node
 * @param {Point} point
 * @param {string} name
 * @param {Partial<import("./taps.js").Tap>} [changes] A larger area, or another command.
 */
export function drawPowerButton(scene, view, node, point, name, changes = {}) {
  const [verb, action] = node.status === "down" ? ["Start", "restart"] : ["Stop", "crash"];
  drawPowerSymbol(scene, point);
  const tap = { area: around(point, 0, 0), label: `${verb} ${name}`, action };
  offerTap(scene, view, `node ${node.id}`, { ...tap, args: { node: node.id }, ...changes });
}
