// The form for a Mermaid diagram: its source beside its picture, which the site draws.
import { el } from "../../player/dom.js";
import { field, openDialog, select } from "./dialog.js";
import { ask } from "./questions/site.js";

const ENTRY = "Diagram…";
const TYPING_PAUSE_MS = 400;
const FENCED = /^\s*(`{3,}|~{3,}).*\n|\n\s*(`{3,}|~{3,})\s*$/g;
const EXAMPLES = {
  "Sequence diagram": `sequenceDiagram
  Shop->>Bank: prepare
  Note over Bank: writes its log
  Bank-->>Shop: ready
  Shop->>Bank: commit`,
  Flowchart: `flowchart TD
  read[Read a key] --> cached{In the cache?}
  cached -->|yes| reply[Reply]
  cached -->|no| database[(Database)]
  database --> reply`,
  "State diagram": `stateDiagram-v2
  [*] --> Follower
  Follower --> Candidate: timeout
  Candidate --> Leader: majority
  Leader --> Follower: higher term`,
};

export function addDiagramTools(editor) {
  const help = "A sequence diagram, a flowchart or a state diagram.";
  editor.addEntry({
    group: "Pictures and files",
    title: ENTRY,
    help,
    run: () => diagramDialog(editor),
  });
  editor.addForm("diagram", (block) => diagramDialog(editor, block));
}

/** `block.text` is the diagram to edit, with its fences. */
export function diagramDialog(editor, block = null) {
  const texts = { ...EXAMPLES }; // so that a look at another kind loses nothing
  const kind = select(Object.keys(texts).map((name) => ({ name })));
  const source = el("textarea", { rows: 12, required: true, spellcheck: "false", wrap: "off" });
  const picture = el("div", {}, el("p", { class: "editor-hint" }, "Drawing…"));
  const help = "In Mermaid's notation. A line “accDescr: …” adds a summary for screen readers.";
  source.value = block ? block.text.replace(FENCED, "") : texts[kind.value];

  const draw = async () => {
    const { value } = source;
    const { html, fault, line } = await ask(editor, "diagram", { source: value }, dialog.signal);
    if (value === source.value) {
      if (html) picture.innerHTML = html;
      else if (!picture.querySelector("img")) picture.replaceChildren();
      source.ariaInvalid = String(Boolean(fault));
      dialog.say(line ? `Line ${line}: ${fault}` : fault);
    }
    return { fault, line };
  };
  const redraw = () => draw().catch((error) => dialog.say(error.message));
  let timer;
  source.oninput = () => {
    texts[kind.value] = source.value;
    clearTimeout(timer);
    timer = setTimeout(redraw, TYPING_PAUSE_MS);
  };
  kind.onchange = () => {
    source.value = texts[kind.value];
    redraw();
  };

  const dialog = openDialog({
    title: block ? "Edit the diagram" : "Insert a diagram",
    action: block ? "Save" : "Insert",
    wide: true,
    body: [
      block ? null : field("Kind", kind),
      el("div", { class: "diagram-form" }, field("Source", source, help), picture),
    ],
    async submit() {
      clearTimeout(timer);
      source.value = source.value.replace(FENCED, "");
      const { fault, line } = await draw();
      if (fault) selectLine(source, line);
      else if (block) editor.replace(block, addFences(source.value));
      else editor.insertBlock(addFences(source.value));
      return !fault;
    },
  });
  // An existing diagram has no name by which a draft could find it again.
  if (!block) editor.unfinished?.keep(dialog, { entry: ENTRY });
  redraw();
}

function addFences(source) {
  const fence = "`".repeat(
    Math.max(2, ...(source.match(/`+/g) ?? []).map((run) => run.length)) + 1,
  );
  return `${fence}mermaid\n${source.trimEnd()}\n${fence}`;
}

function selectLine(input, line) {
  const upToIt = input.value.split("\n", line).join("\n");
  input.focus();
  input.setSelectionRange(upToIt.lastIndexOf("\n") + 1, upToIt.length);
}
