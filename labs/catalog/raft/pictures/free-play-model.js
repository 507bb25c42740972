// @ts-check
// The facts that Raft's free play draws and describes.
import { lastIndex, roleOf } from "/static/player/drawing.js";
import { isLeader, listServers } from "./bank-model.js";
import { describeForks, findTerm, listForks } from "./free-play-columns.js";

/** @import { Fields, Node, View } from "/static/player/figure/types.js" */

export const CUSTOMERS = ["Ana", "Ben", "Eve"];

/**
 * The leader of the newest term, the members, and the servers that have ever taken part.
 * @param {View} view
 */
export function readCluster(view) {
  const servers = listServers(view);
  const [leader] = servers.filter(isLeader).sort((a, b) => b.state.term - a.state.term);
  const [furthest] = [...servers].sort((a, b) => b.state.commit_index - a.state.commit_index);
  /** @type {string[]} */
  const members = (leader ?? furthest).state.members ?? [];
  const active = servers.filter(({ state }, index) => index < view.settings.nodes || state.term);
  return { servers, leader, members, active };
}

/** @param {View} view */
export function summarise(view) {
  const { leader, members, servers } = readCluster(view);
  const running = servers.filter(({ id, status }) => members.includes(id) && status === "up");
  if (2 * running.length <= members.length)
    return `No majority: ${running.length} of ${members.length} servers are running`;
  const majority = listPartitions(view).find((ids) => judgeSide(view, ids).tone === "ok");
  if (!majority) return "No majority: no side can elect or commit";
  if (leader && !majority.includes(leader.id))
    return `Leader cut off: ${leader.id} cannot reach a majority`;
  if (leader) {
    const rival = servers.find((server) => server !== leader && isLeader(server));
    const detail = rival
      ? `, but ${rival.id} has not heard`
      : `, elected by ${leader.state.votes.length} votes`;
    return `${leader.id} leads in term ${leader.state.term}${detail}`;
  }
  const isVoting = running.some(({ state }) => state.role !== "follower");
  return isVoting ? "No leader: the servers are voting" : "No leader: election timers are running";
}

/** @param {View} view */
export function findAlarm(view) {
  const [problem, detail] = summarise(view).split(":");
  return detail ? problem : "";
}

/**
 * The members of which a leader knows that they have this entry, including itself.
 * @param {Node} leader
 * @param {number} index
 * @returns {number}
 */
export function countAcks({ id, state }, index) {
  const hasEntry = (/** @type {string} */ member) =>
    member === id || state.match_index[member] >= index;
  return state.members.filter(hasEntry).length;
}

/**
 * A candidate counts votes, and a leader the acknowledgements of its newest entry. The winning
 * votes stay until the term's first entry is committed, so that there is time to read them.
 * @param {Node} server
 */
export function readTally(server) {
  const { role, votes, members, log, commit_index } = server.state;
  if (server.status !== "up" || role === "follower") return undefined;
  const isNew = log.at(-1)?.command === "" && commit_index < lastIndex(server);
  const countsAcks = role === "leader" && !isNew;
  const count = countsAcks ? countAcks(server, lastIndex(server)) : votes.length;
  const unit = countsAcks ? "acks" : role === "pre-candidate" ? "pre-votes" : "votes";
  return { share: `${count} of ${members.length}`, unit, isMajority: 2 * count > members.length };
}

/**
 * The groups of servers between which every link is cut.
 * @param {View} view
 */
export function listPartitions(view) {
  const cuts = new Set(
    view.state.links.filter(({ how }) => how.cut).map(({ src, dst }) => `${src} ${dst}`),
  );
  /** @type {string[][]} */
  let groups = [];
  for (const { id } of readCluster(view).active) {
    const linked = groups.filter((group) =>
      group.some((peer) => !cuts.has(`${id} ${peer}`) || !cuts.has(`${peer} ${id}`)),
    );
    groups = [...groups.filter((group) => !linked.includes(group)), [...linked.flat(), id]];
  }
  return groups;
}

/**
 * @param {View} view
 * @param {string[]} ids The servers on one side of a partition.
 * @returns {{text: string, tone: "ok" | "bad"}}
 */
