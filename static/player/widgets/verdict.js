// The one status of a run at a moment. It keeps apart three things that need different reactions:
//
//   violated   a safety property broke at some moment. Nothing that happens later undoes that.
//   failing    the clients are getting less than they may expect, right now.
//   recovered  they were, and now they are served again.
//
// A check that is not about safety only says that something went wrong once, so it is reported in
// the past tense, and the present is judged from the clients' requests. The workbench then says
// both, because somebody who opens a shared run has not watched the recovery.

import { outcomesAt } from "../series.js";
import { failureOf, seconds } from "../text/descriptions.js";

const SPAN_US = 2_000_000;
const SPAN_REQUESTS = 20; // with fewer, a longer span keeps the status from flickering
const STEP_US = 100_000;
const PATIENCE_MS = 1000; // how long a request may wait in a lab without an objective

export class Verdict {
  /**
   * `brief`: where there is an objective, it alone says how the service fares. The status then
   * has no measurement of its own, which would differ from those of the figure's numbers. It names
   * no time either, because a figure has no clock, and it is empty while there is nothing to say.
   */
  constructor(lab, { brief = false } = {}) {
    Object.assign(this, { lab, brief });
    this.failed_us = null; // the last moment at which the clients were seen to suffer
  }

  /**
   * {kind: "violated" | "failing" | "recovered" | "earlier" | "ok", text}. `alarm` says which of a
   * figure's numbers is outside its limit, so that no green status stands beside a red number.
   */
  at(moment, alarm = "") {
    const { store, state, t_us } = moment;
    const key = `${Math.floor(t_us / STEP_US)} ${store.version} ${alarm} ${moment.playing}`;
    if (key !== this.key || store !== this.store || state.checks !== this.checks) {
      if (store !== this.store || t_us < this.failed_us) this.failed_us = null;
      Object.assign(this, { key, store, checks: state.checks });
      this.found = this.judge(moment, alarm);
    }
    return this.found;
  }

  judge(moment, alarm) {
    const { lab } = this;
    const { state, t_us, marks, objective } = moment;
    const broken = Object.entries(state.checks)
      .filter(([, check]) => !check.holds)
      .map(([name, { text }]) => ({
        safety: lab.checkers.find((one) => one.name === name)?.safety !== false,
        words: failureOf(lab, name, text)[0],
        t_us: marks().find((mark) => mark.checker === name)?.t_us,
      }))
      .sort((a, b) => (a.t_us ?? 0) - (b.t_us ?? 0));
    const when = (at_us) => (this.brief || at_us === undefined ? "" : ` at ${seconds(at_us)}`);
    const violated = broken.filter((check) => check.safety);
    // beside a figure's own count, "1 more" would read as one more case and not as another guarantee
    const more = violated.length > 1 && !this.brief ? `, and ${violated.length - 1} more` : "";
    // a real server can break another guarantee by chance, before the one that its figure is about
    const named = violated.slice(0, this.brief && lab.real ? 2 : 1).map(({ words }) => words);
    if (violated.length)
      return {
        kind: "violated",
        text: `Violated${when(violated[0].t_us)}: ${named.join(". ")}${more}`,
      };
    const { trouble, served } = clientsAt(moment, this.brief);
    if (trouble || alarm) {
      this.failed_us = t_us;
      if (this.brief && !alarm && !moment.playing && isServedAgain(moment))
        return { kind: "earlier", text: "Requests failed a moment ago, but the latest succeeded" };
      return {
        kind: "failing",
        text: trouble ? `Failing now: ${trouble}` : `Failing now. ${alarm}`,
      };
    }
    const hasSlo = objective && objective.failures_percent < 100;
    const seen = broken.length && `Seen${when(broken[0].t_us) || " earlier"}: ${broken[0].words}`;
    if (seen && served && !this.brief)
      return { kind: "earlier", text: `${hasSlo ? "On target" : "Serving"} now. ${seen}` };
    if (this.failed_us !== null && (served || !Object.keys(state.operations).length))
      return { kind: "recovered", text: `Recovered${when(this.failed_us)}` };
    if (seen && !(this.brief && objective)) return { kind: "earlier", text: seen };
    if (!hasSlo || !served)
      return { kind: "ok", text: this.brief ? "" : "No guarantee violated so far" };
    // Figures appear long before the course teaches SLOs. The workbench has no room for the target.
    const target = `On target: 99 % answered within ${ms(objective.p99_ms)}`;
    return { kind: "ok", text: this.brief ? target : "On target" };
  }
}

function ms(value) {
  return `${Math.round(value).toLocaleString("en")} ms`;
}

/** A paused figure would otherwise say "Failing now" until the failures have left the span. */
function isServedAgain({ store, t_us, objective }) {
  const { p99_ms = PATIENCE_MS, of = "" } = objective ?? {};
  const { ok, failed, p99_us } = outcomesAt(store, t_us, SPAN_US / 4, of);
  const before = outcomesAt(store, t_us - SPAN_US / 4, SPAN_US, of);
  const wasDown = before.failed > before.ok; // an overloaded service has good moments too
  return wasDown && ok > 0 && !failed && p99_us <= p99_ms * 1000;
}

/** `trouble`: how the clients suffer, if they do. `served`: whether any got an answer. */
function clientsAt({ store, state, t_us, objective }, brief) {
  const { p99_ms = PATIENCE_MS, failures_percent = 0, of = "" } = objective ?? {};
  let found = outcomesAt(store, t_us, SPAN_US, of);
  if (objective && found.ok + found.failed < SPAN_REQUESTS)
    found = outcomesAt(store, t_us, 2 * SPAN_US, of);
  const { ok, failed, p99_us } = found;
  const waiting = Object.values(state.operations).filter(
    (one) => t_us - one.t_us > p99_ms * 1000 && (!of || one.f === of),
  ).length;
  let trouble = "";
  if (failed * 100 > failures_percent * (ok + failed))
    trouble = brief
      ? "recent requests have failed"
      : `${failed} of the last ${ok + failed} requests failed`;
  else if (objective && p99_us > p99_ms * 1000)
    trouble = brief
      ? `some requests take longer than the target of ${ms(p99_ms)}`
      : `the slowest 1 % take ${ms(p99_us / 1000)} (target ${ms(p99_ms)})`;
  else if (objective && waiting && !ok) trouble = "no request is being answered";
  if (trouble && failed === 1 && !ok) trouble = "the last request failed";
  return { trouble, served: ok > 0 };
}
