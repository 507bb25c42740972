// @ts-check
// Saves the design document as one HTML file, which needs neither the site nor JavaScript.

import { pictureOf, saveFile } from "../../studio/export.js";

const SHEETS = /\/(tokens|design-document)\./;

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
  const pictures = [...document.querySelectorAll("studio-board")].map((element) => {
    const board = Reflect.get(element, "board");
    return pictureOf(board, board.page.name);
  });
  dataset.theme = theme;
  return pictures;
}

/** @param {Element} article */
function writeFile(article) {
  const copy = /** @type {Element} */ (article.cloneNode(true));
  const pictures = drawPictures();
  for (const [i, board] of [...copy.querySelectorAll("studio-board")].entries())
    board.replaceWith(pictures[i]);
  return `<!doctype html>
<html lang="en" data-theme="light">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Design document</title>
<style>${collectStyles()}</style>
<main class="document-file">${copy.outerHTML}</main>
</html>`;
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
