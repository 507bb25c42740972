// @ts-check
// Follows a guide's run frame by frame, and pauses it when a step has its result.
//
// A later step that is marked `{anytime}` is watched too. If the reader solves it early, the guide
// shows its result at once, and leaves the step out when its turn comes.
import { showResult } from "./quotes.js";

/** @import { Fields } from "../../player/figure/types.js" */
/** @import { Guide } from "./guide.js" */

const STILL_US = 250_000; // of watching, for which a result is still true of the picture
const OVERDUE_US = 45_000_000; // of watching, after which the reader may skip the step

/**
 * @param {Guide} guide
 * @param {Fields} moment The frame that has just been drawn.
 */
export function followRun(guide, moment) {
  if (!moment.settled) return;
  const { isReviewing, engaged } = guide.viewer;
  // A new run replays what leads up to the scenario's opening, which solves nothing for the reader.
  const isOpen = moment.t_us >= (guide.runs.scenario.opens_at_us ?? 0);
  const isLive = () => !isReviewing && !guide.state.early;
  if (engaged && isLive() && isOpen) followLaterSteps(guide, moment);
  if (isLive() && !guide.state.detour && (isOpen || !guide.isGoal)) followStep(guide, moment);
  const { tense, heldControls } = guide;
  guide.tense = findTense(guide, moment);
  guide.heldControls = guide.progress.listHeld(moment).map(({ name }) => name);
  const hasNews = engaged && guide.state.phase === "watch" && guide.coach?.look(moment);
  if (hasNews || tense !== guide.tense || `${heldControls}` !== `${guide.heldControls}`)
    guide.changed();
}

/**
 * @param {Guide} guide
 * @param {Fields} moment
 */
function followLaterSteps(guide, moment) {
  for (const { index, progress } of guide.later) {
    if (!progress.follow(moment, guide.state.before)) continue;
    guide.later = guide.later.filter((other) => other.index !== index);
    guide.apply("solveEarly", { index, ...pauseOnResult(guide, index, moment) });
    guide.changed();
    return;
  }
}

/**
 * @param {Guide} guide
 * @param {Fields} moment
 */
function followStep(guide, moment) {
  const { progress, runs } = guide;
  const waited = progress.waiting.length;
  // A step that is only watched starts the run again, so the opening is not its "before".
  if (guide.isMeasured && !(guide.runsAhead && runs.isAtOpening)) measure(guide, moment);
  const { phase, before } = guide.state;
  if (phase === "watch") progress.rewind(moment);
  progress.dropEarlyEvents(moment);
  if (phase !== "watch" || !guide.viewer.engaged) return;
  progress.advance(moment, before);
  const { way } = (progress.waiting.length && findOtherWay(guide, moment)) || {};
  if (way) progress.order = [...progress.terms.keys()];
  const waited_us = (moment.t_us - Number(progress.since_us)) / (runs.scenario.speed ?? 1);
  const isOverdue = waited_us > OVERDUE_US && (guide.isGoal || !guide.waitsForReader);
  if (progress.waiting.length === waited && isOverdue === guide.state.isOverdue) return;
  guide.apply("wait", isOverdue);
  if (progress.waiting.length === 0) {
    guide.coach?.stop();
    guide.apply("meet", pauseOnResult(guide, guide.state.done, moment, way));
  } else if (!progress.waitsForReader) guide.transport.play();
  guide.changed();
}

/**
 * `before` follows the numbers until the reader acts, or until the watching begins.
 * @param {Guide} guide
 * @param {Fields} moment
 */
function measure(guide, moment) {
  guide.latest = guide.readNumbers(moment);
  const isSet = guide.progress.due.some((term) => term.control && term.isMet({ moment }));
  const isUntouched = guide.waitsForReader && !guide.state.hasActed && !guide.hasBegun && !isSet;
  const before = { ...guide.state.before };
  // A reload brings back only the last seconds, which can leave a number too low or without a value.
  const hasPlayedOn = moment.t_us > (guide.state.said_us ?? -1);
  for (const [name, value] of Object.entries(guide.latest))
    if (isUntouched && hasPlayedOn && value !== null) before[name] = value;
    else before[name] ??= value;
  guide.apply("measure", before);
}

/**
 * @param {Guide} guide
 * @param {Fields} moment
 */
function findOtherWay({ otherWays, state }, moment) {
  return otherWays.find(({ progress }) => progress.follow(moment, state.before));
}

/**
 * @param {Guide} guide
 * @param {number} index
 * @param {Fields} moment
 * @param {string} [way] The terms by which the reader came, if they are not the step's usual ones.
 */
function pauseOnResult(guide, index, moment, way) {
  const outcome = { before: guide.state.before, now: guide.readNumbers(moment), way };
  showResult(guide.steps[index], guide.numbers, outcome);
  guide.transport.pause();
  return { t_us: moment.t_us, outcome };
}

/**
 * Whether the picture shows the moment that the guide's words are about, or an earlier or later one.
 * @param {Guide} guide
 * @param {Fields} moment
 */
function findTense({ subject_us, state: { early, phase }, viewer, runs }, { t_us, seen_us }) {
  const gap_us = t_us - subject_us;
  const showsResult = early || phase === "result";
  // The workbench's timeline goes back without a review.
  const looksBack = viewer.isReviewing || (showsResult && seen_us >= subject_us);
  if (gap_us <= -1 && looksBack) return "past";
  return showsResult && gap_us > STILL_US * (runs.scenario.speed ?? 1) ? "later" : "present";
}
