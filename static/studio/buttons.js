// Buttons for the commands of the board.
import { el, setAttribute } from "../player/dom.js";
import { COMMANDS, isOffered, isPossible } from "./commands.js";
import { icon } from "./icons.js";

// Shown below the icons, because a touch screen has no tooltips.
const LABELS = {
  undo: "Undo",
  redo: "Redo",
  several: "Select",
  paste: "Paste",
  snap: "Snap",
  tidy: "Tidy",
  picture: "SVG",
  help: "Keys",
  connect: "Connect",
  duplicate: "Duplicate",
  copy: "Copy",
  remove: "Delete",
  close: "Close",
};

export function button(words, onclick, attributes = {}) {
  return el("button", { type: "button", onclick, ...attributes }, words);
}

/** Shows the command's icon, unless it has a `text`. null if the board does not offer it. */
export function commandButton(board, name, text) {
  const command = COMMANDS[name];
  if (!isOffered(command, board)) return null;
  return button(text ?? icon(name), () => isPossible(command, board) && command.run(board), {
    class: text ? null : "tool",
    title: `${command.words} (${command.keys[0]})`,
    "aria-label": text ? null : command.words,
    "data-command": name,
    "data-label": LABELS[name],
  });
}

/** A button is never `disabled`, because it would lose the focus. */
export function updateButtons(board) {
  for (const node of board.element.querySelectorAll("[data-command]")) {
    const command = COMMANDS[node.dataset.command];
    setAttribute(node, "aria-disabled", !isPossible(command, board));
    if (command.mode) setAttribute(node, "aria-pressed", String(board.editor.modes[command.mode]));
  }
}
