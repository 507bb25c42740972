// What the playhead will need and this browser does not have: asked for early, and not too often.

// The player asks for more when less than its lead is ahead, times speed. A command throws away
// all that is ahead, so the lead is short after one, and grows while the student only watches.
const LEAD_US_MIN = 2_000_000;
const LEAD_US_MAX = 4_000_000;
const LEAD_US_PER_CALM_MS = 1000 / 15;
const LOW_US_MAX = 60_000_000; // but never hold more ahead than the store keeps
const HIGH_US_MAX = 120_000_000;
const PAST_US = 8_000_000;
const ASK_AGAIN_MS = 1000; // a lost task is covered by asking again
// but not while more is ahead, times speed: busy workers take their time
const ASK_AGAIN_US = 700_000;
const ASK_MS_MIN = 100;
const PACE_MIN = 0.25; // a slower player keeps this lead, so that it can speed up without a stall

export class ChunkRequests {
  constructor(session) {
    this.session = session;
    this.last = null; // {want: frame, at_ms}
    this.calm_ms = performance.now(); // since when nobody has acted
    this.speed = 1;
  }

  /** A command was accepted. The server computes the shortest lead after it unasked. */
  acted(at_us) {
    this.calm_ms = performance.now();
    const until_us = at_us + LEAD_US_MIN * this.pace;
    this.last = { want: { kind: "need", until_us }, at_ms: this.calm_ms };
  }

  /** The speed that the lead is calculated for. */
  get pace() {
    return Math.max(this.speed, this.session.host === "simulator" ? PACE_MIN : 1);
  }

  get lead_us() {
    if (this.session.host !== "simulator") return LEAD_US_MAX; // real processes answer slowly
    const grown_us = (performance.now() - this.calm_ms) * LEAD_US_PER_CALM_MS;
    return Math.min(Math.max(grown_us, LEAD_US_MIN), LEAD_US_MAX);
  }

  /**
   * Called often; sends little. Asks for what the playhead at this moment and speed will need and
   * is not here.
   */
  send(t_us, speed) {
    const { connection, store, recorded } = this.session;
    if (recorded) return;
    this.speed = speed;
    const want = this.wanted(t_us, this.pace);
    if (want && connection?.status === "asleep") connection.connect();
    if (!want || connection?.status !== "live") return;
    const now_ms = performance.now();
    if (this.wasAsked(want, now_ms)) return;
    this.last = { want, at_ms: now_ms };
    if (want.kind === "seek") store.sought.push(want.at_us);
    connection.send(want);
  }

  /**
   * Not the same again before a worker had time, and never many at once: a scrub passes over a
   * hundred moments.
   */
  wasAsked(want, now_ms) {
    if (!this.last) return false;
    const passed_ms = now_ms - this.last.at_ms;
    if (passed_ms < ASK_MS_MIN) return true;
    const before = this.last.want;
    const near =
      want.kind === "need"
        ? want.until_us - before.until_us < LEAD_US_MAX && !this.has(before.until_us)
        : want.at_us === before.at_us;
    return before.kind === want.kind && near && (passed_ms < ASK_AGAIN_MS || this.hasTime(want));
  }

  hasTime({ kind, at_us }) {
    const ahead_us = this.session.store.until_us - at_us;
    return kind === "need" && !this.lacksAnswer() && ahead_us > ASK_AGAIN_US * this.pace;
  }

  has(until_us) {
    const { store, revision } = this.session;
    return store.until_us >= until_us && store.revision >= revision;
  }

  wanted(t_us, speed) {
    if (this.lacksAnswer()) return this.need(t_us, speed);
    const ready_us = this.session.store.readyUntil(t_us);
    if (ready_us !== null && ready_us - t_us > Math.min(this.lead_us * speed, LOW_US_MAX))
      return this.past(t_us);
    const missing_us = ready_us ?? t_us;
    if (missing_us < this.session.store.until_us)
      return { kind: "seek", at_us: Math.floor(missing_us) };
    if (missing_us >= this.session.limits.until_us_max) return this.past(t_us);
    return this.need(t_us, speed);
  }

  /** The longer the lead, the more is asked for at once. Playhead and speed give the deadline. */
  need(t_us, speed) {
    const high_us = Math.min((3 * this.lead_us - 2 * LEAD_US_MIN) * speed, HIGH_US_MAX);
    const until_us = Math.floor(Math.min(t_us + high_us + 1, this.session.limits.until_us_max));
    return {
      kind: "need",
      until_us,
      at_us: Math.min(Math.floor(t_us), until_us),
      speed: this.speed,
    };
  }

  /**
   * A command was taken, and no chunk that knows of it came in time: the worker that computed it
   * may have died.
   */
  lacksAnswer() {
    return this.session.awaitsEffect(ASK_AGAIN_MS);
  }

  /**
   * After a reload or a long jump: the time just before, for going back and for the marks. Asked
   * for when nothing else is wanted.
   */
  past(t_us) {
    const before_us = this.session.store.before(t_us, PAST_US);
    return before_us === null ? null : { kind: "seek", at_us: before_us };
  }
}
