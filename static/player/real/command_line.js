// @ts-check
// The input of a console: a text area that grows, with history and completion.
import { isForInputMethod } from "../dom.js";
import { findCompletions } from "./completion.js";

const ROWS_MAX = 6;
const SUGGESTIONS_MAX = 8;

export class CommandLine {
  /**
   * @param {import("./completion.js").Completions} completions
   * @param {() => string[]} listHistory The earlier commands, oldest first.
   * @param {string} terminator Ends a statement that can have several lines, if there is one.
   */
  constructor(completions, listHistory, terminator) {
    this.terminator = terminator;
    this.isTyped = false; // an example or an earlier command is complete as it is
    this.completions = completions;
    this.listHistory = listHistory;
    /** @type {{ position: number, draft: string } | null} While the arrows browse the history. */
    this.browsing = null;
    /** @type {string[]} */
    this.matches = [];
    this.wordStart = 0;
    this.chosen = -1; // the match that Tab has inserted
    this.suggestions = document.createElement("span");
    this.input = document.createElement("textarea");
    const attributes = { autocapitalize: "off", autocomplete: "off", autocorrect: "off" };
    for (const [name, value] of Object.entries(attributes)) this.input.setAttribute(name, value);
    Object.assign(this.input, { rows: 1, spellcheck: false, enterKeyHint: "send" });
    this.input.addEventListener("keydown", (event) => this.handleKey(event));
    this.input.addEventListener("input", () => {
      this.isTyped = true;
      this.resize();
      this.suggest();
    });
  }

  get value() {
    return this.input.value;
  }

  set value(text) {
    this.input.value = text;
    this.isTyped = false;
    this.browsing = null;
    this.showMatches([]);
    this.resize();
  }

  resize() {
    const { input } = this;
    input.rows = 1;
    while (input.value && input.rows < ROWS_MAX && input.scrollHeight > input.clientHeight + 1)
      input.rows += 1;
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (isForInputMethod(event) || event.shiftKey || event.altKey) return;
    const { value, selectionStart } = this.input;
    const isOnFirstLine = !value.slice(0, selectionStart).includes("\n");
    const isOnLastLine = !value.slice(selectionStart).includes("\n");
    const isForced = event.ctrlKey || event.metaKey;
    const goesOn = isUnfinished(value, this.isTyped ? this.terminator : "");
    if (event.key === "Enter" && (isForced || !goesOn)) this.input.form?.requestSubmit();
    else if (event.key === "ArrowUp" && (isOnFirstLine || this.isRecalled())) this.recall(-1);
    else if (event.key === "ArrowDown" && isOnLastLine) this.recall(1);
    else if (event.key === "Tab" && this.canComplete())
      this.complete((this.chosen + 1) % this.matches.length);
    else if (event.key === "Escape" && this.matches.length) this.showMatches([]);
    else return;
    event.preventDefault();
  }

  /** Whether an earlier command is shown, and the caret has not been moved into it. */
  isRecalled() {
    const { value, selectionStart } = this.input;
    const recalled = this.browsing && this.listHistory()[this.browsing.position];
    return recalled === value && selectionStart === value.length;
  }

  /** @param {number} step */
  recall(step) {
    const history = this.listHistory();
    const { position, draft } = this.browsing ?? { position: history.length, draft: this.value };
    const next = Math.max(0, Math.min(position + step, history.length));
    if (next === position) return;
    this.value = history[next] ?? draft;
    this.browsing = next < history.length ? { position: next, draft } : null;
  }

  suggest() {
    const { value, selectionStart } = this.input;
    const { word, matches } = findCompletions(value.slice(0, selectionStart), this.completions);
    this.wordStart = selectionStart - word.length;
    this.showMatches(matches);
  }

  /** Otherwise Tab moves the focus, as it does elsewhere. The caret may have moved since. */
  canComplete() {
    const { value, selectionStart } = this.input;
    const word = value.slice(this.wordStart, selectionStart);
    if (word !== this.matches[this.chosen]) this.suggest();
    return this.matches.length > 0;
  }

  /**
   * Inserts a match. Unless it is final, another Tab replaces it with the next one.
   * @param {number} index
   */
  complete(index, isFinal = this.matches.length === 1) {
    const { input, matches } = this;
    const text = `${matches[index]}${isFinal ? " " : ""}`;
    input.setRangeText(text, this.wordStart, input.selectionStart, "end");
    input.focus({ preventScroll: true });
    this.showMatches(isFinal ? [] : matches, isFinal ? -1 : index);
    this.resize();
  }

  /** @param {string[]} matches */
  showMatches(matches, chosen = -1) {
    this.matches = matches;
    this.chosen = chosen;
    const first = Math.max(0, chosen - 1);
    const buttons = matches.slice(first, first + SUGGESTIONS_MAX).map((textContent, i) => {
      const button = document.createElement("button");
      button.classList.toggle("chosen", first + i === chosen);
      button.addEventListener("click", () => this.complete(first + i, true));
      return Object.assign(button, { type: "button", tabIndex: -1, textContent });
    });
    this.suggestions.replaceChildren(...buttons);
  }
}

/**
 * Whether Enter should begin another line, as in the middle of a CREATE TABLE or before the WHERE
 * of a DELETE. An empty line, `help` and a backslash command need no terminator.
 * @param {string} text
 * @param {string} terminator
 */
export function isUnfinished(text, terminator) {
  const code = text
    .replace(/'[^']*'|"[^"]*"|(--\s.*)/g, (_, comment) => (comment ? "" : "x"))
    .trimEnd();
  const isOpen = code.split("(").length > code.split(")").length;
  if (/(\(|\s\\)$/.test(code) || (isOpen && /,$|\(\s*\n/.test(code))) return true;
  const needsNone = /\n\s*$/.test(text) || /^\s*(help)?$|\\\S.*$/i.test(code);
  return !needsNone && !code.endsWith(terminator);
}
