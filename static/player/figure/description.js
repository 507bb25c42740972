// A picture in words: a summary, lists and tables. It is always in the accessibility tree, and is
// never announced. Its elements are updated in place, so that a screen reader keeps its position.
import { el, setAttribute, setText } from "../dom.js";
import { SteadyText } from "./steady_text.js";

const SYMBOLS = /[✓✕✗] (?=\w)/g; // before a word, which says the same
const CODE_START = /^(SELECT|UPDATE|BEGIN|COMMIT|WHERE|AND|GET|POST|PATCH)\b/;

export class PictureDescription {
  constructor() {
    this.summary = el("p");
    this.parts = el("div");
    const attributes = { class: "figure-description", role: "group", "aria-label": "In words" };
    this.element = el("div", attributes, this.summary, this.parts);
    this.steady = new SteadyText();
  }

  /** `describe()` returns a `Description` (types.js). */
  update(frame, describe) {
    if (!this.steady.isDue(frame)) return;
    const { summary, parts = [] } = describe();
    const texts = [summary, ...parts.flatMap((part) => (part.items ?? part.rows).flat())];
    if (!this.steady.accept(frame, texts.map(String))) return;
    setText(this.summary, summary.replace(SYMBOLS, ""));
    const filled = parts.filter((part) => (part.items ?? part.rows).length);
    const outlines = filled.map((part) => (part.items ? outlineList(part) : outlineTable(part)));
    patchChildren(this.parts, outlines);
  }
}

// An outline is [tag, text or outlines, attributes].

function outlineList({ title, items }) {
  const list = ["ul", items.map((item) => ["li", item])];
  return ["div", [["b", title], list]];
}

function outlineTable({ title, columns, rows }) {
  const head = ["tr", columns.map((column) => ["th", column, { scope: "col" }])];
  const body = rows.map(([name, ...cells]) => [
    "tr",
    [["th", name, { scope: "row" }], ...cells.map((cell) => ["td", cell])],
  ]);
  const caption = ["caption", title];
  return ["table", [caption, ["thead", [head]], ["tbody", body]]];
}

function patchChildren(parent, outlines) {
  for (const [index, [tag, content, attributes]] of outlines.entries()) {
    const old = parent.children[index];
    const child = old?.localName === tag ? old : el(tag, attributes);
    if (Array.isArray(content)) patchChildren(child, content);
    else {
      setAttribute(child, "translate", CODE_START.test(content) && "no");
      setText(child, String(content).replace(SYMBOLS, ""));
    }
    // Only when it is complete, so that a new row or table is a single change.
    if (child !== old) parent.insertBefore(child, old ?? null);
  }
  while (parent.children.length > outlines.length) parent.lastElementChild.remove();
}
