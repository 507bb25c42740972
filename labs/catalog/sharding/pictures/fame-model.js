// @ts-check
// The facts that the figure of the famous cat draws, quotes and describes.
import { commandsSoFar, lastArgs, recentOperations } from "/static/player/drawing.js";

/** @import { View } from "/static/player/figure/types.js" */
/** @typedef {{name: string, key: string, home: string}} Cat */
/** @typedef {{cat: string, holders: string[]}} Fame */
/** @typedef {ReturnType<typeof readShards>[number]} Shard */

const SHARDS = ["s1", "s2", "s3", "s4"];
const FAILED_US = 1_500_000; // for which a failed read counts
const SETTLE_US = 2_500_000;

/**
 * @param {View} view
 * @returns {{cats: Cat[], fame: Fame, famous: Cat | undefined}}
 */
export function readCats({ state }) {
  const { cats, fame } = state.nodes.m1.state;
  return { cats, fame, famous: cats.find((/** @type {Cat} */ { name }) => name === fame.cat) };
}

/**
 * A shard's load is the rate of requests that it gets, in percent of its capacity. The holders of
 * the famous cat share its reads, but each of them applies every write.
 * @param {View} view
 */
export function readShards(view) {
  const { cats, fame } = readCats(view);
  const perCat = (lastArgs(view, "rate")?.per_s ?? view.settings.rate_per_s) / cats.length;
  const { fans_per_s, likes_per_s = 0 } = view.constants;
  return SHARDS.map((id) => {
    const residents = cats.filter(({ home }) => home === id);
    const computeLoad = (/** @type {Fame} */ { cat, holders }) => {
      const usual = perCat * residents.filter(({ name }) => name !== cat).length;
      const fans = holders.includes(id) ? (fans_per_s + perCat) / holders.length + likes_per_s : 0;
      return Math.round(((usual + fans) * view.settings.service_us) / 10_000);
    };
    return {
      id,
      number: Number(id[1]),
      cats: residents.filter(({ name }) => name !== fame.cat),
      hasFamous: fame.holders.includes(id),
      writeLoad: fame.holders.includes(id) ? (likes_per_s * view.settings.service_us) / 10_000 : 0,
      load: computeLoad(fame),
      loadBefore: computeLoad(view.state.nodes.m1.state.earlier_fame),
    };
  });
}

/**
 * The keys whose reads have failed lately.
 * @param {View} view
 */
export function findFailing(view) {
  const failed = recentOperations(view, FAILED_US).filter(({ type }) => type === "fail");
  return new Set(failed.map(({ invoke }) => invoke.key));
}

/**
 * A visitor of the famous cat, and one of a neighbour, preferably a neighbour that fails.
 * @param {View} view
 */
export function listVisitors(view) {
  const { cats, famous = cats[0] } = readCats(view);
  const failing = findFailing(view);
  const others = cats.filter((cat) => cat !== famous);
  const neighbour =
    others.find(({ key }) => failing.has(key)) ??
    others.filter(({ home }) => home === famous.home)[0];
  return [famous, neighbour].map(({ name, key }, index) => ({
    name: index ? "Ben" : "Ana",
    outcome: `${failing.has(key) ? "can’t see" : "sees"} ${name}`,
    tone: /** @type {"bad" | "ok"} */ (failing.has(key) ? "bad" : "ok"),
  }));
}

/**
 * Copies are offered once the reader has seen that a shard of its own does not help the cat.
 * A guide pauses the run as soon as that result has settled, so they must not appear any later.
 * @param {View} view
 */
export function offersCopies(view) {
  const isolation = commandsSoFar(view).find(
    ({ action, args }) => action === "move_famous" && args?.shard === SHARDS.length,
  );
  if (isolation && view.t_us >= isolation.t_us + SETTLE_US) view.tries.set("isolation", true);
  return view.tries.has("isolation") && readCats(view).famous !== undefined;
}

/**
 * The highest load, once the visitors in the picture show the effect of the last move.
 * @param {View} view
 */
export function measurePeak(view) {
  if (!readCats(view).famous) return null;
  const shards = readShards(view);
  const failing = findFailing(view);
  const peak = Math.max(...shards.map(({ load }) => load));
  const agrees = shards.every(
    ({ cats, load }) => !cats.length || cats.some(({ key }) => failing.has(key)) === load > 100,
  );
  const hasSettled = view.t_us >= (commandsSoFar(view).at(-1)?.t_us ?? Infinity) + SETTLE_US;
  return hasSettled && agrees && failing.size > 0 === peak > 100 ? peak : null;
}

/** @param {View} view */
export const countHolders = (view) => readCats(view).fame.holders.length;

/** @param {View} view */
export function measureAlone(view) {
  return readCats(view).fame.holders.join() === SHARDS.at(-1) ? measurePeak(view) : null;
}

/** @param {View} view */
export function describe(view) {
  const { cat } = readCats(view).fame;
  const visits = listVisitors(view).map(({ name, outcome }) => `${name} ${outcome}.`);
  return {
    summary: `${cat || "No cat"} is famous. ${visits.join(" ")}`,
    parts: [
      {
        title: "Shards",
        columns: ["Shard", "Cats", "Load", "Of which writes", "Before your last move"],
        rows: readShards(view).map(({ number, cats, hasFamous, load, writeLoad, loadBefore }) => [
          `Shard ${number}`,
          [...(hasFamous ? [cat] : []), ...cats.map(({ name }) => name)].join(", ") || "none",
          `${load} %`,
          `${writeLoad} %`,
          cat ? `${loadBefore} %` : "no move yet",
        ]),
      },
    ],
  };
}
