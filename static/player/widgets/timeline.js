// The timeline: transport buttons, the track with what is known and the marks on it, time and
// speed.

import { el, icon, setAttribute, setText } from "../dom.js";
import { clamp } from "../graphics/geometry.js";
import { SPEEDS } from "../run/clock.js";
import { seconds } from "../text/descriptions.js";
import { Jumps } from "./jumps.js";
import { placeLabels } from "./mark_labels.js";

const SPANS_S = [10, 20, 30, 45, 60, 90, 120, 180, 240, 300, 420, 600, 900, 1200, 1800, 3600];
const MARKS_MS_MIN = 400; // chunks may come many a second; the marks need not

export class Timeline {
  /** `transport`: what the buttons and the track move (see transport.js). */
  constructor(transport) {
    this.transport = transport;
    this.marksKey = "";
    this.marked_ms = 0;
    this.width = 0;
    this.toggle = button("play", "Play", () => transport.toggle(), "primary");
    this.range = el("input", {
      type: "range",
      min: 0,
      max: 10_000,
      step: 10,
      value: 0,
      "aria-label": "Time in the run",
    });
    this.range.addEventListener("input", () => transport.scrub(this.range.valueAsNumber * 1000));
    this.range.addEventListener("change", () => transport.scrubbed());
    this.buffered = el("i", { class: "buffered" });
    this.played = el("i", { class: "played" });
    this.knob = el("i", { class: "knob" });
    this.marks = el("div", { class: "marks" });
    this.track = el(
      "div",
      { class: "track" },
      el("i", { class: "rail" }),
      this.buffered,
      this.played,
      this.marks,
      this.range,
      this.knob,
    );
    this.time = el("span", { class: "time", "aria-hidden": "true" }, "0.00 s");
    this.speed = speedSelect(transport);
    const steps = [
      button("back", "Step back to the previous event", () => transport.step(-1)),
      this.toggle,
      button("forward", "Step to the next event", () => transport.step(1)),
    ];
    this.jumps = new Jumps(transport);
    this.element = el(
      "div",
      { class: "timeline" },
      el("div", { class: "transport" }, ...steps, this.jumps.element),
      this.track,
      el("div", { class: "readout" }, this.time, this.speed),
    );
  }

  /** The track's width is read here, not in a frame: reading it there would force a layout. */
  measure() {
    this.width = this.track.clientWidth;
  }

  /** view: {t_us, ready_us, until_us, playing, ended, speed, marks, marksKey} */
  update(view) {
    const span_us = spanOf(
      Math.max(view.until_us, view.t_us, view.marks_us ?? 0),
      view.until_us_max,
    );
    const part = (t_us) => clamp(t_us / span_us, 0, 1);
    this.played.style.transform = `scaleX(${part(view.t_us)})`;
    this.buffered.style.transform = `scaleX(${part(view.ready_us ?? view.until_us)})`;
    this.knob.style.left = `${part(view.t_us) * 100}%`;
    setText(this.time, seconds(view.t_us));
    // A screen reader speaks every change of the focused slider.
    this.updateRange(view.t_us, span_us, view.playing && document.activeElement === this.range);
    this.updateToggle(view);
    this.jumps.update();
    if (Number(this.speed.value) !== view.speed) this.showSpeed(view.speed);
    this.updateMarks(view, span_us);
  }

  /** A scenario may have a speed that the menu lacks. */
  showSpeed(speed) {
    const next = [...this.speed.options].find(({ value }) => Number(value) >= speed);
    if (Number(next?.value) !== speed) this.speed.add(speedOption(speed), next);
    this.speed.value = String(speed);
  }

  updateRange(t_us, span_us, isQuiet) {
    const max_ms = Math.round(span_us / 1000);
    if (Number(this.range.max) !== max_ms) this.range.max = max_ms;
    const at_ms = Math.floor(t_us / 10_000) * 10;
    if (this.range.valueAsNumber !== at_ms) this.range.value = at_ms;
    if (!isQuiet) setAttribute(this.range, "aria-valuetext", `${(t_us / 1e6).toFixed(1)} seconds`);
  }

  updateToggle({ playing, ended }) {
    const what = playing ? "pause" : ended ? "replay" : "play";
    if (this.toggle.dataset.icon === what) return;
    this.toggle.dataset.icon = what;
    this.toggle.replaceChildren(icon(what));
    this.toggle.setAttribute(
      "aria-label",
      { pause: "Pause", replay: "Play again from the start", play: "Play" }[what],
    );
  }

  updateMarks({ marks, marksKey, now_ms, playing }, span_us) {
    const key = `${marksKey} ${span_us} ${this.width}`;
    const canWait = playing && this.marksKey && now_ms < this.marked_ms + MARKS_MS_MIN;
    if (key === this.marksKey || canWait) return;
    Object.assign(this, { marksKey: key, marked_ms: now_ms });
    const labelled = placeLabels(
      marks().filter(({ t_us }) => t_us <= span_us),
      (mark) => (mark.t_us / span_us) * this.width,
      this.width,
    );
    this.marks.replaceChildren(
      ...labelled.map((one) => this.mark(one, (one.mark.t_us / span_us) * 100)),
    );
  }

  mark({ mark, label, shift, often }, percent) {
    const words = `${seconds(mark.t_us)}: ${mark.text ?? mark.label}`;
    const made = el(
      "button",
      {
        type: "button",
        class: label ? "mark labelled" : often ? "mark often" : "mark",
        "data-kind": mark.kind,
        tabindex: -1,
        title: words,
        "aria-label": label ? `${label}, ${words}` : words,
      },
      el("span", {}, label),
    );
    made.firstChild.style.left = `${shift}px`;
    made.style.left = `${percent}%`;
    made.addEventListener("click", () => this.transport.jump(mark.t_us));
    return made;
  }
}

/**
 * The track's length: the next round length above what is known, so that it does not creep while
 * one plays.
 */
function spanOf(end_us, until_us_max = Infinity) {
  const needed_s = (end_us * 1.02) / 1e6;
  return Math.min(
    (SPANS_S.find((span_s) => span_s >= needed_s) ?? needed_s * 1.2) * 1e6,
    Math.max(until_us_max, 1e6),
  );
}

function button(name, label, onclick, extra = "") {
  return el(
    "button",
    { type: "button", class: `icon ${extra}`, "aria-label": label, title: label, onclick },
    icon(name),
  );
}

function speedOption(speed) {
  return el("option", { value: speed }, `${Number(speed.toPrecision(2))}x`);
}

function speedSelect(transport) {
  const options = SPEEDS.map(speedOption);
  const select = el("select", { "aria-label": "Speed", title: "Playback speed" }, ...options);
  select.addEventListener("change", () => transport.setSpeed(Number(select.value)));
  return select;
}
