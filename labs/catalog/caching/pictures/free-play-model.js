// @ts-check
// The facts that caching's free play draws and describes.
import { formatPrice, messagesIn, recentOperations } from "/static/player/drawing.js";
import { describeWaiting, listQueries } from "./free-play-queue-model.js";

/** @import { Fields, Node, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof listProducts>[number]} Product */
/** @typedef {ReturnType<typeof listLimits>[number]} Limit */

const TTL_STOPS_MS = [1000, 2000, 5000, 10_000, 30_000, 60_000];
const CAPACITY_STOPS_KB = [2, 4, 6, 12];
const LONG_WAIT_US = 500_000;
const HANG_US = 2_000_000;
const WINDOW_US = 2_000_000;
const STEP_US = 250_000; // so that a number stands long enough to be read

/** @param {View} view */
export const listCaches = ({ state }) =>
  Object.values(state.nodes).filter((node) => node.state.role === "cache");

/**
 * A version is the time of its write. Each write takes $5 off, until the price starts over.
 * @param {View} view
 * @param {string} key
 * @param {number} version
 */
function findPrice({ state, constants }, key, version) {
  let cuts = 0;
  for (const client of Object.values(state.nodes).filter(({ kind }) => kind === "client")) {
    const { writes, versions } = client.state.written[key] ?? { writes: 0, versions: [] };
    cuts += writes - versions.filter((/** @type {number} */ later) => later > version).length;
  }
  return constants.old_price - 5 * ((cuts + Number(key.slice(1))) % 13);
}

/**
 * Products are numbered if there are more of them than kinds. A missing key has no kind.
 * @param {View} view
 * @param {string} key
 */
export function identifyProduct({ constants: { assortment }, settings }, key) {
  const index = Number(key.match(/^k(\d+)$/)?.[1]);
  /** @type {string} */
  const kind = assortment[index % assortment.length] ?? "";
  const number = settings.keys > assortment.length ? Math.floor(index / assortment.length) + 1 : "";
  return { kind, number, name: kind ? (number ? `${kind} ${number}` : `the ${kind}`) : key };
}

/**
 * The clients turn to the next node on the ring while they cannot reach a product's `home`.
 * @param {View} view
 * @param {string[]} preference
 */
function findNodes({ state, settings }, preference) {
  const ids = preference.filter((id) => id in state.nodes);
  const isReachable = (/** @type {string} */ id) =>
    state.nodes[id].status === "up" &&
    !state.links.some(
      ({ src, dst, how }) => how.cut && [src, dst].includes(id) && [src, dst].includes("c1"),
    );
  return {
    home: ids[0],
    node: (settings.writes !== "write-back" && ids.find(isReachable)) || ids[0],
  };
}

/** @param {View} view */
export function listProducts(view) {
  /** @type {string[][]} */
  const preferences = view.constants.preferences;
  return preferences.slice(0, view.settings.keys).map((preference, index) => {
    const key = `k${index}`;
    const { home, node } = findNodes(view, preference);
    const { status, state } = view.state.nodes[node];
    /** @type {Fields[]} */
    const entries = status === "up" ? state.held : [];
    const entry = entries.find((row) => row.key === key && row.expires_us > view.t_us);
    const latest = view.state.nodes.db.state.versions[key] ?? 0;
    return {
      ...identifyProduct(view, key),
      key,
      home,
      node,
      price: findPrice(view, key, latest),
      cached: entry ? findPrice(view, key, entry.version) : 0,
      isStale: entry ? entry.version < latest : false,
      left_us: entry ? entry.expires_us - view.t_us : 0,
    };
  });
}

/**
 * The TTL and the capacity, each with the values that the stage offers and its command.
 * @param {View} view
 */
export function listLimits(view) {
  const { settings } = view;
  const { ttl_us, capacity_bytes } = listCaches(view)[0].state;
  const sort = (/** @type {number[]} */ stops) => stops.sort((a, b) => a - b);
  return [
    {
      name: "TTL",
      value: ttl_us / 1000,
      stops: sort([...TTL_STOPS_MS, settings.ttl_ms]),
      format: (/** @type {number} */ ms) =>
        `${settings.jitter_percent ? "at most " : ""}${ms / 1000} s`,
      action: "set_ttl",
      arg: "ms",
    },
    {
      name: "Capacity",
      value: capacity_bytes / 1000,
      stops: sort([...CAPACITY_STOPS_KB, settings.capacity_kb]),
      format: (/** @type {number} */ kb) => `${kb}${nameUnit(view)} per node`,
      action: "set_capacity",
      arg: "kb",
    },
  ];
}

/**
 * Entries of equal size take 1 kB each, so they can simply be counted.
 * @param {View} view
 */
const nameUnit = ({ settings }) => (settings.sizes === "equal" ? "" : " kB");

/**
 * @param {View} view
 * @param {Node} node
 */
export function describeNode(view, { id, status, state }) {
  if (status !== "up") return `${id}: ${status === "down" ? "stopped" : status}`;
  return `${id}: ${Math.round(state.used_bytes / 1000)} of ${state.capacity_bytes / 1000}${nameUnit(view)}`;
}

/**
 * How the latest lookups went, in percent.
 * @param {View} view
 * @returns {{label: string, tone: Tone, percent: number}[]}
 */
