// @ts-check
// Chooses the moments that a film shows. A take is a run up to where the reader left it. There are
// several if a control has started a new run, so that the film shows before and after.
//
// The film ends at the present, and begins shortly before the first move of its last 30 seconds.
// If the reader's last move was earlier than that, the film shows the 30 seconds around that move.

/**
 * @typedef {object} Take
 * @property {number} from_us The first moment that can be drawn.
 * @property {number} to_us
 * @property {number} speed Of the run, as it was watched.
 * @property {number[]} moves_us When the reader acted.
 */

export const FRAMES_PER_SECOND = 25;
const FRAMES_MAX = 30 * FRAMES_PER_SECOND;
const LEAD_FRAMES = 3 * FRAMES_PER_SECOND;

/**
 * @template {Take} T
 * @param {T[]} takes Oldest first. A take after the first began with a move.
 * @returns {{take: T, t_us: number}[]} One for each frame.
 */
export function cutFilm(takes) {
  const frames = takes.flatMap(listFrames);
  const moves = frames.flatMap(({ take, t_us }, index) => {
    const before = frames[index - 1];
    if (before?.take !== take) return before || take.moves_us.includes(t_us) ? [index] : [];
    return take.moves_us.some((at_us) => before.t_us < at_us && at_us <= t_us) ? [index] : [];
  });
  const earliest = Math.max(0, frames.length - FRAMES_MAX);
  const first = moves.find((index) => index >= earliest);
  let start = earliest;
  if (first !== undefined) start = Math.max(earliest, first - LEAD_FRAMES);
  if (moves.length) start = Math.max(0, Math.min(start, Math.max(...moves) - LEAD_FRAMES));
  return frames.slice(start, start + FRAMES_MAX);
}

/**
 * Counts back from the end, so that the last frame is the very moment that the reader saw.
 * @template {Take} T
 * @param {T} take
 */
function listFrames(take) {
  const step_us = (take.speed * 1e6) / FRAMES_PER_SECOND;
  const length = Math.floor((take.to_us - take.from_us) / step_us) + 1;
  return Array.from({ length }, (_, index) => ({
    take,
    t_us: take.to_us - (length - 1 - index) * step_us,
  }));
}
