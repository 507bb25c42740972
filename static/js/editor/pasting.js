// Pasting, dropping and importing. The site converts a document (lessons/pasting); this module
// decides whether what arrived is one, and puts the result into the text.
import { button, el } from "../../player/dom.js";
import { field, openDialog, progressLine } from "./dialog.js";
import { chooseFiles } from "./file_choice.js";
import { followLines } from "./findings.js";
import { offerReview, reviewImports, screenPaste } from "./import_review.js";
import { attachmentDialog, fileInput, holdsProse, pictureDialog } from "./media_tools.js";
import { OWN_TYPE } from "./page/clipboard.js";
import { writeLink } from "./page/parts.js";
import { readCode, writeCode } from "./pasted_code.js";
import { slidesDialog } from "./slides/tools.js";

const MARKUP = /^(#{1,6} |:{3,}|:[a-z_]+:|```|---$|\||\s*[-*] \S|!\[)|\]\(|\*\*\w/m;
const STRUCTURE =
  "h1, h2, h3, h4, p, li, table, a[href], b, strong, i, em, u, s, del, img, math, sub, sup";
const FORMULA = /\\\(.+\\\)|\\\[[^\]]+\\\]/;
const DOCUMENTS = ".docx,.html,.htm,.txt,.md,.markdown,.mdx,.qmd,.rmd,.ipynb,.zip";
const LESSON_HEAD = /^---\n(\w+:.*\n)(.*\n)*?---\n+(# .*\n)?/;
const CELL = /(?:"((?:[^"]|"")*\n(?:[^"]|"")*)"|([^\t\n]*))(\t|\n)/g;
const RTF_PICTURE = /\\(png|jpeg)blip(?:\\\w+-?\d* ?|\{[^{}]*\}|\s)*([\da-f\s]{64,})\}/gi;

export function addPasting(editor) {
  editor.addEntry({
    group: "Pictures and files",
    title: "Document or notes…",
    help: "Imports Word, Markdown or a notebook. You can also paste.",
    run: () => documentDialog(editor),
  });
  const on = (type, takes) =>
    editor.source.element.addEventListener(
      type,
      (event) => {
        if (!takes(event)) return;
        event.preventDefault();
        event.stopPropagation();
      },
      { capture: true },
    );
  on("paste", ({ clipboardData, target }) => {
    if (!editor.surface) {
      const [before, isProse] = [editor.value, inProse(editor)];
      if (pasted(editor, clipboardData)) return true;
      if (isProse) setTimeout(() => screenPaste(editor, before)); // once Ace has inserted it
      return false;
    }
    if (target.closest?.("input, textarea") || clipboardData.types.includes(OWN_TYPE)) return false;
    return !editor.surface.manuscript || pasteOnPage(editor, clipboardData);
  });
  for (const type of ["dragenter", "dragover"])
    on(type, ({ dataTransfer }) => dataTransfer.types.includes("Files"));
  on("drop", (event) => {
    if (!event.dataTransfer.files.length) return false;
    editor.source.pointAt(event);
    return takeFiles(editor, [...event.dataTransfer.files]);
  });
}

function pasteOnPage(editor, clipboard) {
  const { surface } = editor;
  const plain = clipboard.getData("text/plain").replace(/\r\n?/g, "\n");
  if (surface.tiptap.isActive("codeBlock")) return false;
  if (surface.tiptap.isActive("table") && /[\t\n]/.test(plain)) {
    const isRange = plain.includes("\t") || /<table/i.test(clipboard.getData("text/html"));
    return isRange ? pasteCells(surface, plain) : pasteLinesInCell(surface, plain);
  }
  if (editor.selected && /^https?:\/\/\S+$/.test(plain)) writeLink(surface.view, "", plain);
  else if (pasted(editor, clipboard)) return true;
  else if (plain.trim().includes("\n")) insertLines(editor, plain);
  else insertText(editor, plain);
  return true;
}

/** They could be a script or a configuration that `readCode` has not recognised. */
function insertLines(editor, plain) {
  insertText(editor, plain);
  const pasteAgain = () => insertMarkdown(editor, writeCode(plain), plain);
  offerOtherPaste(editor, "Pasted as Markdown. ", "Paste it as code instead", pasteAgain);
}

function insertText(editor, plain) {
  if (editor.surface && (MARKUP.test(plain) || /\n|`.+`|\$.+\$/.test(plain.trim()))) {
    const before = editor.value;
    insertMarkdown(editor, plain.replace(LESSON_HEAD, "").trimEnd(), plain);
    screenPaste(editor, before);
  } else insertPlain(editor, plain);
}

const breakLines = (text) =>
  text
    .split("\n")
    .flatMap((line) => [el("br"), line])
    .slice(1);

