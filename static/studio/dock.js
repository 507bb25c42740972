// The palette above the drawing. It is one stop for Tab; arrows and first letters move within it.
import { el } from "../player/dom.js";
import { placing } from "./gestures.js";
import { icon } from "./icons.js";

export class Dock {
  constructor(board) {
    this.buttons = board.editor.palette.parts.map((part) => partButton(board, part));
    const attributes = {
      class: "board-dock",
      role: "toolbar",
      "aria-label": "Parts",
      translate: "yes", // kinds of parts, even if a component is named after one
      hidden: board.editor.readOnly,
      onkeydown: (event) => this.pressed(event),
      onfocusin: ({ target }) => this.stopAt(target),
    };
    this.element = el("div", attributes, ...this.buttons);
    this.stopAt(this.buttons[0]);
  }

  stopAt(current) {
    for (const one of this.buttons) one.tabIndex = one === current ? 0 : -1;
  }

  focus() {
    this.buttons[0].focus();
  }

  pressed(event) {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey) return;
    const { buttons } = this;
    const at = buttons.indexOf(target) + 1;
    const ring = [...buttons.slice(at), ...buttons.slice(0, at)];
    const steps = {
      ArrowRight: ring[0],
      ArrowLeft: ring.at(-2),
      Home: buttons[0],
      End: buttons.at(-1),
    };
    const next = /^[a-z]$/.test(key)
      ? (ring.find((one) => one.textContent.toLowerCase().startsWith(key)) ?? target)
      : steps[key];
    if (next) event.preventDefault();
    next?.focus();
  }
}

function partButton(board, part) {
  const { editor, viewport, pointers } = board;
  const attributes = {
    type: "button",
    title: `${part.help} ${part.price}`,
    "aria-label": `Add ${part.title}`,
    "data-group": part.group,
    onpointerdown: (event) => pointers.begin(event, placing(board, part)),
    onclick({ detail }) {
      if (detail && pointers.dragged) return;
      editor.add(part, viewport.placeAt(), viewport.axis);
      board.choose(editor.selection);
    },
  };
  return el("button", attributes, icon(part.name), el("span", {}, part.title));
}
