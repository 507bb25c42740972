// The part of the page at the cursor, as the editor's forms take it. A part within a paragraph has
// no place in the Markdown, so it brings a function that changes it.
import { MISSING_PICTURE, readPicture } from "../markup.js";
import { TextSelection, Tiptap } from "./library.js";

export function findPart(editor, surface) {
  const { node } = surface.view.state.selection;
  if (!surface.manuscript) return null;
  if (node?.type.name === "embed") {
    const { first, last, text } = surface.findSpan(surface.index);
    const steps = text.slice(0, text.lastIndexOf("\n") + 1); // of a slide
    const picture = node.attrs.kind === "picture" && readPicture(text.slice(steps.length));
    const part = { kind: node.attrs.kind, first, last, text };
    return editor.blockAt() ?? { ...part, ...(picture && { ...picture, steps }) };
  }
  if (node?.type.name.startsWith("formula")) {
    const replace = (source, isBlock) => replaceFormula(surface, source, isBlock);
    return { kind: "formula", source: node.attrs.source, isBlock: node.isBlock, replace };
  }
  if (node?.type.name === "image") {
    const { src, alt, title } = node.attrs;
    const replace = (text) => surface.insertWords(text);
    return {
      kind: "picture",
      name: /^media:(.*)/.exec(src)?.[1],
      alt,
      caption: title ?? "",
      replace,
    };
  }
  return findMissingPicture(surface) ?? findLink(surface.view);
}

function replaceFormula(surface, source, isBlock) {
  const { tr, selection } = surface.view.state;
  const { schema, view } = surface;
  if (selection.node.isInline)
    return isBlock ? surface.insertParagraphs(source) : surface.insertWords(source);
  const made = isBlock
    ? schema.node("formulaBlock", { source })
    : schema.node("paragraph", null, schema.node("unread", { source }));
  return view.dispatch(tr.replaceWith(selection.from, selection.to, made));
}

function selectText({ view, doc }, from, to) {
  view.dispatch(view.state.tr.setSelection(TextSelection.create(doc, from, to)));
}

function findMissingPicture(surface) {
  const { $from } = surface.view.state.selection;
  const { parent, parentOffset } = $from;
  const words = parent.isTextblock ? parent.textBetween(0, parent.content.size, "", "\ufffc") : "";
  const isHere = ({ 0: own, index }) => index <= parentOffset && parentOffset <= index + own.length;
  const found = [...words.matchAll(MISSING_PICTURE)].find(isHere);
  if (!found) return null;
  const replace = (text) => {
    const from = $from.start() + found.index;
    selectText(surface, from, from + found[0].length);
    if ($from.depth === 1 && words.trim() === found[0]) surface.insertParagraphs(text);
    else surface.insertWords(text);
  };
  return { kind: "picture", isMissing: true, alt: found[1], replace };
}

export function findLink(view) {
  const { schema, doc } = view.state;
  const { $from, to } = view.state.selection;
  const range = $from.parent.isTextblock && Tiptap.getMarkRange($from, schema.marks.link);
  if (!range || to > range.to) return null;
  const { href, title } = schema.marks.link.isInSet(doc.nodeAt(range.from).marks).attrs;
  return {
    kind: "link",
    address: href,
    title,
    words: doc.textBetween(range.from, range.to),
    range,
  };
}

/** Words that stay the same keep their emphasis. Without an `href`, the link is removed. */
export function writeLink(view, words, href, old) {
  const { tr, selection, schema, doc } = view.state;
  const { from, to } = old?.range ?? selection;
  if (words && doc.textBetween(from, to, " ").trim() !== words) tr.insertText(words, from, to);
  const end = tr.mapping.map(to);
  tr.removeMark(from, end, schema.marks.link);
  if (href) tr.addMark(from, end, schema.mark("link", { href, title: old?.title ?? null }));
  view.dispatch(tr.setSelection(TextSelection.near(tr.doc.resolve(end), -1)));
}

/** Within the block at the cursor, selects the first node or words that `find(node)` points at. */
export function selectWithin(surface, find) {
  const start = surface.positionOf(surface.index);
  let isFound = false;
  surface.doc.nodesBetween(start, surface.positionOf(surface.index + 1), (node, at) => {
    const offset = isFound || !node.isLeaf ? -1 : find(node);
    if (offset < 0) return;
    isFound = true;
    if (node.isText) selectText(surface, at + offset + 1);
    else surface.tiptap.commands.setNodeSelection(at);
  });
}
