// @ts-check
// A link with `data-keeps-form` leads away from its form to something that the user needs for
// filling it in. This tab keeps the changed fields, and puts them back when the form appears again.
import { TabStorage } from "../player/page/tab_storage.js";

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */

const FIELDS =
  ":is(input, textarea, select)[name]:not([type=hidden], [type=password], [type=file])";
const RESTORED = "Your entries are restored. They are not submitted yet.";

/** @param {HTMLFormElement} form */
const findStorage = (form) =>
  new TabStorage(`form ${new URL(form.getAttribute("action") ?? "", location.href.split("#")[0])}`);

/** @param {Element} field @returns {field is HTMLInputElement} */
const isTickable = (field) => field.matches("[type=radio], [type=checkbox]");

/** @param {Field} field */
const identify = (field) => (isTickable(field) ? `${field.name}=${field.value}` : field.name);

/** @param {Field} field */
const read = (field) => (isTickable(field) ? field.checked : field.value);

/** @param {HTMLFormElement} form */
const listFields = (form) => /** @type {Field[]} */ ([...form.querySelectorAll(FIELDS)]);

// A refused form keeps all its fields, because it will open with other values the next time.
document.addEventListener("click", ({ target }) => {
  const form = target instanceof Element && target.closest("a[data-keeps-form]")?.closest("form");
  if (!form) return;
  const untouched = /** @type {HTMLFormElement} */ (form.cloneNode(true));
  untouched.reset();
  const served = listFields(untouched).map(read);
  const wasRefused = form.querySelector(".error, .errorlist");
  const kept = listFields(form).filter((field, at) => wasRefused || read(field) !== served[at]);
  findStorage(form).write(Object.fromEntries(kept.map((field) => [identify(field), read(field)])));
});

/** @param {HTMLFormElement} form */
function restore(form) {
  const storage = findStorage(form);
  const kept = storage.read();
  const fields = listFields(form).filter((field) => Object.hasOwn(kept, identify(field)));
  if (!fields.length) return;
  storage.forget();
  const changed = fields.filter((field) => read(field) !== kept[identify(field)]);
  for (const field of changed) {
    Object.assign(field, { [isTickable(field) ? "checked" : "value"]: kept[identify(field)] });
    field.closest("details")?.setAttribute("open", "");
  }
  for (const field of changed)
    for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
  if (!changed.length) return;
  const notice = { className: "message ui", role: "status", textContent: RESTORED };
  form.prepend(Object.assign(document.createElement("p"), notice));
}

for (const type of ["pageshow", "htmx:afterSettle"])
  addEventListener(type, () => [...document.forms].forEach(restore));
// The link may have been opened in another tab, so that this form was never left.
document.addEventListener("submit", ({ target }) => {
  if (target instanceof HTMLFormElement) findStorage(target).forget();
});
