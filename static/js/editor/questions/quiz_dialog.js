// The settings of a quiz: its title, whether it is an exam, how many questions a pool gives, and
// what it takes from the bank.
import { button, el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { makeFormattedField } from "../fields/formatted_field.js";
import { escapeProducts } from "../markup.js";
import { drawsEditor, NO_CRITERIA } from "./bank_draws.js";
import { countBorrowed, hasCriteria, readDraws } from "./bank_references.js";
import { questionPicker } from "./bank_search.js";
import { select, text } from "./controls.js";
import { ask } from "./site.js";

export const FROM_BANK = "Quiz from the bank…";
export const INLINE_FROM_BANK = "From the bank, in the page…";
export const INTO_QUIZ = "From the bank, into this quiz…";
export const INLINE = { display: "inline" };
const DISPLAYS = [
  ["", "A link to the quiz"],
  ["inline", "Its questions, to answer in place"],
  ["none", "Nothing"],
];
export const USES = [
  ["", "Practice: every reader can take it"],
  ["true", "Graded: only classes that set it can see it"],
];

/** The fields for the title and the use of a quiz. They edit `options` in place. */
export function quizFields(options) {
  const set = (name) => (value) => Object.assign(options, { [name]: value });
  const isExam = "exam" in options && !/^(false|no)$/i.test(options.exam);
  const setUse = (value) => {
    if (value) options.exam = value;
    else delete options.exam; // an empty `:exam:` means an exam
  };
  setUse(isExam ? "true" : "");
  const shown = (options.display ?? "").toLowerCase().replace("card", "");
  const display = select(DISPLAYS, shown, set("display"));
  const changeUse = (value) => {
    setUse(value);
    if (value && display.value === "inline") display.value = options.display = "";
  };
  const title = makeFormattedField(options.title, { change: set("title") });
  return [
    field("Title of the quiz", title, "A class can set these questions only if they have one."),
    field("Use", select(USES, options.exam ?? "", changeUse)),
    field("Readers see", display),
  ];
}

/** Puts the two ways to add a question under the dialog's heading. What was typed stays a draft. */
export function addSourceSwitch(editor, dialog, { isBank, quiz = null }) {
  const leaveFor = (open) => () => {
    dialog.close();
    open();
  };
  const choice = (words, isCurrent, open) => {
    const made = button(words, isCurrent ? () => {} : leaveFor(open));
    made.setAttribute("aria-pressed", isCurrent);
    return made;
  };
  const begin = () => editor.runEntry(isBank ? INLINE_FROM_BANK : "Quiz…");
  const write = () => editor.runEntry(quiz ? "Question…" : "Quiz…");
  const take = () => editor.runEntry(quiz ? INTO_QUIZ : INLINE_FROM_BANK);
  const choices = el(
    "div",
    { class: "editor-switch", role: "group", "aria-label": "Source" },
    choice("Write a new one", !isBank, write),
    choice("Take from the bank", isBank, take),
  );
  const apart = button("Start a new quiz instead", leaveFor(begin), "draft-link");
  const place = quiz && el("p", {}, "It joins the quiz at the cursor. ", apart);
  dialog.form.querySelector("h2").after(el("div", { class: "question-source" }, choices, place));
}

/** Adds questions of the bank to the block `quiz`, or to a new quiz with the options `initial`. */
export async function takeFromBank(editor, quiz, initial) {
  const dialog = await openQuizForm(editor, quiz, initial);
  addSourceSwitch(editor, dialog, { isBank: true, quiz });
  dialog.form.querySelector("fieldset input").focus();
}

export function optionLines(options) {
  const given = Object.entries(options).filter(([, value]) => value.trim());
  return given.map(([name, value]) => `:${name}: ${value.trim()}`);
}

/** Edits `options.pick`. `pools` has the pool's name for each question that is in one. */
function poolFields(pools, options) {
  const pairs = (options.pick ?? "").split(",").map((pick) => pick.replace(/\s/g, "").split("="));
  const picks = new Map(pools.map((pool) => [pool, new Map(pairs).get(pool) ?? 1]));
  const store = () => {
    options.pick = [...picks].map((pick) => pick.join("=")).join(", ");
  };
  store();
  return [...picks].map(([pool, count]) => {
    const size = pools.filter((name) => name === pool).length;
    const change = (typed) => {
      picks.set(pool, typed);
      store();
    };
    const input = text(count, change, { type: "number", min: 1, max: Math.max(size - 1, 1) });
    const label = `Questions to draw from the pool “${pool}”`;
    return field(label, input, `It has ${size}, and must keep one back.`);
  });
}

/** An earlier release kept an unfinished form as the list of its fields' values. */
function convertDraft([title, exam, ...counts], pools) {
  const pick = [...new Set(pools)].map((pool, n) => `${pool}=${counts[n] ?? 1}`).join(", ");
  return { title: escapeProducts(title), exam: exam || "false", pick };
}

function replaceOptions(source, options) {
  const [fence, ...lines] = source.split("\n");
  const body = lines.slice(lines.findIndex((line) => !/^\s*:[a-z][\w-]*:/.test(line)));
  return [fence, ...optionLines(options), ...body].join("\n");
}

/** Edits the quiz `block`. Without one, it inserts a quiz that has only questions of the bank. */
export async function openQuizForm(editor, block, initial = block?.options ?? {}) {
  const { display = "" } = initial;
  const entry = display ? INLINE_FROM_BANK : FROM_BANK;
  const requests = [
    ask(editor, "open", { source: editor.value }),
    ask(editor, "borrowable", { display }),
  ];
  const bank = Object.assign(...(await Promise.all(requests)));
  const inside = editor.blocks().filter(({ parent }) => block && parent?.first === block.first);
  const pools = inside.map((question) => question.options.pool).filter(Boolean);
  const body = el("div", { class: "question-fields quiz-fields" });
  let options;
  const write = (value) => {
    options = Array.isArray(value) ? { ...block.options, ...convertDraft(value, pools) } : value;
    body.replaceChildren(
      el("div", { class: "question-grid" }, ...quizFields(options), ...poolFields(pools, options)),
      questionPicker(bank, options),
      drawsEditor(editor, bank, options),
    );
    body.querySelector("formatted-field").focus();
  };
  write({ title: "", ...initial });
  const dialog = openDialog({
    title: block ? "Edit the quiz" : "Questions from the bank",
    action: block ? "Save" : "Insert",
    wide: true,
    body: [body],
    submit() {
      if (!readDraws(options.draw).every(hasCriteria)) throw new Error(NO_CRITERIA);
      if (!block && !countBorrowed(options)) throw new Error("Add a question or a draw.");
      if (block) editor.replace(block, replaceOptions(block.text, options));
      else editor.insertBlock(replaceOptions(`::::{quiz} ${bank.free_quiz}\n::::`, options));
    },
  });
  return editor.unfinished.keep(dialog, block ? { form: "quiz", block } : { entry }, {
    read: () => options,
    write,
    describe: () => [options.title, options.pick, options.ask, options.draw].join("\n"),
  });
}
