// @ts-check
// The facts that the figure of eviction by hand draws, quotes and describes.
import { keepTries, NAMES } from "/static/player/drawing.js";

/** @import { Fields, View } from "/static/player/figure/types.js" */

/**
 * The hits and misses of the reader, LRU, the optimum and the reader's last try at the queue.
 * @param {View} view
 */
export function readScores(view) {
  const { visits, before, has_queue } = view.state.nodes.c1.state;
  /** @type {{name: string, hits: boolean[]}[]} */
  const rows = ["You", "LRU", "Optimum"].map((name) => ({
    name,
    hits: visits.map((/** @type {Fields} */ visit) => visit[name.toLowerCase()]),
  }));
  const isOver = has_queue && visits.length === view.constants.round;
  const rounds = [before, isOver ? rows[0].hits : []].filter(({ length }) => length);
  const last = keepTries(view, "rounds", rounds).at(isOver ? -2 : -1);
  if (has_queue && last) rows.push({ name: "Last try", hits: last });
  return rows.map((row) => ({ ...row, misses: row.hits.filter((isHit) => !isHit).length }));
}

/**
 * @param {View} view
 * @returns {{name: string, outcome: string, tone?: "ok" | "bad"}}
 */
export function readCustomer({ state }) {
  const { visits, wanted } = state.nodes.c1.state;
  const index = visits.length - 1;
  if (index < 0) return { name: NAMES[0], outcome: "about to choose" };
  const { you: isHit, waited_ms } = visits[index];
  const outcome = `${isHit ? "hit" : "miss"}, ${wanted[index]} in ${waited_ms} ms`;
  return { name: NAMES[index], outcome, tone: isHit ? "ok" : "bad" };
}

/** @param {View} view */
export function judgeRound(view) {
  const [yours, , optimum] = readScores(view);
  const extra = yours.misses - optimum.misses;
  if (!extra) return "Round over: as good as the optimum";
  return `${extra} avoidable ${extra === 1 ? "miss" : "misses"}: try a new round`;
}

export const NUMBERS = {
  yours: (/** @type {View} */ view) => readScores(view)[0].misses,
  lru: (/** @type {View} */ view) => readScores(view)[1].misses,
  avoidable(/** @type {View} */ view) {
    const [yours, , optimum] = readScores(view);
    return yours.misses - optimum.misses;
  },
};

/** @param {View} view */
export function describe(view) {
  const { cached, incoming, wanted, lru, optimum = [], has_queue } = view.state.nodes.c1.state;
  const [scores, { name, outcome }] = [readScores(view), readCustomer(view)];
  const list = (/** @type {string[]} */ products) => products.join(", ") || "nothing";
  const choice = incoming ? ` Evict one product to make room for the ${incoming}.` : "";
  const best = has_queue ? ` The optimum holds ${list(optimum)}.` : "";
  const rows = wanted.map((/** @type {string} */ product, /** @type {number} */ index) => [
    `${NAMES[index]}: ${product}`,
    ...scores.map(({ hits }) => (index >= hits.length ? "to come" : hits[index] ? "hit" : "miss")),
  ]);
  return {
    summary: `${name}: ${outcome}. Your cache holds ${list(cached)}, and LRU holds ${list(lru)}.${best}${choice}`,
    parts: [
      {
        title: "Requests",
        columns: ["Request", ...scores.map((score) => score.name)],
        rows: [...rows, ["Misses", ...scores.map(({ misses }) => misses)]],
      },
    ],
  };
}
