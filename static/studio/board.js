// The board: tools, palette, drawing, sheet and footer around one editor. See docs/internals/board.md.
import { declareNodeNames, el, setAttribute, setText } from "../player/dom.js";
import { commandButton, updateButtons } from "./buttons.js";
import { CalmViewport } from "./calm_viewport.js";
import { Dock } from "./dock.js";
import { difference, nameOf } from "./edits.js";
import { Bill, Budget, Problems, Rehearsal } from "./footer.js";
import { handleKey, helpDialog } from "./keys.js";
import { Measurements } from "./measurements.js";
import { Outline } from "./outline.js";
import { mayAsk } from "./parts.js";
import { Pointers } from "./pointers.js";
import { costsOf } from "./readings.js";
import { Sheet } from "./sheet.js";
import { Stage } from "./stage.js";
import { Viewport } from "./viewport.js";

const TOOLS = ["undo", "redo", "several", "paste", "snap", "tidy", "picture", "help"];
const REFUSAL_MS = 8000;

export class Board {
  /**
   * `page`: what the page around it offers, all optional: {name, fix(problem), toggleRun(),
   * whatIf(id)}. With `page.bare`, the board has no tools, and with `page.coached` no hints. With
   * `page.calm` it lays itself out, and shows its bill against `page.budget_dollars`, and at
   * first the numbers of the scenario `page.trouble`. With `page.unguided`, it points to no move.
   * `page.zero_dollars` is the bill at which the mark is zero, and `page.hidesLoads` leaves the
   * judge's peaks off the drawing.
   */
  constructor(editor, page = {}) {
    Object.assign(this, { editor, page, problems: [], run: null, readings: null });
    this.element = el("div", { class: "board ui", onkeydown: (event) => handleKey(event, this) });
    this.element.classList.toggle("read-only", editor.readOnly);
    this.element.classList.toggle("bare", Boolean(page.bare));
    this.element.classList.toggle("calm", Boolean(page.calm));
    this.viewport = new (page.calm ? CalmViewport : Viewport)(editor, () => this.cameraMoved());
    this.pointers = new Pointers(this);
    this.dock = new Dock(this);
    this.sheet = new Sheet(this);
    this.rehearsal = new Rehearsal(this);
    this.bill = page.calm || page.zero_dollars ? new Budget(this) : new Bill(this);
    this.stage = page.calm ? new Stage(this) : null;
    this.measurements = page.calm && !page.bare && !page.hidesLoads ? new Measurements(this) : null;
    this.harm = el("p", { class: "board-harm" });
    this.problemList = new Problems(this);
    this.outline = new Outline(this);
    this.help = helpDialog(this);
    this.build();
    editor.addEventListener("shown", () => this.update());
    editor.addEventListener("said", ({ detail }) => this.voice.replaceChildren(detail));
    editor.addEventListener("refused", ({ detail }) => this.refuse(detail));
    this.update();
  }

  build() {
    const tool = (name) => commandButton(this, name);
    this.days = el("div", { class: "board-days" });
    const tools = el("div", { class: "board-tools" }, ...TOOLS.map(tool));
    this.bar = el("div", { class: "board-bar" }, tools, this.days);
    this.zoom = commandButton(this, "fit", "100 %");
    this.note = el("p", { class: "board-note", "aria-live": "polite", "aria-atomic": "true" });
    this.voice = el("p", {
      class: "visually-hidden",
      "aria-live": "polite",
      "aria-atomic": "true",
    });
    this.corner = el("div", { class: "board-zoom" }, tool("zoomOut"), this.zoom, tool("zoomIn"));
    if (this.page.calm) return this.buildCalm();
    this.element.append(
      this.bar,
      this.dock.element,
      el(
        "div",
        { class: "board-main" },
        this.viewport.element,
        this.sheet.element,
        this.corner,
        this.note,
      ),
      this.harm,
      this.rehearsal.element,
      this.problemList.element,
      this.bill.element,
      this.outline.element,
      this.voice,
      this.help,
    );
  }

  /** The sheet and the bill stand apart from the table, so that the desk can put them in its column. */
  buildCalm() {
    this.corner = this.bar.firstChild;
    this.head = el("div", { class: "board-head" }, this.dock.element, this.stage.element);
    const table = el(
      "div",
      { class: "board-table" },
      this.head,
      el("div", { class: "board-main" }, this.viewport.element),
      this.problemList.element,
      el("div", { class: "board-foot" }, this.note, this.corner, this.outline.element),
    );
    this.element.append(table, this.sheet.element, this.bill.element, this.voice, this.help);
    if (!this.isStill) return;
    const { element, world } = this.viewport;
    Object.assign(element, { role: "img", ariaLabel: `${this.page.name}. A list follows.` });
    element.removeAttribute("tabindex");
    world.inert = true;
  }

  /** Whether it is only a picture. */
  get isStill() {
    return Boolean(this.page.calm && this.page.bare);
  }

  // Drawing

  update() {
    const { editor } = this;
    const focused = this.element.contains(document.activeElement) && document.activeElement;
    this.isDraft = !difference(editor.design, editor.draft);
    const isJudged = this.judged && !difference(this.judged.design, editor.design);
    this.verdict = isJudged ? this.judged.verdict : null;
    this.measurements?.update();
    declareNodeNames(this.element, editor.design.boxes.map(nameOf));
    this.draw();
    this.sheet.update();
    this.rehearsal.update();
    this.bill.update();
    this.problemList.update(this.isDraft ? this.problems : []);
    this.note.classList.toggle("refusal", Boolean(this.refusal));
    this.note.classList.toggle("wiring", Boolean(editor.source));
    const result = !this.refusal && !editor.source && this.stage?.result;
    setAttribute(this.note, "data-result", result?.state ?? null);
    setText(this.note, this.refusal || result?.words || this.hint());
    updateButtons(this);
    if (focused && (!focused.isConnected || focused.closest("[hidden]"))) this.viewport.focus();
  }

