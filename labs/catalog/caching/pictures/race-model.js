// @ts-check
// The facts that the figure of the race draws, quotes and describes.
import { formatPrice, keepTries } from "/static/player/drawing.js";

/** @import { Fields, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readSteps>[number]} Step */

/**
 * The steps in their order, each with the two prices after it. `at_us` is set once it has run.
 * @param {View} view
 */
export function readSteps({ state, constants }) {
  const { key, order, steps_us, fetched, leases } = state.nodes.c1.state;
  const wasRejected = state.nodes.n1.state.rejected === key;
  const carried = fetched ? formatPrice(fetched) : "";
  /** @type {Record<string, string[]>} */
  const words = {
    r: ["Ana reads", carried ? `and gets ${carried}` : "the database", carried],
    s: [
      "Ana stores",
      wasRejected ? "✕ rejected" : carried ? `her ${carried}` : "what she read",
      carried,
    ],
    w: [
      "Shop writes",
      `the new ${formatPrice(constants.new_price)}`,
      formatPrice(constants.new_price),
    ],
    d: ["Shop deletes", "the cache entry", "✕"],
  };
  let [database, cache, holdsLease] = [constants.old_price, 0, false];
  return [...order].map((letter, index) => {
    if (letter === "w") database = constants.new_price;
    if (letter === "s" && !wasRejected) cache = fetched;
    if (letter === "d") cache = 0;
    const lease =
      letter === "r" && leases ? "lease" : letter === "d" && holdsLease ? "cancelled" : "";
    if (letter !== "w") holdsLease = lease === "lease";
    const [title, detail, cargo] = words[letter];
    const isRejected = letter === "s" && wasRejected;
    return {
      letter,
      index,
      title,
      detail,
      cargo,
      database,
      cache,
      isRejected,
      lease,
      at_us: steps_us[index],
    };
  });
}

/**
 * The orders that moving one step can give. Ana cannot store a price before she has read it.
 * @param {string} order
 * @param {string} letter
 */
export function listMoves(order, letter) {
  const others = order.replace(letter, "");
  return [...order]
    .map((_, index) => ({ index, moved: others.slice(0, index) + letter + others.slice(index) }))
    .filter(({ moved }) => moved !== order && moved.indexOf("r") < moved.indexOf("s"));
}

/**
 * @param {View} view
 * @returns {{name: string, outcome: string, tone?: "ok" | "bad"}}
 */
export function readBen({ state, constants }) {
  const { price } = state.nodes.c1.state;
  if (!price) return { name: "Ben", outcome: "comes afterwards" };
  const isStale = price === constants.old_price;
  const outcome = `sees the ${isStale ? "old" : "new"} price, ${formatPrice(price)}`;
  return { name: "Ben", outcome, tone: isStale ? "bad" : "ok" };
}

export const NUMBERS = {
  price: (/** @type {View} */ { state }) => state.nodes.c1.state.price || null,
};

/** @param {View} view */
export function describe(view) {
  const nameOrder = (/** @type {string} */ order) =>
    [...order].map((letter) => view.constants.steps[letter]).join(", ");
  const { order, races } = view.state.nodes.c1.state;
  return {
    summary: `The order is ${nameOrder(order)}. Ben ${readBen(view).outcome}.`,
    parts: [
      {
        title: "After each step",
        columns: ["Step", "Database", "Cache"],
        rows: readSteps(view).map(({ title, detail, database, cache, at_us }) => [
          `${title} ${detail}`,
          ...[database, cache].map((price) => (at_us ? formatPrice(price) : "not yet")),
        ]),
      },
      {
        title: "Your tries",
        columns: ["Order", "Leases", "Ben saw"],
        rows: keepTries(view, "races", races).map((/** @type {Fields} */ race) => [
          nameOrder(race.order),
          race.leases ? "on" : "off",
          formatPrice(race.price),
        ]),
      },
    ].filter(({ rows }) => rows.length),
  };
}
