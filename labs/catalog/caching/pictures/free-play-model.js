// @ts-check
// The facts that caching's free play draws and describes.
import { messagesIn, recentOperations } from "/static/player/drawing.js";

/** @import { Fields, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof listProducts>[number]} Product */

const PRODUCTS_MAX = 30;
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

/** @param {View} view */
export function listProducts(view) {
  const { products } = view.constants;
  /** @type {Fields[]} */
  const held = listCaches(view)
    .filter(({ status }) => status === "up")
    .flatMap(({ state }) => state.held);
  return Array.from({ length: Math.min(view.settings.keys, PRODUCTS_MAX) }, (_, number) => {
    const key = `k${number}`;
    const kind = products[number % products.length];
    const entry = held.find((row) => row.key === key && row.expires_us > view.t_us);
    const latest = view.state.nodes.db.state.versions[key] ?? 0;
    return {
      key,
      kind,
      name: `${kind} ${Math.floor(number / products.length) + 1}`,
      price: findPrice(view, key, latest),
      cached: entry ? findPrice(view, key, entry.version) : 0,
      isStale: entry ? entry.version < latest : false,
      left_us: entry ? entry.expires_us - view.t_us : 0,
    };
  });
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
export function readDatabase({ state, settings }) {
  const { status, state: database } = state.nodes.db;
  const { queue } = database;
  const counters = Object.values(state.nodes).filter((node) => "refusals" in node.state);
  // Up to version 6 of the lab, only the database counted.
  const refused = counters.length
    ? counters.reduce((sum, node) => sum + node.state.refusals, 0)
    : database.refused;
  if (status !== "up")
    return { queue: 0, refused, isFailing: true, summary: "The database is not running" };
  const wait_ms = (queue * settings.database_ms) / settings.workers;
  const isFailing = wait_ms >= settings.overload_ms || queue >= settings.queue_max;
  const condition = isFailing ? "overloaded" : queue > settings.workers ? "busy" : "keeping up";
  return { queue, refused, isFailing, summary: `The database is ${condition}` };
}

/** @param {View} view */
export function describe(view) {
  const { summary, queue, refused } = readDatabase(view);
  const products = listProducts(view);
  const stale = products.filter(({ isStale }) => isStale);
  const cached = products.filter((product) => product.cached).length;
  return {
    summary: `${summary}: ${queue} waiting, ${refused} refused. ${cached} of ${products.length} prices are cached.`,
    parts: [
      {
        title: "Lookups",
        items: measureLookups(view).map(({ label, percent }) => `${percent} % ${label}`),
      },
      {
        title: "Stale prices",
        columns: ["Product", "Cache", "Database"],
        rows: stale.map((product) => [product.name, `$${product.cached}`, `$${product.price}`]),
      },
    ],
  };
}

/** @param {View} view */
export function findAlarm(view) {
  if (view.state.nodes.db.status !== "up") return "Database down";
  return readDatabase(view).isFailing ? "Overloaded" : "";
}
