// The field for a question's text. The pictures and diagrams at its end are listed below it.
import { button, el } from "../../../player/dom.js";
import { diagramDialog } from "../diagram_dialog.js";
import { field } from "../dialog.js";
import { readPicture } from "../markup.js";
import { pictureDialog } from "../media_tools.js";

const SMALL = "academy-button academy-small";
const LAST = /(?:^|\n\n)(!\[.*\]\(media:.*\)|(`{3,})mermaid\n(?:(?!\2).*\n)*\2)\s*$/;

/** Edits `question.prompt` in place. */
export function promptFields(editor, question, changed) {
  const added = [];
  let words = question.prompt;
  for (let last = LAST.exec(words); last; last = LAST.exec(words)) {
    added.unshift(last[1]);
    words = words.slice(0, last.index);
  }
  const store = () => {
    question.prompt = [input.value, ...added].filter(Boolean).join("\n\n");
    changed();
  };
  const input = el("textarea", { rows: 3, autofocus: true, oninput: store }, words);
  const list = el("div", { class: "editor-fields" });
  const splice = (...change) => {
    added.splice(...change);
    draw();
    store();
    input.dispatchEvent(new Event("change", { bubbles: true })); // for the form's draft
  };
  /** Stands in for the editor in its dialogs. */
  const target = {
    storePicture: (file, signal) => editor.storePicture(file, signal),
    post: (...request) => editor.post(...request),
    blockAt: () => null,
    insertBlock: (text) => splice(added.length, 0, text),
    replace: ({ at }, text) => splice(at, 1, text),
  };
  const drawItem = (text, at) => {
    const picture = readPicture(text);
    const edit = () =>
      picture
        ? pictureDialog(target, null, { ...picture, at })
        : diagramDialog(target, { text, at });
    return el(
      "div",
      { class: "academy-inline" },
      picture ? `Picture: ${picture.alt}` : "Diagram",
      button("Edit…", edit, "draft-link"),
      button("Remove", () => splice(at, 1), "draft-link"),
    );
  };
  const draw = () => {
    list.replaceChildren(...added.map(drawItem));
    list.hidden = !added.length;
  };
  draw();
  const tools = [
    button("Add a picture…", () => pictureDialog(target), SMALL),
    button("Add a diagram…", () => diagramDialog(target), SMALL),
  ];
  return [field("Question", input), list, el("div", { class: "academy-inline" }, ...tools)];
}
