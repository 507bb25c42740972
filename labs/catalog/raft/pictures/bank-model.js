// @ts-check
// The facts that all figures of the bank share.
import { lastIndex } from "/static/player/drawing.js";

/** @import { Fields, Node, View } from "/static/player/figure/types.js" */

/** @param {View} view */
export const listServers = ({ state }) =>
  Object.values(state.nodes).filter(({ kind }) => kind === "server");

/** @param {View} view */
export const countQuorum = ({ settings }) =>
  Math.floor(settings.nodes / 2) + Number(settings.majority);

/** @param {Node} server */
export const isLeader = ({ status, state }) => status === "up" && state.role === "leader";

/** @param {string} command */
export const nameCommand = (command) => command.replace("=", " €") || "no-op";

/**
 * The log from an index on. Entry 1 is the no-op of the first term, and is the same everywhere.
 * @param {Node} server
 * @returns {Fields[]}
 */
export function readLog({ state }, first = 2) {
  /** @type {Fields[]} */
  const log = state.log;
  return log
    .map(({ term, command, client }, offset) => {
      const index = state.log_first + offset;
      const isCommitted = index <= state.commit_index;
      return { index, term, client, label: nameCommand(command), isCommitted };
    })
    .filter(({ index }) => index >= first);
}

/**
 * The servers whose logs have this server's last entry, whether it knows that or not.
 * @param {View} view
 * @param {Node} server
 */
export function listHolders(view, server) {
  const last = readLog(server, 1).at(-1);
  return listServers(view).filter((other) =>
    readLog(other, 1).some(({ index, term }) => index === last?.index && term === last?.term),
  );
}

/**
 * The servers that a leader knows to have its last entry, beginning with itself.
 * @param {Node} leader
 */
export function listAcknowledgers(leader) {
  const { match_index } = leader.state;
  const followers = Object.keys(match_index).filter((id) => match_index[id] >= lastIndex(leader));
  return [leader.id, ...followers];
}

/**
 * @param {View} view
 * @param {string} name
 * @returns {Fields[]}
 */
export function listPayments(view, name) {
  return view.state.nodes[name].state.payments;
}

/**
 * @param {View} view
 * @param {string} name
 * @returns {{name: string, outcome: string, tone: "plain" | "warn" | "ok" | "bad"}}
 */
export function readCustomer(view, name) {
  const payment = listPayments(view, name).at(-1);
  if (!payment) return { name, outcome: "wants to pay", tone: "plain" };
  const { outcome, euros } = payment;
  if (outcome === "waiting") return { name, outcome: "still waiting", tone: "warn" };
  return { name, outcome: `€${euros} ${outcome}`, tone: outcome === "paid" ? "ok" : "bad" };
}

/** @param {Node} server */
export function describeLog(server) {
  const entries = readLog(server, 1).map(
    ({ index, term, label, isCommitted }) =>
      `${label} (index ${index}, term ${term}${isCommitted ? "" : ", not known to be committed"})`,
  );
  const { overwritten } = server.state;
  return entries.join(", ") + (overwritten && `; ${nameCommand(overwritten)} was overwritten`);
}
