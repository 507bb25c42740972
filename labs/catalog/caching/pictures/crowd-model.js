// @ts-check
// The facts that the figure of the crowd draws, quotes and describes.
import { commandsSoFar, keepTries, recentOperations } from "/static/player/drawing.js";

/** @import { Fields, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readCrowd>} Crowd */

const SLOW_MS = 1000;
const SERVED_SPAN_US = 2_000_000;

/** @param {number} ms */
export const formatWait = (ms) => `${(ms / 1000).toFixed(1)} s`;

/** @param {View} view */
export function readCrowd(view) {
  const { state, constants, t_us } = view;
  const client = state.nodes.c1.state;
  /** @type {Fields[][]} */
  const [waiters, tries] = [client.waiters, client.stampedes];
  const entry = state.nodes.n1.state.held.find((/** @type {Fields} */ { key }) => key === "k0");
  const isServedStale = entry && client.stampede?.defence === "serve stale";
  return {
    size: client.crowd,
    page: entry?.expires_us > t_us ? "cached" : isServedStale ? "stale" : "missing",
    queue: waiters.filter(({ kind }) => kind !== "cache"),
    parked: waiters.filter(
      ({ kind, since_us }) => kind === "cache" && t_us - since_us > constants.noticed_us,
    ),
    isUnderWay: Boolean(client.stampede),
    latest: client.stampede ?? tries.at(-1),
    tries: keepTries(view, "stampedes", tries),
  };
}

/**
 * @param {View} view
 * @param {Crowd} crowd
 * @returns {{name: string, outcome: string, tone?: "ok" | "warn" | "bad"}}
 */
export function readAna(view, { queue, isUnderWay, latest }) {
  const { t_us, show } = view;
  const name = "Ana";
  const payment = queue.find(({ kind }) => kind === "payment");
  if (payment)
    return {
      name,
      outcome: `waiting to pay, ${formatWait((t_us - payment.since_us) / 1000)}`,
      tone: "warn",
    };
  if (isUnderWay || !latest) return { name, outcome: "about to pay for her order" };
  if (show.collapse && !countBacklog(view)) return { name, outcome: "can pay again", tone: "ok" };
  if (latest.has_failed) return { name, outcome: "her payment failed", tone: "bad" };
  const tone = latest.payment_ms > SLOW_MS ? "bad" : "ok";
  return { name, outcome: `waited ${formatWait(latest.payment_ms)} to pay`, tone };
}

/**
 * The seconds for which the page has been missing since the reader let it expire.
 * @param {View} view
 */
export function measureOutage(view) {
  const expiry = commandsSoFar(view).findLast(({ action }) => action === "expire_hot_key");
  return expiry && readCrowd(view).page === "missing" ? (view.t_us - expiry.t_us) / 1e6 : 0;
}

/**
 * The percentage of the latest reads that got the page.
 * @param {View} view
 */
export function measureServed(view) {
  const reads = recentOperations(view, SERVED_SPAN_US).filter(({ invoke }) => invoke.f === "read");
  const served = reads.filter(({ type }) => type === "ok");
  return reads.length ? Math.round((100 * served.length) / reads.length) : null;
}

/**
 * The queries that wait for the database, including those whose shoppers have given up.
 * @param {View} view
 * @returns {number}
 */
export const countBacklog = ({ state }) => state.nodes.db.state.queue;

/** @param {(stampede: Fields) => number} read */
const measureAtEnd = (read) => (/** @type {View} */ view) => {
  const { isUnderWay, latest } = readCrowd(view);
  return latest && !isUnderWay ? read(latest) : null;
};
export const NUMBERS = {
  outage: measureOutage,
  served: measureServed,
  backlog: countBacklog,
  sent: measureAtEnd(({ queries }) => queries),
  delayed: measureAtEnd(({ delayed }) => delayed),
  payment: measureAtEnd(({ payment_ms }) => payment_ms / 1000),
};

/** @param {View} view */
export function describe(view) {
  const crowd = readCrowd(view);
  const { size, page, queue, parked, tries } = crowd;
  const columns = ["Crowd", "Defence", "Queries", "Shoppers who waited", "Ana’s wait"];
  const rows = tries.map((attempt) => [
    attempt.crowd,
    attempt.defence || "none",
    attempt.queries,
    attempt.delayed,
    formatWait(attempt.payment_ms),
  ]);
  return {
    summary: `${size} shoppers per second read the page, which is ${page}. Ana: ${readAna(view, crowd).outcome}.`,
    parts: [
      {
        title: "Waiting now",
        items: view.show.collapse
          ? [
              `At the database: ${countBacklog(view)}`,
              `${measureServed(view) ?? 0} % of the shoppers get the page`,
            ]
          : [`At the database: ${queue.length}`, `At the cache: ${parked.length}`],
      },
      ...(rows.length ? [{ title: "Your tries", columns, rows }] : []),
    ],
  };
}
