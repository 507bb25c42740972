// @ts-check
// One subject on the workbench's stage: its picture, controls and numbers.

import { el, setAttribute, setText } from "../dom.js";
import { Exhibit } from "../figure/exhibit.js";
import { viewOf } from "../figure/view.js";
import { find } from "../page/registry.js";

/** @import { Fields, Moment } from "../figure/types.js" */

export class SubjectExhibit extends Exhibit {
  /**
   * @param {Fields} subject
   * @param {Fields} parts Those of the run, with `acting`.
   * @param {boolean} isFixed No control may start another run, as in a challenge.
   */
  constructor(subject, { lab, runs, acting }, isFixed) {
    const sendsCommands = (/** @type {{options: Fields[]}} */ { options }) =>
      options.every(({ action }) => action);
    const controls = isFixed ? subject.controls.filter(sendsCommands) : subject.controls;
    const status = subject.dedicated ? "none" : subject.status; // the head has it then
    const figure = /** @type {any} */ ({ ...subject, controls, status });
    super(lab, figure, runs.scenario);
    this.figure = figure;
    this.runs = runs;
    this.acting = acting;
    this.isFixed = isFixed;
    this.width = 0;
    // Controls come before numbers, so that a phone shows them together with the picture.
    this.stage.firstElementChild.after(this.controls.element);
    /** @type {Map<Fields, HTMLElement>} */
    this.baselines = new Map();
    for (const readout of this.readouts)
      if (!readout.number.trend)
        this.baselines.set(readout, readout.element.appendChild(el("dd", { class: "hint" })));
  }

  /** A number without a trend line keeps its value from before the last change of a setting. */
  keepBaselines() {
    for (const [{ reading }, element] of this.baselines)
      setText(element, reading ? `before: ${reading}` : "");
  }

  reset() {
    this.controls.waiting = [];
    for (const element of this.baselines.values()) setText(element, "");
  }

  /** The stage can change while the picture keeps its width, so the next frame fits it again. */
  measure() {
    this.width = this.picture.clientWidth;
    this.fittedWidth = 0;
  }

  /** @param {Fields} option */
  async send(option) {
    if ((option.value ?? null) !== null) this.keepBaselines();
    if (this.isFixed || !this.needsNewRun(option)) return this.acting.makeMove(option);
    const { runs, controls } = this;
    return this.acting.restartWith({
      ...runs.settings,
      ...controls.parameters(),
      ...option.parameters,
    });
  }

  /** @param {Moment & {settled: boolean}} moment */
  update(moment) {
    super.update(moment);
    if (moment.settled) this.updateStatus(moment);
    this.alarm = find(this.figure.module).findAlarm?.(viewOf(moment, this.figure));
    for (const { control, element } of this.controls.widgets)
      if (element) this.markObstacles(control.options, element);
  }

  /**
   * Each button has its own obstacle, and a setting is disabled only if no position works.
   * @param {Fields[]} options
   * @param {HTMLElement} element
   */
  markObstacles(options, element) {
    const blocked = options.map((option) => option.action && this.acting.findObstacle(option));
    const buttons = [...element.querySelectorAll("button")];
    for (const [index, button] of buttons.entries())
      setAttribute(button, "aria-disabled", blocked[index] ? "true" : false);
    if (!buttons.length) setAttribute(element, "aria-disabled", blocked.every(Boolean) && "true");
  }
}
