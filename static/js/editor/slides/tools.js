// Slides in the editor: importing a PDF, and the ways to the overview, which is loaded when needed.
import { button, el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { attachmentDialog, fileInput } from "../media_tools.js";

const IMPORTED = "#imported-slides"; // where New lesson leads (lessons/authoring/slide_views.py)
const HELP =
  "Export them as PDF from PowerPoint, Keynote, Google Slides, LibreOffice or Beamer, without " +
  "speaker notes. Each slide becomes a picture, and you then choose which ones to keep.";

export function addSlideTools(editor) {
  editor.addEntry({
    group: "Pictures and files",
    title: "Slides…",
    help: "Imports a PDF of slides, and lets you put figures between them.",
    run: () => slidesDialog(editor),
  });
  editor.addForm("slides", () => arrangeSlides(editor));
  const arrange = button("Arrange the slides", () => arrangeSlides(editor));
  const offer = () => Object.assign(arrange, { hidden: !editor.value.includes("](media:slide-") });
  editor.form.querySelector("[data-settings]").before(offer());
  editor.source.onChange(offer);
}

/** Comes last, when the editor is ready. */
export function arrangeImportedSlides(editor) {
  if (location.hash !== IMPORTED) return;
  history.replaceState(null, "", location.pathname + location.search);
  arrangeSlides(editor, { isImported: true });
}

/** Gives whether it could, because the overview needs a text that the page can show. */
async function arrangeSlides(editor, options) {
  const [{ openOverview }] = await Promise.all([import("./overview.js"), editor.showPage()]);
  if (!editor.surface?.manuscript) return false;
  return Boolean(openOverview(editor, options));
}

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
    async submit(_, signal, onProgress) {
      const url = document.querySelector("#question-tools").dataset.slides;
      const fields = { pdf: verdict.hidden ? "" : "slides" };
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

async function insertSlides(editor, { parts, text, remarks }) {
  if (!(await arrangeSlides(editor, { parts }))) editor.insertBlock(text);
  if (remarks.length) editor.tell(remarks.join(" "));
}
