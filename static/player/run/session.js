// One run as the player knows it: made at the first need, filled by the stream, changed by
// commands. No DOM.
//
// Events: "chunks" (something new to show), "status" (connection), "switched" (another run),
// "notice" (words for the student).
import { uuid } from "../page/api.js";
import { ChunkRequests } from "./chunk_requests.js";
import { Connection } from "./connection.js";
import { HANDLERS, NOT_JUDGED } from "./frame_handlers.js";
import { Store } from "./store.js";

const HELD_MORE = 70; // chunks, at full pace and above
const JUDGE_MS_MAX = 30_000;

export class Session extends EventTarget {
  /**
   * `place`: {create(request), copy(run, body), address(run), request}: what the site does for this
   * player; `markOf`: event -> mark or null.
   */
  constructor(place, markOf) {
    super();
    this.place = place;
    this.markOf = markOf;
    this.run = null;
    this.connection = null;
    this.creating = null;
    this.answers = new Map(); // command id -> resolve
    this.reset();
  }

  reset() {
    this.store = new Store({ markOf: this.markOf });
    this.earlier = []; // {store, settings, t_us, speed} of the runs just before, for a film
    this.revision = 0;
    this.commands = []; // the log, as of the last welcome
    this.accepted = []; // {seq, at_us} of the commands that this connection has added to it
    this.sending = new Set(); // commands, from the click until the answer
    this.limits = { until_us_max: Infinity, ahead_us_max: Infinity };
    this.rights = { act: true };
    this.parameters = null;
    this.seed = null;
    this.host = "simulator";
    this.recorded = false; // the server sends all of its chunks unasked, and never replaces one
    this.ending = ""; // why the recording ended
    this.noSandbox = ""; // why no worker goes on with a run on real processes
    this.busy = false;
    this.queued = null; // {position, eta_ms} while the workers are full
    this.resuming = false; // no chunk has come since the last welcome
    this.requests = new ChunkRequests(this);
    this.taken_ms = Infinity; // when the last command was taken
    this.parent = null;
    this.greeted = false; // this run's server has answered once
    this.welcomed = deferred();
  }

  /** "poster", "creating", "connecting", "live", "offline", "gone" */
  get status() {
    if (this.creating) return "creating";
    if (!this.connection) return "poster";
    return this.connection.status === "connecting" && this.connection.failures > 0
      ? "offline"
      : this.connection.status;
  }

  /** Whether this is the viewer's own run in real time, and it has not ended. */
  get takesCommands() {
    return ["wall_clock", "real"].includes(this.host) && !this.ending && this.rights.act;
  }

  /** The commands that the site has neither accepted nor refused. */
  get unconfirmed() {
    return [...this.sending, ...(this.connection?.unanswered.values() ?? [])];
  }

  /** The commands of the log whose moment is loaded, but was computed without them. */
  get unapplied() {
    const { revision, until_us } = this.store;
    if (revision >= this.revision) return [];
    const log = [...this.commands, ...this.accepted];
    return log.filter(({ seq, at_us }) => seq > revision && at_us < until_us);
  }

  /** What is loaded from this moment on may never happen, so it must not be shown. */
  get horizon_us() {
    if (this.recorded) return Infinity;
    return Math.min(...[...this.unconfirmed, ...this.unapplied].map(({ at_us }) => at_us));
  }

  /** How far the run can be played from this moment (exclusive); null if it is not loaded. */
  readyUntil(t_us) {
    const loaded_us = this.store.readyUntil(t_us);
    return loaded_us === null ? null : Math.min(loaded_us, this.horizon_us);
  }

  /** Whether a command has been in the log for so long, and no chunk shows its effect yet. */
  awaitsEffect(for_ms = 0) {
    if (this.recorded || this.store.revision >= this.revision) return false;
    if (this.taken_ms === Infinity) return this.unapplied.length > 0; // sent before a reload
    return performance.now() - this.taken_ms >= for_ms;
  }

  get isCutOff() {
    return this.status === "offline" || this.status === "gone";
  }

  /** Why the viewer cannot act in this run; "" if they can. */
  get whyNot() {
    if (this.status === "gone") return "This run is over. Start a new run to act.";
    if (this.recorded && !this.takesCommands)
      return "This is a recording. You can watch it, but not change it.";
    return "";
  }

  // The run

  /**
   * Makes the run if there is none, on the server, from what the page declares. Rejects with words.
   */
  ensureRun() {
    if (this.run) return Promise.resolve(this.run);
    this.creating ??= this.create().finally(() => {
      this.creating = null;
      this.emit("status");
    });
    this.emit("status");
    return this.creating;
  }

  async create() {
    const asked = JSON.stringify(this.place.request);
    const made = await this.place.create(this.place.request);
    // the viewer has chosen another set-up meanwhile
    if (JSON.stringify(this.place.request) !== asked) return this.create();
    this.open(made.run, { url: made.ws });
    return made.run;
  }

  /**
   * Connects to a run. What the store holds (a poster, the shared part of a branch) is kept;
   * `at_us` asks for one moment first.
   */
  open(run, { url = this.place.address(run), at_us = null } = {}) {
    this.close();
    this.run = run;
    this.accepted = [];
    this.welcomed = deferred();
    this.greeted = false;
    this.requests = new ChunkRequests(this);
    const absolute = new URL(url, location.href);
    absolute.protocol = absolute.protocol.replace("http", "ws");
    this.connection = new Connection(absolute.href, () => this.greeting(at_us));
    this.connection.addEventListener("frame", (event) => this.receive(event.detail));
    this.connection.addEventListener("status", ({ detail }) => {
      this.goneText = detail.text;
      if (this.isCutOff) this.answerAll(this.status === "gone" ? GONE : UNCONFIRMED);
      this.emit("status");
    });
    this.emit("switched");
  }

