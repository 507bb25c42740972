// From a key to a command, and the help that lists them. Other keys go on to the player.
import { el } from "../player/dom.js";
import { COMMANDS, isOffered, isPossible } from "./commands.js";

const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
const GESTURES = [
  "Press a part to add it, or drag it onto the board or onto a wire.",
  "Drag from the round handle of a component to another one to connect them.",
  "Drag the background to move the view. Pinch, or turn the wheel with Ctrl, to zoom.",
  "With Shift or “Select several”, press components or drag a frame around them.",
  "Drop a component on a region to move it there. Press the name of an area to select its components.",
];

export function handleKey(event, board) {
  const { target, key } = event;
  if (event.defaultPrevented) return;
  const name = nameOf(event);
  const command = Object.values(COMMANDS).find(({ keys }) => keys.includes(name));
  if (!command || (command.drawing && !board.viewport.element.contains(target))) return;
  if (board.page.calm && !isOffered(command, board)) return;
  if (target.matches("input, select") && !worksInField(command, target)) return;
  if (command === COMMANDS.copy && !getSelection().isCollapsed) return;
  if (command !== COMMANDS.close || board.editor.selection.length) event.preventDefault();
  if (isPossible(command, board))
    command.run(board, { direction: DIRECTIONS[key], step: event.shiftKey ? -1 : 1 });
}

function worksInField(command, field) {
  const { close, undo, redo } = COMMANDS;
  return command === close || (field.type !== "text" && [undo, redo].includes(command));
}

/** Shift is part of the name only for letters and arrows: some keyboards need it for "+" or "0". */
function nameOf({ key = "", ctrlKey, metaKey, altKey, shiftKey }) {
  const isLetter = /^[a-z]$/i.test(key);
  const name = key in DIRECTIONS ? "Arrows" : isLetter ? key.toUpperCase() : key.trim() || "Space";
  const shifted = shiftKey && (isLetter || key in DIRECTIONS);
  const held = [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", shifted && "Shift"];
  return [...held, name].filter(Boolean).join(" ");
}

export function helpDialog(board) {
  const { words: title } = COMMANDS.help;
  const row = ({ keys, words }) =>
    el("div", {}, el("dt", {}, ...keys.map((key) => el("kbd", {}, key))), el("dd", {}, words));
  const offered = Object.values(COMMANDS).filter((command) => isOffered(command, board));
  const gestures = board.page.calm ? GESTURES.slice(0, 2) : GESTURES;
  const close = el("button", { type: "button", onclick: () => dialog.close() }, "Close");
  const dialog = el(
    "dialog",
    { class: "board-help", "aria-label": title, onkeydown: (event) => event.stopPropagation() },
    el("header", {}, el("h2", {}, title), close),
    !board.editor.readOnly && el("ul", {}, ...gestures.map((words) => el("li", {}, words))),
    el("dl", {}, ...offered.map(row)),
    el("p", {}, "On a Mac, use Command for Ctrl."),
  );
  return dialog;
}
