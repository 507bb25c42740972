// A student's side: keeps the player at the presenter's moment, until the student moves the
// playhead or acts. The player calls `steer` and `supplies` in each frame.
import { setText } from "../../player/dom.js";
import { TabStorage } from "../../player/page/tab_storage.js";
import { goTo, isSilent, momentOf } from "./cue.js";

const JITTER_MS = 300; // a playhead that is so little ahead waits, and does not go back
const PATIENCE_MS = 1500; // for a chunk that the presenter has asked for
const REPORT_MS = 1000;

export class Follower {
  constructor(player, connection, cue, presenter) {
    const { session, clock, playback, viewer, runs, transport, commands } = player;
    Object.assign(this, { session, clock, playback, viewer, runs, transport, commands });
    Object.assign(this, { player, connection, cue, presenter });
    this.storage = new TabStorage(`attending ${cue.lecture}`);
    this.following = false;
    this.reported = { mode: null, t_us: 0, at_ms: 0 };
    this.supplied_ms = performance.now();
    player.pilot = this;
    if (this.storage.read().left) runs.begin();
    else this.join();
  }

  join() {
    goTo(this, this.cue);
    this.following = true;
    this.steered = this.playhead;
    this.storage.forget();
  }

  leave() {
    this.following = false;
    this.storage.write({ left: true });
    this.viewer.invalidate();
  }

  /** If the lecture returns to this slide, the student follows again. */
  close() {
    this.storage.forget();
  }

  hear(cue) {
    this.cue = cue;
    const { connection } = this.session;
    if (this.following && connection?.status === "asleep") connection.connect();
    this.viewer.invalidate();
  }

  /** If this changes between two frames, the student has changed it. */
  get playhead() {
    const { clock, session } = this;
    const playing = (clock.playing || clock.interrupted) && !session.finished(clock.t_us);
    return [session.run, clock.t_us, clock.speed, playing].join();
  }

  /** Sets the clock, and says whether it did. */
  steer(now_ms) {
    const { clock, session, cue } = this;
    if (this.following && this.playhead !== this.steered) this.leave();
    if (!this.following) return false;
    // The student reads about a node, or has sent a command. The lecture is caught up with later.
    if (clock.interrupted || this.commands.busy) return true;
    if (session.run !== cue.run) goTo(this, cue);
    const t_us = Math.min(momentOf(cue, now_ms), session.limits.until_us_max - 1);
    const playing = cue.playing && !isSilent(cue, now_ms);
    const near = Math.abs(t_us - clock.t_us) < JITTER_MS * 1000 * cue.speed;
    this.viewer.jumped ||= !near;
    clock.seek(near && playing ? Math.max(t_us, clock.t_us) : t_us);
    clock.rest();
    Object.assign(clock, { playing, speed: cue.speed, exact: cue.exact });
    this.steered = this.playhead;
    return true;
  }

  /** Whether chunks come unasked: the presenter has the run computed for the whole class. */
  supplies(now_ms) {
    const { session, clock, playback } = this;
    if (playback.here) this.supplied_ms = now_ms;
    if (!this.following || now_ms - this.supplied_ms > PATIENCE_MS) return false;
    return session.requests.wanted(clock.t_us, Math.max(clock.speed, 1))?.kind !== "seek";
  }

  get mode() {
    const { session } = this;
    if (this.following) return "following";
    return session.run !== this.cue.run && session.rights.act ? "branched" : "browsing";
  }

  /** The server knows where a follower is, so only the others tell their moment. */
  get position() {
    const mode = document.hidden ? "away" : this.mode;
    const at_s = this.following || document.hidden ? 0 : Math.floor(this.clock.t_us / 1e6);
    return { kind: "position", mode, t_us: at_s * 1e6 };
  }

  /** A follower reads the step of the presenter's guide, and anybody else the figure's task. */
  showTask() {
    const { player, following, cue } = this;
    const element = player.querySelector(".figure-task:not(.challenge-task)");
    if (!element) return;
    this.ownTask ??= element.textContent;
    setText(element, (following && cue.task) || this.ownTask);
  }

  report(now_ms) {
    const { position, reported } = this;
    const moved = position.t_us !== reported.t_us && now_ms - reported.at_ms > REPORT_MS;
    if ((moved || position.mode !== reported.mode) && this.connection.send(position))
      this.reported = { ...position, at_ms: now_ms };
  }

  status(now_ms) {
    const back = ["Back to the lecture", () => this.join()];
    const away = ["Explore on my own", () => this.leave()];
    if (this.mode === "branched")
      return { text: "You are in a run of your own. It is kept in your runs.", button: back };
    if (!this.following)
      return { text: "You are looking around. If you act, you get your own copy.", button: back };
    if (isSilent(this.cue, now_ms)) return { text: `Waiting for ${this.presenter}…`, button: away };
    return { together: true, text: `You are following ${this.presenter}.`, button: away };
  }
}
