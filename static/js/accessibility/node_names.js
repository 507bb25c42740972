// @ts-check
// Finds the names of nodes in a text, and marks them so that the browser does not translate them.
//
// Some names are recognised by their form (n1, shard-2, auth-eu), because a lesson also names nodes
// that no run on its page has. An ordinary word must be declared, and counts only where the text
// uses it as a name: "Restart cache" does, but "the cache" is a noun and reads better translated.

// p99 is a percentile.
const BY_FORM = /\b(?!p\d\d)(?:[a-z]+-?\d+|[a-z]+-(?:ap|eu|na|sa))\b/.source;
const DETERMINER = /\b(?:[Tt]he|[Aa]n?|[Ee]ach|[Ee]very|[Oo]ne|[Nn]o|[Ii]ts|[Yy]our|per) /.source;
const WORD_PART = "[\\p{L}\\d_-]";
// These are words even without an article, so they are names only when they stand alone.
const AMBIGUOUS = /^(?:.|\P{L}+|people|users|customers|clients|workers)$/u;

/**
 * The pattern has one group, so `split` returns the names at the odd indexes.
 * @param {string[]} declared
 */
export function compileNames(declared) {
  const names = [...new Set(declared)]
    .filter((name) => name && name.match(BY_FORM)?.[0] !== name)
    .sort((a, b) => b.length - a.length);
  const labels = names.flatMap((name) => [name, name[0].toUpperCase() + name.slice(1)]);
  const words = joinAlternatives(names.filter((name) => !AMBIGUOUS.test(name)));
  const machine = `${words}[.-]\\d+`; // cart.2
  const inSentence = `(?<!${WORD_PART})(?:${machine}|(?<!${DETERMINER})${words})(?!${WORD_PART})`;
  return new RegExp(`(^${joinAlternatives(labels)}$|${inSentence}|${BY_FORM})`, "u");
}

/** @param {string[]} names */
function joinAlternatives(names) {
  const escaped = names.map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return `(?:${escaped.join("|") || "(?!)"})`;
}

/**
 * Replaces the text node, and those next to it, if they contain a name.
 * @param {Text} text
 * @param {RegExp} names
 */
export function markNodeNames(text, names) {
  const pieces = text.wholeText.split(names);
  if (pieces.length === 1) return;
  if (text.parentElement?.matches("option, svg *")) {
    markWholeLabel(text.parentElement, pieces);
    return;
  }
  while (text.previousSibling instanceof Text) text.previousSibling.remove();
  while (text.nextSibling instanceof Text) text.nextSibling.remove();
  const marked = pieces.map((piece, index) => {
    return index % 2 ? Object.assign(wrapInMark(piece), { translate: false }) : piece;
  });
  // The outer span keeps the sentence in one piece inside a flex box or a grid.
  text.replaceWith(wrapInMark(...marked.filter(Boolean)));
}

/**
 * An option or an SVG text cannot contain spans, so it is kept only if it is a name: "n1 (leader)".
 * @param {Element} label
 * @param {string[]} pieces
 */
function markWholeLabel(label, pieces) {
  const rest = pieces.filter((_, index) => index % 2 === 0).join("");
  if (!/\p{L}/u.test(rest.replace(/\(.*\)/, ""))) label.setAttribute("translate", "no");
}

/** @param {Element} root */
export function unmarkNodeNames(root) {
  for (const mark of root.querySelectorAll(".name-mark")) mark.replaceWith(...mark.childNodes);
}

/** @param {(Node | string)[]} content */
function wrapInMark(...content) {
  const mark = document.createElement("span");
  mark.className = "name-mark";
  mark.append(...content);
  return mark;
}
