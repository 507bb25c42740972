// The editor: the source with its tools, the preview, the drafts, and who else is here.
import { TabStorage } from "../../player/page/tab_storage.js";
import { addCards } from "./cards.js";
import { addCompletion } from "./completion.js";
import { addDiagramTools } from "./diagram_dialog.js";
import { followLines } from "./findings.js";
import { addHelp } from "./help.js";
import { addLabTools } from "./lab_tools.js";
import { LessonDraft } from "./lesson_draft.js";
import { LessonEditor } from "./lesson_editor.js";
import { lessonMode } from "./lesson_mode.js";
import { addMediaTools } from "./media_tools.js";
import { addPageTools } from "./page_tools.js";
import { addPasting } from "./pasting.js";
import { keepTelling } from "./presence.js";
import { Preview } from "./preview.js";
import { addQuestionTools } from "./questions.js";
import { addRemedies } from "./remedies.js";
import { sourceOf } from "./source.js";
import { addTextTools } from "./text_tools.js";
import { addToolbar } from "./toolbar.js";
import { UnfinishedForms } from "./unfinished_forms.js";

// Each adds its entries to the insert menu, and its forms for blocks.
const TOOLS = [
  addMediaTools,
  addPasting,
  addLabTools,
  addQuestionTools,
  addTextTools,
  addDiagramTools,
  addPageTools,
];

const form = document.querySelector(".academy-editor");
const source = sourceOf(form.querySelector("textarea[name=source]"), (ace) => ({
  mode: lessonMode(ace),
}));
const draft = new LessonDraft(form, source);

// Saving and checking load the page anew: one goes on where one was.
const place = new TabStorage(`editor ${location.pathname}`);
const left = place.read();
place.forget();
const startLine = "top" in left ? 0 : Number(form.dataset.startLine);

form.addEventListener("submit", (event) => {
  source.sync();
  if (event.submitter?.hasAttribute("data-preview")) return;
  if (!event.defaultPrevented) place.write(source.place);
});
const checked = source.value;
document.addEventListener("click", (event) => {
  const link = event.target.closest?.("a[data-line]");
  if (!link) return;
  event.preventDefault();
  const [now] = followLines([{ line: Number(link.dataset.line) }], checked, source.value);
  if (now) source.goTo(now.line);
});

const editor = new LessonEditor(form, source);
editor.draft = draft;
editor.unfinished = new UnfinishedForms(editor);
editor.preview = new Preview(editor);
for (const add of [...TOOLS, addCards, addRemedies, addCompletion, addHelp, addToolbar])
  add(editor);
// The cards come first, because they change the heights of the rows.
if ("top" in left) source.place = left;
else if (startLine) source.goTo(startLine);
else if (/\n---\n# .*\n\n$/.test(source.value)) source.goTo(editor.lines.length); // an empty lesson
keepTelling(form);
