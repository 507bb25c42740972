// @ts-check
// Places the times of a run on its scrubber. Each gap between two moments gets a similar length,
// so that a minute of reading does not squeeze the second in which everything happened.

const GAP_MIN = 0.7;
const GAP_MAX = 1.4;
const SPAN_MIN = 3;
const SPAN_GROWTH = 1.25; // the track grows in steps, so that its moments do not creep

export class TimeScale {
  /**
   * @param {number[]} moments_us In the order of time.
   * @param {number} seen_us
   * @param {number} pace
   */
  constructor(moments_us, seen_us, pace) {
    this.times_us = [...new Set([0, ...moments_us, seen_us])];
    const lengths = [0];
    for (const [index, t_us] of this.times_us.slice(1).entries()) {
      const watched_s = (t_us - this.times_us[index]) / pace / 1e6;
      const least = moments_us.includes(t_us) ? GAP_MIN : 0;
      lengths.push(lengths[index] + Math.max(least, Math.min(Math.log1p(watched_s) / 2, GAP_MAX)));
    }
    this.span = SPAN_MIN;
    while (this.span < lengths[lengths.length - 1]) this.span *= SPAN_GROWTH;
    this.parts = lengths.map((length) => length / this.span);
  }

  /**
   * The part of the track, from 0 to 1, at which a time lies.
   * @param {number} t_us
   */
  place(t_us) {
    return interpolate(this.times_us, this.parts, t_us);
  }

  /** @param {number} part */
  findTime(part) {
    return interpolate(this.parts, this.times_us, part);
  }
}

/**
 * @param {number[]} from
 * @param {number[]} to
 * @param {number} value
 */
function interpolate(from, to, value) {
  const end = from.findIndex((knot) => knot > value);
  if (end <= 0) return to[end ? to.length - 1 : 0];
  const share = (value - from[end - 1]) / (from[end] - from[end - 1]);
  return to[end - 1] + share * (to[end] - to[end - 1]);
}
