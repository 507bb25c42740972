// Finds the blocks of a lesson's source, for the tools that work at the cursor. It is tolerant,
// because it reads a text that is being typed; the site's parser has the last word.

const OPENING = /^(:{3,})\{([a-z]+)\}\s*(\S*)/;
const CLOSING = /^(:{3,})\s*$/;
const OPTION = /^\s*:([a-z][a-z0-9_-]*):[ \t]*(.*)$/;
const CODE = /^(`{3,}|~{3,})/;
export const HEADING_ID = / \{#[a-z][a-z0-9-]*\}\s*$/;

/**
 * All blocks in order, nested ones too: {kind, argument, options, body, text, first, last, parent}.
 * `first` and `last` are the rows of the fences, from 0.
 */
export function blocksOf(lines) {
  const found = [];
  const open = [];
  let code = null;
  for (const [row, line] of lines.entries()) {
    const fence = CODE.exec(line)?.[1];
    if (!open.length && (code || fence)) {
      code = code ? (fence?.startsWith(code) ? null : code) : fence;
      continue;
    }
    const [, colons = CLOSING.exec(line)?.[1], kind, argument] = OPENING.exec(line) ?? [];
    if (!colons) continue;
    // an opening line also ends the blocks that it cannot be inside
    while (open.length && open.at(-1).colons.length <= colons.length)
      open.pop().last = kind ? row - 1 : row;
    if (!kind) continue;
    const parent = open.at(-1) ?? null;
    open.push({ kind, argument, colons, parent, first: row, last: lines.length - 1 });
    found.push(open.at(-1));
  }
  return found.map((block) => Object.assign(block, contentOf(block, lines)));
}

function contentOf({ first, last }, lines) {
  const inner = lines.slice(first + 1, CLOSING.test(lines[last]) ? last : last + 1);
  const options = {};
  while (OPTION.test(inner[0] ?? "")) {
    const [, name, value] = OPTION.exec(inner.shift());
    options[name] = value.trim();
  }
  return { options, body: inner.join("\n"), text: lines.slice(first, last + 1).join("\n") };
}

/** Whether the block has its own closing line. */
export function isClosed({ first, last, colons }, lines) {
  return last > first && lines[last].trimEnd() === colons;
}

/** The set of rows outside the front matter, the blocks and the listings. */
export function proseRows(lines, blocks = blocksOf(lines)) {
  const ends = new Map(blocks.map(({ first, last }) => [first, last]));
  const rows = new Set();
  let code = null;
  for (let row = matterEnd(lines) + 1; row < lines.length; row++) {
    const fence = CODE.exec(lines[row])?.[1];
    if (code || fence) code = code ? (fence?.startsWith(code) ? null : code) : fence;
    else if (ends.has(row)) row = ends.get(row);
    else rows.add(row);
  }
  return rows;
}

/** The row of the front matter's closing line, or -1. */
export function matterEnd(lines) {
  return lines[0].trim() === "---"
    ? lines.findIndex((line, row) => row > 0 && line.trim() === "---")
    : -1;
}

/**
 * The lines with these [key, value] in their front matter, and all other keys as they are written.
 * An empty value removes its key, and a list of pairs is written as a map.
 */
export function withKeys(lines, values) {
  const end = matterEnd(lines);
  let matter = lines.slice(0, end).join("\n");
  for (const [key, value] of values) {
    const names = key === "pages" ? "(pages|sittings)" : key;
    const old = new RegExp(`\\n${names}:.*((\\n(#.*)?)*\\n[ \\t-].*)*`, "g");
    const present = matter.match(old)?.[0].split("\n") ?? [];
    const pair = ([name, words]) => {
      const spell = (side) => [side, JSON.stringify(side)];
      const spellings = spell(name).flatMap((a) => spell(words).map((b) => `  ${a}: ${b}`));
      return `\n${spellings.find((line) => present.includes(line)) ?? spellings.at(-1)}`;
    };
    const written = Array.isArray(value[0])
      ? value.map(pair).join("")
      : ` ${JSON.stringify(value)}`;
    const unwritten = value.length ? [`\n${key}:${written}`] : [];
    matter = matter.replace(old, () => unwritten.pop() ?? "") + unwritten.join("");
  }
  return [...matter.split("\n"), ...lines.slice(end)];
}

/** The source of a block. Options that are undefined are left out. */
export function blockText(kind, argument, options = {}, body = "", colons = ":::") {
  const lines = Object.entries(options)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `:${name}: ${value}`.trimEnd());
  const opening = `${colons}{${kind}} ${argument}`.trimEnd();
  const safe = colons === ":::" ? body.replace(/^( {0,3})(?=:)/gm, "$1\\") : body; // or it ends the block
  return [opening, ...lines, ...(body ? [safe] : []), colons].join("\n");
}
