// Below the drawing: the result of a rehearsal, the bill, and the problems with their fixes.
import { el, setText } from "../player/dom.js";
import { sum } from "../player/state/lists.js";
import { button } from "./buttons.js";
import { difference, nameOf, same } from "./edits.js";
import { counted } from "./parts.js";
import { figure, purposeOf } from "./readings.js";

/** A result stays after the run has ended, until the drawing changes. */
export class Rehearsal {
  constructor(board) {
    this.board = board;
    this.outcome = el("b", { "aria-live": "polite", "aria-atomic": "true" });
    this.text = el("span", {});
    this.element = el("p", { class: "board-rehearsal", hidden: true }, this.outcome, this.text);
  }

  update() {
    const { readings, editor, page } = this.board;
    if (page.calm) return;
    if (readings) Object.assign(this, { told: readings.people, design: editor.design });
    const { rehearsal, rehearsal_text } = this.told ?? {};
    const stays = () => rehearsal !== "under way" && !difference(this.design, editor.design);
    this.element.hidden = !(rehearsal && (readings || stays()));
    if (this.element.hidden) return;
    this.element.dataset.outcome = rehearsal;
    setText(this.outcome, `Rehearsal ${rehearsal}: `);
    setText(this.text, rehearsal_text);
  }
}

/** A sum, what it means, and the box that costs most. */
class Line {
  constructor(board) {
    const name = button("", () => board.choose([this.box.id]), { class: "link" });
    this.parts = [el("b", {}), el("span", {}), name, el("span", {})];
    this.element = el("p", {}, ...this.parts);
  }

  show({ total, meaning, box, why } = {}) {
    this.box = box;
    this.element.hidden = !total;
    for (const [i, words] of [total, ` ${meaning} `, box && nameOf(box), why].entries()) {
      this.parts[i].hidden = !words;
      setText(this.parts[i], words ?? "");
    }
  }
}

export class Bill {
  constructor(board) {
    this.board = board;
    this.lines = [new Line(board), new Line(board)];
    this.element = el("div", { class: "board-bill" }, ...this.lines.map((line) => line.element));
  }

  update() {
    const { board, lines } = this;
    this.element.hidden = !board.run && Boolean(board.page.bare);
    lines[0].show(board.run ? rateOf(board) : rentOf(board));
    lines[1].show(verdictOf(board));
  }
}

const BILL = ["Bill:", "This includes traffic and storage."];
const ESTIMATE = ["About", "Traffic and storage are as in the last test."];
const RENT = ["Rent:", "Traffic and storage cost extra."];

/** The bill against the budget: the judge's if it is current, or else an estimate. */
export class Budget {
  constructor(board) {
    this.board = board;
    [this.total, this.meaning] = [el("b", {}), el("span", {})];
    this.bar = el("i", {});
    const gauge = el("div", { "aria-hidden": "true" }, this.bar);
    this.element = el("div", { class: "board-budget" }, this.total, " ", gauge, this.meaning);
  }

  update() {
    const { verdict, page } = this.board;
    if (verdict) this.usage_dollars = Math.max(0, verdict.cost_dollars - sumRent(this.board));
    const dollars = verdict?.cost_dollars ?? sumRent(this.board) + (this.usage_dollars ?? 0);
    const [title, rest] = verdict ? BILL : this.usage_dollars ? ESTIMATE : RENT;
    const budget = page.budget_dollars;
    const over = dollars > budget ? `That is $${figure(dollars - budget)} too much.` : "";
    setText(this.total, `${title} $${figure(dollars)} of $${figure(budget)} a month.`);
    const zero = page.zero_dollars ? ` At $${figure(page.zero_dollars)}, the mark is zero.` : "";
    setText(this.meaning, (over || rest) + zero);
    this.bar.style.width = `${Math.min(100, (100 * dollars) / budget)}%`;
    this.element.classList.toggle("over", Boolean(over));
  }
}

function sumRent({ prices, editor }) {
  return sum(editor.design.boxes.map(({ id }) => prices?.[id]?.rent ?? 0));
}

function rentOf({ prices, verdict, editor }) {
  if (verdict || !prices) return {};
  return {
    total: `The fixed cost is $${figure(sumRent({ prices, editor }))} a month.`,
    meaning: "Requests, bytes and storage cost extra. Select a component to see its prices.",
  };
}

function rateOf({ readings, editor, run, verdict }) {
  const box = editor.find(readings?.dearest);
  if (!box) return { total: "No costs so far.", meaning: "" };
  const reading = readings.boxes.get(box.id);
  const purpose = verdict ? "" : purposeOf(editor.palette, editor.design, box, reading);
  return {
    total: `At the rate of this run so far: $${figure(readings.cost)} a month.`,
    meaning: readings.people?.usual_load
      ? `The budget is $${figure(run.brief.budget_dollars)}.`
      : "Its load was not ordinary, so the budget does not apply.",
    box,
    why: ` costs most now: $${figure(reading.cost)}. ${purpose}`,
  };
}

function verdictOf({ verdict, editor }) {
  if (!verdict) return {};
  const [{ id, cost_dollars, why }] = verdict.boxes;
  return {
    total: `The judge's bill, with spikes and floods: $${figure(verdict.cost_dollars)} a month.`,
    meaning: `The budget is $${figure(verdict.budget_dollars)}.`,
    box: editor.find(id),
    why: ` costs most: $${figure(cost_dollars)}. Why it is there: ${why}`,
  };
}

export class Problems {
  constructor(board) {
    this.board = board;
    this.list = el("ul", { class: "board-problems", "aria-label": "Problems" });
    this.count = el("p", {
      class: "visually-hidden",
      "aria-live": "polite",
      "aria-atomic": "true",
    });
    this.element = el("div", {}, this.list, this.count);
  }

  update(problems) {
    const texts = problems.map(({ text, fix_title }) => [text, fix_title]);
    if (same(texts, this.texts)) return;
    this.texts = texts;
    this.list.replaceChildren(...problems.map((problem) => this.row(problem)));
    const count = counted(problems.length, "problem");
    const notice = `The drawing has ${count}. The exclamation mark leads to the fixes.`;
    setText(this.count, problems.length ? notice : ""); // a run can fail without a listed problem
  }

  row(problem) {
    const { board } = this;
    const { text, fix_title, box, wire, blocks } = problem;
    const offersFix = fix_title && board.page.fix && !board.page.unguided;
    return el(
      "li",
      { class: blocks ? "broken" : "doubtful" },
      el("span", {}, el("b", {}, blocks ? "Cannot work: " : "Check: "), text),
      wire || box ? button("Show", () => board.choose([wire || box]), { class: "link" }) : null,
      offersFix ? button(fix_title, () => board.page.fix(problem)) : null,
    );
  }
}
