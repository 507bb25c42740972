// @ts-check
// One guide, whose pace the reader sets. `state.js` has its phases and their transitions, and this
// file drives the run to match. `watching.js` follows the run until a step has its result, and
// `detours.js` handles the moves that a step did not ask for. The reader can always take the run
// back to the beginning of the step, so no state is a dead end.
//
// The guide's block in the text keeps the steps that are done, so that the reader can look back.
import { adaptToTouch, el, setText } from "../../player/dom.js";
import { numberAt } from "../../player/figure/numbers.js";
import { NO_NEEDS } from "../../player/figure/staging.js";
import { parseParameters } from "../../player/page/lesson_links.js";
import { TabStorage } from "../../player/page/tab_storage.js";
import { fieldAt } from "../../player/series.js";
import { shownBy } from "../../player/state/events.js";
import { Coach } from "./coach.js";
import { expectsMove, termsOf } from "./conditions.js";
import { findNode, missesSubject } from "./moves.js";
import { Progress } from "./progress.js";
import { showResult } from "./quotes.js";
import { FIRST_STATE, transition } from "./state.js";
import { findWayBack, listRestarts, returnRun, takeCheckpoint } from "./way_back.js";

/** @import { Needs } from "../../player/figure/staging.js" */
/** @import { Fields } from "../../player/figure/types.js" */
/** @import { Move } from "./moves.js" */
/** @import { SavedProgress } from "./progress.js" */
/** @import { Values } from "./quotes.js" */
/** @import { DetailOf, GuideEvent, GuideState } from "./state.js" */
/** @typedef {{state: GuideState, progress: SavedProgress}} SavedGuide */
/** @typedef {{changed(): void, expectMove(): void, choose(guide: Guide): void}} Listeners */

export class Guide {
  /** Only `apply` replaces it. */
  state = FIRST_STATE;

  // What follows the current step. `prepareStep` makes them anew.
  progress = new Progress([], { actions: [] });
  /** @type {{way: string, progress: Progress}[]} To the step's outcome. */
  otherWays = [];
  /** @type {{index: number, progress: Progress}[]} The steps that can be solved early. */
  later = [];
  /** @type {Coach | null} */
  coach = null;

  // What the last frame showed.
  /** @type {Values} */
  latest = {};
  /** @type {"past" | "present" | "later"} The picture's moment, seen from that of the words. */
  tense = "present";
  /** @type {string[]} The controls that already stand where the step wants them. */
  heldControls = [];

  /** @type {HTMLElement | null} The step whose result a move has ended before Next. */
  interruptedStep = null;

  /**
   * @param {HTMLElement} element
   * @param {Fields} player
   * @param {Listeners} on `changed` follows every change, and `choose` the wish to follow the guide.
   */
  constructor(element, player, on) {
    this.element = element;
    this.on = on;
    this.lab = player.lab;
    this.figure = player.figure;
    this.viewer = player.viewer;
    this.runs = player.runs;
    this.transport = player.transport;
    this.commands = player.commands;
    this.key = String(element.dataset.key);
    this.isOwn = "own" in element.dataset; // the lab brought it, so no lesson counts it
    this.steps = /** @type {HTMLElement[]} */ ([...element.querySelectorAll("li[data-see]")]);
    /** @type {Needs[]} Of each step. */
    this.needs = this.steps.map(({ dataset: { needs } }) => (needs ? JSON.parse(needs) : NO_NEEDS));
    adaptToTouch(element);
    this.title = element.querySelector(".guide-title")?.textContent?.trim() || "Guided steps";
    this.words = /** @type {Element} */ (element.querySelector(".guide-state"));
    this.follow = link("Follow these steps in the figure", () => on.choose(this));
    this.again = link("Reset the steps", () => this.beginAgain());
    this.words.after(this.follow, this.again);
    // The steps are kept with their run, which a lesson shares with the pages of its topics.
    this.storage = new TabStorage(`guide ${this.runs.page.place || location.pathname} ${this.key}`);
    this.isMeasured = this.steps.some(
      (step) => / (rises|falls)/.test(readTerms(step)) || step.querySelector(".guide-quote"),
    );
    // An outdated guide has no steps, and must not keep the reader from finishing the lesson.
    const reportDone = () => this.report("guide-done", this.key);
    if (!this.steps.length) this.viewer.addEventListener("drawn", reportDone, { once: true });
    this.open(player);
    for (const [at, step] of this.steps.entries())
      showResult(step, this.numbers, this.state.outcomes[at] ?? { before: {}, now: {} });
    addEventListener("pagehide", () => this.leave());
    this.show();
  }

