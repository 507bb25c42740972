// Labs in the text: the recorder, the workbench, and the forms for a lab and a guide.
import { button, el } from "../../player/dom.js";
import { blocksOf, blockText } from "./blocks.js";
import { field, fillSelect, openDialog, select, textInput } from "./dialog.js";
import { makeFormattedField } from "./fields/formatted_field.js";
import { editGuide } from "./guide_dialog.js";
import { escaped } from "./markup.js";

export function addLabTools(editor) {
  const recorder = new RecorderDialog(editor);
  editor.addEntry({
    group: "Labs",
    title: "Figure…",
    help: "A live simulation from the gallery. You can also record a guide for it.",
    run: () => recorder.open(),
  });
  editor.addEntry({
    group: "Labs",
    title: "Workbench…",
    help: "A whole lab with all its actions and panels, for free exploration.",
    run: () => workbenchDialog(editor),
  });
  editor.addForm("lab", (block) => labDialog(editor, block));
  editor.addForm("gallery", (block) => recorder.open(block));
  editor.addForm("recorder", (block) => recorder.open(block, listSetUp(block)));
  editor.addForm("guide", (block) => editGuide(editor, block));
}

/** The block for a figure of the gallery. */
export function writeFigure(editor, { lab, figure, title, alt }) {
  const options = { name: editor.freeName(lab), figure, caption: escaped(title) };
  return blockText("lab", lab, options, escaped(alt));
}

/** The recorder's query for the figure as this block sets it up. */
function listSetUp({ argument, options }) {
  const listNames = (kind) => options[kind]?.match(/[^\s,]+/g)?.map((name) => [kind, name]) ?? [];
  const parameters = Object.entries(options).filter(([name]) => !OWN_OPTIONS.includes(name));
  return [
    ["lab", argument],
    ["figure", options.figure],
    ...["controls", "numbers"].flatMap(listNames),
    ...parameters.map(([name, value]) => [`set-${name}`, value]),
  ];
}

/** The old block with the set-up of the recorded one. Its own words stay. */
function applySetUp(old, recorded) {
  const [before, after] = [old, recorded].map((block) => String(listSetUp(block).sort()));
  if (before === after) return old.text;
  const { caption, task } = old.options;
  return blockText("lab", old.argument, { ...recorded.options, caption, task }, old.body);
}

/** The gallery and the recorder need the site's styles, so they run in a frame. */
class RecorderDialog {
  constructor(editor) {
    this.editor = editor;
  }

  /** The result takes the place of the block `old`. A recording that was not inserted is kept. */
  open(old = null, setUp = []) {
    const query = new URLSearchParams([
      ["theme", document.documentElement.dataset.theme],
      ...setUp,
    ]);
    if (old) query.set("current", `${old.argument} ${old.options.figure}`);
    const src = `${this.editor.page.recordUrl}?${query}`;
    this.editor.tell();
    if (this.isUsed || src !== this.src) this.element?.remove();
    Object.assign(this, { old, src });
    if (!this.element?.isConnected) this.create();
    const title = setUp.length ? "Record a guide" : old ? "Swap the figure" : "Insert a figure";
    this.element.ariaLabel = this.element.querySelector("h2").textContent = title;
    this.element.showModal();
  }

  isOldFigure(lab, figure) {
    return this.old?.argument === lab && this.old.options.figure === figure;
  }

