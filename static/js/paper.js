// @ts-check
// Paper cannot scroll, so what is too wide for it is made to fit. This measures how many em a
// formula, a listing or a table needs, and print.css chooses the font size from that and the width
// of the paper. Otherwise the browser would cut it off, or shrink every sheet.

const LISTING_EM_MIN = 30; // a narrower one fits anywhere
const READABLE_EM_MAX = 72; // about 6.5 points between the margins of A4
const COLUMN_EM_MAX = 24;
const DIAGRAM_WIDTH_MAX = 1300;
const DRAWING = /[─-▟]|[-=]{2}[+>]|[+<][-=]{2}|-{8}|\S {3,}\S/; // or aligned columns

/** @param {Element} element */
const measureFont = (element) => Number.parseFloat(getComputedStyle(element).fontSize);

/** @param {HTMLElement} element @param {number} width_em */
function declareWidth(element, width_em) {
  element.style.setProperty("--width-em", String(width_em));
  element.classList.add("fitted");
}

/** @param {HTMLElement} math */
function fitFormula(math) {
  const isWide = math.scrollWidth > (math.closest(".formula")?.clientWidth ?? 0);
  if (isWide) declareWidth(math, math.scrollWidth / measureFont(math));
}

/**
 * Code that would become unreadable wraps instead, but wrapping would destroy a drawing.
 * @param {HTMLElement} code
 */
function fitListing(code) {
  code.classList.add("measured");
  const width_em = code.offsetWidth / measureFont(code);
  code.classList.remove("measured");
  const mustShrink = width_em <= READABLE_EM_MAX || DRAWING.test(code.textContent ?? "");
  if (width_em > LISTING_EM_MIN && mustShrink) declareWidth(code, width_em);
}

/** The least width of each column, in em. @param {HTMLTableElement} table */
function measureColumns(table) {
  table.classList.add("measured");
  const size = measureFont(table);
  const widths = [...table.rows[0].cells].map((cell) => cell.offsetWidth / size);
  table.classList.remove("measured");
  return widths;
}

/**
 * The numbers of the columns in each part of a table. Every part repeats the first column.
 * @param {number[]} widths
 */
export function groupColumns([first, ...others]) {
  const total = others.reduce((sum, width) => sum + width, 0);
  const room = READABLE_EM_MAX - first;
  const share = total / Math.ceil(total / room); // so that the last part is not a lone column
  const groups = [[0]];
  let used = 0;
  for (const [at, width] of others.entries()) {
    if (used >= share || used + width > room) {
      groups.push([0]);
      used = 0;
    }
    groups[groups.length - 1].push(at + 1);
    used += width;
  }
  return groups;
}

/** @param {HTMLTableElement} table @param {number[]} columns */
function copyColumns(table, columns) {
  const part = /** @type {HTMLTableElement} */ (table.cloneNode(true));
  part.classList.add("table-part");
  for (const named of part.querySelectorAll("[id]")) named.removeAttribute("id");
  for (const row of part.rows)
    row.replaceChildren(...[...row.cells].filter((_, at) => columns.includes(at)));
  return part;
}

/** A table that would become unreadable is printed in parts. @param {HTMLTableElement} table */
function fitTable(table) {
  const measured = measureColumns(table);
  if (!measured[0]) return; // it is hidden
  for (const row of table.rows)
    for (const cell of row.cells)
      cell.classList.toggle("breaks-words", measured[cell.cellIndex] > COLUMN_EM_MAX);
  const widths = measured.map((width) => Math.min(width, COLUMN_EM_MAX));
  const groups = groupColumns(widths);
  const parts = groups.length > 1 ? groups.map((group) => copyColumns(table, group)) : [table];
  for (const [n, part] of parts.entries()) {
    const width_em = groups[n].reduce((sum, at) => sum + widths[at], 0);
    declareWidth(part, width_em);
  }
  if (groups.length === 1) return;
  table.classList.add("divided");
  table.after(...parts);
}

/** @param {string} selector @returns {any[]} */
const listUnfitted = (selector) => [
  ...document.querySelectorAll(`:is(${selector}):not(.fitted, .divided)`),
];

export function fitToPaper() {
  listUnfitted(".formula math").forEach(fitFormula);
  listUnfitted(":is(.prose, .note) pre > code:not(.language-log)").forEach(fitListing);
  listUnfitted(".prose table").forEach(fitTable);
  // A diagram whose labels become too small gets its text beside it.
  for (const image of document.querySelectorAll(".diagram img"))
    if (Number(image.getAttribute("width")) > DIAGRAM_WIDTH_MAX)
      image.closest(".diagram")?.querySelector("details")?.setAttribute("open", "");
}
