// How runs and commands differ for a lab on real servers.
//
// A cluster is expensive, so it starts only when the viewer asks for one. Until then, and where the
// site cannot run one, the player shows the recording that is shipped with the figure. A cluster
// never waits for the playhead: commands take effect now, and the playhead follows the recording.
import { ask } from "../page/api.js";
import { Commands } from "./commands.js";
import { Runs } from "./runs.js";
import { Store } from "./store.js";

const BEHIND_US = 350_000; // the playhead follows the recording at this distance
const LAG_US_MAX = 1_200_000;

/** The moment at which the servers of a recording became ready, or null. */
function findReady(store) {
  for (const index of store.order) {
    const note = store.byIndex(index).events.find(({ name }) => name === "healthy");
    if (note) return note.t_us;
  }
  return null;
}

export class RealRuns extends Runs {
  following = true; // false once the viewer has gone to another moment
  isPosterHeld = true; // a recording would carry out the reader's task
  hasLeftQueue = false; // for the recording, whose script then acts for the reader
  shipped = null; // a store with the shipped recording, once it is loaded

  constructor(parts) {
    super(parts);
    this.viewer.on("jump", () => {
      this.following = false;
    });
    this.viewer.on("present", () => {
      this.following = true;
    });
  }

  /** Before this moment of the shipped recording, every server is off. */
  get readyAt() {
    return findReady(this.shipped ?? this.session.store) ?? 0;
  }

  get heldAt() {
    return this.opening_us ?? this.readyAt;
  }

  /** Whether the viewer's cluster can answer a command. */
  get isReady() {
    return this.session.takesCommands && findReady(this.session.store) !== null;
  }

  /** Whether a cluster was asked for, and is in the queue or on its way. */
  get isStarting() {
    const { creating, run, ending, status, store } = this.session;
    return Boolean(creating || run) && !ending && status !== "gone" && findReady(store) === null;
  }

  begin(at_us) {
    super.begin(at_us);
    // A link from the simulated lab starts the cluster, but a link from another site must not.
    const asked = this.page.own && location.hash === "#start";
    if (!asked || !document.referrer.startsWith(`${location.origin}/`)) return;
    history.replaceState(history.state, "", location.pathname + location.search);
    this.viewer.engage();
    this.startOver();
  }

  /** The whole recording is sent anyway, so the server need not know the moment. */
  resume(run, t_us, left) {
    super.resume(run, 0, left);
    this.clock.seek(t_us);
    this.following = true;
    const { session, playback } = this;
    session.welcomed.promise.then(() => {
      if (!session.takesCommands) return;
      // The cluster went on during the reload, and a guide may be waiting for what it did.
      if (left.seen_us) playback.tellFrom(left.seen_us + 1);
      this.goLive();
    });
  }

  /** Where the address would bring another run after a reload, it has to name this one. */
  showAddress() {
    const { page, session } = this;
    const names = this.asked() || location.pathname.startsWith(page.runUrl);
    const address = `${page.runUrl}${session.run}/`;
    if (page.own && session.run && names && location.pathname !== address)
      history.replaceState(history.state, "", address);
  }

  showPoster() {
    super.showPoster();
    this.session.recorded = true;
    if (this.later?.length) this.session.limits.until_us_max = this.later.at(-1).to_us;
  }

  async readOn() {
    this.later = [];
    const [first, ...rest] = (await ask(this.page.beginningUrl)) ?? [];
    this.poster = first ?? this.poster;
    this.later = rest;
    if (first) {
      this.shipped = new Store({ markOf: this.session.markOf });
      for (const frame of [first, ...rest]) this.shipped.add(frame);
    }
    if (this.session.run || this.session.creating) return;
    const { t_us, playing } = this.clock;
    // The page's poster was only a part of one of these chunks.
    if (first) this.session.store.discardFrom(first);
    this.showPoster();
    if (playing || t_us) this.clock.seek(t_us);
    if (playing) this.clock.play();
    else this.clock.pause();
    this.viewer.invalidate();
  }

  atTheEnd(now_ms) {
    const { clock, session, viewer } = this;
    if (!this.later && (!session.run || (session.takesCommands && this.isStarting))) this.readOn();
    if (session.takesCommands) return this.keepUp();
    if (!session.run && !viewer.engaged) return this.restPoster(now_ms);
    return clock.playing && session.finished(clock.t_us) ? this.stop() : undefined;
  }

  keepUp() {
    const { clock, session, playback } = this;
    // Chunks can be shorter than a frame, and a guide must not miss the events of any.
    if (playback.here) playback.tellFrom(Math.floor(playback.t_us) + 1);
    if (this.following && clock.playing && session.store.until_us - clock.t_us > LAG_US_MAX)
      clock.seek(session.store.until_us - BEHIND_US);
  }

  goLive() {
    this.following = true;
    this.clock.speed = 1;
    this.clock.play();
    this.viewer.invalidate();
  }

  /** A jump in the shipped recording must not start a cluster. */
  make() {}

  async startAgain(changes) {
    if (this.page.whyNot) return this.replay();
    super.startAgain(changes);
    this.following = true;
    await super.make();
    if (!this.problem) return undefined;
    this.viewer.tell(this.problem, "refused");
    return this.abandon();
  }

  end() {
    const { session, page } = this;
    return session.place
      .send(`${page.runUrl}${session.run}/end/`)
      .catch((error) => this.viewer.tell(error.message, "refused"));
  }

  /** Nothing was recorded, so the shipped recording comes back. */
  async leaveQueue() {
    await this.end();
    this.hasLeftQueue = true;
    this.abandon();
  }

  /** From a run that never had a cluster, back to the shipped recording. */
  abandon() {
    this.session.startAgain();
    this.storage.forget();
    this.switched();
    this.replay();
  }

  /** The shipped recording, from its start. */
  replay() {
    this.opening = null;
    if (!this.session.run) this.showPoster();
    this.clock.seek(0);
    this.clock.play();
    this.viewer.forgetAfter(0);
    this.viewer.emit("restart");
    this.viewer.cut();
  }
}

export class RealCommands extends Commands {
  async act(action, args, answer = (text, kind) => this.viewer.tell(text, kind)) {
    const { session, runs } = this;
    if (runs.isStarting) {
      const why = session.queued ? "you are still in the queue" : "its servers are still starting";
      answer(`Your cluster cannot answer yet, because ${why}.`, "refused");
      return false;
    }
    if (!session.takesCommands) {
      if ((runs.page.whyNot || runs.hasLeftQueue) && !session.run) this.transport.play();
      const mayStart = !runs.page.whyNot && session.rights.act;
      answer(`This is a recording.${mayStart ? " Start a cluster to act." : ""}`, "refused");
      return false;
    }
    this.transport.endReview();
    runs.goLive();
    // One at a time, because each command names the revision of the log that it follows.
    const send = () => session.act({ action: action.name, args, at_us: 0 });
    this.last = (this.last ?? Promise.resolve()).then(send);
    const result = await this.last;
    if (!result.ok) this.explainFailure(result, answer);
    return result.ok;
  }

  done() {}

  /** A guide also follows the actions of a script or a recording. */
  claim() {
    return this.viewer.engaged;
  }
}
