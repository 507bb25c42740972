// @ts-check
// The menu with which an author corrects the encoding that the site guessed (labs/charsets.py).
import { field, select } from "./dialog.js";

/** @typedef {{encoding: string, choices: string[][]}} Guess */

/** @param {Guess} guess @param {(encoding: string) => void} change */
export function drawEncoding({ encoding, choices }, change) {
  const menu = select(choices.map(([name, title]) => ({ name, title })));
  menu.value = encoding;
  menu.addEventListener("change", () => change(menu.value));
  const help = "The file does not name it. Choose the one that spells these words correctly.";
  return field("Encoding", menu, help);
}
