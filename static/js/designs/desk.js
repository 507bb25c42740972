// @ts-check
// The design page: the board, and next to it a column with the task and the scenarios. The Test
// button requests a verdict and plays a scenario on the board while the judge works. A chapter opens
// by playing its failure scenario, and shows the task afterwards.

import { setText } from "../../player/dom.js";
import { partOf } from "../../studio/parts.js";
import { startCountdown } from "../quiz/countdown.js";
import { keepDecision } from "./decision.js";
import { Estimate } from "./estimate.js";
import { describePrediction } from "./prediction.js";
import { saveBeforeLeaving } from "./saving.js";

/** @import { StudioBoard } from "../../studio/element.js" */
/** @import { ScenarioResult } from "../../studio/types.js" */
/** @typedef {{mark_percent?: number, boxes?: object[], measured?: object, days?: ScenarioResult[]}} Verdict */

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [desk, column, work, passed, judgement] = "main column work passed judgement"
  .split(" ")
  .map(byId);
const board = /** @type {StudioBoard} */ (document.querySelector("studio-board"));
const starts = JSON.parse(byId("starts")?.textContent ?? "{}");
const saveDecision = keepDecision();
const { save, reportUnsaved } = saveBeforeLeaving(() =>
  Promise.all([board.save(), saveDecision(), estimate?.save()]),
);
/** @type {Estimate | null} */
const estimate = byId("estimate") && new Estimate(byId("estimate"), reportUnsaved);
const isCalm = desk.classList.contains("framed");
const [opening, choice = ""] = location.hash.split("=");
let predicted = decodeURIComponent(choice);
/** @type {ScenarioResult[]} From the latest verdict. Empty once the design has been edited. */
let results = [];
let trouble = work.dataset.trouble || "ordinary"; // the scenario that Test plays
const chosen = new Set(); // the sections that the student has opened or closed
let playing = "";
let isAwaited = false; // whether a test is waiting for its verdict

/**
 * Plays a scenario. If there is a verdict, this replays the same run that the judge used.
 * @param {string} scenario
 * @param {{seed?: number, turn?: number}} [run]
 */
async function play(scenario, run = results.find(({ name }) => name === scenario)) {
  await customElements.whenDefined("studio-board");
  await board.play(scenario, run).catch(() => {}); // the board shows the error
}

function markPlaying(scenario = playing) {
  playing = scenario;
  for (const row of judgement.querySelectorAll("[data-row]"))
    row.classList.toggle("playing", row.getAttribute("data-row") === playing);
}

/**
 * Collapses optional sections until the scenarios fit on screen, then scrolls `part` into view.
 * @param {Element | null} [part]
 */
function makeRoom(part) {
  const findBottom = (/** @type {Element} */ one) => one.getBoundingClientRect().bottom;
  const rows = /** @type {Element} */ (judgement.querySelector(".design-days"));
  const folds = passed?.hidden === false ? "[data-folds], #task" : "[data-folds]";
  for (const section of column.querySelectorAll(folds))
    if (findBottom(rows) + column.scrollTop > findBottom(column) && !chosen.has(section))
      section.removeAttribute("open");
  part?.scrollIntoView({ block: "nearest" });
}

/** Scrolls to the scenarios. If they do not all fit, the expanded one stays visible. */
function showRows() {
  makeRoom(judgement.querySelector(".design-days"));
  judgement.querySelector(".design-miss:has([open])")?.scrollIntoView({ block: "nearest" });
}

/**
 * Shows a section and focuses its heading, unless the student is editing something on the board.
 * @param {HTMLElement} part
 */
function present(part) {
  makeRoom(part);
  if (board.editor?.selection.length) return;
  /** @type {HTMLElement | null} */ (part.querySelector("h2[tabindex], summary"))?.focus();
}

async function playOpening() {
  history.replaceState(null, "", location.pathname + location.search);
  work.hidden = true;
  await play(trouble);
  work.hidden = false;
  showPrediction();
  present(passed.hidden ? byId("task") : passed);
}

function showHint() {
  const [next, ...later] = byId("hints").querySelectorAll(/** @type {"li"} */ ("li[hidden]"));
  next.hidden = false;
  work.classList.remove("unguided");
  board.guide();
  makeRoom();
  next.focus();
  byId("hint").hidden = later.length === 0;
  setText(byId("hint"), "Give me another hint");
  if (later.length === 0) byId("ask-moves")?.removeAttribute("hidden");
}

function showCauses() {
  work.classList.remove("unasked");
}

/** @param {boolean} isPassing */
function showPass(isPassing) {
  byId("passed-earlier").hidden = isPassing || (passed.hidden && byId("passed-earlier").hidden);
  passed.hidden = !isPassing;
  if (!isPassing) return;
  if (board.editor) starts.passed = board.design;
  showCauses();
}

