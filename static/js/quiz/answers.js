// @ts-check
// Saves the answers of an attempt's page. All pending answers go in one request, because a browser
// opens only six connections to a site, and an answer that waits for one may arrive too late.
//
// A request carries each answer's revision and one id, so that a retry after a lost reply is the
// same event.

import { setText } from "../../player/dom.js";
import { uuid } from "../../player/page/api.js";
import { Autosave, isSessionLost, post, postForJson, Unconfirmed } from "../autosave.js";
import { needsLogin } from "../login.js";
import { describeOutage } from "../outage.js";
import { resendUntilReply } from "../resend.js";
import { Question } from "./question.js";
import { Tab } from "./tab.js";

/** @import { Stored } from "./question.js" */

/** @typedef {{event: string, fields: Map<Question, string>, body: URLSearchParams}} SaveRequest */

const TIMING = { delay_ms: 700, retry_ms: [1000, 2000, 4000, 5000] };
const REQUESTS_MAX = 3; // that wait at once; the site stores one that the browser has given up on
const KEEPALIVE_BYTES_MAX = 20_000; // all requests that outlive their page share 64 KiB
const KEPT =
  "This browser keeps your answers and sends them again " +
  "automatically, even if the time runs out. Do not close the page.";
const SAVING = "Saving…";
const SAVED = "All saved";
const TIME_UP = "Time is up. Your saved answers will be submitted, so you can close this page.";

export class Answers extends Autosave {
  unconfirmed = new Unconfirmed();
  /** @type {string | null} */
  event = null;
  /** @type {AbortController[]} */
  requests = [];
  isSubmitting = false; // then the submission carries every answer
  isLeaving = false;
  failure = ""; // of the last save
  shown = "";

