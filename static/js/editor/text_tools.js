// The insert menu's entries for text, and the forms that edit what they insert.
import { el } from "../../player/dom.js";
import { blockText } from "./blocks.js";
import { field, fillSelect, openDialog, select, textInput } from "./dialog.js";
import { makeFormattedField } from "./fields/formatted_field.js";
import { formulaDialog } from "./formula_dialog.js";
import { linkTargets, openLinkForm } from "./link_dialog.js";
import { escaped, link, linksIn, unescaped } from "./markup.js";
import { insertCode, insertFootnote, insertNote, insertTable } from "./page/insertions.js";
import { writeLink } from "./page/parts.js";
import { settingsDialog } from "./settings_dialog.js";

export function addTextTools(editor) {
  const entries = [
    ["Link…", "To a web page, a lesson, a concept, or a step of a lab.", linkDialog],
    ["Table…", "Fill in its cells, or paste them from a spreadsheet.", tableDialog, insertTable],
    ["Side note…", "Two or three sentences in the margin.", noteDialog, insertNote],
    ["Footnote…", "A source, listed at the end of the page.", footnoteDialog, insertFootnote],
    ["Formula…", "Mathematics, within a sentence or on its own line.", formulaDialog],
    ["Code…", "A listing that keeps its lines and spaces.", codeDialog, insertCode],
    ["Exercise or brief…", "A card that shows each reader how far they are.", cardDialog],
  ];
  for (const [title, help, open, insert] of entries) {
    const run = () => {
      if (!editor.surface || !insert || editor.unfinished.hasBegun(title)) return open(editor);
      insert(editor.surface, editor);
      return editor.focus();
    };
    editor.addEntry({ group: "Text", title, help, run });
  }
  editor.addForm("formula", (old) => formulaDialog(editor, old));
  editor.addForm("matter", () => settingsDialog(editor));
  editor.addForm("link", (old) => linkDialog(editor, old));
  editor.addForm("note", (block) => editNote(editor, block));
  for (const kind of ["exercise", "brief"])
    editor.addForm(kind, (block) => cardDialog(editor, block));
  editor.addForm("table", (table) => tableDialog(editor, table));
}

/** Within the sentence at the cursor, unless that is in the front matter or on a block. */
export function insertWords(editor, text) {
  return editor.isOutsideText ? editor.insertBlock(text) : editor.write(text);
}

/** With the cursor in a link, or given one as `old`, the dialog changes that link. */
async function linkDialog(editor, old = editor.partAt()?.kind === "link" ? editor.partAt() : null) {
  const targets = linkTargets(editor, await editor.names());
  openLinkForm(targets, old, editor.selected, (words, to) => {
    if (editor.surface) {
      editor.surface.makeWayForText();
      writeLink(editor.surface.view, words, to, old);
      return editor.focus();
    }
    const made = link(words, to);
    if (!old) return insertWords(editor, made);
    // words that were not touched keep their emphasis
    const kept = words === unescaped(old.words) ? old.words : linksIn(made)[0].words;
    const start = editor.offsetOf(old.first);
    const text = to ? `[${kept}]${made.slice(made.lastIndexOf("("))}` : kept;
    return editor.write(text, { from: start + old.from, to: start + old.to });
  });
}

