// @ts-check
// The lesson as students will get it, with what imports have left out in its place. A tick puts that
// into the text at once (lessons/authoring/import_review.py).
import { button, el } from "../../player/dom.js";
import { openDialog } from "./dialog.js";

/** @import { Editor } from "./slides/types.js" */
/** @typedef {{part?: string, kind?: string, title?: string}} Part A section or a slide. */
/** @typedef {{html: string, id?: string, reason?: string, instead?: string} & Part} Row */
/**
 * @typedef {object} Answer
 * @property {string} source
 * @property {string} toggled
 * @property {Record<string, boolean>} ticked
 * @property {Row[] | null} rows
 */

const HELP =
  "Students get this text, except for the marked parts. Tick a part to bring it back, or untick " +
  "a section or a slide to leave it out. Publishing deletes the parts that stay unticked.";
const RETRY_MS = 3000;
const opener = Object.assign(button("Review the import"), { hidden: true });

/** @param {Editor} editor */
export function addImportReview(editor) {
  opener.hidden = !editor.page.imports;
  opener.onclick = () => reviewImports(editor);
  editor.form.querySelector("[data-settings]")?.before(opener);
}

/**
 * After a file was imported. The review opens by itself only if something was left out.
 * @param {Editor} editor @param {number} omitted
 */
export async function offerReview(editor, omitted) {
  opener.hidden = false;
  if (omitted) await reviewImports(editor);
}

/**
 * Resolves when the review has closed.
 * @param {Editor} editor
 */
export async function reviewImports(editor) {
  opener.hidden = false;
  const { dialog } = new ImportReview(editor);
  await new Promise((closed) => dialog.element.addEventListener("close", closed));
}

/**
 * Checks what a paste has added to the text `before`, if the site has not converted it.
 * @param {Editor} editor @param {string} before
 * @param {string} undone the id of the import that this paste replaces
 * @returns {Promise<void>}
 */
export async function screenPaste(editor, before, undone = "") {
  const value = String(editor.value);
  const [lines, old] = [value.split("\n"), before.split("\n")];
  const first = lines.findIndex((line, n) => line !== old[n]);
  const last = lines.findLastIndex((line, n) => line !== old[n + old.length - lines.length]);
  if (first < 0) return;
  const fields = { rows: [first, Math.max(first, last)], undone };
  const answer = await editor.ask("paste", fields).catch((/** @type {Error} */ error) => error);
  if (answer instanceof Error) {
    if (!("status" in answer)) setTimeout(() => screenPaste(editor, before, undone), RETRY_MS);
  } else if (answer.omitted && value !== editor.value) await screenPaste(editor, before);
  else if (answer.omitted) {
    editor.rewrite(answer.source, first);
    await reviewImports(editor);
  }
}

/** @param {string} html which the site has sanitised */
function drawText(html, kind = "") {
  const text = el("div", { class: `sheet-text ${kind}` });
  text.innerHTML = html;
  for (const link of text.querySelectorAll("a")) link.replaceWith(...link.childNodes);
  for (const picture of text.querySelectorAll("img")) picture.loading = "lazy";
  return text;
}

class ImportReview {
  /** @type {Map<string, HTMLInputElement>} */
  ticks = new Map();
  text = el("div", { class: "import-text" });
  summary = el("p", { class: "import-summary", role: "status" }, "Loading…");

  /** @param {Editor} editor */
  constructor(editor) {
    this.editor = editor;
    const body = [el("p", { class: "editor-hint" }, HELP), this.text];
    const submit = () => this.pending;
    this.dialog = openDialog({ title: "Review the import", action: "Done", body, submit });
    this.dialog.element.classList.add("import-review");
    const next = button("Next part", () => this.focusNext(), "academy-button");
    this.dialog.cancel.replaceWith(this.summary, next);
    this.dialog.element.addEventListener("close", () => editor.source.focus());
    this.pending = this.update().then(() => this.focusNext());
  }

  /** One request at a time, because each starts from the text that the last one made. */
  async update(id = "", box = this.ticks.get(id)) {
    const { editor } = this;
    const drawn = this.ticks.size ? { drawn: [...this.ticks.keys()].join(" ") } : {};
    try {
      /** @type {Answer} */
      const answer = await editor.ask("imports", { toggled: id, ...drawn });
      const { source, toggled, ticked, rows } = answer;
      if (toggled) editor.rewrite(source, 0);
      if (rows) this.draw(rows, ticked, toggled);
      const tick = this.ticks.get(toggled);
      if (tick) tick.checked = ticked[toggled];
      const out = Object.values(ticked).filter((isBack) => !isBack).length;
      const count = `${out} of ${this.ticks.size} left out`;
      this.summary.textContent = this.ticks.size ? count : "Nothing is left out";
    } catch (error) {
      if (box) box.checked = !box.checked;
      this.dialog.say(/** @type {Error} */ (error).message);
    }
  }

  /** @param {Row[]} rows @param {Answer["ticked"]} ticked @param {string} focused */
  draw(rows, ticked, focused) {
    this.ticks.clear();
    const parts = rows.flatMap((row) =>
      row.id ? this.drawOmission(row, ticked) : [...this.drawTick(row), drawText(row.html)],
    );
    this.text.replaceChildren(...parts);
    this.ticks.get(focused)?.focus();
  }

  /** @param {Part} row */
  drawTick({ part, kind, title }) {
    if (!part) return [];
    const box = el("input", { type: "checkbox", checked: true });
    box.addEventListener("change", () => {
      this.pending = this.pending.then(() => this.update(part, box));
    });
    const name = el("span", { class: "visually-hidden" }, title ? `: ${title}` : "");
    return [el("label", { class: "import-keep" }, box, `Keep this ${kind}`, name)];
  }

  /** @param {Row} row @param {Answer["ticked"]} ticked */
  drawOmission({ id = "", reason, html, instead }, ticked) {
    const content = Object.assign(drawText(html), { id: `omission-${id}` });
    const tick = el("input", {
      type: "checkbox",
      checked: ticked[id],
      "aria-describedby": content.id,
      onchange: () => {
        this.pending = this.pending.then(() => this.update(id));
      },
    });
    this.ticks.set(id, tick);
    const words = el("span", {}, el("b", {}, "Show to students"), " ", el("small", {}, reason));
    const omission = el("div", { class: "import-omission" }, el("label", {}, tick, words), content);
    return el(
      "div",
      { class: "import-part" },
      instead && drawText(instead, "import-instead"),
      omission,
    );
  }

  focusNext() {
    const ticks = [...this.ticks.values()];
    this.current = ((this.current ?? -1) + 1) % Math.max(1, ticks.length);
    ticks[this.current]?.focus({ preventScroll: true });
    ticks[this.current]?.scrollIntoView({ block: "center" });
  }
}
