// @ts-check
// A shared page: its buttons play the scenarios of the shop's verdict on the board.

/** @typedef {{ play(name: string, run: { seed: number, turn: number }): Promise<unknown> }} Board */

await customElements.whenDefined("studio-board");
const board = /** @type {Element & Board} */ (document.querySelector("studio-board"));
const scenarios = /** @type {HTMLElement} */ (document.querySelector("[data-scenarios]"));

for (const button of scenarios.querySelectorAll("button")) {
  const run = { seed: Number(button.dataset.seed), turn: Number(button.dataset.turn) };
  // If the run cannot be made, the board says why.
  button.addEventListener("click", () => board.play(button.value, run).catch(() => {}));
}
scenarios.hidden = false;

export {};
