// @ts-check
// The viewport of a calm board. It has no camera to move, because the board lays the drawing out
// itself. On the desk, the drawing fits the frame that the page gives it. Anywhere else it is as tall
// as its width demands, and fits the window while a scenario plays.
import { setAttribute } from "../player/dom.js";
import { around, clamp, grown, rectOf } from "./geometry.js";
import { arrangeInRows, countColumns, NARROW_PITCH } from "./rows.js";
import { Viewport } from "./viewport.js";

const MARGIN = 24;
const ZOOM_MAX = 1.3;
const ZOOM_MIN = 0.36; // a frame that is too low for it scrolls
const FAR_ZOOM = 0.5; // below it, a box shows only its name and its interior
const AROUND_PX = 170; // of the window's height, for the bars above and below the drawing
const FRAME_RATIO_MAX = 0.8; // of height to width, because an upright screen also holds the sheet
const COLUMNS = [3, 4, 5, 6];
const GAIN_MIN = 1.06; // in size, for which a drawing leaves its usual number of columns

/** @param {{boxes: any[], witnesses: any[]}} arranged */
function measureDrawing({ boxes, witnesses }) {
  return grown(around([...boxes, ...witnesses].map(rectOf)), MARGIN);
}

/**
 * The layout in which a design is largest within this room.
 * @param {any} palette @param {any} design @param {{w: number, h: number}} room
 */
function arrangeWithin(palette, design, room) {
  const usual = countColumns(room.w);
  const findZoom = (/** @type {any} */ arranged) => {
    const { w, h } = measureDrawing(arranged);
    return Math.min(1, room.w / w, room.h / h);
  };
  const first = arrangeInRows(palette, design, usual);
  if (room.h === Infinity) return first;
  return COLUMNS.map((columns) =>
    arrangeInRows(palette, design, columns, usual > 2 ? undefined : NARROW_PITCH),
  ).reduce((a, b) => (findZoom(b) > GAIN_MIN * findZoom(a) ? b : a), first);
}

export class CalmViewport extends Viewport {
  /** @param {any} editor @param {() => void} onMove */
  constructor(editor, onMove) {
    super(editor, onMove);
    this.editor = editor;
    /** @type {{from: any, w: number, h: number, design: any} | null} */
    this.arranged = null;
    this.isPlaying = false;
    this.scene.axis = "y";
    this.scene.isCalm = true;
    this.scene.isEditable = !editor.readOnly;
    // The ruler is as high as the frame, or one pixel if there is none.
    this.grid.className = "board-ruler";
    this.observer.disconnect();
    this.observer.observe(this.grid);
  }

  get axis() {
    return /** @type {const} */ ("y");
  }

  get roomier() {
    return false;
  }

  get isFramed() {
    return this.view.h > 1;
  }

  /** It follows the window and not the frame, so the boxes keep their places when a sheet opens. */
  get roomHeight() {
    const window_px = innerHeight - AROUND_PX;
    if (this.isFramed) return Math.min(window_px, FRAME_RATIO_MAX * this.view.w);
    return this.isPlaying ? window_px : Infinity;
  }

  get design() {
    const { design: from, palette } = this.editor;
    const [w, h, { arranged }] = [this.view.w, this.roomHeight, this];
    if (arranged && arranged.from === from && arranged.w === w && arranged.h === h)
      return arranged.design;
    const design = arrangeWithin(palette, from, { w, h });
    this.arranged = { from, w, h, design };
    this.fit();
    return design;
  }

  fit() {
    const { x, y, w, h } = measureDrawing(this.design);
    const { view, isFramed } = this;
    const most = clamp((isFramed ? view.h - 1 : this.roomHeight) / h, ZOOM_MIN, ZOOM_MAX);
    const zoom = Math.min(most, view.w / w);
    const top = isFramed ? Math.max(0, (view.h - h * zoom) / 2) : 0;
    this.camera = { x: (view.w - w * zoom) / 2 - x * zoom, y: top - y * zoom, zoom };
    setAttribute(this.scene.element, "viewBox", `${x} ${y} ${w} ${h}`);
    Object.assign(this.scene.element.style, { maxWidth: `${w * most}px`, marginTop: `${top}px` });
    const transform = `translate(${this.camera.x}px, ${this.camera.y}px) scale(${zoom})`;
    this.world.style.setProperty("--camera", transform);
    this.world.classList.toggle("far", view.w > 1 && zoom < FAR_ZOOM);
  }

  /** @param {boolean} isPlaying */
  setPlaying(isPlaying) {
    if (isPlaying === this.isPlaying) return;
    this.isPlaying = isPlaying;
    this.editor.emit("shown");
  }

  pan() {}

  zoom() {}

  /** The frame or the page scrolls instead. @param {any[]} boxes */
  reveal(boxes) {
    const id = this.focused?.id ?? boxes[0]?.id;
    if (id) this.scene.find(id)?.scrollIntoView({ block: "nearest" });
  }
}
