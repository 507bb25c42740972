// @ts-check
// The facts that sharding's free play draws and describes. Loads are counted from the requests.
import { messagesIn, recentNotes, recentOperations } from "/static/player/drawing.js";
import { nameOf, shardsOf } from "./keys.js";

/** @import { Node, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readShards>[number]} Shard */

const WINDOW_US = 3_000_000;
const STEP_US = 750_000; // so that a number stands long enough to be read
const HANGING_US = 2_000_000; // the scenario's objective
const MOVED_US = 8_000_000;

/** @param {View} view */
export function readShards(view) {
  const end_us = view.t_us - (view.t_us % STEP_US);
  const span_us = Math.max(1, Math.min(WINDOW_US, end_us));
  const requests = messagesIn(view, end_us - span_us, end_us).filter(
    ({ type }) => type === "Request",
  );
  const transfers = messagesIn(view, view.t_us - MOVED_US, view.t_us).filter(
    ({ type }) => type === "Transfer",
  );
  const failed = listFailures(view).map(({ invoke }) => invoke.key);
  const famous = findFamous(view);
  const owners = findNewOwners(view);
  return shardsOf(view.state).map((/** @type {Node} */ node) => {
    const own = requests.filter(({ dst }) => dst === node.id);
    const arrived = transfers.filter(({ dst }) => dst === node.id).flatMap(listMovedKeys);
    /** @type {string[]} */
    const held = node.state.held.filter(
      (/** @type {string} */ key) => key === famous || (owners.get(key) ?? node.id) === node.id,
    );
    const toLoad = (/** @type {number} */ count) =>
      Math.round((100 * count * view.settings.service_us) / span_us);
    const cats = held.map((key) => ({
      key,
      load: toLoad(own.filter(({ fields }) => fields.key === key).length),
      isFamous: key === famous,
      isFailing: node.status !== "up" || failed.includes(key),
      hasMoved: arrived.includes(key),
    }));
    const isSpare = node.state.role === "spare";
    return { node, name: nameOf(node), isSpare, cats, load: toLoad(own.length) };
  });
}

/**
 * While a key moves, two shards hold it. It is drawn only in the one that now gets its requests.
 * @param {View} view
 */
function findNewOwners(view) {
  const { nodes } = view.state;
  const recent =
    nodes.m1.state.phase === "idle" ? [] : messagesIn(view, view.t_us - WINDOW_US, view.t_us);
  const served = recent.filter(
    ({ type, dst, fields }) =>
      type === "Request" && !fields.old && nodes[dst].state.held?.includes(fields.key),
  );
  return new Map(served.map(({ dst, fields }) => [fields.key, dst]));
}

/**
 * @param {import("/static/player/figure/types.js").Message} transfer
 * @returns {string[]}
 */
export const listMovedKeys = ({ fields }) =>
  fields.items.map((/** @type {string[]} */ item) => item[0]);

/** @param {View} view */
export function findFamous(view) {
  const { popularity } = view.state.nodes.c1.state;
  return popularity === "uniform" ? "" : view.state.nodes.m1.state.catalogue[0].key;
}

/** @param {View} view */
export const listFailures = (view) =>
  recentOperations(view, 1_000_000).filter(
    ({ type, invoke }) => type !== "ok" && ["read", "write"].includes(invoke.f),
  );

/**
 * A request to a stopped shard hangs for long before it fails, perhaps after the shard is back.
 * Judged by its failures alone, the outage would look healthy and the repair would not.
 * @param {View} view
 */
export function findAlarm(view) {
  const { state, t_us } = view;
  const absent = shardsOf(state).filter(
    (/** @type {Node} */ node) => node.status !== "up" && node.state.held.length > 0,
  );
  const count = Object.values(state.operations).filter(
    (invoke) => t_us - invoke.t_us > HANGING_US,
  ).length;
  const hanging = count ? `${count} ${count === 1 ? "request hangs" : "requests hang"}` : "";
  if (absent.length) {
    const [first, second] = absent;
    const outage = second ? `${absent.length} shards down` : `${nameOf(first)} ${first.status}`;
    return hanging ? `${outage}: ${hanging}` : outage;
  }
  const failures = listFailures(view);
  const areOld = failures.every((failure) => failure.t_us - failure.invoke.t_us > HANGING_US);
  return failures.length && areOld ? "Earlier requests are timing out" : hanging;
}

/**
 * What the reader must do before the change that is under way can finish, if anything.
 * @param {View} view
 */
function findRemedy({ state }) {
  const { phase, members, old_members } = state.nodes.m1.state;
  if (["idle", "asking"].includes(phase)) return "";
  const needed = ["m1", ...members, ...old_members];
  const absent = needed.map((id) => state.nodes[id]).find(({ status }) => status !== "up");
  if (absent) {
    const name = absent.id === "m1" ? "the coordinator" : nameOf(absent);
    return `${absent.status === "paused" ? "Resume" : "Start"} ${name}`;
  }
  const isCutOff = state.links.some(
    ({ src, dst, how }) =>
      how.cut && [src, dst].includes("m1") && needed.includes(src) && needed.includes(dst),
  );
  return isCutOff ? "Repair the links" : "";
}

/** @param {View} view */
export function summarise(view) {
  const { state, settings } = view;
  if (recentNotes(view, "change_refused", WINDOW_US).length)
    return "No keys can move while a shard is unreachable";
  const remedy = findRemedy(view);
  if (remedy) return `${remedy} to finish the rebalancing`;
  const { phase, members, keys_to_move } = state.nodes.m1.state;
  if (phase === "moving")
    return `Moving keys under load: ${keys_to_move} of ${settings.keys} change shard`;
  if (!keys_to_move) return `${members.length} shards hold ${settings.keys} keys`;
  return `${members.length} shards, after moving ${keys_to_move} of ${settings.keys} keys`;
}

/** @param {View} view */
export function describe(view) {
  const rows = readShards(view).map(({ node, name, cats, load }) => [
    name,
    node.status === "up" ? node.state.role : node.status,
    cats.length,
    `${load} %`,
    cats.some(({ isFamous }) => isFamous) ? "yes" : "no",
  ]);
  return {
    summary: `${summarise(view)}. Failed requests in the last second: ${listFailures(view).length}.`,
    parts: [{ title: "Shards", columns: ["Server", "State", "Keys", "Load", "Famous cat"], rows }],
  };
}
