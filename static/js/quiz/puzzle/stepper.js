// @ts-check
// Asks the site for a puzzle's state after the letters in its field. It remembers the replies, so
// undo needs no request.

/**
 * A refusal has only `text`. `possible` counts the steps before the first impossible one.
 * @typedef {{text: string, scene?: string, possible?: number, is_solved?: boolean}} State
 */

const TIMEOUT_MS = 30_000;
const OFFLINE = "The site is not responding. Your moves are kept, and the next one tries again.";

export class Stepper {
  /** @param {HTMLElement} question @param {HTMLInputElement} field */
  constructor(question, field) {
    this.question = question;
    this.field = field;
    /** @type {Map<string, State>} */
    this.states = new Map();
    /** @type {Promise<unknown>} */
    this.pending = Promise.resolve();
  }

  /** Sends one request at a time, and gives null for letters that changed while they waited. */
  async play() {
    const typed = this.field.value;
    if (this.states.has(typed)) return this.states.get(typed);
    const state = this.pending.then(() => (typed === this.field.value ? this.post(typed) : null));
    this.pending = state;
    return state;
  }

  /** @param {string} typed @returns {Promise<State>} */
  async post(typed) {
    const token = this.field.form?.csrfmiddlewaretoken.value;
    const body = new URLSearchParams({ check: "step", csrfmiddlewaretoken: token });
    for (const { name, value } of this.question.querySelectorAll("input")) body.set(name, value);
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const reply = await fetch(this.question.dataset.steps ?? "", {
        method: "POST",
        body,
        signal,
      });
      if (reply.redirected || [401, 403, 404].includes(reply.status))
        return { text: "This page is out of date, so reload it." };
      const state = await reply.json();
      if (reply.ok) this.states.set(typed, state);
      return { text: OFFLINE, ...state };
    } catch {
      return { text: OFFLINE };
    }
  }
}
