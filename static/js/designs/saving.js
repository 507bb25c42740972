// @ts-check
// The desk saves before it asks the judge or leads elsewhere.

import { setText } from "../../player/dom.js";

/**
 * Makes the page's links, its test and the forms of its head wait until everything is stored. A link
 * that is pressed again after the warning leads on anyway.
 * @param {() => Promise<unknown>} store
 */
export function saveBeforeLeaving(store) {
  const warning = /** @type {HTMLElement} */ (document.getElementById("unsaved"));

  /** @param {Error | null} error */
  function reportUnsaved(error) {
    warning.hidden = !error;
    if (error) setText(warning, `Your last change is not saved. ${error.message}`);
  }

  /** Resolves to whether everything is stored. If not, the page says why. */
  async function save() {
    await customElements.whenDefined("studio-board");
    await store().then(() => reportUnsaved(null), reportUnsaved);
    return warning.hidden;
  }

  document.addEventListener("htmx:confirm", async (event) => {
    if (!(/** @type {Element} */ (event.target).closest("#ask-judge, .desk-head"))) return;
    event.preventDefault();
    if (await save()) /** @type {CustomEvent} */ (event).detail.issueRequest(true);
  });
  document.addEventListener("submit", async (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (event.defaultPrevented || !form.closest(".desk-head")) return;
    event.preventDefault();
    if (await save()) form.submit();
  });
  document.addEventListener("click", async (event) => {
    const link = /** @type {Element} */ (event.target).closest(
      "a[href]:not([data-ask], [download], [target], [href^='#'])",
    );
    const wasWarned = !warning.hidden;
    if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented) return;
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if ((await save()) || wasWarned) location.assign(link.href);
  });
  return { save, reportUnsaved };
}
