// What a step of a guide waits for: terms that are joined by "then" and must be met in that order.
// Terms that are joined by "&" form a group, whose order is free.
// lessons/content/guides.py describes and checks them.
import { positionOf } from "../../player/figure/controls.js";
import { formatNumber, numberAt } from "../../player/figure/numbers.js";

const CHANGE_PERCENT = 10; // less is not worth calling a rise or a fall

const COMPARE = {
  "=": (value, wanted) => String(value) === wanted,
  "<": (value, wanted) => value < Number(wanted),
  "<=": (value, wanted) => value <= Number(wanted),
  ">": (value, wanted) => value > Number(wanted),
  ">=": (value, wanted) => value >= Number(wanted),
};

/**
 * Each term is {isReaders, isMet({seen, moment, since_us, before})}. `isReaders` says that the
 * reader has to do it. `seen` lists the names that the run has shown, and a term takes those up to
 * its own. `before` has the figure's numbers from before the step changed anything.
 */
export function termsOf(written, lab, figure) {
  return written
    .split(" then ")
    .flatMap((part, group) =>
      part.split(" & ").map((text) => ({ ...readTerm(text, lab, figure), text, group })),
    );
}

function readTerm(term, lab, figure) {
  const [, seconds] = /^([\d.]+)s$/.exec(term) ?? [];
  if (seconds)
    return {
      isTime: true,
      isMet: ({ moment, since_us }) => moment.t_us >= since_us + seconds * 1e6,
    };
  if (term === "status = green")
    return { isMet: ({ moment }) => ["ok", "recovered"].includes(moment.verdict) };
  const [, name, sign, wanted] = /^(\S+) ([<>=]+) (.+)$/.exec(term) ?? [];
  if (name) return comparison(figure, name, (value) => COMPARE[sign](value, wanted));
  const [, changed, way, percent] = /^(\S+) (rises|falls)(?: by (\d+)%)?$/.exec(term) ?? [];
  if (changed) return change(figure, changed, way, Number(percent ?? CHANGE_PERCENT));
  return oneOf(term.split(" or "), lab);
}

/** The rises and falls at the end of a step, which must all still be true when it pauses. */
export function claimsOf(terms) {
  const last = terms.slice(terms.findLastIndex((term) => !term.isTime && !term.number) + 1);
  return last.filter(
    (term) => term.isChange && term === last.findLast(({ number }) => number === term.number),
  );
}

/**
 * Whether a term compares the control of a reader's move, or waits for its action.
 * @param {{control?: {options: {action: string}[]}, matches?: (name: string) => boolean}} term
 * @param {{control?: object, action?: string, args?: Record<string, any>}} move
 */
export function expectsMove(term, { control, action, args }) {
  if (term.control && control) return term.control === control;
  // a click on the picture can do what a control does
  if (term.control) return term.control.options.some((one) => action && one.action === action);
  return term.matches?.(`${action}(${args?.node})`);
}

/** Whether a term describes the set-up: it compares a control, or is in one group with such a term. */
export const isSetUp = (term, terms) =>
  Boolean(term.holds) && terms.some(({ control, group }) => control && group === term.group);

/**
 * Whether a comparison of a number is a condition of the result, and not just a stage on the way.
 * It is if it belongs to the set-up or only time follows, unless the step goes on to change it.
 */
function isCondition(term, terms) {
  if (!term.number || !term.holds) return false;
  const later = terms.filter(({ group }) => group > term.group);
  if (later.some(({ number, isReaders }) => isReaders || number === term.number)) return false;
  return isSetUp(term, terms) || later.every(({ isTime }) => isTime);
}

/**
 * The index of the first of `met` terms that the reader has undone, or -1. A number also changes by
 * itself, so it counts as undone only after a move since `since_us`.
 */
export function findUndone(terms, met, moment, since_us) {
  const isNewMove = ({ action, t_us }) => action && since_us < t_us && t_us <= moment.t_us;
  const findLastUse = ({ control }) =>
    terms.findLast((term) => expectsMove(term, { control, action: control.options[0].action }));
  const mustHold = (term) =>
    term.control
      ? term === findLastUse(term)
      : isCondition(term, terms) && moment.marks().some(isNewMove);
  const undone = terms.slice(0, met).find((term) => mustHold(term) && !term.isMet({ moment }));
  // The comparisons of a group hold only together.
  return terms.findIndex((term) => term.holds && term.group === undone?.group);
}

function change(figure, name, way, percent) {
  const number = figure.numbers.find((one) => one.name === name);
  return {
    number,
    isChange: true,
    isMet({ moment, before }) {
      const [from, to] = [before[name] ?? null, numberAt(number, moment, figure)];
      if (from === null || to === null) return false;
      const gain = way === "rises" ? to - from : from - to;
      const isVisible = formatNumber(number, from) !== formatNumber(number, to);
      return isVisible && gain >= (Math.abs(from) * percent) / 100;
    },
  };
}

function comparison(figure, name, holds) {
  const control = figure.controls.find((one) => one.name === name);
  const number = figure.numbers.find((one) => one.name === name);
  return {
    number,
    isReaders: Boolean(control),
    control,
    holds,
    isMet({ moment }) {
      const value = control
        ? control.options[positionOf(control, moment)].value
        : numberAt(number, moment, figure);
      return value !== null && holds(value);
    },
  };
}

/** "crash" for "crash(auth)". */
export const readAction = (/** @type {string} */ name) => name.split("(")[0];

/**
 * @param {string} name
 * @param {{actions: {name: string}[]}} lab
 */
export function isAction(name, lab) {
  return lab.actions.some((action) => action.name === readAction(name));
}

function oneOf(names, lab) {
  const matches = (name) => names.includes(name) || names.includes(readAction(name));
  return {
    names,
    matches,
    isReaders: names.some((name) => isAction(name, lab)),
    isMet({ seen, moment }) {
      const at = seen.findIndex(matches);
      seen.splice(0, at + 1);
      // a check reports only its first violation, which may have come during an earlier step
      return at >= 0 || names.some((name) => moment.state.checks[name]?.holds === false);
    },
  };
}
