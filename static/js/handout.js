// @ts-check
// Brings each figure of a handout to its still (labs/pages/stills.py), and then offers to print.

import { fitToPaper } from "./paper.js";

/** @import { Fields } from "../player/figure/types.js" */
/** @typedef {HTMLElement & Fields} Player */

const FETCHES_MAX = 3; // at a time, because each may wait for a worker
const DRAWING_MS_MAX = 60_000;

const button = /** @type {HTMLButtonElement} */ (document.querySelector("[data-print]"));
const progress = /** @type {HTMLElement} */ (document.querySelector("[data-progress]"));
const players = /** @type {Player[]} */ ([...document.querySelectorAll("lab-run")]);

/**
 * Resolves to whether the still was drawn.
 * @param {Player} player
 * @returns {Promise<boolean>}
 */
async function drawStill(player) {
  await customElements.whenDefined("lab-run");
  const { clock, dataset, frames, runs, session, viewer } = player;
  const chunks = await runs.fetchChunks(dataset.beginningUrl);
  if (!chunks) return false;
  for (const chunk of chunks) session.store.add(chunk);
  session.revision = chunks[0].revision;
  clock.seek(Math.min(Number(dataset.opensAtUs), chunks.at(-1).to_us - 1));
  viewer.on("invalidate", () => {
    frames.drawn = false; // or a player that is out of sight would keep its first picture
    frames.request();
  });
  viewer.cut();
  return new Promise((resolve) => {
    viewer.on("drawn", () => player.view.isDrawn && resolve(true));
    // A hidden tab draws nothing, so the time runs from the first frame.
    requestAnimationFrame(() => setTimeout(resolve, DRAWING_MS_MAX, false));
  });
}

/** @param {Player[]} waiting */
async function drawInTurn(waiting) {
  for (let player = waiting.shift(); player; player = waiting.shift()) {
    progress.textContent = `Drawing figure ${players.length - waiting.length} of ${players.length}…`;
    player.classList.toggle("still", await drawStill(player));
  }
}

for (const image of document.images) image.loading = "eager";
await document.fonts.ready;
fitToPaper(); // already on the screen, which shows the paper
const waiting = [...players];
await Promise.allSettled(Array.from({ length: FETCHES_MAX }, () => drawInTurn(waiting)));
const isComplete = players.every((player) => player.classList.contains("still"));
progress.textContent = isComplete ? "" : "Some figures could not be drawn. Reload to try again.";
button.addEventListener("click", () => window.print());
button.disabled = false;
