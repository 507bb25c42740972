// The drafts of the editor's dialogs. What is typed into one survives Escape and a closed tab, and
// is listed above the text until it is inserted or discarded.
//
// A draft's content is {title, entry, form, block, value, text}. `entry` (of the insert menu) or
// `form` (for a kind of block) opens its dialog again, `block` is what it edits or adds to, `value`
// is the dialog's own state, and `text` is that state for people to read.
import { button, el } from "../../player/dom.js";
import { Draft, heldCopies } from "../drafts/draft.js";
import { page } from "../drafts/session.js";
import { draftStatus } from "../drafts/status.js";
import { field, openDialog } from "./dialog.js";
import { plainWords, unmaskLinks } from "./markup.js";

const EXCERPT_MAX = 60;
const OUTDATED =
  "The saved text has changed since you began the form. Saving the form replaces " +
  "those changes. To begin with the present text, discard the form and open it again.";

const slug = (words) => (words.match(/[a-z0-9]+/gi) ?? []).join("-").slice(0, 40);
/** A note has no name, and the guides of a lab share one, so their words tell them apart. */
const nameOf = ({ kind, options, argument, body }) =>
  (kind === "lab" && options.name) ||
  (kind === "guide" && `${argument}-${slug(options.title ?? "")}`) ||
  argument ||
  slug(body);
const textOf = (content) => (content ? JSON.parse(content).text.replace(/.+/g, plainWords) : "");

/** The state of a dialog that has nothing but its fields. */
function fieldsOf({ form }) {
  // A choice may add fields.
  const fields = () => [...form.querySelectorAll("input, select, textarea, formatted-field")];
  const read = () => fields().map(({ value }) => value);
  const write = (values) => {
    for (let n = 0; n < fields().length; n++) {
      const one = fields()[n];
      one.value = unmaskLinks(values[n] ?? one.value, one.value);
      one.dispatchEvent(new Event(one.matches("select") ? "change" : "input"));
    }
  };
  return { read, write, describe: () => read().join("\n") };
}

export class UnfinishedForms {
  drafts = new Map();

  constructor(editor) {
    this.editor = editor;
    this.list = el("div", { class: "draft-notice", role: "group" });
    this.list.ariaLabel = "Unfinished forms";
    editor.notice.before(this.list);
    for (const stored of page.drafts) this.draftOf(stored);
    for (const { key } of heldCopies()) if (key.startsWith(`${page.key}:`)) this.draftOf({ key });
  }

  draftOf(stored) {
    if (!this.drafts.has(stored.key)) {
      const draft = new Draft(stored);
      this.drafts.set(stored.key, draft);
      draft.addEventListener("state", () => this.drawList());
      draft.recover();
    }
    return this.drafts.get(stored.key);
  }

  /**
   * Saves this open dialog from now on, and fills it with its draft if it has one. `state` is
   * {read(), write(value), describe()}. The dialog gets the property `draft`.
   */
  keep(dialog, { entry, form, block = null }, state = fieldsOf(dialog)) {
    const key = `${page.key}:${entry ?? form}:${block ? nameOf(block) : ""}`.slice(0, 200);
    const draft = this.draftOf({ key });
    const title = dialog.form.querySelector("h2").textContent;
    const untouched = JSON.stringify(state.read());
    const outdated = el("p", { class: "draft-notice" });
    let edited = block && { kind: block.kind, name: nameOf(block), text: form && block.text };
    let isFinished = false;

    const save = () => {
      if (isFinished) return;
      const value = state.read();
      const content = { title, entry, form, block: edited, value, text: state.describe() };
      draft.update(JSON.stringify(value) === untouched ? "" : JSON.stringify(content));
    };
    const fill = () => {
      const kept = draft.content && JSON.parse(draft.content);
      state.write(kept ? kept.value : JSON.parse(untouched));
      edited = kept.block ?? edited;
      outdated.textContent = edited?.text && edited.text !== block.text ? OUTDATED : "";
    };
    const finish = () => {
      isFinished = true;
      if (draft.theirs)
        draft.resolveConflict(false); // the other page's draft is still unfinished
      else draft.update("");
    };
    const discard = () => {
      finish();
      dialog.close();
    };

    const { signal } = dialog;
    const savedWords = () => (draft.content ? "Draft saved" : "");
    const { status, notice } = draftStatus(draft, { savedWords, textOf, signal });
    const discardButton = button("Discard", discard, "academy-button");
    const drawButtons = () => {
      discardButton.hidden = !draft.content;
      dialog.cancel.textContent = draft.content ? "Finish later" : "Cancel";
    };
    dialog.cancel.before(status, discardButton);
    dialog.form.querySelector(".editor-fields").prepend(notice, outdated);
    draft.addEventListener("state", drawButtons, { signal });
    draft.addEventListener("replaced", fill, { signal });
    // focusin: another dialog, such as that for a picture, has written into this one
    for (const type of ["input", "change", "click", "focusin"])
      dialog.element.addEventListener(type, save);
    dialog.element.addEventListener("accepted", finish);
    if (draft.content) fill();
    drawButtons();
    return Object.assign(dialog, { draft });
  }

  /** Whether the form of this entry has a draft. */
  hasBegun(entry) {
    const draft = this.drafts.get(`${page.key}:${entry}:`);
    return Boolean(draft?.content || draft?.offers.length);
  }

  async flush() {
    for (const draft of this.drafts.values()) {
      await draft.running; // which may carry older content
      await draft.flush();
    }
  }

  drawList() {
    const line = (draft) => {
      const content = draft.content || draft.offers[0].fields;
      const { title, text } = JSON.parse(content);
      const words = plainWords(text.trim().split("\n")[0]);
      const excerpt = words.length > EXCERPT_MAX ? `${words.slice(0, EXCERPT_MAX)}…` : words;
      return el(
        "p",
        {},
        el("b", {}, `Unfinished: ${title}`),
        excerpt && ` “${excerpt}”`,
        draft.failure && " (not saved)",
        button("Continue", () => this.reopen(draft, JSON.parse(content)), "draft-link"),
      );
    };
    const begun = [...this.drafts.values()].filter((one) => one.content || one.offers[0]?.fields);
    this.list.replaceChildren(...begun.map(line));
  }

  reopen(draft, { title, entry, form, block, text }) {
    const { editor } = this;
    const isIt = (one) => one.kind === block.kind && nameOf(one) === block.name;
    const found = block && editor.blocks().find(isIt);
    if (block && !found) return showOrphan(draft, title, text);
    if (found) editor.source?.goTo(found.first + 1);
    return entry ? editor.runEntry(entry) : editor.forms.get(form)(found);
  }
}

function showOrphan(draft, title, text) {
  const typed = el("textarea", { rows: 10, readonly: true }, text);
  const help = "This form belongs to a block that the lesson no longer has. Copy what you need.";
  const submit = () => {
    while (draft.offers.length) draft.resolveOffer(false);
    draft.update("");
  };
  openDialog({ title, action: "Discard", body: [field("Your text", typed, help)], submit });
}
