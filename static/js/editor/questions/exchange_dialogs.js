// Importing and exporting files of questions. Both dialogs first list what happens to each question.
import { el } from "../../../player/dom.js";
import { field, openDialog, progressLine } from "../dialog.js";
import { select } from "./controls.js";
import { USES } from "./quiz_dialog.js";
import { ask } from "./site.js";

const BYTES_MAX = 20 * 2 ** 20;
const CHOSEN_BYTES_MAX = 2 ** 20; // far more than a lesson holds, and less than a request may be
const FORMATS = [
  ["moodle", "Moodle XML"],
  ["qti", "QTI for Canvas"],
  ["gift", "GIFT"],
];

function line({ title, prompt, problems, line: at }, isLeftOut, box) {
  const where = [title, problems.length && at && `line ${at}`].filter(Boolean).join(", ");
  return el(
    "li",
    { class: isLeftOut ? "bank-left-out" : problems.length ? "bank-changed" : "" },
    el(box ? "label" : "p", {}, box, el("span", {}, prompt, " ", el("small", {}, where))),
    ...problems.map((problem) => el("p", { class: "bank-problem" }, problem)),
  );
}

function totals(questions, isLeftOut, remarks) {
  const out = questions.filter(isLeftOut).length;
  const changed = questions.filter((one) => one.problems.length).length - out;
  const all = `${questions.length} question${questions.length === 1 ? "" : "s"}`;
  const words = `${questions.length - changed - out} unchanged, ${changed} changed, ${out} left out`;
  const remarked = remarks.map((remark) => el("p", { class: "question-help" }, remark));
  return el("div", { role: "status" }, el("p", {}, el("b", {}, all), `: ${words}.`), ...remarked);
}

/** The questions by category, each with a box that says whether to import it. */
function choices(questions, ticks) {
  const groups = Map.groupBy(questions, ({ category }) => category);
  return [...groups].map(([category, own]) => {
    for (const one of own.filter(({ chosen }) => chosen))
      ticks.set(one, el("input", { type: "checkbox", checked: true }));
    const all = el("input", { type: "checkbox", checked: true });
    all.addEventListener("change", () => {
      for (const one of own) if (ticks.has(one)) ticks.get(one).checked = all.checked;
    });
    return el(
      "fieldset",
      { class: "bank-category" },
      el("legend", {}, el("label", {}, all, category || "All questions")),
      el("ul", { class: "bank-list" }, ...own.map((one) => line(one, !one.chosen, ticks.get(one)))),
    );
  });
}

/**
 * Shows the progress of `request(signal, onProgress)` in the report, and then what `draw` makes of
 * its answer. A newer request cancels the one before, and so does closing the dialog.
 */
function reporter(report, firstStep) {
  let newest;
  return async (request, draw) => {
    newest?.abort();
    const working = new AbortController();
    newest = working;
    report.closest("dialog").addEventListener("close", () => working.abort());
    const progress = progressLine();
    progress.show(firstStep);
    report.replaceChildren(progress.element);
    const [{ value, reason }] = await Promise.allSettled([request(working.signal, progress.show)]);
    if (working.signal.aborted) return;
    const failure = reason && el("p", { class: "academy-error", role: "alert" }, reason.message);
    report.replaceChildren(...(failure ? [failure] : draw(value)));
  };
}

/** `setting` is a field beside the file, and `accept(chosen, cancelled)` takes the questions. */
export function importDialog(editor, setting, accept) {
  const file = el("input", { type: "file" });
  file.hasChangeListener = true; // or the admin's skin adds one that expects its own widget
  const report = el("div", { class: "bank-report" });
  const show = reporter(report, "Sending the file");
  const onlyProblems = el("input", { type: "checkbox", class: "bank-filter" });
  const ticks = new Map();
  const read = async (signal, onProgress) => {
    const [chosen] = file.files;
    if (chosen.size > BYTES_MAX) throw new Error("The file has more than 20 MB.");
    return ask(editor, "read", { file: chosen }, signal, onProgress);
  };
  file.addEventListener("change", () => {
    ticks.clear();
    if (!file.files.length) return;
    show(read, ({ questions, remarks }) => [
      totals(questions, (one) => !one.chosen, remarks),
      el("label", {}, onlyProblems, "Show only questions that are changed or left out"),
      ...choices(questions, ticks),
    ]);
  });
  const formats = "GIFT, Moodle XML, or the .zip or .imscc file that Canvas exports.";
  const fields = [field("File of questions", file, formats), setting];
  openDialog({
    title: "Import questions",
    action: "Import",
    wide: true,
    body: [el("div", { class: "question-grid" }, ...fields), report],
    async submit(_, cancelled) {
      const chosen = [...ticks].filter(([, box]) => box.checked).map(([one]) => one.chosen);
      if (JSON.stringify(chosen).length > CHOSEN_BYTES_MAX)
        throw new Error("These are too many questions for one import. Choose fewer.");
      await accept(chosen, cancelled);
    },
  });
}

export function importBank(editor) {
  const use = select(USES, "true", () => {});
  const setting = field("Use", use, "Each category of the file becomes a quiz.");
  let warned = "";
  importDialog(editor, setting, async (chosen, cancelled) => {
    const request = { chosen, exam: use.value, source: editor.value };
    const { text, remarks } = await ask(editor, "compose", request);
    cancelled.throwIfAborted();
    const said = remarks.join(" ");
    if (said && said !== warned) {
      warned = said;
      throw new Error(`${said} Choose Import again to go on.`);
    }
    editor.insertBlock(text);
  });
}

export function exportBank(editor) {
  const quizzes = editor.blocks().filter(({ kind }) => kind === "quiz");
  if (!quizzes.length) throw new Error("This lesson has no quiz to export.");
  const named = quizzes.map(({ argument, options }) => [argument, options.title ?? argument]);
  exportDialog(
    editor,
    select(named, (editor.blockAt("quiz") ?? quizzes[0]).argument, () => {}),
  );
}

/** `quiz` is the menu of a lesson's quizzes. The bank has none, and exports what its filters find. */
export function exportDialog(editor, quiz) {
  const report = el("div", { class: "bank-report" });
  const show = reporter(report, "Writing the file");
  let exported;
  const write = () => {
    const request = {
      ...(quiz && { source: editor.value, quiz: quiz.value }),
      format: format.value,
    };
    exported = ask(editor, "export", request);
    const pending = () => exported;
    show(pending, ({ questions, remarks }) => [
      totals(questions, (one) => one.left_out, remarks),
      el("ul", { class: "bank-list" }, ...questions.map((one) => line(one, one.left_out))),
    ]);
  };
  const format = select(FORMATS, "moodle", write);
  quiz?.addEventListener("change", write);
  const fields = [quiz && field("Quiz", quiz), field("Format", format)];
  openDialog({
    title: "Export questions",
    action: "Download",
    wide: true,
    body: [el("div", { class: "question-grid" }, ...fields), report],
    async submit() {
      const { filename, base64 } = await exported;
      const bytes = Uint8Array.from(atob(base64), (one) => one.charCodeAt(0));
      el("a", { href: URL.createObjectURL(new Blob([bytes])), download: filename }).click();
    },
  });
  write();
}
