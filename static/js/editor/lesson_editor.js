// What the editor's tools work with: the source as lines and blocks, the insert menu, the forms of
// blocks, and the site. A tool is a function that is given this object (see editor.js).
import { button, el } from "../../player/dom.js";
import { blocksOf, blockText, matterEnd } from "./blocks.js";
import { linksIn, MISSING_PICTURE, readPicture, tableAt, unescaped } from "./markup.js";
import { findPart } from "./page/parts.js";
import { limitUpload, post } from "./post.js";
import { ask } from "./questions/site.js";

const NO_NAMES = { labs: [], lessons: [], concepts: [], drawings: [], types: [] };

export class LessonEditor {
  entries = [];
  forms = new Map();

  constructor(form, source) {
    Object.assign(this, { form, source, page: form.dataset, number: form.dataset.number });
    this.notice = form.querySelector(".editor-notice");
    source.onChange(() => this.notice.querySelector("[data-passing]") && this.tell());
  }

  /** An entry of the insert menu: {group, title, help, run}. Without a group, it is not listed. */
  addEntry(entry) {
    this.entries.push(entry);
  }

  /** `open(block)` edits a block of this kind in a form. */
  addForm(kind, open) {
    this.forms.set(kind, open);
  }

  runEntry(title) {
    return this.entries.find((one) => one.title === title).run();
  }

  /** A part that no form can edit is shown in the source. */
  openForm(part) {
    return this.forms.has(part.kind) ? this.forms.get(part.kind)(part) : this.showSource(part);
  }

  async showSource({ first }, ...why) {
    await this.source.switchTo(true);
    this.source.goTo(first + 1);
    this.tell(...why);
  }

  /** Resolves when the page shows the present text, unless the site cannot read it. */
  async showPage() {
    await this.source.switchTo(false);
    const { surface } = this;
    if (surface.manuscript) return;
    const reading = await this.ask("read").catch(() => ({}));
    if (reading.blocks && !surface.manuscript) surface.load(reading);
  }

  /** The page that is being written on (page/surface.js), or null under Source. */
  get surface() {
    return this.source.isSource ? null : this.source.surface;
  }

  // Reading

  get value() {
    return this.source.value;
  }

  get lines() {
    return this.value.split("\n");
  }

  /** Of the cursor, from 0. */
  get row() {
    return this.value.slice(0, this.source.selection.from).split("\n").length - 1;
  }

  get selected() {
    if (this.surface) return this.surface.selectedWords;
    const { from, to } = this.source.selection;
    return this.value.slice(from, to);
  }

  get column() {
    return this.source.selection.from - this.offsetOf(this.row);
  }

  /** Whether the cursor is where no words can be written: in the front matter, or on a block. */
  get isOutsideText() {
    return this.surface ? Boolean(this.surface.selectedBlock) : this.inMatter;
  }

  get inMatter() {
    return this.row <= matterEnd(this.lines);
  }

  offsetOf(row) {
    return this.lines.slice(0, row).reduce((sum, line) => sum + line.length + 1, 0);
  }

  endOf(row) {
    return this.offsetOf(row + 1) - 1;
  }

  blocks() {
    return blocksOf(this.lines);
  }

  /** The innermost block at the cursor, perhaps of one kind; or null. */
  blockAt(kind) {
    const { row } = this;
    const around = this.blocks().filter(({ first, last }) => first <= row && row <= last);
    return around.findLast((block) => !kind || block.kind === kind) ?? null;
  }

  /** The part at the cursor that a form can edit, or null. */
  partAt() {
    return this.surface ? findPart(this, this.surface) : this.findInSource(this.row, this.column);
  }

  /** The link, block, picture, table or front matter at this place; null in other prose. */
  findInSource(row, column) {
    const { lines } = this;
    for (const { 0: words, 1: alt = "", index } of lines[row].matchAll(MISSING_PICTURE)) {
      const from = this.offsetOf(row) + index;
      const replace = (text) => this.write(text, { from, to: from + words.length });
      if (index <= column && column <= index + words.length)
        return { kind: "picture", isMissing: true, alt: unescaped(alt), replace };
    }
    if (row <= matterEnd(lines)) return { kind: "matter", first: 0, last: matterEnd(lines) };
    const picture = readPicture(lines[row]);
    if (picture) return { kind: "picture", first: row, last: row, ...picture };
    const link = linksIn(lines[row]).find(({ from, to }) => from < column && column <= to);
    const block = this.blocks().findLast(({ first, last }) => first <= row && row <= last);
    return block ?? tableAt(lines, row) ?? (link ? { kind: "link", first: row, ...link } : null);
  }

  /** What the site has parsed of the present text (previews.py), or null after saying why not. */
  async currentOutline() {
    const { review } = this;
    if (review.isBehind) this.tell("Reading your latest changes…");
    const isCurrent = await review.catchUp();
    this.tell();
    if (!isCurrent) this.tell("The site has not read your latest changes. Try again in a moment.");
    else if (!review.outline) {
      const { line = 1 } = review.found.find(({ type }) => type === "error") ?? {};
      this.showSource({ first: line - 1 }, `Correct the mistake in line ${line} first.`);
    }
    // a dialog is open if the button was pressed twice while waiting
    else if (!document.querySelector("dialog[open]")) return review.outline;
    return null;
  }

  /** The first of `base-1`, `base-2` and so on that the text does not have. */
  freeName(base) {
    const taken = new Set(this.value.match(/[a-z0-9-]+/g));
    for (let n = 1; ; n++) if (!taken.has(`${base}-${n}`)) return `${base}-${n}`;
  }

