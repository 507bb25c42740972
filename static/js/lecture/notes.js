// @ts-check
// The window with the speaker's notes. It follows the class's socket as a student does, and passes
// the clicker's keys on to the projected window, which alone knows where a guide stands.
import { setText } from "../../player/dom.js";
import { TabStorage } from "../../player/page/tab_storage.js";
import { Connection } from "../../player/run/connection.js";
import { fitSlide } from "./fit.js";
import { listenToKeys, openChannel } from "./keys.js";

const ANSWER_MS = 1500;
const RECOUNT_MS = 4000; // the socket announces a new vote, but not a changed one
const find = (/** @type {string} */ id) =>
  /** @type {HTMLElement} */ (document.getElementById(`notes-${id}`));
const { socket } = /** @type {HTMLElement} */ (document.querySelector(".notes-bar")).dataset;
const channel = openChannel(socket);
/** @type {Map<string, string>} Each region as the server sent it, before it was fitted. */
const received = new Map();
/** @type {(() => void)[]} */
let stopFitting = [];
let requests = Promise.resolve();
let isQueued = false;
let unanswered = 0;

function refresh() {
  if (isQueued) return;
  isQueued = true;
  requests = requests.then(async () => {
    isQueued = false;
    const response = await fetch(location.href).catch(() => null);
    if (response && (response.redirected || [403, 404].includes(response.status)))
      return location.reload();
    const html = response?.ok ? await response.text().catch(() => "") : "";
    find("failure").hidden = Boolean(html);
    if (html) show(new DOMParser().parseFromString(html, "text/html"));
  });
}

/** @param {Document} page */
function show(page) {
  const { lectureId } = find("current").dataset;
  for (const region of page.querySelectorAll("[data-refreshed]")) {
    if (received.get(region.id) === region.outerHTML) continue;
    received.set(region.id, region.outerHTML);
    if (page !== document) document.getElementById(region.id)?.replaceWith(region);
  }
  if (lectureId !== find("current").dataset.lectureId) find("text").parentElement?.scrollTo(0, 0);
  for (const stop of stopFitting) stop();
  stopFitting = [...document.querySelectorAll(".slide-preview")].map(fitSlide);
}

/** @param {string | null} lecture */
function follow(lecture) {
  if ((lecture ?? "") !== find("current").dataset.lectureId) refresh();
}

/**
 * @param {0 | 1} line The guide's step, or what it waits for.
 * @param {string} words
 */
function showGuide(line, words) {
  setText(find("guide").children[line], words);
  find("guide").hidden = !find("guide").textContent;
}

/** @param {any} frame */
function receive(frame) {
  if (["welcome", "poll"].includes(frame.kind)) refresh();
  if (frame.kind === "cue") {
    follow(frame.lecture);
    showGuide(0, frame.task ?? "");
    if (!frame.lecture) showGuide(1, "");
  }
  if (frame.kind === "heat") {
    const counts = /** @type {number[][]} */ (frame.cells).map((cell) => cell[2]);
    setText(find("attendance"), `${counts.reduce((a, b) => a + b, 0)} of ${frame.enrolled} here`);
  }
}

/** @param {string} command */
function send(command) {
  if (!find("next") || command === "notes") return;
  channel.postMessage({ command });
  unanswered ||= window.setTimeout(() => find("alone").removeAttribute("hidden"), ANSWER_MS);
}

/** The timer runs from when this window first saw the presentation. */
function showTime(restarts = false) {
  const storage = new TabStorage(`lecture timer ${find("current").dataset.presentation}`);
  if (restarts || !storage.read().since_ms) storage.write({ since_ms: Date.now() });
  const seconds = Math.floor((Date.now() - (storage.read().since_ms ?? Date.now())) / 1000);
  setText(find("elapsed"), `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`);
  setText(find("clock"), new Date().toLocaleTimeString([], { timeStyle: "short" }));
}

const connection = new Connection(location.origin.replace("http", "ws") + socket, () => ({
  kind: "position",
  mode: "following",
}));
connection.addEventListener("frame", (/** @type {any} */ { detail }) => receive(detail));
channel.addEventListener("message", ({ data }) => {
  if (data.command) return;
  clearTimeout(unanswered);
  unanswered = 0;
  find("alone").hidden = true;
  follow(data.lecture);
  showGuide(1, data.prompt);
});
listenToKeys(send);
addEventListener("click", (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  if (target.dataset.command) send(target.dataset.command);
  if (target === find("elapsed")) showTime(true);
  // A link in the notes must not replace them.
  target.closest(".notes-words a:not([href^='#'])")?.setAttribute("target", "_blank");
});
setInterval(showTime, 1000);
setInterval(() => {
  if ("isVoting" in find("votes").dataset || !find("failure").hidden) refresh();
}, RECOUNT_MS);
show(document);
showTime();
