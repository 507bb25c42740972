// Moves the playhead: play, pause, step, jump, scrub and speed. One transport moves all the runs
// that share its clock, which are two in a comparison.

import { seconds } from "../text/descriptions.js";
import { isOfKind, kindsOf } from "../widgets/jumps.js";

const BEHIND_US = 400_000; // a live recording is played this much later, so its next chunk is there

export class Transport {
  /** `members`: a {session, runs, viewer} for each run. */
  constructor({ lab, clock }, members) {
    Object.assign(this, { lab, clock, members });
    this.active = members[0]; // is told what concerns all of them
    this.wasPlaying = null; // before a scrub began
    this.kind = "any"; // of the marks that the keys jump to
  }

  get viewer() {
    return this.active.viewer;
  }

  /** Stops the run while the viewer chooses, so that the choice takes effect at this moment. */
  interrupt() {
    if (!this.clock.playing) return;
    this.clock.pause();
    this.clock.interrupted = true;
    this.viewer.invalidate();
  }

  resume() {
    if (!this.clock.interrupted) return;
    this.clock.play();
    this.viewer.invalidate();
  }

  play() {
    if (this.members.some(({ session }) => session.finished(this.clock.t_us))) this.jump(0);
    this.clock.play();
    for (const { viewer } of this.members) {
      viewer.engage();
      viewer.hush();
      viewer.invalidate();
    }
  }

  pause() {
    this.clock.pause();
    for (const { runs } of this.members) runs.remember();
    this.viewer.invalidate();
  }

  toggle() {
    if (this.clock.playing) this.pause();
    else this.play();
  }

  /** Goes to any moment. Missing chunks are requested, and a run is created if there is none. */
  jump(t_us) {
    const ends_us = this.members.map(({ session }) => session.limits.until_us_max - 1);
    this.clock.seek(Math.min(t_us, ...ends_us));
    for (const { session, runs, viewer } of this.members) {
      viewer.engage();
      if (t_us > viewer.present_us) viewer.present_us = null; // a link or a lecture leads further
      viewer.emit("jump");
      viewer.hush();
      if (!session.run && session.store.at(t_us) === null) runs.make();
      runs.remember();
      viewer.cut();
    }
  }

  jumpToSeen() {
    this.jump(Math.max(...this.members.map(({ viewer }) => viewer.seen_us)));
  }

  /** To the end of a run that is still being recorded. */
  goToPresent() {
    this.jump(Math.max(this.clock.t_us, this.active.session.store.until_us - BEHIND_US));
    this.setSpeed(1);
    this.play();
  }

  /** Pauses on a moment that the viewer has watched. A command there continues from it. */
  review(t_us) {
    const { clock, viewer } = this;
    if (clock.held || !viewer.seen_us) return;
    clock.pause();
    viewer.present_us = viewer.seen_us;
    this.jump(Math.max(0, Math.min(t_us, viewer.seen_us)));
  }

  /** Returns to the moment at which the review began, without reporting the events on the way. */
  endReview() {
    const { clock, viewer } = this;
    if (!viewer.isReviewing) return;
    clock.seek(viewer.present_us);
    this.active.runs.playback.moveTo(clock.t_us);
    viewer.present_us = null;
    viewer.emit("present");
    viewer.cut();
  }

  scrub(t_us) {
    this.wasPlaying ??= this.clock.playing;
    this.clock.pause();
    this.jump(t_us);
  }

  scrubbed() {
    if (this.wasPlaying) this.clock.play();
    this.wasPlaying = null;
    this.viewer.invalidate();
  }

  /** To the nearest event of any of the runs. */
  step(direction) {
    const { clock, members } = this;
    clock.pause();
    const found = members.map(({ session }) => {
      const t_us = session.store.neighbour(clock.t_us, direction);
      return t_us < session.horizon_us ? t_us : null;
    });
    const next_us = nearest(direction, found);
    if (next_us === null)
      return this.viewer.tell(
        direction > 0
          ? "No later event is known yet. Play the run to see more."
          : "This is the first event.",
      );
    this.jump(next_us);
    clock.exact = true;
    for (const { session, viewer } of members) viewer.emit("step", session.store.eventsAt(next_us));
  }

  nudge(direction) {
    const by_us = this.clock.speed < 1 ? 100_000 : 1_000_000;
    this.jump(Math.max(0, this.clock.t_us + direction * by_us));
  }

  get kindTitle() {
    const { title } = kindsOf(this.lab).find((one) => one.name === this.kind);
    return this.kind === "any" ? "marked event" : title;
  }

  /** To the next or previous mark of the chosen kind, even if its chunk is not loaded. */
  jumpMark(direction) {
    const here_us = Math.floor(this.clock.t_us);
    const fits = (mark) => isOfKind(mark, this.kind) && (mark.t_us - here_us) * direction > 0;
    const marks = this.members.map(({ session }) =>
      session
        .marks()
        .filter((mark) => fits(mark) && mark.t_us < session.horizon_us)
        .at(direction > 0 ? 0 : -1),
    );
    const moments = marks.map((mark) => mark?.t_us ?? null);
    const t_us = nearest(direction, moments);
    if (t_us === null)
      return this.viewer.tell(
        direction > 0
          ? `No later ${this.kindTitle} is known yet. Play the run to see more.`
          : `There is no ${this.kindTitle} before this moment.`,
      );
    this.jump(t_us);
    for (const [i, mark] of marks.entries())
      if (mark?.t_us === t_us)
        this.members[i].viewer.tell(`${seconds(t_us)}: ${mark.text ?? mark.label}`);
  }

  setKind(kind) {
    this.kind = kind;
    this.viewer.invalidate();
  }

  nextKind() {
    const kinds = kindsOf(this.lab);
    const at = kinds.findIndex((one) => one.name === this.kind);
    this.setKind(kinds[(at + 1) % kinds.length].name);
    this.viewer.tell(`The keys [ and ] now go to each ${this.kindTitle}.`);
  }

  setSpeed(speed) {
    this.clock.speed = speed;
    this.viewer.invalidate();
  }

  faster() {
    this.clock.faster();
    this.viewer.tell(`Speed ${this.clock.speed}x.`);
  }

  slower() {
    this.clock.slower();
    this.viewer.tell(`Speed ${this.clock.speed}x.`);
  }
}

function nearest(direction, moments) {
  const known = moments.filter((t_us) => t_us !== null);
  return known.length ? Math[direction > 0 ? "min" : "max"](...known) : null;
}