  draw() {
    const [{ design }, { selection }] = [this.viewport, this.editor];
    const problems = this.isDraft ? this.problems : [];
    const lit = this.editor.source ? this.targets() : this.followed;
    const { readings, previewed } = this;
    const costs = costsOf(this);
    const customers = readings?.customers ?? this.stage?.customers;
    const loads = this.measurements?.shown?.loads;
    const drawn = { design, selection, problems, readings, customers, costs, loads, lit };
    this.viewport.scene.draw({ ...drawn, ...previewed });
    setText(this.harm, readings?.harm ?? "");
    this.outline.update();
  }

  /** The box at which a new wire begins, and those that it may ask. */
  targets() {
    const { design, palette, source } = this.editor;
    const from = this.editor.find(source);
    const asked = design.boxes.filter((box) => mayAsk(palette, from, box));
    return new Set([source, ...asked.map(({ id }) => id)]);
  }

  hint() {
    const { source, design, palette, readOnly } = this.editor;
    if (source) return `Choose the component that ${nameOf(this.editor.find(source))} calls.`;
    if (!this.isDraft && this.page.fix)
      return "This is the drawing of this moment. If you change it, it becomes your draft.";
    if (readOnly || this.page.coached) return "";
    if (this.page.calm) return this.stage.isPlaying ? "" : this.explainEditing();
    if (this.viewport.roomier)
      return "Tap a component for its settings. “Tidy” makes the drawing larger.";
    if (design.wires.length) return "";
    if (palette.wires_by_hand)
      return "Add components from the row above. To draw a wire, select the caller and press Connect.";
    return "Select a component, then choose one from the row above for it to call.";
  }

  explainEditing() {
    const { single, selection, design, palette } = this.editor;
    const { caption } = this.measurements ?? {};
    if (!selection.length)
      return caption || "Select a component or a wire to change it, or add a part from the top.";
    const isWired = design.wires.some(({ target }) => target === single?.id);
    if (!palette.wires_by_hand || !single?.part || single.part === "people" || isWired)
      return caption ?? "";
    return `Nothing calls ${nameOf(single)} yet. Select its caller, press Connect, and choose it.`;
  }

  /** Marks these components and settings as new, and offers the fixes of problems. */
  guide(novelties) {
    this.page.unguided = false;
    this.editor.palette.new = novelties;
    this.dock.fill();
    this.sheet.key = this.sheet.listed = this.problemList.texts = null;
    this.update();
  }

  /** Shows what a gesture would lead to, in the terms of Scene.draw; null ends it. */
  preview(outcome) {
    this.previewed = outcome;
    this.draw();
  }

  /** `followed`: ids of the boxes that the followed request has passed, if there is one. */
  measure(readings, followed) {
    Object.assign(this, { readings, followed });
    this.draw();
    this.sheet.measure();
    this.rehearsal.update();
    this.bill.update();
  }

  refuse(words) {
    this.refusal = words;
    clearTimeout(this.timer);
    if (words) this.timer = setTimeout(() => this.refuse(""), REFUSAL_MS);
    this.update();
  }

  cameraMoved() {
    if (!this.zoom) return;
    const percent = `${Math.round(this.viewport.camera.zoom * 100)} %`;
    setText(this.zoom, percent);
    this.zoom.ariaLabel = `${percent}. Show the whole drawing`;
  }

  // Selection and focus

  /** Selects boxes or wires, brings them into view and gives them the focus. */
  choose(ids) {
    this.editor.select(ids);
    this.viewport.focus(ids[0]);
    this.reveal(this.editor.selected);
  }

  deselect() {
    this.editor.select([]);
    this.reveal([]);
  }

  reveal(items) {
    const ids = items.flatMap(({ id, source, target }) => [id, source, target]);
    const boxes = this.viewport.design.boxes.filter(({ id }) => ids.includes(id));
    this.viewport.reveal(boxes, this.sheet.covered_px);
  }

  /** The keyboard goes to a box or a wire. */
  visit(item, keepsSelection = this.editor.source || this.editor.modes.several) {
    if (!item) return;
    if (!keepsSelection) this.editor.select([item.id]);
    this.viewport.focus(item.id);
    this.reveal([item]);
  }

  enter(id = this.viewport.focused?.id) {
    if (this.editor.source) return this.endWire(id);
    if (id && !this.editor.selection.includes(id)) this.editor.select([id]);
    return this.sheet.focus();
  }

  endWire(target) {
    this.editor.endWire(target);
    this.viewport.focus(this.editor.selection[0]);
  }

  /** Ends the innermost thing: a gesture, a new wire, a visit to the sheet, the selection. */
  escape() {
    const { editor, viewport, pointers } = this;
    if (pointers.gesture) pointers.cancel();
    else if (editor.source) editor.beginWire(null);
    else if (this.stage?.isPlaying && !editor.selection.length) this.stage.finish();
    else if (viewport.element.contains(document.activeElement)) this.deselect();
    else viewport.focus(editor.selection[0]);
  }

  close() {
    this.viewport.observer.disconnect();
  }
}
