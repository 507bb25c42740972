// @ts-check
// A swipe that divides things into two groups. The keyboard needs a button with the same effect.
import { el } from "../../dom.js";
import { placeElement } from "../scene.js";
import { circle, path } from "../shapes.js";
import { followPointer } from "./pointer.js";

/** @import { Area, Point, Scene } from "../types.js" */
/**
 * @typedef {object} Slicing
 * @property {Area} area In which a swipe can begin.
 * @property {Record<string, Point>} places Of the things, by their ids.
 * @property {(ids: string[]) => void} cut Receives the smaller group.
 */

const LENGTH_MIN = 48; // a shorter swipe is a slip of the finger

class Slicer {
  /**
   * @param {Scene} scene
   * @param {Slicing} slicing
   */
  constructor(scene, slicing) {
    this.scene = scene;
    this.slicing = slicing;
    /** @type {{from: Point, to: Point} | null} */
    this.swipe = null;
    this.element = el("div", { class: "slice-area" });
  }

  /** @param {Slicer["swipe"]} swipe */
  hold(swipe) {
    this.swipe = swipe;
    this.scene.invalidate();
  }

  /** @param {HTMLElement} element */
  listen(element) {
    if (element.classList.contains("sliceable")) return;
    element.classList.add("sliceable");
    followPointer(this.scene, element, {
      move: (to, from) => this.hold({ from, to }),
      cancel: () => this.hold(null),
      drop: () => {
        const ids = this.listCutOff();
        this.hold(null);
        if (ids.length) this.slicing.cut(ids);
      },
    });
  }

  listCutOff() {
    if (!this.swipe) return [];
    const { from, to } = this.swipe;
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    if (Math.hypot(dx, dy) < LENGTH_MIN) return [];
    const { places } = this.slicing;
    const ids = Object.keys(places);
    const side = ids.filter((id) => dx * (places[id].y - from.y) > dy * (places[id].x - from.x));
    return 2 * side.length <= ids.length ? side : ids.filter((id) => !side.includes(id));
  }

  /** @param {Slicing} slicing */
  update(slicing) {
    const { scene, swipe, element } = this;
    this.slicing = slicing;
    placeElement(element, slicing.area);
    for (const surface of [element, ...scene.targets.values()]) this.listen(surface);
    if (swipe)
      scene.lift(() => {
        circle(scene, swipe.from, 4, { tone: "bad", fill: "solid" });
        path(scene, [swipe.from, swipe.to], { tone: "bad", thick: true });
      });
    return this.listCutOff();
  }
}

/**
 * Lets the reader swipe between things, also starting from a button. Call it before drawing any
 * button. Returns the group that the current swipe would cut off.
 * @param {Scene} scene
 * @param {Slicing} slicing
 * @returns {string[]}
 */
export function sliceBetween(scene, slicing) {
  return scene.keep("slicer", () => new Slicer(scene, slicing)).update(slicing);
}