  /** The guides of the old figure would not fit the new one, so they go with it. */
  place(text) {
    const { editor, old } = this;
    if (!old) return editor.insertBlock(text);
    const { name } = old.options;
    const [lab, guide] = blocksOf(text.split("\n"));
    const isKept = guide && this.isOldFigure(lab.argument, lab.options.figure);
    const blocks = isKept ? `${applySetUp(old, lab)}\n\n${guide.text}` : text;
    const named = new RegExp(`(?<=:name: |\\{guide\\} |\\(lab:)${lab.options.name}\\b`, "g");
    const guides = editor.blocks().filter((one) => one.kind === "guide" && one.argument === name);
    for (const block of [old, ...guides].sort((a, b) => b.first - a.first))
      editor.replace(block, block === old ? blocks.replace(named, name) : "");
    if (isKept) return editor.offerUndo(`The guide is ${guides.length ? "replaced" : "added"}.`);
    const { caption } = old.options;
    const losesCaption = caption && caption !== lab.options.caption;
    const what = losesCaption ? "The figure and its caption are" : "The figure is";
    return editor.offerUndo(
      `${what} replaced${guides.length ? ", and its old guide is removed" : ""}.`,
      ...(losesCaption ? [button("Keep the old caption", () => this.restoreCaption(old))] : []),
    );
  }

  restoreCaption({ options: { name, caption } }) {
    const { editor } = this;
    const lab = editor.blocks().find((one) => one.kind === "lab" && one.options.name === name);
    editor.replace(lab, blockText("lab", lab.argument, { ...lab.options, caption }, lab.body));
  }

  create() {
    const editor = Object.create(this.editor, {
      insertBlock: { value: (text) => this.place(text) },
      isOldFigure: { value: (...names) => this.isOldFigure(...names) },
    });
    editor.insertQuestions = (text) => this.editor.insertQuestions(text);
    const frame = el("iframe", { src: this.src, title: "Figures" });
    frame.host = {
      editor,
      inserted: () => this.inserted(),
      insertFigure: (figure) => this.insertFigure(figure),
      close: () => this.element.close(),
    };
    const close = button("Close", () => this.element.close(), "academy-button academy-small");
    this.isUsed = false;
    this.element = el(
      "dialog",
      { class: "editor-dialog editor-recorder", "aria-label": "Insert a figure" },
      el("header", {}, el("h2", {}, "Insert a figure"), close),
      frame,
    );
    document.body.append(this.element);
  }

  insertFigure(figure) {
    this.place(writeFigure(this.editor, figure));
    this.isUsed = true;
    this.element.close();
    this.element.querySelector("iframe").remove(); // which ends the gallery's players
  }

  inserted() {
    const news = this.old ? [...this.editor.notice.querySelectorAll("[data-passing]"), " "] : [];
    this.old = null;
    this.isUsed = true;
    this.element.close();
    const words = "Also make a question or a challenge of it";
    const again = button(words, () => this.element.showModal());
    this.editor.tellUntilChanged("The recording is in the lesson. ", ...news, again);
  }
}

async function workbenchDialog(editor) {
  const { labs } = await editor.names();
  const [lab, scenario] = [select(labs), el("select")];
  const caption = makeFormattedField("", { required: true });
  lab.onchange = () => fillSelect(scenario, labs[lab.selectedIndex].scenarios);
  lab.onchange();
  openDialog({
    title: "Insert a workbench",
    body: [field("Lab", lab), field("Scenario", scenario), field("Caption", caption)],
    submit() {
      const name = editor.freeName(lab.value);
      const options = { name, scenario: scenario.value, caption: caption.value };
      editor.insertBlock(blockText("lab", lab.value, options, options.caption));
    },
  });
}

const OWN_OPTIONS = [
  "name",
  "figure",
  "challenge",
  "scenario",
  "caption",
  "task",
  "controls",
  "numbers",
];

