// The plan's page. The server answers every change with all the weeks, and htmx swaps them in. This
// module sends moves, opens forms in the dialog, and keeps the focus and the selection over a swap.
import "./filter.js";
import { Mover } from "./moving.js";

const SUCCESS_SHOWN_MS = 6000;

const page = document.querySelector("[data-plan]");
const board = page.querySelector("#plan-board");
const dialog = page.querySelector("dialog");
const status = page.querySelector("#plan-status");
const moveForm = page.querySelector("#plan-move");

let confirmed = board.innerHTML; // the weeks as the server last sent them
let isSwapDue = false; // they arrived during a move, which a swap would have interrupted
let unsavedMoves = 0;
let focused = null; // a selector for what had the focus last
let statusTimer = 0;

const listSelected = () => [...board.querySelectorAll("[name=keys]:checked")];
const say = (text) => {
  page.querySelector("#plan-spoken").textContent = text;
};

const mover = new Mover(board, { drop: saveMove, cancel: catchUp, say });

/** A selected item takes the other selected ones along. */
function saveMove(item) {
  const selected = listSelected().map((box) => box.value);
  const keys = selected.includes(item.dataset.key) ? selected : [item.dataset.key];
  const week = item.closest(".plan-week").dataset.week;
  const before = item.nextElementSibling?.dataset.key ?? "";
  unsavedMoves += 1;
  htmx.ajax("POST", moveForm.getAttribute("hx-post"), {
    source: moveForm,
    target: board,
    values: { do: "move", keys, week, before },
  });
}

function catchUp() {
  if (!isSwapDue || mover.held || mover.isPressed || unsavedMoves) return;
  isSwapDue = false;
  const folds = new Map([...board.querySelectorAll("details[id]")].map((d) => [d.id, d.open]));
  const selected = new Set(listSelected().map((box) => box.value));
  htmx.swap(board, confirmed, { swapStyle: "innerHTML", settleDelay: 0 });
  confirmed = board.innerHTML; // without the message, which is shown only once
  for (const fold of board.querySelectorAll("details[id]"))
    fold.open = folds.get(fold.id) ?? fold.open;
  for (const box of board.querySelectorAll(".plan-select input"))
    box.checked = selected.has(box.value);
  countSelected();
  showButtons();
  const undo = status.querySelector("button"); // the item that had the focus has been removed
  const fallback = focused === "#plan-removed" ? board.querySelector("#plan-unfold") : null;
  (undo ?? (focused && board.querySelector(focused)) ?? fallback)?.focus({ preventScroll: true });
  clearTimeout(statusTimer);
  statusTimer = setTimeout(() => status.querySelector(".success")?.remove(), SUCCESS_SHOWN_MS);
}

const isAnyFolded = () => board.querySelector(".plan-fold:not([open]) .plan-item") !== null;

function showButtons() {
  const button = board.querySelector("#plan-unfold");
  button.hidden = false;
  board.querySelector("#plan-print").hidden = false;
  button.textContent = isAnyFolded() ? "Show all items" : "Fold the weeks";
}

function countSelected() {
  board.querySelector("[data-count]").textContent = `${listSelected().length} selected`;
}

function describeFocus(element) {
  const key = element.closest(".plan-item")?.dataset.key;
  if (key === undefined) {
    const id = element.id || element.closest("details")?.querySelector("summary").id;
    return id ? `#${id}` : focused;
  }
  return `[data-key="${CSS.escape(key)}"] ${element.localName}`;
}

board.addEventListener("focusin", ({ target }) => {
  focused = describeFocus(target);
});
board.addEventListener("change", countSelected);
board.addEventListener("toggle", showButtons, { capture: true });
showButtons();

page.addEventListener("click", (event) => {
  const { target } = event;
  for (const menu of board.querySelectorAll(".menu[open]")) menu.open = menu.contains(target);
  const link = target.closest("a[href^='#']");
  if (link) {
    board.querySelector(`${link.hash} .plan-fold`).open = true;
  } else if (target.id === "plan-unfold") {
    const open = isAnyFolded();
    for (const fold of board.querySelectorAll(".plan-fold")) fold.open = open;
  } else if (target.id === "plan-print") {
    print();
  } else if (target.matches("[data-select-week]")) {
    const week = target.closest(".plan-week");
    for (const box of week.querySelectorAll("[name=keys]")) box.checked = true;
    week.querySelector(".plan-fold").open = true;
    target.closest(".menu").open = false;
    countSelected();
    board.querySelector("#plan-selection select").focus({ preventScroll: true });
  } else if (target.matches("[data-close]")) {
    event.preventDefault();
    dialog.close();
  } else if (target.matches("[data-dialog]") && !(event.ctrlKey || event.metaKey)) {
    event.preventDefault();
    if (target.matches(".plan-add")) target.parentElement.querySelector(".plan-fold").open = true;
    htmx.ajax("GET", target.href, { source: "#plan-form", target: "#plan-form" });
  } else if (status.contains(target) && !target.matches("button")) status.replaceChildren();
});

board.addEventListener("keydown", ({ key, target }) => {
  const menu = target.closest(".menu[open]");
  if (key !== "Escape" || !menu) return;
  menu.open = false;
  menu.querySelector("summary").focus();
});

// A second click on a button whose request is under way would add a second holiday.
page.addEventListener(
  "submit",
  (event) => {
    if (!event.target.classList.contains("htmx-request")) return;
    event.preventDefault();
    event.stopPropagation();
  },
  { capture: true },
);

page.addEventListener("htmx:beforeSwap", ({ detail }) => {
  if (detail.target !== board || !detail.shouldSwap) return;
  detail.shouldSwap = false;
  confirmed = detail.serverResponse;
  isSwapDue = true;
  const sent = detail.requestConfig.formData.getAll("keys");
  for (const box of listSelected()) box.checked = !sent.includes(box.value);
  dialog.close();
});

page.addEventListener("htmx:afterRequest", ({ detail }) => {
  if (detail.requestConfig.elt === moveForm) {
    unsavedMoves -= 1;
    isSwapDue = true; // a move that failed is taken back
  }
  catchUp();
});

page.addEventListener("htmx:afterSwap", ({ target }) => {
  if (target.id !== "plan-form") return;
  if (!dialog.open) dialog.showModal();
  (dialog.querySelector("[aria-invalid]") ?? dialog.querySelector("[autofocus]"))?.focus();
});

const linked = document.getElementById(location.hash.slice(1))?.querySelector(".plan-fold");
if (linked) linked.open = true;
