// Words from a form's field as Markdown that shows exactly those words, and back.

/** On one line. */
export function escaped(words) {
  return words
    .replace(/\s+/g, " ")
    .trim()
    .replace(/[\\*_`[\]<${|]|~(?=~)|(?<=~)~/g, "\\$&")
    .replace(/^(\d+(?=[.)])|(?=[#>+:~=-]))/, "$1\\");
}

export function unescaped(markdown) {
  return markdown.replace(/\\([!-/:-@[-`{-~])/g, "$1");
}

export function link(words, address) {
  const safe = address.replace(/[\s()<>]/g, (one) => (one.trim() ? encoded(one) : "%20"));
  return `[${escaped(words)}](${safe})`;
}

/** A caption is Markdown inside quotation marks, so its escapes need escaping. */
export function quoteCaption(caption) {
  return caption && ` "${caption.replace(/[\\"]|&(?=#?\w+;)/g, "\\$&")}"`;
}

export function picture({ name, alt, caption }) {
  return `![${escaped(alt)}](media:${name}${quoteCaption(caption)})`;
}

const PICTURE = /^\s*!\[((?:\\.|[^\\\]])*)\]\(media:([^\s)]+)(?: "((?:\\.|[^\\"])*)")?\)\s*$/;

/** Of a line that is only a picture; else null. */
export function readPicture(line) {
  const [, alt, name, title = ""] = PICTURE.exec(line) ?? [];
  return name ? { name, alt: unescaped(alt), caption: unescaped(title) } : null;
}

/** The table around this row as {kind, first, last, text}, or null. */
export function tableAt(lines, row) {
  const isRow = (at) => /^\|.*[^\\]\|$/.test(lines[at] ?? "");
  if (!isRow(row)) return null;
  let [first, last] = [row, row];
  while (isRow(first - 1)) first--;
  while (isRow(last + 1)) last++;
  return { kind: "table", first, last, text: lines.slice(first, last + 1).join("\n") };
}

// Code comes first, so that what looks like a link inside it is passed over.
const LINK = /`[^`]*`|(?<![\\!])\[((?:\\.|[^\\[\]])*)\]\(([^\s()]+)\)/g;

/** [{words, address, from, wordsEnd, to}], in which the address and its parentheses begin at `wordsEnd`. */
export function linksIn(text) {
  return [...text.matchAll(LINK)]
    .filter(([, , address]) => address)
    .map(({ 0: { length }, 1: words, 2: address, index: from }) => {
      return { words, address, from, wordsEnd: from + words.length + 2, to: from + length };
    });
}

/** An earlier release kept a link of an unfinished form as "[words]↗". `original` has its address. */
export function unmaskLinks(typed, original) {
  const links = linksIn(original).filter(isInternal);
  return typed.replace(/\[((?:\\.|[^\\[\]])*)\]↗/g, (_, words) => {
    const isReworded = (one) => !typed.includes(`[${one.words}]↗`);
    const match = links.find((one) => one.words === words) ?? links.find(isReworded);
    if (match) links.splice(links.indexOf(match), 1);
    return match ? `[${words}](${match.address})` : words;
  });
}

export function isInternal({ address }) {
  return !/^(https?|mailto):/.test(address);
}

/** Roughly what a reader sees of some Markdown, on one line. */
export function plainWords(markdown) {
  const words = markdown
    .replace(/\{\{[^{}\\\n]+\}\}/g, (formula) => formula.replaceAll("*", "\\*"))
    .replace(/!?\[((?:\\.|[^\\[\]])*)\]\((?:\\.|[^\\()])*\)/g, "$1")
    .replace(/(?<!\\)(\*{1,3}|`+)(?=\S)(.*?[^\s\\])\1/g, "$2");
  return unescaped(words).replace(/\s+/g, " ").trim();
}

const encoded = (sign) => `%${sign.charCodeAt(0).toString(16)}`;

/** What an import leaves in place of a picture that it lacks, with the words for it. */
export const MISSING_PICTURE = /\(Missing picture(?:: ([^()\n]*))?\)/g;

/** For typed words that may have Markdown in them: `2*3*4` is a product. */
export const escapeProducts = (typed) => typed.replace(/(?<=[\w)])\*(?=[\w(])/g, "\\*");
