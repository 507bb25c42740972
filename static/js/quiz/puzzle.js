// @ts-check
// Starts the board of every puzzle in the page. A page without one does not load its modules.

/** @type {WeakMap<Element, import("./puzzle/board.js").Board>} */
const boards = new WeakMap();

/** @param {Event} [event] */
async function startBoards(event) {
  for (const root of document.querySelectorAll("[data-puzzle]")) {
    const { Board } = await import("./puzzle/board.js");
    if (boards.has(root) && event?.type !== "quiz:filled") continue;
    const board = boards.get(root) ?? new Board(/** @type {HTMLElement} */ (root));
    boards.set(root, board);
    board.update();
  }
}

startBoards();
for (const type of ["htmx:afterSwap", "quiz:replaced", "quiz:filled"])
  document.addEventListener(type, startBoards);
addEventListener("beforeprint", () => {
  for (const letters of document.querySelectorAll(".puzzle-letters"))
    letters.setAttribute("open", "");
});
