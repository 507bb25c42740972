// @ts-check
// The step in which an author ticks and orders the files of an archive. The site proposes a choice
// (lessons/pasting/notes/proposal.py) and keeps nothing, so the archive is then sent again with it.
import { button, el } from "../../player/dom.js";
import { openDialog } from "./dialog.js";
import { drawEncoding } from "./encoding_field.js";
import { iconButton } from "./icons.js";

/** @import { Guess } from "./encoding_field.js" */
/** @typedef {{path: string, title: string, use: string, reason: string}} Candidate */

/** @type {Record<string, string>} */
const USES = { attachment: "Linked for download", part: "Included in a page" };

/**
 * Gives the form fields `chosen` and `encoding`, each empty if there is nothing to choose, or null
 * after Cancel. `send(fields)` posts the file. `earlier` is a choice that the site refused, to amend.
 * @param {File} file
 * @param {(fields: Record<string, string>) => Promise<{files: Candidate[], guess: Guess | null}>} send
 * @returns {Promise<{chosen: string, encoding: string} | null>}
 */
export async function chooseFiles(file, send, earlier = "") {
  if (!/\.(zip|md|markdown|mdown|mdx|qmd|rmd|ipynb|txt|html?)$/i.test(file.name))
    return { chosen: "", encoding: "" };
  const { files, guess } = await send({ step: "files" });
  const encoding = guess ? await askEncoding(file, guess) : "";
  if (encoding === null) return null;
  const chosen = files.length < 2 && !files[0]?.reason ? "" : await askFiles(file, files, earlier);
  return chosen === null ? null : { chosen, encoding };
}

/** @param {File} file @param {Guess} guess @returns {Promise<string | null>} */
function askEncoding(file, guess) {
  return new Promise((resolve) => {
    let { encoding } = guess;
    let isAccepted = false;
    const menu = drawEncoding(guess, (chosen) => {
      encoding = chosen;
    });
    const submit = () => {
      isAccepted = true;
    };
    const title = `Check the encoding of ${file.name}`;
    const { element } = openDialog({ title, action: "Continue", body: [menu], submit });
    element.addEventListener("close", () => resolve(isAccepted ? encoding : null));
  });
}

/**
 * @param {File} file @param {Candidate[]} files @param {string} earlier
 * @returns {Promise<string | null>}
 */
function askFiles(file, files, earlier) {
  return new Promise((resolve) => {
    const list = drawChoice(files, JSON.parse(earlier || "[]"));
    const dialog = openDialog({
      title: `Choose what to import from ${file.name}`,
      action: "Import",
      body: list.body,
      submit: () => resolve(JSON.stringify(list.read())),
    });
    const accept = dialog.form.querySelector(".academy-primary");
    const count = () => {
      const pages = list.countPages();
      accept.textContent = `Import ${pages} ${pages === 1 ? "page" : "pages"}`;
    };
    dialog.element.classList.add("file-choice");
    dialog.element.addEventListener("close", () => resolve(null));
    dialog.form.addEventListener("input", count);
    count();
    accept.focus({ preventScroll: true });
  });
}

/** @param {Candidate[]} files @param {string[]} earlier */
function drawChoice(files, earlier) {
  const paths = files.map(({ path }) => path);
  const isAmended = earlier.length > 0 && earlier.every((path) => paths.includes(path));
  const order = isAmended ? [...new Set([...earlier, ...paths])] : paths;
  const status = el("p", { class: "visually-hidden", role: "status" });
  const pages = el("ol", { "aria-label": "Pages" });
  const others = el("ul", { "aria-label": "Files that the pages use" });
  for (const file of order.map((path) => files[paths.indexOf(path)])) {
    const row = drawRow(file, isAmended ? earlier.includes(file.path) : !file.reason);
    (file.use === "page" ? pages : others).append(row);
    if (file.use === "page") makeMovable(row, file.title, status);
  }
  /** @param {HTMLElement} list */
  const listTicked = (list) =>
    [...list.querySelectorAll("input")].filter(({ checked }) => checked).map(({ value }) => value);
  /** @param {boolean} isTicked */
  const tickAll = (isTicked) => {
    for (const box of pages.querySelectorAll("input")) box.checked = isTicked;
    pages.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const help =
    "Each ticked file becomes a page, in this order, and brings its pictures. " +
    "Files that look private start unticked.";
  const head = el(
    "div",
    { class: "file-choice-head" },
    el("h3", {}, "Pages"),
    button("Tick all", () => tickAll(true)),
    button("Untick all", () => tickAll(false)),
  );
  const used = others.children.length ? [el("h3", {}, "Files that the pages use"), others] : [];
  return {
    body: [el("p", { class: "editor-hint" }, help), head, pages, ...used, status],
    countPages: () => listTicked(pages).length,
    read() {
      if (!listTicked(pages).length) throw new Error("Tick at least one page.");
      return [...listTicked(pages), ...listTicked(others)];
    },
  };
}

/** @param {Candidate} file @param {boolean} checked */
function drawRow({ path, title, use, reason }, checked) {
  const details = [path === title ? "" : path, USES[use]].filter(Boolean).join(" · ");
  const words = el(
    "span",
    {},
    el("b", {}, title),
    " ",
    el("small", {}, details),
    " ",
    reason ? el("small", { class: "file-choice-reason" }, reason) : null,
  );
  const box = el("input", { type: "checkbox", value: path, checked });
  return el("li", {}, el("label", {}, box, words));
}

/**
 * By dragging, or with two buttons. These move the neighbour, so that they keep the focus.
 * @param {HTMLElement} row @param {string} title @param {HTMLElement} status
 */
function makeMovable(row, title, status) {
  const list = /** @type {HTMLElement} */ (row.parentElement);
  /** @param {Element} one */
  const place = (one) => [...list.children].indexOf(one);
  /** @param {Element | null} neighbour @param {"before" | "after"} side */
  const move = (neighbour, side) => {
    if (neighbour) row[side](neighbour);
    row.scrollIntoView({ block: "nearest" });
    status.textContent = `${title} is at position ${place(row) + 1} of ${list.children.length}.`;
  };
  const up = { onclick: () => move(row.previousElementSibling, "after") };
  const down = { onclick: () => move(row.nextElementSibling, "before") };
  row.append(iconButton("Up", `Move ${title} up`, up));
  row.append(iconButton("Down", `Move ${title} down`, down));
  row.draggable = true;
  row.addEventListener("dragstart", ({ dataTransfer }) => {
    dataTransfer?.setData("text/plain", title);
    row.classList.add("file-choice-dragged");
  });
  row.addEventListener("dragend", () => row.classList.remove("file-choice-dragged"));
  row.addEventListener("drop", (event) => event.preventDefault());
  row.addEventListener("dragover", (event) => {
    const dragged = list.querySelector(".file-choice-dragged");
    if (!dragged) return;
    event.preventDefault();
    const { top, height } = row.getBoundingClientRect();
    if (dragged !== row) row[event.clientY < top + height / 2 ? "before" : "after"](dragged);
  });
}
