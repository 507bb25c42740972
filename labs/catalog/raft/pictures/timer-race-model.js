// @ts-check
// The facts that the race of the election timeouts draws, quotes and describes.
import {
  commandsSoFar,
  lastArgs,
  recentNotes,
  roleOf,
  timeoutLeft,
} from "/static/player/drawing.js";
import { countQuorum, isLeader, listPayments, listServers } from "./bank-model.js";

/** @import { Fields, Node, View } from "/static/player/figure/types.js" */

const HISTORY_US = 60_000_000;

/**
 * A payment takes a round trip to the leader, one to the followers, and a disk sync on each.
 * @param {View} view
 */
export function computeUsualWait({ settings, constants }) {
  return 2 * (constants.customer_latency_us / 1000 + settings.latency_ms + settings.sync_ms);
}

/**
 * @param {View} view
 * @param {Node} server
 */
export function readTimeLeft(view, server) {
  return Math.max(0, Math.round(timeoutLeft(view, server) * view.settings.election_ms_max));
}

/**
 * The elections that it took to find the latest leader, or 1 if those events are not loaded.
 * @param {View} view
 */
function countElections(view) {
  const [last, before] = recentNotes(view, "became_leader", HISTORY_US).toReversed();
  return before ? last.fields.term - before.fields.term : 1;
}

/**
 * Ana's waits for a new leader, oldest first, each with the timeouts that were set then.
 * @param {View} view
 */
export function listFailovers(view) {
  /** @type {Fields[]} */
  const failovers = view.state.nodes.Ana.state.failovers;
  return failovers.map(({ old_leader, new_leader, ended_us, wait_ms }) => {
    const viewAtEnd = { ...view, t_us: ended_us };
    const elections = countElections(viewAtEnd);
    const least_ms = lastArgs(viewAtEnd, "set_timeout")?.ms;
    const { election_ms_min, election_ms_max } = view.settings;
    return {
      old_leader,
      new_leader,
      ended_us,
      wait_ms,
      elections,
      timeouts: least_ms ? `${least_ms}–${2 * least_ms}` : `${election_ms_min}–${election_ms_max}`,
    };
  });
}

/**
 * For how many milliseconds Ana's present payment has been open.
 * @param {View} view
 */
export function measureWaiting(view) {
  const payment = listPayments(view, "Ana").at(-1);
  return payment?.outcome === "waiting" ? (view.t_us - payment.began_us) / 1000 : 0;
}

/**
 * @param {View} view
 * @param {string} from
 * @param {string} to
 */
export function isCut({ state }, from, to) {
  return state.links.some(({ src, dst, how }) => how.cut && src === from && dst === to);
}

/**
 * The server that hears no other. It is deaf if its own messages still arrive.
 * @param {View} view
 */
export function findFault(view) {
  const ids = listServers(view).map(({ id }) => id);
  const id = ids.find((to) => ids.every((from) => from === to || isCut(view, from, to)));
  return id ? { id, isDeaf: !ids.some((to) => isCut(view, id, to)) } : undefined;
}

/**
 * @param {View} view
 * @returns {{name: string, outcome: string, tone: "ok" | "warn"}}
 */
export function readAna(view) {
  const wait_ms = measureWaiting(view);
  if (wait_ms > computeUsualWait(view))
    return {
      name: "Ana",
      outcome: `waiting for ${Math.round(wait_ms / 10) * 10} ms`,
      tone: "warn",
    };
  if (listServers(view).some((server) => server.status === "up" && isLeader(server)))
    return { name: "Ana", outcome: "payments go through", tone: "ok" };
  return { name: "Ana", outcome: "has no leader", tone: "warn" };
}

/** @param {View} view */
export function summarise(view) {
  const running = listServers(view).filter(({ status }) => status === "up");
  const [leader] = running.filter(isLeader).sort((a, b) => b.state.term - a.state.term);
  const fault = findFault(view);
  if (running.length < countQuorum(view)) return "Too few servers are running for a majority";
  if (fault && fault.id === leader?.id)
    return fault.isDeaf
      ? `${fault.id} sends heartbeats, but hears no replies`
      : `${fault.id} still leads, but reaches nobody`;
  if (fault && leader) return `${fault.id} hears no heartbeats from ${leader.id}`;
  if (leader) return `${leader.id}’s heartbeats keep refilling the timers`;
  if (lastArgs(view, "set_timeout")?.ms <= view.settings.latency_ms)
    return "Timers run out before any vote can arrive";
  const candidates = running.filter(({ state }) => state.role === "candidate");
  if (candidates.length > 1) return `${candidates.length} candidates compete for the votes`;
  if (candidates.length) return `${candidates[0].id} ran out first, and asks for votes`;
  return "No heartbeats: whose timer runs out first?";
}

/**
 * Ana's last wait, if the reader caused it by stopping the leader.
 * @param {View} view
 */
export function measureWait(view) {
  const [last, before] = listFailovers(view).toReversed();
  if (!last) return null;
  const hasCrashed = commandsSoFar(view).some(
    ({ action, args, t_us }) =>
      action === "crash" &&
      [last.old_leader, "leader"].includes(String(args?.node)) &&
      t_us > (before?.ended_us ?? 0) &&
      t_us < last.ended_us,
  );
  return hasCrashed ? last.wait_ms : null;
}

/** @param {number} ms */
const formatTime = (ms) => (ms ? `${ms} ms` : "none");

/**
 * A countdown has a value only while the run is paused, so that the table holds still.
 * @param {View} view
 * @param {Node} server
 */
export function describeTimeLeft(view, server) {
  const left_ms = readTimeLeft(view, server);
  return left_ms && view.playing ? "counting down" : formatTime(left_ms);
}

/** @param {Node} server */
export function describeVotes({ state: { role, votes, voted_for } }) {
  return role === "follower" ? `voted for ${voted_for || "nobody"}` : `has ${votes.length}`;
}

/** @param {View} view */
export function describe(view) {
  const { outcome } = readAna(view);
  return {
    summary: `Ana: ${view.playing ? outcome.replace(/ for \d+ ms/, "") : outcome}. ${summarise(view).replace(/\w$/, "$&.")}`,
    parts: [
      {
        title: "Servers",
        columns: ["Server", "Role", "Term", "Votes", "Time left", "Timeout in the last race"],
        rows: listServers(view).map((server) => [
          server.id,
          roleOf(server).word,
          server.state.term,
          describeVotes(server),
          describeTimeLeft(view, server),
          formatTime(server.state.raced_ms),
        ]),
      },
      {
        title: "Ana’s waits for a new leader",
        items: listFailovers(view).map(
          ({ wait_ms, new_leader, timeouts, elections }) =>
            `${wait_ms} ms for ${new_leader}, with timeouts of ${timeouts} ms${elections > 1 ? `, after ${elections} elections` : ""}`,
        ),
      },
    ],
  };
}
