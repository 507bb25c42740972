// The page around the board. Its buttons and links wait until drawing and estimate are saved.

import { setText } from "../../player/dom.js";
import { makeTabs } from "../exercise/tabs.js";
import { startCountdown } from "../quiz/countdown.js";
import { Estimate } from "./estimate.js";

const byId = (id) => document.getElementById(id);
const [sheet, fold, judgement, unsaved] = ["sheet", "fold", "judgement", "unsaved"].map(byId);
const board = document.querySelector("studio-board");
const head = document.querySelector(".design-head");
const estimate = byId("estimate") && new Estimate(byId("estimate"), report);

/** Whether everything is stored. If not, the page says why. */
async function saved() {
  try {
    await customElements.whenDefined("studio-board");
    if (judgement) await Promise.all([board.save(), estimate.save()]);
    report(null);
  } catch (error) {
    report(error);
  }
  return unsaved.hidden;
}

function report(error) {
  unsaved.hidden = !error;
  if (error) setText(unsaved, `Your last change is not saved. ${error.message}`);
}

function showSheet(shown) {
  sheet.hidden = !shown;
  fold.ariaExpanded = shown;
  setText(fold, shown ? "Hide the brief" : "Show the brief");
}

async function followJudge() {
  setText(byId("announcement"), judgement.querySelector("h3").textContent);
  const verdict = JSON.parse(judgement.querySelector("script")?.textContent ?? "{}");
  const isBilled = verdict.boxes?.length > 0;
  const isCurrent = isBilled && !judgement.querySelector("[data-outdated]");
  const isInView = judgement.getBoundingClientRect().top < innerHeight;
  const isAwaited = isCurrent && isInView && document.activeElement === verdictTab;
  estimate.showVerdict(isBilled ? verdict.measured : null, isCurrent);
  await customElements.whenDefined("studio-board");
  board.showVerdict(isCurrent ? verdict : null);
  // On a phone the bill makes the board taller, which pushes the awaited verdict off the screen.
  if (isAwaited) requestAnimationFrame(revealVerdict);
}

function revealVerdict() {
  if (judgement.getBoundingClientRect().top > innerHeight / 2) sheet.scrollIntoView();
}

makeTabs(sheet);
const verdictTab = sheet.querySelector("[aria-controls=sheet-verdict]");
fold.addEventListener("click", () => showSheet(sheet.hidden));
board.addEventListener("run-measured", ({ detail }) => estimate?.showRun(detail));

head.addEventListener("htmx:confirm", async (event) => {
  event.preventDefault();
  if (await saved()) event.detail.issueRequest(true);
});
head.addEventListener("submit", async (event) => {
  if (event.defaultPrevented) return;
  event.preventDefault();
  if (await saved()) event.target.submit();
});
document.addEventListener("click", async (event) => {
  const link = event.target.closest(".design-head a:not([data-ask]), #judgement a[rel=next]");
  const warned = !unsaved.hidden;
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if ((await saved()) || warned) location.assign(link.href);
});

if (judgement) {
  byId("ask-judge").addEventListener("htmx:beforeRequest", () => {
    showSheet(true);
    verdictTab.click();
    verdictTab.focus({ preventScroll: true });
    sheet.scrollIntoView({ block: "nearest" });
  });
  judgement.addEventListener("htmx:afterSwap", followJudge);
  judgement.addEventListener("click", ({ target }) => {
    if (target.dataset.billed) board.select(target.dataset.billed);
  });
  board.addEventListener("design-saved", () => {
    if (!judgement.querySelector("script")) return;
    // Asking the judge again aborts this request, and htmx then rejects the promise.
    htmx
      .ajax("GET", judgement.dataset.url, { source: judgement, target: judgement })
      .catch(() => {});
  });
  followJudge();
}

startCountdown(document.querySelector("[data-clock]"), async () => {
  await saved();
  location.assign(byId("to-quiz").href);
});