  /**
   * @template {GuideEvent} Name
   * @param {Name} event
   * @param {DetailOf<Name>} [detail]
   * @returns {boolean} Whether the event can happen in the current phase.
   */
  apply(event, detail) {
    const former = this.state;
    this.state = transition(former, event, detail);
    return this.state !== former;
  }

  /** Goes on where this tab has left the guide, if its run is still there. @param {Fields} player */
  open({ session, inLecture }) {
    const { runs, lab, steps } = this;
    /** @type {Partial<SavedGuide>} */
    const { state, progress } = this.storage.read();
    const hasRun = Boolean(session.run || runs.left.run);
    const done = state?.done ?? ("finished" in this.element.dataset ? steps.length : 0);
    this.apply("restore", { outcomes: state?.outcomes ?? {} });
    if (done >= steps.length) return this.enter(steps.length);
    if (hasRun && state && progress && state.phase !== "finished")
      return this.resume({ state, progress });
    // The site brings back the reader's last run, but only this tab knows the steps that led to it.
    const hasOldRun = Boolean(runs.named) && !state && !(lab.real || inLecture || this.isOwn);
    this.apply("restore", { hasOldRun });
    this.enter(0);
    if (done === 0 && state?.prediction) this.apply("answer", state.prediction);
    const canBegin = this.waitsForReader && (hasRun || (this.fitsRun && !lab.real));
    if (this.state.phase === "ready" && canBegin && !hasOldRun) this.apply("begin");
  }

  leave() {
    const hasRun = this.runs.session.run && !this.finished;
    const hasNews = this.hasBegun || this.state.hasActed || hasRun;
    if (this.element.isConnected && hasNews) this.remember();
  }

  /** @returns {SavedGuide} */
  save() {
    return { state: this.state, progress: this.progress.save() };
  }

  remember() {
    this.storage.write(this.save());
  }

  /** The reader has to repeat neither the step's answer nor its actions. @param {SavedGuide} saved */
  resume({ state, progress }) {
    this.apply("restore", state);
    this.prepareStep([]);
    this.progress.restore(progress);
  }

  /** The run has expired, so the steps that were done in it begin again. */
  forgetRun() {
    this.reset();
    this.changed();
  }

  reset() {
    this.latest = {};
    this.progress.seen = [];
    this.apply("reset");
    this.enter(0);
    this.storage.write({ state: this.state });
  }

  get hasBegun() {
    return !this.finished && this.progress.order.length > 0;
  }

  /** The index of the step after this one, leaving out those that are solved already. */
  get following() {
    let index = this.state.done + 1;
    while (this.state.solved.includes(index)) index += 1;
    return index;
  }

  get finished() {
    return this.state.phase === "finished";
  }

  /** @returns {import("./quotes.js").Numbers} */
  get numbers() {
    return this.figure?.numbers ?? [];
  }

  get step() {
    return this.steps[this.state.done];
  }

  /** @returns {import("./moves.js").World} */
  get world() {
    return { lab: this.lab, state: this.runs.playback.state };
  }

  /** The item of the step's list that the reader expects. */
  get prediction() {
    return this.step.querySelector(`[data-choice="${this.state.prediction}"]`);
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
    const isOffered = (/** @type {Fields} */ { name }) => name === this.step.dataset.button;
    return this.hasBegun ? undefined : this.lab.steps.find(isOffered);
  }

  /** Whether the reader has to find the way, so that no move is a detour. */
  get isGoal() {
    return Boolean(this.step?.hasAttribute("data-goal"));
  }

  get waitsForReader() {
    return this.isGoal || Boolean(this.button) || this.progress.waitsForReader;
  }

  /** Whether the run would show the result of the first step by itself, as a recording does. */
  get runsAhead() {
    const isFirst = this.state.done === 0 && !this.finished;
    return isFirst && (Boolean(this.lab.real) || !this.waitsForReader);
  }

  /** Whether the reader's next move has its effect only at the moment at which the run stands. */
  get holdsRun() {
    const { phase, hasActed } = this.state;
    if (phase === "result") return this.steps[this.following]?.hasAttribute("data-hold");
    return this.step.hasAttribute("data-hold") && !hasActed;
  }

  /** Whether the reader is offered to restart the `step`, and the whole `guide`. */
  get restarts() {
    return listRestarts(this);
  }

  get mayNeedConsole() {
    const { steps } = this;
    return !steps.length || steps.some((step) => /\bconsole\b/.test(readTerms(step)));
  }

  /** @param {number} done */
  enter(done) {
    const { state } = this;
    // the reader may have moved a control since the last result
    const before = state.phase === "result" ? state.outcomes[state.done].now : this.latest;
    const step = this.steps[done];
    const phase = step ? (step.querySelector(".guide-choices") ? "predict" : "ready") : "finished";
    this.apply("enter", { done, phase, before });
    this.prepareStep(this.progress.seen);
  }

