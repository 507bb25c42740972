// @ts-check
// The database's queries and the shoppers who wait for each, worked out from the run's messages.
import { messagesIn } from "/static/player/drawing.js";

/** @import { Message, View } from "/static/player/figure/types.js" */
/** @typedef {{key: string, shoppers: number, isWrite: boolean, isLost: boolean}} Query */

/**
 * The queries in the order of service. After them come, by product, the shoppers whose request was
 * lost with a node or a link, and who can only wait for their timeout.
 * @param {View} view
 * @returns {Query[]}
 */
export function listQueries(view) {
  const { state, t_us, settings } = view;
  const messages = messagesIn(view, t_us - settings.timeout_ms * 1000, t_us);
  const requests = listQueuedRequests(view, messages);
  const queries = requests.map(({ type, fields }) => ({
    key: fields.key,
    shoppers: Number(state.operations[fields.trace]?.f === "read"),
    isWrite: type === "Write",
    isLost: false,
  }));
  const underWay = new Set([...requests, ...state.flight].map(({ fields }) => fields.trace));
  const parked = findParkedTraces(view, messages);
  for (const { operation, f, key } of Object.values(state.operations)) {
    if (f !== "read" || underWay.has(operation)) continue;
    const shared = queries.find(
      (query) => query.key === key && !query.isWrite && (query.isLost || parked.has(operation)),
    );
    const isAnswered =
      parked.has(operation) && state.flight.some(({ fields }) => fields.key === key);
    if (shared) shared.shoppers += 1;
    else if (!isAnswered) queries.push({ key, shoppers: 1, isWrite: false, isLost: true });
  }
  return queries;
}

/**
 * The requests that have reached a node, and that it has not answered.
 * @param {View} view
 * @param {Message[]} messages
 * @param {string} id
 */
function listUnanswered({ t_us }, messages, id) {
  const identify = (/** @type {Message} */ { fields }) => fields.trace || fields.key;
  const answered = new Set(
    messages.filter(({ src, dst }) => src === id && dst !== "db").map(identify),
  );
  return messages
    .filter(
      ({ dst, arrives_us, fate }) =>
        dst === id && arrives_us <= t_us && !["lost", "cut"].includes(fate),
    )
    .filter((message) => !answered.has(identify(message)));
}

/**
 * A node says how many requests it has. It lost any older ones when it was stopped.
 * @param {Message[]} requests
 * @param {import("/static/player/figure/types.js").Node} node
 * @param {number} count
 */
function keepSurvivors(requests, { status }, count) {
  if (status === "paused") return requests;
  return status === "up" && count ? requests.slice(-count) : [];
}

/**
 * @param {View} view
 * @param {Message[]} messages
 */
function listQueuedRequests(view, messages) {
  const { db } = view.state.nodes;
  return keepSurvivors(listUnanswered(view, messages, "db"), db, db.state.queue + db.state.busy);
}

/**
 * The lookups that wait in a cache node for somebody else's query.
 * @param {View} view
 * @param {Message[]} messages
 */
function findParkedTraces(view, messages) {
  const caches = Object.values(view.state.nodes).filter(({ state }) => state.parked);
  const lookups = caches.flatMap((node) => {
    const gets = listUnanswered(view, messages, node.id).filter(({ type }) => type === "Get");
    return keepSurvivors(gets, node, node.state.parked);
  });
  return new Set(lookups.map(({ fields }) => fields.trace));
}

/**
 * Single flight merges only new misses, so the queries from before it was turned on stay queued.
 * @param {Query[]} queries
 */
export function describeLeftovers(queries) {
  const keys = queries.filter(({ isLost, isWrite }) => !isLost && !isWrite).map(({ key }) => key);
  const duplicates = keys.length - new Set(keys).size;
  return duplicates > 1 ? `${duplicates} older duplicates are still queued` : "";
}

/** @param {Query[]} queries */
export function describeWaiting(queries) {
  const countShoppers = (/** @type {Query[]} */ some) =>
    some.reduce((sum, { shoppers }) => sum + shoppers, 0);
  const reads = queries.filter(({ isLost, isWrite }) => !isLost && !isWrite);
  const waiting = countShoppers(reads);
  const stranded = countShoppers(queries) - waiting;
  const name = (/** @type {number} */ count) =>
    count === 1 ? "1 shopper waits" : `${count} shoppers wait`;
  if (!waiting) return stranded ? `${name(stranded)} in vain` : "No shopper is waiting";
  const served = `${name(waiting)} for ${reads.length} ${reads.length === 1 ? "query" : "queries"}`;
  return stranded ? `${served}, ${stranded} in vain` : served;
}
