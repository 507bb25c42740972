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
  if (!terms.some((term) => term.isReaders)) return !move.label && /click/i.test(words);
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
  // Only the engine resolves a selector such as "any-follower", but its role can be checked here.
  const agrees = (/** @type {[string, any]} */ [name, value]) =>
    name === "node"
      ? Object.keys(lab.topology.roles ?? {}).every(
          (one) => one === role || !`${value}`.endsWith(one),
        )
      : String(args[name] ?? value) === String(value);
  return !named.length || named.some((one) => Object.entries(one.args ?? {}).every(agrees));
}
