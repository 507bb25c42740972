// The line under the source: what the cursor is in, what is wrong there, and the form that edits it.
import { button, el } from "../../player/dom.js";
import { KINDS, nounOf } from "./kinds.js";
import { remedyFor } from "./remedies.js";

/** By kind of block, its options. */
export const OPTIONS = {
  lab: {
    name: "What guides and links call this lab. It is unique in the lesson.",
    figure: "Which of the lab's figures is shown. Without it, readers get the whole workbench.",
    scenario: "How the workbench starts.",
    caption: "The words under the lab.",
    task: "The sentence above the picture.",
    controls: "Up to three controls, separated by commas.",
    numbers: "Up to three numbers, separated by commas.",
  },
  guide: { title: "The guide's title. Readers' progress is kept under it." },
  quiz: {
    title: "The quiz's title.",
    exam: "With true, only the classes that set the quiz can see it.",
    display: "A link to the quiz (card), its questions in the page (inline), or nothing (none).",
    ask: "The ids of questions from the bank, with commas between them.",
    draw: "Questions to draw from the bank, such as 2 concept=majority type=numeric.",
    pick: "How many questions an attempt draws from each pool, such as elections=3.",
  },
  question: {
    type: "The kind of question. It cannot change after publication.",
    points: "What a right answer is worth.",
    concepts: "The concepts that it tests, separated by commas.",
    why: "An explanation that students see with the key.",
    "hint-text": "A hint that students get in practice after a wrong answer.",
    pool: "Questions in one pool replace each other.",
  },
};

const IN_PROSE =
  "Leave an empty line between paragraphs. Select words to format them, or choose Insert. " +
  "Click in the preview to go to that place.";

export function addHelp(editor) {
  const bar = editor.form.querySelector(".editor-help");
  let shown = null;
  let asked = null;
  const show = () => {
    if (editor.surface) return;
    const [part, problem] = [editor.partAt(), problemAt(editor)];
    const words = problem?.text ?? helpFor(editor, part);
    if (shown === `${part?.kind} ${words}`) return;
    shown = `${part?.kind} ${words}`;
    bar.dataset.type = problem?.type ?? "";
    bar.replaceChildren(el("p", {}, words), ...buttonsFor(editor, part, problem));
  };
  const soon = () => {
    cancelAnimationFrame(asked);
    asked = requestAnimationFrame(show);
  };
  editor.source.onMove(soon);
  editor.source.onChange(soon);
  editor.review.addEventListener("reviewed", soon);
  editor.preview.addEventListener("open", () =>
    editor.forms.get(editor.partAt()?.kind)?.(editor.partAt()),
  );
  show();
}

function problemAt({ review, row }) {
  return review.findings.find(({ line }) => line === row + 1);
}

function helpFor(editor, part) {
  if (!part) return IN_PROSE;
  const [, option] = /^:([a-z][\w-]*):/.exec(editor.lines[editor.row]) ?? [];
  const help = OPTIONS[part.kind]?.[option] ?? KINDS[part.kind]?.[1] ?? "";
  return option ? `${help} Ctrl+Space lists the choices.` : help;
}

function buttonsFor(editor, part, problem) {
  const small = "academy-button academy-small";
  const noun = part && `${part.kind === "matter" ? "the" : "this"} ${nounOf(part)}`;
  const remedy = () => remedyFor(editor, problemAt(editor));
  const remove = () => editor.replace(editor.partAt(), "");
  const isApart = problem && (problem.remedy || (!part && remedy()));
  return [
    isApart && button(remedy().label, () => remedy().run(), small),
    editor.forms.has(part?.kind) &&
      button(`Edit ${noun}…`, () => editor.openForm(editor.partAt()), small),
    part?.last && part.kind !== "matter" && button(`Delete ${noun}`, remove, small),
  ].filter(Boolean);
}
