// @ts-check
// One question on an attempt's page: its answer, what the site has of it, and what the student is
// told about that.
//
// A copy of the answer stays in this browser until the site has confirmed that very answer. A copy
// that is found on loading is offered to the student. It is used automatically only in the tab in
// which it was typed, as after a reload or a login, and if no other page has saved an answer since.

import { isForInputMethod, setText } from "../../player/dom.js";
import { LocalCopy } from "../local_copy.js";
import { describeOutage } from "../outage.js";

/** @import { Answers } from "./answers.js" */

/**
 * What the site has of an answer. A conflict also has `html` and `stored`.
 * @typedef {object} Stored
 * @property {number} status
 * @property {string} rev
 * @property {boolean} [answered]
 * @property {boolean} [unreadable]
 * @property {string} [heard]
 * @property {string} [html]
 * @property {string} [stored]
 */

export class Question {
  /**
   * `answers` saves it. `served`: the form's data as the site rendered it.
   * @param {HTMLElement} article @param {Answers} answers @param {FormData} served
   */
  constructor(article, answers, served) {
    const { user, attempt } = answers.form.dataset;
    this.article = article;
    this.answers = answers;
    this.slot = /** @type {string} */ (article.dataset.slot);
    this.answer = /** @type {HTMLElement} */ (article.querySelector("[data-answer]"));
    this.rev = /** @type {HTMLInputElement} */ (article.querySelector("[data-rev]"));
    this.checked = /** @type {HTMLElement} */ (article.querySelector(".checked")); // in practice
    this.reading = /** @type {HTMLElement} */ (article.querySelector("[data-reading]"));
    this.said = /** @type {HTMLElement} */ (article.querySelector("[data-question-said]"));
    this.unsaved = new LocalCopy(user, attempt, this.slot);
    /** @type {string | null} */
    this.saved = this.fields(served); // what the site has; null while a save is unconfirmed
    this.seen = this.saved; // at the last change
    this.isInConflict = false;
    article.addEventListener("input", () => this.changed());
    article.addEventListener("change", () => this.changed());
    article.addEventListener("quiz:stored", (event) =>
      this.replace(/** @type {CustomEvent} */ (event).detail),
    );
    article.addEventListener("quiz:played", () => {
      article.toggleAttribute("data-answered", true);
      answers.showCount();
    });
    article.addEventListener("keydown", (event) => {
      if (
        event.key !== "Enter" ||
        isForInputMethod(event) ||
        !(/** @type {HTMLInputElement} */ (event.target).matches("input"))
      )
        return;
      if (/** @type {HTMLInputElement} */ (event.target).type === "file") return;
      event.preventDefault();
      answers.flush();
      /** @type {HTMLElement | null} */ (article.querySelector("[name=check]"))?.click();
    });
    article.addEventListener("click", ({ target }) => {
      /** @type {HTMLElement | null} */
      const again = /** @type {HTMLElement} */ (target).closest("[data-again]");
      if (again) this.tryAgain(/** @type {string} */ (again.dataset.again));
    });
  }

  /**
   * The answer's fields as the form would send them, one string.
   * @param {FormData} [data]
   */
  fields(data = new FormData(this.answers.form)) {
    const own = [...data].filter(
      ([name]) => name.startsWith(`q${this.slot}-`) && name !== this.rev.name,
    );
    return new URLSearchParams(/** @type {string[][]} */ (own)).toString();
  }

  get dirty() {
    return this.fields() !== this.saved;
  }

  changed() {
    const fields = this.fields();
    if (fields === this.seen) return;
    this.unsaved.forget(this.seen);
    this.seen = fields;
    this.isInConflict = false;
    document.querySelector(".sure")?.remove(); // it asked about the answers as they were
    this.keepCopy();
    this.answers.changed();
  }

  keepCopy() {
    this.reading.toggleAttribute("data-outdated", this.dirty);
    const tab = this.answers.tab.id;
    if (this.dirty)
      this.unsaved.keep({ fields: this.seen, rev: this.rev.value, tab, at: Date.now() });
    else this.unsaved.forget(this.saved);
  }

  /** The fields that go into a request. Until its reply comes, the site may have them or not. */
  takeFields() {
    this.saved = null;
    this.seen = this.fields();
    return this.seen;
  }

  /** @param {string} fields @param {Stored} stored */
  confirm(fields, stored) {
    this.saved = fields;
    this.showStored(stored);
    this.say("");
    this.keepCopy();
  }

