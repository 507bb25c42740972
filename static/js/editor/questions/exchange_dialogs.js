// @ts-check
// Importing and exporting files of questions. Both dialogs first list what happens to each question.
import { el } from "../../../player/dom.js";
import { field, openDialog, progressLine } from "../dialog.js";
import { drawEncoding } from "../encoding_field.js";
import { select } from "./controls.js";
import { drawCategories, drawColumns, drawQuestion } from "./import_preview.js";
import { USES } from "./quiz_dialog.js";
import { ask } from "./site.js";

/** @import { Chosen } from "./picked_keys.js" */
/** @import { Host, ImportItem, Layout, Preview, Reported } from "./types.js" */
/** @import { Editor } from "../types.js" */

const BYTES_MAX = 20 * 2 ** 20;
const CHOSEN_BYTES_MAX = 2 ** 20; // far more than a lesson holds, and less than a request may be
const TYPING_PAUSE_MS = 600;
const FORMATS = [
  ["moodle", "Moodle XML"],
  ["qti", "QTI for Canvas"],
  ["gift", "GIFT"],
];

/** @param {Reported} question @param {boolean | undefined} isLeftOut */
function line({ title, prompt, problems }, isLeftOut) {
  return el(
    "li",
    { class: isLeftOut ? "bank-left-out" : problems.length ? "bank-changed" : "" },
    el("p", {}, prompt, " ", el("small", {}, title)),
    ...problems.map((problem) => el("p", { class: "bank-problem" }, problem)),
  );
}

/**
 * @param {Reported[]} questions @param {(question: Reported) => boolean | undefined} isLeftOut
 * @param {string[]} remarks
 */
function totals(questions, isLeftOut, remarks) {
  const decided = questions.filter((question) => !question.undecided);
  const open = questions.length - decided.length;
  const out = decided.filter(isLeftOut).length;
  const changed = decided.filter((question) => question.problems.length).length - out;
  const all = `${questions.length} question${questions.length === 1 ? "" : "s"}`;
  const counts = `${decided.length - changed - out} unchanged, ${changed} changed, ${out} left out`;
  const words = open ? `${counts}, ${open} without a clear key in the file` : counts;
  const remarked = remarks.map((remark) => el("p", { class: "question-help" }, remark));
  return el("div", { role: "status" }, el("p", {}, el("b", {}, all), `: ${words}.`), ...remarked);
}

/**
 * Shows the progress of `request(signal, onProgress)` in the report, and then what `draw` makes of
 * its answer. A newer request cancels the one before, and so does closing the dialog.
 * @param {HTMLElement} report @param {string} firstStep
 */
function reporter(report, firstStep) {
  /** @type {AbortController | undefined} */
  let newest;
  /**
   * @template T
   * @param {(signal: AbortSignal, onProgress: (words: string) => void) => Promise<T>} request
   * @param {(answer: T) => Node[]} draw
   */
  return async (request, draw) => {
    newest?.abort();
    const working = new AbortController();
    newest = working;
    /** @type {HTMLDialogElement} */ (report.closest("dialog")).addEventListener("close", () =>
      working.abort(),
    );
    const progress = progressLine();
    progress.show(firstStep);
    report.replaceChildren(progress.element);
    const [{ value, reason }] = /** @type {{value: T, reason?: Error}[]} */ (
      await Promise.allSettled([request(working.signal, progress.show)])
    );
    if (working.signal.aborted) return;
    const failure = reason && el("p", { class: "academy-error", role: "alert" }, reason.message);
    report.replaceChildren(...(failure ? [failure] : draw(value)));
  };
}

/**
 * `setting` is a field beside the file, and `accept(chosen, cancelled)` takes the questions.
 * @param {Host} editor @param {HTMLElement} setting
 * @param {(chosen: Chosen[], cancelled: AbortSignal) => Promise<void>} accept
 */
