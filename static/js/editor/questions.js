// The editor's forms for questions, quizzes, concepts and question banks.
import { el } from "../../player/dom.js";
import { openDialog } from "./dialog.js";
import { editConcept, insertConcept } from "./questions/concepts.js";
import { exportBank, importBank } from "./questions/exchange_dialogs.js";
import { editQuestion, newPuzzle, newQuestion } from "./questions/question_dialog.js";
import {
  FROM_BANK,
  INLINE,
  INLINE_FROM_BANK,
  INTO_QUIZ,
  openQuizForm,
  takeFromBank,
} from "./questions/quiz_dialog.js";

const ENTRIES = [
  ["Question…", "Write a new one, or take one from the question bank.", newQuestion],
  ["Puzzle…", "A question that students solve by making moves in a lab.", newPuzzle],
  ["Concept…", "A term of your own that questions can be about.", insertConcept],
  ["Import questions…", "From Word, a spreadsheet, text or an LMS.", importBank],
  ["Export questions…", "A quiz as a file for Moodle or Canvas.", exportBank],
];
// The dialog of "Question…" leads to these, and unfinished forms are stored under their titles.
const UNLISTED = {
  "Quiz…": (editor) => newQuestion(editor, { ...INLINE }),
  "Exam…": (editor) => newQuestion(editor, { exam: "true" }),
  [FROM_BANK]: takeFromBank,
  [INTO_QUIZ]: (editor) => takeFromBank(editor, editor.blockAt("quiz")),
  [INLINE_FROM_BANK]: (editor) => takeFromBank(editor, undefined, INLINE),
};
const FORMS = { question: editQuestion, quiz: openQuizForm, concept: editConcept };

export async function opening(open, showSource = null) {
  try {
    await open();
  } catch (error) {
    const body = [el("p", {}, error.message)];
    openDialog({
      title: "The form cannot be opened",
      body,
      action: "Show the source",
      submit: showSource,
    });
  }
}

export function addQuestionTools(editor) {
  for (const [title, help, open] of ENTRIES)
    editor.addEntry({ group: "Questions", title, help, run: () => opening(() => open(editor)) });
  for (const [title, open] of Object.entries(UNLISTED))
    editor.addEntry({ title, run: () => opening(() => open(editor)) });
  for (const [kind, open] of Object.entries(FORMS))
    editor.addForm(kind, (block) =>
      opening(
        () => open(editor, block),
        () => editor.showSource(block),
      ),
    );
}
