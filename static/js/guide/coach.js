// Helps with one step of a guide: it comments on a near miss, and has a hint for a stuck reader.
// A comment depends only on the moment that is shown, so it is also true after scrubbing back.
import { el } from "../../player/dom.js";
import { termsOf } from "./conditions.js";

const STUCK_MS = 40_000; // of real time, because the run stands still while the reader thinks

export class Coach {
  constructor(guide) {
    const { step, lab, figure } = guide;
    this.guide = guide;
    this.comments = [...step.querySelectorAll("[data-if]")].map((element) => ({
      element,
      terms: termsOf(element.dataset.if, lab, figure),
    }));
    this.writtenHint = step.querySelector("[data-hint]");
    this.comment = null;
    this.isStuck = false;
    this.timer = 0;
  }

  /** Without a written hint, a step that is no goal names the setting that it still waits for. */
  get hint() {
    const { isGoal, progress } = this.guide;
    if (!this.isStuck) return null;
    if (this.writtenHint || isGoal) return this.writtenHint;
    const { control, holds } = progress.due.find((term) => term.control) ?? {};
    const option = control?.options.find(({ value }) => holds(value));
    return option ? el("div", {}, `Set “${control.label}” to “${option.label}”.`) : null;
  }

  /** Returns whether this moment has another comment than the last. */
  look(moment) {
    const { comment, guide } = this;
    // A goal's hint may give its solution away, so the reader has to ask for it.
    if (!(guide.isGoal && this.writtenHint)) this.timer ||= setTimeout(() => this.help(), STUCK_MS);
    const holds = ({ terms }) => terms.every((term) => term.isMet({ moment }));
    const hasTried = moment.t_us > (guide.tried_us ?? Infinity);
    this.comment = (hasTried && this.comments.find(holds)?.element) || null;
    return this.comment !== comment;
  }

  help() {
    this.isStuck = true;
    this.guide.changed();
  }

  stop() {
    clearTimeout(this.timer);
  }
}
