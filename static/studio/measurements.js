// @ts-check
// The judge's loads on a calm board. They stay while the drawing changes, because the student
// designs with them.

/** @import { ScenarioResult } from "./types.js" */

/** Chooses the scenario that was played last. */
export class Measurements {
  /** @param {any} board */
  constructor(board) {
    this.board = board;
    /** @type {ScenarioResult[]} Of the last verdict. */
    this.results = [];
    /** @type {ScenarioResult | undefined} */
    this.shown = undefined;
  }

  update() {
    const { verdict, stage, page } = this.board;
    if (verdict) this.results = verdict.days;
    const wanted = stage.scenario?.name ?? page.trouble ?? "ordinary";
    this.shown = stage.isPlaying ? undefined : this.results.find(({ name }) => name === wanted);
    this.board.element.classList.toggle("changed", !verdict);
  }

  get caption() {
    const earlier = this.board.verdict ? "" : ", before your change";
    return this.shown ? `The peaks are those of “${this.shown.title}”${earlier}.` : "";
  }
}
