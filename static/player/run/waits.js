// Tells the site how long the student waited, for its operators (docs/operating/monitoring.md): from a click
// to its chunk, and in stalls. Waiting after a jump or for the network is no stall, and waiting for
// admission is one only if an accepted command is waiting too.

const STALL_MS_MIN = 1000 / 60;
const FRAME_MS_MAX = 1000; // after a longer gap, the player was out of sight
const WAIT_MS_MAX = 600_000;

export class Waits {
  constructor({ session, clock, playback }) {
    Object.assign(this, { session, clock, playback });
    this.click = null; // {run, revision, at_us, began_ms} of a command that lacks its chunk
    this.flowing = false; // whether playback has moved since the last jump or pause
    this.stalled_ms = 0;
    this.last_ms = 0;
    session.addEventListener("chunks", () => this.lookForChunk());
  }

  accepted(answer, began_ms) {
    this.click = { ...answer, began_ms, wasQueued: Boolean(this.session.queued) };
    this.lookForChunk();
  }

  lookForChunk() {
    const { click } = this;
    const { run, store } = this.session;
    if (click?.run !== run || !(store.at(click.at_us)?.revision >= click.revision)) return;
    this.click = null;
    this.report(performance.now() - click.began_ms, click.revision);
    if (click.wasQueued) this.report(performance.now() - click.began_ms, null);
  }

  /** After each frame. */
  look({ now_ms, jumped }) {
    const { clock, session, playback } = this;
    const passed_ms = now_ms - this.last_ms;
    this.last_ms = now_ms;
    if (this.click && session.queued) this.click.wasQueued = true;
    const served = session.status === "live" && !session.queued && !session.recorded;
    const plays = served && clock.playing && !clock.held && !jumped && passed_ms < FRAME_MS_MAX;
    const starved = (clock.waiting || !playback.here) && !session.finished(clock.t_us);
    if (plays && starved) {
      if (this.flowing) this.stalled_ms += passed_ms;
      return;
    }
    if (this.stalled_ms > STALL_MS_MIN) this.report(this.stalled_ms, null);
    this.stalled_ms = 0;
    this.flowing = plays;
  }

  report(waited_ms, revision) {
    const ms = Math.min(Math.round(waited_ms), WAIT_MS_MAX);
    this.session.connection?.send({ kind: "waited", ms, revision });
  }
}