function showPrediction() {
  const loads = results.find(({ name }) => name === work.dataset.trouble)?.loads;
  if (!predicted || !loads || !board.editor) return;
  const { design, palette } = /** @type {any} */ (board.editor);
  const hasMachines = (/** @type {any} */ box) => partOf(palette, box).placed === "zones";
  const words = describePrediction(predicted, design.boxes.filter(hasMachines), loads);
  setText(byId("prediction"), words);
  byId("prediction").hidden = !words;
  predicted = "";
}

/** Chooses a scenario that still fails for the next test to play. */
function chooseTrouble() {
  const missed = results.filter(({ met }) => !met).map(({ name }) => name);
  const isOpen = (/** @type {string} */ name) =>
    judgement.querySelector(`[data-row="${CSS.escape(name)}"][data-public]`);
  if (!missed.includes(trouble)) trouble = missed.find(isOpen) ?? trouble;
}

/** After a failed test, switches to a failing scenario if the board shows one that passes. */
function playMiss() {
  const missed = results.filter(({ met }) => !met).map(({ name }) => name);
  if (!missed.length || missed.includes(board.board?.stage?.scenario?.name ?? "")) return;
  play(missed.includes(trouble) ? trouble : missed[0]);
}

/** Updates the page from #judgement, whenever htmx has replaced its content. */
async function showJudgement() {
  setText(byId("announcement"), judgement.querySelector("h3")?.textContent ?? "");
  /** @type {Verdict} */
  const verdict = JSON.parse(judgement.querySelector("script")?.textContent ?? "{}");
  const isBilled = Boolean(verdict.boxes?.length);
  const isCurrent = isBilled && !judgement.querySelector("[data-outdated]");
  const wasFailing = passed?.hidden;
  results = (isCurrent && verdict.days) || [];
  estimate?.showVerdict(isBilled ? verdict.measured : null, isCurrent);
  if (passed && isCurrent) showPass(verdict.mark_percent === 100);
  if (isBilled && passed?.hidden === false) byId("limits")?.dispatchEvent(new Event("passed"));
  chooseTrouble();
  markPlaying();
  showPrediction();
  if (isCurrent && passed?.hidden === false && (isAwaited || wasFailing) && !work.hidden)
    present(passed);
  else if (isAwaited) showRows();
  if (isAwaited && isCalm) playMiss();
  isAwaited &&= Boolean(judgement.querySelector("[data-open]"));
  await customElements.whenDefined("studio-board");
  board.showVerdict(isCurrent ? verdict : null);
}

judgement.addEventListener("htmx:afterSwap", showJudgement);
judgement.addEventListener("submit", (event) => {
  const { day, seed, turn } = /** @type {HTMLElement} */ (event.target).dataset;
  if (!day || !isCalm) return;
  event.preventDefault();
  play(day, { seed: Number(seed), turn: Number(turn) });
});
byId("limits")?.addEventListener("htmx:afterSwap", () => work.hidden || makeRoom());
board.addEventListener("play-started", (event) =>
  markPlaying(/** @type {CustomEvent} */ (event).detail.scenario),
);
board.addEventListener("play-ended", () => {
  if (board.board?.stage?.isPlaying) return; // a newer run has interrupted this one
  markPlaying("");
  if (!work.hidden && passed?.hidden !== false) showRows(); // on a phone, the sheet reappears now
});
board.addEventListener("run-measured", (event) =>
  estimate?.showRun(/** @type {CustomEvent} */ (event).detail),
);
board.addEventListener("design-edited", () => {
  results = [];
  predicted = "";
  byId("head-start")?.remove();
});
board.addEventListener("design-saved", () => {
  if (!judgement.querySelector("script")) return;
  // Asking the judge again aborts this request, and htmx then rejects the promise.
  Reflect.get(window, "htmx")
    .ajax("GET", judgement.dataset.url, { source: judgement, target: judgement })
    .catch(() => {});
});
byId("hint")?.addEventListener("click", showHint);
byId("ask-moves")?.addEventListener("htmx:afterRequest", (event) => {
  byId("ask-moves").hidden = /** @type {CustomEvent} */ (event).detail.successful === true;
});
byId("ask-judge")?.addEventListener("htmx:beforeRequest", () => {
  showCauses();
  isAwaited = true;
  if (isCalm) play(trouble);
});
desk.addEventListener("click", (event) => {
  const target = /** @type {Element} */ (event.target);
  chosen.add(target.closest("summary")?.parentElement);
  const pressed = target.closest("button");
  const { play: scenario, seed, turn, start, billed, why } = pressed?.dataset ?? {};
  if (scenario) play(scenario, seed ? { seed: Number(seed), turn: Number(turn) } : undefined);
  if (billed) board.select(billed);
  if (start) board.editor?.commit(starts[start], "The design is replaced. Undo brings yours back.");
  if (start === "own") byId("began-as-ours")?.remove();
  if (why) {
    showCauses();
    showRows();
    byId(why).focus();
  }
});
startCountdown(document.querySelector("[data-clock]"), async () => {
  await save();
  location.assign(/** @type {HTMLAnchorElement} */ (byId("to-quiz")).href);
});
showJudgement();
if (opening === "#watch") playOpening();
else if (passed?.hidden === false || judgement.querySelector("script")) makeRoom();
