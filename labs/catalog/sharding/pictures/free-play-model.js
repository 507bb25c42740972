// @ts-check
// The facts that sharding's free play draws and describes. Loads are counted from the requests.
import { clamp, messagesIn, recentNotes, recentOperations } from "/static/player/drawing.js";
import { catalogueOf, nameOf, shardsOf } from "./keys.js";

/** @import { Fields, Node, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readShards>[number]} Shard */
/**
 * @typedef {object} Cat
 * @property {string} key
 * @property {string} shard
 * @property {number} degrees
 * @property {boolean} isFamous
 * @property {boolean} isFailing
 * @property {boolean} isMoved
 */

const WINDOW_US = 3_000_000;
const HANGING_US = 2_000_000; // the scenario's objective
const REFUSING_US = 400_000;
/** @type {Tone[]} */
const SHARD_TONES = [1, 2, 3, "term-7", "term-4", "term-5", 6, "term-3", 4, "term-8", 5, "term-6"];

/** @param {string} id */
export const chooseShardTone = (id) => SHARD_TONES[Number(id.slice(1)) - 1];

/**
 * The client asks for all keys in turn, so a load that is counted over whole rounds stands still.
 * @param {View} view
 * @param {string} id
 */
function measureLoad(view, id) {
  const { keys, rate_per_s, service_us } = view.settings;
  const gap_us = Math.floor(1e6 / rate_per_s);
  const round_us = clamp(keys * gap_us, 500_000, 2_000_000);
  const rounds = Math.floor((view.t_us - gap_us / 2) / round_us);
  const end_us = rounds * round_us + gap_us / 2; // between two requests
  const span_us = clamp(rounds, 1, 2) * round_us;
  const requests = messagesIn(view, end_us - span_us, end_us).filter(
    ({ type, dst }) => type === "Request" && dst === id,
  );
  return Math.round((100 * requests.length * service_us) / span_us);
}

/** @param {View} view */
export function readShards(view) {
  const coordinator = view.state.nodes.m1.state;
  const moved = "moved_keys" in coordinator ? coordinator.moved_keys : [];
  const refusals = messagesIn(view, view.t_us - REFUSING_US, view.t_us).filter(
    ({ fields }) => fields.outcome === "busy",
  );
  const catalogue = catalogueOf(view.state);
  const famous = findFamous(view);
  const owners = findNewOwners(view);
  return shardsOf(view.state).map((/** @type {Node} */ node) => {
    /** @type {string[]} */
    const keys = node.state.held;
    /** @type {Cat[]} */
    const cats = keys
      .filter((key) => key === famous || (owners.get(key) ?? node.id) === node.id)
      .map((key) => ({
        key,
        shard: node.id,
        degrees: catalogue.get(key).degrees,
        isFamous: key === famous,
        isFailing: node.status !== "up",
        isMoved: moved.includes(key),
      }));
    return {
      node,
      cats,
      name: nameOf(node),
      isSpare: node.state.role === "spare",
      load: measureLoad(view, node.id),
      waiting: node.status === "down" ? 0 : node.state.waiting,
      hanging:
        node.status === "down"
          ? listHanging(view).filter(({ key }) => keys.includes(key)).length
          : 0,
      isRefusing: refusals.some(({ src }) => src === node.id),
    };
  });
}

/**
 * Every key once, the most popular first. A replicated key counts for the shard of its arc.
 * @param {View} view
 * @param {Shard[]} shards
 * @returns {Cat[]}
 */
export function listCats(view, shards) {
  const { catalogue, points } = view.state.nodes.m1.state;
  /** @type {Map<string, Cat>} */
  const byKey = new Map();
  for (const cat of shards.flatMap(({ cats }) => cats)) {
    const next =
      points.find((/** @type {Fields} */ { degrees }) => degrees >= cat.degrees) ?? points[0];
    if (!byKey.has(cat.key) || next?.shard === cat.shard) byKey.set(cat.key, cat);
  }
  return catalogue.flatMap((/** @type {Fields} */ { key }) => byKey.get(key) ?? []);
}

/**
 * In degrees. There are none under another placement, or with too many virtual nodes to draw.
 * @param {View} view
 */
export function listArcs(view) {
  /** @type {{degrees: number, shard: string}[]} */
  const points = view.state.nodes.m1.state.points;
  return points.map(({ degrees, shard }, index) => {
    const from = index ? points[index - 1].degrees : points[points.length - 1].degrees - 360;
    return { from, to: degrees, shard };
  });
}

