// Mouse, pen and fingers: one pointer makes a gesture, two pinch, and the wheel pans or zooms.
import { around, clamp, middle } from "./geometry.js";
import { gestureOf } from "./gestures.js";

const SLOP_PX = { mouse: 4, other: 9 }; // a press that moves less is a tap
const LINE_PX = 20;

export class Pointers {
  constructor(board) {
    this.board = board;
    this.down = new Map(); // pointer id -> its last event
    const { element } = board.viewport;
    element.addEventListener("pointerdown", (event) => this.pressed(event));
    element.addEventListener("mousedown", (event) => event.preventDefault()); // keeps the focus
    element.addEventListener("touchmove", preventFling, { passive: false });
    // A calm board's sheet can open under the finger, and the tap's click would press its buttons.
    if (board.page.calm)
      element.addEventListener("touchend", (event) => event.cancelable && event.preventDefault());
    element.addEventListener("wheel", (event) => this.wheeled(event), { passive: false });
    board.element.addEventListener("pointermove", (event) => this.moved(event));
    board.element.addEventListener("pointerup", (event) => this.released(event));
    board.element.addEventListener("pointercancel", (event) => {
      if (this.down.delete(event.pointerId)) this.cancel();
    });
  }

  pressed(event) {
    const { viewport } = this.board;
    viewport.focus(viewport.idOf(event.target)); // a field that is being edited commits first
    this.begin(event, gestureOf(this.board, event));
  }

  begin(event, gesture) {
    if (event.button > 1) return;
    if (event.isPrimary) this.down.clear();
    this.down.set(event.pointerId, event);
    event.currentTarget.setPointerCapture(event.pointerId);
    if (this.down.size > 1) this.cancel();
    else Object.assign(this, { gesture, press: event, dragged: false });
  }

  moved(event) {
    if (!this.down.has(event.pointerId)) return;
    const before = [...this.down.values()];
    this.down.set(event.pointerId, event);
    if (this.down.size === 2) this.pinch(before, [...this.down.values()]);
    if (!this.gesture) return;
    if (
      !this.dragged &&
      distance(this.press, event) > (SLOP_PX[event.pointerType] ?? SLOP_PX.other)
    ) {
      this.dragged = true;
      this.board.element.classList.add("dragging");
    }
    if (this.dragged) this.gesture.move(event);
  }

  pinch(before, after) {
    const { viewport } = this.board;
    const centre = (events) => middle(around(events.map((event) => viewport.pixelOf(event))));
    const [from, to] = [centre(before), centre(after)];
    viewport.pan(to.x - from.x, to.y - from.y);
    viewport.zoom(distance(...after) / Math.max(1, distance(...before)), to);
  }

  released(event) {
    if (!this.down.delete(event.pointerId)) return;
    this.board.previewed = null;
    if (this.dragged) this.gesture?.drop?.(event);
    else this.gesture?.tap?.();
    this.end();
  }

  cancel() {
    if (this.gesture && this.dragged) this.board.editor.beginWire(null);
    this.end();
  }

  end() {
    this.gesture = null;
    this.board.element.classList.remove("dragging");
    this.board.viewport.sketch(null);
    this.board.preview(null);
  }

  /** The wheel scrolls the page unless the drawing has the focus. A touchpad's pinch sets Ctrl. */
  wheeled(event) {
    const { viewport } = this.board;
    const zooms = event.ctrlKey || event.metaKey;
    if (this.board.page.calm) return;
    if (!zooms && !viewport.element.contains(document.activeElement)) return;
    event.preventDefault();
    const [dx, dy] = [event.deltaX, event.deltaY].map((by) => by * (event.deltaMode ? LINE_PX : 1));
    if (zooms) viewport.zoom(Math.exp(-clamp(dy, -20, 20) / 100), viewport.pixelOf(event));
    else if (event.shiftKey) viewport.pan(-dx - dy, 0);
    else viewport.pan(-dx, -dy);
  }
}

/** After a quick drag, Chromium would take the next tap as the end of a fling, and not click. */
function preventFling(event) {
  if (event.cancelable && getComputedStyle(event.currentTarget).touchAction === "none")
    event.preventDefault();
}

function distance(a, b) {
  return Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
}
