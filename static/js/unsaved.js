// Asks before leaving a page on which a form with `data-unsaved` was changed but not submitted.
for (const form of document.querySelectorAll("form[data-unsaved]")) {
  /** @param {Event} event */
  const ask = (event) => event.preventDefault();
  form.addEventListener("input", () => addEventListener("beforeunload", ask));
  form.addEventListener("submit", () => removeEventListener("beforeunload", ask));
}