function pasteLinesInCell({ view }, plain) {
  return view.pasteHTML(el("span", {}, ...breakLines(plain.trimEnd())).outerHTML);
}

/** From the cursor's cell on, and the table grows. Spreadsheets quote a cell of several lines. */
function pasteCells({ view }, plain) {
  const rows = [el("tr")];
  for (const [, quoted, bare, end] of `${plain.trimEnd()}\n`.matchAll(CELL)) {
    rows.at(-1).append(el("td", {}, ...breakLines(quoted?.replaceAll('""', '"') ?? bare)));
    if (end === "\n") rows.push(el("tr"));
  }
  return view.pasteHTML(el("table", {}, ...rows.slice(0, -1)).outerHTML);
}

function insertCode(editor, code, plain) {
  insertMarkdown(editor, code, plain);
  const pasteAgain = () => insertText(editor, plain);
  offerOtherPaste(editor, "Pasted as code. ", "Paste it as text instead", pasteAgain);
  return true;
}

/** The notice goes with its button, or it would seem to be about a later paste. */
function offerOtherPaste(editor, words, label, pasteAgain) {
  const notice = el("span", {}, words, offerUndo(editor, label, pasteAgain));
  editor.tell(notice);
  editor.source.onChange(() => notice.isConnected && !notice.children.length && editor.tell());
}

/** A button that takes back the last step, and then pastes in another way. */
function offerUndo(editor, label, pasteAgain) {
  const undo = button(label, () => {
    editor.source.undo();
    pasteAgain();
    editor.tell();
  });
  // After any further step, Undo would take back that one.
  const steps = editor.surface?.history.past.at(-1);
  editor.source.onChange(
    () => (steps && steps === editor.surface?.history.past.at(-1)) || undo.remove(),
  );
  return undo;
}

function insertPlain(editor, plain, undone = "") {
  const { surface, value } = editor;
  if (surface) {
    surface.makeWayForText();
    surface.view.pasteText(plain);
    editor.focus();
  } else editor.write(plain);
  screenPaste(editor, value, undone);
}

