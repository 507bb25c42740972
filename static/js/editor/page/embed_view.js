// A figure, a quiz or another block that a form edits: the block itself under a line of tools.
import { button, el } from "../../../player/dom.js";
import { blocksOf } from "../blocks.js";
import { nameQuotedNumber } from "../fields/placeholders.js";
import { nounOf } from "../kinds.js";
import { menuButton } from "../menu.js";
import { readSlide } from "../slides/slide_text.js";
import { makeGrip } from "./dragging.js";
import * as moving from "./moving.js";
import { showVariantWhenSeen } from "./variants.js";

const AS_SOURCE = ["source", "comment"];
const OWN_EVENTS = "button, a, summary, input:enabled, select, lab-run, .grip, .finding";
const QUOTES = ".block-result [data-quote]";
const QUIZ_LABELS = { inline: "Answered in the page", none: "Quiz" };

const tool = (words, run) => button(words, run, "block-tool");

/** [label, what students do not see]. */
function describe({ kind, options, slide }) {
  if (slide) return [slide.steps.length > 1 ? `Slide in ${slide.steps.length} steps` : "Slide"];
  if (kind === "unread") return ["Loading…"];
  if (kind === "lab")
    return [options.figure ? "Live figure" : options.challenge ? "Challenge" : "Workbench"];
  if (kind === "guide") return ["Guide", "Shown step by step, in its figure"];
  if (kind === "comment") return ["Comment", "Hidden from students"];
  if (kind === "source") return ["Source that the editor keeps as it is"];
  if (kind !== "quiz") return [nounOf({ kind }).replace(/^./, (letter) => letter.toUpperCase())];
  if (!/^(false|no)$/i.test(options.exam ?? "no")) return ["Exam", "Hidden from students"];
  const display = options.display?.toLowerCase();
  if (!QUIZ_LABELS[display]) return ["Quiz", "Students see only a link"];
  return [QUIZ_LABELS[display], display === "none" && "Hidden on this page"];
}

export class EmbedView {
  head = el("div", { class: "block-head ui" });
  body = el("div", { class: "block-body" });

  constructor(editor, surface, node, getPos) {
    Object.assign(this, { editor, surface, getPos });
    this.dom = el("div", { class: "block", role: "group" }, this.head, this.body);
    this.dom.addEventListener("click", (event) => this.handleClick(event));
    this.dom.addEventListener("submit", (event) => event.stopPropagation()); // a lab's own form
    this.adopt(node);
  }

  get index() {
    return this.surface.doc.resolve(this.getPos()).index(0);
  }

  get isRendered() {
    return !["unread", ...AS_SOURCE].includes(this.node.attrs.kind);
  }

  /** An edited block keeps its view, and so its height, until its new HTML has come. */
  update(node) {
    if (node.eq(this.node)) return true;
    const [old, now] = [this.node, node].map(({ attrs }) => attrs.source?.split("\n", 1)[0]);
    const isEdit = [this.node, node].some(({ attrs }) => attrs.kind === "unread");
    if (node.type !== this.node.type || old !== now || !isEdit) return false;
    this.adopt(node);
    return true;
  }

  adopt(node) {
    const { kind, source } = node.attrs;
    const isWaiting = kind === "unread" && this.node;
    this.node = node;
    this.key = null;
    this.dom.ariaBusy = !AS_SOURCE.includes(kind);
    if (isWaiting) return;
    this.block = {
      options: {},
      ...blocksOf(source.split("\n"))[0],
      kind,
      slide: readSlide(source),
    };
    const [label, hidden] = describe(this.block);
    Object.assign(this.dom, { ariaLabel: label }).dataset.kind = kind;
    this.dom.toggleAttribute("data-hidden", Boolean(hidden));
    this.head.replaceChildren(
      this.makeGrip(),
      el("span", { class: "block-label" }, label),
      hidden ? el("span", { class: "hidden-mark" }, hidden) : "",
      el("span", { class: "block-tools" }, ...this.listTools(), this.makeMenu()),
    );
    if (AS_SOURCE.includes(kind)) this.body.replaceChildren(el("pre", {}, source));
  }

  makeGrip() {
    const { surface } = this;
    const listBlocks = () =>
      surface.nodes.map((_, n) => surface.view.nodeDOM(surface.positionOf(n)));
    return makeGrip(listBlocks, (place) => moving.moveBlock(surface, this.index, place));
  }

  /** Selects the block, and gives it as the forms take it. */
  select() {
    this.surface.select(this.surface.findSpan(this.index).from);
    this.surface.focus();
    return this.editor.partAt();
  }

  listTools() {
    const { editor } = this;
    const { kind, options, slide } = this.block;
    const open = (form) => () => editor.forms.get(form)(this.select());
    const edit = () => editor.openForm(this.select());
    const addQuestion = () => this.select() && editor.runEntry("Question…");
    if (kind === "unread") return [];
    if (kind === "quiz") return [tool("Add a question", addQuestion), tool("Settings", edit)];
    return [
      tool("Edit", edit),
      slide && tool("Arrange the slides", open("slides")),
      kind === "lab" && tool("Swap", open("gallery")),
      kind === "lab" && options.figure && tool("Record a guide", open("recorder")),
    ];
  }

