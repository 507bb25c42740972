// @ts-check
// Slides in the editor: importing a PDF, and the ways to the overview, which is loaded when needed.
import { button, el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { offerReview } from "../import_review.js";
import { attachmentDialog, fileInput } from "../media_tools.js";

/** @import { Editor, Part } from "./types.js" */
/** @typedef {{parts: Part[], omitted: number, text: string, remarks: string[]}} Imported */

const IMPORTED = "#imported-slides"; // where New lesson leads (lessons/authoring/slide_views.py)
const HELP =
  "Export them as PDF from PowerPoint, Keynote, Google Slides, LibreOffice or Beamer. " +
  "Each slide becomes a picture, and you then choose which ones to keep.";

/** @param {Editor} editor */
export function addSlideTools(editor) {
  editor.addEntry({
    group: "Pictures and files",
    title: "Slides…",
    help: "Imports a PDF of slides, and lets you put figures between them.",
    run: () => slidesDialog(editor),
  });
  editor.addForm("slides", () => arrangeSlides(editor));
  const arrange = button("Arrange the slides", () => arrangeSlides(editor));
  const hasSlides = () => editor.value.includes("](media:slide-");
  const offer = () => Object.assign(arrange, { hidden: !hasSlides() });
  editor.form.querySelector("[data-settings]")?.before(offer());
  editor.source.onChange(offer);
}

/**
 * Comes last, when the editor is ready.
 * @param {Editor} editor
 */
export function arrangeImportedSlides(editor) {
  if (location.hash !== IMPORTED) return;
  history.replaceState(null, "", location.pathname + location.search);
  arrangeSlides(editor);
}

/**
 * Gives whether it could, because the overview needs a text that the page can show.
 * @param {Editor} editor @param {Imported} [imported] slides to insert first
 */
async function arrangeSlides(editor, imported) {
  const [{ insertParts, openOverview }] = await Promise.all([
    import("./overview.js"),
    editor.showPage(),
  ]);
  if (!editor.surface?.manuscript) return false;
  const first = imported && insertParts(editor, imported.parts);
  if (imported) await offerReview(editor, imported.omitted);
  await editor.showPage(); // a tick has the page read again
  return Boolean(editor.surface?.manuscript && openOverview(editor, first)) || Boolean(imported);
}

/** @param {Editor} editor @param {File | null} file */
export function slidesDialog(editor, file = null) {
  const input = fileInput(file, { accept: ".pdf,application/pdf" });
  const verdict = el("p", { class: "academy-soft", role: "alert", hidden: true });
  const attach = () => {
    dialog.close();
    attachmentDialog(editor, input.files[0]);
  };
  const dialog = openDialog({
    title: "Import slides",
    action: "Import",
    body: [field("PDF file", input, HELP), verdict],
    /** @param {HTMLFormElement} _ @param {AbortSignal} signal @param {(step: string) => void} onProgress */
    async submit(_, signal, onProgress) {
      const url = document.getElementById("question-tools")?.dataset.slides;
      const fields = { pdf: verdict.hidden ? "" : "slides", lesson: editor.page.number };
      const answer = await editor.upload(url, input.files[0], fields, signal, onProgress);
      showVerdict(answer.runningText);
      if (answer.runningText) return false;
      dialog.element.addEventListener("close", () => insertSlides(editor, answer));
      return true;
    },
  });
  const [confirm, instead] = [dialog.cancel.nextSibling, button("Attach it instead", attach)];
  const showVerdict = (words = "") => {
    Object.assign(verdict, { hidden: !words, textContent: words });
    confirm.textContent = words ? "Import it as slides anyway" : "Import";
    confirm.classList.toggle("academy-primary", !words);
    instead.className = `academy-button${words ? " academy-primary" : ""}`;
    instead.hidden = !input.files.length;
    if (words) instead.focus();
  };
  input.onchange = () => showVerdict();
  confirm.before(instead);
  showVerdict();
  return dialog;
}

/** @param {Editor} editor @param {Imported} imported */
async function insertSlides(editor, imported) {
  const { text, remarks } = imported;
  if (remarks.length) editor.tell(remarks.join(" "));
  if (await arrangeSlides(editor, imported)) return;
  editor.insertBlock(text);
  offerReview(editor, imported.omitted);
}
