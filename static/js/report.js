// @ts-check
// A page of results: printing it, copying its link, and the name on it.

for (const button of document.querySelectorAll("[data-print]")) {
  button.removeAttribute("hidden");
  button.addEventListener("click", () => window.print());
}

for (const button of document.querySelectorAll("[data-copy]")) {
  const link = button.closest("form")?.querySelector("[readonly]");
  if (!(link instanceof HTMLInputElement)) continue;
  button.removeAttribute("hidden");
  button.addEventListener("click", async () => {
    link.select();
    try {
      await navigator.clipboard.writeText(link.value);
      button.textContent = "Copied";
    } catch {
      button.textContent = "Press Ctrl+C";
    }
  });
}

const nameField = document.querySelector("[data-name-field]");
if (nameField instanceof HTMLInputElement) {
  nameField.addEventListener("input", () => {
    document.querySelector("[data-name]")?.replaceChildren(nameField.value);
  });
}
