// @ts-check
// Live refreshes while it is visible, one request at a time, and says so when it is out of date.

import { connectDialog } from "./dialog.js";
import { matches } from "./filter.js";
import { fetchJson } from "./requests.js";
import { updateRows } from "./table.js";

const POLL_MS = 5000;
const NEWS_MS_PER_CHARACTER = 150;

const board = /** @type {HTMLElement} */ (document.querySelector("[data-live]"));
/** @param {string} selector */
const findAll = (selector) =>
  /** @type {HTMLElement[]} */ (Array.from(board.querySelectorAll(selector)));
/** @param {string} selector */
const find = (selector) => findAll(selector)[0];
const search = /** @type {HTMLInputElement} */ (find("[data-find]"));
let group = "";
let alerts = "";
let isPaused = false;
let latest = 0;
let newsTimer = 0;

function applyFilter() {
  const rows = findAll("tbody tr");
  for (const row of rows) row.hidden = !matches(row.dataset, group, search.value);
  for (const tile of findAll("[data-filter]"))
    tile.ariaPressed = `${tile.dataset.filter === group}`;
  find("[data-empty]").hidden = rows.some((row) => !row.hidden);
}

async function refresh() {
  const turn = ++latest;
  const reply = await fetchJson(board.dataset.live ?? "").catch((error) => ({ error }));
  if (turn !== latest) return;
  const warning = reply.error ? `This list is out of date. ${reply.error.message}` : "";
  if (find("[data-offline]").textContent !== warning) find("[data-offline]").textContent = warning;
  if (reply.error) return;
  for (const figure of findAll("[data-figure]")) {
    figure.textContent = reply.figures[figure.dataset.figure ?? ""];
  }
  if (alerts !== reply.alerts) find("[data-alerts]").innerHTML = reply.alerts;
  alerts = reply.alerts;
  updateRows(find("tbody"), reply.rows);
  applyFilter();
}

async function refreshIfWatched() {
  if (!(isPaused || document.hidden)) await refresh();
}

function poll() {
  setTimeout(() => refreshIfWatched().finally(poll), POLL_MS);
}

/** @param {string} text */
function report(text) {
  const news = find("[data-done]");
  news.textContent = text;
  clearTimeout(newsTimer);
  const shownMs = POLL_MS + text.length * NEWS_MS_PER_CHARACTER;
  newsTimer = window.setTimeout(() => news.replaceChildren(), shownMs);
  refresh();
}

for (const tile of findAll("[data-filter]")) {
  tile.addEventListener("click", () => {
    group = group === tile.dataset.filter ? "" : (tile.dataset.filter ?? "");
    applyFilter();
  });
}
find("[data-pause]").addEventListener("click", () => {
  isPaused = !isPaused;
  find("[data-pause]").textContent = isPaused ? "Resume updates" : "Pause updates";
  refreshIfWatched();
});
search.addEventListener("input", applyFilter);
document.addEventListener("visibilitychange", refreshIfWatched);
connectDialog(/** @type {HTMLDialogElement} */ (document.querySelector(".live-dialog")), report);
applyFilter();
poll();
