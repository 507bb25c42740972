// A cue is the presenter's playhead at one instant. Between cues, everybody calculates it.

export const REPEAT_MS = 4000; // the presenter repeats an unchanged cue so often
const SILENT_MS = 2.5 * REPEAT_MS;

/** The frame, with the instant that it describes on this page's clock. */
export function dated(frame) {
  return { ...frame, at_ms: performance.now() - (frame.age_ms ?? 0) };
}

/** Whether the presenter has not come yet, or is no longer heard. */
export function isSilent(cue, now_ms) {
  return !cue.window || now_ms - cue.at_ms > SILENT_MS;
}

/** Where the playhead is now. Without a presenter, all stop at the same moment. */
export function momentOf(cue, now_ms) {
  const passed_ms = cue.playing ? Math.min(Math.max(now_ms - cue.at_ms, 0), SILENT_MS) : 0;
  return cue.t_us + passed_ms * 1000 * cue.speed;
}

/** Shows the cue's run, standing at the cue's moment. */
export function goTo({ session, clock, viewer, runs, transport }, cue) {
  const t_us = momentOf(cue, performance.now());
  if (session.run) viewer.emit("restart");
  clock.pause();
  if (cue.window) clock.speed = cue.speed;
  if (session.run === cue.run) return transport.jump(t_us);
  session.reset();
  return runs.resume(cue.run, t_us, { playing: false, scenario: cue.scenario });
}
