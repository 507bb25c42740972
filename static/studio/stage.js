// @ts-check
// The strip of a calm board that says what a scenario is doing to the customers. Its `result` stays
// until the drawing changes.
import { el, setText, svg } from "../player/dom.js";
import { button } from "./buttons.js";
import { countHarmed, dropCounts } from "./customers.js";
import { narrate } from "./description.js";
import { drawCustomer } from "./interiors.js";
import { figure } from "./readings.js";

/**
 * `met` is null if the scenario was stopped. The numbers count requests, as the judge does.
 * @typedef {{scenario: string, stopped: boolean, met: boolean | null, served: number,
 *   slow: number, failed: number, harm: string, text: string}} Outcome
 */

const TALLIES = /** @type {const} */ ([
  ["served", "served", "served in time"],
  ["slow", "waiting", "waited too long"],
  ["failed", "failed", "got an error"],
]);

const LUCKY = "This run was lucky. The judge found another in which the design fails.";
const UNLUCKY = "The design survived the judge's runs. This one was unlucky, and does not count.";

/** @param {Outcome} outcome */
function describeResult({ met, slow, failed, harm }) {
  if (met)
    return `The design survived.${slow + failed ? " It stayed within what this scenario allows." : ""}`;
  if (countHarmed(harm)) return `The design failed. ${dropCounts(harm)}`;
  if (!slow && !failed) return "The design failed. The verdict says why.";
  return `The design failed. Too many customers ${slow > failed ? "had to wait" : "got an error"}.`;
}

export class Stage {
  /** @param {any} board */
  constructor(board) {
    this.board = board;
    this.title = el("b", {});
    this.line = el("span", {});
    this.stop = button("Stop", () => this.finish());
    this.progress = el("progress", { max: 100, "aria-label": "Progress of the scenario" });
    this.counts = TALLIES.map(() => el("b", {}));
    const tallies = TALLIES.map(([, mood, words], i) => {
      const sign = svg(
        "svg",
        { viewBox: "0 0 28 28", "aria-hidden": "true" },
        drawCustomer({ mood }),
      );
      return el("li", {}, sign, el("span", {}, this.counts[i], ` ${words}`));
    });
    this.element = el(
      "div",
      { class: "board-stage", role: "group", "aria-label": "Scenario", hidden: true },
      el("p", {}, this.title, " ", this.line),
      el("ul", { "aria-label": "Customers" }, ...tallies),
      this.stop,
      this.progress,
    );
    this.percent = 0;
    /** @type {Outcome | null} */
    this.outcome = null;
    /** @type {((outcome: Outcome) => void) | null} */
    this.resolve = null;
  }

  get isPlaying() {
    return this.resolve !== null;
  }

  /** The customers of the whole scenario, once it has ended. */
  get customers() {
    if (this.isPlaying || !this.outcome) return undefined;
    const { served, slow, failed, harm } = this.outcome;
    return { served, waiting: slow, failed, harmed: countHarmed(harm) };
  }

  /**
   * Resolves when the scenario has ended or was stopped.
   * @param {string} name
   * @returns {Promise<Outcome>}
   */
  begin(name) {
    this.scenario = { name, title: "", seconds: 0 };
    this.record({});
    setText(this.title, "");
    setText(this.line, "Starting…");
    this.showProgress(0);
    return new Promise((resolve) => {
      this.resolve = resolve;
      this.show();
    });
  }

  /** @param {string} title @param {number} seconds */
  introduce(title, seconds) {
    this.scenario = { name: this.scenario?.name ?? "", title, seconds };
    setText(this.title, `${title}.`);
    this.board.editor.emit("said", `${title}. The scenario begins.`);
  }

  /** `obstacle`: why the run cannot go on for now. @param {number} share @param {string} [obstacle] */
  showProgress(share, obstacle) {
    const percent = Math.floor(100 * share);
    if (percent !== this.percent) this.progress.value = percent;
    this.percent = percent;
    if (obstacle) setText(this.line, obstacle);
  }

  /** @param {any} readings */
  showReadings(readings) {
    if (!this.isPlaying) return;
    const isDraining = this.percent >= 100;
    const { design, palette } = this.board.editor;
    setText(
      this.line,
      isDraining ? "The last requests are ending…" : narrate(palette, design, readings),
    );
    this.record({ ...readings.people, harm: readings.harm });
    if (!readings.people || readings.people.rehearsal_over) this.finish();
  }

  /** @param {any} people the state of the clients' node that reports on the scenario */
  record(people) {
    const { rehearsal, rehearsal_over, rehearsal_text, harm = "" } = people;
    const outcome = {
      scenario: this.scenario?.name ?? "",
      stopped: !rehearsal_over,
      met: rehearsal_over ? rehearsal === "met" : null,
      served: people.rehearsal_served ?? 0,
      slow: people.rehearsal_slow ?? 0,
      failed: people.rehearsal_failed ?? 0,
      harm,
      text: rehearsal_over ? rehearsal_text : "",
    };
    this.outcome = outcome;
    for (const [i, [name]] of TALLIES.entries()) {
      setText(this.counts[i], figure(outcome[name]));
      this.counts[i].closest("li").classList.toggle("none", !outcome[name]);
    }
  }

  finish() {
    const { outcome, resolve } = this;
    if (!outcome || !resolve) return;
    this.resolve = null;
    resolve(outcome);
    if (document.activeElement === this.stop) this.board.viewport.focus();
    if (outcome.stopped) this.clear();
    this.show();
    if (outcome.stopped) return;
    const counts = TALLIES.map(([name, , words]) => `${figure(outcome[name])} ${words}`);
    this.board.editor.emit("said", `${this.result?.words} Customers: ${counts.join(", ")}.`);
  }

  /**
   * How the finished run ended. The numbers are left to the verdict, which has those of the
   * worst of several runs, and which has the last word.
   */
  get result() {
    const { outcome } = this;
    if (!outcome || outcome.stopped || this.isPlaying) return null;
    const isPlayed = (/** @type {any} */ day) => day.name === outcome.scenario;
    const { met } = this.board.verdict?.days.find(isPlayed) ?? outcome;
    const overruled = met ? UNLUCKY : LUCKY;
    const words = met === outcome.met ? describeResult(outcome) : overruled;
    return { state: met ? "met" : "missed", words: `${this.scenario?.title}. ${words}` };
  }

  clear() {
    this.outcome = null;
  }

  show() {
    this.element.hidden = !this.isPlaying;
    this.board.element.classList.toggle("playing", this.isPlaying);
    this.board.viewport.setPlaying(this.isPlaying);
  }
}
