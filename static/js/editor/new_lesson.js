// @ts-check
// On the page "New lesson", the author chooses among an archive's files before the form is sent.
// A PDF is sent from here, so that its progress can be shown.
import { button, el } from "../../player/dom.js";
import { progressLine } from "./dialog.js";
import { chooseFiles } from "./file_choice.js";
import { post } from "./post.js";

const form = /** @type {HTMLFormElement} */ (document.getElementById("lesson-upload"));
const controls = /** @type {Record<string, HTMLInputElement>} */ (
  /** @type {unknown} */ (form.elements)
);
const { file: input, chosen, encoding, csrfmiddlewaretoken: csrf } = controls;
const [status, problem] = ["status", "problem"].map(
  (id) => /** @type {HTMLElement} */ (form.querySelector(`#upload-${id}`)),
);
/** @type {AbortController | null} */
let working = null;

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  working?.abort();
  working = new AbortController();
  const { signal } = working;
  const [file] = /** @type {FileList} */ (input.files);
  const progress = progressLine();
  /** @param {object} fields @param {string} [url] */
  const send = (fields, url = form.dataset.documentUrl) =>
    post(url, { file, ...fields }, csrf.value, signal, progress.show).finally(
      () => signal.aborted || status.replaceChildren(),
    );
  const showWork = () =>
    status.replaceChildren(progress.element, button("Cancel", cancel, "academy-button"));
  for (const old of form.querySelectorAll(".academy-error")) old.textContent = "";
  showWork();
  try {
    if (/\.pdf$/i.test(file.name)) {
      const fields = {
        pdf: /** @type {HTMLButtonElement | null} */ (event.submitter)?.value ?? "",
        audience: controls.audience.value,
      };
      followPdf(await send(fields, form.dataset.slidesUrl));
      return;
    }
    const choice = await chooseFiles(file, send, chosen.value);
    if (choice === null) return;
    [chosen.value, encoding.value] = [choice.chosen, choice.encoding];
    showWork();
    progress.show("Importing");
    form.submit();
  } catch (error) {
    if (!signal.aborted)
      problem.textContent = `${file.name}: ${/** @type {Error} */ (error).message}`;
  }
});
window.addEventListener("pageshow", () => status.replaceChildren());

input.addEventListener("change", () => working && cancel());

/**
 * Opens the new lesson, or asks what to do with a PDF of running text.
 * @param {{url?: string, runningText?: string}} answer
 */
function followPdf({ url, runningText }) {
  if (url) return location.assign(url);
  const choices = [
    ["attachment", "academy-button academy-primary", "Attach it to a new lesson"],
    ["slides", "academy-button", "Import it as slides anyway"],
  ].map(([value, kind, words]) => el("button", { value, class: kind }, words));
  const words = el("p", { class: "academy-soft", role: "alert" }, runningText);
  status.replaceChildren(words, el("div", { class: "academy-row" }, ...choices));
  return choices[0].focus();
}

function cancel() {
  working?.abort();
  window.stop(); // the site ends a conversion whose client has left
  status.replaceChildren();
  input.focus();
}
