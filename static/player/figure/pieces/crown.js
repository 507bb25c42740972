// @ts-check
// The mark of a leader or a primary, which the workbench draws too.
import { crownPath, locateCrown } from "../../graphics/shapes.js";
import { centre, clamp, path } from "../shapes.js";

/** @import { Area, Scene } from "../types.js" */

/**
 * Puts the crown on the top left of a box, or of the circle that fills the area.
 * @param {Scene} scene
 * @param {Area} area
 * @param {{isRound?: boolean}} [shape]
 */
export function drawCrown(scene, area, { isRound = false } = {}) {
  const radius = area.width / 2;
  const foot = isRound ? locateCrown(centre(area), radius) : { x: area.x + 4, y: area.y + 4 };
  const outline = crownPath(foot, clamp(radius, 13, isRound ? 26 : 18));
  path(scene, outline, { tone: "leader", fill: "soft", layer: "shapes" });
}
