// @ts-check
// The facts that the figure of a moving shard draws, quotes and describes.

/** @import { View } from "/static/player/figure/types.js" */
/** @typedef {{payer: number, outcome: "paid" | "refused" | "lost"}} Payment */

/** @type {Record<string, string>} */
export const SERVERS = { s1: "Server A", s2: "Server B" };
export const TONES = /** @type {const} */ ({ paid: "ok", refused: "warn", lost: "bad" });

/** @param {View} view */
export function readMove({ state, t_us, constants }) {
  const { owner, began_us, is_paused, by_hand, is_copying } = state.nodes.r1.state;
  const client = state.nodes.c1.state;
  return {
    owner,
    other: owner === "s1" ? "s2" : "s1",
    isMoving: began_us >= 0,
    isPaused: is_paused,
    isByHand: Boolean(by_hand),
    awaitsHand: began_us >= 0 && by_hand && !is_copying,
    isChecked: began_us < 0 && !client.unchecked && client.payments.length > 0,
    slots: (t_us - began_us) / constants.slot_us,
    payments: /** @type {Payment[]} */ (client.payments),
    earlier: /** @type {Payment[][]} */ (client.earlier_moves),
  };
}

/**
 * @param {View} view
 * @returns {{name: string, key: string, balance?: number, copy?: number, deleted?: number, isLost: boolean}[]}
 */
export function readAccounts(view) {
  const { owner, other, payments } = readMove(view);
  const { nodes } = view.state;
  return nodes.r1.state.accounts.map((/** @type {string} */ key, /** @type {number} */ index) => ({
    name: view.constants.payers[index],
    key,
    balance: nodes[owner].state.balances[key],
    copy: nodes[other].state.balances[key],
    deleted: nodes[other].state.deleted[key],
    isLost: payments.some(({ payer, outcome }) => payer === index && outcome === "lost"),
  }));
}

/**
 * An old balance can be compared with the new one only until its member pays again.
 * @param {View} view
 * @param {ReturnType<typeof readAccounts>[number]} account
 */
export function isComparable({ constants }, { balance = 0, deleted, isLost }) {
  return deleted !== undefined && balance + (isLost ? constants.payment : 0) <= deleted;
}

/**
 * @param {Payment[]} payments
 * @param {Payment["outcome"]} wanted
 */
const count = (payments, wanted) => payments.filter(({ outcome }) => outcome === wanted).length;

/** @param {Payment[]} payments */
export const summarise = (payments) =>
  `${count(payments, "lost")} lost, ${count(payments, "refused")} refused`;

/**
 * The member who paid last, unless the last move lost somebody's payment.
 * @param {View} view
 */
export function describePayer(view) {
  const { payers, payment } = view.constants;
  /** @type {Payment} */
  const { payer, outcome } =
    readMove(view).payments.find(({ outcome }) => outcome === "lost") ??
    view.state.nodes.c1.state.latest;
  const words = {
    paid: `paid in €${payment}`,
    refused: "can’t pay right now",
    lost: `“Where is my €${payment}?”`,
  };
  return { name: payers[payer], outcome: words[outcome] ?? "about to pay", tone: TONES[outcome] };
}

/** @param {View} view */
export function measureLost(view) {
  const { isChecked, payments } = readMove(view);
  return isChecked ? count(payments, "lost") : null;
}

/** @param {View} view */
export function measureRefused(view) {
  return measureLost(view) === 0 ? count(readMove(view).payments, "refused") : null;
}

/** @param {View} view */
export function describe(view) {
  const { owner, other, isMoving, isPaused, payments, earlier } = readMove(view);
  const showMoney = (/** @type {number | undefined} */ euros) =>
    euros === undefined ? "none" : `€${euros}`;
  const moves = [payments, ...earlier]
    .filter(({ length }) => length)
    .map((move) => {
      const outcomes = move.map(
        ({ payer, outcome }) => `${view.constants.payers[payer]}: ${outcome}`,
      );
      return `${summarise(move)} (${outcomes.join(", ")})`;
    });
  const place = isMoving ? `is moving to ${SERVERS[other]}` : `is on ${SERVERS[owner]}`;
  return {
    summary: `The shard ${place}, and ${isPaused ? "refuses" : "accepts"} payments.`,
    parts: [
      {
        title: "Balances",
        columns: ["Member", SERVERS[owner], SERVERS[other]],
        rows: readAccounts(view).map(({ name, balance, copy }) => [
          name,
          showMoney(balance),
          showMoney(copy),
        ]),
      },
      {
        title: "Payments during your moves, the latest first",
        items: moves.length ? moves : ["No move yet."],
      },
    ],
  };
}
