// One guide. The reader sets its pace, and each step goes through these phases:
//
//   predict   the step asks a question, if it has one
//   ready     a first step waits for a click if the reader only watches, or if it needs another run
//   watch     the reader acts, and the run plays until it shows what the step waits for
//   result    the run is paused on that moment, and the step says what happened, until Next
//
// A move that the step did not ask for begins a detour, because its result may then be untrue. The
// guide waits, and can take the run back to the moment before that move.
//
// The guide's block in the text keeps the steps that are done, so that the reader can look back.
import { el, setText } from "../../player/dom.js";
import { numberAt } from "../../player/figure/numbers.js";
import { parseParameters } from "../../player/page/lesson_links.js";
import { TabStorage } from "../../player/page/tab_storage.js";
import { shownBy } from "../../player/state/events.js";
import { claimsOf, findUndone, isAction, termsOf } from "./conditions.js";
import { isAskedFor } from "./moves.js";
import { fillQuotes } from "./quotes.js";

const SEEN_MAX = 500;
const OVERDUE_US = 45_000_000; // of watching, after which the reader may skip the step

export class Guide {
  /** `on.changed()` follows every change, and `on.choose(guide)` the reader's wish to follow it. */
  constructor(element, { lab, figure, session, viewer, runs, transport, commands }, on) {
    Object.assign(this, { element, lab, figure, viewer, runs, transport, commands, on });
    this.isOwn = "own" in element.dataset; // the lab brought it, so no lesson counts it
    this.steps = [...element.querySelectorAll("li[data-see]")];
    // Moves are compared with the author's words, which the browser may translate later.
    for (const step of this.steps)
      step.dataset.words = step.querySelector(".guide-words")?.textContent ?? "";
    this.title = element.querySelector(".guide-title")?.textContent.trim() || "Guided steps";
    this.words = element.querySelector(".guide-state");
    this.follow = link("Follow this guide in the lab", () => on.choose(this));
    this.again = link("Reset the guide", () => this.beginAgain());
    this.words.after(this.follow, this.again);
    this.storage = new TabStorage(`guide ${location.pathname} ${element.dataset.key}`);
    this.seen = [];
    this.isMeasured = this.steps.some(
      (step) => / (rises|falls)/.test(step.dataset.see) || step.querySelector(".guide-quote"),
    );
    this.latest = {}; // the figure's numbers in the last frame
    this.quoted = this.storage.read().quoted ?? {}; // step -> {before, now}
    for (const [at, step] of this.steps.entries())
      fillQuotes(step, this.numbers, this.quoted[at] ?? { before: {}, now: {} });
    const { length } = this.steps;
    // An outdated guide has no steps, and must not keep the reader from finishing the lesson.
    const reportDone = () => this.report("guide-done", element.dataset.key);
    if (!length) viewer.addEventListener("drawn", reportDone, { once: true });
    const done = this.storage.read().done ?? ("finished" in element.dataset ? length : 0);
    // the steps that were done are worth nothing without the run in which they were done
    const hasRun = session.run || runs.storage.read().run;
    this.enter(done >= length ? length : hasRun ? done : 0);
    const canBegin = () => this.waitsForReader && (hasRun || (this.fitsRun && !lab.real));
    if (this.phase === "watch" && !canBegin()) this.phase = "ready";
    if (hasRun) this.resume(this.storage.read());
    addEventListener("pagehide", () => (this.met || this.hasActed) && this.remember());
    this.show();
  }

  remember() {
    const { done, met, seen, before, quoted, hasActed, detour, hasStrayed } = this;
    this.storage.write({ done, met, seen, before, quoted, hasActed, detour, hasStrayed });
  }

  /** After a reload in the middle of a step, the reader does not have to repeat its actions. */
  resume({ met = 0, seen = [], before = {}, hasActed = false, detour = null, hasStrayed = false }) {
    if (this.finished) return;
    Object.assign(this, { met, seen, before, hasActed, detour, hasStrayed });
    if (!met) return;
    this.terms.splice(0, met);
    this.phase = this.terms.length ? "watch" : "result";
  }

  get finished() {
    return this.done === this.steps.length;
  }

  get numbers() {
    return this.figure?.numbers ?? [];
  }

  get step() {
    return this.steps[this.done];
  }

  /**
   * The parameters of the run that the step begins with, or null if it continues the current one.
   * @returns {Record<string, unknown> | null}
   */
  get start() {
    const { start } = this.step.dataset;
    return start === undefined ? null : parseParameters(start, this.lab.parameters);
  }

  get fitsRun() {
    const { settings } = this.runs;
    return Object.entries(this.start ?? {}).every(([name, value]) => settings[name] === value);
  }

  /** The step of the lab that is offered as a button, until the run has shown something. */
  get button() {
    const { button } = this.step.dataset;
    return this.met ? undefined : this.lab.steps.find(({ name }) => name === button);
  }

  /** Whether the reader has to find the way, so that no move is a detour. */
  get isGoal() {
    return Boolean(this.step?.hasAttribute("data-goal"));
  }

