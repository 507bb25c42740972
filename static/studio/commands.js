// What one can do on the board: one table for the keys, the buttons and the help.
//
// `edits`: not on a read-only board. `drawing`: the key counts only in the drawing.
// `when(board)`: whether it is possible now. `mode`: the mode of the editor that it toggles.
import { summarise } from "./description.js";
import { download } from "./export.js";
import { GRID, neighbour } from "./geometry.js";
import { isOpen, partOf } from "./parts.js";

const ZOOM_STEP = 1.25;
const PAN_PX = 80;

// what a calm board does not offer could not be added again
const isRemovable = ({ editor: { selected, palette }, page }) =>
  selected.length > 0 &&
  selected.every(
    ({ part }) => !part || (isOpen(palette, part) && !(page.calm && part === "people")),
  );
const hasBoxes = ({ editor }) => editor.selected.some(({ part }) => part);

/** A command that calls the editor's method of this name. */
function edit(name, words, keys, when) {
  return { words, keys, when, edits: true, run: ({ editor }) => editor[name]() };
}

/** The same, and the keyboard goes to what it made. */
function making(name, ...rest) {
  const run = (board) => {
    board.editor[name]();
    board.choose(board.editor.selection);
  };
  return { ...edit(name, ...rest), run };
}

function inDrawing(words, keys, run) {
  return { words, keys, run, drawing: true };
}

function toggle(mode, words, keys) {
  return { words, keys, mode, edits: true, run: ({ editor }) => editor.toggleMode(mode) };
}

export const COMMANDS = {
  go: inDrawing("Go to the next component in this direction", ["Arrows"], (board, { direction }) =>
    board.visit(towards(board, direction)),
  ),
  next: inDrawing("Next or previous component", ["N", "Shift N"], (board, { step }) =>
    board.visit(after(board.editor.design.boxes, board.viewport.focused, step)),
  ),
  wire: inDrawing(
    "Next or previous wire from the component",
    ["W", "Shift W"],
    (board, { step }) => {
      const wires = board.editor.design.wires.filter(({ source }) => source === boxAt(board)?.id);
      board.visit(after(wires, board.viewport.focused, step));
    },
  ),
  open: inDrawing("Open the settings, or end a new wire here", ["Enter"], (board) => board.enter()),
  add: {
    words: "Add a part: behind the selected component, or into the selected wire",
    keys: ["A"],
    edits: true,
    run: (board) => board.dock.focus(),
  },
  connect: {
    words: "Connect to another component",
    keys: ["C"],
    edits: true,
    when: ({ editor }) => editor.single?.part && partOf(editor.palette, editor.single).asks.length,
    run({ editor, viewport }) {
      viewport.focus(editor.single.id);
      editor.beginWire(editor.single.id);
    },
  },
  move: {
    ...inDrawing("Move the selection", ["Shift Arrows"], (board, { direction }) => {
      board.editor.nudge(...direction.map((by) => by * (board.editor.modes.snap ? GRID : 2)));
      board.reveal(board.editor.selected);
    }),
    edits: true,
  },
  pass: inDrawing(
    "Go to a component and keep the selection",
    ["Ctrl Arrows"],
    (board, { direction }) => board.visit(towards(board, direction), true),
  ),
  include: inDrawing("Add to the selection, or take out", ["X"], ({ editor, viewport }) =>
    editor.toggle(viewport.focused?.id),
  ),
  all: inDrawing("Select all components", ["Ctrl A"], ({ editor }) =>
    editor.select(editor.design.boxes.map(({ id }) => id)),
  ),
  describe: inDrawing("Tell a screen reader how the design is doing", ["D"], (board) =>
    board.editor.emit("said", summarise(board.editor.design, board.readings)),
  ),
  problems: {
    words: "Go to the fix of the first problem",
    keys: ["!"],
    run: ({ problemList }) => problemList.list.querySelector("button:last-child")?.focus(),
  },
  several: toggle("several", "Select several", ["V"]),
  remove: edit("remove", "Delete", ["Delete", "Backspace"], isRemovable),
  copy: edit("copy", "Copy", ["Ctrl C"], hasBoxes),
  cut: edit("cut", "Cut", ["Ctrl X"], hasBoxes),
  paste: making("paste", "Paste", ["Ctrl V"]),
  duplicate: making("duplicate", "Duplicate", ["Ctrl D"], hasBoxes),
  undo: edit("undo", "Undo", ["Ctrl Z"], ({ editor }) => editor.history.past.length),
  redo: edit(
    "redo",
    "Redo",
    ["Ctrl Shift Z", "Ctrl Y"],
    ({ editor }) => editor.history.future.length,
  ),
  snap: toggle("snap", "Snap to the grid", ["G"]),
  tidy: {
    words: "Tidy",
    keys: ["T"],
    edits: true,
    run({ editor, viewport }) {
      editor.tidy(viewport.axis);
      viewport.fit();
    },
  },
  pan: inDrawing("Move the view", ["Alt Arrows"], ({ viewport }, { direction }) =>
    viewport.pan(...direction.map((by) => -by * PAN_PX)),
  ),
  zoomIn: { words: "Zoom in", keys: ["+", "="], run: ({ viewport }) => viewport.zoom(ZOOM_STEP) },
  zoomOut: { words: "Zoom out", keys: ["-"], run: ({ viewport }) => viewport.zoom(1 / ZOOM_STEP) },
  fit: { words: "Show the whole drawing", keys: ["0"], run: ({ viewport }) => viewport.fit() },
  run: {
    words: "Run, or end the run",
    keys: ["Ctrl Enter"],
    when: ({ page }) => page.toggleRun,
    run: ({ page }) => page.toggleRun(),
  },
  play: inDrawing("Play or pause the run", ["Space"], ({ run }) => run?.transport.toggle()),
  whatIf: {
    words: "What if it were half as fast?",
    keys: ["I"],
    when: ({ editor, run, page }) => (run ? run.canBranch : page.whatIf) && isAsked(editor),
    run: ({ editor, run, page }) => (page.whatIf ? page : run).whatIf(editor.single.id),
  },
  picture: { words: "Save a picture as SVG", keys: ["Shift S"], run: download },
  help: { words: "Keys and gestures", keys: ["?"], run: ({ help }) => help.showModal() },
  close: { words: "Close", keys: ["Escape"], run: (board) => board.escape() },
};

// A calm board places its boxes itself, and has no clipboard and no workbench.
const CALM = "go next wire open add connect describe problems remove undo redo help close"
  .split(" ")
  .map((name) => COMMANDS[name]);

export function isOffered(command, { editor, page }) {
  return !(command.edits && editor.readOnly) && (!page.calm || CALM.includes(command));
}

export function isPossible(command, board) {
  return isOffered(command, board) && Boolean(!command.when || command.when(board));
}

function isAsked({ single, design }) {
  return single && design.wires.some(({ target }) => target === single.id);
}

/** The box where the keyboard is. On a wire, that is the box which asks. */
function boxAt({ editor, viewport }) {
  const item = viewport.focused ?? editor.selected[0];
  return item?.source ? editor.find(item.source) : item;
}

function towards(board, direction) {
  const [{ boxes }, at] = [board.viewport.design, boxAt(board)];
  const from = boxes.find(({ id }) => id === at?.id);
  return from ? (neighbour(from, boxes, direction) ?? from) : boxes[0];
}

function after(items, item, step) {
  const at = items.indexOf(item);
  return items.at(at < 0 ? Math.min(step, 0) : (at + step) % items.length);
}
