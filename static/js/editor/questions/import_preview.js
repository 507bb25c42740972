// @ts-check
// The preview of an import: each question with its key, and the controls for what the file leaves open.
import { el } from "../../../player/dom.js";
import { field } from "../dialog.js";
import { select } from "./controls.js";
import { completeQuestion } from "./picked_keys.js";

/** @import { ImportItem, ImportTable, Imported, Layout, Undecided } from "./types.js" */

/** @typedef {Parameters<typeof completeQuestion>[1]} PickedKey */

/**
 * Returns a question's list item, with the state of its controls.
 * @param {Imported} question
 * @returns {ImportItem}
 */
export function drawQuestion(question) {
  const { title, prompt, problems, line, key, undecided, existing } = question;
  const box =
    question.chosen || undecided ? el("input", { type: "checkbox", checked: !existing }) : null;
  const where = [title, (problems.length || undecided) && `line ${line}`].filter(Boolean);
  const words = el("span", {}, prompt, " ", el("small", {}, where.join(", ")));
  const source = el("small", {}, ` from ${question.key_source}`);
  const needsAttention = problems.length || undecided || existing;
  const twice = `It is in ${existing} already, so it is left out unless you tick it.`;
  const element = el(
    "li",
    { class: !box ? "bank-left-out" : needsAttention ? "bank-changed" : "" },
    el(box ? "label" : "p", {}, box, words),
    key ? el("p", { class: "bank-key" }, "Key: ", el("b", {}, key), source) : null,
    ...(existing ? [twice] : problems).map((problem) =>
      el("p", { class: "bank-problem" }, problem),
    ),
  );
  const item = { question, element, box, chosen: question.chosen };
  /** @param {PickedKey} pick */
  const decide = (pick) => {
    item.chosen = completeQuestion(/** @type {Undecided} */ (undecided).chosen, pick);
    element.classList.toggle("bank-picked", Boolean(item.chosen));
  };
  if (undecided) element.append(drawPicker(undecided, decide));
  return item;
}

/** @param {Undecided} undecided @param {(pick: PickedKey) => void} decide */
function drawPicker({ reason, choices }, decide) {
  const boxes = choices.map(() => el("input", { type: "checkbox" }));
  const answer = el("input", { type: "text", autocomplete: "off" });
  const essay = el("input", { type: "checkbox" });
  const controls = choices.length
    ? choices.map((text, index) => el("label", {}, boxes[index], text))
    : [field("Right answer", answer), el("label", {}, essay, "Import it as an essay instead")];
  const oninput = () => {
    answer.disabled = essay.checked;
    decide({ ticks: boxes.map((box) => box.checked), text: answer.value, isEssay: essay.checked });
  };
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => event.key === "Enter" && event.preventDefault();
  const task = choices.length ? "Tick every right choice" : "Enter its key";
  const legend = el("legend", { class: "bank-problem" }, `${task}, because ${reason}.`);
  return el("fieldset", { class: "bank-picker", oninput, onkeydown }, legend, ...controls);
}

/**
 * Groups the items by category, each with a box that ticks all of its questions.
 * @param {ImportItem[]} items
 */
export function drawCategories(items) {
  return [...Map.groupBy(items, (item) => item.question.category)].map(([category, own]) => {
    const all = el("input", { type: "checkbox", checked: own.some(({ box }) => box?.checked) });
    all.addEventListener("change", () => {
      for (const { box } of own) if (box) box.checked = all.checked;
    });
    return el(
      "fieldset",
      { class: "bank-category" },
      el("legend", {}, el("label", {}, all, category || "All questions")),
      el("ul", { class: "bank-list" }, ...own.map((item) => item.element)),
    );
  });
}

/**
 * Draws a menu for the keys and for each column, if any. `change(layout)` follows every choice.
 * @param {ImportTable} table @param {boolean} isOpen @param {(layout: Layout) => void} change
 */
export function drawColumns(table, isOpen, change) {
  const { layout, samples, roles, notations } = table;
  const report = () =>
    change({
      roles: menus.map((menu) => menu.value),
      has_headings: headings.checked,
      notation: notation.value,
    });
  const menus = samples.map((_, index) => select(roles, layout.roles[index] ?? "", report));
  const notation = select([["", "Automatic"], ...notations], layout.notation, report);
  const headings = el("input", { type: "checkbox", checked: layout.has_headings });
  headings.addEventListener("change", report);
  const fields = menus.map((menu, index) =>
    field(`Column ${index + 1}`, menu, samples[index].filter(Boolean).join(" / ")),
  );
  const grid = el("div", { class: "question-grid" }, ...fields, field("Read keys as", notation));
  if (!samples.length) return grid;
  return el(
    "details",
    { class: "bank-columns", open: isOpen || table.needs_notation },
    el("summary", {}, "Name the columns"),
    el("label", {}, headings, "The first row has headings"),
    grid,
  );
}
