// @ts-check
// Typed Markdown that turns into formatting within a line, on the page and in fields.
import { Tiptap } from "./library.js";
import { TYPED_FORMULA } from "./typed_formula.js";

/** The site parses a typed formula or link, like one from a form. */
export function listInlineRules() {
  const handler = (/** @type {any} */ { state, range: { from, to }, match: [source] }) => {
    state.tr.replaceWith(from, to, state.schema.node("unread", { source }));
  };
  return [TYPED_FORMULA, /(?<![!`])\[[^[\]]+\]\((?:[a-z]+:|#)[^\s()]+\)$/].map(
    (find) => new Tiptap.InputRule({ find, handler }),
  );
}

/**
 * Tiptap's own rules would take `2 * n * 3` and `__init__` for emphasis.
 * @param {any} mark @param {string} delimiter A pattern.
 */
export function withDelimiter(mark, delimiter) {
  const words = "[^\\s*_](?:[^*]*[^\\s*])?";
  const find = new RegExp(`(?<![^\\s("“])(?<!\\{\\{[^}]*)(${delimiter})(${words})\\1$`);
  return mark.extend({
    addInputRules() {
      return [Tiptap.markInputRule({ find, type: this.type })];
    },
  });
}
