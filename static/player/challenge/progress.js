// @ts-check
// Announces the progress towards a challenge's goal. Many goals report a new measurement every
// second, so only a different sentence or another quarter of the way counts as news.
import { LiveRegion } from "../live_region.js";
import { withLabels, withNames } from "../text/labels.js";

/** @import { Fields } from "../figure/types.js" */

const PROGRESS_GAP_MS = 5000;
const MEASUREMENT = /(?<![\w-])\d[\d.,]*/g;

/**
 * @param {Fields} lab
 * @param {string} text As the goal reports it.
 */
export function describeProgress(lab, text) {
  return withNames(lab, withLabels(lab, text)).replace(/[^.?!]$/, "$&.");
}

export class ProgressAnnouncer {
  /** @param {Fields} lab */
  constructor(lab) {
    this.lab = lab;
    this.region = new LiveRegion("challenge-announcement");
    this.element = this.region.element;
    this.announcedKey = "";
    /** @type {{progress: number, text: string} | undefined} */
    this.goal = undefined;
  }

  /** @param {{progress: number, text: string}} [goal] Missing while no try is under way. */
  update(goal) {
    if (goal === this.goal) return;
    this.goal = goal;
    if (!this.timer || !goal || goal.progress >= 1) this.announce();
  }

  announce() {
    clearTimeout(this.timer);
    this.timer = undefined;
    const { progress = 0, text = "" } = this.goal ?? {};
    const key = text && `${Math.floor(4 * progress)} ${text.replace(MEASUREMENT, "")}`;
    if (key === this.announcedKey) return;
    this.announcedKey = key;
    this.region.say(
      text && `Progress: ${Math.round(100 * progress)} %. ${describeProgress(this.lab, text)}`,
    );
    if (text) this.timer = setTimeout(() => this.announce(), PROGRESS_GAP_MS);
  }
}
