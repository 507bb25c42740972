// The controls for the fields that a question type describes (lessons/questions/forms.py).
// Every value is the text that stands in the block, and `change(text)` reports a new one.
import { button, el } from "../../../player/dom.js";
import { makeFormattedField } from "../fields/formatted_field.js";

const listed = (text) => text.split(/[\s,]+/).filter(Boolean);

/** A value that the choices lack stays selectable, so that opening the form changes nothing. */
export function select(choices, value, change) {
  const all = choices.some(([one]) => one === value) ? choices : [...choices, [value, value]];
  const options = all.map(([one, label]) => el("option", { value: one }, label));
  const made = el("select", { onchange: () => change(made.value) }, ...options);
  made.value = value;
  return made;
}

export function text(value, change, attributes = {}) {
  const made = el("input", { type: "text", ...attributes, oninput: () => change(made.value) });
  made.value = value;
  return made;
}

export function checks(choices, value, change, joiner = ", ") {
  const boxes = choices.map(([one]) =>
    el("input", { type: "checkbox", value: one, checked: listed(value).includes(one) }),
  );
  const ticked = () => boxes.filter((box) => box.checked).map((box) => box.value);
  return el(
    "div",
    { class: "question-checks", role: "group", onchange: () => change(ticked().join(joiner)) },
    ...boxes.map((box, n) => el("label", {}, box, choices[n][1])),
  );
}

/** A list such as "2s crash-leader, 6s heal" or "leader at 8s". */
function moments(field, value, change) {
  const parse = (entry) => {
    const [, before, name, after] = entry.match(/^(?:([\d.]+)s\s+)?(.*?)(?:\s+at\s+([\d.]+)s)?$/);
    return { name, at: before ?? after ?? "" };
  };
  const format = ({ name, at }) =>
    at ? field.placeholder.replace("{at}", at).replace("{name}", name) : name;
  const entries = value.split(",").map((one) => parse(one.trim()));
  const box = el("div", { class: "question-moments", role: "group" });
  const set = (entry, key) => (given) => {
    entry[key] = given.trim();
    const chosen = entries.filter(({ name }) => name);
    change(chosen.map(format).join(", "));
  };
  const line = (entry, n) => {
    const what = select([["", "Nothing"], ...field.choices], entry.name, set(entry, "name"));
    what.ariaLabel = `${field.label} ${n + 1}`;
    const label = `${field.label} ${n + 1}, second`;
    const when = text(entry.at, set(entry, "at"), { inputmode: "decimal", "aria-label": label });
    return el("div", {}, what, "at", when, "s");
  };
  const more = button("Add another", () => {
    entries.push({ name: "", at: "" });
    more.before(line(entries.at(-1), entries.length - 1));
    more.previousSibling.firstChild.focus();
    more.hidden = entries.length >= field.most;
  });
  more.className = "academy-button academy-small";
  more.hidden = entries.length >= field.most;
  box.append(...entries.map(line), more);
  return box;
}

const CONTROLS = {
  text: (field, value, change) => text(value, change, { placeholder: field.placeholder }),
  select: (field, value, change) => select(field.choices, value, change),
  checks: (field, value, change) => checks(field.choices, value, change),
  moments,
};

export function control(field, value, change) {
  if (field.is_markdown) return makeFormattedField(value, { inQuestion: true, change });
  return CONTROLS[field.control](field, value, change);
}
