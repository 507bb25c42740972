// @ts-check
// What the customers of a run experience, and how a crowd of a few figures shows it. Pure.
import { sum } from "../player/state/lists.js";

/** @typedef {{served: number, waiting: number, failed: number, harmed?: number}} Customers */

const SCATTER = 7; // shares no factor with the size of a crowd, so the unlucky stand among the others

/**
 * One mood for each of `seats` figures, in proportion to the customers. Whatever happened to a
 * single customer gets a figure, because those who bear a failure must be seen.
 * @param {Customers | undefined} customers @param {number} seats
 */
export function listMoods(customers, seats) {
  const { served = 0, waiting = 0, failed = 0, harmed = 0 } = customers ?? {};
  const all = served + waiting + failed;
  const moods = Object.entries({ harmed, failed, waiting }).flatMap(([mood, count]) => {
    // each harmed customer has a figure, as long as the others can still be seen
    const share = Math.round(
      mood === "harmed" ? Math.min(count, seats / 3) : (seats * count) / all,
    );
    return Array(count && Math.min(Math.max(1, share), seats)).fill(mood);
  });
  const step = seats % SCATTER ? SCATTER : 1;
  return Array.from(
    { length: seats },
    (_, seat) => moods[(seat * step + 3) % seats] ?? (served ? "served" : "idle"),
  );
}

/**
 * Those of the last moments: `ended` counts their requests, and `crowds` are the states of the
 * clients' nodes. A run of an earlier version does not say who is waiting.
 * @param {{ok: number, failed: number}} ended @param {any[]} crowds
 * @returns {Customers}
 */
export function countCustomers({ ok, failed }, crowds) {
  const waiting = sum(crowds.map(({ overdue = 0 }) => overdue));
  return { served: ok, waiting, failed, harmed: sum(crowds.map(({ harm }) => countHarmed(harm))) };
}

/** @param {string} [harm] sentences such as "3 customers were charged twice." */
export function countHarmed(harm = "") {
  const counts = [...harm.matchAll(/\d[\d,]*/g)].map(([digits]) =>
    Number(digits.replaceAll(",", "")),
  );
  return Math.max(0, ...counts);
}

/** @param {string} harm */
export function dropCounts(harm) {
  return harm.replaceAll(/\d[\d,]* customers? (was|were)/g, "Customers were");
}

/** @param {Customers} customers */
export function describeCustomers({ served, waiting, failed, harmed }) {
  const all = served + waiting + failed;
  /** @param {number} count */
  const share = (count) => `${Math.max(1, Math.round((100 * count) / all))} %`;
  const troubles = [
    harmed && "some are harmed",
    failed && `${share(failed)} get an error`,
    waiting && `${share(waiting)} wait`,
  ];
  return troubles.filter(Boolean).join(", ") || (served ? "all are served" : "");
}
