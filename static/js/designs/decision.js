// @ts-check
// Saves a student's two sentences also when they leave the page without the form's button.

/** Returns a function that resolves when the sentences are stored, and rejects with words. */
export function keepDecision() {
  const form = document.querySelector(".chapter-decision");
  if (!(form instanceof HTMLFormElement)) return async () => {};
  const read = () => [...form.querySelectorAll("textarea")].map(({ value }) => value).join("\n");
  let stored = read();

  const save = async () => {
    const text = read();
    if (text === stored) return;
    const request = { method: "POST", body: new FormData(form), keepalive: true };
    const reply = await fetch(form.action, { ...request, redirect: "manual" }).catch(() => null);
    if (reply?.type !== "opaqueredirect") throw new Error("Your sentences did not reach the site.");
    stored = text;
  };

  form.addEventListener("submit", () => {
    stored = read();
  });
  // A page that is closed or hidden cannot report a failure, and tries again if it is still there.
  document.addEventListener("visibilitychange", () => save().catch(() => {}));
  return save;
}
