// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { cutFilm, FRAMES_PER_SECOND } from "../../static/player/export/cut.js";

/**
 * @param {number} to_s
 * @param {number[]} moves_s
 */
function makeTake(to_s, moves_s = [], { from_s = 0, speed = 1 } = {}) {
  return { from_us: from_s * 1e6, to_us: to_s * 1e6, speed, moves_us: moves_s.map((s) => s * 1e6) };
}

/**
 * The seconds of each take that the film shows.
 * @param {...ReturnType<typeof makeTake>} takes
 */
function listSpans(...takes) {
  const frames = cutFilm(takes);
  return takes.map((take) => {
    const shown = frames.filter((frame) => frame.take === take);
    return [shown[0], shown.at(-1)].flatMap((frame) => (frame ? Math.round(frame.t_us / 1e6) : []));
  });
}

test("without a move, the film is the last 30 seconds", () => {
  assert.deepEqual(listSpans(makeTake(12)), [[0, 12]]);
  assert.deepEqual(listSpans(makeTake(100)), [[70, 100]]);
});

test("it begins shortly before the first recent move, and ends at the present", () => {
  assert.deepEqual(listSpans(makeTake(100, [10, 85, 95])), [[82, 100]]);
  assert.equal(cutFilm([makeTake(7.123456)]).at(-1)?.t_us, 7_123_456);
});

test("it goes back for the last move if the run has played on for long", () => {
  assert.deepEqual(listSpans(makeTake(100, [10, 40])), [[37, 67]]);
});

test("it keeps the pace at which the run was watched, with a frame for every step", () => {
  const frames = cutFilm([makeTake(100, [], { speed: 0.1 })]);
  assert.equal(frames.length, 30 * FRAMES_PER_SECOND);
  const steps = frames.slice(1).map(({ t_us }, index) => t_us - frames[index].t_us);
  assert.deepEqual(new Set(steps), new Set([4000]));
});

test("a setting that started a new run is shown with the end of the run before", () => {
  assert.deepEqual(listSpans(makeTake(20), makeTake(8)), [
    [17, 20],
    [0, 8],
  ]);
  assert.deepEqual(listSpans(makeTake(20), makeTake(60, [50])), [[], [47, 60]]);
});

test("it has only what the browser still holds", () => {
  assert.deepEqual(listSpans(makeTake(100, [10], { from_s: 92 })), [[92, 100]]);
  assert.deepEqual(cutFilm([makeTake(100, [], { from_s: Infinity })]), []);
});
