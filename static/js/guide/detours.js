// @ts-check
// A move that a step did not ask for begins a detour, because the step's result may then be untrue.
// The guide waits, and can take the run back to the moment before that move. A reader who keeps a
// detour's changes has strayed, and is offered the restart that undoes them.
import { beginsStep, isAskedFor, isHarmless, repeatsStep } from "./moves.js";
import { returnRun, takeCheckpoint } from "./way_back.js";

/** @import { Guide } from "./guide.js" */
/** @import { Move } from "./moves.js" */

/**
 * Called before a move has its effect. Real servers cannot go back in time, so their guides have
 * no detours.
 * @param {Guide} guide
 * @param {Move & {takeOver?: (act: () => unknown) => void}} move
 */
export function checkMove(guide, move) {
  const { isReviewing } = guide.viewer;
  const { hasStrayed, hasOldRun, detour, early, phase } = guide.state;
  if (move.takeOver && hasStrayed) return void move.takeOver(() => guide.undoChanges());
  if (!move.isPlay) {
    if (guide.coach) guide.coach.hasNewMove = true;
    if (early) guide.leaveEarlyResult();
    guide.touch();
  }
  if (phase === "predict" && !detour && revealsAnswer(guide, move)) guide.dropQuestion();
  if (detour || guide.lab.real || hasOldRun) return;
  if (move.isPlay && (isReviewing || !guide.holdsRun)) return;
  if (phase === "result" && leadsOn(guide, move)) {
    guide.advance({ byMove: true });
    return guide.dropQuestion();
  }
  const isUndoing = isBeforeProgress(guide);
  if (phase !== "result" && guide.isGoal) return void (isUndoing && guide.restarted());
  if (!isUndoing && accepts(guide, move)) {
    if (isReviewing) guide.progress.seen = [];
    return;
  }
  guide.apply("beginDetour", takeCheckpoint(guide));
  guide.remember();
  guide.changed();
}

/** @param {Guide} guide */
export async function undoDetour(guide) {
  const { detour, phase } = guide.state;
  if (!detour) return;
  const { bookmark, progress } = detour;
  const playing = bookmark.playing && phase !== "ready"; // which waits for its button
  if (!(await returnRun(guide, { ...bookmark, playing }))) return guide.changed();
  guide.progress.restore(progress);
  guide.watchLaterSteps();
  endDetour(guide, "undoDetour");
}

/** @param {Guide} guide */
export function keepDetour(guide) {
  endDetour(guide, "keepDetour");
}

/** @param {Guide} guide @param {"undoDetour" | "keepDetour"} event */
function endDetour(guide, event) {
  guide.apply(event);
  guide.remember();
  guide.viewer.invalidate();
  guide.changed();
}

/**
 * Whether a move lets the run show what the step's question asks about.
 * @param {Guide} guide
 * @param {Move & {takeOver?: unknown}} move
 */
function revealsAnswer(guide, move) {
  if (move.isPlay) return !guide.waitsForReader && !guide.holdsRun && !guide.viewer.isReviewing;
  return !move.takeOver && (guide.isGoal || accepts(guide, move));
}

/**
 * Whether the words of the step stay true after this move.
 * @param {Guide} guide
 * @param {Move} move
 */
function accepts(guide, move) {
  const { state, progress, otherWays, holdsRun, world } = guide;
  const needs = guide.needs[state.done];
  if (isHarmless(move, guide) && !holdsRun) return true;
  if (state.phase === "result") return !holdsRun && repeatsStep(move, needs, progress, world);
  return [{ progress }, ...otherWays].some((way) => isAskedFor(move, needs, way.progress, world));
}

/**
 * Whether a move at a result counts as Next, because the reader is a step ahead.
 * @param {Guide} guide
 * @param {Move} move
 */
function leadsOn(guide, move) {
  const step = guide.steps[guide.following];
  if (!step || step.matches("[data-goal]:not([data-start])")) return true;
  if (step.matches("[data-start]") || guide.viewer.isReviewing) return false;
  const progress = guide.track(String(step.dataset.see));
  return (
    beginsStep(move, guide.progress.terms, progress.due) &&
    isAskedFor(move, guide.needs[guide.following], progress, guide.world)
  );
}

/**
 * Whether a move at the playhead would undo something that the guide has counted.
 * @param {Guide} guide
 */
function isBeforeProgress({ state: { done }, hasBegun, progress, runs, viewer }) {
  const isEarlier = runs.clock.t_us < (progress.since_us ?? Infinity);
  return viewer.isReviewing && (done > 0 || hasBegun) && isEarlier;
}