/** The cells hold Markdown, so that editing a table keeps its links and emphasis. */
function tableDialog(editor, table = null) {
  const cellsOf = (line) => line.match(/(?<=\|)(?:\\.|[^\\|])*(?=\|)/g).map((one) => one.trim());
  const [head, rule = [], ...rest] = table?.text.split("\n").map(cellsOf) ?? [];
  const rows = table ? [head, ...rest] : [0, 1, 2].map(() => ["", "", ""]);
  const grid = el("div", { class: "editor-grid" });
  const cell = (row, y, x) =>
    textInput({
      value: (row[x] ?? "").replaceAll("\\|", "|"),
      "aria-label": y ? `Row ${y}, column ${x + 1}` : `Heading ${x + 1}`,
      oninput: ({ target }) => row.splice(x, 1, target.value.replaceAll("|", "\\|")),
    });
  const draw = () =>
    grid.replaceChildren(
      ...rows.map((row, y) => el("div", {}, ...rows[0].map((_, x) => cell(row, y, x)))),
    );
  const grow = (words, change) => {
    const onclick = () => draw(change());
    return el("button", { type: "button", class: "academy-button academy-small", onclick }, words);
  };
  grid.addEventListener("paste", (event) => {
    const pasted = event.clipboardData.getData("text/plain").replace(/\r?\n$/, "");
    if (!pasted.includes("\t")) return;
    event.preventDefault();
    rows.splice(0, Infinity, ...pasted.split(/\r?\n/).map((line) => line.split("\t").map(escaped)));
    draw();
  });
  draw();
  const dialog = openDialog({
    title: table ? "Edit the table" : "Insert a table",
    action: table ? "Save" : "Insert",
    wide: true,
    body: [
      el("p", { class: "editor-hint" }, "The first row has the headings. Empty rows are left out."),
      grid,
      el(
        "div",
        { class: "academy-inline" },
        grow("Add a row", () => rows.push(rows[0].map(() => ""))),
        grow("Add a column", () => rows.map((row) => row.push(""))),
      ),
    ],
    submit() {
      const columns = [...rows[0].keys()].filter((x) => rows.some((row) => row[x]?.trim()));
      if (!columns.length) throw new Error("Fill in at least one cell.");
      const line = (row, empty = "") => `| ${columns.map((x) => row[x] || empty).join(" | ")} |`;
      const body = rows.slice(1).filter((row) => row.join("").trim());
      const text = [line(rows[0]), line(rule, "---"), ...body.map((row) => line(row))].join("\n");
      return table ? editor.replace(table, text) : editor.insertBlock(text);
    },
  });
  if (table) return; // it has no name by which a draft could find it again
  editor.unfinished.keep(
    dialog,
    { entry: "Table…" },
    {
      read: () => rows,
      write: (kept) => draw(rows.splice(0, Infinity, ...kept)),
      describe: () => rows.map((row) => row.join("\t")).join("\n"),
    },
  );
}

function ask(editor, entry, { title, label, help }, write) {
  const input = el("textarea", { rows: 5, required: true });
  const body = [field(label, input, help)];
  editor.unfinished.keep(openDialog({ title, body, submit: () => write(input.value) }), { entry });
}

function noteDialog(editor) {
  const help = "It appears beside the paragraph that follows it.";
  ask(editor, "Side note…", { title: "Insert a side note", label: "Note", help }, (words) =>
    editor.insertBlock(blockText("note", "", {}, escaped(words))),
  );
}

function editNote(editor, block) {
  const note = makeFormattedField(block.body, { shape: "blocks", required: true });
  const dialog = openDialog({
    title: "Edit the side note",
    action: "Save",
    body: [field("Note", note, "It appears beside the paragraph that follows it.")],
    submit: () => editor.replace(block, blockText("note", "", {}, note.value)),
  });
  editor.unfinished.keep(dialog, { form: "note", block });
}

async function cardDialog(editor, block = null) {
  const names = await editor.names();
  const kind = select([
    { name: "exercise", title: "An exercise or a planted bug" },
    { name: "brief", title: "A design brief" },
  ]);
  const target = el("select");
  const sentence = makeFormattedField(block?.body);
  kind.onchange = () => fillSelect(target, names[`${kind.value}s`]);
  kind.value = block?.kind ?? kind.value;
  kind.onchange();
  if (block) target.value = block.argument;
  target.required = true;
  openDialog({
    title: block ? "Edit the card" : "Insert a card",
    action: block ? "Save" : "Insert",
    body: [
      field("Kind", kind),
      field("Leads to", target),
      field("Sentence", sentence, "Optional. It replaces the card's own summary."),
    ],
    submit() {
      const text = blockText(kind.value, target.value, {}, sentence.value);
      if (block) editor.replace(block, text);
      else editor.insertBlock(text);
    },
  });
}

function footnoteDialog(editor) {
  if (editor.isOutsideText || editor.blockAt())
    return editor.tell("Put the cursor into a paragraph, where the footnote's number belongs.");
  const help = "Its number appears at the cursor.";
  const labels = { title: "Insert a footnote", label: "Footnote", help };
  return ask(editor, "Footnote…", labels, (words) => {
    const label = `[^${editor.freeName("note")}]`;
    const { to } = editor.source.selection;
    editor.write(label, { from: to, to });
    editor.insertBlock(`${label}: ${escaped(words)}`);
    editor.source.select(to + label.length);
  });
}

function codeDialog(editor) {
  const help = "It is shown exactly as you enter it.";
  ask(editor, "Code…", { title: "Insert code", label: "Code", help }, (code) => {
    const fence = "`".repeat(
      Math.max(2, ...(code.match(/`+/g) ?? []).map((run) => run.length)) + 1,
    );
    editor.insertBlock(`${fence}\n${code.trimEnd()}\n${fence}`);
  });
}
