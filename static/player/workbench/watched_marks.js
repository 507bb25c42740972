// @ts-check
// Keeps the future off the timeline. A run is computed ahead of the playhead, so its marks would
// announce an election or a violation before the viewer has seen it.

import { listMoments } from "../figure/moments.js";

/** @import { Fields } from "../figure/types.js" */

export class WatchedMarks {
  /** @type {Fields[]} */
  known = [];
  key = "";

  /** @param {Fields} parts Those of the run. */
  constructor({ session, runs }) {
    this.session = session;
    this.runs = runs;
  }

  /** A recording has happened as a whole, and a stored run up to its player's last command. */
  get played_us() {
    const { recorded, commands } = this.session;
    const moves = commands.slice(this.runs.scenario.script?.length ?? 0);
    return recorded ? Infinity : (moves.at(-1)?.at_us ?? 0);
  }

  /**
   * The moment's fields for the timeline.
   * @param {Fields} moment
   * @param {Parameters<typeof listMoments>[1]} [exhibit] A figure on the stage names the marks.
   */
  at({ marks, marksKey, seen_us }, exhibit) {
    if (marksKey !== this.key) Object.assign(this, { key: marksKey, known: marks() });
    const until_us = Math.max(seen_us, this.played_us);
    const count = this.known.findLastIndex(({ t_us }) => t_us <= until_us) + 1;
    const watched = () => this.known.slice(0, count);
    return {
      marks: exhibit ? () => listMoments(watched(), exhibit) : watched,
      marksKey: `${marksKey} ${count} ${exhibit?.figure.name}`,
    };
  }
}
