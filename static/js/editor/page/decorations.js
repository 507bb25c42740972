// What the page shows of its text without storing it: the numbers of footnotes, the alignment of
// columns, bare addresses, missing pictures, and the hint in an empty paragraph.
import { MISSING_PICTURE } from "../markup.js";
import { Decoration, DecorationSet, Plugin } from "./library.js";

const PATTERNS = {
  "missing-picture": MISSING_PICTURE,
  "bare-address": /\b(https?:\/\/|www\.)\S*[\w/]/g,
};

export function decorateText() {
  return new Plugin({ props: { decorations: listDecorations } });
}

function listDecorations({ doc, selection }) {
  const found = [];
  const numbers = new Map();
  const mark = (node, at, attributes) =>
    found.push(Decoration.node(at, at + node.nodeSize, attributes));
  doc.descendants((node, at, parent, index) => {
    const { label } = node.attrs;
    if (label && !numbers.has(label)) numbers.set(label, numbers.size + 1);
    if (label) mark(node, at, { "data-number": numbers.get(label) });
    if (node.type.name === "tableCell") {
      const rows = doc.resolve(at).node(-1).children;
      const align = rows.map((row) => row.maybeChild(index)?.attrs.align).find(Boolean) ?? "left";
      mark(node, at, {
        class: `align-${align}`,
        role: parent === rows[0] ? "columnheader" : "cell",
      });
    }
    const isEmpty = parent === doc && node.type.name === "paragraph" && !node.childCount;
    if (isEmpty && (selection.from === at + 1 || index === doc.childCount - 1))
      mark(node, at, { "data-hint": "Write, or type / to insert a figure, a question or more" });
    for (const [name, pattern] of node.isText ? Object.entries(PATTERNS) : [])
      for (const { 0: words, index: from } of node.text.matchAll(pattern))
        found.push(Decoration.inline(at + from, at + from + words.length, { class: name }));
    return !node.type.spec.code;
  });
  return DecorationSet.create(doc, found);
}
