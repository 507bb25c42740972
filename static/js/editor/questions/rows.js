// The answers or the variables of a question, as a list that can grow, shrink and be reordered.
import { button, el } from "../../../player/dom.js";
import { VARIABLE } from "../fields/placeholders.js";
import { escaped, plainWords } from "../markup.js";
import { checks, control } from "./controls.js";

const ROWS_MAX = 30;

/** Random, because a student's page has the ids: counting them would give an order away. */
function newId() {
  const [number] = crypto.getRandomValues(new Uint32Array(1));
  return number.toString(16).padStart(8, "0").slice(2);
}

export function newRow(layout, isFurther = false) {
  const values = layout.columns.map(({ name, initial, further }) => [
    name,
    isFurther ? (further ?? initial) : initial,
  ]);
  return { id: newId(), pair: newId(), ...Object.fromEntries(values) };
}

/** Keeps the look of texts whose column changes between plain and formatted with the type. */
export function convertRows(rows, from, to) {
  const escapeWords = (words, n) => (n % 2 ? words : words.replace(/\S(.*\S)?/, escaped));
  const format = (text) => text.split(VARIABLE).map(escapeWords).join("");
  for (const { name, is_markdown } of to.columns) {
    if (!from.columns.some((old) => old.name === name && old.is_markdown !== is_markdown)) continue;
    for (const row of rows) row[name] &&= (is_markdown ? format : plainWords)(row[name]);
  }
}

function cell(column, row, rows, changed) {
  const value = (row[column.name] ?? "").trim();
  const set = (given) => {
    row[column.name] = given;
    changed();
  };
  if (column.control === "rows") {
    const others = rows.map((one, n) => [one.id, String(n + 1)]).filter(([id]) => id !== row.id);
    return checks(others, value, set, " ");
  }
  if (!["radio", "checkbox"].includes(column.control)) return control(column, value, set);
  const name = column.name === "mark" ? "right" : column.name;
  const mark = el("input", { type: column.control, name, checked: value !== "" });
  mark.addEventListener("change", () => {
    if (column.control === "radio") for (const other of rows) other[column.name] = "";
    set(mark.checked ? "x" : "");
  });
  return mark;
}

/** Edits `rows` in place. */
export function rowsEditor(layout, rows, changed) {
  const list = el("ol", { class: "question-rows" });
  const redraw = (focused) => {
    list.replaceChildren(...rows.map(item));
    add.disabled = rows.length >= (layout.most ?? ROWS_MAX);
    if (focused === undefined) return;
    (list.children[focused]?.querySelector("input[type=text], formatted-field") ?? add).focus();
    changed();
  };
  const action = (sign, label, n, to) => {
    const made = button(sign, () => {
      const [row] = rows.splice(n, 1);
      if (to !== undefined) rows.splice(to, 0, row);
      redraw(to ?? Math.min(n, rows.length - 1));
    });
    made.title = made.ariaLabel = label;
    made.disabled = to < 0 || to >= rows.length;
    return made;
  };
  const item = (row, n) => {
    const which = `${layout.noun} ${n + 1}`;
    const cells = layout.columns.map((column) => {
      const made = cell(column, row, rows, changed);
      made.ariaLabel = `${column.label} ${n + 1}`;
      const grows = column.control === "text" && !column.narrow;
      const heading = el("span", { "aria-hidden": "true" }, column.label);
      return el("div", { class: grows ? "grows" : "narrow" }, heading, made);
    });
    const actions = el(
      "div",
      { class: "question-row-actions" },
      action("↑", `Move ${which} up`, n, n - 1),
      action("↓", `Move ${which} down`, n, n + 1),
      action("×", `Remove ${which}`, n),
    );
    return el("li", {}, el("div", { class: "question-cells" }, ...cells), actions);
  };
  const add = button(`Add ${layout.noun}`, () => {
    rows.push(newRow(layout, rows.length > 0));
    redraw(rows.length - 1);
  });
  add.className = "academy-button academy-small";
  redraw();
  const help = el("p", { class: "question-help" }, layout.help);
  return el("fieldset", {}, el("legend", {}, layout.label), help, list, add);
}
