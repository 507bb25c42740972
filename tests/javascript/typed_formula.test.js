// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { TYPED_FORMULA } from "../../static/js/editor/page/typed_formula.js";

/** The first formula that appears while the text is typed. @param {string} text */
function type(text) {
  const found = [...text].map((_, at) => TYPED_FORMULA.exec(text.slice(0, at + 1)));
  return found.find(Boolean)?.[0];
}

test("prices stay text", () => {
  for (const text of ["$5-$10, a$b", "$5k–$8k,a$", "$5/$6", "$10, a$b", "$5 or 7 US$", "$5 ($6)"])
    assert.equal(type(text), undefined, text);
});

test("a formula may begin with a number, and follow a price", () => {
  for (const formula of ["$n$", "$2f+1$", "$2 n$", "$1, 2, 3$", "$3 \\log n$", "$2 ab = c$", "$5$"])
    for (const before of ["", "For $5-$10, "]) assert.equal(type(before + formula), formula);
});
