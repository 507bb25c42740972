// All of a lesson's slides as thumbnails, where the author leaves some out, starts pages, and puts
// figures and questions between them. It covers the editor, whose own forms open above it.
import { button, el } from "../../../player/dom.js";
import { openDialog, textInput } from "../dialog.js";
import { writeFigure } from "../lab_tools.js";
import { Arrangement } from "./arrangement.js";
import { count, drawOther, drawSlide, makeTool } from "./cards.js";
import { assignSuggestions, fetchSuggestions } from "./suggestions.js";

const HELP =
  "Untick the slides that readers should not get, and add live figures and questions after any " +
  "slide. Readers see a slide’s last step, and Present shows all of them. Slides that " +
  "you leave out are not kept, so insert the PDF again to add one later.";
const NOTES = "speaker notes beside the slide, and readers see all that is on a page.";

let last = null; // {arrangement, text}, so that slides can be put back until the text is edited

/** `parts` are slides to insert. After an import, those that seem private start unticked. */
export function openOverview(editor, { parts = null, isImported = Boolean(parts) } = {}) {
  const isResumed = !parts && last?.text === editor.value;
  const arrangement = isResumed ? last.arrangement : new Arrangement(editor);
  const slides = parts ? arrangement.insert(parts) : arrangement.slides;
  const noted = slides.filter(({ slide }) => slide.hasNotes);
  if (isImported && noted.length && noted.length * 2 <= slides.length) arrangement.leaveOut(noted);
  const hidden = slides.filter(({ slide }) => slide.seemsPrivate);
  if (isImported && hidden.length && hidden.length < slides.length) arrangement.leaveOut(hidden);
  return new Overview(editor, arrangement, parts && slides[0]).dialog;
}

class Overview {
  cards = new Map(); // by item
  warning = el("p", { class: "slide-warning", "data-type": "warning" });
  sections = el("div", { class: "slide-pages" });
  summary = el("p", { class: "slide-summary", role: "status" });

  constructor(editor, arrangement, first) {
    Object.assign(this, { editor, arrangement });
    const body = [el("p", { class: "slide-help" }, HELP), this.warning, this.sections];
    this.dialog = openDialog({ title: "Arrange the slides", action: "Done", body, submit() {} });
    const { element, cancel, signal } = this.dialog;
    element.classList.add("slide-overview");
    cancel.replaceWith(this.summary);
    element.addEventListener("keydown", (event) => this.handleKey(event));
    element.addEventListener("close", () => {
      last = { arrangement, text: editor.value };
      editor.source.focus();
    });
    arrangement.surface.addEventListener("changed", () => this.follow(), { signal });
    document.addEventListener("close", () => this.restoreFocus(), { signal, capture: true });
    this.draw();
    this.cards
      .get(first ?? arrangement.slides[0])
      ?.querySelector("input")
      .focus();
    fetchSuggestions(editor, arrangement.slides, signal, () => this.drawSuggestions());
  }

  /** A form of the editor has changed the lesson. */
  follow() {
    const { arrangement } = this;
    if (arrangement.isWriting || !arrangement.surface.manuscript) return;
    const changed = arrangement.catchUp();
    if (!changed) return;
    this.place = { index: arrangement.items.indexOf(changed) };
    this.draw();
    this.restoreFocus();
  }

  /** Makes the change, and leaves the focus on the same tool, or else near it or on `moved`. */
  change(apply, moved = null) {
    this.notePlace();
    apply();
    if (moved) this.place = { index: this.arrangement.items.indexOf(moved) };
    this.draw();
    this.restoreFocus();
  }

  openForm(item, open) {
    this.notePlace();
    this.arrangement.select(item);
    open();
  }

  /** A quiz of one question opens that question. */
  edit(item) {
    const { editor } = this;
    this.openForm(item, () => {
      const part = editor.partAt();
      const questions = editor.blocks().filter(({ parent }) => parent?.first === part.first);
      editor.openForm(questions.length === 1 ? questions[0] : part);
    });
  }

  notePlace() {
    const { activeElement } = document;
    const [item] = [...this.cards].find(([, card]) => card.contains(activeElement)) ?? [];
    if (item) this.place = { index: this.arrangement.items.indexOf(item) };
    this.place = { ...this.place, label: activeElement.ariaLabel };
  }

