// Labs in the text: the recorder, the workbench, and the form for a lab's words.
import { button, el } from "../../player/dom.js";
import { blockText } from "./blocks.js";
import { field, fillSelect, openDialog, select, textInput } from "./dialog.js";
import { escaped } from "./markup.js";

export function addLabTools(editor) {
  const recorder = new RecorderDialog(editor);
  editor.addEntry({
    group: "Labs",
    title: "Record a lab…",
    help: "Play a figure, and get its guide, a prediction question or a challenge.",
    run: () => recorder.open(),
  });
  editor.addEntry({
    group: "Labs",
    title: "Workbench…",
    help: "A whole lab with all its actions and panels, for free exploration.",
    run: () => workbenchDialog(editor),
  });
  editor.addForm("lab", (block) => wordsDialog(editor, block));
}

/** The recorder is a page of the site, with the site's styles, so it runs in a frame. */
class RecorderDialog {
  constructor(editor) {
    this.editor = editor;
  }

  /** A recording that was not inserted yet is still there. */
  open() {
    this.editor.tell();
    if (this.isUsed) this.element.remove();
    if (!this.element?.isConnected) this.create();
    this.element.showModal();
  }

  create() {
    const { editor } = this;
    const src = `${editor.page.recordUrl}?theme=${document.documentElement.dataset.theme}`;
    const frame = el("iframe", { src, title: "Recorder" });
    frame.host = { editor, inserted: () => this.inserted() };
    const close = button("Close", () => this.element.close(), "academy-button academy-small");
    this.isUsed = false;
    this.element = el(
      "dialog",
      { class: "editor-dialog editor-recorder", "aria-label": "Record a lab" },
      el("header", {}, el("h2", {}, "Record a lab"), close),
      frame,
    );
    document.body.append(this.element);
  }

  inserted() {
    this.isUsed = true;
    this.element.close();
    const words = "Also make a question or a challenge of it";
    const again = button(words, () => this.element.showModal());
    this.editor.tell("The recording is in the lesson. ", again);
  }
}

async function workbenchDialog(editor) {
  const { labs } = await editor.names();
  const [lab, scenario, caption] = [select(labs), el("select"), textInput({ required: true })];
  lab.onchange = () => fillSelect(scenario, labs[lab.selectedIndex].scenarios);
  lab.onchange();
  openDialog({
    title: "Insert a workbench",
    body: [field("Lab", lab), field("Scenario", scenario), field("Caption", caption)],
    submit() {
      const name = editor.freeName(lab.value);
      const options = { name, scenario: scenario.value, caption: escaped(caption.value) };
      editor.insertBlock(blockText("lab", lab.value, options, options.caption));
    },
  });
}

/** The fields hold Markdown, so that links and emphasis survive. */
function wordsDialog(editor, block) {
  const caption = textInput({ value: block.options.caption });
  const task = textInput({ value: block.options.task });
  const body = el("textarea", { rows: 4 }, block.body);
  const usual = "Optional. It replaces the figure's own task, and a guide replaces both.";
  const dialog = openDialog({
    title: "Edit the lab",
    action: "Save",
    body: [
      field("Caption", caption),
      block.options.figure ? field("Task", task, usual) : "",
      field("Text for print", body, "What a reader who cannot run the lab would have seen."),
    ],
    submit() {
      const words = { caption: caption.value || undefined, task: task.value || undefined };
      const options = { ...block.options, ...words };
      editor.replace(block, blockText("lab", block.argument, options, body.value.trim()));
    },
  });
  editor.unfinished.keep(dialog, { form: "lab", block });
}
