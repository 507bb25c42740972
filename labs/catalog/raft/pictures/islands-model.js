// @ts-check
// The facts that the islands figure draws, quotes and describes.
import { roleOf } from "/static/player/drawing.js";
import {
  countQuorum,
  describeLog,
  isLeader,
  listPayments,
  listServers,
  nameCommand,
  readCustomer,
  readLog,
} from "./bank-model.js";

/** @import { View } from "/static/player/figure/types.js" */

export const CUSTOMERS = ["Ana", "Ben"];

/** @param {View} view */
export function isSplit(view) {
  return view.state.links.some(({ src, dst, how }) => how.cut && src === "Ana" && dst === "Ben");
}

/**
 * The servers that a customer can reach, and whether they can commit.
 * @param {View} view
 * @param {string} name
 */
export function readIsland(view, name) {
  const servers = listServers(view).filter(({ state }) => !isSplit(view) || state.island === name);
  const hasQuorum = servers.length >= countQuorum(view);
  const [enough, tooFew] = view.settings.majority
    ? ["a majority", "a minority"]
    : ["a quorum", "no quorum"];
  const title = `${servers.length} of ${view.settings.nodes}: ${hasQuorum ? enough : tooFew}`;
  const leader = servers.find(isLeader);
  const customer = readCustomer(view, name);
  if (customer.tone === "warn" && !leader) customer.outcome = "finds no leader";
  const [erased] = listErased(view, name);
  if (erased && customer.tone === "ok")
    Object.assign(customer, { outcome: `€${erased.euros} paid, lost`, tone: "bad" });
  const earlier = listPayments(view, name).slice(0, -1);
  const before = earlier.findLast(({ outcome }) => outcome === "overwritten") ?? earlier.at(-1);
  return {
    servers,
    hasQuorum,
    title,
    leader,
    customer,
    before: before ? `before: €${before.euros} ${before.outcome}` : "",
  };
}

/**
 * The customer's confirmed payments that were overwritten, which takes a quorum below a majority.
 * @param {View} view
 * @param {string} name
 */
function listErased(view, name) {
  if (view.settings.majority) return [];
  const servers = listServers(view);
  return listPayments(view, name).filter(({ outcome, euros }) => {
    const command = `${name}=${euros}`;
    const isKept = servers.some((server) =>
      readLog(server).some(({ label }) => label === nameCommand(command)),
    );
    return (
      outcome === "paid" && !isKept && servers.some(({ state }) => state.overwritten === command)
    );
  });
}

/** @param {View} view */
export function countErased(view) {
  return CUSTOMERS.flatMap((name) => listErased(view, name)).length;
}

/**
 * Both islands, if the minority has a leader and the majority has a newer one that has committed.
 * @param {View} view
 */
function findRivals(view) {
  const islands = CUSTOMERS.map((name) => readIsland(view, name));
  const [minority, majority] = islands[0].hasQuorum ? islands.reverse() : islands;
  if (!minority.leader || !majority.leader) return undefined;
  const { term } = minority.leader.state;
  const hasSettled = majority.servers.every((server) => {
    const last = readLog(server).at(-1);
    return last?.isCommitted && last.term > term;
  });
  return hasSettled && minority.servers.every(({ state }) => state.term <= term)
    ? { minority, majority }
    : undefined;
}

/** @param {View} view */
export function countLedIslands(view) {
  if (findRivals(view)) return CUSTOMERS.length;
  // While the majority is electing a leader, the count has not settled.
  const islands = CUSTOMERS.map((name) => readIsland(view, name));
  return islands.every(({ hasQuorum, leader }) => hasQuorum === Boolean(leader)) ? 1 : null;
}

/** @param {View} view */
export function countStranded(view) {
  const rivals = findRivals(view);
  if (!rivals) return 0;
  const { minority, majority } = rivals;
  const isStored = minority.servers.every((server) =>
    readLog(server).some(
      ({ client, isCommitted }) => client === minority.customer.name && !isCommitted,
    ),
  );
  return Number(isStored && minority.customer.tone === "warn" && majority.customer.tone === "ok");
}

/** @param {View} view */
export function countVictims(view) {
  return CUSTOMERS.filter((name) => view.state.nodes[name].state.losses).length;
}

/** @param {View} view */
export function describe(view) {
  const islands = CUSTOMERS.map((name) => readIsland(view, name));
  const reach = islands.map(({ customer, title }) => `${customer.name} reaches ${title}.`);
  return {
    summary: `The islands are ${isSplit(view) ? "split" : "joined"}. ${reach.join(" ")}`,
    parts: [
      {
        title: "Customers",
        items: islands.map(
          ({ customer, before }) =>
            `${customer.name}: ${customer.outcome}${before && `; ${before}`}`,
        ),
      },
      {
        title: "Servers",
        columns: ["Server", "Island", "Role", "Term", "Log"],
        rows: listServers(view).map((server) => [
          server.id,
          server.state.island,
          roleOf(server).word,
          server.state.term,
          describeLog(server),
        ]),
      },
    ],
  };
}
