// The form for a guide: its title, its lab and its steps.
import { button, el } from "../../player/dom.js";
import { blockText } from "./blocks.js";
import { field, openDialog } from "./dialog.js";
import { makeFormattedField } from "./fields/formatted_field.js";
import { drawExtras } from "./guide_extras.js";
import { ANY_ORDER, extractOptions, readGuide, writeGuide } from "./guide_steps.js";
import { plainWords } from "./markup.js";
import { select, text } from "./questions/controls.js";
import { removeParticulars } from "./recorder/particulars.js";

const STEPS_MAX = 12;
const SMALL = "academy-button academy-small";
const COMPARISON = /^(\S+) ([<>]=?|=) (.*)$/;
const CHANGE = /^(\S+) (rises|falls)( by \d+%)?$/;
const SECONDS = /^([\d.,]*)s$/;
const ORDERS = [
  ["", "then"],
  [ANY_ORDER, "and, in any order"],
];
const RELATIONS = [
  [">=", "is at least"],
  [">", "is above"],
  ["<=", "is at most"],
  ["<", "is below"],
  ["=", "is"],
];

const newStep = () =>
  extractOptions({ question: "", choices: [], words: "", terms: ["3s"], result: "" });
const spaced = (name) => name.replace(/[-_]/g, " ");
const titled = ({ name, title }) => (title && !title.includes("{") ? title : spaced(name));

/** The sentence of a note, as the recorder offers it. */
function describeEvent({ name, title }) {
  const example = title.replace(/\{([^{}]*)\}/g, (_, key) => (key === "node" ? "n1" : "1"));
  if (example === title) return title || spaced(name);
  return removeParticulars(example, { n1: { kind: "node" } });
}

export async function editGuide(editor, block) {
  const steps = block.body.trim() ? readGuide(block.body) : [newStep()];
  if (!steps)
    return editor.showSource(
      block,
      "This guide is not a numbered list, so its form cannot read it.",
    );
  return new GuideDialog(editor, block, steps, await editor.names());
}

class GuideDialog {
  constructor(editor, block, steps, names) {
    Object.assign(this, { editor, block, names, unfolded: new WeakSet() });
    this.labs = editor.blocks().filter(({ kind, options }) => kind === "lab" && options.name);
    this.guide = { lab: block.argument, title: block.options.title ?? "", steps };
    this.before = JSON.stringify(this.guide);
    this.fields = el("div", { class: "editor-fields" });
    this.draw();
    const dialog = openDialog({
      title: "Edit the guide",
      action: "Save",
      wide: true,
      body: [this.fields],
      submit: () => this.submit(),
    });
    editor.unfinished.keep(
      dialog,
      { form: "guide", block },
      {
        read: () => this.guide,
        write: (guide) => this.restore(guide),
        describe: () => this.describe(),
      },
    );
  }

  /** In the draft of an earlier release, the options of a step are still within its texts. */
  restore(guide) {
    const steps = guide.steps.map((step) => (step.options ? step : extractOptions(step)));
    this.change(() => Object.assign(this, { guide: { ...guide, steps } }));
  }

  describe() {
    const listTexts = ({ question, choices, words, terms, result, hint, comments }) =>
      [question, ...choices, words, ...terms, result, hint, ...comments].map(
        (one) => one.text ?? one,
      );
    return [this.guide.title, ...this.guide.steps.flatMap(listTexts)].filter(Boolean).join("\n");
  }

  /** Draws the form again after a change of its shape, with the focus at the same place. */
  change(apply, focus = document.activeElement.dataset.place) {
    const dialog = this.fields.closest("dialog");
    const { scrollTop } = dialog;
    apply();
    this.draw();
    dialog.scrollTop = scrollTop;
    const at = (place) => this.fields.querySelector(`[data-place="${place}"]:enabled`);
    (at(focus) ?? at("add-step"))?.focus();
  }

  button(words, place, apply, { focus, disabled, label } = {}) {
    const made = button(words, () => this.change(apply, focus), SMALL);
    made.dataset.place = place;
    return Object.assign(made, { disabled, ariaLabel: label });
  }

  /** A field for the Markdown in `object[key]`. */
  words(object, key, { place = "", label = null, ...settings } = {}) {
    const change = (markdown) => Object.assign(object, { [key]: markdown });
    const input = makeFormattedField(object[key], { inQuestion: true, change, ...settings });
    input.dataset.place = place;
    return Object.assign(input, { ariaLabel: label });
  }