  // Writing

  /** Puts the cursor after the new text. */
  write(text, range) {
    const { from, to } = range ?? this.source.selection;
    if (this.surface && !range) this.surface.insertWords(text);
    else {
      if (this.value.slice(from, to) !== text) this.source.replace(from, to, text);
      this.source.select(from + text.length - (this.surface && !text ? 1 : 0));
    }
    this.focus();
  }

  /** A dialog that is still open holds the focus until it has closed. */
  focus() {
    const dialog = document.querySelector("dialog[open]");
    if (dialog) dialog.addEventListener("close", () => this.source.focus());
    else this.source.focus();
  }

  /** Makes `text` the whole text in one step of undo, and puts the cursor at the start of `row`. */
  rewrite(text, row) {
    const { value } = this;
    let [from, kept] = [0, 0];
    const most = Math.min(value.length, text.length);
    while (from < most && value[from] === text[from]) from++;
    while (from + kept < most && value.at(-1 - kept) === text.at(-1 - kept)) kept++;
    if (text !== value)
      this.write(text.slice(from, text.length - kept), { from, to: value.length - kept });
    this.source.select(this.offsetOf(row));
  }

  /** In place of the selection, with an empty line on either side. Gives where the text begins. */
  writeParagraphs(text, range) {
    if (this.surface && !range) {
      this.surface.insertParagraphs(text);
      this.focus();
      return this.source.selection.from;
    }
    const { from, to } = range ?? this.source.selection;
    const { value } = this;
    const gap = (newlines) => "\n\n".slice(newlines.length);
    const before = from ? gap(/\n{0,2}$/.exec(value.slice(Math.max(0, from - 2), from))[0]) : "";
    const rest = value.slice(to);
    const after = rest.trim() ? gap(/^\n{0,2}/.exec(rest)[0]) : rest ? "" : "\n";
    this.write(before + text.trim() + after, { from, to });
    this.source.select(from + before.length + text.trim().length);
    return from + before.length;
  }

  /** An empty text deletes the block. */
  replace({ first, last }, text) {
    const next = this.lines[last + 1] === "" ? last + 2 : last + 1;
    const to = text ? this.endOf(last) : Math.min(this.offsetOf(next), this.value.length);
    this.write(text.trimEnd(), { from: this.offsetOf(first), to });
  }

  /** After the paragraph or block that has the cursor; from the front matter, at the end. */
  insertBlock(text) {
    if (this.surface?.manuscript) {
      this.surface.insertNodes(this.surface.makeUnread(text));
      this.focus();
      return this.source.selection.from;
    }
    const { lines } = this;
    const blocks = this.blocks().filter(({ parent }) => !parent);
    const around = (row) => blocks.find(({ first, last }) => first <= row && row <= last);
    let row = this.inMatter ? lines.length - 1 : (around(this.row)?.last ?? this.row);
    while (!around(row) && lines[row].trim() && lines[row + 1]?.trim() && !around(row + 1)) row++;
    return this.writeAfter(row, text);
  }

  /** Into the quiz at the cursor, or else as a new quiz. */
  insertQuestions(text) {
    const [quiz, question] = [this.blockAt("quiz"), this.blockAt("question")];
    if (quiz) return this.writeAfter(question?.last ?? Math.max(quiz.first, quiz.last - 1), text);
    const name = this.freeName(`check-${this.number.replace(".", "-")}`);
    return this.insertBlock(blockText("quiz", name, {}, text.trim(), "::::"));
  }

  writeAfter(row, text) {
    return this.writeParagraphs(text, { from: this.endOf(row), to: this.endOf(row) });
  }

  /** Words or elements for the notice at the foot of the window; nothing clears it. */
  tell(...parts) {
    const close = button("×", () => this.tell(), "notice-close");
    close.ariaLabel = "Dismiss";
    this.notice.replaceChildren(...(parts.length ? [el("div", {}, ...parts), close] : []));
  }

  /** For a notice about the last change, which the next one makes wrong. */
  tellUntilChanged(...parts) {
    this.tell(el("span", { "data-passing": true }, ...parts));
  }

  offerUndo(words, ...otherButtons) {
    const buttons = [button("Undo", () => this.source.undo()), ...otherButtons];
    this.tellUntilChanged(words, ...buttons.flatMap((one, n) => [n ? " · " : " ", one]));
  }

  // The site

  /** A request about the present text (lessons/authoring/page_editor/views.py). */
  ask(what, fields = {}) {
    return ask(this, `page${what[0].toUpperCase()}${what.slice(1)}`, {
      source: this.value,
      ...fields,
    });
  }

  post(url, fields, signal, onProgress) {
    return post(url, fields, this.form.elements.csrfmiddlewaretoken.value, signal, onProgress);
  }

  async upload(url, file, more, signal, onProgress) {
    limitUpload(file, this.page.uploadMegabytesMax);
    return this.post(url, { file, ...more }, signal, onProgress);
  }

  /** Gives {name}. */
  storePicture(file, signal, onProgress) {
    return this.upload(this.page.mediaUrl, file, { kind: "picture" }, signal, onProgress);
  }

  /** The site's labs, lessons, concepts, drawings and question types (vocabulary.py). */
  names() {
    this.asked ??= fetch(this.page.namesUrl)
      .then((response) => response.json())
      .catch(() => {
        this.asked = null;
        return NO_NAMES;
      });
    return this.asked;
  }
}
