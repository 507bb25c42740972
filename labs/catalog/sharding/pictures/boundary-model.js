// @ts-check
// The facts that the boundary figure draws, quotes and describes.
import { commandsSoFar, recentOperations } from "/static/player/drawing.js";

/** @import { View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof readShards>[number]} Shard */

export const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
const NAMES = `Ana Ben Cleo Dev Eve Finn Gus Hana Ivo Jin Kai Lea Mia Noor Omar Pia Quinn Raj Sam
  Tom Uma Vera Wei Xia Yara Zoe`.split(/\s+/);
const MEMBER_US = 1_000_000; // for which one member stays in the picture
const SETTLE_US = 2 * MEMBER_US;

/** @param {string} key */
export const findLetter = (key) => LETTERS.indexOf(key[0].toUpperCase());

/** @param {View} view */
export function countMembers({ state }) {
  const counts = LETTERS.map(() => 0);
  for (const { key } of state.nodes.m1.state.catalogue) counts[findLetter(key)] += 1;
  return counts;
}

/**
 * The boundaries and the request rate, now and before the reader's last move.
 * @param {View} view
 */
export function readMoves(view) {
  /** @type {{boundaries: number[], rate: number, t_us: number}} */
  let now = { boundaries: view.constants.boundaries, rate: view.settings.rate_per_s, t_us: 0 };
  let before = null;
  for (const { action, args = {}, t_us } of commandsSoFar(view)) {
    if (action === "rate") [before, now] = [now, { ...now, rate: args.per_s, t_us }];
    if (action !== "move_boundary") continue;
    const boundaries = now.boundaries.with(args.boundary - 1, args.letters);
    [before, now] = [now, { ...now, boundaries, t_us }];
  }
  return { now, before };
}

/** @param {number[]} boundaries */
export function listRanges(boundaries) {
  const edges = [0, ...boundaries.toSorted((a, b) => a - b), LETTERS.length];
  return edges.slice(1).map((end, index) => ({ start: edges[index], end }));
}

/**
 * A shard's load is the rate of requests for the keys that it holds, in percent of its capacity.
 * The spare shard is left out until the traffic rises or it has keys.
 * @param {View} view
 * @param {number[]} [planned] Boundaries in the reader's hand, for which the loads are forecast.
 */
export function readShards(view, planned) {
  const moves = readMoves(view);
  const { now } = moves;
  const isForecast = planned !== undefined && planned.join() !== now.boundaries.join();
  const before = isForecast ? now : moves.before;
  const { keys, service_us, rate_per_s } = view.settings;
  const counts = countMembers(view);
  const computeLoad = (/** @type {number} */ held, /** @type {number} */ rate) =>
    Math.round((held * rate * service_us) / keys / 10_000);
  const shown_us = view.t_us < MEMBER_US ? view.t_us : view.t_us - (view.t_us % MEMBER_US);
  const requests = recentOperations({ ...view, t_us: shown_us }, MEMBER_US).filter(
    ({ invoke }) => invoke.f === "read",
  );
  const shards = listRanges(planned ?? now.boundaries).map(({ start, end }, index) => {
    const { id, state } = view.state.nodes[`s${index + 1}`];
    const earlier = listRanges((before ?? now).boundaries)[index];
    const heldBefore = counts.slice(earlier.start, earlier.end).reduce((a, b) => a + b, 0);
    const load = computeLoad(state.held.length, now.rate);
    const due = counts.slice(start, end).reduce((a, b) => a + b, 0);
    const logins = requests.filter(({ invoke }) => state.held.includes(invoke.key));
    return {
      id,
      name: `Shard ${index + 1}`,
      letters: start < end ? [...new Set([LETTERS[start], LETTERS[end - 1]])].join("–") : "",
      isForecast,
      load: isForecast ? computeLoad(due, now.rate) : load,
      loadBefore: before && computeLoad(heldBefore, before.rate),
      member: chooseMember(logins, load > 100),
      hasFailures: logins.some(({ type }) => type !== "ok"),
    };
  });
  return now.rate > rate_per_s || now.boundaries[1] < LETTERS.length ? shards : shards.slice(0, 2);
}

/**
 * A member whose request failed if the shard is overloaded, or else one who was served.
 * @param {Record<string, any>[]} requests
 * @param {boolean} isOverloaded
 * @returns {{name: string, outcome: string, tone: "ok" | "bad"} | undefined}
 */
function chooseMember(requests, isOverloaded) {
  const request = requests.find(({ type }) => (type !== "ok") === isOverloaded) ?? requests[0];
  if (!request) return undefined;
  const name = NAMES[findLetter(request.invoke.key)];
  if (request.type === "ok") return { name, outcome: "logged in", tone: "ok" };
  return { name, outcome: "login fails", tone: "bad" };
}

/**
 * The highest load, once the keys have moved and the members in the picture show the effect.
 * @param {View} view
 */
export function measureBusiest(view) {
  const shards = readShards(view);
  const load = Math.max(...shards.map((shard) => shard.load));
  const isFailing = shards.some(({ hasFailures }) => hasFailures);
  const isIdle = view.state.nodes.m1.state.phase === "idle";
  const hasSettled = isIdle && view.t_us >= readMoves(view).now.t_us + SETTLE_US;
  return hasSettled && isFailing === load > 100 ? load : null;
}

/** @param {View} view */
export function describe(view) {
  const shards = readShards(view);
  return {
    summary: shards.map(({ name, load }) => `${name} has a load of ${load} %.`).join(" "),
    parts: [
      {
        title: "Shards",
        columns: ["Shard", "Names", "Load", "Before your last move", "A recent member"],
        rows: shards.map(({ name, letters, load, loadBefore, member }) => [
          name,
          letters || "none",
          `${load} %`,
          loadBefore === null ? "no move yet" : `${loadBefore} %`,
          member ? `${member.name}: ${member.outcome}` : "none",
        ]),
      },
      {
        title: "Members by initial",
        items: [
          countMembers(view)
            .map((count, letter) => `${LETTERS[letter]}: ${count}`)
            .join(", "),
        ],
      },
    ],
  };
}
