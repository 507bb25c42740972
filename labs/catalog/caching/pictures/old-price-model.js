// @ts-check
// The facts that the figure of the price cut draws, quotes and describes.
import { formatPrice, keepTries, NAMES } from "/static/player/drawing.js";

/** @import { Fields, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readSale>} Sale */

/** @param {View} view */
export function readSale(view) {
  const { state, constants, t_us } = view;
  const { c1, n1, db } = state.nodes;
  const { old_price, new_price, customers } = constants;
  /** @type {Fields[]} */
  const purchases = c1.state.purchases.map(
    (/** @type {Fields} */ { price, is_miss, at_us }, /** @type {number} */ index) => ({
      price,
      is_miss,
      at_us,
      name: NAMES[index],
      isStale: index > 0 && price === old_price,
    }),
  );
  const isOver = purchases.length === customers;
  const entry = n1.state.held.find((/** @type {Fields} */ { key }) => key === c1.state.key);
  // The picture rests at the latest purchase before and after a sale.
  const hasBegun = c1.state.rounds > 0;
  const now_us = isOver || !hasBegun ? (purchases.at(-1)?.at_us ?? t_us) : t_us;
  return {
    purchases,
    hasBegun,
    isOver,
    price: db.state.versions[c1.state.key] ? new_price : old_price,
    cached: entry ? (entry.version ? new_price : old_price) : 0,
    left_us: entry ? Math.min(n1.state.ttl_us, Math.max(0, entry.expires_us - now_us)) : 0,
    ttl_us: n1.state.ttl_us,
    stale: purchases.filter(({ isStale }) => isStale).length,
    reads: purchases.filter(({ is_miss }) => is_miss).length,
    /** @type {Fields[]} */
    tries: keepTries(view, "sales", c1.state.sales),
  };
}

/** @param {Fields} attempt */
export const nameTry = ({ ttl_ms, invalidates }) =>
  `${ttl_ms / 1000} s${invalidates ? " + invalidate" : ""}`;

/** @param {"stale" | "reads"} field */
const countAtEnd = (field) => (/** @type {View} */ view) => {
  const sale = readSale(view);
  return sale.isOver ? sale[field] : null;
};
export const NUMBERS = { overpaid: countAtEnd("stale"), fetches: countAtEnd("reads") };

/** @param {View} view */
export function describe(view) {
  const { price, cached, stale, reads, purchases, tries } = readSale(view);
  const cache = cached ? `has ${formatPrice(cached)}` : "is empty";
  return {
    summary: `The database has ${formatPrice(price)}, and the cache ${cache}. So far ${stale} of the customers overpaid, and ${reads} needed the database.`,
    parts: [
      {
        title: "Your tries",
        columns: ["TTL", "Overpaid", "Database reads"],
        rows: tries.map((attempt) => [nameTry(attempt), attempt.stale, attempt.reads]),
      },
      {
        title: "Customers",
        columns: ["Name", "Paid", "Read from"],
        rows: purchases.map(({ name, price, isStale, is_miss }) => [
          name,
          `${formatPrice(price)}${isStale ? ", the old price" : ""}`,
          is_miss ? "database" : "cache",
        ]),
      },
    ].filter(({ rows }) => rows.length),
  };
}
