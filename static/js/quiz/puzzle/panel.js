// @ts-check
// The status of a puzzle, and its chosen steps. Tapping a step offers to move or remove it.

import { button, el } from "../../../player/dom.js";
import { joinSentences, LiveRegion } from "../../../player/live_region.js";

/**
 * @typedef {object} Board
 * @property {string[]} letters
 * @property {number} max
 * @property {boolean} isOrdered
 * @property {Map<string, Element>} buttons
 * @property {(letter: string) => string} describe
 * @property {(position: number) => void} remove
 * @property {(letters: string[], news: string) => void} edit
 */

export class Panel {
  /** @param {Board} board */
  constructor(board) {
    this.board = board;
    this.selected = -1;
    this.status = el("p", { class: "puzzle-status" });
    this.voice = new LiveRegion("puzzle-announcement");
    this.count = el("span");
    this.list = el("ol", { class: "puzzle-steps", role: "list", "aria-label": "Your moves" });
    this.undo = button("Undo", () => board.remove(-1));
    this.clear = button("Start over", () => board.edit([], "All moves are removed."));
    const shifts = [
      button("Move earlier", () => this.shift(-1)),
      button("Move later", () => this.shift(1)),
    ];
    const remove = button("Remove", () => this.remove());
    this.editor = el("div", { class: "puzzle-tools" }, ...(board.isOrdered ? shifts : []), remove);
    const tools = el("div", { class: "puzzle-tools" }, this.undo, this.clear, this.count);
    this.element = el("div", { class: "puzzle-panel" }, tools, this.status, this.list, this.editor);
    this.element.append(this.voice.element);
  }

  /** @param {string} text */
  show(text, tone = "") {
    this.status.textContent = text;
    this.status.dataset.tone = tone;
  }

  /** @param {string[]} sentences */
  speak(...sentences) {
    this.voice.say(joinSentences(...sentences));
  }

  /** @param {number} impossible the position of the step to mark */
  draw(impossible) {
    const { letters, max, buttons, isOrdered } = this.board;
    const steps = letters.map((letter, position) => {
      const toggle = () => this.select(position === this.selected ? -1 : position);
      const step = button(this.board.describe(letter), toggle);
      return el("li", { class: position === impossible && "puzzle-missed" }, step);
    });
    this.list.replaceChildren(...steps);
    const limit = isOrdered || max < buttons.size ? ` of ${max}` : "";
    this.count.textContent = `${letters.length}${limit} ${isOrdered ? "steps" : "chosen"}`;
    this.undo.ariaDisabled = this.clear.ariaDisabled = String(!letters.length);
    this.select(this.selected < letters.length ? this.selected : -1);
  }

  /** @param {number} selected */
  select(selected) {
    this.selected = selected;
    this.editor.hidden = selected < 0;
    for (const [position, step] of this.list.querySelectorAll("button").entries())
      step.setAttribute("aria-pressed", String(position === selected));
  }

  /** @param {number} distance */
  shift(distance) {
    const { letters } = this.board;
    const to = this.selected + distance;
    if (to < 0 || to >= letters.length) return;
    letters.splice(to, 0, ...letters.splice(this.selected, 1));
    this.selected = to;
    this.board.edit(letters, `Now step ${to + 1}: ${this.board.describe(letters[to])}.`);
  }

  remove() {
    this.board.remove(this.selected);
    this.select(-1);
    this.undo.focus();
  }
}