  get waitsForReader() {
    return this.isGoal || Boolean(this.button) || Boolean(this.terms[0]?.isReaders);
  }

  /** Whether the run would show the result of the first step by itself, as a recording does. */
  get runsAhead() {
    return this.done === 0 && !this.finished && (Boolean(this.lab.real) || !this.waitsForReader);
  }

  /** Whether the reader's next move has its effect only at the moment at which the run stands. */
  get holdsRun() {
    if (this.phase === "result") return this.steps[this.done + 1]?.hasAttribute("data-hold");
    return this.step.hasAttribute("data-hold") && !this.hasActed;
  }

  get mayNeedConsole() {
    const { steps } = this;
    return !steps.length || steps.some(({ dataset }) => /\bconsole\b/.test(dataset.see));
  }

  enter(done) {
    this.done = done;
    this.met = 0; // how many of the step's terms
    this.prediction = null;
    this.since_us = null;
    // the reader may have moved a control since the last result
    this.before = { ...(this.phase === "result" ? this.quoted[done - 1]?.now : this.latest) };
    this.hasActed = false;
    this.isOverdue = false;
    this.detour = null; // {bookmark, progress} from before it began
    if (this.finished) return;
    this.allTerms = termsOf(this.step.dataset.see, this.lab, this.figure);
    this.terms = [...this.allTerms];
    this.claims = claimsOf(this.terms);
    this.phase = this.step.querySelector(".guide-choices") ? "predict" : "watch";
  }

  /** `choice`: the item of the step's list that the reader expects. */
  predict(choice) {
    this.prediction = choice;
    this.report("guide-predicted", choice.dataset.choice);
    this.watch();
  }

  /** Where the reader acts first, the run stays as it is until then. */
  watch() {
    this.transport.endReview();
    this.phase = "watch";
    const { runs, hasActed } = this;
    this.viewer.engage();
    if (this.start) runs.startAgain({ parameters: { ...runs.first.parameters, ...this.start } });
    else if (!this.waitsForReader || (this.runsAhead && !runs.session.run)) {
      if (this.done === 0) runs.startOver();
      this.transport.play();
    } else if (this.lab.real) {
      // Real servers have not waited, and in a recording a script acts for the reader.
      if (runs.session.takesCommands) runs.goLive();
      else this.transport.play();
    } else this.on.expectMove();
    // a new run that the step itself begins is not the reader's doing
    this.hasActed = hasActed && !this.start;
    this.changed();
  }

  press() {
    this.transport.endReview();
    this.viewer.engage();
    this.commands.step(this.button);
    if (!this.viewer.reduced) this.transport.play();
  }

  /** Begins a step that has a run of its own again. */
  repeat() {
    this.latest = this.before;
    this.phase = "watch";
    this.enter(this.done);
    this.remember();
    this.watch();
  }

  next() {
    this.transport.endReview();
    this.advance();
  }

  advance() {
    this.enter(this.done + 1);
    this.remember();
    if (!this.finished) return this.phase === "watch" ? this.watch() : this.changed();
    this.changed();
    if (!this.viewer.reduced) this.transport.play();
    return this.report("guide-done", this.element.dataset.key);
  }

  /**
   * Tells the lesson's page, which keeps the reader's progress.
   * @param {string} type
   * @param {string} detail
   */
  report(type, detail) {
    if (!this.isOwn) this.element.dispatchEvent(new CustomEvent(type, { bubbles: true, detail }));
  }

  beginAgain() {
    this.storage.write({ done: 0 });
    this.latest = {};
    this.hasStrayed = false;
    this.enter(0);
    this.viewer.engage();
    if (this.start && this.phase === "watch") this.watch();
    else this.runs.startOver();
    this.show();
    this.on.choose(this);
  }

  // When the reader leaves the guide's path

  /** Real servers cannot go back in time, so their guides have no detours. */
  checkMove(move) {
    const { lab, phase, runs } = this;
    const { isReviewing } = this.viewer;
    if (this.detour || lab.real || (move.isPlay && (isReviewing || !this.holdsRun))) return;
    if (phase === "result" && this.done + 1 === this.steps.length) return void this.advance();
    const isGoalNext = this.steps[this.done + 1]?.matches("[data-goal]:not([data-start])");
    if (phase === "result" && isGoalNext) return void this.advance();
    if (phase !== "result" && this.isGoal) return void (this.isBeforeProgress && this.restarted());
    if (
      phase !== "result" &&
      !this.isBeforeProgress &&
      isAskedFor(move, this, runs.playback.state)
    ) {
      if (isReviewing) this.seen = [];
      return;
    }
    const { seen, since_us, hasActed } = this;
    this.detour = { bookmark: runs.bookmark(), progress: { seen, since_us, hasActed } };
    this.remember();
    this.changed();
  }

  /** Whether a move at the playhead would undo something that the guide has counted. */
  get isBeforeProgress() {
    const hasProgress = this.done > 0 || this.met > 0;
    const isEarlier = this.runs.clock.t_us < (this.since_us ?? Infinity);
    return this.viewer.isReviewing && hasProgress && isEarlier;
  }

