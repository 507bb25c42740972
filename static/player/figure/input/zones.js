// @ts-check
// Things that the reader drags onto drop zones. Each thing is also a button: pressing it turns its
// zones into buttons, or sends it straight to its zone if it has only one.
import { el, setAttribute } from "../../dom.js";
import { placeElement } from "../scene.js";
import { rect } from "../shapes.js";
import { followPointer } from "./pointer.js";

/** @import { Area, DrawingView, Fields, Point, Scene } from "../types.js" */
/**
 * @typedef {{key: string, label: string, area: Area, action: string, args?: Fields}} Zone
 * @typedef {{area: Area, label: string, zones: Zone[]}} Thing
 */

/** @type {WeakMap<Scene, Draggable>} */
const picked = new WeakMap();

/**
 * @param {Area} area
 * @param {Point} point
 */
function contains({ x, y, width, height }, point) {
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

class Draggable {
  /**
   * @param {Scene} scene
   * @param {DrawingView} view
   * @param {string} key
   * @param {Thing} thing
   */
  constructor(scene, view, key, thing) {
    this.scene = scene;
    this.view = view;
    this.thing = thing;
    /** @type {{origin: Area, pointer: Point} | null} */
    this.grip = null;
    /** @type {Area | null} Its place in the hand, and then until the run has answered. */
    this.carried = null;
    this.passesFocus = false;
    this.element = el("button", { type: "button", class: "target draggable", "data-target": key });
    followPointer(scene, this.element, {
      move: (pointer, start) => this.carry(pointer, start),
      drop: (pointer) => this.release(this.findZone(pointer)),
      cancel: () => this.release(),
    });
    this.element.addEventListener("click", () => this.press());
  }

  /** @param {Point} point */
  findZone(point) {
    return this.thing.zones.find(({ area }) => contains(area, point));
  }

  /**
   * @param {Point} pointer
   * @param {Point} start
   */
  carry(pointer, start) {
    const origin = this.grip?.origin ?? this.thing.area;
    const [x, y] = [origin.x + pointer.x - start.x, origin.y + pointer.y - start.y];
    this.grip = { origin, pointer };
    this.carried = { ...origin, x, y };
    picked.delete(this.scene);
    this.scene.invalidate();
  }

  press() {
    const { zones } = this.thing;
    if (picked.get(this.scene) === this) return this.release();
    if (zones.length < 2) return this.release(zones[0]);
    picked.set(this.scene, this);
    this.passesFocus = true;
    this.scene.invalidate();
  }

  /** @param {Zone} [zone] Without one, the thing returns to its place. */
  release(zone) {
    this.grip = null;
    picked.delete(this.scene);
    if (zone) {
      const labels = { label: zone.label, thing: this.thing.label };
      this.scene.operate(labels, () => this.view.send(zone.action, zone.args ?? {}));
    }
    this.element.focus({ preventScroll: true });
    this.scene.invalidate();
  }

  /** @param {Zone} zone */
  offerZone(zone) {
    const button = this.scene.target(`zone ${zone.key}`, zone.area, {
      label: zone.label,
      action: zone.action,
      onclick: () => this.release(zone),
    });
    const isNew = !button.onkeydown;
    if (isNew) this.scene.element.append(button); // above the things that lie in the zone
    button.onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
      if (key === "Escape") this.release();
    };
    if (this.passesFocus) button.focus({ preventScroll: true });
    this.passesFocus = false;
  }

  /**
   * @param {DrawingView} view
   * @param {Thing} thing
   */
  update(view, thing) {
    Object.assign(this, { view, thing });
    const { element, scene, grip } = this;
    const { label, zones } = thing;
    if (!grip && !view.isSending) this.carried = null;
    const isPicked = picked.get(scene) === this;
    const isHeld = isPicked || grip !== null;
    const over = grip ? this.findZone(grip.pointer) : undefined;
    const area = this.carried ?? thing.area;
    placeElement(element, area);
    setAttribute(element, "aria-label", zones.length === 1 ? `${label}: ${zones[0].label}` : label);
    setAttribute(element, "aria-pressed", zones.length > 1 && String(isPicked));
    for (const zone of isHeld ? zones : []) {
      const look = { dashed: zone !== over, thick: zone === over, radius: 12 };
      scene.lift(() => rect(scene, zone.area, { tone: "ink", fill: "none", ...look }));
      if (isPicked) this.offerZone(zone);
    }
    return { area, isHeld, over };
  }
}

/**
 * Lets the reader move a thing onto one of its zones, which sends that zone's command. Returns the
 * area in which to draw the thing now, and the zone that it is held over.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} key The same wherever the thing is, so that it keeps the focus.
 * @param {Thing} thing
 * @returns {{area: Area, isHeld: boolean, over?: Zone}}
 */
export function dragOnto(scene, view, key, thing) {
  return scene.keep(key, () => new Draggable(scene, view, key, thing)).update(view, thing);
}
