// @ts-check
// A field of a form that shows formatted text, with the schema and the writer of the page. Like an
// input, it has a `value` and sends "input". The value is Markdown, and stays as it was given until
// the text is edited. Markdown enters as an "unread" node, which the site's reading then replaces.
import { Tiptap } from "../page/library.js";
import { readNodes, textOf } from "../page/manuscript.js";
import { writeBlock } from "../page/write_blocks.js";
import { writeWords } from "../page/write_words.js";
import { configureEditor } from "./configuration.js";
import { keepIndentation, QUOTED_NUMBER, splitPlaceholders, VARIABLE } from "./placeholders.js";
import { readField } from "./readings.js";

/**
 * @typedef {object} Settings
 * @property {"line" | "paragraphs" | "blocks"} [shape] Only "blocks" allows lists.
 * @property {boolean} [inQuestion] Questions and guides have no hidden comments.
 * @property {boolean} [required]
 * @property {string[][]} [numbers] The name and title of each number that the text can quote.
 * @property {(block: any) => void} [editBlock] Opens the form of a picture or a diagram.
 * @property {(markdown: string) => void} [change]
 */

const RETRY_MS = 4000;
const REMEMBERED_MAX = 300;
/** The documents of removed fields, so that redrawing a form needs no request. */
const remembered = new Map();

/** @type {(markdown?: string, settings?: Settings) => FormattedField} */
export function makeFormattedField(markdown = "", settings = {}) {
  const field = new FormattedField();
  field.settings = { shape: "line", ...settings };
  field.value = markdown;
  return field;
}

export class FormattedField extends HTMLElement {
  static formAssociated = true;
  internals = this.attachInternals();
  /** @type {Settings} */
  settings = {};
  /** @type {any} */
  tiptap = null;
  /** @type {{markdown: string, doc?: any}} */
  given = { markdown: "" };
  requested = new WeakSet(); // unread nodes
  untouched = new WeakSet(); // blocks that are written back as they were read

  connectedCallback() {
    this.tiptap = new Tiptap.Editor(configureEditor(this));
    this.tiptap.on("update", () => this.report());
    this.value = this.given.markdown;
  }

  disconnectedCallback() {
    this.given = { markdown: this.value };
    remembered.set(this.key, this.doc.toJSON());
    if (remembered.size > REMEMBERED_MAX) remembered.delete(remembered.keys().next().value);
    this.tiptap.destroy();
    this.tiptap = null;
  }

  get key() {
    return JSON.stringify([this.settings, this.given.markdown]);
  }

  get doc() {
    return this.tiptap.state.doc;
  }

  get isLine() {
    return this.settings.shape === "line";
  }

  /** @returns {string} */
  get value() {
    if (!this.tiptap || this.given.doc?.eq(this.doc)) return this.given.markdown;
    return this.doc.children.map(this.writeNode, this).filter(Boolean).join("\n\n");
  }

  set value(markdown) {
    this.given = { markdown };
    if (!this.tiptap) return;
    const { schema, state } = this.tiptap;
    const known = remembered.get(this.key);
    const words = markdown.trim() ? schema.node("unread", { source: markdown }) : null;
    const content = known
      ? schema.nodeFromJSON(known).content
      : schema.node("paragraph", {}, words);
    this.applySilently(state.tr.replaceWith(0, this.doc.content.size, content), true);
  }

  /** @param {any} node */
  writeNode(node) {
    if (this.untouched.has(node)) return textOf(node);
    const json = node.toJSON();
    const [block] = this.closest("[data-variables]") ? splitPlaceholders(json, VARIABLE) : [json];
    if (this.isLine) return writeWords(block.content, { isOneLine: true });
    return writeBlock(keepIndentation(block));
  }

  /** Without a step of undo or an event. @param {any} tr @param {boolean} isAsGiven */
  applySilently(tr, isAsGiven) {
    this.tiptap.view.dispatch(tr.setMeta("addToHistory", false).setMeta("preventUpdate", true));
    if (isAsGiven) this.given.doc = this.doc;
    this.refresh();
  }

  report() {
    this.refresh();
    this.settings.change?.(this.value);
    this.dispatchEvent(new Event("input", { bubbles: true }));
  }

  refresh() {
    const valueMissing = this.settings.required && !this.value.trim();
    this.internals.setValidity({ valueMissing }, "Fill in this field.");
    for (const [node] of this.listUnread()) if (!this.requested.has(node)) this.read(node);
  }

  /** Replaces the selection. Pasted text is plain, apart from obvious markup. @param {string} source */
  insert(source, isPasted = false) {
    const { view, state, schema } = this.tiptap;
    view.dispatch(
      state.tr.replaceSelectionWith(schema.node("unread", { source, pasted: isPasted })),
    );
  }

  /** Adds a picture or a diagram at the end. @param {string} source */
  appendBlock(source) {
    if (this.doc.lastChild.childCount)
      this.tiptap.commands.insertContentAt(this.doc.content.size, { type: "paragraph" });
    this.tiptap.commands.setTextSelection(this.doc.content.size);
    this.insert(source);
  }

  listUnread() {
    /** @type {[any, number][]} */
    const unread = [];
    this.tiptap?.state.doc.descendants((/** @type {any} */ node, /** @type {number} */ at) => {
      if (node.type.name === "unread") unread.push([node, at]);
    });
    return unread;
  }

  /** @param {any} node */
  async read(node) {
    this.requested.add(node);
    const reading = await readField({
      text: node.attrs.source,
      is_pasted: node.attrs.pasted,
      is_line: this.isLine,
      in_question: this.settings.inQuestion,
    }).catch(() => new Promise((resume) => setTimeout(resume, RETRY_MS)));
    this.requested.delete(node);
    const place = this.listUnread().find(([one]) => one === node);
    if (place && reading) this.resolve(...place, this.makeBlocks(reading));
    else if (place) this.read(node);
  }

  /** A block that this field cannot have is kept as source. @param {any} reading */
  makeBlocks({ text, blocks }) {
    const { schema } = this.tiptap;
    const adapt = (/** @type {any} */ { node, ...block }) => {
      if (!node || !this.doc.type.contentMatch.matchType(schema.nodes[node.type])) return block;
      const [split] = this.settings.numbers ? splitPlaceholders(node, QUOTED_NUMBER) : [node];
      return { ...block, node: split };
    };
    return readNodes(schema, text, blocks.map(adapt));
  }

  /** @param {any} unread @param {number} at @param {any[]} blocks */
  resolve(unread, at, blocks) {
    const { tr } = this.tiptap.state;
    const isAsGiven = this.given.doc.eq(this.doc);
    if (blocks.length === 1 && blocks[0].type.name === "paragraph") {
      tr.replaceWith(at, at + 1, blocks[0].content);
      for (const mark of unread.marks) tr.addMark(at, at + blocks[0].content.size, mark);
    } else {
      const margin = Number(this.doc.resolve(at).parent.childCount === 1); // its paragraph goes too
      tr.replaceWith(at - margin, at + 1 + margin, blocks);
      if (isAsGiven) for (const block of blocks) this.untouched.add(block);
    }
    this.applySilently(tr, isAsGiven);
    if (!isAsGiven) this.report();
  }
}

customElements.define("formatted-field", FormattedField);
