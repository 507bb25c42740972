// The lecture page: joins the socket of the class to the player; see docs/teaching/each-week.md.

import { setText } from "../../player/dom.js";
import { Connection } from "../../player/run/connection.js";
import { dated, momentOf } from "./cue.js";
import { Follower } from "./follower.js";
import { drawHeat } from "./heat_map.js";
import { Presenter } from "./presenter.js";

const LOOK_MS = 100; // so a scrub makes at most ten cues a second
const RELOAD_MS_MAX = 2000; // a class does not ask for the next page at one instant

const page = document.querySelector("[data-lecture]");
const player = page.querySelector("lab-run");
const heat = page.querySelector(".lecture-heat");
const poll = page.querySelector("#poll");
let role = null; // Presenter or Follower, from the first cue on
let next = null; // a cue that is not of this page's lecture

if (player) await customElements.whenDefined("lab-run");
const connection = new Connection(
  location.origin.replace("http", "ws") + page.dataset.socket,
  () => role?.position ?? { kind: "position", mode: "following" },
);
connection.addEventListener("frame", ({ detail: frame }) => {
  if (frame.kind === "cue") hear(dated(frame));
  if (["welcome", "poll"].includes(frame.kind)) poll?.dispatchEvent(new Event("polled"));
  if (frame.kind === "heat" && heat && role)
    drawHeat(heat, frame, momentOf(role.cue, performance.now()));
});
poll?.addEventListener("htmx:afterSettle", () =>
  poll.dispatchEvent(new Event("quiz:replaced", { bubbles: true })),
);
if (player) setInterval(look, LOOK_MS);
if (player) document.addEventListener("visibilitychange", look);

function hear(cue) {
  if ((cue.lecture ?? "") !== page.dataset.lecture) return moveOn(cue);
  if (role) return role.hear(cue);
  page.dispatchEvent(new Event("cued", { bubbles: true })); // a night on call fetches its page
  const Role = page.dataset.presents ? Presenter : Follower;
  if (player) role = new Role(player, connection, cue, page.dataset.presenter);
  return undefined;
}

/** A student in a run of their own is not interrupted. */
function moveOn(cue) {
  if (!next && role?.mode !== "branched")
    setTimeout(() => location.reload(), RELOAD_MS_MAX * (0.25 + 0.75 * Math.random()));
  next = cue;
}

function look() {
  const now_ms = performance.now();
  role?.report(now_ms);
  const { text, button, together = false } = status(now_ms);
  const bar = page.querySelector(".lecture-bar");
  const control = bar.querySelector("[data-part=switch]");
  bar.classList.toggle("together", together);
  setText(bar.querySelector("[role=status]"), text);
  setText(control, button?.[0] ?? "");
  control.toggleAttribute("hidden", !button);
  control.onclick = button?.[1];
}

function status(now_ms) {
  if (next?.lecture)
    return {
      text: "The lecture has moved on to another run.",
      button: ["Back to the lecture", () => location.reload()],
    };
  if (next) return { text: "The lecture has ended." };
  if (connection.status === "gone")
    return { text: "You are logged out, or no longer in this class." };
  if (!role) return { text: "Joining the lecture…" };
  if (connection.status !== "live") return { text: "The connection is lost. Trying again…" };
  return role.status(now_ms);
}