  draw() {
    const { guide, labs } = this;
    const titleOf = ({ argument, options }) =>
      plainWords(options.caption ?? spaced(argument)).replace(/^(.{60}\S*) .*/, "$1…");
    const lab = select(
      labs.map((one) => [one.options.name, titleOf(one)]),
      guide.lab,
      (name) => this.change(() => Object.assign(guide, { lab: name })),
    );
    lab.dataset.place = "lab";
    const { length } = guide.steps;
    this.fields.replaceChildren(
      el(
        "div",
        { class: "guide-pair" },
        field(
          "Title",
          this.words(guide, "title", { place: "title" }),
          "With a new title, readers start the guide afresh.",
        ),
        field("Figure", lab),
      ),
      ...guide.steps.map((step, n) => this.stepFields(step, n)),
      el(
        "div",
        {},
        this.button("Add a step", "add-step", () => guide.steps.push(newStep()), {
          focus: `words-${length}`,
          disabled: length >= STEPS_MAX,
        }),
      ),
    );
  }

  stepFields(step, n) {
    const { steps } = this.guide;
    const move = (words, by) =>
      this.button(words, `${words}-${n}`, () => steps.splice(n + by, 0, ...steps.splice(n, 1)), {
        focus: `${words}-${n + by}`,
        disabled: !steps[n + by],
      });
    const numbers = this.listShown("numbers").map((one) => [one.name, titled(one)]);
    const ask = () => step.choices.push({ text: "", right: true }, { text: "", right: false });
    return el(
      "fieldset",
      { class: "guide-step" },
      el("legend", {}, `Step ${n + 1}`),
      step.choices.length ? this.prediction(step, n) : null,
      el(
        "div",
        { class: "guide-pair" },
        field(
          "What the reader does",
          this.words(step, "words", { shape: "paragraphs", required: true, place: `words-${n}` }),
        ),
        field(
          "What happened, and why",
          this.words(step, "result", { shape: "paragraphs", numbers }),
        ),
      ),
      el("b", {}, "The guide pauses when"),
      ...step.terms.map((_, at) => this.termFields(step, n, at)),
      el(
        "div",
        { class: "academy-inline" },
        this.button("Add a condition", `and-${n}`, () => step.terms.push("3s"), {
          focus: `term-${n}-${step.terms.length}`,
        }),
        step.choices.length
          ? null
          : this.button("Ask for a prediction first", `ask-${n}`, ask, { focus: `question-${n}` }),
        move("Move up", -1),
        move("Move down", 1),
        this.button("Remove the step", `remove-${n}`, () => steps.splice(n, 1), {
          disabled: steps.length === 1,
        }),
      ),
      drawExtras(this, step, n),
    );
  }

  prediction(step, n) {
    const choice = (one, at) =>
      el(
        "div",
        { class: "guide-row" },
        this.words(one, "text", {
          label: `Choice ${at + 1}`,
          place: `choice-${n}-${at}`,
        }),
        el(
          "label",
          {},
          el("input", {
            type: "checkbox",
            checked: one.right,
            "aria-label": `Right ${at + 1}`,
            onchange: ({ target }) => Object.assign(one, { right: target.checked }),
          }),
          "Right",
        ),
        this.button("Remove", `unchoose-${n}`, () => step.choices.splice(at, 1), {
          label: `Remove choice ${at + 1}`,
        }),
      );
    return el(
      "div",
      { class: "guide-prediction" },
      field(
        "Prediction",
        this.words(step, "question", {
          shape: "paragraphs",
          required: true,
          place: `question-${n}`,
        }),
      ),
      ...step.choices.map(choice),
      el(
        "div",
        { class: "academy-inline" },
        this.button(
          "Add a choice",
          `more-${n}`,
          () => step.choices.push({ text: "", right: false }),
          { focus: `choice-${n}-${step.choices.length}` },
        ),
        this.button("Remove the prediction", `ask-${n}`, () =>
          Object.assign(step, { question: "", choices: [] }),
        ),
      ),
    );
  }

  get labBlock() {
    return this.labs.find(({ options }) => options.name === this.guide.lab);
  }

  /** The names that the guide's lab declares. */
  get lab() {
    return this.names.labs.find(({ name }) => name === this.labBlock?.argument);
  }

