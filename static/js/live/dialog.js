// @ts-check
// Shows the panels of Live in a dialog. It is outside the table, so no refresh disturbs typing.

import { fetchJson } from "./requests.js";
import { restoreFocus } from "./table.js";

const FIRST_CONTROL = ":is(input:not([type=hidden]), textarea, button):enabled";

/**
 * @param {HTMLDialogElement} dialog
 * @param {(text: string) => void} onDone
 */
export function connectDialog(dialog, onDone) {
  const find = (/** @type {string} */ selector) =>
    /** @type {HTMLElement} */ (dialog.querySelector(selector));
  const [title, failure, panel] = ["h2", "[data-failure]", ".live-panel"].map(find);
  /** @type {HTMLAnchorElement | null} */
  let opener = null;
  let latest = 0;

  /**
   * @param {string} url
   * @param {RequestInit} [options]
   */
  async function load(url, options) {
    const turn = ++latest;
    failure.textContent = "";
    panel.ariaBusy = "true";
    const reply = await fetchJson(url, options).catch((error) => ({ failure: error.message }));
    if (reply.done) onDone(reply.done);
    if (turn !== latest) return;
    panel.ariaBusy = "false";
    if (reply.done) return dialog.close();
    if (options && !dialog.open) dialog.showModal(); // a refusal must not go unseen
    if (reply.failure) {
      failure.textContent = reply.failure;
      return failure.scrollIntoView({ block: "nearest" });
    }
    title.textContent = reply.title;
    panel.innerHTML = reply.html;
    const control = find(`:is(details[open], .live-panel) > form ${FIRST_CONTROL}`);
    (find("[aria-invalid]") ?? control ?? find("summary"))?.focus();
  }

  document.addEventListener("click", (event) => {
    const link = /** @type {Element} */ (event.target).closest("a[data-panel]");
    if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    opener = link;
    title.textContent = "Loading…";
    panel.replaceChildren();
    dialog.showModal();
    load(link.href);
  });
  panel.addEventListener("submit", (event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (panel.ariaBusy !== "true") load(form.action, { method: "POST", body: new FormData(form) });
  });
  dialog.addEventListener("close", () => opener && restoreFocus(opener));
}
