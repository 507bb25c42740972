// @ts-check
// A reader acts at other moments than the instructor did, so another server may win, in another
// term and after another time. These are the particulars of a run, which a guide cannot rely on.

const PARTICULAR = /\b[a-z]?\d+(?:[.,]\d+)*/g;

/**
 * The servers and numbers in a text, except those that the reader is told to choose.
 * @param {string} text
 * @param {string} instructions
 */
export function findParticulars(text, instructions) {
  const chosen = new Set(instructions.match(PARTICULAR));
  const named = new Set(text.replace(/\bp\d\d\b/g, "").match(PARTICULAR)); // p99 is no server
  return [...named].filter((one) => !chosen.has(one));
}

/**
 * "A server leads term …" for "n3 leads term 3."
 * @param {string} sentence Of an event.
 * @param {Record<string, {kind: string}>} nodes
 */
export function removeParticulars(sentence, nodes) {
  const blur = (/** @type {string} */ one) =>
    one in nodes ? `a ${nodes[one].kind}` : one.replace(/^\d.*/, "…");
  return sentence.replace(PARTICULAR, blur).replace(/^a /, "A ").replace(/…\.$/, "…");
}