  restoreFocus() {
    const { element } = this.dialog;
    if (!element.open || !this.place || document.querySelectorAll("dialog[open]").length > 1)
      return;
    const { items } = this.arrangement;
    const card = this.cards.get(items[this.place.index] ?? items.at(-1));
    const tools = [...card.querySelectorAll("input, button")];
    (tools.find(({ ariaLabel }) => ariaLabel === this.place.label) ?? tools[0])?.focus();
  }

  /** The arrows lead from tick to tick, because Tab visits all the tools of each slide. */
  handleKey(event) {
    if (event.key === "Enter" && event.target.matches("input")) event.preventDefault();
    const step = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    const ticks = [...this.sections.querySelectorAll("[type=checkbox]")];
    if (!step || !ticks.includes(event.target)) return;
    event.preventDefault();
    ticks[ticks.indexOf(event.target) + step]?.focus();
  }

  draw() {
    const { pages, slides, items } = this.arrangement;
    const shown = pages.filter(({ start }) => !start.isOut);
    this.cards.clear();
    const sections = pages.map((page) => {
      for (const [n, item] of page.items.entries()) {
        const number = slides.indexOf(item) + 1;
        this.cards.set(item, number ? drawSlide(this, item, number, !n) : drawOther(this, item));
      }
      const head = this.drawHead(page.start, shown.indexOf(page) + 1, page === pages[0]);
      this.cards.set(page.start, head);
      const list = el("ul", {}, ...page.items.map((item) => this.cards.get(item)));
      return el("section", {}, pages.length > 1 && head, list);
    });
    this.sections.replaceChildren(...sections);
    const tally = (kind) => items.filter((item) => item.kind === kind && !item.isOut).length;
    const left = slides.length - tally("slide");
    const facts = [
      `${count(tally("slide"), "slide")} on ${count(shown.length, "page")}`,
      left && `${left} left out`,
      count(tally("lab"), "figure"),
      count(this.editor.blocks().filter(({ kind }) => kind === "question").length, "question"),
    ];
    this.summary.textContent = facts.filter(Boolean).join(" · ");
    this.drawWarning();
    this.drawSuggestions();
  }

  drawHead(start, number, isFirst) {
    const { arrangement } = this;
    const name = number ? `Page ${number}` : "Empty page";
    const title = textInput({
      value: start.page.title,
      maxlength: 100,
      "aria-label": `Title of ${name.toLowerCase()}`,
      oninput: () => arrangement.rename(start, title.value),
    });
    const words = "Join with the page above";
    const join = () => this.change(() => arrangement.joinPage(start));
    const tool = !isFirst && makeTool(words, `${words}: ${name}`, join);
    return el("div", { class: "slide-page-head" }, el("h3", {}, name), title, tool);
  }

  drawWarning() {
    const { slides } = this.arrangement;
    const noted = slides.filter(({ slide }) => slide.hasNotes);
    const kept = noted.filter(({ isOut }) => !isOut);
    const which = noted.length === 1 ? "One slide seems" : `${noted.length} slides seem`;
    const leaveOut = () => this.change(() => this.arrangement.leaveOut(kept));
    const advice = kept.length
      ? [" Export the PDF without its notes, or ", button("leave them out", leaveOut), "."]
      : [` ${noted.length === 1 ? "It is" : "They are"} left out.`];
    this.warning.hidden = !noted.length;
    this.warning.replaceChildren(`${which} to have ${NOTES}`, ...advice);
  }

  /** Touches only what differs, because answers arrive while the author is clicking. */
  drawSuggestions() {
    const { editor } = this;
    for (const [item, figures] of assignSuggestions(this.arrangement.items)) {
      const place = this.cards.get(item)?.querySelector(".slide-suggestions");
      const tools = figures.map((figure) => {
        const add = () =>
          this.openForm(item, () => editor.insertBlock(writeFigure(editor, figure)));
        const words = el("span", {}, el("small", {}, "+ Suggested figure "), figure.title);
        const tool = makeTool(words, `Suggested figure ${figure.title}`, add, "slide-suggestion");
        return Object.assign(tool, { title: figure.alt });
      });
      if (place && place.textContent !== tools.map((tool) => tool.textContent).join(""))
        place.replaceChildren(...tools);
    }
  }
}
