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

/** A caption is Markdown inside a title, so its escapes need escaping. */
export function picture({ name, alt, caption }) {
  const title = escaped(caption).replace(/[\\"]/g, "\\$&");
  return `![${escaped(alt)}](media:${name}${title ? ` "${title}"` : ""})`;
}

const PICTURE = /^\s*!\[((?:\\.|[^\\\]])*)\]\(media:([^\s)]+)(?: "((?:\\.|[^\\"])*)")?\)\s*$/;

/** Of a line that is only a picture; else null. */
export function readPicture(line) {
  const [, alt, name, title = ""] = PICTURE.exec(line) ?? [];
  return name ? { name, alt: unescaped(alt), caption: unescaped(unescaped(title)) } : null;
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

/**
 * For a field that holds Markdown: `shown` has a link within the site as "[words]↗",
 * and `restore(typed)` gives the links their addresses back, by their words or else in order.
 */
export function maskLinks(markdown) {
  const links = linksIn(markdown).filter(isInternal);
  let shown = markdown;
  for (const { wordsEnd, to } of links.toReversed())
    shown = `${shown.slice(0, wordsEnd)}↗${shown.slice(to)}`;
  const restore = (typed) => {
    const unused = [...links];
    return typed.replace(/\[((?:\\.|[^\\[\]])*)\]↗/g, (_, words) => {
      const isGone = (one) => !typed.includes(`[${one.words}]↗`);
      const found = unused.find((one) => one.words === words) ?? unused.find(isGone);
      if (found) unused.splice(unused.indexOf(found), 1);
      return found ? `[${words}](${found.address})` : words;
    });
  };
  return { shown, restore };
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

/** For titles and definitions, which go into the lesson's Markdown as they are: `2*3*4` is a product. */
export const escapeProducts = (typed) => typed.replace(/(?<=[\w)])\*(?=[\w(])/g, "\\*");
export const unescapeProducts = (source) => source.replace(/(?<=[\w)])\\\*(?=[\w(])/g, "*");