  /** The "controls" or the "numbers" of the guide's figure. */
  listShown(kind) {
    const { lab, labBlock: block } = this;
    const own = lab?.figures.find(({ name }) => name === block.options.figure)?.[kind] ?? [];
    const known = [...own, ...(lab?.[kind] ?? [])];
    const names = block?.options[kind]?.split(/[\s,]+/);
    return names?.flatMap((name) => known.find((one) => one.name === name) ?? []) ?? own;
  }

  listComparisons() {
    return this.awaitable().filter(([term]) => COMPARISON.test(term));
  }

  /** [term, title] for what this lab can wait for. A comparison or a time has a first value. */
  awaitable() {
    const { lab } = this;
    const shown = (kind) => this.listShown(kind);
    return [
      ["3s", "Time has passed"],
      ["status = green", "The status is green"],
      ...shown("controls").map((one) => [`${one.name} >= 1`, `Control: ${titled(one)}`]),
      ...shown("numbers").map((one) => [`${one.name} >= 1`, `Number: ${titled(one)}`]),
      ...shown("numbers").flatMap((one) =>
        ["rises", "falls"].map((way) => [`${one.name} ${way}`, `Number: ${titled(one)} ${way}`]),
      ),
      ...(lab?.events ?? []).map((one) => [one.name, `Event: ${describeEvent(one)}`]),
    ];
  }

  /** The terms of a comment are comparisons, which have no order. */
  termFields({ terms }, n, at, isComment = false) {
    const readTerm = () => terms[at].replace(ANY_ORDER, "");
    const term = readTerm();
    const set = (value) => terms.splice(at, 1, order.value + value);
    const order = select(ORDERS, term === terms[at] ? "" : ANY_ORDER, () => set(readTerm()));
    order.ariaLabel = `Order ${at + 1}`;
    const [, seconds] = SECONDS.exec(term) ?? [];
    const [, name, relation, value] = (term !== "status = green" && COMPARISON.exec(term)) || [];
    const chosen = name ? `${name} >= 1` : seconds === undefined ? term : "3s";
    const choices = isComment ? this.listComparisons() : this.awaitable();
    const kind = CHANGE.test(term) ? "Number" : "Event";
    if (!choices.some(([one]) => one === chosen))
      choices.push([chosen, name ? spaced(name) : `${kind}: ${spaced(term)}`]);
    const what = select(choices, chosen, (one) => this.change(() => set(one)));
    Object.assign(what, { ariaLabel: `Condition ${at + 1}` }).dataset.place = `term-${n}-${at}`;
    const compare = () => set(`${name} ${how.value} ${amount.value.trim()}`);
    const how = Object.assign(select(RELATIONS, relation, compare), {
      ariaLabel: `Comparison ${at + 1}`,
    });
    const amount = text(value, compare, { required: true, "aria-label": `Value ${at + 1}` });
    const time = text(seconds, (typed) => set(`${typed.trim().replace(",", ".")}s`), {
      required: true,
      inputmode: "decimal",
      pattern: "\\s*\\d{1,3}([.,]\\d{1,3})?\\s*",
      "aria-label": `Seconds ${at + 1}`,
    });
    return el(
      "div",
      { class: "guide-row" },
      at > 0 && (isComment ? "and" : order),
      what,
      ...(name ? [how, amount] : seconds === undefined ? [] : [time, "seconds"]),
      terms.length > 1 &&
        this.button("Remove", `unwait-${n}`, () => terms.splice(at, 1), {
          focus: `and-${n}`,
          label: `Remove condition ${at + 1}`,
        }),
    );
  }

  submit() {
    const { editor, block, guide } = this;
    if (JSON.stringify(guide) === this.before) return;
    const steps = guide.steps.map((step) => ({
      ...step,
      choices: step.choices.filter((one) => one.text),
    }));
    for (const [n, { question, choices, terms }] of steps.entries()) {
      if (!terms.length) throw new Error(`Add a condition to step ${n + 1}.`);
      if (question && !choices.some(({ right }) => right))
        throw new Error(`Mark the right choice of the prediction in step ${n + 1}.`);
    }
    const options = { ...block.options, title: guide.title || undefined };
    editor.replace(block, blockText("guide", guide.lab, options, writeGuide(steps, block.body)));
  }
}
