// @ts-check
// Undo and redo. ProseMirror's own history knows only one page, so this one keeps whole states.

const STEPS_MAX = 300;
const PAUSE_MS = 700;

/** @template State */
export class History {
  /** @type {State[]} */
  past = [];
  /** @type {State[]} */
  future = [];
  run = "";
  at_ms = 0;

  /**
   * Remembers the state before a change. Changes of the same `run` are one step until a pause.
   * @param {State} before
   */
  record(before, run = "", now_ms = performance.now()) {
    if (!run || run !== this.run || now_ms - this.at_ms > PAUSE_MS) this.past.push(before);
    if (this.past.length > STEPS_MAX) this.past.shift();
    Object.assign(this, { future: [], run, at_ms: now_ms });
  }

  /** @param {State} present @param {boolean} isUndo */
  travel(present, isUndo) {
    const [from, to] = isUndo ? [this.past, this.future] : [this.future, this.past];
    this.run = "";
    if (from.length) to.push(present);
    return from.pop();
  }
}
