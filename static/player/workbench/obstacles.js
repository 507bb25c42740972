// @ts-check
// Why a control would do nothing in this run or at this moment (labs/engine/requirements.py).

/** @import { Fields } from "../figure/types.js" */
/** @typedef {{name?: string, action: string, args?: Fields}} Control A step, or just an action. */
/** @typedef {{settings: Fields, state: Fields, listCommands: () => Fields[]}} Situation */
/** @typedef {{reason: string, scenario?: Fields}} Obstacle With a scenario that does not have it. */

/** @type {Record<string, string>} */
const STATUSES = { up: "running", down: "stopped", paused: "paused" };
const RESTARTS = ["restart_all", "zone_up", "region_up"];
const OTHER_TOPIC = "This belongs to another scenario.";

/**
 * @param {Fields} lab
 * @param {Control} control
 * @param {Situation} situation
 * @returns {Obstacle | null}
 */
export function findObstacle(lab, control, situation) {
  const action = lab.actions.find((/** @type {Fields} */ { name }) => name === control.action);
  const target = situation.state.nodes[control.args?.node];
  /** @type {Fields[]} */
  const requirements = (lab.requirements ?? []).filter(
    (/** @type {Fields} */ { controls }) =>
      controls.includes(control.action) || controls.includes(control.name),
  );
  if (action.topic)
    requirements.unshift({ parameters: { topic: [action.topic] }, reason: OTHER_TOPIC });
  const unmet = requirements.find((requirement) => !isMet(requirement, target, situation));
  if (unmet && isGiven(unmet.parameters))
    return { reason: unmet.reason, scenario: findScenario(lab, requirements) };
  const reason = unmet?.reason ?? explainNoTarget(lab, action, target, situation.state);
  return reason ? { reason } : null;
}

/** @param {Fields} [condition] */
function isGiven(condition = {}) {
  return Object.keys(condition).length > 0;
}

/**
 * @param {Fields} condition
 * @param {Fields} values
 */
function allows(condition, values) {
  return Object.keys(condition).every((name) => condition[name].includes(values[name]));
}

/**
 * @param {Fields} requirement
 * @param {Fields | undefined} aimedAt Until it is chosen, any node may become the target.
 * @param {Situation} situation
 */
function isMet(
  { parameters, node, target, target_not, after },
  aimedAt,
  { settings, state, listCommands },
) {
  const flatten = (/** @type {Fields} */ { id, status, state }) => ({ ...state, id, status });
  const nodes = Object.values(state.nodes);
  const targets = aimedAt ? [aimedAt] : nodes;
  return (
    (isGiven(parameters) && allows(parameters, settings)) ||
    (isGiven(node) && nodes.some((other) => allows({ status: ["up"], ...node }, flatten(other)))) ||
    (isGiven(target) && targets.some((other) => allows(target, flatten(other)))) ||
    (isGiven(target_not) && targets.some((other) => !allows(target_not, flatten(other)))) ||
    (isGiven(after) &&
      listCommands().some(({ action, args }) => allows(after, { ...args, action })))
  );
}

/**
 * Free play comes first.
 * @param {Fields} lab
 * @param {Fields[]} requirements
 */
function findScenario(lab, requirements) {
  const defaults = Object.fromEntries(
    lab.parameters.map((/** @type {Fields} */ parameter) => [parameter.name, parameter.default]),
  );
  /** @type {Fields[]} */
  const fitting = lab.scenarios.filter((/** @type {Fields} */ scenario) =>
    requirements.every(({ parameters = {} }) =>
      allows(parameters, { ...defaults, ...scenario.parameters }),
    ),
  );
  return fitting.find(({ name }) => name === lab.subjects?.figures[0]?.scenario) ?? fitting[0];
}

/**
 * @param {Fields} lab
 * @param {Fields} action
 * @param {Fields | undefined} target
 * @param {Fields} state
 */
function explainNoTarget(lab, action, target, { nodes, links }) {
  if (action.name === "heal" && !links.length) return "No link is broken.";
  if (
    RESTARTS.includes(action.name) &&
    Object.values(nodes).every(({ status }) => status !== "down")
  )
    return "No node is stopped.";
  if (!target || !action.when?.length || action.when.includes(target.status)) return "";
  return `${lab.topology.names?.[target.id] ?? target.id} is ${STATUSES[target.status]}.`;
}
