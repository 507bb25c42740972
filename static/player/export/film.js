// @ts-check
// A film of what the reader just did. Every frame is computed from the run's chunks and handed to
// the browser's H.264 encoder, so a slow machine takes longer and drops nothing.
import { eventsIn } from "../figure/history.js";
import { Playback } from "../run/playback.js";
import { Store } from "../run/store.js";
import { cutFilm, FRAMES_PER_SECOND } from "./cut.js";
import { checkEncoder, Recorder } from "./recorder.js";
import { Sheet } from "./sheet.js";

/** @import { Fields } from "../figure/types.js" */
/** @import { Source } from "./sheet.js" */

const [WIDTH_MAX, HEIGHT_MAX] = [1920, 1080]; // what the codec's level allows
const END_FRAMES = FRAMES_PER_SECOND; // the result stays in sight, also where the film loops
const START_STEP_US = 10_000;
const WARM_UP_US = 4_000_000; // numbers look back this far, so they need that much of the past

const TOO_SHORT = "There is nothing to film yet. Play the figure or act in it, and then try again.";

/**
 * Rejects with words for the reader, or because `signal` has aborted.
 * @param {Source} source
 * @param {AbortSignal} signal
 * @param {(done: number) => void} showProgress From 0 to 1.
 */
export async function makeFilm(source, signal, showProgress) {
  checkEncoder();
  const moments = listMoments(source);
  if (moments.length < FRAMES_PER_SECOND) throw new Error(TOO_SHORT);
  const sheet = await Sheet.open(source);
  const recorder = new Recorder();
  try {
    const ends = moments.filter(({ take }, index) => take !== moments[index + 1]?.take);
    const heights = ends.map(({ draw }) => sheet.rehearse(draw()));
    sheet.fit(Math.max(...heights), WIDTH_MAX, HEIGHT_MAX);
    await recorder.start(sheet.canvas);
    const count = moments.length + END_FRAMES;
    for (let index = 0; index < count; index++) {
      if (moments[index]) sheet.draw(moments[index].draw(), { tellsMoves: true });
      await recorder.add(sheet.canvas, index);
      signal.throwIfAborted();
      showProgress((index + 1) / count);
    }
    const file = await recorder.finish();
    signal.throwIfAborted();
    return { file, length_s: count / FRAMES_PER_SECOND };
  } finally {
    recorder.close();
    sheet.close();
  }
}

/**
 * For each frame, its take and a function that computes its moment.
 * @param {Source} source
 */
function listMoments({ exhibit, moment, earlier, scenario }) {
  const runs = [...earlier.map((run) => ({ ...moment, ...run, isEarlier: true })), moment];
  const takes = runs.map((run) => prepareTake(run, scenario.script?.length ?? 0));
  for (const take of takes.slice(1)) take.moment.isRestart = true;
  if (exhibit.figure.dedicated) takes.forEach(skipBlankStart);
  // Where the start of a run is no longer here, the film cannot lead up to it.
  const lastGap = takes.findLastIndex(({ isWhole }) => !isWhole);
  return cutFilm(takes.slice(Math.max(0, lastGap))).map(({ take, t_us }) => ({
    take,
    draw: () => ({ ...take.moment, state: take.playback.moveTo(t_us), t_us, seen_us: t_us }),
  }));
}

/**
 * Copies the chunks that lead up to the moment without a hole. The player plays on meanwhile, and
 * may let go of them or replace them.
 * @param {Fields} moment
 * @param {number} scripted How many commands came from the scenario, and not from the reader.
 */
function prepareTake(moment, scripted) {
  const { t_us, speed, lab } = moment;
  const store = new Store();
  let chunk = moment.store.at(t_us);
  for (; chunk; chunk = moment.store.byIndex(chunk.index - 1)) {
    store.chunks.set(chunk.index, chunk);
    store.order.unshift(chunk.index);
  }
  const first = store.byIndex(store.order[0]);
  const isWhole = first?.index === 1;
  const held_us = first ? Math.min(first.from_us + WARM_UP_US, (first.from_us + t_us) / 2) : t_us;
  /** @type {Fields[]} */
  const marks = moment.isEarlier ? moment.store.allMarks() : moment.marks();
  const notes = lab.real ? eventsIn(store, "note", 0, t_us) : [];
  const ready_us = notes.find(({ name }) => name === "healthy")?.t_us ?? 0;
  const look = { playing: true, settled: true, jumped: false, reduced: false };
  return {
    from_us: first ? Math.max(isWhole ? 0 : held_us, ready_us) : Infinity,
    to_us: t_us,
    speed,
    moves_us: marks.filter(({ command }) => command > scripted).map((mark) => mark.t_us),
    isWhole,
    playback: new Playback(store),
    moment: { ...moment, ...look, store, marks: () => marks, isRestart: false },
  };
}

/**
 * A picture of free play cannot draw a node that has yet to publish its state.
 * @param {ReturnType<typeof prepareTake>} take
 */
function skipBlankStart(take) {
  const isBlank = (/** @type {Fields} */ { state }) => !Object.keys(state).length;
  const listNodes = () => Object.values(take.playback.moveTo(take.from_us).nodes);
  while (take.from_us < take.to_us && listNodes().some(isBlank)) take.from_us += START_STEP_US;
}
