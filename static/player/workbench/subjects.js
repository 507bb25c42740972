// @ts-check
// Finds the subjects of free play whose pictures can draw a run (labs/pages/subjects.py).

/** @import { Fields } from "../figure/types.js" */
/** @typedef {{scenario: string, settings: Fields, commands: Fields[]}} RunFacts */

/**
 * @param {Fields} lab
 * @returns {Fields[]}
 */
export function listSubjects({ subjects }) {
  /** @type {Fields[]} */
  const figures = subjects?.figures ?? [];
  return figures.map((figure) => ({ ...figure, ...subjects.names[figure.owner] }));
}

/**
 * @param {Fields} parameters
 * @param {Fields} settings
 */
function areSet(parameters, settings) {
  return Object.entries(parameters).every(([name, value]) => settings[name] === value);
}

/**
 * @param {Fields} subject
 * @param {RunFacts} run
 */
export function canDraw(subject, { scenario, settings }) {
  return subject.scenarios.includes(scenario) && areSet(subject.needs, settings);
}

/**
 * A run does not store its subject. Unless the reader has chosen one, the subject whose controls
 * sent most of its commands wins, and then the one whose set-up the run shares most closely.
 * @param {Fields[]} subjects
 * @param {RunFacts} run
 * @param {string} [chosen]
 */
export function chooseSubject(subjects, run, chosen) {
  const fitting = subjects.filter((subject) => canDraw(subject, run));
  const rateSetUp = (/** @type {Fields} */ { scenario, parameters }) =>
    scenario === run.scenario && areSet(parameters, run.settings)
      ? Object.keys(parameters).length
      : -1;
  fitting.sort(
    (a, b) => countCommands(b, run) - countCommands(a, run) || rateSetUp(b) - rateSetUp(a),
  );
  return fitting.find(({ name }) => name === chosen) ?? fitting[0];
}

/**
 * @param {Fields} subject
 * @param {RunFacts} run
 */
function countCommands({ controls }, { commands }) {
  /** @type {Fields[]} */
  const options = controls.flatMap((/** @type {Fields} */ control) => control.options);
  return commands.filter(({ action }) => options.some((option) => option.action === action)).length;
}
