// The lesson as one row of items, which is how the overview of slides changes it.
//
// An item is {kind: "page", page} where a page begins, or else {kind, nodes} for a "slide", a "lab"
// with its guides, a "quiz", or the "text" between them. Every change goes into the lesson at once.
// An item that `isOut` is no longer in the lesson, and stays here so that it can be put back.
import { blocksOf } from "../blocks.js";
import { textOf } from "../page/manuscript.js";
import { revealTitle, withPages } from "../page/page_changes.js";
import { readSlide, separateSteps } from "./slide_text.js";

const PARAGRAPH_MAX = 5000; // as in lessons/content/text_limits.py

const isPage = ({ kind }) => kind === "page";
const keyOf = (item) => (isPage(item) ? "" : item.nodes.map(textOf).join("\n\n"));

function makeItem(node) {
  const source = node.type.name === "embed" ? node.attrs.source : "";
  const [slide, [block]] = [readSlide(source), blocksOf(source.split("\n"))];
  const kind = slide ? "slide" : ["lab", "quiz"].includes(block?.kind) ? block.kind : "text";
  return { kind, nodes: [node], slide, block };
}

function readItems({ pages }) {
  const items = [];
  for (const { nodes, ...page } of pages) {
    items.push({ kind: "page", page });
    for (const item of nodes.filter(textOf).map(makeItem)) {
      const previous = items.at(-1);
      const joins = item.block?.kind === "guide" ? ["lab", "text"] : ["text"];
      if (item.kind === "text" && joins.includes(previous.kind)) previous.nodes.push(...item.nodes);
      else items.push(item);
    }
  }
  return items;
}

export class Arrangement {
  constructor(editor) {
    Object.assign(this, { surface: editor.surface, isNew: editor.page.published === "0" });
    this.items = readItems(this.surface.manuscript);
  }

  get slides() {
    return this.items.filter(({ kind }) => kind === "slide");
  }

  /** [{start, items}], where `start` is the item of the page itself. */
  get pages() {
    const pages = [];
    for (const item of this.items)
      if (isPage(item)) pages.push({ start: item, items: [] });
      else pages.at(-1).items.push(item);
    return pages;
  }

  findPage(item) {
    return this.pages.find(({ start, items }) => start === item || items.includes(item));
  }

  /** Takes over what a form has done to the lesson. Gives the first item that differs, or null. */
  catchUp() {
    const [fresh, kept] = [readItems(this.surface.manuscript), this.items.filter((i) => !i.isOut)];
    const [freshKeys, keptKeys] = [fresh.map(keyOf), kept.map(keyOf)];
    const first = freshKeys.findIndex((key, n) => key !== keptKeys[n]);
    if (first < 0 && fresh.length === kept.length) return null;
    const grown = fresh.length - kept.length;
    const changed = fresh.at(first);
    let rank = kept.length;
    for (const item of this.items.toReversed())
      if (!item.isOut) rank--;
      else fresh.splice(first < 0 || rank < first ? rank : Math.max(first, rank + grown), 0, item);
    this.items = fresh;
    return changed;
  }

  /** A page goes with the last of its slides. */
  write() {
    const { surface, pages } = this;
    const { manuscript } = surface;
    for (const { start, items } of pages)
      start.isOut = items.length > 0 && items.every(({ isOut }) => isOut);
    if (pages.every(({ start }) => start.isOut)) pages[0].start.isOut = false;
    const written = pages
      .filter(({ start }) => !start.isOut)
      .map(({ start, items }) => ({
        ...start.page,
        nodes: items.flatMap(({ isOut, nodes }) => (isOut ? [] : nodes)),
      }));
    if (written.length === 1 && this.isNew && !manuscript.original.keepsPages)
      written[0].title = manuscript.title;
    this.isWriting = true;
    surface.change({ manuscript: withPages(manuscript, written) });
    this.isWriting = false;
    this.catchUp();
  }

  /** Puts the editor's cursor on the item, so that a form inserts after it or edits it. */
  select(item) {
    const { start } = this.findPage(item);
    const key = keyOf(item);
    const before = this.findPage(item).items.filter(({ isOut }) => !isOut);
    const twins = before.slice(0, before.indexOf(item)).filter((one) => keyOf(one) === key).length;
    this.surface.openPage(this.items.filter((one) => isPage(one) && !one.isOut).indexOf(start));
    const own = textOf(item.nodes[0]);
    const places = this.surface.nodes.flatMap((node, index) => (textOf(node) === own ? index : []));
    this.surface.selectBlock(places[twins]);
  }

