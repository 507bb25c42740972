// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { toCalculator, toLatex } from "../../static/js/editor/calculator.js";

test("a calculator's notation becomes LaTeX", () => {
  assert.equal(toLatex("floor((n-1)/2) + 1"), "\\lfloor (n-1)/2 \\rfloor + 1");
  assert.equal(toLatex("$sqrt(2^64) <= 2**(n+1)$"), "\\sqrt{2^{64}} \\le 2^{n+1}");
  assert.equal(toLatex("99% * min(a, admin)"), "99\\% \\cdot \\min (a, admin)");
});

test("LaTeX stays as it is", () => {
  const latex = "\\min(t_{max}, x^*) \\text{log -> disk} \\left( 5\\% \\right) \\lfloor(a)";
  assert.equal(toLatex(latex), latex);
});

test("a formula reopens as it was typed, unless that would change it", () => {
  for (const typed of ["floor(n/2) + 1", "2^(n - 1) <= sqrt(x)", "lambda * {{ 2*n**2 }}"])
    assert.equal(toCalculator(toLatex(typed)), typed);
  assert.equal(toCalculator("a * \\lfloor b \\rceil"), "a * \\lfloor b \\rceil");
});

test("fractions and sums need no LaTeX", () => {
  const [typed, latex] = ["sum(i=1, n) fraction(f(a, b), 2)", "\\sum_{i=1}^{n} \\frac{f(a, b)}{2}"];
  assert.deepEqual([toLatex(typed), toCalculator(latex)], [latex, typed]);
});
