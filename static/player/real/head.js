// The head of a real lab: whether this is a cluster or a recording, and how to start or end one.

import { button, el, setAttribute, setText } from "../dom.js";
import { LiveRegion } from "../live_region.js";
import { sentence } from "../text/descriptions.js";
import { EventList } from "./event_list.js";

const WARN_S = 60; // before an idle cluster stops
const WARN_MIN = 5; // before a cluster has used up its time
const TROUBLE_US = 8_000_000;
const MEANWHILE = "Please wait for your cluster. Meanwhile, the figure plays a recording.";
const READY = "Your cluster is ready.";
const OVER = "This is now a recording. To act again, choose Start a real cluster.";
const TOLD = ["healthy", "trouble"];

export class Head {
  constructor({ lab, page, session, viewer, runs, commands }, status) {
    Object.assign(this, { lab, page, session, viewer, runs });
    const keepAlive = lab.actions.find(({ name }) => name === "keep_alive");
    this.told = new EventList(({ kind, name }) => kind === "fault" || TOLD.includes(name));
    this.badge = el("b", { class: "real-badge" });
    this.words = el("p", { class: "real-words", "aria-live": "polite", "aria-atomic": "true" });
    this.buttons = {
      live: button("Go live", () => runs.goLive()),
      keep: button("Keep running", () => commands.act(keepAlive, {}), "primary"),
      // It appears where the start button was, so the second click of a double click is ignored.
      end: button("End and keep the recording", ({ detail }) => detail < 2 && runs.end()),
      leave: button("Leave the queue", ({ detail }) => detail < 2 && runs.leaveQueue()),
      cancel: button("Cancel", ({ detail }) => detail < 2 && runs.leaveQueue()),
      link: button("Copy link for staff", () => this.copyLink()),
      start: button("Start a real cluster", () => this.start(), "primary"),
    };
    this.bar = el("div", { class: "real-buttons" }, ...Object.values(this.buttons));
    this.region = new LiveRegion("real-announcement");
    const parts = [this.badge, status, this.bar, this.words, this.region.element];
    this.element = el("div", { class: "real-head" }, ...parts);
  }

  /**
   * `isUntouched`: a guide waits for its first click, which starts the cluster. `showsRecording`:
   * the picture is the shipped recording's, because the cluster is not ready.
   */
  update({ store, playing }, { isUntouched, isGuided, isCompact, showsRecording }) {
    const { session, page, runs } = this;
    const events = this.told.upTo(store, Infinity);
    const healthy = events.find(({ name }) => name === "healthy");
    const acts = runs.isReady;
    const isStarting = runs.isStarting && !session.queued;
    const used_us = events.findLast((one) => one.kind === "fault" || one === healthy)?.t_us;
    const idle_s = healthy ? this.lab.real.idle_s - (store.until_us - used_us) / 1e6 : Infinity;
    const isLive = session.creating || (session.run && !session.ending);
    const system = (!isCompact && healthy?.fields.versions) || this.lab.real.system;
    let state = isStarting ? "Starting" : "Live";
    if (!isLive || showsRecording) state = "Recording";
    if (session.queued) state = "Queued";
    const isOffer = isUntouched && !page.whyNot;
    const sharesRow = isCompact && !isLive && !isUntouched; // with the button that plays it
    const badge = sharesRow ? state : `${state}: ${system}`;
    setText(this.badge, isOffer ? `Real ${system}, recorded` : badge);
    setAttribute(this.badge, "data-live", state === "Live");
    const recorded = this.recordedWords(isUntouched);
    const left_min = Math.ceil((this.lab.real.run_s - store.until_us / 1e6) / 60);
    const left = isCompact && left_min > WARN_MIN ? "" : `${left_min} min left`;
    if (runs.isStarting) setText(this.words, session.queued ? "Waiting for a free cluster…" : "");
    else setText(this.words, isLive ? this.liveWords(store, events, idle_s) || left : recorded);
    const isLed = isCompact && isGuided; // no button may compete with the guide's
    const shown = {
      live: acts && !isLed && !(playing && runs.following),
      keep: acts && idle_s < WARN_S,
      end: acts && !isLed,
      leave: Boolean(session.queued),
      cancel: isStarting && session.takesCommands,
      link: Boolean(session.ending) && !isCompact && session.rights.act,
      start: !isLive && !isUntouched && !page.whyNot && session.rights.act,
    };
    for (const [name, one] of Object.entries(this.buttons)) one.hidden = !shown[name];
    if (acts) this.announce(READY);
    else if (showsRecording && runs.isStarting) this.announce(MEANWHILE);
    else if (shown.start && this.announced) this.announce(OVER);
  }

  /** Only the badge shows whose cluster the picture is of, so each change is also spoken. */
  announce(words) {
    if (words !== this.announced) this.region.say(words);
    this.announced = words;
  }

  liveWords({ until_us }, events, idle_s) {
    const last = events.findLast(({ kind }) => kind === "note");
    if (last?.name === "trouble" && until_us - last.t_us < TROUBLE_US)
      return sentence(last, this.lab);
    if (idle_s < WARN_S) return "The cluster stops within a minute unless you use it.";
    return "";
  }

  recordedWords(isUntouched) {
    const { session, page } = this;
    if (session.run) return session.ending;
    const recorded = "This run was recorded on real servers.";
    if (page.whyNot) return `${page.whyNot} ${recorded}`;
    if (isUntouched) return "The first step starts real servers for you.";
    return `${recorded} Start your own to take part.`;
  }

  start() {
    this.viewer.engage();
    this.runs.startAgain({});
  }

  async copyLink() {
    const url = new URL(`${this.page.runUrl}${this.session.run}/`, location.href);
    url.hash = `t=${(this.runs.clock.t_us / 1e6).toFixed(2)}`;
    await navigator.clipboard?.writeText(url.href).catch(() => {});
    this.viewer.tell(`Only you and the staff of your classes can open ${url.href}`, "pending");
  }
}
