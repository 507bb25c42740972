// @ts-check
// The strip under a picture that shows which of the latest customers were served. Every figure
// that counts failed requests gets it.
import { addCaption } from "../captions.js";
import { listOperations } from "../history.js";
import { text } from "../shapes.js";
import { NOTE } from "../styles.js";
import { divideArea, drawOutcomes } from "./rounds.js";

/** @import { DrawingView, Fields, Scene } from "../types.js" */

const HEIGHT = 34;
const CELL = 20;
const LABEL_WIDTH = 70;
const SPAN_US = 8_000_000; // of watching
const STEP_US = 250_000; // of watching: a busy service shows one customer of each step

export class CustomerStrip {
  /** @param {Fields} number The figure's share of failed requests. */
  constructor(number) {
    this.only = number.only;
    this.outcomes = "";
    this.key = "";
  }

  /**
   * Draws the strip below `top`, with the newest customer on the right, and returns its height.
   * @param {Scene} scene
   * @param {DrawingView & {marksKey?: string}} view
   * @param {number} top
   */
  draw(scene, view, top) {
    const step_us = STEP_US * view.pace;
    const step = Math.floor(view.t_us / step_us);
    const key = `${step} ${view.marksKey}`;
    if (key !== this.key) this.outcomes = this.sample(view, step * step_us, step_us);
    this.key = key;
    const row = { x: LABEL_WIDTH, y: top + 10, width: view.width - LABEL_WIDTH, height: CELL };
    const count = Math.min(Math.floor(row.width / (CELL + 2)), SPAN_US / STEP_US);
    text(scene, 0, row.y + CELL / 2, "Customers", NOTE);
    const shown = this.outcomes.slice(-count);
    drawOutcomes(scene, divideArea(row, count), shown);
    const served = shown.replaceAll("l", "").length;
    addCaption(scene, row, `${served} of the latest ${shown.length} were served`);
    return HEIGHT;
  }

  /**
   * Returns a letter for the first request that ended in each step.
   * @param {DrawingView} view
   * @param {number} t_us
   * @param {number} step_us
   */
  sample({ store, pace }, t_us, step_us) {
    const steps = new Map();
    for (const one of listOperations({ store, t_us }, SPAN_US * pace, this.only)) {
      const step = Math.ceil(one.t_us / step_us);
      if (!steps.has(step)) steps.set(step, one.type === "ok" ? "s" : "l");
    }
    return [...steps.values()].join("");
  }
}