  makeMenu() {
    const { editor, surface } = this;
    const write = (offset) => () => {
      const index = this.index + offset;
      surface.splice(index, 0, surface.schema.node("paragraph"));
      surface.selectBlock(index);
      surface.focus();
    };
    const moveAway = () => moving.moveToPage(surface, this.index);
    return menuButton(`Actions for this ${nounOf(this.block)}`, () => [
      ["Write above", write(0)],
      ["Write below", write(1)],
      ["Move up", () => moving.stepBlock(surface, this.index, -1)],
      ["Move down", () => moving.stepBlock(surface, this.index, 1)],
      ["Move to another page…", surface.manuscript.isDivided && moveAway],
      ["Delete", () => moving.deleteBlock(editor, this.index)],
    ]);
  }

  async show(key, html) {
    if (key === this.key && html === this.html) return;
    Object.assign(this, { key, html });
    const { content } = Object.assign(el("template"), { innerHTML: html });
    const guides = content.querySelector("lab-run") && (await loadPlayer(content));
    if (key !== this.key || !this.dom.isConnected) return;
    const failure = el(
      "p",
      { class: "block-label ui" },
      "This cannot be shown until it is corrected.",
    );
    this.body.replaceChildren(html.trim() ? content : failure);
    this.dom.ariaBusy = false;
    guides?.connectGuides(this.body);
    if (this.body.querySelector("lab-run")?.lab?.real) this.dom.dataset.real = "";
    for (const question of this.body.querySelectorAll("[data-uid]"))
      this.addQuestionTools(question);
    for (const place of this.body.querySelectorAll("[data-variant]"))
      showVariantWhenSeen(this.editor, place);
    if (this.body.querySelector(QUOTES)) this.nameQuotes();
    this.setNumber(this.number);
    this.surface.announce("filled");
    if (this.isAwaited) this.revealQuestion();
  }

  /** Shows the label of each number that a guide takes from the reader's run. */
  async nameQuotes() {
    const { labs } = await this.editor.names();
    const block = this.editor.blocks().find(({ options }) => options.name === this.block.argument);
    const lab = labs.find(({ name }) => name === block?.argument);
    const figure = lab?.figures.find(({ name }) => name === block.options.figure);
    const numbers = [figure, lab].flatMap((one) => one?.numbers ?? []);
    const titles = numbers.map(({ name, title }) => [name, title]);
    for (const quote of this.body.querySelectorAll(QUOTES)) {
      const label = nameQuotedNumber(quote.textContent, titles);
      quote.closest(".guide-quote").hidden = false;
      quote.replaceWith(el("span", { class: "placeholder" }, label));
    }
  }

  setNumber(number) {
    this.number = number;
    const label = this.body.querySelector("figure > figcaption > b");
    if (label) label.textContent = number ? `Figure ${number}.` : "Figure.";
  }

  revealQuestion() {
    this.isAwaited = this.dom.ariaBusy === "true";
    if (this.isAwaited || this.surface.index !== this.index) return;
    const uid = CSS.escape(this.editor.blockAt("question")?.argument ?? "");
    const target = this.body.querySelector(`[data-uid="${uid}"]`) ?? this.dom;
    target.scrollIntoView({ block: "nearest" });
  }

  /** The block of a question, which may stand in another quiz of the lesson. */
  findQuestion(uid) {
    const { first } = this.surface.findSpan(this.index);
    const found = this.editor.blocks().filter((one) => one.parent && one.argument === uid);
    return found.find(({ parent }) => parent.first === first) ?? found[0];
  }

  addQuestionTools(element) {
    const { editor } = this;
    const { uid } = element.dataset;
    const find = () => this.findQuestion(uid);
    const isOwn = blocksOf(this.node.attrs.source.split("\n")).some((one) => one.argument === uid);
    const remove = () => {
      moving.deleteQuestion(editor, find());
      editor.offerUndo("The question is deleted.");
    };
    const listActions = () => {
      const [question, siblings] = [find(), moving.listSiblings(editor, find())];
      const step = (by) => () => moving.stepQuestion(editor, question, by);
      const hasOthers = moving.listOtherQuizzes(editor, question).length;
      return [
        ["Move up", siblings[0].first < question.first && step(-1)],
        ["Move down", siblings.at(-1).first > question.first && step(1)],
        ["Move to another quiz…", hasOthers && (() => moving.moveToQuiz(editor, question))],
        ["Delete", remove],
      ];
    };
    const tools = [
      isOwn || find() ? tool("Edit", () => editor.openForm(find())) : "From the bank",
      isOwn && menuButton("Actions for this question", listActions),
    ];
    element.querySelector(".block-head").append(el("span", { class: "block-tools" }, ...tools));
  }

  handleClick(event) {
    const link = event.target.closest("a[href]:not([href^='#'])");
    if (link) link.target = "_blank"; // so that the editor stays open
    if (event.detail !== 2 || this.stopEvent(event) || !this.surface.manuscript) return;
    const uid = event.target.closest("[data-uid]")?.dataset.uid;
    this.editor.openForm((uid && this.findQuestion(uid)) || this.select());
  }

  /** The path still knows a control that its own click has removed. */
  stopEvent(event) {
    return event.composedPath().some((element) => element.matches?.(OWN_EVENTS));
  }

  ignoreMutation() {
    return true;
  }
}

/** Scripts in inserted HTML do not run. Without them, the figure shows its text for print. */
async function loadPlayer(content) {
  try {
    const scripts = [...content.querySelectorAll("script[src]")];
    await Promise.all(scripts.map((script) => import(script.getAttribute("src"))));
    return await import("../../guide.js");
  } catch {
    return null;
  }
}
