// The form for one question, beside the question as students will see it. The site describes the
// fields of each type and writes the block, so nothing here knows a type or its markup.
import { button, el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { escaped } from "../markup.js";
import { drawCatalogue } from "./catalogue.js";
import { chipPicker } from "./chips.js";
import { conceptPicker, knownConcepts } from "./concepts.js";
import { control, select, text } from "./controls.js";
import { promptFields } from "./prompt.js";
import { addSourceSwitch, INLINE, optionLines, quizFields } from "./quiz_dialog.js";
import { convertRows, newRow, rowsEditor } from "./rows.js";
import { ask } from "./site.js";
import { variablesEditor } from "./variants.js";

const NEEDS_PAGE = "This type cannot be answered in the page, so readers get a link to its quiz.";
const NOT_BEGUN = "The preview appears here.";
const PAUSE_MS = 400;
const AGAIN_MS = 4000;
const [PAGES, DIFFICULTY, SKILL] = ["needs-pages", "difficulty-level", "asks-for"];

const listFields = (form) => (form ? [...form.fields, ...form.variant_fields] : []);

export class QuestionDialog {
  /** `block`: the question to edit. `quiz`: the options of the quiz that a new one begins. */
  constructor(editor, opened, { block, quiz, type = "single" }) {
    Object.assign(this, { editor, opened, block, quiz, question: opened.question, defined: [] });
    this.question.uid ||= opened.free_uid;
    this.question.options = { type, ...this.question.options };
    this.before = JSON.stringify(this.read());
    this.first = { uid: this.question.uid, type: this.question.options.type };
    this.about = el("div", { class: "editor-fields" });
    this.own = el("div", { class: "question-own" });
    this.findings = el("div", { class: "question-findings", role: "status" });
    this.frame = el("iframe", { title: "The question as students see it", hidden: true });
    this.variant = 0;
    this.another = button("Another variant", () => this.showAnother());
    Object.assign(this.another, { className: "academy-button academy-small", hidden: true });
    const head = el("div", { class: "question-side-head" }, el("b", {}, "As students see it"));
    head.append(this.another);
    const side = el("div", { class: "question-side" }, head, this.findings, this.frame);
    this.dialog = openDialog({
      title: block ? "Edit the question" : "New question",
      action: block || !editor.number ? "Save" : "Insert",
      wide: true,
      body: [describeAnswers(opened), el("div", { class: "question-form" }, this.fields(), side)],
      submit: (_, cancelled) => this.submit(cancelled),
    });
    this.dialog.element.classList.add("question-dialog");
    this.dialog.element.addEventListener("close", () => clearTimeout(this.timer));
    editor.unfinished.keep(this.dialog, this.origin(), {
      read: () => this.read(),
      write: (value) => this.write(value),
      describe: () => this.describe(),
    });
    this.refresh();
  }

  /** How to open this form again. A question that was begun for an exam returns to that exam. */
  origin() {
    if (this.block) return { form: "question", block: this.block };
    if (this.quiz) return { entry: this.quiz.exam ? "Exam…" : "Quiz…" };
    return { entry: "Question…", block: this.editor.blockAt("quiz") };
  }

  /** Without the id, which another question may take meanwhile, and without blank new answers. */
  read() {
    const { uid: _, ...question } = this.question;
    if (!this.block && !question.rows.some((row) => row.text || row.answer)) question.rows = [];
    return { question, quiz: this.quiz, defined: this.defined };
  }

  write({ question, quiz, defined }) {
    Object.assign(this, { question, quiz, defined, form: undefined, layout: undefined });
    question.uid = this.uidFor(question.options.type);
    question.variables ??= []; // a draft of an earlier release
    this.own.replaceChildren();
    this.dialog.form.querySelector(".question-fields").replaceWith(this.fields());
    this.dialog.form.querySelector("[autofocus]").focus({ preventScroll: true });
    this.changed(0);
  }

  describe() {
    const { prompt, rows, options, variables } = this.question;
    const words = ({ id: _id, pair: _pair, ...cells }) => Object.values(cells).join(" ").trim();
    const settings = Object.entries(options).map(([name, value]) => value && `${name}: ${value}`);
    return [prompt, ...[...variables, ...rows].map(words), ...settings].filter(Boolean).join("\n");
  }

  setter(name, pause_ms) {
    return (value) => {
      this.question.options[name] = value;
      this.changed(pause_ms);
    };
  }

  /** The entry's title is a first text for the question, so that its preview appears at once. */
  chooseEntry({ title, options }) {
    const { question, form } = this;
    const suggest = (words) => `${escaped(words)}.`;
    if (["", ...form.catalogue.map((entry) => suggest(entry.title))].includes(question.prompt))
      this.dialog.form.querySelector("[autofocus]").value = question.prompt = suggest(title);
    Object.assign(question.options, options);
    this.changed(0);
  }

  /** Double braces are text unless there are variables, so the edited texts are written again. */
  followVariables() {
    const fields = this.dialog.form.querySelector(".question-fields");
    fields.toggleAttribute("data-variables", this.question.variables.length > 0);
    for (const one of fields.querySelectorAll("formatted-field")) if (one.value) one.report();
    this.changed();
  }

  fields() {
    const { question, editor, opened, defined } = this;
    const { options } = question;
    const option = (name, more) => text(options[name] ?? "", this.setter(name), more);
    const words = (name) => control({ is_markdown: true }, options[name], this.setter(name));
    const type = select(opened.types, options.type, (name) => this.changeType(name));
    type.disabled = Boolean(this.block && !editor.number); // in the bank, it keeps its id
    this.points = option("points", { inputmode: "decimal" });
    const known = knownConcepts(editor, opened.concepts);
    const pool = "An attempt draws some questions of each pool. The quiz’s form says how many.";
    this.variantSettings = el("div", { class: "question-grid" });
    this.variants = folded(
      "Variants",
      [variablesEditor(question.variables, () => this.followVariables()), this.variantSettings],
      question.variables.length,
    );
    return el(
      "div",
      {
        class: "question-fields",
        inert: !question.is_markdown,
        "data-variables": question.variables.length > 0,
      },
      this.quiz && el("div", { class: "question-grid question-quiz" }, ...quizFields(this.quiz)),
      el("div", { class: "question-grid" }, field("Type", type), field("Points", this.points)),
      this.about,
      ...promptFields(editor, question, () => this.changed()),
      this.variants,
      this.own,
      field("Hint", words("hint-text"), "Optional. Practice offers it before the solution."),
      field("Explanation", words("why"), "Optional. Students read it with the right answer."),
      conceptPicker({ known, number: editor.number, options, defined }),
      this.selectionFields(),
      editor.number &&
        folded("Pool", [field("Name of the pool", option("pool"), pool)], options.pool),
    );
  }

  /** The fields by which exams draw from the bank. */
  selectionFields() {
    const { options } = this.question;
    const { number } = this.editor;
    const { menu, chips } = chipPicker({
      noun: "page",
      known: this.opened.pages,
      first: number,
      value: options[PAGES],
      change: this.setter(PAGES),
    });
    const help = number
      ? "What students must have read. Without any, it is the question’s own page."
      : "What students must have read. An exam on these pages can then draw the question.";
    const levels = this.opened.difficulties.map((level) => [level, level]);
    const skills = [["", "no label"], ...this.opened.skills.map((skill) => [skill, skill])];
    const fields = [
      el("div", { class: "question-concepts" }, field("Needed pages", menu, help), chips),
      field("Difficulty", select(levels, options[DIFFICULTY] || "medium", this.setter(DIFFICULTY))),
      field("Asks for", select(skills, options[SKILL] || "", this.setter(SKILL))),
    ];
    return folded("Pages and difficulty", fields, !number || options[PAGES] || options[DIFFICULTY]);
  }

  showAnother() {
    this.variant += 1;
    this.refresh();
  }

  /** Answers are stored under a question's id, so a question of another type needs a new one. */
  uidFor(type) {
    return type === this.first.type ? this.first.uid : this.opened.free_uid;
  }

  changeType(name) {
    this.question.uid = this.uidFor(name);
    this.setter("type", 0)(name);
  }

  changed(pause_ms = PAUSE_MS) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.refresh(), pause_ms);
  }

  refresh() {
    return this.check().catch((error) => this.show({ problems: [error.message], warnings: [] }));
  }

  /** Resolves to what the site makes of the form as it is now. */
  async check() {
    clearTimeout(this.timer);
    this.findings.parentElement.ariaBusy = true;
    if (this.question.prompt.trim() && this.findings.textContent === NOT_BEGUN)
      this.findings.textContent = "Preparing the preview…";
    const sent = JSON.stringify(this.question);
    const checked = await ask(this.editor, "check", { question: sent, variant: this.variant });
    if (sent !== JSON.stringify(this.question)) return this.check();
    if (this.question.is_markdown) this.draw(checked.form);
    else this.upgradeDraft(checked.written);
    if (sent !== JSON.stringify(this.question)) return this.check();
    this.show(checked);
    return checked;
  }

  /** The draft of an earlier release has its texts as they were typed. */
  upgradeDraft(written) {
    const question = { ...this.question, ...written, is_markdown: true, sources: {} };
    this.write({ ...this.read(), question });
  }

  /** Draws the type's own fields, if they are others than before. */
  draw(form) {
    const previous = this.form;
    if (JSON.stringify(form) === JSON.stringify(previous)) return;
    this.form = form;
    this.adapt(previous, form);
    const { options, rows } = this.question;
    const focused = this.own.contains(document.activeElement) && document.activeElement;
    const made = (one) => {
      const pause_ms = one.control === "select" ? 0 : PAUSE_MS;
      const input = control(one, options[one.name] ?? one.initial, this.setter(one.name, pause_ms));
      input.name = `option-${one.name}`;
      if (!input.matches("div")) return field(one.label, input, one.help);
      return el("fieldset", {}, el("legend", {}, one.label), input);
    };
    const grid = (group) =>
      el(
        "div",
        { class: "question-grid" },
        ...form.fields.filter((one) => one.group === group).map(made),
      );
    const groups = [...new Set(form.fields.map(({ group }) => group))].filter(Boolean);
    const choose = (entry) => this.chooseEntry(entry);
    this.about.replaceChildren(
      el("p", { class: "question-help" }, form.about),
      form.catalogue.length ? drawCatalogue(form.catalogue, options, choose) : "",
    );
    this.own.replaceChildren(
      ...(form.rows ? [rowsEditor(form.rows, rows, () => this.changed())] : []),
      grid(""),
      ...groups.map((group) => folded(group, [grid(group)])),
    );
    if (JSON.stringify(form.variant_fields) !== JSON.stringify(previous?.variant_fields))
      this.variantSettings.replaceChildren(...form.variant_fields.map(made));
    this.variants.hidden = !form.variant_fields.length && !this.question.variables.length;
    this.variants.open ||= form.variant_fields.some(({ name }) => options[name]);
    this.own.dataset.type = options.type;
    if (focused) restoreFocus(this.own, focused);
  }

  /** Drops the options that the new form lacks, and keeps the answers that were typed. */
  adapt(previous, form) {
    const { options, rows } = this.question;
    for (const { name, choices } of listFields(previous)) {
      const now = listFields(form).find((one) => one.name === name);
      if (!now || String(now.choices) !== String(choices)) delete options[name];
    }
    for (const name of Object.keys(previous?.catalogue[0]?.options ?? {})) delete options[name];
    if (form.rows && this.layout) convertRows(rows, this.layout, form.rows);
    this.layout = form.rows ?? this.layout;
    if (previous) for (const name of ["weights", "before", "pinned"]) delete options[name];
    if (!form.rows || (!previous && (this.block || rows.length))) return;
    const typed = rows.filter((row) => row.text || row.answer);
    rows.splice(0, rows.length, ...typed.map((row) => ({ ...newRow(form.rows), ...row })));
    while (rows.length < form.rows.initial) rows.push(newRow(form.rows));
  }

  show({ problems, warnings, preview, text: block, has_variants }) {
    const list = (kind, heading, found) =>
      found.length
        ? el(
            "div",
            { class: kind },
            heading,
            el("ul", {}, ...found.map((one) => el("li", {}, one))),
          )
        : "";
    this.findings.parentElement.ariaBusy = false;
    // Only a worker that is still trying the variants leaves a sound question without a preview.
    if (!preview && !problems.length && this.dialog.element.open) this.changed(AGAIN_MS);
    const begun = this.question.prompt.trim();
    this.findings.replaceChildren(
      begun ? list("question-todo", "Still to do", problems) : NOT_BEGUN,
      list("question-advice", "Could be better", warnings),
    );
    const hasRubric = this.form?.rows?.columns.some(({ name }) => name === "points");
    this.points.disabled = Boolean(hasRubric && this.question.rows.some((row) => row.text));
    this.points.value = this.points.disabled
      ? (block?.match(/^:points: (.*)$/m)?.[1] ?? "")
      : (this.question.options.points ?? "");
    this.frame.hidden = !preview;
    this.another.hidden = !(preview && has_variants);
    const theme = document.documentElement.dataset.theme ?? "auto";
    const page = preview?.replace("<html", `<html data-theme="${theme}"`);
    if (page && page !== this.frame.srcdoc) this.frame.srcdoc = page;
  }

  async submit(cancelled) {
    const { problems, text: question } = await this.check();
    cancelled.throwIfAborted();
    if (problems.length) throw new Error(problems.join(" "));
    const { editor, block } = this;
    const isInline = (this.quiz ?? editor.blockAt("quiz")?.options)?.display === "inline";
    const needsPage = !block && isInline && !this.opened.quick.includes(this.question.options.type);
    const quiz = needsPage ? { ...this.quiz, display: "" } : this.quiz;
    const used = (this.question.options.concepts ?? "").split(", ");
    const concepts = this.defined.filter(({ slug }) => used.includes(slug)).map((one) => one.text);
    if (quiz) {
      const lines = [`::::{quiz} ${this.opened.free_quiz}`, ...optionLines(quiz), question, "::::"];
      editor.insertBlock(lines.join("\n"));
    } else if (!block) {
      editor.insertQuestions(question);
    } else if (JSON.stringify(this.read()) !== this.before) {
      editor.replace(block, question);
    }
    placeConcepts(editor, this.question.uid, concepts);
    if (needsPage) editor.tellUntilChanged(NEEDS_PAGE);
  }
}