async function labDialog(editor, block) {
  const { labs: listed } = await editor.names();
  const labs = listed.some(({ name }) => name === block.argument)
    ? listed
    : [...listed, asWritten(block)];
  const { options } = block;
  const lab = select(labs);
  const shown = el("select", { required: true });
  const caption = makeFormattedField(options.caption);
  const task = textInput({ value: options.task });
  const body = makeFormattedField(block.body, { shape: "blocks" });
  const usual = "Optional. It replaces the figure's own task, and a guide replaces both.";
  const taskField = field("Task", task, usual);
  const parameters = el("div", { class: "editor-fields" });
  const chosenLab = () => labs[lab.selectedIndex];
  const view = ["figure", "challenge"].find((kind) => options[kind]) ?? "scenario";
  const was = `${view} ${options[view] ?? ""}`;
  shown.onchange = () =>
    taskField.toggleAttribute("hidden", !/^(figure|challenge) /.test(shown.value));
  lab.onchange = () => {
    const isSame = lab.value === block.argument;
    fillSelect(shown, viewsOf(chosenLab(), isSame && options.figure));
    if (isSame) shown.value = was;
    shown.onchange();
    const fieldOf = (one) => parameterField(one, isSame ? options[one.name] : "");
    parameters.replaceChildren(...chosenLab().parameters.map(fieldOf));
  };
  lab.value = block.argument;
  lab.onchange();
  const hasParameters = Object.keys(options).some((name) => !OWN_OPTIONS.includes(name));
  const dialog = openDialog({
    title: "Edit the figure",
    action: "Save",
    body: [
      field("Caption", caption),
      options.figure ? taskField : "",
      field("Text for print", body, "What a reader who cannot run the lab would have seen."),
      field("Lab", lab),
      field("Shows", shown, "If you change this, check that the lab's guides still fit."),
      options.figure ? "" : taskField,
      el("details", { open: hasParameters }, el("summary", {}, "Parameters"), parameters),
    ],
    submit() {
      const [kind, name] = shown.value.split(" ");
      const isSame = lab.value === block.argument && shown.value === was;
      const known = (list) =>
        options[list]
          ?.split(/[\s,]+/)
          .every((one) => chosenLab()[list].some((other) => other.name === one));
      const kept = (list) => (isSame && known(list) ? options[list] : "");
      const values = {
        ...Object.fromEntries(Object.keys(options).map((key) => [key, ""])), // for their order
        name: options.name || editor.freeName(lab.value),
        [kind]: name,
        controls: kept("controls"),
        numbers: kept("numbers"),
        caption: caption.value,
        task: taskField.hidden ? "" : task.value.trim(),
        ...Object.fromEntries(
          [...parameters.querySelectorAll("[name]")].map((one) => [one.name, one.value.trim()]),
        ),
      };
      const given = Object.fromEntries(Object.entries(values).filter(([, value]) => value));
      editor.replace(block, blockText("lab", lab.value, given, body.value));
    },
  });
  editor.unfinished.keep(dialog, { form: "lab", block });
}

/** For a lab that the editor does not offer, such as a planted bug, so that its form loses nothing. */
function asWritten({ argument, options }) {
  const named = (key) =>
    (options[key]?.split(/[\s,]+/) ?? []).map((name) => ({ name, title: name }));
  const own = Object.keys(options).filter((name) => !OWN_OPTIONS.includes(name));
  return {
    name: argument,
    figures: named("figure"),
    challenges: named("challenge"),
    scenarios: named("scenario"),
    controls: named("controls"),
    numbers: named("numbers"),
    parameters: own.map((name) => ({ name, label: name, values: [] })),
  };
}

/** A replaced figure is offered only to the block that already shows it. */
function viewsOf({ figures, challenges, scenarios }, current) {
  const offered = figures.filter(({ name, is_replaced }) => !is_replaced || name === current);
  return [
    ...offered.map(({ name, title }) => ({ name: `figure ${name}`, title: `Figure: ${title}` })),
    ...challenges.map(({ name, title }) => ({
      name: `challenge ${name}`,
      title: `Challenge: ${title}`,
    })),
    { name: "scenario ", title: "Workbench" },
    ...scenarios.map(({ name, title }) => ({
      name: `scenario ${name}`,
      title: `Workbench: ${title}`,
    })),
  ];
}

function parameterField({ name, label, hint, values }, value = "") {
  const choices = [{ name: "", title: "As the lab sets it" }, ...values];
  if (values.length && !choices.some((one) => one.name === value)) choices.push({ name: value });
  const input = values.length ? select(choices) : textInput({ placeholder: "As the lab sets it" });
  return field(label, Object.assign(input, { name, value }), hint);
}
