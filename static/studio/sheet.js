// The sheet of the selection: what it is, what the run measures there, and its settings.
import { el, setText } from "../player/dom.js";
import { button, commandButton } from "./buttons.js";
import { COMMANDS } from "./commands.js";
import { nameOf, same } from "./edits.js";
import { fieldsOf } from "./fields.js";
import { findLeader, isNew, isOpen, partOf } from "./parts.js";
import { figure } from "./readings.js";

const SCREEN_SHARE = 0.4; // that a tap gives the sheet, where it stands below the drawing
const GAPS_PX = 24; // between the parts of the sheet

function describePart(palette, design, box) {
  const leader = findLeader(palette, design, box);
  if (!leader) return partOf(palette, box).help;
  return `A replica of ${nameOf(leader)}, whose settings decide how both replicate and fail over.`;
}

export class Sheet {
  constructor(board) {
    this.board = board;
    this.title = el("b", {});
    this.about = el("p", {});
    this.price = el("p", {});
    this.why = el("p", {});
    this.numbers = el("dl", { class: "board-numbers" });
    this.machines = el("div", { class: "board-machines" });
    this.form = el("fieldset", { disabled: board.editor.readOnly, "aria-label": "Settings" });
    this.wires = el("div", { class: "board-wires" });
    const tools = ["connect", "duplicate", "copy", "remove", "close"];
    const buttons = tools.map((name) => commandButton(board, name));
    buttons.at(-1).addEventListener("click", () => board.choose([]));
    this.element = el(
      "div",
      { class: "board-sheet", role: "group", "aria-label": "Selection", tabindex: -1 },
      el("header", {}, this.title, ...buttons),
      this.about,
      this.numbers,
      this.price,
      commandButton(board, "whatIf", COMMANDS.whatIf.words),
      this.machines,
      this.form,
      this.wires,
      this.why,
    );
    board.viewport.element.addEventListener("click", () => this.comeIntoSight());
  }

  /** After a tap on a narrow board. The page stays still while one drags or selects several. */
  comeIntoSight() {
    const { editor, pointers } = this.board;
    if (this.board.page.calm || this.covered_px || pointers.dragged || editor.modes.several) return;
    // A long sheet must not push the whole drawing off the screen.
    const { top, height } = this.element.getBoundingClientRect();
    const missing_px = top + Math.min(height, SCREEN_SHARE * innerHeight) - innerHeight;
    if (missing_px > 0) scrollBy(0, missing_px);
  }

  /** How much of the drawing's right side it covers. On a narrow board it stands below. */
  get covered_px() {
    const { offsetLeft, offsetParent } = this.element;
    return offsetLeft > 0 && !this.board.page.calm ? offsetParent.offsetWidth - offsetLeft : 0;
  }

  focus() {
    (this.form.querySelector(":is(input, select):enabled") ?? this.element).focus();
  }

  update() {
    const { editor } = this.board;
    const { selection, single, palette, source, design } = editor;
    const key = `${selection} ${single?.part} ${design.boxes.length} ${design.wires.length}`;
    const hasNewType =
      key !== this.key && this.form.querySelector("[data-field=type]:focus-within");
    const isNewSelection = key !== this.key;
    if (isNewSelection) {
      this.key = key;
      this.fields = selection.length ? fieldsOf(editor) : [];
      this.form.replaceChildren(...this.fields.map(({ element }) => element));
      this.element.scrollTop = 0;
      if (hasNewType) this.form.querySelector("[data-field=type] select")?.focus();
    }
    this.element.hidden = !selection.length || Boolean(source);
    setText(this.title, editor.selectionTitle);
    setText(this.about, single?.part ? describePart(palette, design, single) : "");
    this.showPrice(single);
    this.showWires(single);
    for (const field of this.fields) field.update();
    this.measure();
    if (isNewSelection && this.board.page.calm) this.condense();
    if (hasNewType) this.board.reveal(editor.selected); // its sheet may be taller
  }

  /** Marks a sheet whose controls do not all fit beside their help. */
  condense() {
    const { element, form, wires } = this;
    element.classList.remove("dense");
    const needed_px = form.offsetHeight + wires.offsetHeight + element.firstChild.offsetHeight;
    element.classList.toggle("dense", needed_px > element.clientHeight - GAPS_PX);
  }

  /** A button is easier to tap than a thin line. */
  showWires(box) {
    const { editor } = this.board;
    const { palette } = editor;
    const keys = palette.wire.settings.map(({ name }) => `wire.${name}`);
    const hasSettings = keys.some((key) => isOpen(palette, key));
    const news = keys.some((key) => isNew(palette, key));
    const wires = editor.design.wires
      .filter(({ source }) => source === box?.id && hasSettings)
      .map(({ id, target }) => [id, `Edit the wire to ${nameOf(editor.find(target))}`]);
    if (same(wires, this.listed)) return;
    this.listed = wires;
    this.wires.replaceChildren(
      ...wires.map(([id, words]) =>
        button(words, () => this.board.choose([id]), { "data-new": news }),
      ),
    );
  }

  showPrice(item) {
    const { verdict, prices, isDraft } = this.board;
    const billed = verdict?.boxes.find(({ id }) => id === item?.id);
    const quoted = isDraft && item?.part !== "people" && prices?.[item?.id]?.text;
    setText(this.price, billed?.price || quoted || "");
    setText(this.why, billed ? `The judge says: ${billed.why}` : "");
  }

  measure() {
    const { editor, readings } = this.board;
    const reading = this.board.page.calm ? undefined : readings?.boxes.get(editor.single?.id);
    const rows = editor.palette.readings
      .filter(({ field }) => reading?.[field] !== undefined)
      .map(({ field, label, unit }) => [label, `${figure(reading[field])} ${unit}`]);
    if (reading) rows.push(["Dropped just now", reading.reasons.join(", ") || "nothing"]);
    const row = ([label, value]) =>
      el("div", {}, el("dt", {}, label), el("dd", { title: value }, value));
    this.numbers.replaceChildren(...rows.map(row));
    this.showMachines(reading?.machines ?? []);
  }

  /** Each opens the player's popover, which has the faults. */
  showMachines(machines) {
    const ids = machines.map(({ id }) => id);
    if (!same(ids, this.ids)) {
      this.ids = ids;
      this.buttons = ids.map((id) => button(id, () => this.board.run.open(id)));
      const heading = ids.length ? [el("p", {}, "Look at a machine, or break it")] : [];
      this.machines.replaceChildren(...heading, ...this.buttons);
    }
    for (const [i, { id, status }] of machines.entries())
      setText(this.buttons[i], status === "up" ? id : `${id} (${status})`);
  }
}
