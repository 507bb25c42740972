// @ts-check
// Writes a block of the page as Markdown. lessons/authoring/page_editor/nodes.py reads it.
import { chooseFence, writeWords } from "./write_words.js";

/** @typedef {import("./write_words.js").Json} Json */

/** @type {Record<string, string>} */
const RULES = { left: ":---", center: ":---:", right: "---:" };

/** @type {(text: string, first: string, others?: string) => string} */
function indent(text, first, others = " ".repeat(first.length)) {
  const lines = text.split("\n").map((line, n) => {
    const prefix = n ? others : first;
    return line ? prefix + line : prefix.trimEnd();
  });
  return lines.join("\n");
}

/** @type {Record<string, (node: Json) => string>} */
const WRITERS = {
  paragraph: ({ content }) => writeWords(content),
  heading({ attrs, content }) {
    const words = writeWords(content, { isOneLine: true }).replace(/(?<= )#+$/, "\\$&");
    const id = attrs.explicit && attrs.id ? ` {#${attrs.id}}` : "";
    return words && `${"#".repeat(attrs.level)} ${words}${id}`;
  },
  blockquote: ({ content }) => indent(writeBlocks(content), "> ", "> "),
  bulletList: writeList,
  orderedList: writeList,
  codeBlock({ attrs, content = [] }) {
    const [code, language] = [content.map(({ text }) => text).join(""), attrs.language ?? ""];
    const fence = chooseFence(code, language.includes("`") ? "~" : "`", 3);
    return `${fence}${language}\n${code && `${code}\n`}${fence}`;
  },
  horizontalRule: () => "___",
  table: writeTable,
  note({ content }) {
    const body = writeBlocks(content);
    const fence = chooseFence(body, ":", 3);
    return body && `${fence}{note}\n${body}\n${fence}`;
  },
  footnote: ({ attrs, content }) => indent(writeBlocks(content), `[^${attrs.label}]: `, "    "),
};

/** It is empty for a block that readers would not see. @param {Json} node */
export function writeBlock(node) {
  return WRITERS[node.type]?.(node) ?? node.attrs.source;
}

/**
 * Two lists with the same marker would read as one, so the second gets another.
 * @type {(marker?: string, previous?: string) => string | undefined}
 */
export function chooseMarker(marker, previous) {
  if (!marker || marker !== previous) return marker;
  return { "-": "*", ".": ")", ")": "." }[marker] ?? "-";
}

/** @param {Json[]} content */
function writeBlocks(content = [], gap = "\n\n") {
  const written = [];
  let previous;
  for (const node of content) {
    const marker = chooseMarker(node.attrs?.marker, previous);
    // Inside another block, a heading's id would be read as its words.
    const text = writeBlock({ ...node, attrs: { ...node.attrs, marker, explicit: false } });
    if (!text) continue;
    written.push(text);
    previous = marker;
  }
  return written.join(gap);
}

/** Whether the item's blocks stay apart without empty lines between them. @param {Json} item */
function fitsTightList({ content = [] }) {
  return content.slice(1).every(({ type, attrs, content: inside }) => {
    if (type === "paragraph") return !writeWords(inside);
    if (!attrs?.marker) return type === "codeBlock";
    return (attrs.start ?? 1) === 1 && writeWords(inside?.[0].content?.[0].content);
  });
}

/** @param {Json} list */
function writeList({ type, attrs, content = [] }) {
  const gap = attrs.tight && content.every(fitsTightList) ? "\n" : "\n\n";
  const items = content.map((item, n) => {
    const number = type === "orderedList" ? attrs.start + n : "";
    const text = writeBlocks(item.content, gap);
    // On one line, three empty items inside each other would read as a rule.
    return indent(/^[-*](\n|$)/.test(text) ? `\n${text}` : text, `${number}${attrs.marker} `);
  });
  return items.join(gap);
}

/** @param {Json} table */
function writeTable({ attrs, content = [] }) {
  const rows = content.map((row) => row.content ?? []);
  const rules = rows[0].map((_, x) => RULES[rows.map((row) => row[x]?.attrs.align).find(Boolean)]);
  const rule = `| ${rules.map((one) => one ?? "---").join(" | ")} |`;
  /** @param {string} line */
  const condense = (line) => line.replace(/-+/g, "-").replaceAll(" ", "");
  const [head, ...body] = rows.map((row) => {
    const cells = row.map((cell) => writeWords(cell.content?.[0].content, { isCell: true }));
    return `|${cells.map((words) => `${words && ` ${words.replaceAll("|", "\\|")}`} |`).join("")}`;
  });
  return [head, condense(attrs.rule) === condense(rule) ? attrs.rule : rule, ...body].join("\n");
}
