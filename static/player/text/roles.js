// How a node looks and is called at a moment: its status first (a stopped leader is stopped), then
// its role, by the lab's table.
import { fill } from "./descriptions.js";

const STATUS = {
  down: { family: "state", tone: "down", shape: "circle", word: "stopped" },
  paused: { family: "state", tone: "paused", shape: "circle", word: "paused" },
};

/**
 * {family, tone, shape, word}: a tone with its token family, a shape and a word, so that colour is
 * never alone.
 */
export function look(node, topology) {
  const role = topology.roles?.[node.state[topology.role]];
  const own = { family: "role", tone: "follower", shape: "circle", word: "", ...role };
  if (isSpare(node, topology)) own.word = "spare";
  return STATUS[node.status]
    ? { ...own, ...STATUS[node.status], shape: node.status === "paused" ? own.shape : "circle" }
    : own;
}

/** Whether its role belongs to the members of a cluster, and it is not one of them. */
export function isSpare({ id, state }, topology) {
  const members = state[topology.roles?.[state[topology.role]]?.members];
  return members?.length > 0 && !members.includes(id);
}

/** "term 4"; nothing where the one field that it shows is empty. */
export function badge(node, topology) {
  const { badge: template = "" } = topology;
  const [, field] = /^\{(\w+)\}$/.exec(template) ?? [];
  return field && node.state[field] === "" ? "" : filled(template, node);
}

/** A text of the lab's with fields of the node's state; empty before the node has said anything. */
export function filled(template, node) {
  const text = fill(template, node.state);
  return text.includes("{") ? "" : text;
}

/** The node's whole look in words, for those who hear it. */
export function describe(node, topology) {
  const name = topology.names?.[node.id] ?? node.id;
  return [name, look(node, topology).word, badge(node, topology), node.zone && `in ${node.zone}`]
    .filter(Boolean)
    .join(", ");
}

/**
 * The node that a selector of the lab's (`leader`: the name of a role) means at this moment, if any
 * is up.
 */
export function nodeInRole(state, topology, role) {
  return (
    Object.values(state.nodes).find(
      (node) => node.status === "up" && node.state[topology.role] === role,
    ) ?? null
  );
}
