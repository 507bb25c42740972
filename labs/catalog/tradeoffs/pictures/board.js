// @ts-check
// Small helpers that the experiments' pictures share.
import { around, inFlight, path, readRound, rect } from "/static/player/drawing.js";

/** @import { Point, Scene, View } from "/static/player/figure/types.js" */

/** @param {View} view */
export const hasStoppedNode = (view) =>
  Object.values(view.state.nodes).some(({ status }) => status === "down");

/** @param {string} id */
export const capitalise = (id) => id[0].toUpperCase() + id.slice(1);

/**
 * The messages of the current round that are under way.
 * @param {View} view
 */
export const listFlights = (view) =>
  inFlight(view).filter(({ fields }) => fields.round === readRound(view).round);

/**
 * Marks a thing that can be dragged sideways.
 * @param {Scene} scene
 * @param {Point} point
 */
export function drawGrip(scene, { x, y }) {
  if (scene.isExported) return;
  rect(scene, around({ x, y }, 22, 12), { tone: "ink", fill: "solid" });
  path(scene, `M${x - 2} ${y - 3}v6l-5 -3zM${x + 2} ${y - 3}v6l5 -3z`, {
    tone: "inverse",
    fill: "solid",
    layer: "shapes",
  });
}
