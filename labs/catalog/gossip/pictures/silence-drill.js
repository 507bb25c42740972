// Reads the newest drill from a run, for the picture "slow-or-dead" and its timeline.
import { keepTries } from "/static/player/drawing.js";

/** The heir takes the customer over when it removes the member. */
export const SLOW = { member: "n4", heir: "n1", name: "Ana" };
export const STOPPED = { member: "n5", heir: "n3", name: "Ben" };
export const TONES = { alive: "ok", suspect: "warn", dead: "bad" };
export const WORDS = { alive: "alive", suspect: "suspected", dead: "removed" };

export const formatTime = (t_us) => `${(t_us / 1e6).toFixed(1)} s`;

export const listOpinions = (view, id, member) =>
  (view.state.nodes[id].state.opinions ?? []).filter((one) => one.member === member);

/** Times count from the drill's beginning. Returns nothing before the first drill. */
export function readDrill(view) {
  const { drills, is_frozen } = view.state.nodes[SLOW.member].state;
  if (!drills?.length) return undefined;
  const [slow, stopped] = [SLOW, STOPPED].map(({ heir, member }) =>
    listOpinions(view, heir, member),
  );
  const removal = stopped.find(({ state }) => state === "dead");
  return {
    ...drills[0],
    elapsed_us: view.t_us - drills[0].began_us,
    isFrozen: is_frozen,
    isMistaken: slow.some(({ state }) => state === "dead"),
    waited_us: removal?.after_us,
    changed_us: Math.max(0, ...[...slow, ...stopped].map(({ after_us }) => after_us)),
    isOver: Boolean(removal) && !is_frozen && slow.at(-1)?.state === "alive",
  };
}

/** The last finished drill before the present one. */
export function findLastTry(view) {
  const drill = readDrill(view);
  const identify = ({ began_us, timeout_s, pause_ms }) => `${began_us} ${timeout_s} ${pause_ms}`;
  return keepTries(view, "drills", drill?.isOver ? [drill] : [], identify).findLast(
    (one) => !drill || identify(one) !== identify(drill),
  );
}

export function describeTry({ timeout_s, pause_ms, isMistaken, waited_us }) {
  return [
    `Before: timeout ${timeout_s} s, pause ${pause_ms / 1000} s`,
    `Ana ${isMistaken ? "lost" : "kept"} her basket`,
    `Ben waited ${formatTime(waited_us)}`,
  ];
}
