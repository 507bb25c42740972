// @ts-check
// A reader acts at other moments than the instructor did, so another server may win, in another
// term and after another time. These are the particulars of a run, which a guide cannot rely on.

const PARTICULAR = /\b[a-z]?\d+(?:[.,]\d+)*/g;
// The name of a percentile, and arithmetic with a variable, such as 2f + 1.
const CONSTANT = /\bp\d\d\b|\b(?:\d+ ?[*×]? ?)?[a-z](?: ?[-+*/×] ?\d+)+/g;
const NUMBERED = /\b(?:[Tt]he )?(term|entry|index|round|epoch|version|token|offset) \d+\b/g;

/**
 * The servers and numbers in a text, except those that the reader is told to choose.
 * @param {string} text
 * @param {string} instructions
 */
export function findParticulars(text, instructions) {
  const chosen = new Set(instructions.match(PARTICULAR));
  const named = new Set(text.replace(CONSTANT, "").match(PARTICULAR));
  return [...named].filter((one) => !chosen.has(one));
}

/**
 * "A server leads a term." for "n3 leads term 3."
 * @param {string} sentence Of an event.
 * @param {Record<string, {kind: string}>} nodes
 */
export function removeParticulars(sentence, nodes) {
  const blur = (/** @type {string} */ one) =>
    one in nodes ? `a ${nodes[one].kind}` : one.replace(/^\d.*/, "…");
  return sentence
    .replace(NUMBERED, (_, noun) => `${/^[eio]/.test(noun) ? "an" : "a"} ${noun}`)
    .replace(PARTICULAR, blur)
    .replace(/\ba (\w+)(?:(?:,| and) a \1\b)+/g, "several $1s")
    .replace(/^(an?|several) /, (word) => word[0].toUpperCase() + word.slice(1))
    .replace(/…\.$/, "…");
}
