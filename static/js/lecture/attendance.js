// @ts-check
// Joins the socket of a class to the lecture on the page: its player, its poll and its status bar.
import { setText } from "../../player/dom.js";
import { Connection } from "../../player/run/connection.js";
import { dated, momentOf } from "./cue.js";
import { Follower } from "./follower.js";
import { drawHeat } from "./heat_map.js";
import { PollBox } from "./poll_box.js";
import { Presenter } from "./presenter.js";

/** @typedef {{text: string, together?: boolean, button?: [string, () => void]}} Status */

const LOOK_MS = 100; // so a scrub makes at most ten cues a second
const REFRESH_MS_MAX = 1000; // a class does not ask for the next page at one instant
const LATE_MS = 2000; // a shorter wait for the next page is not mentioned

/** @param {HTMLElement} page */
function openPoll(page) {
  const element = page.querySelector("#poll");
  return element instanceof HTMLElement ? new PollBox(element) : null;
}

export class Attendance {
  /** @type {any} A Presenter or a Follower, from the first cue of a run on. */
  role = null;
  /** @type {any} The newest cue, which may be that of another lecture. */
  cue = null;
  /** @type {Element | null} */
  player = null;
  leads = true;
  timer = 0;
  /** When the page last was that of the lecture. */
  together_ms = 0;
  isReloading = false;

  /**
   * @param {HTMLElement} page
   * @param {() => void} refresh Loads the lecture that is going on now.
   */
  constructor(page, refresh) {
    this.page = page;
    this.refresh = refresh;
    this.poll = openPoll(page);
    const url = location.origin.replace("http", "ws") + page.dataset.socket;
    this.connection = new Connection(url, () => this.position);
    this.connection.addEventListener("frame", (/** @type {any} */ { detail }) =>
      this.receive(detail),
    );
    setInterval(() => this.look(), LOOK_MS);
    document.addEventListener("visibilitychange", () => {
      this.look();
      if (!this.role) this.connection.send(this.position);
    });
    addEventListener("pagehide", () => this.role?.pause?.());
    addEventListener("htmx:afterSettle", ({ target }) =>
      target?.dispatchEvent(new Event("quiz:replaced", { bubbles: true })),
    );
  }

  get isBehind() {
    return this.cue !== null && (this.cue.lecture ?? "") !== this.page.dataset.id;
  }

  get position() {
    const mode = document.hidden ? "away" : "following";
    return this.role?.position ?? { kind: "position", mode };
  }

  /**
   * Lets go of the player, because this page takes the place of the last one.
   * @param {HTMLElement} page
   * @param {boolean} leads False if the presenter has moved on in another window.
   */
  turnTo(page, leads) {
    this.role?.close();
    Object.assign(this, { page, leads, role: null, player: null });
    this.poll = openPoll(page);
    this.connection.send(this.position);
    if (this.isBehind) this.catchUp(); // the lecture has moved on while this page was loading
  }

  /** Each reload would cancel the one before, so on a slow network none would ever finish. */
  reload() {
    if (!this.isReloading) location.reload();
    this.isReloading = true;
  }

  /** @param {Element} player */
  attach(player) {
    this.player = player;
    if (this.cue?.lecture === this.page.dataset.id) this.hear(this.cue);
  }

  /** @param {any} frame */
  receive(frame) {
    if (frame.kind === "cue") this.hear(dated(frame));
    if (["welcome", "poll"].includes(frame.kind) && !this.timer) this.poll?.refresh();
    const heat = frame.kind === "heat" && this.page.querySelector(".lecture-heat");
    if (heat) drawHeat(heat, frame, this.role ? momentOf(this.role.cue, performance.now()) : 0);
  }

  /** @param {any} cue */
  hear(cue) {
    const { page, player, connection } = this;
    this.cue = cue;
    if (this.isBehind) return void this.catchUp();
    if (this.role) return void this.role.hear(cue);
    page.dispatchEvent(new Event("cued", { bubbles: true })); // a night on call fetches its page
    if (!player || !cue.run) return;
    this.role = page.dataset.presents
      ? new Presenter(player, connection, cue, this.leads)
      : new Follower(player, connection, cue, page.dataset.presenter);
  }

  /** A student in a run of their own is not interrupted. */
  catchUp() {
    if (this.timer || this.role?.mode === "branched") return;
    this.timer = window.setTimeout(
      () => {
        this.timer = 0;
        if (this.isBehind) this.refresh();
        else this.receive({ kind: "poll" });
      },
      REFRESH_MS_MAX * (0.25 + 0.75 * Math.random()),
    );
  }

  look() {
    const now_ms = performance.now();
    if (!this.isBehind) this.together_ms = now_ms;
    this.role?.report(now_ms);
    this.role?.showTask?.();
    const bar = this.page.querySelector(".lecture-bar");
    const control = bar?.querySelector("button[data-part=switch]");
    if (!bar || !(control instanceof HTMLElement)) return;
    const { text, button, together = false } = this.describe(now_ms);
    bar.classList.toggle("together", together);
    setText(bar.querySelector("[role=status]"), text);
    setText(control, button?.[0] ?? "");
    control.toggleAttribute("hidden", !button);
    control.onclick = button?.[1] ?? null;
  }

  /**
   * @param {number} now_ms
   * @returns {Status}
   */
  describe(now_ms) {
    const { connection, cue, role } = this;
    const { presents, presenter } = this.page.dataset;
    if (this.isBehind && !cue.lecture) return { text: "The lecture has ended." };
    if (this.isBehind && role?.mode === "branched")
      return { text: "The lecture has moved on.", button: ["Back to the lecture", this.refresh] };
    if (connection.status === "gone")
      return { text: "You are logged out, or no longer in this class." };
    if (!cue) return { text: "Joining the lecture…" };
    if (connection.status !== "live") return { text: "The connection is lost. Trying again…" };
    if (now_ms - this.together_ms > LATE_MS) return { text: "Catching up with the lecture…" };
    const text = presents ? "You are presenting." : `You are following ${presenter}.`;
    return role?.status(now_ms) ?? { together: true, text };
  }
}
