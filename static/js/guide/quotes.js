// @ts-check
// The numbers that the result of a step quotes. lessons/content/guides.py marks their sentences.
import { formatNumber } from "../../player/figure/numbers.js";

/** @typedef {Record<string, number | null>} Values The numbers of a figure, by their names. */

/**
 * Writes the values into the step's result. A sentence stays hidden if it lacks one of them.
 * @param {Element} step
 * @param {{name: string, unit: string, decimals: number}[]} numbers
 * @param {{before: Values, now: Values}} values
 */
export function fillQuotes(step, numbers, { before, now }) {
  for (const sentence of step.querySelectorAll(".guide-quote")) {
    let isComplete = true;
    for (const place of sentence.querySelectorAll("[data-quote]")) {
      const [name, when] = String(place.getAttribute("data-quote")).split(" ");
      const number = numbers.find((one) => one.name === name);
      if (!number) continue; // ordinary text in braces
      const value = (when ? before : now)[name] ?? null;
      const unit = number.unit === "$" ? "" : number.unit;
      place.textContent = `${formatNumber(number, value)}\u00a0${unit}`.trim();
      isComplete &&= value !== null;
    }
    sentence.toggleAttribute("hidden", !isComplete);
  }
}