  greeting(at_us) {
    const have = this.store.cursor();
    if (have) return { kind: "hello", have };
    return at_us ? { kind: "hello", at_us: Math.floor(at_us) } : { kind: "hello" };
  }

  receive(frame) {
    HANDLERS[frame.kind]?.(this, frame);
  }

  /**
   * Lets go of what is far from the playhead. What is held is a few minutes of watching at any
   * pace, so that a page held open does not grow.
   */
  letGo(t_us, speed) {
    if (!this.recorded) this.store.evict(t_us, Math.round(HELD_MORE * Math.min(speed, 1)));
  }

  /** The run has been computed to its very end and the playhead stands there. */
  finished(t_us) {
    return this.store.until_us >= this.limits.until_us_max && t_us >= this.store.until_us - 1;
  }

  // Commands

  /**
   * Acts at a moment. Resolves to {ok, code, text, run, seq, at_us, branched} when the site has
   * answered, the connection is lost, or the player has left the run.
   */
  async act(command) {
    this.sending.add(command);
    try {
      return await this.deliver(command);
    } finally {
      this.sending.delete(command);
    }
  }

  /** A stale revision and a forgotten branch are mended once. */
  async deliver(command) {
    const failure = await this.connected();
    if (failure) return failure;
    if (!this.rights.act) return this.actInCopy(command);
    const first = await this.tryAct(command);
    if (first.code === "stale") return this.tryAct(command);
    if (first.code === "past" && !command.branch) return this.tryAct({ ...command, branch: true });
    return first;
  }

  /**
   * In a run that one only watches: the command happens in a copy of one's own, with what was done
   * up to this moment.
   */
  async actInCopy(command) {
    try {
      const { run, revision } = await this.place.copy(this.run, { at_us: command.at_us });
      if (!this.sending.has(command)) return ABANDONED;
      this.follow(run, command.at_us, revision);
    } catch (error) {
      return { ok: false, code: "failed", text: error.message };
    }
    this.emit("copied");
    return (await this.connected()) ?? this.tryAct({ ...command, branch: false });
  }

  async tryAct({ action, args, at_us, branch }) {
    const id = uuid();
    const answered = new Promise((resolve) => this.answers.set(id, resolve));
    this.connection.command({
      kind: "command",
      id,
      revision: this.revision,
      at_us,
      action,
      args,
      branch: Boolean(branch),
    });
    return answered;
  }

  /** Waits for a run that listens; gives an answer only where there is none. */
  async connected() {
    const { store } = this;
    try {
      await this.ensureRun();
    } catch (error) {
      return { ok: false, code: "failed", text: error.message };
    }
    if (this.status === "asleep") this.connection.connect();
    while (this.store === store && this.status === "connecting")
      await new Promise((go) => this.addEventListener("status", go, { once: true }));
    if (this.store !== store || !this.connection) return ABANDONED;
    if (this.status === "gone") return GONE;
    return this.status === "offline" ? OFFLINE : null;
  }

  /**
   * Lets the workers look at the whole history up to a moment. One at a time: the answer names no
   * question.
   */
  async judge(until_us) {
    const failure = await this.connected();
    if (failure) return failure;
    const judged = new Promise((resolve) => {
      this.judged = resolve;
    });
    this.connection.send({ kind: "judge", until_us });
    return Promise.race([
      judged,
      new Promise((resolve) => setTimeout(resolve, JUDGE_MS_MAX, NOT_JUDGED)),
    ]);
  }

  answer(id, answer) {
    const resolve = this.answers.get(id);
    this.answers.delete(id);
    if (resolve) resolve(answer);
    else this.emit(answer.ok ? "late" : "notice", answer);
  }

  answerAll(answer) {
    for (const id of this.answers.keys()) this.answer(id, answer);
  }

  /** A command made a branch: go there, keeping what both runs share. */
  follow(run, at_us, revision) {
    this.store.branchAt(at_us, revision);
    this.revision = revision;
    this.open(run);
  }

  /** Forgets the run: the next need makes a new one. */
  startAgain() {
    this.close();
    this.run = null;
    this.reset();
  }

  /** Moments worth a mark: what the chunks told, and commands of chunks that never came here. */
  marks() {
    const known = this.store.allMarks();
    const told = new Set(known.filter((mark) => mark.command).map((mark) => mark.command));
    const rest = this.commands
      .filter((command) => !told.has(command.seq))
      .map((command) =>
        this.markOf({
          kind: "fault",
          t_us: command.at_us,
          name: command.action,
          args: command.args,
          command: command.seq,
        }),
      );
    return [...known, ...rest].sort((a, b) => a.t_us - b.t_us);
  }

  emit(type, detail = {}) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }

  close() {
    this.connection?.close();
    this.connection = null;
    this.answerAll(ABANDONED);
    this.emit("status");
  }
}

// The viewer has chosen another run, and needs no word about this one.
const ABANDONED = { ok: false, code: "abandoned", text: "" };
const GONE = { ok: false, code: "gone", text: "This run is over, so nothing was done." };
const OFFLINE = {
  ok: false,
  code: "offline",
  text: "You are offline, so nothing was sent. Try again when the connection is back.",
};
const UNCONFIRMED = {
  ok: false,
  code: "unconfirmed",
  text:
    "The connection was lost before the site confirmed your action. " +
    "Your browser sends it again when the connection is back.",
};

function deferred() {
  const made = {};
  made.promise = new Promise((resolve) => {
    made.resolve = resolve;
  });
  return made;
}
