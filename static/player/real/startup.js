// @ts-check
// What a real lab shows while its servers start: how far they are, and the shipped recording.
import { el, setAttribute, setText } from "../dom.js";
import { Clock } from "../run/clock.js";
import { Playback } from "../run/playback.js";
import { EventList } from "./event_list.js";

/** @import { Fields } from "../figure/types.js" */

const USUAL_START_US = 3_000_000; // for so long, the recording stands still
const MEANWHILE = "Until your cluster is ready, you see a recording of an earlier run.";
const ONCE = "This happens only once on this site.";

/** @type {Record<string, (program: string) => string>} By the `stage` of a note "starting". */
const STAGES = {
  waiting: (program) => `${program} is already being downloaded for somebody else. ${ONCE}`,
  solving: (program) => `Finding the packages of ${program}. ${ONCE}`,
  downloading: (program) => `Downloading ${program}. ${ONCE}`,
  installing: (program) => `Installing ${program}. ${ONCE}`,
  data: () => "Preparing the servers' data…",
  servers: () => "Starting the servers…",
};

export class StartupProgress {
  constructor() {
    this.notes = new EventList((/** @type {Fields} */ { name }) => name === "starting");
    this.words = el("b", { "aria-live": "polite", "aria-atomic": "true" });
    this.bar = el("progress", { "aria-hidden": "true" }); // Orca would speak each percentage
    this.amount = el("span");
    this.meanwhile = el("p", {}, MEANWHILE);
    const parts = [this.words, this.bar, this.amount, this.meanwhile];
    this.element = el("div", { class: "real-progress", hidden: true }, ...parts);
  }

  /**
   * @param {Fields} runs
   * @param {boolean} showsRecording
   */
  update({ isStarting, session: { store, queued } }, showsRecording) {
    this.element.hidden = !isStarting || (Boolean(queued) && !showsRecording);
    if (!isStarting) return;
    this.meanwhile.hidden = !showsRecording;
    // The queue has a banner of its own.
    for (const part of [this.words, this.bar, this.amount]) part.hidden = Boolean(queued);
    const note = this.notes.upTo(store, Infinity)?.at(-1);
    const { stage = "servers", program, done, total } = note?.fields ?? {};
    const amounts = [`${Math.floor(store.until_us / 1e6)} s so far`];
    if (stage === "downloading")
      amounts.unshift(`${Math.floor(done / 1e6)} of ${Math.ceil(total / 1e6)} MB`);
    if (stage === "installing" && total > 1) amounts.unshift(`${done} of ${total} packages`);
    setText(this.words, store.until_us ? STAGES[stage](program) : "Connecting…");
    setAttribute(this.bar, "value", done > 0 && String(done / total));
    setText(this.amount, amounts.join(", "));
  }
}

/** Plays on a clock of its own, so that no guide takes its events for the reader's. */
export class WaitingRecording {
  /**
   * @param {Fields} store The shipped recording.
   * @param {number} from_us When its servers are ready.
   */
  constructor(store, from_us) {
    this.store = store;
    this.from_us = from_us;
    this.playback = new Playback(store);
    this.clock = new Clock();
    this.clock.seek(from_us);
  }

  /**
   * Returns the moment to draw in place of the cluster's.
   * @param {Fields} moment
   */
  advance(moment) {
    const { store, clock } = this;
    if (clock.waiting) clock.seek(this.from_us);
    clock.playing = moment.playing && !moment.reduced && moment.until_us > USUAL_START_US;
    clock.tick(moment.now_ms, store.until_us);
    const { t_us } = clock;
    const [state, marks] = [this.playback.moveTo(t_us), () => store.allMarks()];
    return { ...moment, store, state, marks, t_us, seen_us: t_us, settled: false };
  }
}
