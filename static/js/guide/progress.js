// @ts-check
// How far a run has come through the terms of one step.
//
// The events of a group count one by one, in whatever order they come. Its comparisons describe a
// state, so they count only once they all hold at the same moment.
//
// A result must describe one try. So nothing counts that happened without the step's set-up, and a
// reader who undoes a condition, or repeats an action on a server, goes on from that term.
import { claimsOf, findUndone, isAction, isSetUp } from "./conditions.js";

const SEEN_MAX = 500;

/** @import { Fields } from "../../player/figure/types.js" */
/** @typedef {{order: number[], seen: string[], since_us: number | null}} SavedProgress */

export class Progress {
  /**
   * @param {Fields[]} terms From `termsOf`.
   * @param {{actions: {name: string}[]}} lab
   * @param {string[]} seen The names that the run has shown, and that no term has taken yet.
   */
  constructor(terms, lab, seen = []) {
    this.terms = terms;
    this.lab = lab;
    this.seen = seen;
    /** @type {Fields[]} */
    this.claims = claimsOf(terms);
    /** @type {number[]} The indexes of the terms that are met. */
    this.order = [];
    /** @type {number | null} When the last of them was met. */
    this.since_us = null;
  }

  /** @returns {SavedProgress} */
  save() {
    return { order: [...this.order], seen: [...this.seen], since_us: this.since_us };
  }

  /** The lesson may have been edited since, and have fewer terms. @param {SavedProgress} saved */
  restore({ order, seen, since_us }) {
    this.order = order.filter((index) => index in this.terms);
    this.seen = [...seen];
    this.since_us = since_us;
  }

  get met() {
    return this.order.map((index) => this.terms[index]);
  }

  get waiting() {
    return this.terms.filter((_, index) => !this.order.includes(index));
  }

  /** The terms that can be met next. */
  get due() {
    return this.waiting.filter(({ group }, _, [first]) => group === first.group);
  }

  get waitsForReader() {
    return this.due.some((term) => term.isReaders);
  }

  /**
   * The controls that stand where the step wants them next, or else wanted them last.
   * @param {Fields} moment
   * @returns {Fields[]}
   */
  listHeld(moment) {
    const terms = [...this.waiting, ...this.met.toReversed()].filter(({ control }) => control);
    return terms
      .filter((term) => term === terms.find(({ control }) => control === term.control))
      .filter((term) => term.isMet({ moment }))
      .map(({ control }) => control);
  }

  /** @param {string[]} names */
  record(names) {
    this.seen = [...this.seen, ...names].slice(-SEEN_MAX);
  }

  /** What the reader has done for one step does not count for the next. */
  dropActions() {
    this.seen = this.seen.filter((name) => !isAction(name, this.lab));
  }

  /**
   * Returns whether all terms are met after this moment.
   * @param {Fields} moment
   * @param {Fields} before
   */
  follow(moment, before) {
    this.rewind(moment);
    this.dropEarlyEvents(moment);
    this.advance(moment, before);
    return this.waiting.length === 0;
  }

  /**
   * If the reader takes back a condition that the step asked for, the step asks for it again.
   * @param {Fields} moment
   */
  rewind(moment) {
    const terms = [...this.met, ...this.waiting];
    const undone = findUndone(terms, this.order.length, moment, this.since_us);
    if (undone < 0) return;
    this.order = this.order.slice(0, undone);
    this.seen = [];
  }

  /**
   * An action that has counted, and that the step does not want twice, begins another try.
   * @param {string} name
   */
  beginTry(name) {
    const { terms, waiting } = this;
    const first = this.met.findLast((term) => term.matches?.(name));
    if (!first || !waiting.length || waiting.some((term) => term.matches?.(name))) return;
    const stays = (/** @type {Fields} */ term) =>
      term.group < first.group || (term.group === first.group && term.matches && term !== first);
    this.order = this.order.filter((index) => stays(terms[index]));
    this.seen = [];
  }

  /**
   * What happens before the set-up holds does not show its effect.
   * @param {Fields} moment
   */
  dropEarlyEvents(moment) {
    const { due } = this;
    if (due.every((term) => !isSetUp(term, due) || term.isMet({ moment }))) return;
    this.seen = this.seen.filter((name) => due.some((term) => term.matches?.(name)));
  }

  /**
   * Counts every term that this moment meets.
   * @param {Fields} moment
   * @param {Fields} before
   */
  advance(moment, before) {
    this.since_us = Math.min(this.since_us ?? Infinity, moment.t_us);
    const isMet = (/** @type {Fields} */ term) =>
      term.isMet({ seen: this.seen, moment, since_us: this.since_us, before });
    while (this.waiting.length) {
      const next = this.chooseNext();
      const claims = next.length === this.waiting.length ? this.claims : [];
      if (![...claims, ...next].every(isMet)) return;
      this.order.push(...next.map((term) => this.terms.indexOf(term)));
      this.since_us = moment.t_us;
    }
  }

  /** The group's event that came first, or all its comparisons if no event is left. */
  chooseNext() {
    const events = this.due.filter((term) => term.matches);
    if (!events.length) return this.due;
    const [first] = this.seen.flatMap((name) => events.filter((term) => term.matches(name)));
    return [first ?? events[0]];
  }
}
