// Saves what somebody edits: a quiz answer, the code of an exercise, a design or a draft.
//
// A change is sent after a short delay. Only one request runs at a time, and whatever changes
// meanwhile goes with the next one, unless a deadline is near or the page is hidden. A request that
// fails is retried later, or as soon as the browser is online again. The retries have
// jitter, so that a whole class does not come back at the same moment. A request that hangs is the
// business of `resend.js`.
//
// A subclass knows its data and its protocol. It provides:
//
//   dirty    whether the page has something that the site has not confirmed
//   atRisk   whether leaving the page now needs a warning
//   send()   makes one request, and resolves to whether another may follow at once

import { uuid } from "../player/page/api.js";
import { recordSaveStatus } from "./outage.js";

const UNCONFIRMED_MAX = 50;

export class Autosave extends EventTarget {
  /** `retry_ms`: the pause after each failure in a row; the last one repeats. */
  constructor({ delay_ms, retry_ms, signal }) {
    super();
    Object.assign(this, { delay_ms, retry_ms, failures: 0, timer: null, running: null });
    addEventListener("online", () => this.flush(), { signal });
    addEventListener("deadline", () => this.overtake(), { signal });
    // A phone may never wake a hidden page again, and it stops the page's timers meanwhile.
    const turn = () => (document.hidden ? this.leave() : this.flush());
    addEventListener("visibilitychange", turn, { signal, capture: true });
    addEventListener("beforeunload", (event) => this.atRisk && event.preventDefault(), { signal });
    signal?.addEventListener("abort", () => clearTimeout(this.timer));
  }

  /** Replaces the save that was scheduled before. */
  schedule(wait_ms = this.delay_ms) {
    clearTimeout(this.timer);
    this.isBehind = this.running !== null;
    this.timer = setTimeout(() => this.flush(), wait_ms);
  }

  retryLater() {
    const pause_ms = this.retry_ms[Math.min(this.failures++, this.retry_ms.length - 1)];
    this.schedule(pause_ms * (0.75 + Math.random() / 2));
  }

  /** Saves now. Resolves when the site has everything, or nothing more can be done for now. */
  flush() {
    clearTimeout(this.timer);
    this.timer = null;
    this.running ??= this.sendAll().finally(() => {
      this.running = null;
    });
    return this.running;
  }

  /** At a deadline, a change must not wait behind a save that a busy site has not answered yet. */
  overtake() {
    if (!this.dirty) return;
    if (!this.running) this.flush();
    else if (this.isBehind) this.sendNewest();
  }

  leave() {
    this.overtake();
  }

  async sendAll() {
    while (this.dirty && (await this.sendNewest())) this.failures = 0;
  }

  sendNewest() {
    this.isBehind = false;
    return this.send();
  }
}

/**
 * The ids of a page's saves that the site has not confirmed. Each save names them, so that the site
 * does not take one of them, whose reply is slow or lost, for the work of another page.
 */
export class Unconfirmed {
  /** @type {string[]} */
  ids = [];

  /** @param {string} event the id of the save that is sent now */
  add(event) {
    const earlier = this.ids.filter((id) => id !== event);
    this.ids = [...earlier, event].slice(-UNCONFIRMED_MAX);
    return { event, follows: earlier.join(" ") };
  }

  /** @param {string} event */
  confirm(event) {
    this.ids = this.ids.slice(this.ids.indexOf(event) + 1);
  }
}

/** Numbers a page's saves, for data without revisions (`academy/web/save_order.py`). */
export class SaveOrder {
  page = uuid();
  count = 0;

  /** The headers of the next save. */
  next() {
    return { "X-Save": `${this.page} ${++this.count}` };
  }
}

/** Posts form fields. Resolves to the reply, or to null if the request is worth a retry. */
export async function post(url, body, { headers, ...options }) {
  try {
    const all = { ...headers, "X-Requested-With": "fetch" };
    const reply = await fetch(url, { method: "POST", body, headers: all, ...options });
    recordSaveStatus(reply.status);
    if (isSessionLost(reply)) dispatchEvent(new Event("session-lost")); // for an attempt's clock
    return reply.status >= 500 || reply.status === 429 ? null : reply;
  } catch {
    if (!options.signal?.aborted) recordSaveStatus(0);
    return null;
  }
}

/** Like `post`, and reads the whole reply. Its `json` is null if it has none. */
export async function postForJson(url, body, options) {
  const reply = await post(url, body, options);
  if (!reply) return null;
  return { ok: reply.ok, status: reply.status, json: await reply.json().catch(() => null) };
}

/** Whether the reply means that the session has ended, or that the form's token is outdated. */
export const isSessionLost = (reply) => [401, 403, 404].includes(reply?.status);
