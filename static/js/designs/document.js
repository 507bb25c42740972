// @ts-check
// Saves the design document as one HTML file, which needs neither the site nor JavaScript.

import { pictureOf, saveFile } from "../../studio/export.js";

const SHEETS = /\/(tokens|design-document)\./;

/** @typedef {import("./board_page.js").Board} Board */

function collectStyles() {
  const sheets = [...document.styleSheets].filter(({ href }) => SHEETS.test(href ?? ""));
  const rules = sheets.flatMap((sheet) => [...sheet.cssRules]);
  return rules.map((rule) => (rule instanceof CSSFontFaceRule ? "" : rule.cssText)).join("\n");
}

/** The pictures take their colours from the page, and the file is always light. */
function drawPictures() {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset.theme = "light";
  const boards = /** @type {NodeListOf<Board>} */ (document.querySelectorAll("studio-board"));
  const pictures = [...boards].map((one) => pictureOf(one.board, one.data.name));
  dataset.theme = theme;
  return pictures;
}

/** @param {Element} article */
function writeFile(article) {
  const file = new DOMParser().parseFromString(
    `<!doctype html><html lang="en" data-theme="light"><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Design document</title><main class="document-file">${article.outerHTML}</main>`,
    "text/html",
  );
  const pictures = drawPictures();
  for (const [i, board] of [...file.querySelectorAll("studio-board")].entries())
    board.replaceWith(pictures[i]);
  const html = file.documentElement.outerHTML;
  return `<!doctype html>\n${html.replace("</head>", () => `<style>${collectStyles()}</style></head>`)}`;
}

const button = document.getElementById("download");
const article = document.querySelector(".design-document");
if (button && article) {
  await customElements.whenDefined("studio-board");
  button.hidden = false;
  button.addEventListener("click", () =>
    saveFile("design-document.html", writeFile(article), "text/html"),
  );
}
