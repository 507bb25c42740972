// @ts-check
// Follows a mouse, a pen or a finger from press to release, in the coordinates of the picture.

/** @import { Point, Scene } from "../types.js" */

const SLOP = 5; // a shorter movement is still a tap

/**
 * @typedef {object} Gestures
 * @property {(point: Point, start: Point) => void} move
 * @property {(point: Point) => void} drop
 * @property {(point: Point) => void} [tap]
 * @property {() => void} cancel After Escape, or when the browser scrolls instead.
 */

/**
 * @param {Scene} scene
 * @param {HTMLElement} element
 * @param {Gestures} gestures
 */
export function followPointer(scene, element, gestures) {
  /** @type {Point | null} */
  let start = null;
  let hasMoved = false;
  const locate = (/** @type {PointerEvent} */ { clientX, clientY }) => {
    const { left, top, width } = scene.element.getBoundingClientRect();
    const scale = scene.width / width; // the picture and its slide may both be enlarged
    return { x: (clientX - left) * scale, y: (clientY - top) * scale };
  };
  const cancel = () => {
    start = null;
    gestures.cancel();
  };
  element.addEventListener("pointerdown", (event) => {
    if (event.button || !event.isPrimary) return;
    [start, hasMoved] = [locate(event), false];
    element.setPointerCapture(event.pointerId);
  });
  element.addEventListener("pointermove", (event) => {
    if (!start || !event.isPrimary) return;
    const point = locate(event);
    hasMoved ||= Math.hypot(point.x - start.x, point.y - start.y) > SLOP;
    if (hasMoved) gestures.move(point, start);
  });
  element.addEventListener("pointerup", (event) => {
    if (!start || !event.isPrimary) return;
    start = null;
    (hasMoved ? gestures.drop : gestures.tap)?.(locate(event));
  });
  element.addEventListener("pointercancel", cancel);
  element.addEventListener("keydown", ({ key }) => key === "Escape" && cancel());
  // A mouse also clicks at the end of a drag. A click from the keyboard has no `detail`.
  element.addEventListener(
    "click",
    (event) => hasMoved && event.detail && event.stopImmediatePropagation(),
    { capture: true },
  );
}