export function measureLookups(view) {
  const end_us = view.t_us - (view.t_us % STEP_US);
  const messages = messagesIn(view, end_us - WINDOW_US, end_us);
  const lookups = messages.filter(({ type, arrives_us }) => type === "Get" && arrives_us <= end_us);
  const replies = new Map(
    messages.filter(({ type }) => type === "GetReply").map((reply) => [reply.fields.trace, reply]),
  );
  const { versions } = view.state.nodes.db.state;
  const outcomes = lookups.map(({ fields, arrives_us }) => {
    const reply = replies.get(fields.trace);
    // A lookup that had to wait for somebody else's query was a miss too.
    if (!reply || reply.fields.status === "miss" || reply.t_us > arrives_us) return "misses";
    const latest = versions[fields.key] ?? 0;
    return reply.fields.version < latest && latest < reply.t_us ? "stale hits" : "fresh hits";
  });
  /** @type {Record<string, Tone>} */
  const tones = { "fresh hits": "ok", "stale hits": "warn", misses: "accent" };
  return Object.entries(tones).map(([label, tone]) => {
    const count = outcomes.filter((outcome) => outcome === label).length;
    return { label, tone, percent: Math.round((100 * count) / (outcomes.length || 1)) };
  });
}

/**
 * The shopper who fared worst in the last whole second.
 * @param {View} view
 * @returns {{number: number, outcome: string, tone: "plain" | "ok" | "warn" | "bad"}}
 */
export function findUnluckiest(view) {
  const number = Math.floor(view.t_us / 1e6);
  const reads = recentOperations({ store: view.store, t_us: number * 1e6 }, 1e6).filter(
    ({ invoke }) => invoke.f === "read",
  );
  if (!reads.length) return { number, outcome: "is waiting", tone: "plain" };
  if (reads.some(({ type }) => type !== "ok"))
    return { number, outcome: "got an error page", tone: "bad" };
  const wait_s = Math.max(...reads.map(({ t_us, invoke }) => t_us - invoke.t_us)) / 1e6;
  if (wait_s >= 1) return { number, outcome: `waited ${wait_s.toFixed(1)} s`, tone: "bad" };
  const isWaiting = Object.values(view.state.operations).some(
    ({ f, t_us }) => f === "read" && view.t_us - t_us > LONG_WAIT_US,
  );
  if (isWaiting) return { number, outcome: "is still waiting", tone: "warn" };
  for (const { value, invoke } of reads) {
    const [seen, right] = [value, Math.max(value, invoke.t_us)].map((version) =>
      findPrice(view, invoke.key, version),
    );
    if (value >= 0 && seen !== right)
      return { number, outcome: `saw $${seen} instead of $${right}`, tone: "warn" };
  }
  return { number, outcome: "saw the right price", tone: "ok" };
}

/** @param {View} view */
export function readDatabase({ state, settings, t_us }) {
  const { status, state: database } = state.nodes.db;
  const { queue } = database;
  const counters = Object.values(state.nodes).filter((node) => "refusals" in node.state);
  // Up to version 6 of the lab, only the database counted.
  const refused = counters.length
    ? counters.reduce((sum, node) => sum + node.state.refusals, 0)
    : database.refused;
  if (status !== "up") return { refused, isFailing: true, summary: "The database is not running" };
  const wait_ms = (queue * settings.database_ms) / settings.workers;
  const isFailing = wait_ms >= settings.overload_ms || queue >= settings.queue_max;
  const condition = isFailing ? "overloaded" : queue > settings.workers ? "busy" : "keeping up";
  // A query that was lost with a node or a link keeps its lease, and so blocks its product.
  const hangs = Object.values(state.operations).some(
    (one) => one.f === "read" && t_us - one.t_us > HANG_US,
  );
  if (hangs && !queue) return { refused, isFailing, summary: "No queue, but reads hang" };
  return { refused, isFailing, summary: `The database is ${condition}` };
}

/** @param {View} view */
export function describe(view) {
  const { summary, refused } = readDatabase(view);
  const products = listProducts(view);
  const queries = listQueries(view);
  const cached = products.filter((product) => product.cached).length;
  return {
    summary: `${summary}. ${describeWaiting(queries)}. Refused so far: ${refused}. ${cached} of ${products.length} prices are cached.`,
    parts: [
      {
        title: "Lookups",
        items: measureLookups(view).map(({ label, percent }) => `${percent} % ${label}`),
      },
      {
        title: "Cache",
        items: [
          ...listLimits(view).map(({ name, value, format }) => `${name}: ${format(value)}`),
          ...listCaches(view).map((node) => describeNode(view, node)),
        ],
      },
      {
        title: "Prices",
        columns: ["Product", "Node", "Cache", "Database"],
        rows: products.map(({ name, node, cached, price }) => [
          name,
          node,
          formatPrice(cached),
          formatPrice(price),
        ]),
      },
      {
        title: "Queries",
        columns: ["Product", "Query", "Shoppers waiting"],
        rows: queries.map(({ key, shoppers, isWrite, isLost }) => [
          identifyProduct(view, key).name,
          isLost ? "lost" : isWrite ? "write" : "read",
          shoppers,
        ]),
      },
    ],
  };
}

/** @param {View} view */
export function findAlarm(view) {
  if (view.state.nodes.db.status !== "up") return "Database down";
  return readDatabase(view).isFailing ? "Overloaded" : "";
}