  makeSlide(source) {
    return makeItem(this.surface.schema.node("embed", { kind: "picture", source }));
  }

  /** Imported `parts` go below the cursor. They bring their pages only at the end of a page. */
  insert(parts) {
    const { manuscript, at, index } = this.surface;
    const above = manuscript.pages[at].nodes.slice(0, index + 1).filter(textOf);
    const { start, items } = this.pages[at];
    const last = items.find(({ nodes }) => nodes.includes(above.at(-1))) ?? start;
    const rest =
      last.kind === "text" ? last.nodes.splice(last.nodes.indexOf(above.at(-1)) + 1) : [];
    const isAtEnd = !rest.length && last === (items.at(-1) ?? start);
    const added = parts.flatMap(({ title, slides }, n) => [
      ...(n && isAtEnd ? [{ kind: "page", page: { id: null, title } }] : []),
      ...slides.map((source) => this.makeSlide(source)),
    ]);
    const below = rest.length ? [{ kind: "text", nodes: rest }] : [];
    this.items.splice(this.items.indexOf(last) + 1, 0, ...added, ...below);
    this.write();
    return added.filter(({ slide }) => slide);
  }

  /** A page that is named after its first slide is renamed, so nothing of that slide remains. */
  leaveOut(slides, isOut = true) {
    const findTitle = ({ items }) => {
      const own = items.filter(({ slide }) => slide);
      return (own.find((item) => !item.isOut) ?? own[0]).slide.title;
    };
    for (const item of slides) {
      const page = this.findPage(item);
      const isNamedAfterIt = page.start.page.title === findTitle(page);
      item.isOut = isOut;
      if (isNamedAfterIt && this.pages.length > 1) this.setTitle(page.start, findTitle(page));
    }
    this.write();
  }

  /** The id of a published page stays, because links and readers' progress depend on it. */
  setTitle(start, title) {
    if (title === start.page.title) return;
    const isFree = this.isNew && this.findPage(start).items[0]?.slide;
    start.page = isFree ? { id: null, title } : { ...start.page, title };
  }

  rename(start, title) {
    this.setTitle(start, title);
    this.write();
  }

  startPage(item) {
    const start = { kind: "page", page: { id: null, title: item.slide.title } };
    this.items.splice(this.items.indexOf(item), 0, start);
    this.write();
  }

  /** The title becomes a heading, unless it only named some slides that nobody has read yet. */
  joinPage(start) {
    const { items } = this.findPage(start);
    const nodes = items.flatMap((item) => item.nodes);
    const [heading] = revealTitle(this.surface.manuscript, { ...start.page, nodes });
    const isKept = heading && heading !== nodes[0] && !(this.isNew && items[0]?.slide);
    const kept = isKept && !start.isOut ? [{ kind: "text", nodes: [heading] }] : [];
    this.items.splice(this.items.indexOf(start), 1, ...kept);
    this.write();
  }

  remove(item) {
    this.items.splice(this.items.indexOf(item), 1);
    this.write();
  }

  canMove(item, step) {
    const to = this.items.indexOf(item) + step;
    return to > 0 && to < this.items.length;
  }

  move(item, step) {
    const from = this.items.indexOf(item);
    this.items.splice(from + step, 0, ...this.items.splice(from, 1));
    this.write();
  }

  separate(item) {
    const slides = separateSteps(item.slide).map((source) => this.makeSlide(source));
    this.items.splice(this.items.indexOf(item), 1, ...slides);
    this.write();
  }

  /** The slide before this one, if it can become its first steps. */
  findJoinable(item) {
    const previous = this.items.slice(0, this.items.indexOf(item)).findLast((one) => !one.isOut);
    const isNear = previous?.slide && this.findPage(item).items.includes(previous);
    return isNear && keyOf(previous).length + keyOf(item).length < PARAGRAPH_MAX ? previous : null;
  }

  join(item) {
    const previous = this.findJoinable(item);
    Object.assign(item, this.makeSlide(`${keyOf(previous)}\n${keyOf(item)}`));
    this.remove(previous);
  }
}
