// @ts-check
// The facts that the figure with the waiting messages draws, quotes and describes.
import { commandsSoFar, lastArgs, remaining } from "/static/player/drawing.js";
import {
  countQuorum,
  describeLog,
  isLeader,
  listAcknowledgers,
  listHolders,
  listPayments,
  listServers,
  readCustomer,
  readLog,
} from "./bank-model.js";

/** @import { Fields, Node, View } from "/static/player/figure/types.js" */

/**
 * The leader, or the server that led until the reader stopped it.
 * @param {View} view
 */
export function findLeader(view) {
  const { nodes } = view.state;
  return listServers(view).find(isLeader) ?? nodes[lastArgs(view, "crash")?.node] ?? nodes.n1;
}

/**
 * The entry on its way to a follower, and the acknowledgement on its way back.
 * @param {View} view
 * @param {Node} server
 */
export function listMessages(view, server) {
  const leader = findLeader(view);
  return [
    [leader, server],
    [server, leader],
  ]
    .filter(([, receiver]) => receiver.status === "up")
    .map(([sender, receiver]) => ({
      src: sender.id,
      dst: receiver.id,
      isEntry: sender === leader,
      name:
        sender === leader ? `the payment to ${server.id}` : `the acknowledgement from ${server.id}`,
      isHeld: receiver.state.held.includes(sender.id),
      isLost: receiver.state.lost.includes(sender.id),
      wayLeft: remaining(view, receiver.id, `deliver ${sender.id}`),
    }))
    .filter(({ isHeld, isLost }) => isHeld || isLost);
}

/**
 * Whether the reader has dropped an earlier copy of a waiting message.
 * @param {View} view
 * @param {Fields} message
 */
export function isResent(view, { src, dst }) {
  /** @type {Fields[]} */
  const commands = commandsSoFar(view);
  const last = commands.findLast(
    ({ action, args }) => action === "pay" || (args?.a?.includes(src) && args.b.includes(dst)),
  );
  return last?.action === "drop_held";
}

/**
 * The reader's moves for each of Ana's payments, without those that found no message.
 * @param {View} view
 */
export function listTries(view) {
  /** @type {Fields[]} */
  const commands = commandsSoFar(view);
  return listPayments(view, "Ana").map(({ euros, outcome, began_us, ended_us }) => {
    const moves = commands.filter(
      (move) =>
        move.t_us >= began_us &&
        move.t_us < (ended_us || Infinity) &&
        !move.text?.startsWith("Nothing"),
    );
    const [delivered, dropped] = ["deliver_held", "drop_held"].map(
      (name) => moves.filter(({ action }) => action === name).length,
    );
    const label = `€${euros} ${outcome}: ${delivered} delivered, ${dropped} dropped`;
    const hasCrash = moves.some(({ action }) => action === "crash");
    return { isPaid: outcome === "paid", ended_us, hasCrash, delivered, label };
  });
}

/** @param {View} view */
export function countDelivered(view) {
  const last = listTries(view).at(-1);
  return last?.isPaid && !last.hasCrash ? last.delivered : null;
}

/** @param {View} view */
export function countRescued(view) {
  const last = listTries(view).at(-1);
  return last?.isPaid ? Number(last.hasCrash) : null;
}

/**
 * The logs that have the leader's last entry, unless it is committed or an answer is arriving.
 * @param {View} view
 */
export function countUnconfirmed(view) {
  const leader = findLeader(view);
  const servers = listServers(view);
  const isArriving = servers.some(({ id }) => remaining(view, leader.id, `deliver ${id}`));
  const last = readLog(leader).at(-1);
  if (isArriving || !isLeader(leader) || !last?.client || last.isCommitted) return null;
  return listHolders(view, leader).length;
}

/** @param {View} view */
export function describe(view) {
  const leader = findLeader(view);
  const known = listAcknowledgers(leader).join(", ");
  const servers = listServers(view);
  const knowledge = isLeader(leader)
    ? `The leader ${leader.id} knows that its last entry is stored on ${known}, and needs ${countQuorum(view)} servers.`
    : "No server leads.";
  return {
    summary: `Ana: ${readCustomer(view, "Ana").outcome}. ${knowledge}`,
    parts: [
      {
        title: "Logs",
        columns: ["Server", "Entries"],
        rows: servers.map((server) => [server.id, describeLog(server)]),
      },
      {
        title: "Messages",
        items: servers
          .flatMap((server) => listMessages(view, server))
          .map(({ name, isLost }) => `${isLost ? "Lost" : "Waiting"}: ${name}`),
      },
      { title: "Ana’s payments", items: listTries(view).map(({ label }) => label) },
    ],
  };
}