  /** A replay stops where the guide had paused the run, because its words are about that moment. */
  stopReplay() {
    if (!this.detour && (this.phase === "result" || this.holdsRun)) this.transport.pause();
  }

  async undoDetour() {
    const { bookmark, progress } = this.detour;
    try {
      await this.commands.idle();
      // after a reload, the step may be waiting for its button again
      const playing = bookmark.playing && this.phase !== "ready";
      await this.runs.returnTo({ ...bookmark, playing });
      Object.assign(this, progress);
      this.endDetour();
    } catch (error) {
      this.viewer.tell(error.message, "refused");
      this.changed();
    }
  }

  keepDetour() {
    this.hasStrayed = true;
    this.endDetour();
  }

  endDetour() {
    this.detour = null;
    this.remember();
    this.viewer.invalidate();
    this.changed();
  }

  /** If the reader takes back a setting that the step asked for, the step asks for it again. */
  rewind(moment) {
    const met = findUndone(this.allTerms, this.met, moment);
    if (met < 0) return;
    Object.assign(this, { met, terms: this.allTerms.slice(met), seen: [] });
    this.changed();
  }

  // What the run shows

  passed(events, start, end) {
    if (this.viewer.engaged) this.saw(events.slice(start, end).map(shownBy).filter(Boolean));
  }

  acted({ name, args }) {
    if (this.isGoal && this.phase === "watch") this.transport.play();
    this.hasActed = true;
    this.saw([args?.node ? `${name}(${args.node})` : name]);
  }

  saw(names) {
    if (this.viewer.isReviewing) return;
    this.seen = [...this.seen, ...names].slice(-SEEN_MAX);
  }

  restarted() {
    if (this.isGoal && this.phase === "watch")
      Object.assign(this, { met: 0, terms: [...this.allTerms] });
    this.seen = [];
    this.since_us = null;
    this.hasActed = true;
  }

  /** `before` follows the numbers until the reader acts, or until the watching begins. */
  measure(moment) {
    this.latest = Object.fromEntries(
      this.numbers.map((number) => [number.name, numberAt(number, moment, this.figure)]),
    );
    const isSet = this.terms[0]?.control && this.terms[0].isMet({ moment });
    const isUntouched = this.waitsForReader && !this.hasActed && !this.met && !isSet;
    // A reload brings back only the last seconds, which can leave a number without a value.
    for (const [name, value] of Object.entries(this.latest))
      if (isUntouched && value !== null) this.before[name] = value;
      else this.before[name] ??= value;
  }

  /** After each frame. */
  look(moment) {
    if (!moment.settled || this.detour || this.viewer.isReviewing) return;
    if (this.isMeasured) this.measure(moment);
    if (this.phase === "watch") this.rewind(moment);
    const { terms } = this;
    // an action that comes before the control is set does not show the control's effect
    if (terms[0]?.control && !terms[0].isMet({ moment }))
      this.seen = this.seen.filter((name) => !isAction(name, this.lab));
    if (this.phase !== "watch" || !this.viewer.engaged) return;
    this.since_us = Math.min(this.since_us ?? Infinity, moment.t_us);
    const waiting = terms.length;
    const isMet = (term) =>
      term.isMet({ seen: this.seen, moment, since_us: this.since_us, before: this.before });
    while (terms[0] && (terms[1] || this.claims.every(isMet)) && isMet(terms[0])) {
      terms.shift();
      this.met += 1;
      this.since_us = moment.t_us;
    }
    const waited_us = (moment.t_us - this.since_us) / (this.runs.scenario.speed ?? 1);
    const isOverdue = waited_us > OVERDUE_US && (this.isGoal || !this.waitsForReader);
    if (terms.length === waiting && isOverdue === this.isOverdue) return;
    this.isOverdue = isOverdue;
    if (terms.length === 0) {
      this.phase = "result";
      // the second half of a double click is not meant for the next step
      const isOwn = (name) => this.allTerms.some((term) => term.isReaders && term.matches?.(name));
      this.seen = this.seen.filter((name) => !isOwn(name));
      this.quoted[this.done] = { before: this.before, now: this.latest };
      fillQuotes(this.step, this.numbers, this.quoted[this.done]);
      this.transport.pause();
    } else if (!terms[0].isReaders) this.transport.play();
    this.changed();
  }

  changed() {
    this.show();
    this.on.changed();
  }

  show() {
    const { done, finished, steps } = this;
    for (const [at, step] of steps.entries()) step.classList.toggle("done", at < done);
    this.element.classList.toggle("finished", finished);
    this.element.dataset.waiting = finished ? 0 : this.terms.length;
    this.follow.hidden = finished;
    this.again.hidden = done === 0;
    setText(
      this.words,
      finished ? "All steps are done." : `${done} of ${steps.length} steps done.`,
    );
  }
}

function link(words, onclick) {
  return el("button", { type: "button", class: "link", onclick }, words);
}
