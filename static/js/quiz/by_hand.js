// Answers that a person marks: the word count of an essay, and the upload of a file.
// A stored file is announced with "quiz:stored", so that attempt.js can show the new answer.

const uploads = new Set();

function countWords(essay) {
  const count = essay.parentNode.querySelector("[data-words]");
  count.textContent = essay.value.split(/\s+/).filter(Boolean).length;
}

const countAll = () => document.querySelectorAll("[data-essay]").forEach(countWords);

document.addEventListener("input", ({ target }) => {
  if (target.matches("[data-essay]")) countWords(target);
});
document.addEventListener("quiz:filled", countAll);
countAll(); // attempt.js may have filled one in already

function say(box, words) {
  box.closest(".question").querySelector("[data-question-said]").textContent = words;
}

/** Uses XMLHttpRequest, because fetch does not report the progress of an upload. */
function send(box, name, value) {
  const input = box.querySelector("input");
  const status = box.querySelector("[data-progress]");
  const request = new XMLHttpRequest();
  const body = new FormData();
  body.set(name, value);
  request.open("POST", box.dataset.upload);
  request.responseType = "json";
  request.setRequestHeader("X-Requested-With", "fetch");
  request.setRequestHeader("X-CSRFToken", input.form.elements.csrfmiddlewaretoken.value);
  request.upload.onprogress = ({ loaded, total }) =>
    Object.assign(status.querySelector("progress"), { max: total, value: loaded });
  request.onloadend = () => {
    uploads.delete(box);
    Object.assign(input, { disabled: false, value: "" });
    status.hidden = true;
    if (request.status !== 200) {
      say(box, request.response?.text ?? "The file was not saved. Choose it again.");
      return;
    }
    say(box, name === "file" ? "Your file is saved." : "Your file is removed.");
    const question = box.closest(".question");
    question.dispatchEvent(new CustomEvent("quiz:stored", { detail: request.response }));
    question.querySelector("input[type=file]").focus({ preventScroll: true });
  };
  status.querySelector("[data-cancel]").onclick = () => request.abort();
  status.hidden = false;
  input.disabled = true;
  uploads.add(box);
  say(box, "");
  request.send(body);
}

document.addEventListener("change", ({ target }) => {
  const box = target.closest("[data-upload]");
  const file = target.files?.[0];
  if (!box || !file) return;
  const most = Number(box.dataset.bytesMax);
  if (file.size <= most) {
    send(box, "file", file);
  } else {
    target.value = "";
    say(box, `${file.name} is larger than ${most / 2 ** 20} MB, so it was not sent.`);
  }
});

document.addEventListener("click", ({ target }) => {
  const box = target.closest("[data-upload]");
  if (box && target.matches("[data-remove]") && !uploads.has(box)) send(box, "remove", "1");
});

document.addEventListener(
  "submit",
  (event) => {
    const [box] = uploads;
    if (!box) return;
    event.preventDefault();
    event.stopPropagation();
    say(box, "Your file is still being uploaded. Wait for it or cancel it, and then submit.");
    box.querySelector("[data-cancel]").focus();
  },
  { capture: true },
);

addEventListener("beforeunload", (event) => uploads.size && event.preventDefault());