/** @param {View} view */
export function explainPlacement(view) {
  const { scheme, members, points, virtual_nodes } = view.state.nodes.m1.state;
  if (points.length) return "Each cat is a key. It belongs to the next shard clockwise.";
  if (scheme === "ring") return `Each shard has ${virtual_nodes} virtual nodes, too many to draw.`;
  const rule = scheme === "modulo" ? `hash mod ${members.length}` : scheme;
  return `Keys are placed by ${rule}, which ignores the ring.`;
}

/** @param {View} view */
export function readScore(view) {
  const coordinator = view.state.nodes.m1.state;
  if (!("score" in coordinator) || !coordinator.score.shard) return undefined;
  const { shard, ring, modulo, ring_total, modulo_total } = coordinator.score;
  const verb = coordinator.members.includes(shard) ? "add" : "remove";
  return {
    change: `to ${verb} ${nameOf({ id: shard })}`,
    rows: [
      { label: "Ring", moved: ring, isUsed: coordinator.scheme === "ring" },
      { label: "Modulo", moved: modulo, isUsed: coordinator.scheme === "modulo" },
    ],
    totals: modulo_total > modulo ? `In all: ${ring_total} vs ${modulo_total}` : "",
  };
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
function findFamous(view) {
  const { popularity } = view.state.nodes.c1.state;
  return popularity === "uniform" ? "" : view.state.nodes.m1.state.catalogue[0].key;
}

/** @param {View} view */
const listFailures = (view) =>
  recentOperations(view, 1_000_000).filter(
    ({ type, invoke }) => type !== "ok" && ["read", "write"].includes(invoke.f),
  );

/** @param {View} view */
const listHanging = ({ state, t_us }) =>
  Object.values(state.operations).filter((invoke) => t_us - invoke.t_us > HANGING_US);

/**
 * A request to a stopped shard hangs for long before it fails, perhaps after the shard is back.
 * Judged by its failures alone, the outage would look healthy and the repair would not.
 * @param {View} view
 */
export function findAlarm(view) {
  const { state } = view;
  const absent = shardsOf(state).filter(
    (/** @type {Node} */ node) => node.status !== "up" && node.state.held.length > 0,
  );
  const count = listHanging(view).length;
  const hanging = count ? `${count} ${count === 1 ? "request hangs" : "requests hang"}` : "";
  if (absent.length) {
    const [first, second] = absent;
    const outage = second ? `${absent.length} shards down` : `${nameOf(first)} ${first.status}`;
    return hanging ? `${outage}: ${hanging}` : outage;
  }
  const failures = listFailures(view);
  const areOld = failures.every((failure) => failure.t_us - failure.invoke.t_us > HANGING_US);
  if (failures.length && areOld) return "Earlier requests are timing out";
  const overloaded = shardsOf(state).find(({ id }) => measureLoad(view, id) > 100);
  return hanging || (overloaded ? `${nameOf(overloaded)} overloaded` : "");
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
  const { phase, members, keys_to_move, virtual_nodes } = state.nodes.m1.state;
  if (phase === "moving")
    return `Moving keys under load: ${keys_to_move} of ${settings.keys} change shard`;
  const copies = shardsOf(state).filter((node) =>
    node.state.held.includes(findFamous(view)),
  ).length;
  if (copies > 1) return `The famous cat is copied: ${copies} shards share its reads`;
  const points = virtual_nodes > 1 ? `, ${virtual_nodes} virtual nodes each` : "";
  if (!keys_to_move) return `${settings.keys} keys on ${members.length} shards${points}`;
  return `${members.length} shards, after moving ${keys_to_move} of ${settings.keys} keys`;
}

/** @param {View} view */
export function describe(view) {
  const score = readScore(view);
  const rows = readShards(view).map(({ node, name, cats, load, waiting }) => [
    name,
    node.status === "up" ? node.state.role : node.status,
    cats.length,
    `${load} %`,
    waiting,
    cats.some(({ isFamous }) => isFamous) ? "yes" : "no",
  ]);
  return {
    summary: `${summarise(view)}. Failed requests in the last second: ${listFailures(view).length}.`,
    parts: [
      {
        title: "Shards",
        columns: ["Server", "State", "Keys", "Load", "Queue", "Famous cat"],
        rows,
      },
      {
        title: "Ring",
        items: [
          explainPlacement(view),
          ...listArcs(view).map(({ to, shard }) => `${nameOf({ id: shard })} stands at ${to}°.`),
        ],
      },
      {
        title: "Keys moved",
        items: score?.rows.map(({ label, moved }) => `${label}: ${moved} ${score.change}`) ?? [],
      },
    ],
  };
}
