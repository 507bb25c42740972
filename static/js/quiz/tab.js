// @ts-check
// What a tab remembers of an attempt from one page to the next.
//
// A reload asks for the new page while the old one is still alive. So the site can render the page
// first, and then store a save that was on its way, or that the old page sent as it was closed.

import { uuid } from "../../player/page/api.js";

export class Tab {
  id = uuid(); // names the local copies that were typed here
  /** @type {string[]} */
  follows = []; // the saves that had no reply when the last page ended
  /** @type {Record<string, string>} */
  revs = {}; // that page's revisions, by slot

  /** @param {string | undefined} user @param {string | undefined} attempt */
  constructor(user, attempt) {
    this.key = `attempt tab:${user}:${attempt}`;
    try {
      Object.assign(this, JSON.parse(sessionStorage.getItem(this.key) ?? "{}"));
    } catch {
      // storage is off
    }
  }

  /** @param {string[]} follows @param {Record<string, string>} revs */
  remember(follows, revs) {
    try {
      sessionStorage.setItem(this.key, JSON.stringify({ id: this.id, follows, revs }));
    } catch {
      // storage is off or full
    }
  }

  /**
   * Whether the site confirmed a save to the last page after it had rendered these revisions.
   * @param {Record<string, string>} revs
   */
  isAheadOf(revs) {
    return Object.entries(revs).some(([slot, rev]) => Number(this.revs[slot]) > Number(rev));
  }

  /**
   * Whether a local copy was typed here, and no other page has saved its question since.
   * @param {{tab?: string, rev: string}} held
   * @param {{rev: string, event?: string}} served the revision, and the id of the save that made it
   */
  canResume(held, { rev, event = "" }) {
    return held.tab === this.id && (held.rev === rev || this.follows.includes(event));
  }
}
