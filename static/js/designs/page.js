// The page around the board. Its buttons and links wait until drawing and estimate are saved.

import { setText } from "../../player/dom.js";
import { makeTabs } from "../exercise/tabs.js";
import { startCountdown } from "../quiz/countdown.js";
import { followVerdicts, saveBeforeLeaving } from "./board_page.js";
import { Estimate } from "./estimate.js";

const byId = (id) => document.getElementById(id);
const [sheet, fold, judgement] = ["sheet", "fold", "judgement"].map(byId);
const board = document.querySelector("studio-board");
const head = document.querySelector(".design-head");
const { save, reportUnsaved } = saveBeforeLeaving(
  () => Promise.all(judgement ? [board.save(), estimate.save()] : []),
  ".design-head a:not([data-ask]), #judgement a[rel=next]",
);
const estimate = byId("estimate") && new Estimate(byId("estimate"), reportUnsaved);

function showSheet(shown) {
  sheet.hidden = !shown;
  fold.ariaExpanded = shown;
  setText(fold, shown ? "Hide the brief" : "Show the brief");
}

function showVerdict(verdict, isCurrent) {
  const isInView = judgement.getBoundingClientRect().top < innerHeight;
  const isAwaited = isCurrent && isInView && document.activeElement === verdictTab;
  estimate.showVerdict(verdict?.measured ?? null, isCurrent);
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

head.addEventListener("submit", async (event) => {
  if (event.defaultPrevented) return;
  event.preventDefault();
  if (await save()) event.target.submit();
});

if (judgement) {
  byId("ask-judge").addEventListener("htmx:beforeRequest", () => {
    showSheet(true);
    verdictTab.click();
    verdictTab.focus({ preventScroll: true });
    sheet.scrollIntoView({ block: "nearest" });
  });
  followVerdicts(board, showVerdict);
}

startCountdown(document.querySelector("[data-clock]"), async () => {
  await save();
  location.assign(byId("to-quiz").href);
});