export function judgeSide(view, ids) {
  const { members } = readCluster(view);
  const count = ids.filter(
    (id) => members.includes(id) && view.state.nodes[id].status === "up",
  ).length;
  const isMajority = 2 * count > members.length;
  const text = `${count} of ${members.length}: ${isMajority ? "a majority" : "no majority"}`;
  return { text, tone: isMajority ? "ok" : "bad" };
}

/** @param {string} command */
function nameEntry(command) {
  const [key, value] = command.split("=");
  if (command.startsWith("members ")) return `${command.split(" ").length - 1} nodes`;
  return CUSTOMERS.includes(key) ? `${key} €${value}` : command || "no-op";
}

/**
 * A stopped server has forgotten its commit index, so the others' logs tell what is committed.
 * @param {View} view
 * @param {Node} server
 * @param {number} index
 */
export function isCommitted(view, server, index) {
  const witnesses = server.status === "down" ? listServers(view) : [server];
  const term = findTerm(server, index);
  return witnesses.some(
    (other) => index <= other.state.commit_index && findTerm(other, index) === term,
  );
}

/**
 * @param {View} view
 * @param {Node} server
 * @returns {{index: number, term: number, label: string, isCommitted: boolean}[]}
 */
export function listEntries(view, server) {
  const { state } = server;
  return state.log.map((/** @type {Fields} */ { term, command }, /** @type {number} */ offset) => {
    const index = state.log_first + offset;
    return {
      index,
      term,
      label: nameEntry(command),
      isCommitted: isCommitted(view, server, index),
    };
  });
}

/**
 * @param {View} view
 * @param {string} name
 * @returns {{name: string, outcome: string, detail: string, tone: "plain" | "warn" | "ok" | "bad"}}
 */
export function readCustomer(view, name) {
  const { doing, server, setback, receipts } = view.state.nodes[name].state;
  const shorten = (/** @type {string} */ command) => command.replace(`${name}=`, "€");
  const receipt = receipts.at(-1);
  if (doing) {
    const detail = setback || `asks ${server}`;
    return { name, outcome: `${shorten(doing)} waiting`, detail, tone: "warn" };
  }
  if (!receipt) {
    const outcome = name === CUSTOMERS[0] ? "waits for you" : "about to pay";
    return { name, outcome, detail: "", tone: "plain" };
  }
  const what = shorten(`${receipt.key}=${receipt.value ?? "none"}`);
  if (!receipt.server)
    return { name, outcome: "timed out", detail: `${what} in doubt`, tone: "bad" };
  const verb = receipt.is_read ? "read" : receipt.key === name ? "paid" : "saved";
  const detail = `${receipt.server}, after ${receipt.wait_ms} ms`;
  return { name, outcome: `${what} ${verb}`, detail, tone: "ok" };
}

/** @param {View} view */
export function describe(view) {
  const { active, members } = readCluster(view);
  const forks = listForks(active.filter(({ id }) => members.includes(id)));
  const rows = active.map((server) => {
    const entries = listEntries(view, server)
      .slice(-5)
      .map(({ index, label, term }) => `${index}: ${label} (term ${term})`);
    const { term, commit_index } = server.state;
    const tally = readTally(server);
    return [
      server.id,
      roleOf(server).word,
      term,
      tally ? `${tally.share} ${tally.unit}` : "",
      commit_index,
      entries.join(", "),
    ];
  });
  const customers = CUSTOMERS.map((name) => readCustomer(view, name));
  const cuts = view.state.links.filter(({ how }) => how.cut);
  return {
    summary: `${summarise(view)}.${forks.length ? ` ${describeForks(forks)}.` : ""}`,
    parts: [
      { title: "Servers", columns: ["Server", "Role", "Term", "Count", "Committed", "Log"], rows },
      {
        title: "Customers",
        columns: ["Customer", "Request", "Answer"],
        rows: customers.map(({ name, outcome, detail }) => [name, outcome, detail]),
      },
      {
        title: "Connected servers",
        items: listPartitions(view).map(
          (ids) => `${ids.join(", ")} (${judgeSide(view, ids).text})`,
        ),
      },
      { title: "Cut links", items: cuts.map(({ src, dst }) => `${src} to ${dst}`) },
    ],
  };
}
