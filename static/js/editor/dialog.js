// The editor's modal forms.
import { button, el } from "../../player/dom.js";

let ids = 0;

/**
 * `submit(form, signal, onProgress)` does the work. The signal tells it of Cancel, and it may call
 * `onProgress(step)`. The dialog closes afterwards, unless `submit` gives false or throws an Error,
 * whose message is then shown. Before it closes in this way, its element gets the event "accepted".
 */
export function openDialog({ title, body, action = "Insert", wide = false, submit }) {
  const cancelled = new AbortController();
  const said = el("p", { class: "editor-said", role: "alert" });
  const progress = progressLine();
  const heading = el("h2", { id: `editor-${++ids}` }, title);
  const confirm = el("button", { class: "academy-button academy-primary" }, action);
  const cancel = button(submit ? "Cancel" : "Close", () => element.close(), "academy-button");
  const buttons = el("div", { class: "editor-buttons" }, cancel, submit ? confirm : null);
  const form = el(
    "form",
    {},
    heading,
    el("div", { class: "editor-fields" }, ...body),
    el("div", { class: "editor-foot" }, said, progress.element, buttons),
  );
  const kind = `editor-dialog${wide ? " editor-wide" : ""}`;
  const element = el("dialog", { class: kind, "aria-labelledby": heading.id }, form);
  const say = (text) => {
    said.textContent = text;
  };
  form.addEventListener("input", () => say(""));
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (confirm.disabled || !submit) return;
    say("");
    confirm.disabled = true;
    form.setAttribute("aria-busy", "true");
    try {
      if ((await submit(form, cancelled.signal, progress.show)) !== false) {
        element.dispatchEvent(new Event("accepted"));
        element.close();
      }
    } catch (error) {
      say(error.message);
    }
    progress.element.replaceChildren();
    confirm.disabled = false;
    form.removeAttribute("aria-busy");
  });
  element.addEventListener("close", () => {
    cancelled.abort();
    element.remove();
  });
  document.body.append(element);
  element.showModal();
  return { element, form, cancel, say, signal: cancelled.signal, close: () => element.close() };
}

/** A bar with the step that a conversion has reached. It is empty until the first `show`. */
export function progressLine() {
  const element = el("span", { class: "editor-progress", role: "status" });
  const [bar, words] = [el("progress", { "aria-hidden": "true" }), el("span")];
  const show = (step) => {
    words.textContent = `${step}…`;
    if (!element.firstChild) element.append(bar, words);
  };
  return { element, show };
}

/** An input with its label, and perhaps a line of help. */
export function field(label, input, help = "") {
  input.id ||= `editor-${++ids}`;
  const hint = help ? el("p", { class: "editor-hint", id: `${input.id}-help` }, help) : null;
  if (hint) input.setAttribute("aria-describedby", hint.id);
  const name = el("label", { for: input.id, id: `${input.id}-label` }, label);
  if (input.matches("formatted-field")) input.setAttribute("aria-labelledby", name.id);
  return el("div", { class: "editor-field" }, name, input, hint);
}

export function textInput(attributes = {}) {
  return el("input", { type: "text", autocomplete: "off", ...attributes });
}

/** `choices`: [{name, title}]. */
export function select(choices) {
  return fillSelect(el("select"), choices);
}

export function fillSelect(input, choices) {
  input.replaceChildren(
    ...choices.map(({ name, title }) => el("option", { value: name }, title || name)),
  );
  return input;
}