  /** @param {string[]} seen What the run has shown, and may still count for this step. */
  prepareStep(seen) {
    this.heldControls = [];
    this.tense = "present";
    this.coach?.stop();
    if (this.finished) return;
    this.progress = this.track(readTerms(this.step), seen);
    this.coach = new Coach(this);
    this.watchLaterSteps();
  }

  /** @param {string} see @param {string[]} [seen] */
  track(see, seen) {
    return new Progress(termsOf(see, this.lab, this.figure), this.lab, seen);
  }

  /** Also the other ways to this step's outcome. */
  watchLaterSteps() {
    const { done, solved } = this.state;
    this.otherWays = [...this.step.querySelectorAll("[data-or]")]
      .map((result) => String(result.getAttribute("data-or")))
      .filter((way) => way !== readTerms(this.step))
      .map((way) => ({ way, progress: this.track(way) }));
    this.later = this.steps.flatMap((step, index) =>
      index > done && "anytime" in step.dataset && !solved.includes(index)
        ? [{ index, progress: this.track(readTerms(step)) }]
        : [],
    );
  }

  /** A reader who has seen the step's result knows the answer. @param {HTMLElement} item */
  predict(item) {
    const choice = String(item.dataset.choice);
    const isKnown = this.state.done in this.state.outcomes;
    if (!(isKnown ? this.apply("dropQuestion") : this.apply("answer", choice))) return;
    if (!isKnown) this.report("guide-predicted", choice);
    this.watch();
    this.remember();
  }

  /** The reader has made the step's move first, so an answer would be no prediction. */
  dropQuestion() {
    const { phase, done, hasOldRun } = this.state;
    const isOtherRun = phase === "predict" && this.start && (done > 0 || !this.fitsRun);
    if (isOtherRun || !this.apply("dropQuestion")) return;
    if (!this.runsAhead && !hasOldRun) this.apply("begin");
    this.changed();
  }

  /** Where the reader acts first, the run stays as it is until then. */
  watch() {
    if (!this.apply("begin")) return;
    this.transport.endReview();
    const { runs, start } = this;
    const { hasActed, hasOldRun, done } = this.state;
    this.viewer.engage();
    if (hasOldRun && !start && this.waitsForReader) runs.startOver();
    if (start) runs.startAgain({ parameters: { ...runs.first.parameters, ...start } });
    else if (!this.waitsForReader || (this.runsAhead && !runs.session.run)) {
      if (done === 0) runs.startOver();
      this.transport.play();
    } else if (this.lab.real) {
      // Real servers have not waited, and in a recording a script acts for the reader.
      if (runs.session.takesCommands) runs.goLive();
      else this.transport.play();
    } else this.on.expectMove();
    this.apply("ownRun", { hasActed, isNew: Boolean(start) || hasOldRun });
    this.changed();
  }

  press() {
    this.transport.endReview();
    this.viewer.engage();
    this.commands.step(this.button);
    if (!this.viewer.reduced) this.transport.play();
  }

  /** Takes back all that has happened in this step. The prediction and the hint stay. */
  async restartStep() {
    const { checkpoint, done } = this.state;
    const isStuck = Boolean(this.coach?.isStuck);
    this.apply("askRestart");
    if (checkpoint && !(await returnRun(this, checkpoint.bookmark))) return this.changed();
    if (this.state.done !== done) return undefined;
    this.latest = checkpoint?.state.before ?? (this.start ? this.state.before : {});
    this.apply("restartStep", this.latest);
    this.prepareStep([...(checkpoint?.progress.seen ?? [])]);
    if (this.coach) this.coach.isStuck = isStuck;
    this.watch();
    return this.remember();
  }

  next() {
    this.transport.endReview();
    this.advance();
  }

  advance({ byMove = false } = {}) {
    this.interruptedStep = byMove ? this.step : null;
    const result_us = this.state.phase === "result" ? this.state.said_us : null;
    this.progress.dropActions();
    this.enter(this.following);
    if (!this.finished && !this.start && !this.lab.real) {
      const checkpoint = takeCheckpoint(this);
      // The reader may have played on since the result, which is where this step was meant to begin.
      if (result_us !== null)
        Object.assign(checkpoint.bookmark, { at_us: Math.floor(result_us), playing: false });
      this.apply("markBeginning", checkpoint);
    }
    if (this.state.phase === "ready") this.watch();
    else this.changed();
    this.remember();
    if (!this.finished) return;
    if (!this.viewer.reduced) this.transport.play();
    this.report("guide-done", this.key);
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
    this.reset();
    this.viewer.engage();
    if (this.start && this.state.phase === "ready") this.watch();
    else {
      if (this.state.phase === "ready") this.apply("begin");
      this.runs.startOver();
    }
    this.show();
    this.on.choose(this);
  }

