// @ts-check
// Recognises code on the clipboard, whose comments and underscores must not be read as Markdown.
import { chooseFence, writeWords } from "./page/write_words.js";

const PROSE_MODES = ["markdown", "mdx", "quarto", "rmd", "latex", "tex", "plaintext"];
/** @type {Record<string, string>} */
const LANGUAGES = { shellscript: "sh", javascriptreact: "jsx", typescriptreact: "tsx" };
const MONOSPACE = /mono|courier|consolas|menlo|monaco/i;
const FENCE = /^ {0,3}(```|~~~|:::|\$\$)/m;
const MARKDOWN = /^(#{2,6} |[-*>] \S|\d+\. |\|.*\|$)|\]\(\S+\)|(?<![\w*])\*\*\w[^*\n]*\*\*/m;
const COMMENT = /^(#|\/\/|\/?\*[*/]|\/\*|-- )/;
const STATEMENTS = [
  /^(async )?(def|class|if|elif|else|for .+ in|while|try|except|finally|with|match|case)\b.*:$/,
  /^(return|raise|yield|await|pass|break|continue|defer|package)\b( .*[^.])?$/,
  /^(import [\w."{(*]|from [\w.]+ import |(let|const|var) \w+ ?[=:]).*[^.]$/,
  /^[\w.[\]]+(, \w+)* ?[-+*:|]?= ?.*[^.]$/,
  /^[\w.]+\(.*\);?$/,
  /^[\])}]+[;,]?$|[\s)]\{$|[=(].*;$/,
  /^(SELECT|FROM|WHERE|UPDATE|INSERT|DELETE|CREATE|BEGIN|COMMIT)\b|^\$ [a-z.][^$]*$/,
  /\s\\$|^([a-z.][\w./-]*( \S+)* )?--?[a-z][\w-]*([ =].*[^.])?$/, // a command with options
  /^(sudo|cd|ls|echo|curl|git|docker|psql|pip|npm|ssh|\w+ctl|\w+-cli) .*[^.]$/,
];
const YAML_LINE = /^\s*(- \S.*|[a-z][\w./-]*:( .*)?)$/;

/** Gives it as Markdown, or null if it is not code. @param {DataTransfer} clipboard */
export function readCode(clipboard) {
  const text = clipboard.getData("text/plain").replace(/\r\n?/g, "\n");
  const { body } = new DOMParser().parseFromString(clipboard.getData("text/html"), "text/html");
  const mode = /"mode":\s*"([\w+#-]+)"/.exec(clipboard.getData("vscode-editor-data"))?.[1];
  const language = mode && !PROSE_MODES.includes(mode) ? (LANGUAGES[mode] ?? mode) : "";
  if (!text.trim() || !(language || isCode(text, body, mode))) return null;
  return writeCode(text, language);
}

/** As Markdown. @param {string} text */
export function writeCode(text, language = "") {
  const code = removeIndentation(text);
  if (!code.includes("\n"))
    return writeWords([{ type: "text", text: code, marks: [{ type: "code" }] }]);
  const fence = chooseFence(code, "`", 3);
  return `${fence}${language}\n${code}\n${fence}`;
}

/** @type {(text: string, body: HTMLElement, mode?: string) => boolean} */
function isCode(text, body, mode) {
  if ((mode && mode !== "plaintext") || FENCE.test(text) || !text.trim().includes("\n"))
    return false;
  const lines = text.split("\n").map((line) => line.trim());
  const others = lines.filter((line) => line && !COMMENT.test(line));
  const statements = others.filter((line) => STATEMENTS.some((form) => form.test(line)));
  const readsAsCode =
    (statements.length > 1 && statements.length >= 0.6 * others.length) || isYaml(text);
  if (!isPreformatted(body)) return readsAsCode && !body.querySelector("p, li, td, h1, h2, h3");
  // Editors also show Markdown and prose in a monospace font.
  const sentences = others.filter((line) => /\p{L} \p{L}+[.?!]$/u.test(line));
  return readsAsCode || !(mode || MARKDOWN.test(text) || sentences.length >= others.length / 2);
}

/** Only with nested keys, because anything flatter could be notes. @param {string} text */
function isYaml(text) {
  const lines = text.split("\n").filter((line) => line.trim() && !line.trim().startsWith("#"));
  const isNested = lines.some((line) => /^ +(- )?[\w./-]+:( |$)/.test(line));
  return isNested && /^[a-z]/.test(lines[0]) && lines.every((line) => YAML_LINE.test(line));
}

/** Whether all of its text is in one element that keeps spaces. @param {HTMLElement} body */
function isPreformatted(body) {
  const box = [...body.querySelectorAll("pre, [style]")].find((element) => {
    const style = element.getAttribute("style") ?? "";
    return element.tagName === "PRE" || (/white-space:\s*pre/.test(style) && MONOSPACE.test(style));
  });
  return Boolean(box) && box?.textContent?.trim() === body.textContent?.trim();
}

/** Only what all lines have in common, and the empty lines around them. @param {string} text */
function removeIndentation(text) {
  const lines = text
    .trimEnd()
    .replace(/^\s*\n/, "")
    .split("\n");
  const indents = lines.filter((line) => line.trim()).map((line) => line.search(/\S/));
  const common = indents.reduce((least, indent) => Math.min(least, indent));
  return lines.map((line) => line.slice(common)).join("\n");
}