  /** @param {Stored} stored */
  showStored({ rev, answered = false, unreadable = false, heard = "" }) {
    this.rev.value = rev;
    this.answers.remember();
    this.article.toggleAttribute("data-answered", answered);
    this.reading.classList.toggle("unread", unreadable);
    setText(this.reading, heard);
  }

  /**
   * Another page saved something else: the student chooses.
   * @param {Stored} found
   */
  clash(found) {
    this.isInConflict = true;
    this.saved = null;
    const settle = () => {
      this.isInConflict = false;
      this.say("");
    };
    const mine = button("Keep my answer", () => {
      this.rev.value = found.rev;
      settle();
      this.answers.changed(0);
    });
    const theirs = button("Use the saved answer", () => {
      settle();
      this.replace(found);
    });
    const stored = Object.assign(document.createElement("div"), { className: "theirs" });
    // a piece of this site's own page, without fields that are sent
    stored.innerHTML = `<p><b>Saved answer:</b></p>${found.stored}`;
    for (const field of stored.querySelectorAll("[name]")) field.removeAttribute("name");
    this.say("A different answer was saved in another tab or window. ", mine, theirs, stored);
    mine.focus();
  }

  /** @param {Stored} found */
  replace(found) {
    this.answer.innerHTML = /** @type {string} */ (found.html); // a piece of this site's own page
    this.saved = this.seen = this.fields();
    this.unsaved.forget();
    this.showStored(found);
    this.keepCopy();
    this.answer.dispatchEvent(new CustomEvent("quiz:replaced", { bubbles: true }));
    this.answers.tell();
  }

  /**
   * After an answer was checked. `url`: where a variant is dealt, "" to answer the same again.
   * @param {string} url
   */
  async tryAgain(url) {
    if (url) {
      await this.answers.flush();
      const reply = await this.answers.post(url, new URLSearchParams());
      const found = await reply?.json().catch(() => null);
      if (!reply?.ok || !found) {
        /** @type {HTMLElement} */ (this.checked.querySelector(".check-again")).append(
          ` ${found?.text ?? `${describeOutage()}. Try again in a moment.`}`,
        );
        return;
      }
      /** @type {HTMLElement} */ (this.article.querySelector("[data-prompt]")).innerHTML =
        found.prompt; // sanitised by the site
      this.replace(found);
    }
    this.checked.replaceChildren();
    /** @type {HTMLElement | null} */ (
      this.answer.querySelector("input, select, button:not([hidden])")
    )?.focus();
  }

  /** What this browser held back from an earlier visit. */
  offer() {
    const held = this.unsaved.read();
    if (!held) return;
    const { tab } = this.answers;
    const canResume = tab.canResume(held, { rev: this.rev.value, event: this.rev.dataset.event });
    if (held.fields === this.saved) {
      if (!canResume || !tab.follows.length) return this.unsaved.forget();
      this.saved = null; // a save of something else may still be on its way
      return this.answers.changed();
    }
    const take = () => {
      fill(this.answer, new URLSearchParams(held.fields));
      this.say("");
      this.changed();
    };
    if (canResume && this.fields() === this.saved) return take(); // unless it was edited already
    const when = new Date(held.at).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" });
    const use = button("Use this answer", take);
    const drop = button("Discard it", () => {
      this.unsaved.forget();
      this.say("");
    });
    this.say(
      `This browser has an answer from ${when} that the site has not confirmed. `,
      use,
      drop,
    );
  }

  /** @param {string} words @param {...HTMLElement} buttons */
  say(words, ...buttons) {
    this.said.replaceChildren(words, ...buttons);
  }
}

/** @param {string} words @param {() => void} act */
function button(words, act) {
  const made = Object.assign(document.createElement("button"), {
    type: "button",
    className: "button small",
    textContent: words,
  });
  made.addEventListener("click", act);
  return made;
}

/**
 * Puts values into the fields of an answer.
 * @param {HTMLElement} answer @param {URLSearchParams} values
 */
function fill(answer, values) {
  for (const field of /** @type {NodeListOf<HTMLInputElement>} */ (
    answer.querySelectorAll("[name]")
  )) {
    const given = values.getAll(field.name);
    if (field.type === "radio" || field.type === "checkbox")
      field.checked = given.includes(field.value);
    else field.value = given[0] ?? "";
  }
  answer.dispatchEvent(new CustomEvent("quiz:filled", { bubbles: true }));
}