export function importDialog(editor, setting, accept) {
  const file = el("input", { type: "file" });
  file.hasChangeListener = true; // or the admin's skin adds one that expects its own widget
  const report = el("div", { class: "bank-report" });
  const show = reporter(report, "Sending the file");
  const onlyProblems = el("input", { type: "checkbox", class: "bank-filter" });
  const pasted = el("textarea", { rows: 3, spellcheck: "false" });
  const columns = el("div", { class: "bank-report" });
  const encodings = el("div", { class: "bank-report" });
  let encoding = "";
  /** @type {ImportItem[]} */
  let items = [];
  let warned = "";
  /** @param {Preview} preview */
  const draw = ({ format, questions, remarks, table, guess }) => {
    if (guess && !encodings.firstChild) encodings.append(drawEncoding(guess, readAs));
    const needsHelp = !questions.length || questions.some((question) => !question.chosen);
    if (table && !columns.firstChild) columns.append(drawColumns(table, needsHelp, read));
    if (table && !questions.length)
      return [el("p", { role: "status" }, "Say which columns have the question and its answers.")];
    if (!questions.length) return [];
    items = questions.map(drawQuestion);
    const known = questions.filter((question) => question.existing);
    const twice = known.length ? [`You have ${known.length} of them already.`] : [];
    /** @param {Reported} question */
    const isLeftOut = (question) => !question.chosen || known.some((one) => one === question);
    return [
      totals(questions, isLeftOut, [`Format: ${format}.`, ...twice, ...remarks]),
      el("label", {}, onlyProblems, "Show only questions that need your attention"),
      ...drawCategories(items),
    ];
  };
  /** @param {Layout} [layout] */
  const read = (layout) => {
    [items, warned] = [[], ""];
    dialog.say("");
    if (!layout) columns.replaceChildren();
    const source = file.files[0] ?? new File([pasted.value], "pasted.txt");
    show(async (signal, onProgress) => {
      if (!file.files.length && !pasted.value.trim())
        return { format: "", questions: [], remarks: [], table: null };
      if (source.size > BYTES_MAX) throw new Error("The file has more than 20 MB.");
      if (layout || !file.files.length)
        await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MS));
      signal.throwIfAborted();
      return /** @type {(...request: unknown[]) => Promise<Preview>} */ (ask)(
        editor,
        "read",
        {
          file: source,
          layout: { ...layout, encoding },
          source: "value" in editor ? editor.value : "",
        },
        signal,
        onProgress,
      );
    }, draw);
  };
  /** Without an encoding, the site guesses again. */
  const readAs = (chosen = "") => {
    encoding = chosen;
    if (!chosen) encodings.replaceChildren();
    read();
  };
  file.addEventListener("change", () => {
    if (file.files.length) pasted.value = "";
    readAs();
  });
  pasted.addEventListener("input", () => {
    file.value = "";
    readAs();
  });
  const formats = "Word, Excel, CSV or text, or an export of Moodle, Canvas or Blackboard.";
  const fields = [field("File of questions", file, formats), setting];
  const hint = "Pasted text loses its formatting. If bold text marks the keys, choose the file.";
  const dialog = openDialog({
    title: "Import questions",
    action: "Import",
    wide: true,
    body: [
      el("div", { class: "question-grid" }, ...fields),
      field("Or paste questions", pasted, hint),
      encodings,
      columns,
      report,
    ],
    async submit(/** @type {unknown} */ _, /** @type {AbortSignal} */ cancelled) {
      if (report.querySelector("progress")) throw new Error("Wait for the preview, and check it.");
      const ticked = items.filter((item) => item.box?.checked);
      const chosen = /** @type {Chosen[]} */ (ticked.map((item) => item.chosen).filter(Boolean));
      const open = ticked.filter((item) => !item.chosen);
      const warning = `${open.length} question${open.length === 1 ? " has" : "s have"} no key yet.`;
      if (open.length && (warning !== warned || !chosen.length)) {
        /** @type {HTMLElement} */ (open[0].element.querySelector(".bank-picker input")).focus();
        // The second half of a double click must not confirm the warning.
        await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MS));
        warned = warning;
        const otherwise = chosen.length ? " Choose Import again to import only the others." : "";
        throw new Error(warning + otherwise);
      }
      if (JSON.stringify(chosen).length > CHOSEN_BYTES_MAX)
        throw new Error("These are too many questions for one import. Choose fewer.");
      await accept(chosen, cancelled);
    },
  });
}

/** @param {Editor} editor */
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

/** @param {Editor} editor */
export function exportBank(editor) {
  const quizzes = editor.blocks().filter(({ kind }) => kind === "quiz");
  if (!quizzes.length) throw new Error("This lesson has no quiz to export.");
  const named = quizzes.map(({ argument, options }) => [argument, options.title ?? argument]);
  exportDialog(
    editor,
    select(named, (editor.blockAt("quiz") ?? quizzes[0]).argument, () => {}),
  );
}

/**
 * `quiz` is the menu of a lesson's quizzes. The bank has none, and exports what its filters find.
 * @param {Host} editor @param {HTMLSelectElement} [quiz]
 */
export function exportDialog(editor, quiz) {
  const report = el("div", { class: "bank-report" });
  const show = reporter(report, "Writing the file");
  /**
   * @type {Promise<{questions: Reported[], remarks: string[], filename: string, base64: string}>}
   */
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