function describeAnswers({ answerers }) {
  if (!answerers) return "";
  const words =
    `${answerers === 1 ? "1 person has" : `${answerers} people have`} answered this question. ` +
    "Their answers and marks stay with the version that they saw, and attempts that have begun " +
    "keep it too. Publishing makes your change a new version. If the key was wrong, regrade the " +
    "question in your class afterwards.";
  return el("p", { class: "draft-notice" }, words);
}

/** Moves the focus to the control that has replaced `former`, so that typing goes on. */
function restoreFocus(container, former) {
  const nameOf = (control) => control.ariaLabel || control.name;
  const controls = [...container.querySelectorAll("input, select, formatted-field")];
  const successor = controls.find((control) => nameOf(control) === nameOf(former));
  (successor?.tiptap?.view ?? successor)?.focus();
}

function folded(summary, children, open = false) {
  return el("details", { open: Boolean(open) }, el("summary", {}, summary), ...children);
}

/** Puts new concepts above the question's quiz, and leaves the cursor in the question. */
function placeConcepts(editor, uid, concepts) {
  const find = () => editor.blocks().find((one) => one.kind === "question" && one.argument === uid);
  const quiz = find()?.parent;
  if (quiz && concepts.length) editor.replace(quiz, [...concepts, quiz.text].join("\n\n"));
  if (quiz) editor.source.goTo(find().first + 1);
}

/** `quiz`: the options of a new quiz. Without it, the question joins the quiz at the cursor. */
export async function newQuestion(editor, quiz = editor.blockAt("quiz") ? null : { ...INLINE }) {
  const opened = await ask(editor, "open", { source: editor.value });
  const { dialog } = new QuestionDialog(editor, opened, { quiz });
  addSourceSwitch(editor, dialog, { isBank: false, quiz: quiz ? null : editor.blockAt("quiz") });
}

export async function newPuzzle(editor) {
  const quiz = editor.blockAt("quiz") ? null : { ...INLINE };
  const opened = await ask(editor, "open", { source: editor.value });
  new QuestionDialog(editor, opened, { quiz, type: "puzzle" });
}

export async function editQuestion(editor, block) {
  const content = `${block.text.split("\n").slice(1, -1).join("\n")}\n`;
  const opened = await ask(editor, "open", { source: editor.value, uid: block.argument, content });
  new QuestionDialog(editor, opened, { block });
}
