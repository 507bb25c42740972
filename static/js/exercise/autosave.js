// The code goes to the site a moment after each change, one request at a time. This browser keeps a
// copy until the site has confirmed that very text. A copy from an earlier visit is only offered,
// unless that visit ended at the login.

import { el } from "../../player/dom.js";
import { isBackFromLogin, needsLogin } from "../quiz/login.js";
import { UnsavedAnswer } from "../quiz/unsaved_answers.js";

const SETTLE_MS = 1000;
const AGAIN_MS = 4000;
const ANSWER_MS = 20000;
const OFFLINE = "The site does not answer. This browser keeps your code and sends it again.";
const REFUSED = "The site refused to save. This browser keeps your code. Reload the page.";

export class Autosave {
  constructor(form, source) {
    Object.assign(this, { form, source, timer: null, turn: Promise.resolve() });
    this.status = form.querySelector("[data-saved]");
    this.notice = form.querySelector("[data-notice]");
    this.saved = form.elements.source.defaultValue;
    this.offer();
    source.onChange(() => this.changed());
    if (this.dirty) this.changed(); // typed before this script came
    addEventListener("online", () => this.save());
    document.addEventListener("visibilitychange", () => this.save());
    addEventListener("beforeunload", (event) => {
      if (this.dirty && !(needsLogin() && this.copy.read())) event.preventDefault();
    });
  }

  get dirty() {
    return this.source.value !== this.saved;
  }

  get copy() {
    return new UnsavedAnswer(this.form.elements.user.value, location.pathname, "code");
  }

  changed() {
    this.copy.keep({ fields: this.source.value, at: Date.now() });
    this.status.textContent = "Saving…";
    this.saveIn(SETTLE_MS);
  }

  saveIn(wait_ms) {
    this.timer ??= setTimeout(() => {
      this.timer = null;
      this.save();
    }, wait_ms);
  }

  /**
   * `more`: the fields of a button. Resolves to the site's answer, or null if nothing was saved.
   */
  save(more = null) {
    this.turn = this.turn.then(() => (more || this.dirty ? this.send(more) : this.settle()));
    return this.turn;
  }

  async send(more) {
    const { elements } = this.form;
    const source = this.source.value;
    const fields = { ...Object.fromEntries(new FormData(this.form)), source, ...more };
    const answer = await post(this.form.action, fields);
    if (!answer) this.saveIn(AGAIN_MS);
    if (!answer?.base) {
      this.status.textContent = "Not saved";
      this.failed = true;
      this.notice.textContent = answer ? (answer.text ?? REFUSED) : OFFLINE;
      return null;
    }
    if (answer.text || more || this.failed) this.notice.textContent = answer.text;
    this.failed = false;
    this.saved = source;
    this.settle(more && `Saved as version ${answer.number}`);
    elements.base.value = answer.base;
    elements.user.value = answer.user;
    this.form.dispatchEvent(new Event("saved"));
    return answer;
  }

  settle(words) {
    this.copy.forget(this.saved);
    if (!this.dirty) this.status.textContent = words ?? "All saved";
    return null;
  }

  offer() {
    const held = this.copy.read();
    if (!held || held.fields === this.saved) return;
    const button = (words, onclick) =>
      el("button", { type: "button", class: "button small", onclick }, words);
    const close = () => {
      this.copy.forget(held.fields);
      box.remove();
    };
    const use = () => {
      close();
      this.source.value = held.fields;
    };
    if (isBackFromLogin) {
      this.source.value = held.fields;
      return;
    }
    const box = el(
      "p",
      { class: "message warning", role: "alert" },
      `This browser has code from ${new Date(held.at).toLocaleString()} that was not saved. `,
      button("Use this code", use),
      button("Discard it", close),
    );
    this.notice.before(box);
  }
}

/** What the site says, or null where it is worth asking again. */
async function post(url, fields) {
  try {
    const reply = await fetch(url, {
      method: "POST",
      body: new URLSearchParams(fields),
      headers: { "X-Requested-With": "fetch" },
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    return reply.status >= 500 || reply.status === 429 ? null : reply.json().catch(() => ({}));
  } catch {
    return null;
  }
}
