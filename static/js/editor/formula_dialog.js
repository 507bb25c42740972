// The form for a formula, which shows it as it is typed.
import { el } from "../../player/dom.js";
import { toLatex } from "./calculator.js";
import { field, openDialog, select, textInput } from "./dialog.js";

const PAUSE_MS = 250;
const SYMBOLS = {
  "a/b": "\\frac{a}{b}",
  "x²": "x^{2}",
  xᵢ: "x_{i}",
  "√x": "\\sqrt{x}",
  "⌊x⌋": "\\lfloor x \\rfloor",
  Σ: "\\sum_{i=1}^{n}",
  "×": "\\times",
  "≤": "\\le",
  "≥": "\\ge",
  "≈": "\\approx",
  λ: "\\lambda",
  ρ: "\\rho",
};

const stripDollars = (text) => text.replace(/^[\s$]+|(?<!\\)[\s$]+$/g, "");

/** `old`: a formula on the page (page/parts.js). */
export function formulaDialog(editor, old = null) {
  const written = stripDollars(old?.source ?? "");
  const attributes = {
    required: true,
    maxlength: 2000,
    placeholder: "floor(n/2) + 1",
    spellcheck: "false",
  };
  const formula = written.includes("\n")
    ? el("textarea", { ...attributes, rows: 6 })
    : textInput(attributes);
  formula.value = old ? written : editor.selected;
  const place = select([{ name: "Within the sentence" }, { name: "On its own line" }]);
  const isLineEmpty = editor.surface && !editor.lines[editor.row].trim();
  place.selectedIndex = Number(Boolean(old ? old.isBlock : isLineEmpty || editor.isOutsideText));
  const sample = el("div", { class: "formula-sample", role: "status" });
  const write = () => {
    const latex = formula.value === written ? written : toLatex(stripDollars(formula.value));
    return place.selectedIndex
      ? `$$${latex.replace(/\n\s*\n/g, "\n")}$$`
      : `$${latex.replace(/\s*\n/g, " ")}$`;
  };
  let timer;
  const draw = async () => {
    const fragment = write();
    const answer = await editor.ask("fragment", { fragment, source: "" }).catch(() => null);
    if (fragment !== write()) return;
    sample.innerHTML = (formula.value.trim() && answer?.formulas[fragment]) || "";
    if (sample.querySelector("code")) sample.textContent = "This cannot be read as a formula yet.";
  };
  formula.oninput = place.onchange = () => {
    clearTimeout(timer);
    timer = setTimeout(draw, PAUSE_MS);
  };
  const symbols = Object.entries(SYMBOLS).map(([sign, latex]) => {
    const onclick = () => {
      formula.setRangeText(`${latex} `, formula.selectionStart, formula.selectionEnd, "end");
      formula.focus();
      draw();
    };
    return el("button", { type: "button", class: "academy-button academy-small", onclick }, sign);
  });
  if (formula.value) draw();
  openDialog({
    title: old ? "Edit the formula" : "Insert a formula",
    action: old ? "Save" : "Insert",
    body: [
      field("Formula", formula, "Type it as you would on a calculator, or in LaTeX."),
      el("div", { class: "academy-inline" }, ...symbols),
      sample,
      field("Place", place),
    ],
    submit() {
      const isBlock = place.selectedIndex === 1;
      if (!stripDollars(formula.value)) throw new Error("Enter a formula.");
      if (!old)
        return isBlock || editor.isOutsideText
          ? editor.insertBlock(write())
          : editor.write(write());
      if (formula.value !== written || isBlock !== old.isBlock) old.replace(write(), isBlock);
      return editor.focus();
    },
  });
}
