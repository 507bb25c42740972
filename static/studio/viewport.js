// The window on the scene: its camera, its grid, and the focus of the keyboard.
import { el, setAttribute, svg } from "../player/dom.js";
import { closeTo, fitting, panned, revealing, toDrawing, zoomed } from "./camera.js";
import { same } from "./edits.js";
import { around, BOX, GRID, grown, middle, rectOf } from "./geometry.js";
import { tidied } from "./layout.js";
import { Scene } from "./scene.js";

const FAR_ZOOM = 0.5; // below it, a box shows only its name and its interior
const NAMES_ZOOM = 0.35; // down to here, a phone keeps the whole drawing in view
const NARROW_PX = 560;
const ROOMIER = 1.5; // a tidy drawing is offered where it would be so many times as large
const REST_MS = 200;

export function extentOf(boxes) {
  return grown(around(boxes.map(rectOf)), 36, 62);
}

export class Viewport {
  /** `onMove()`: the camera has changed. */
  constructor(editor, onMove) {
    Object.assign(this, { editor, onMove });
    this.scene = new Scene(editor.palette);
    this.sketchPath = svg("path", { class: "board-sketch" });
    this.scene.element.append(this.sketchPath);
    this.grid = el("div", { class: "board-grid" });
    this.world = el("div", { class: "board-world", translate: "no" }, this.scene.element);
    const attributes = {
      class: "board-viewport",
      role: "application",
      tabindex: 0,
      "aria-label":
        "Drawing. Arrow keys move between components. The question mark lists all keys.",
    };
    this.element = el("div", attributes, this.grid, this.world);
    this.camera = { x: 0, y: 0, zoom: 1 };
    this.view = { x: 0, y: 0, w: 1, h: 1 };
    this.fitted = true; // the whole drawing stays in view until somebody moves the camera
    this.observer = new ResizeObserver(([{ contentRect }]) => this.resize(contentRect));
    this.observer.observe(this.element);
  }

  resize({ width, height }) {
    if (!width || !height) return;
    const [dw, dh] = [width - this.view.w, height - this.view.h];
    this.view = { x: 0, y: 0, w: width, h: height };
    if (this.fitted) this.fit(this.subject);
    else this.pan(dw / 2, dh / 2);
    this.editor.emit("shown");
  }

  /** The tidied design, if that can be read here and the design as it was drawn cannot. */
  get roomier() {
    const { editor, view } = this;
    if (this.tried?.design !== editor.design || this.tried.view !== view) {
      const zoomOf = ({ boxes }) => fitting(extentOf(boxes), view).zoom;
      const { design, palette } = editor;
      const tidy = zoomOf(design) < FAR_ZOOM && tidied(palette, design, this.axis);
      this.tried = { design, view, tidy: tidy && zoomOf(tidy) > ROOMIER * zoomOf(design) && tidy };
    }
    return this.tried.tidy;
  }

  /** What is drawn. Nobody can tidy a design that is read-only, so the board does it. */
  get design() {
    return (this.editor.readOnly && this.roomier) || this.editor.design;
  }

  /** The direction in which a drawing has room to grow. */
  get axis() {
    return this.view.w < NARROW_PX ? "y" : "x";
  }

  moveTo(camera, glides = false) {
    const { x, y, zoom } = camera;
    const step = GRID * zoom * 2 ** Math.max(0, Math.ceil(Math.log2(0.7 / zoom)));
    this.camera = camera;
    this.world.classList.toggle("gliding", glides);
    this.world.style.transform = `translate(${x}px, ${y}px) scale(${zoom})`;
    this.grid.hidden = zoom < FAR_ZOOM;
    this.grid.style.scale = step / GRID;
    this.grid.style.translate = [x, y].map((at) => `${(at % step) - 1.5 * step}px`).join(" ");
    // While the camera moves, the browser shifts a bitmap. It paints a sharp one afterwards.
    this.world.classList.add("moving");
    this.world.classList.toggle("far", zoom < FAR_ZOOM);
    clearTimeout(this.rest);
    this.rest = setTimeout(() => this.world.classList.remove("moving"), REST_MS);
    this.onMove();
  }

  pan(dx, dy) {
    this.fitted = false;
    this.moveTo(panned(this.camera, dx, dy));
  }

  zoom(factor, pixel = middle(this.view)) {
    this.fitted = false;
    this.moveTo(zoomed(this.camera, factor, pixel));
  }

  /** `subject`: the id of a box that must be readable, even if not all others fit then. */
  fit(subject) {
    const { boxes } = this.design;
    const [all, box] = [extentOf(boxes), boxes.find(({ id }) => id === subject)];
    this.moveTo(box ? closeTo(rectOf(box), all, this.view) : fitting(all, this.view));
    this.subject = subject;
    this.fitted = true;
  }

  /**
   * Brings boxes into view. Until somebody moves the camera, it also shows as much of the rest as
   * can be read. `covered_px`: so much of the right side is hidden by something else.
   */
  reveal(boxes, covered_px) {
    const all = extentOf(this.design.boxes);
    const view = { ...this.view, w: this.view.w - covered_px };
    let { camera } = this;
    const whole = revealing(camera, all, this.view);
    const readable = this.axis === "y" ? NAMES_ZOOM : FAR_ZOOM;
    if (this.fitted && whole.zoom >= Math.min(camera.zoom, readable)) camera = whole;
    if (boxes.length) camera = revealing(camera, grown(around(boxes.map(rectOf)), 24), view);
    if (!same(camera, this.camera)) this.moveTo(camera, true);
  }

  pixelOf({ clientX, clientY }) {
    const { left, top } = this.element.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }

  pointOf(event) {
    return toDrawing(this.camera, this.pixelOf(event));
  }

  /** The place of a box whose middle is at a pixel. */
  placeAt(pixel = middle(this.view)) {
    const { x, y } = toDrawing(this.camera, pixel);
    return { x: x - BOX.w / 2, y: y - BOX.h / 2 };
  }

  /** The id of the box or wire under the pointer, also while the pointer is captured. */
  idAt({ clientX, clientY }) {
    return this.idOf(document.elementFromPoint(clientX, clientY));
  }

  idOf(node) {
    const item = this.element.contains(node) ? node.closest("[data-id], [data-wire]") : null;
    return item?.dataset.id ?? item?.dataset.wire;
  }

  get focused() {
    return this.editor.find(this.idOf(document.activeElement));
  }

  focus(id) {
    ((id && this.scene.find(id)) || this.element).focus({ preventScroll: true });
  }

  /** Shows the outline of what a gesture is about to make; null removes it. */
  sketch(path) {
    setAttribute(this.sketchPath, "d", path);
    this.sketchPath.classList.toggle("closed", Boolean(path?.endsWith("z")));
  }

  sketchRect({ x, y, w, h }) {
    this.sketch(`M${x} ${y}h${w}v${h}h${-w}z`);
  }
}
