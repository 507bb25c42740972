// What a press on the board can become. A gesture has `move(event)`, `drop(event)` after it has
// moved, and `tap()` if it has not. Only `drop` and `tap` edit, so any gesture can be given up.
import { areasOf, regionAt } from "./areas.js";
import { find, moved, updated } from "./edits.js";
import { around, middle, overlaps, rectOf } from "./geometry.js";
import { regionOf } from "./parts.js";
import { findPlaceOnWire } from "./placement.js";
import { findRoute, pathOf } from "./routes.js";

/** The gesture that begins with a press in the viewport. */
export function gestureOf(board, press) {
  const { editor, viewport } = board;
  const id = viewport.idOf(press.target);
  const ids = id ? [id] : (press.target.dataset.boxes?.split(" ") ?? []);
  const adds = press.shiftKey || press.ctrlKey || press.metaKey || editor.modes.several;
  if (press.button === 1) return panning(board, press);
  if (editor.source) return { ...panning(board, press), tap: () => board.endWire(id) };
  if (press.target.closest(".box-port")) return wiring(board, id);
  const tap = () => {
    if (adds && id) editor.toggle(id);
    else board.choose(adds && ids.length ? [...editor.selection, ...ids] : ids);
  };
  if (board.page.calm) return { move() {}, tap: () => board.choose(id ? [id] : []) };
  if (editor.find(ids[0])?.part && !editor.readOnly)
    return { ...moving(board, press, ids, adds), tap };
  return { ...(adds ? framing : panning)(board, press), tap };
}

function panning({ viewport }, press) {
  let last = press;
  return {
    move(event) {
      viewport.pan(event.clientX - last.clientX, event.clientY - last.clientY);
      last = event;
    },
  };
}

function framing(board, press) {
  const { editor, viewport } = board;
  const start = viewport.pointOf(press);
  let { selection } = editor;
  return {
    move(event) {
      const frame = around([start, viewport.pointOf(event)]);
      const inside = viewport.design.boxes.filter((box) => overlaps(frame, rectOf(box)));
      selection = [...editor.selection, ...inside.map(({ id }) => id)];
      viewport.sketchRect(frame);
      board.preview({ selection });
    },
    drop: () => editor.select(selection),
  };
}

/** Boxes of one region that are dropped on the area of another move to that region. */
function moving(board, press, pressed, adds) {
  const { editor, viewport } = board;
  const { palette, design, selection } = editor;
  const withSelection = adds || pressed.every((id) => selection.includes(id));
  const ids = withSelection ? [...selection, ...pressed] : pressed;
  const [start, held] = [viewport.pointOf(press), editor.find(pressed[0])];
  const regional = design.boxes.filter((box) => ids.includes(box.id) && regionOf(palette, box));
  const staying = design.boxes.filter(({ id }) => !ids.includes(id));
  const isOneRegion = new Set(regional.map(({ region }) => region)).size === 1;
  const foreign = areasOf(palette, staying).filter(
    ({ boxes }) => isOneRegion && boxes[0].region !== regional[0].region,
  );

  function outcome(event) {
    const point = viewport.pointOf(event);
    const [x, y] = ["x", "y"].map((axis) => editor.snap(held[axis] + point[axis] - start[axis]));
    const region = regionAt(foreign, middle(rectOf({ x, y })));
    const next = moved(editor.design, ids, x - held.x, y - held.y);
    const arriving = region ? regional.map(({ id }) => id) : [];
    return { design: updated(next, arriving, () => ({ region })), region, selection: ids };
  }

  return {
    move: (event) => board.preview(outcome(event)),
    drop: (event) =>
      editor.commit(outcome(event).design, "Moved.", { selection: withSelection ? selection : [] }),
  };
}

function wiring(board, id) {
  const { editor, viewport } = board;
  const from = rectOf(find(viewport.design, id));
  return {
    move(event) {
      if (!editor.source) editor.beginWire(id);
      const over = find(viewport.design, viewport.idAt(event));
      const isTarget = over?.part && over.id !== id;
      const to = isTarget ? rectOf(over) : around([viewport.pointOf(event)]);
      viewport.sketch(pathOf(findRoute(from, to, { axis: viewport.axis })));
    },
    drop: (event) => board.endWire(viewport.idAt(event)),
    tap: () => editor.beginWire(id),
  };
}

/** Drags a part from the palette to a place, or into a wire. */
export function placing(board, part) {
  const { editor, viewport } = board;
  const fits = (item) =>
    Object.keys(findPlaceOnWire(editor.palette, editor.design, part, item)).length;
  const wireAt = (event) => [editor.find(viewport.idAt(event))].find(fits);
  return {
    move(event) {
      const { x, y } = viewport.placeAt(viewport.pixelOf(event));
      viewport.sketchRect(rectOf({ x: editor.snap(x), y: editor.snap(y) }));
      board.preview({ selection: [wireAt(event)?.id] });
    },
    drop(event) {
      const [pixel, wire] = [viewport.pixelOf(event), wireAt(event)];
      if (!overlaps(viewport.view, pixel)) return;
      // on a calm board a place means nothing, but the component under the pointer does
      const item = wire ?? (board.page.calm ? editor.find(viewport.idAt(event)) : undefined);
      if (item || board.page.calm) editor.add(part, viewport.placeAt(pixel), viewport.axis, item);
      else editor.drop(part, viewport.placeAt(pixel));
      board.choose(editor.selection);
    },
  };
}
