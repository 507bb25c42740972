// @ts-check
// A chapter of the shop. Its trouble plays first, and the task appears when that has ended. The
// page's one button asks the judge, and plays the trouble on the new design meanwhile. The page of
// a dealt brief works in the same way, and also has an estimate.

import { setText } from "../../player/dom.js";
import { partOf } from "../../studio/parts.js";
import { startCountdown } from "../quiz/countdown.js";
import { followVerdicts, saveBeforeLeaving } from "./board_page.js";
import { keepDecision } from "./decision.js";
import { Estimate } from "./estimate.js";
import { describePrediction } from "./prediction.js";

/** @typedef {import("./board_page.js").Board} Board */

const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const [work, passed, judgement, stage] = ["work", "passed", "judgement", "stage"].map(byId);
const board = /** @type {Board} */ (document.querySelector("studio-board"));
const trouble = work.dataset.trouble ?? "";
const starts = JSON.parse(byId("starts").textContent ?? "");
const saveDecision = keepDecision();
const { save, report, reportUnsaved } = saveBeforeLeaving(
  () => Promise.all([board.save(), saveDecision(), estimate?.save()]),
  "a[href]:not([data-ask], [href^='#'])",
);
/** @type {Estimate | null} */
const estimate = byId("estimate") && new Estimate(byId("estimate"), reportUnsaved);
let runsPlaying = 0; // a new run begins before the one that it stops has ended
/** @type {import("./board_page.js").ScenarioResult[]} Of the verdict on the design as it is. */
let results = [];
/** @type {HTMLElement | null} What to show when the run has ended. */
let awaited = null;
const [opening, choice = ""] = location.hash.split("=");
let predicted = decodeURIComponent(choice);

/**
 * Once there is a verdict, it plays the run that the verdict describes.
 * @param {string} scenario
 * @param {{seed?: number, turn?: number}} [run]
 */
async function play(scenario, run = results.find(({ name }) => name === scenario)) {
  await customElements.whenDefined("studio-board");
  runsPlaying += 1;
  try {
    await board.play(scenario, run);
  } catch (error) {
    report(`The run could not be played. ${/** @type {Error} */ (error).message}`);
  }
  runsPlaying -= 1;
  showAwaited();
}

function showAwaited() {
  if (!awaited || runsPlaying) return;
  const heading = awaited.querySelector("h2");
  heading?.focus({ preventScroll: true });
  awaited.scrollIntoView({ block: "nearest" });
  awaited = null;
}

async function playOpening() {
  history.replaceState(null, "", location.pathname + location.search);
  work.hidden = true;
  await play(trouble);
  work.hidden = false;
  showPrediction();
  awaited = passed.hidden ? byId("task") : passed;
  showAwaited();
}

function showHint() {
  const [next, ...later] = byId("hints").querySelectorAll(/** @type {"li"} */ ("li[hidden]"));
  next.hidden = false;
  work.classList.remove("unguided");
  board.guide();
  next.focus();
  byId("hint").hidden = later.length === 0;
  setText(byId("hint"), "Give me another hint");
  if (later.length === 0) byId("ask-moves")?.removeAttribute("hidden");
}

function showVerdict() {
  byId("verdict").hidden = false;
  byId("why")?.remove();
}

/** @param {{mark_percent?: number} | null} verdict */
function showPass(verdict) {
  if (!verdict) return;
  const isPassing = verdict.mark_percent === 100;
  byId("passed-earlier").hidden = isPassing || (passed.hidden && byId("passed-earlier").hidden);
  if (!isPassing) {
    passed.hidden = true;
    return;
  }
  if (board.editor) starts.passed = board.design;
  if (passed.hidden || awaited === judgement) awaited = passed;
  passed.hidden = false;
  showVerdict();
  byId("ask-judge").querySelector("button")?.classList.remove("primary");
  if (!work.hidden) showAwaited();
}

function showPrediction() {
  const loads = results.find(({ name }) => name === trouble)?.loads;
  if (!predicted || !loads || !board.editor) return;
  const { design, palette } = /** @type {any} */ (board.editor);
  const hasMachines = (/** @type {any} */ box) => partOf(palette, box).placed === "zones";
  const words = describePrediction(predicted, design.boxes.filter(hasMachines), loads);
  setText(byId("prediction"), words);
  byId("prediction").hidden = !words;
  predicted = "";
}

followVerdicts(board, (verdict, isCurrent) => {
  results = (isCurrent && verdict?.days) || [];
  estimate?.showVerdict(verdict?.measured ?? null, isCurrent);
  showPass(isCurrent ? verdict : null);
  showPrediction();
});
board.addEventListener("design-edited", () => {
  results = [];
  predicted = "";
  byId("head-start")?.remove();
});
byId("hint")?.addEventListener("click", showHint);
byId("ask-moves")?.addEventListener("htmx:afterRequest", (event) => {
  byId("ask-moves").hidden = /** @type {CustomEvent} */ (event).detail.successful === true;
});
byId("ask-judge").addEventListener("htmx:beforeRequest", () => {
  showVerdict();
  awaited = judgement;
  play(trouble);
});
byId("why")?.addEventListener("click", () => {
  showVerdict();
  byId("verdict").focus();
});
document.addEventListener("click", ({ target }) => {
  const { play: scenario, start } = /** @type {HTMLElement} */ (target).dataset;
  if (scenario) play(scenario);
  if (start) {
    board.editor?.commit(starts[start], "The design is replaced. Undo brings yours back.");
    if (start === "own") byId("began-as-ours")?.remove();
    stage.scrollIntoView({ block: "nearest" });
  }
});
judgement.addEventListener("submit", (event) => {
  const { day, seed, turn } = /** @type {HTMLElement} */ (event.target).dataset;
  if (!day) return;
  event.preventDefault();
  awaited = judgement;
  play(day, { seed: Number(seed), turn: Number(turn) });
});
startCountdown(document.querySelector("[data-clock]"), async () => {
  await save();
  location.assign(/** @type {HTMLAnchorElement} */ (byId("to-quiz")).href);
});
if (opening === "#watch") playOpening();
