// The states of the whole player that a student must know of: each says what happened and what can
// be done.

import { seconds } from "../text/descriptions.js";

const SLOW_MS = 600; // a wait shorter than this is not worth words
const RUN_END = "The run has reached its end. Go back to any moment, or start a new run.";
const ACTION_WAITS = "Your action is saved, and is waiting for the site to compute it.";
const RECORDING_END = "This is the end of the recording.";

export class Status {
  constructor({ session, clock, playback, runs }) {
    Object.assign(this, { session, clock, playback, runs });
    this.missing_ms = null; // since when the playhead waits
    this.waitsForOther = () => undefined; // in a comparison, words for waiting on the other run
  }

  /** {banner: {kind, text, button}, line: words for the status line}, or null if all is well. */
  now() {
    const { session, runs, clock } = this;
    if (runs.problem)
      return {
        banner: { kind: "bad", text: runs.problem, button: ["Try again", () => runs.make()] },
      };
    if (session.status === "gone") return gone(session, runs);
    if (session.status === "offline") return offline(session, clock);
    if (session.queued) return session.host === "real" ? noCluster(session, runs) : queued(session);
    if (session.noSandbox) return noSandbox(session, runs);
    if (session.awaitsEffect(SLOW_MS)) return { line: ACTION_WAITS };
    if (session.finished(clock.t_us) && !clock.playing)
      return { line: session.recorded ? RECORDING_END : RUN_END };
    return this.waiting();
  }

  /** The playhead stands on, or has run into, what is not computed yet. */
  waiting() {
    const { session, playback, clock } = this;
    const poster = !session.run && !session.creating;
    if (poster || (playback.here && !clock.waiting && !session.unconfirmed.length)) {
      this.missing_ms = null;
      return null;
    }
    const now_ms = performance.now();
    this.missing_ms ??= now_ms;
    if (now_ms - this.missing_ms < SLOW_MS) return null;
    const text = this.waitsForOther() ?? whatIsMissing(session);
    return playback.state ? { line: text } : { banner: { kind: "busy", text }, line: text };
  }
}

function whatIsMissing({ creating, busy, unconfirmed }) {
  if (creating) return "Starting…";
  if (unconfirmed.length) return "Waiting for the site to confirm your action…";
  if (busy) return "The site is busy. The run will continue in a moment.";
  return "Loading…";
}

function gone(session, runs) {
  const text = session.goneText || "This run is no longer here.";
  return { banner: { kind: "bad", text, button: ["Start a new run", () => runs.startAgain({})] } };
}

function describePlace({ position, eta_ms }) {
  const place = position === 1 ? "You are next" : `You are number ${position}`;
  const minutes = Math.round(eta_ms / 60_000);
  const time = ["less than a minute", "about a minute"][minutes] ?? `about ${minutes} minutes`;
  return `${place} in the queue, and the wait is ${time}.`;
}

function queued(session) {
  const text =
    `The labs are full. ${describePlace(session.queued)} ` +
    "Keep this page open: the run continues automatically.";
  return { banner: { kind: "offline", text }, line: session.awaitsEffect() ? ACTION_WAITS : "" };
}

function noCluster(session, runs) {
  const text = `No real cluster is free. ${describePlace(session.queued)}`;
  const button = ["Watch the recording instead", () => runs.leaveQueue()];
  return { banner: { kind: "offline", text, button } };
}

function noSandbox(session, runs) {
  const text = `${session.noSandbox} The run continues when the sandbox is ready.`;
  const button = ["Continue in the simulator", () => runs.goOnInSimulator()];
  return { banner: { kind: "offline", text, button } };
}

function offline(session, clock) {
  const ready_us = session.readyUntil(clock.t_us);
  const have =
    ready_us === null
      ? "This moment is not loaded yet. You can still replay what is loaded."
      : `You can still play the run up to ${seconds(ready_us)}.`;
  const then = session.horizon_us < Infinity ? ", and then shows what your action did" : "";
  return {
    banner: {
      kind: "offline",
      text: `You are offline. ${have} The page reconnects by itself${then}.`,
      button: ["Connect now", () => session.connection.retryNow()],
    },
  };
}