  touch() {
    if (!this.state.isTouched && this.apply("touch")) this.changed();
  }

  leaveEarlyResult() {
    this.apply("leaveEarly");
    this.changed();
  }

  continueStep() {
    this.transport.endReview();
    this.leaveEarlyResult();
    if (this.state.phase === "watch") this.transport.play();
  }

  /** A replay stops where the guide had paused the run, because its words are about that moment. */
  stopReplay() {
    const { early, detour, phase } = this.state;
    if (early || (!detour && (phase === "result" || this.holdsRun))) this.transport.pause();
  }

  undoChanges() {
    return findWayBack(this) === "step" ? this.restartStep() : this.beginAgain();
  }

  // What the run shows

  /** @param {Fields[]} events @param {number} start @param {number} end */
  passed(events, start, end) {
    if (this.viewer.engaged) this.saw(events.slice(start, end).map(shownBy).filter(Boolean));
  }

  /** @param {{name: string, args?: Fields, t_us: number}} command */
  acted({ name, args, t_us }) {
    // A link or the workbench has sent it, if no move has announced it.
    const isAwaited = this.progress.terms.some((term) => expectsMove(term, { action: name, args }));
    if ((isAwaited || this.isGoal) && !this.state.detour) this.dropQuestion();
    this.apply("act", t_us);
    if (this.isGoal && this.state.phase === "watch") this.transport.play();
    this.touch();
    if (!this.viewer.isReviewing) this.count({ action: name, args }, t_us);
  }

  /** Real servers cannot begin another try. @param {Move} move @param {number} t_us */
  count(move, t_us) {
    const node = findNode(move.args);
    const name = node ? `${move.action}(${node})` : String(move.action);
    const world = node ? this.recallRole(node, t_us) : this.world;
    const current = { index: this.state.done, progress: this.progress };
    for (const { index, progress } of [current, ...this.later]) {
      const isMiss = !this.lab.real && missesSubject(move, this.needs[index], world);
      const isGoal = !this.lab.real && "goal" in this.steps[index].dataset;
      if (isGoal && (node || isMiss)) progress.beginTry(name);
      if (!isMiss) progress.record([name]);
    }
    for (const { progress } of this.otherWays) progress.record([name]);
  }

  /**
   * The world in which a node still has the role that an action at this moment may have ended.
   * @param {string} node
   * @param {number} t_us
   */
  recallRole(node, t_us) {
    const { lab, state } = this.world;
    const role = fieldAt(this.runs.session.store, node, lab.topology.role, t_us - 1);
    const earlier = role && { [node]: { state: { [lab.topology.role]: role } } };
    return { lab, state: { nodes: { ...state?.nodes, ...earlier } } };
  }

  /** @param {string[]} names */
  saw(names) {
    if (this.viewer.isReviewing) return;
    for (const { progress } of [this, ...this.otherWays, ...this.later]) progress.record(names);
  }

  restarted() {
    if (this.isGoal && this.state.phase === "watch") this.progress.order = [];
    Object.assign(this.progress, { seen: [], since_us: null });
    this.watchLaterSteps();
    this.apply("restartRun");
  }

  /** @param {Fields} moment @returns {Values} */
  readNumbers(moment) {
    return Object.fromEntries(
      this.numbers.map((number) => [number.name, numberAt(number, moment, this.figure)]),
    );
  }

  /** The moment that the words are about: the latest result, or else the figure's opening. */
  get subject_us() {
    return this.state.early?.t_us ?? this.state.said_us ?? this.runs.scenario.opens_at_us ?? 0;
  }

  leavePast() {
    if (this.viewer.isReviewing) return this.transport.endReview();
    this.transport.pause();
    return this.transport.jump(this.subject_us);
  }

  changed() {
    this.show();
    this.on.changed();
  }

  show() {
    const { finished, steps } = this;
    const { done } = this.state;
    for (const [at, step] of steps.entries()) step.classList.toggle("done", at < done);
    this.element.classList.toggle("finished", finished);
    this.element.dataset.waiting = String(finished ? 0 : this.progress.waiting.length);
    this.follow.hidden = finished;
    this.again.hidden = done === 0;
    setText(
      this.words,
      finished ? "All steps are done." : `${done} of ${steps.length} steps done.`,
    );
  }
}

/** @param {HTMLElement} step */
const readTerms = (step) => String(step.dataset.see);

/** @param {string} words @param {() => void} onclick @returns {HTMLElement} */
function link(words, onclick) {
  return el("button", { type: "button", class: "link", onclick }, words);
}
