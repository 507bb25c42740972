// @ts-check
// The parts of a field's text that are filled in later, and so must be written without escapes.

/** @import { Json } from "../page/write_words.js" */

/** A formula of a question's variables, as in lessons/authoring/page_editor/fields.py. */
export const VARIABLE = /(\{\{[^{}\\\n]+\}\})/g;
/** A number of the reader's run, as in lessons/content/guide_quotes.py. */
export const QUOTED_NUMBER = /(\{[a-z][a-z0-9_-]*(?: before)?\})/g;

/** @type {(source: string, marks?: Json[]) => Json} */
const makePlaceholder = (source, marks) => ({ type: "placeholder", attrs: { source }, marks });
/** @param {Json} node */
const isCode = ({ type, marks = [] }) =>
  type === "codeBlock" || marks.some((m) => m.type === "code");

/** Makes each match of the pattern a node of its own. @type {(n: Json, p: RegExp) => Json[]} */
export function splitPlaceholders(node, pattern) {
  if (isCode(node)) return [node];
  if (node.text === undefined)
    return [{ ...node, content: node.content?.flatMap((one) => splitPlaceholders(one, pattern)) }];
  return node.text
    .split(pattern)
    .map((text, n) => (n % 2 ? makePlaceholder(text, node.marks) : { ...node, text }))
    .filter(({ text }) => text !== "");
}

/** Markdown would drop the spaces that indent a line of a paragraph. @type {(n: Json) => Json} */
export function keepIndentation(block) {
  const content = block.content?.flatMap((node, n, all) => {
    const startsLine = block.type === "paragraph" && (!n || all[n - 1].type === "hardBreak");
    const [, indent, text] = /^(\u00a0\s*|\s{2,})(.*)/.exec(node.text ?? "") ?? [];
    if (!startsLine || !indent || isCode(node) || !(text || all[n + 1])) return [node];
    return [makePlaceholder("&nbsp;".repeat(indent.length)), { ...node, text }];
  });
  return { ...block, content };
}

/** "Wait, before" for `{wait before}`. @type {(source: string, numbers: string[][]) => string} */
export function nameQuotedNumber(source, numbers) {
  const [name, before] = source.slice(1, -1).split(/\s/);
  const title = numbers.find(([one]) => one === name)?.[1] ?? name.replace(/[-_]/g, " ");
  return before ? `${title}, before` : title;
}
