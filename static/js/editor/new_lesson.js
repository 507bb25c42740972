// On the page "New lesson", the author chooses among an archive's files before the form is sent.
import { button } from "../../player/dom.js";
import { progressLine } from "./dialog.js";
import { chooseFiles } from "./file_choice.js";
import { post } from "./post.js";

const form = document.getElementById("lesson-upload");
const { file: input, chosen, csrfmiddlewaretoken: csrf } = form.elements;
const [status, problem] = ["status", "problem"].map((id) => form.querySelector(`#upload-${id}`));
let working = null;

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  working?.abort();
  working = new AbortController();
  const { signal } = working;
  const [file] = input.files;
  const progress = progressLine();
  const send = (fields) =>
    post(form.dataset.documentUrl, { file, ...fields }, csrf.value, signal, progress.show).finally(
      () => signal.aborted || status.replaceChildren(),
    );
  const showWork = () =>
    status.replaceChildren(progress.element, button("Cancel", cancel, "academy-button"));
  for (const old of form.querySelectorAll(".academy-error")) old.textContent = "";
  showWork();
  try {
    const choice = await chooseFiles(file, send, chosen.value);
    if (choice === null) return;
    chosen.value = choice;
    showWork();
    progress.show("Importing");
    form.submit();
  } catch (error) {
    if (!signal.aborted) problem.textContent = `${file.name}: ${error.message}`;
  }
});
window.addEventListener("pageshow", () => status.replaceChildren());

function cancel() {
  working.abort();
  window.stop(); // the site ends a conversion whose client has left
  status.replaceChildren();
  input.focus();
}
