// The estimate sheet. The site reads the typed numbers; this puts them beside the measured ones.

import { setText } from "../../player/dom.js";
import { sender } from "../../player/page/api.js";
import { Autosave, SaveOrder } from "../autosave.js";
import { resendUntilReply } from "../resend.js";

const PAUSE_MS = 500;
const RETRY_MS = 5000;
const DAY_US = 24e6;
const CLOSE = 2; // an estimate within this factor leads to the same design
const EXACT = 1.1;
const FAILING = 0.05; // a run in which a greater share fails tells nothing of an ordinary day
const UNUSUAL = "This run had an unusual load or many failures. Start a new one, or press Test.";
const UNREADABLE = "This cannot be read. Write a number like 1500 or 28k, with or without a unit.";

const spelled = (number, digits) =>
  number.toLocaleString("en", { maximumSignificantDigits: digits });

const factorBetween = (a, b) => (a === b ? 1 : Math.max(a / b, b / a));

export class Estimate extends Autosave {
  unsaved = new Set();
  error = null;
  order = new SaveOrder();

  /** `report(error)` follows every request, with null if it was saved. */
  constructor(form, report) {
    super({ delay_ms: PAUSE_MS, retry_ms: [RETRY_MS] });
    Object.assign(this, { form, report });
    this.rows = [...form.querySelectorAll("[data-field]")];
    this.values = JSON.parse(form.querySelector("script").textContent);
    this.request = sender(form.elements.csrfmiddlewaretoken.value);
    form.addEventListener("input", ({ target }) => {
      this.unsaved.add(target);
      this.schedule();
    });
    this.draw();
  }

  get dirty() {
    return this.unsaved.size > 0;
  }

  get atRisk() {
    return this.dirty;
  }

  /** Rejects if something is left unsaved. */
  async save() {
    await this.flush();
    if (this.error) throw this.error;
  }

  async send() {
    const sent = Object.fromEntries(Array.from(this.unsaved, ({ name, value }) => [name, value]));
    const headers = this.order.next();
    const send = (signal) => this.request(this.form.action, sent, { headers, signal });
    try {
      this.values = await resendUntilReply(send);
      this.error = null;
      for (const field of this.unsaved)
        if (field.value === sent[field.name]) this.unsaved.delete(field);
      this.draw();
    } catch (error) {
      this.error = error;
      this.retryLater();
    }
    this.report(this.error);
    return !this.error;
  }

  /** Only ordinary days count. What a run measured before they ended stays. */
  showRun({ run, t_us, state }) {
    const states = Object.values(state.nodes).map((node) => node.state ?? {});
    const total = (field) => states.reduce((sum, one) => sum + (one[field] ?? 0), 0);
    const isUsual = states.every(({ usual_load }) => usual_load !== false);
    if (isUsual && total("failed") <= FAILING * total("arrived")) {
      const numbers = this.rows.map((row) => [
        row.querySelector("input").name,
        total(row.dataset.field) / Number(row.dataset.per),
      ]);
      const early = t_us < DAY_US;
      const rest = early
        ? " The comparison follows after a whole day, which takes 24 seconds."
        : "";
      const source = `Measured in the first ${Math.floor(t_us / 1e6)} s of your run.${rest}`;
      this.ofRun = { run, numbers: Object.fromEntries(numbers), source, early };
    } else if (this.ofRun?.run !== run || this.ofRun.early) this.ofRun = { source: UNUSUAL };
    this.draw();
  }

  showVerdict(numbers, isCurrent) {
    const earlier = isCurrent ? "" : ", for an earlier drawing";
    const source = `Measured by the judge on an ordinary day${earlier}.`;
    this.ofJudge = numbers && { numbers, source, isCurrent };
    this.draw();
  }

  /** The judge's numbers, unless they are outdated and a run has newer ones. */
  get best() {
    const { ofJudge, ofRun } = this;
    return (!ofJudge?.isCurrent && ofRun?.numbers ? ofRun : ofJudge) ?? ofRun ?? {};
  }

  draw() {
    const { numbers = {}, source, early } = this.best;
    if (source) setText(this.form.querySelector("[data-source]"), source);
    for (const row of this.rows) {
      const [input, output, said] = row.querySelectorAll("input, output, p");
      const [value, measured] = [this.values[input.name], numbers[input.name]];
      const factor = early ? Number.NaN : factorBetween(value, measured);
      input.ariaInvalid = value === null;
      setText(output, measured === undefined ? "–" : spelled(measured, 3));
      said.classList.toggle("is-met", Number.isFinite(value) && factor <= CLOSE);
      if (Number.isFinite(value)) {
        const read = `${spelled(value, 6)} ${row.dataset.unit}`.trim();
        setText(said, `Read as ${read}. ${comparison(factor, value > measured)}`);
      } else setText(said, value === null ? UNREADABLE : "");
    }
  }
}

function comparison(factor, high) {
  if (!Number.isFinite(factor)) return "";
  if (factor <= EXACT) return "That is within 10 %.";
  if (factor <= CLOSE) return `That is within a factor of ${CLOSE}.`;
  return `That is ${spelled(factor, 2)} times too ${high ? "high" : "low"}.`;
}