/** Gives the offset at which paragraphs begin, and null for words within a sentence. */
function insertMarkdown(editor, text, plain) {
  if (!text) return null;
  if (/\n|^(#|!\[|[-*] |\d+\. |> |\$\$)/.test(text)) return editor.writeParagraphs(text);
  editor.write(/^ */.exec(plain)[0] + text.trim() + / *$/.exec(plain)[0]);
  return null;
}

/** Gives whether it is taken care of. Markdown and single lines are pasted as they are. */
function pasted(editor, clipboard) {
  const [plain, html] = [clipboard.getData("text/plain"), clipboard.getData("text/html")];
  const page = new DOMParser().parseFromString(html, "text/html");
  // Word also offers its text as a picture, and a browser offers a picture also as HTML
  if (clipboard.files.length && !page.body.textContent.trim())
    return takeFiles(editor, [...clipboard.files]);
  if (!editor.surface && !inProse(editor)) return false;
  const code = readCode(clipboard);
  if (code && (editor.surface || code.includes("\n"))) return insertCode(editor, code, plain);
  if (page.querySelector(STRUCTURE) && !showsMarkdown(page, plain)) {
    embedPictures(page, clipboard.getData("text/rtf"));
    return convert(editor, new File([page.documentElement.outerHTML], "clipboard.html"), plain);
  }
  const needsConverting = plain.trim().includes("\n") || FORMULA.test(plain);
  const isDocument = needsConverting && !MARKUP.test(plain) && !/^ {2}/m.test(plain);
  return isDocument && convert(editor, new File([plain], "clipboard.txt"), plain);
}

/** A comment in a listing looks like a heading, but it does not make the whole page Markdown. */
function showsMarkdown(page, plain) {
  const listings = page.querySelectorAll("pre, code, [style*=Courier], [style*=Consolas]");
  const code = [...listings].map((one) => one.textContent).join("\n");
  return (plain.match(/^(#{1,6} |:{3,}).*/gm) ?? []).some((line) => !code.includes(line.trim()));
}

function inProse(editor) {
  const { lines, row } = editor;
  const inCode = lines.slice(0, row).filter((line) => /^(```|~~~)/.test(line)).length % 2;
  const block = editor.blockAt();
  return !editor.inMatter && !inCode && (!block || holdsProse(block, row));
}

/** Word's HTML points at temporary files, but its RTF has the same pictures in the same order. */
function embedPictures(page, rtf) {
  const pictures = [...page.querySelectorAll("img[src^='file:']")];
  const found = [...rtf.matchAll(RTF_PICTURE)];
  if (pictures.length !== found.length) return;
  for (const [at, { 1: type, 2: digits, index }] of found.entries()) {
    const pairs = digits.replace(/\s/g, "").match(/../g);
    const bytes = pairs.map((pair) => String.fromCharCode(Number.parseInt(pair, 16))).join("");
    pictures[at].src = `data:image/${type};base64,${btoa(bytes)}${cropOf(rtf, index)}`;
  }
}

/** The RTF has the whole picture, and says before it how much of each side Word hides. */
function cropOf(rtf, index) {
  const settings = rtf.slice(rtf.lastIndexOf("\\pict", index), index);
  const read = (name) => Number(new RegExp(`\\\\pic${name}(-?\\d+)`).exec(settings)?.[1] ?? 0);
  const sides = { l: "wgoal", t: "hgoal", r: "wgoal", b: "hgoal" };
  const shares = Object.entries(sides).map(([side, size]) => read(`crop${side}`) / read(size) || 0);
  return shares.some(Boolean) ? `#crop=${shares}` : "";
}

/** Converts the paragraph that begins at this row, as if it were pasted again. */
export function convertLines(editor, row) {
  const { lines } = editor;
  let last = row;
  while (lines[last + 1]?.trim() && !lines[last + 1].startsWith(":::")) last++;
  const plain = lines.slice(row, last + 1).join("\n");
  if (editor.surface) editor.surface.selectWordsOfBlock();
  else editor.source.select(editor.offsetOf(row), editor.endOf(last));
  return convert(editor, new File([plain], "clipboard.txt"), plain);
}

async function convert(editor, file, plain) {
  const working = new AbortController();
  const stop = button("Cancel", () => working.abort());
  const progress = progressLine();
  editor.tell(progress.element, stop);
  try {
    const answer = await editor.upload(
      editor.page.documentUrl,
      file,
      { lesson: editor.page.number },
      working.signal,
      progress.show,
    );
    const from = insertMarkdown(editor, answer.text, plain);
    const pastePlain = () => insertPlain(editor, plain, answer.id);
    // The plain text may have the words that were white on white, and nothing marks them there.
    const label = "Use the plain text instead";
    const undo = answer.has_hidden_text ? "" : offerUndo(editor, label, pastePlain);
    if (from === null && !answer.remarks.length) editor.tell();
    else editor.tell("Pasted with its formatting. ", undo, listRemarks(editor, answer, from));
    if (answer.omitted) reviewImports(editor);
  } catch (error) {
    if (working.signal.aborted) return editor.tell();
    insertPlain(editor, plain);
    editor.tell(`Pasted as plain text. ${error.message}`);
  }
  return undefined;
}

/** Each remark leads to its places in the text, which was inserted at the offset `from`. */
function listRemarks(editor, { report = [] }, from) {
  const { value } = editor;
  const above = from === null ? editor.row : value.slice(0, from).split("\n").length - 1;
  const lead = ({ line, label }) => {
    if (!line) return [" ", el("i", {}, label)];
    const find = () => followLines([{ line: above + line }], value, editor.value)[0];
    return [" ", button(label, () => editor.source.goTo(find()?.line ?? above + line))];
  };
  return el(
    "ul",
    {},
    ...report.map(({ text, places }) => el("li", {}, text, ...places.flatMap(lead))),
  );
}

/** One dialog after the other. */
async function takeFiles(editor, files) {
  for (const file of files) {
    const open = file.type.startsWith("image/")
      ? pictureDialog
      : /\.(docx?|md|markdown|mdx|qmd|rmd)$/i.test(file.name)
        ? documentDialog
        : /\.pdf$/i.test(file.name)
          ? slidesDialog
          : attachmentDialog;
    const { element } = open(editor, file);
    await new Promise((closed) => element.addEventListener("close", closed));
  }
}

function documentDialog(editor, file = null) {
  const input = fileInput(file, { accept: DOCUMENTS });
  const help =
    "Headings, lists, tables, links, emphasis, footnotes and pictures are kept. " +
    "In Google Docs, choose File, Download, Microsoft Word.";
  let choice = null;
  const dialog = openDialog({
    title: "Import a document",
    action: "Import",
    body: [field("File", input, help)],
    async submit(_, signal, onProgress) {
      const [chosen] = input.files;
      const url = editor.page.documentUrl;
      const send = (fields) => editor.upload(url, chosen, fields, signal, onProgress);
      choice = await chooseFiles(chosen, send, choice?.chosen);
      if (choice === null) return false;
      const answer = await send({ ...choice, lesson: editor.page.number });
      const from = editor.insertBlock(answer.text);
      editor.tell(`${chosen.name} is imported.`, listRemarks(editor, answer, from));
      dialog.element.addEventListener("close", () => offerReview(editor, answer.omitted));
      return true;
    },
  });
  return dialog;
}
