// @ts-check
// The live region of a figure. Sentences that come close together are announced together.
import { LiveRegion } from "../live_region.js";

const GAP_MS = 1500;
const SENTENCES_MAX = 4;

export class MomentAnnouncer {
  constructor() {
    this.region = new LiveRegion("figure-announcement");
    this.element = this.region.element;
    /** @type {Set<string>} */
    this.waiting = new Set();
    this.spoken_ms = -Infinity;
    this.reword = (/** @type {string} */ sentence) => sentence;
  }

  /** @param {string} sentence */
  add(sentence) {
    const wait_ms = Math.max(0, this.spoken_ms + GAP_MS - performance.now());
    if (!this.waiting.size) setTimeout(() => this.flush(), wait_ms);
    this.waiting.add(this.reword(sentence));
  }

  /**
   * Answers the reader at once, and drops the waiting sentences, which are about another moment.
   * @param {string} sentence
   */
  interrupt(sentence) {
    this.waiting = new Set([sentence]);
    this.flush();
  }

  flush() {
    if (!this.waiting.size) return;
    this.region.say([...this.waiting].slice(-SENTENCES_MAX).join(" "));
    this.waiting.clear();
    this.spoken_ms = performance.now();
  }
}
