// @ts-check
// The list in which an author browses ready-made questions, such as the puzzles of all labs.
import { el } from "../../../player/dom.js";

/** @typedef {{title: string, topic: string, options: Record<string, string>}} Entry */

/** @type {(entries: Entry[], options: Entry["options"], choose: (e: Entry) => void) => HTMLElement} */
export function drawCatalogue(entries, options, choose) {
  const cards = entries.map((entry) => {
    const checked = Object.entries(entry.options).every(([name, value]) => options[name] === value);
    const radio = el("input", { type: "radio", name: "entry", checked });
    radio.onchange = () => choose(entry);
    return el("label", {}, radio, el("b", {}, entry.title), " ", el("small", {}, entry.topic));
  });
  const legend = el("legend", {}, "Choose one to see an example");
  return el("fieldset", {}, legend, el("div", { class: "question-catalogue" }, ...cards));
}
