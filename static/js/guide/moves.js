// @ts-check
// Whether a step of a guide asks for the move that the reader makes in a figure.
import { expectsMove, termsOf } from "./conditions.js";

/** @import { Fields } from "../../player/figure/types.js" */
/** @typedef {{control?: Fields, label?: string, action?: string, args?: Fields}} Move */

/**
 * @param {HTMLElement} step
 * @param {Move} move
 * @param {{lab: Fields, figure: Fields, state: Fields | null}} run
 */
export function isAskedFor(step, move, { lab, figure, state }) {
  const words = step.querySelector(".guide-words")?.textContent ?? "";
  if (move.label && words.includes(move.label)) return true;

  /** @type {Fields[]} */
  const terms = termsOf(step.dataset.see, lab, figure);
  // An author may ask for a click on the picture in words alone, and wait only for its effect.
  if (!terms.some((term) => term.isReaders)) return !move.label;
  if (!terms.some((term) => expectsMove(term, move))) return false;

  /** @type {Fields[][]} */
  const [links, buttons] = [
    lab.steps,
    move.control?.kind === "buttons" ? move.control.options : [],
  ];
  const named = [
    ...links.filter(({ name }) => step.querySelector(`.guide-words [data-step="${name}"]`)),
    ...buttons.filter(({ label }) => words.includes(label)),
  ].filter(({ action }) => action === move.action);
  const { args = {} } = move;
  const role = state?.nodes[args.node]?.state[lab.topology.role];
  // A number may be only an example, and a node may be a selector that only the engine resolves.
  const agrees = (/** @type {[string, any]} */ [name, value]) =>
    name === "node"
      ? !lab.topology.roles?.[value] || value === role
      : typeof args[name] !== "string" || args[name] === value;
  return !named.length || named.some((one) => Object.entries(one.args ?? {}).every(agrees));
}
