// @ts-check
// Stands in for text that changes several times a second, such as a figure's numbers. That text is
// hidden from screen readers, and they get these lines instead, which hold still.
import { el, setText } from "../dom.js";
import { SteadyText } from "./steady_text.js";

export class Readings {
  constructor() {
    this.element = el("div", { class: "visually-hidden figure-readings" });
    this.steady = new SteadyText();
  }

  /** @param {import("./steady_text.js").Frame} frame @param {() => string[]} listLines */
  update(frame, listLines) {
    if (!this.steady.isDue(frame)) return;
    const lines = listLines().filter(Boolean);
    if (!this.steady.accept(frame, lines)) return;
    const { element } = this;
    for (const [at, line] of lines.entries())
      setText(element.children[at] ?? element.appendChild(el("p")), line);
    while (element.children.length > lines.length) element.lastElementChild.remove();
  }
}
