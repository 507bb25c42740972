// @ts-check
// Shows how two drafts of a lesson differ, in pages and words (lessons/authoring/comparison.py).
import { el } from "../../player/dom.js";

/** @typedef {{page: string, what: string, words: string[][]}} Change */

const PAUSE_MS = 500;
/** @type {ReturnType<typeof setTimeout>} */
let timer;

/**
 * Resolves to a list for each draft, or to null if the site cannot compare them. While the author
 * keeps typing, only the last call resolves.
 * @param {{ask(what: string, fields: object): Promise<{sides: Change[][]}>}} editor
 * @param {string[]} contents
 */
export async function compareDrafts(editor, contents) {
  clearTimeout(timer);
  await new Promise((resume) => {
    timer = setTimeout(resume, PAUSE_MS);
  });
  const drafts = contents.map((content) => JSON.parse(content));
  const [source, other] = drafts.map((draft) => draft.source);
  const answer = await editor.ask("compare", { source, other }).catch(() => null);
  if (!answer?.sides[0].length) return null;
  return answer.sides.map((changes, n) => {
    const note = drafts[n].note && el("li", {}, `What changed: ${drafts[n].note}`);
    return el("ul", { class: "academy-changes", tabindex: 0 }, ...changes.map(drawChange), note);
  });
}

/** The words that a draft lacks stand in the other one's list. @param {Change} change */
function drawChange({ page, what, words }) {
  const runs = words
    .filter(([kind]) => kind !== "gone")
    .flatMap(([kind, run]) => [
      kind === "new" ? el("ins", { class: "academy-new" }, run) : run,
      " ",
    ]);
  const difference = what.replace(/removed$/, "missing");
  return el("li", {}, el("b", {}, page), `: ${difference}`, el("p", {}, ...runs));
}
