// The numbers of a figure: their values (labs/engine/figures.py says what they mean) and their look.
import { el, setAttribute, setText, svg } from "../dom.js";
import { find } from "../page/registry.js";
import { lastWindow, metricPoints } from "../series.js";
import { listOperations, recentNotes } from "./history.js";
import { judgeNumber } from "./targets.js";
import { viewOf } from "./view.js";

const STEP_US = 250_000; // of watching: nobody reads faster
const TREND_STEPS = 80;
const TREND_STEPS_MIN = 8; // fewer values show no trend
// The picture may print numbers from these sources too, and the two must agree in every frame.
const ALSO_DRAWN = ["field", "picture"];
const formats = new Map(); // by decimals, since making one for each frame is slow

const COMBINE = {
  sum: (values) => values.reduce((sum, value) => sum + value, 0),
  mean: (values) => COMBINE.sum(values) / values.length,
  max: (values) => Math.max(...values),
  min: (values) => Math.min(...values),
};

const SOURCES = {
  operations({ of, only, span_s }, moment) {
    const ended = listOperations(moment, span_s * 1e6, only);
    const took = ended
      .filter(({ type }) => type === "ok")
      .map(({ t_us, invoke }) => (t_us - invoke.t_us) / 1000)
      .sort((a, b) => a - b);
    const failed = ended.length - took.length;
    const seconds = Math.max(1, Math.min(span_s, moment.t_us / 1e6));
    const [, percentile] = /^p(\d+)_ms$/.exec(of) ?? [];
    if (percentile) return took[Math.ceil((took.length * percentile) / 100) - 1];
    return {
      ok_per_s: took.length / seconds,
      failed_per_s: failed / seconds,
      failed_percent: ended.length ? (100 * failed) / ended.length : null,
    }[of];
  },
  field({ of, only, combine }, { state }) {
    const values = Object.values(state.nodes)
      .filter(({ id, status }) => status !== "down" && (!only.length || only.includes(id)))
      .map((node) => node.state[of])
      .filter((value) => typeof value === "number");
    return values.length ? COMBINE[combine](values) : null;
  },
  metric({ of }, { store, t_us }) {
    const at_us = lastWindow(store, t_us);
    return at_us === null ? null : metricPoints(store, of, at_us, at_us).v[0];
  },
  notes: ({ of, only, span_s }, moment) =>
    recentNotes(moment, of, span_s * 1e6).filter(({ node }) => !only.length || only.includes(node))
      .length,
  picture: ({ of }, moment, figure) => find(figure.module).numbers[of](viewOf(moment, figure)),
};

/** Null while there is nothing to measure. */
export function numberAt(number, moment, figure) {
  if (moment.hidden?.includes(number.name)) return null;
  const value = SOURCES[number.source](number, moment, figure) ?? null;
  return value === null ? null : value * number.scale;
}

/** The value as the reader sees it, without the unit that follows it. */
export function formatNumber({ unit, decimals }, value) {
  if (value === null) return "–";
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  if (!formats.has(decimals)) formats.set(decimals, new Intl.NumberFormat("en", digits));
  return (unit === "$" ? "$" : "") + formats.get(decimals).format(value);
}

function isOutside({ most, least }, value) {
  return value !== null && (value > (most ?? Infinity) || value < (least ?? -Infinity));
}

export class Readout {
  constructor(number, figure, pace) {
    Object.assign(this, { number, figure, step_us: STEP_US * pace });
    this.unit = number.unit === "$" ? "" : number.unit;
    this.trend = []; // [step, value]
    this.value = el("b");
    this.target = el("span");
    this.verdict = el("strong");
    this.line = svg("path", { "vector-effect": "non-scaling-stroke" });
    const box = { viewBox: `0 0 ${TREND_STEPS} 20`, preserveAspectRatio: "none" };
    this.element = el(
      "div",
      { class: "figure-number", "data-number": number.name, hidden: number.drawn },
      el("dt", {}, number.label),
      el(
        "dd",
        {},
        el("span", {}, this.value, " ", el("small", {}, this.unit)),
        number.trend ? svg("svg", { ...box, "aria-hidden": "true" }, this.line) : null,
      ),
      el("dd", { class: "figure-target" }, this.verdict, " ", this.target),
    );
  }

  /** Describes the moment at which the number has crossed its limit, in either direction. */
  describeCrossing() {
    const { label } = this.number;
    if (!this.hasValue) return { label: "" };
    if (!this.alarm) return { kind: "recovered", text: `${label}: within the limit again` };
    const side = this.isAbove ? "above" : "below";
    return { kind: "failing", text: `${label}: ${side} the limit` };
  }

  /** The number as one sentence, with its verdict and its target. */
  describe() {
    const remarks = [...this.element.querySelectorAll(".figure-target > *, .hint")];
    const parts = [this.reading || "no value yet", ...remarks.map((one) => one.textContent)];
    return `${this.number.label}: ${parts.filter(Boolean).join(", ")}.`;
  }

  showTarget(value, goal) {
    const format = (limit) => `${formatNumber({ unit: this.number.unit }, limit)} ${this.unit}`;
    const { kind, verdict, target } = judgeNumber(this.number, value, goal, format);
    setAttribute(this.element, "data-target-is", kind);
    setText(this.verdict, verdict);
    setText(this.target, target);
  }

  update(moment) {
    const step = Math.floor(moment.t_us / this.step_us);
    const canWait = !ALSO_DRAWN.includes(this.number.source) && moment.playing && !moment.jumped;
    if (canWait && step === this.step && this.settled) return;
    if (moment.store !== this.store) this.trend = []; // of another run
    Object.assign(this, { step, settled: moment.settled, store: moment.store });
    const { label, most } = this.number;
    const value = numberAt(this.number, moment, this.figure);
    const digits = formatNumber(this.number, value);
    setText(this.value, digits);
    this.reading = value === null ? "" : `${digits} ${this.unit}`.trim();
    this.hasValue = value !== null;
    this.isAbove = most !== null && value > most;
    const bad = isOutside(this.number, value);
    this.element.classList.toggle("bad", bad);
    this.showTarget(value, moment.goal ?? []);
    this.alarm = bad ? `${label}: ${this.reading}` : "";
    this.trend = this.trend.filter(([at]) => at < step && at > step - TREND_STEPS);
    if (value !== null) this.trend.push([step, value]);
    const top = Math.max(most ?? 0, ...this.trend.map(([, one]) => one)) || 1;
    const [first] = this.trend[0] ?? [];
    const xOf = (at) => (TREND_STEPS * (at - first)) / (step - first);
    const points = this.trend.map(([at, one]) => `${xOf(at)} ${19 - (18 * one) / top}`);
    setAttribute(this.line, "d", points.length >= TREND_STEPS_MIN ? `M${points.join("L")}` : "");
  }
}
