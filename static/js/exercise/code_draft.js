// The autosave of an exercise's code. This browser keeps a copy until the site has confirmed that
// very text. A copy from an earlier visit is only offered, unless that visit ended at the login.

import { el, setText } from "../../player/dom.js";
import { Autosave, postForJson, SaveOrder } from "../autosave.js";
import { LocalCopy } from "../local_copy.js";
import { isBackFromLogin, needsLogin } from "../login.js";
import { describeOutage } from "../outage.js";
import { resendUntilReply } from "../resend.js";

const TIMING = { delay_ms: 1000, retry_ms: [4000] };
const ANSWER_MS = 20000;
const KEPT = "This browser keeps your code and sends it again.";
const REFUSED = "The site refused to save. This browser keeps your code. Reload the page.";

export class CodeDraft extends Autosave {
  constructor(form, source) {
    super(TIMING);
    Object.assign(this, { form, source, presses: [], order: new SaveOrder() });
    this.status = form.querySelector("[data-saved]");
    this.notice = form.querySelector("[data-notice]");
    this.saved = form.elements.source.defaultValue;
    this.unsaved = null; // the code of the failed save that the notice is about
    this.offer();
    source.onChange(() => this.changed());
    if (this.dirty) this.changed(); // typed before this script came
  }

  get dirty() {
    return this.source.value !== this.saved || this.presses.length > 0;
  }

  get atRisk() {
    return this.dirty && !(needsLogin() && this.copy.read());
  }

  get copy() {
    return new LocalCopy(this.form.elements.user.value, location.pathname, "code");
  }

  changed() {
    this.copy.keep({ fields: this.source.value, at: Date.now() });
    setText(this.status, "Saving…");
    if (!this.timer) this.schedule(); // also saves while the student keeps typing
  }

  flush() {
    if (!this.dirty && !this.running) this.settle(); // a change may have been undone
    return super.flush();
  }

  /** Saves with the fields of a button. Resolves to the site's answer, or null if that failed. */
  press(fields) {
    return new Promise((resolve) => {
      this.presses.push({ fields, resolve });
      this.flush();
    });
  }

  async send() {
    const press = this.presses.shift();
    const answer = await this.request(press?.fields);
    press?.resolve(answer);
    return this.presses.length > 0 || (answer !== null && !this.timer);
  }

  async request(more) {
    const { elements } = this.form;
    const source = this.source.value;
    const fields = { ...Object.fromEntries(new FormData(this.form)), source, ...more };
    const [body, headers] = [new URLSearchParams(fields), this.order.next()];
    const send = (signal) => postForJson(this.form.action, body, { headers, signal });
    // A copy of a button's request would run the code twice.
    const reply = await (more ? send(AbortSignal.timeout(ANSWER_MS)) : resendUntilReply(send));
    const answer = reply && (reply.json ?? {});
    if (!answer) this.retryLater();
    if (!answer?.base) {
      setText(this.status, "Not saved");
      this.unsaved = source;
      setText(this.notice, answer ? (answer.text ?? REFUSED) : `${describeOutage()}. ${KEPT}`);
      if (source !== this.source.value) this.settle(); // undone while it was on its way
      return null;
    }
    if (answer.text || more || this.unsaved !== null) setText(this.notice, answer.text ?? "");
    this.unsaved = null;
    this.saved = source;
    this.settle(more && `Saved as version ${answer.number}`);
    elements.base.value = answer.base;
    elements.user.value = answer.user;
    this.form.dispatchEvent(new Event("saved"));
    return answer;
  }

  settle(words) {
    this.copy.forget(this.saved);
    if (this.dirty) return;
    setText(this.status, words ?? "All saved");
    if (this.unsaved === null || this.unsaved === this.saved) return;
    this.unsaved = null;
    setText(this.notice, "");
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