  /**
   * `checkSession()` asks for the login, or renews the form's token.
   * @param {HTMLFormElement} form @param {() => Promise<unknown>} checkSession
   */
  constructor(form, checkSession) {
    super({ ...TIMING, signal: undefined });
    this.form = form;
    this.checkSession = checkSession;
    this.tab = new Tab(form.dataset.user, form.dataset.attempt);
    this.unconfirmed.ids = this.tab.follows;
    // Whoever answers before this script has come has changed the page already.
    const served = /** @type {HTMLFormElement} */ (form.cloneNode(true));
    served.reset();
    const data = new FormData(served);
    const articles = [
      .../** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll("article[data-slot]")),
    ];
    this.questions = articles.map((article) => new Question(article, this, data));
  }

  start() {
    this.remember(); // so that a page is fetched again only once
    this.showCount();
    for (const question of this.questions) question.offer();
    for (const question of this.questions) question.changed();
    if (this.tab.isAheadOf(this.revs)) this.open(location.href);
  }

  get revs() {
    return Object.fromEntries(this.questions.map(({ slot, rev }) => [slot, rev.value]));
  }

  remember() {
    this.tab.remember(this.unconfirmed.ids, this.revs);
  }

  get pending() {
    return this.questions.filter((question) => question.dirty && !question.isInConflict);
  }

  get dirty() {
    return !this.isSubmitting && this.pending.length > 0;
  }

  get atRisk() {
    /** @param {Question} question */
    const isSafe = (question) => !question.dirty || (needsLogin() && question.unsaved.read());
    return !this.isLeaving && !this.questions.every(isSafe);
  }

  /** @param {number} [wait_ms] */
  changed(wait_ms) {
    this.event = null;
    this.schedule(wait_ms);
    this.tell();
  }

  /** @param {string} url @param {URLSearchParams} body */
  post(url, body) {
    return post(url, body, this.makeOptions(body));
  }

  /** @param {URLSearchParams} body */
  makeOptions(body) {
    const token = /** @type {HTMLInputElement} */ (
      this.form.elements.namedItem("csrfmiddlewaretoken")
    ).value;
    return {
      headers: { "X-CSRFToken": token, Accept: "application/json" },
      keepalive: body.toString().length <= KEEPALIVE_BYTES_MAX,
    };
  }

  /**
   * Sends what `prepare` has made. Resolves to the first reply, or to null for a failure.
   * @param {string} url @param {SaveRequest} request
   */
  deliver(url, { event, body }) {
    const first = new AbortController();
    if (this.requests.push(first) > REQUESTS_MAX) this.requests.shift()?.abort();
    /** @param {AbortSignal} [signal] */
    const send = (signal) =>
      postForJson(url, body, {
        ...this.makeOptions(body),
        ...(signal ? { signal, keepalive: false } : { signal: first.signal }),
      });
    return resendUntilReply(send, () => this.unconfirmed.ids.at(-1) === event);
  }

  /**
   * A request for these questions as they are now.
   * @param {Question[]} questions @param {string} event
   */
  prepare(questions, event) {
    const fields = new Map(questions.map((question) => [question, question.takeFields()]));
    const body = new URLSearchParams([...fields.values()].join("&"));
    for (const { rev } of questions) body.set(rev.name, rev.value);
    for (const [name, value] of Object.entries(this.unconfirmed.add(event))) body.set(name, value);
    this.remember();
    return { event, fields, body };
  }

  async send() {
    this.event ??= uuid();
    const request = this.prepare(this.pending, this.event);
    const reply = await this.deliver(/** @type {string} */ (this.form.dataset.drafts), request);
    const found = reply?.ok ? reply.json : null;
    if (this.unconfirmed.ids.at(-1) !== request.event) return false; // a later one has overtaken it
    if (found) return this.receive(request, found.answers);
    if (isSessionLost(reply)) await this.checkSession();
    else if (reply && !reply.ok) return this.refuse(reply);
    this.retryLater();
    this.tell(needsLogin() ? "Not saved" : `${describeOutage()}. ${KEPT}`);
    return false;
  }

  /**
   * Takes the outcome for each question. Returns whether the attempt goes on.
   * @param {SaveRequest} request @param {Record<string, Stored>} outcomes
   */
  receive({ event, fields }, outcomes) {
    if (Object.values(outcomes).some(({ status }) => status === 410)) {
      this.open(location.pathname);
      return false;
    }
    this.unconfirmed.confirm(event);
    this.event = null;
    for (const [question, sent] of fields) {
      const outcome = outcomes[question.slot];
      if (outcome.status === 409) question.clash(outcome);
      else question.confirm(sent, outcome);
    }
    this.tell("");
    return true;
  }

  /** @param {{status: number}} reply */
  refuse({ status }) {
    this.tell(
      `The site refused your last answers (${status}). This browser keeps them. ` +
        "Reload the page, and log in again if the site asks you to.",
    );
    return false;
  }

  /**
   * Leaves for a page of this attempt. The page that is open may have a fragment in its address.
   * @param {string} url
   */
  open(url) {
    this.isLeaving = true;
    history.scrollRestoration = "manual";
    history.replaceState(null, "", url);
    location.reload();
  }

  /**
   * Screen readers hear of a problem and of its end, but not of each save.
   * @param {string} [failure]
   */
  tell(failure) {
    this.showCount();
    const state = this.describe();
    this.failure = failure ?? (state === SAVING ? this.failure : "");
    const words = this.failure || state;
    if (words === this.shown) return;
    const isRoutine = [words, this.shown].every((text) => ["", SAVING, SAVED].includes(text));
    const [quiet, announced] = /** @type {HTMLElement} */ (document.querySelector("[data-said]"))
      .children;
    setText(quiet, isRoutine ? words : "");
    setText(announced, isRoutine ? "" : words);
    this.shown = words;
  }

  describe() {
    if (this.questions.some((question) => question.isInConflict))
      return "One question has two answers. Choose one of them.";
    if (this.isSubmitting || this.dirty) return SAVING;
    return this.form.inert ? TIME_UP : SAVED;
  }

  showCount() {
    /** @param {string} selector */
    const count = (selector) => this.form.querySelectorAll(selector).length;
    const unreadable = count("[data-reading].unread");
    const words =
      `${count("article[data-answered]")} of ${this.questions.length} answered` +
      (unreadable ? `, ${unreadable} cannot be read` : "");
    setText(document.querySelector("[data-count]"), words);
  }
}
