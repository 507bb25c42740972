// @ts-check
// Why a control would do nothing in this run or at this moment (labs/engine/requirements.py).

/** @import { Fields } from "../figure/types.js" */
/** @typedef {{name?: string, action: string, args?: Fields}} Control A step, or just an action. */
/** @typedef {{reason: string, scenario?: Fields}} Obstacle With a scenario that does not have it. */

/** @type {Record<string, string>} */
const STATUSES = { up: "running", down: "stopped", paused: "paused" };

/**
 * @param {Fields} lab
 * @param {Control} control
 * @param {Fields} settings
 * @param {Fields | null} state
 * @returns {Obstacle | null}
 */
export function findObstacle(lab, control, settings, state) {
  const action = lab.actions.find((/** @type {Fields} */ { name }) => name === control.action);
  /** @type {Fields[]} */
  const requirements = (lab.requirements ?? []).filter(
    (/** @type {Fields} */ { controls }) =>
      controls.includes(control.action) || controls.includes(control.name),
  );
  if (action.topic)
    requirements.push({
      parameters: { topic: [action.topic] },
      state: {},
      reason: "This belongs to another scenario.",
    });
  const unmet = requirements.find((requirement) => !allows(requirement, settings));
  if (unmet) return { reason: unmet.reason, scenario: findScenario(lab, requirements) };
  if (!state) return null;
  const reason =
    requirements.find((requirement) => !hasNode(requirement, state))?.reason ??
    explainNoTarget(lab, action, control.args ?? {}, state);
  return reason ? { reason } : null;
}

/**
 * @param {Fields} requirement
 * @param {Fields} settings
 */
function allows({ parameters }, settings) {
  return Object.keys(parameters).every((name) => parameters[name].includes(settings[name]));
}

/**
 * @param {Fields} requirement
 * @param {Fields} state
 */
function hasNode(requirement, { nodes }) {
  const wanted = Object.entries(requirement.state);
  const matches = (/** @type {Fields} */ { status, state }) =>
    status === "up" && wanted.every(([field, value]) => state[field] === value);
  return !wanted.length || Object.values(nodes).some(matches);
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
  const fitting = lab.scenarios.filter((/** @type {Fields} */ { parameters }) =>
    requirements.every((requirement) => allows(requirement, { ...defaults, ...parameters })),
  );
  return fitting.find(({ name }) => name === lab.free_play?.scenario) ?? fitting[0];
}

/**
 * @param {Fields} lab
 * @param {Fields} action
 * @param {Fields} args
 * @param {Fields} state
 */
function explainNoTarget(lab, action, args, { nodes, links }) {
  if (action.name === "heal" && !links.length) return "No link is broken.";
  if (
    action.name === "restart_all" &&
    Object.values(nodes).every(({ status }) => status !== "down")
  )
    return "No node is stopped.";
  const node = action.target === "node" && nodes[args.node];
  if (!node || !action.when?.length || action.when.includes(node.status)) return "";
  return `${lab.topology.names?.[args.node] ?? args.node} is ${STATUSES[node.status]}.`;
}
