// @ts-check
// Whether a step of a guide asks for the move that the reader makes in a figure.
import { expectsMove, readAction } from "./conditions.js";

/** @import { Command, Needs } from "../../player/figure/staging.js" */
/** @import { Fields } from "../../player/figure/types.js" */
/** @import { Progress } from "./progress.js" */
/**
 * @typedef {{control?: Fields, label?: string, action?: string, args?: Fields, value?: unknown,
 *   isPlay?: true}} Move
 */
/** @typedef {{lab: Fields, state: Fields | null}} World The lab, and its nodes at the playhead. */

/**
 * @param {Move} move
 * @param {Needs} needs
 * @param {Progress} progress
 * @param {World} world
 */
export function isAskedFor(move, needs, progress, world) {
  const allTerms = [...progress.met, ...progress.waiting];
  const met = progress.met.length;
  if (move.isPlay || isTooEarly(move, allTerms, met, progress.seen)) return false;
  if (!fitsNeeds(move, needs, world)) return false;
  const awaitsAction = allTerms.some(({ names = [] }) =>
    names.some((/** @type {string} */ name) => readAction(name) === move.action),
  );
  if (!awaitsAction) {
    const isNeeded =
      needs.controls.includes(move.control?.name) ||
      needs.labels.includes(String(move.label)) ||
      needs.moves.some(({ action }) => action === move.action);
    if (isNeeded || !needs.isComplete) return true;
  }
  // A term allows one click on a node, but the `restart` of `restart_all or restart` takes several.
  const isOnce = needs.isComplete && !move.control && move.args?.node;
  return allTerms.some(
    (term, at) => expectsMove(term, move) && (!isOnce || at >= met || term.names?.length > 1),
  );
}

/**
 * Whether a button's move would meet this term in the way that the step means.
 * @param {Move} move
 * @param {Fields} term
 * @param {Needs} needs
 * @param {World} world
 */
export function meetsTerm(move, term, needs, world) {
  return Boolean(expectsMove(term, move)) && fitsNeeds(move, needs, world);
}

/**
 * Whether a move has the arguments that the step's links or its option give to its action, if any.
 * @param {Move} move
 * @param {Needs} needs
 * @param {World} world
 */
function fitsNeeds(move, needs, world) {
  const alike = needs.moves.filter(({ action }) => action === move.action);
  return !alike.length || alike.some((command) => isCommand(move, command, world));
}

/**
 * The one node at which an action is aimed, if there is one. An event has it in a list.
 * @param {Fields} [args]
 * @returns {string | undefined}
 */
export function findNode({ node, nodes } = {}) {
  const [first, other] = [node ?? nodes].flat();
  return other ? undefined : first;
}

/**
 * Whether the step's option names the subject of this action, and the move has another.
 * @param {Move} move
 * @param {Needs} needs
 * @param {World} world
 */
export function missesSubject({ action, args = {} }, needs, world) {
  if (needs.moves.some((one) => one.link && one.action === action)) return false;
  // The engine has replaced each selector by a list of nodes, which no button's argument equals.
  const plain = Object.entries(args).filter(([, value]) => !Array.isArray(value));
  const move = { action, args: { ...Object.fromEntries(plain), node: findNode(args) } };
  return !fitsNeeds(move, needs, world);
}

/**
 * @param {Move} move
 * @param {Command} command
 * @param {World} world
 */
export function isCommand({ action, args = {} }, command, world) {
  const agrees = (/** @type {[string, unknown]} */ [name, wanted]) =>
    name === "node" || (name === "nodes" && typeof wanted === "string")
      ? isNode(String(findNode(args)), String(wanted), world)
      : String(args[name] ?? wanted) === String(wanted);
  return action === command.action && Object.entries(command.args).every(agrees);
}

/**
 * Only the engine resolves a selector such as "any-follower", but its role can be checked here.
 * @param {string} id
 * @param {string} wanted A node's id, a role or another selector.
 * @param {World} world
 */
function isNode(id, wanted, { lab: { topology }, state }) {
  if (id === wanted || state?.nodes[wanted]) return id === wanted;
  const role = state?.nodes[id]?.state[topology.role];
  return Object.keys(topology.roles ?? {}).every((one) => one === role || !wanted.endsWith(one));
}

/**
 * Whether a move only plays a round, or the step allows it by name.
 * @param {Move} move
 * @param {{step: Element, lab: Fields}} guide
 */
export function isHarmless({ control, action }, { step, lab }) {
  const allowed = step.getAttribute("data-allow")?.split(" ") ?? [];
  if (allowed.some((name) => name === action || name === control?.name)) return true;
  return lab.actions.some((/** @type {Fields} */ one) => one.name === action && one.starts_round);
}

/**
 * Whether a move at a step's result does again what the step asked for.
 * @param {Move} move
 * @param {Needs} needs
 * @param {Progress} progress
 * @param {World} world
 */
export function repeatsStep(move, needs, progress, world) {
  const last = progress.terms.findLast((term) => expectsMove(term, move));
  if (last?.control) return last.control === move.control && last.holds(move.value);
  return Boolean(last) && isAskedFor(move, needs, progress, world);
}

/**
 * Whether the step wants this action only after a note that has not come yet.
 * @param {Move} move
 * @param {Fields[]} terms
 * @param {number} met
 * @param {string[]} seen
 */
function isTooEarly(move, terms, met, seen) {
  const at = terms.findIndex((term) => term.matches && expectsMove(term, move));
  const earlier = terms.slice(met, Math.max(at, 0)).filter(({ group }) => group < terms[at].group);
  return earlier.some((term) => term.matches && !term.isReaders && !seen.some(term.matches));
}

/**
 * Whether a move at a step's result is what the next step begins with. A repeat of the finished
 * step's action is not, because it may be the second half of a double click.
 * @param {Move} move
 * @param {Fields[]} finished The terms of the finished step.
 * @param {Fields[]} due The first terms of the next step.
 */
export function beginsStep(move, finished, due) {
  const isRepeat = finished.some((term) => term.matches && expectsMove(term, move));
  return due.some((term) =>
    term.control
      ? term.control === move.control && term.holds(move.value)
      : !isRepeat && expectsMove(term, move),
  );
}
