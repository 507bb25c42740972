// @ts-check
// Writes the content of a paragraph, heading or cell as Markdown that reads back the same.
//
// Markdown only sees emphasis whose delimiters are "flanking" (CommonMark, section 6.2). So
// overlapping marks are cut into nested ones, spaces move outside them, two delimiters that touch
// use different characters, and a letter that would spoil a delimiter becomes a numeric entity.

/**
 * @typedef {{type: string, attrs?: any, text?: string, marks?: Json[], content?: Json[]}} Json
 * @typedef {{text: string, kind: string, marks: string[], link?: any}} Piece
 */

/** @type {Record<string, string>} */
const DELIMITERS = { bold: "**", italic: "*", strike: "~~" };
const SPACE = /^\s*$/;
const PUNCTUATION = /[\p{P}\p{S}]/u;

/** @param {string} sign */
const isLetter = (sign) => !SPACE.test(sign) && !PUNCTUATION.test(sign);
/** @param {Piece} piece */
const isSpace = ({ kind, text }) => kind === "break" || (kind === "sign" && SPACE.test(text));
/** @type {(kind: string, text: string, marks?: string[]) => Piece} */
const makePiece = (kind, text, marks = []) => ({ kind, text, marks });

/**
 * A cell is one line of Markdown too, but it can have breaks.
 * @param {Json[]} content
 * @param {{ isCell?: boolean, isOneLine?: boolean }} options
 */
export function writeWords(content = [], { isCell = false, isOneLine = isCell } = {}) {
  const pieces = trimLines(joinCode(content).flatMap((node) => splitNode(node, isOneLine, isCell)));
  return writePieces(joinLinks(pieces), "", "");
}

/** Two spans of code that touch would read as one with backticks in it. @param {Json[]} content */
function joinCode(content) {
  /** @type {Json[]} */
  const joined = [];
  /** @param {Json} node */
  const describeMarks = ({ marks = [] }) =>
    JSON.stringify(marks.filter(({ type }) => !["wrapped", "straight"].includes(type)));
  for (const node of content) {
    const last = joined.at(-1);
    const isCode = node.text && node.marks?.some(({ type }) => type === "code");
    if (isCode && last?.text && describeMarks(last) === describeMarks(node)) last.text += node.text;
    else joined.push({ ...node });
  }
  return joined;
}

/** @type {(node: Json, isOneLine: boolean, isCell: boolean) => Piece[]} */
function splitNode({ type, attrs, text = "", marks: all = [] }, isOneLine, isCell) {
  const names = all.map((mark) => mark.type);
  const marks = Object.keys(DELIMITERS).filter((name) => names.includes(name));
  const link = all.find((mark) => mark.type === "link")?.attrs;
  /** @type {(kind: string, text: string) => Piece} */
  const make = (kind, written) => ({ kind, text: written, marks, link });
  if (type === "hardBreak" && isCell) return [make("break", "<br>")];
  if (type === "hardBreak") return [isOneLine ? make("sign", " ") : make("break", "\\\n")];
  if (type === "footnoteCall") return [makePiece("call", `[^${attrs.label}]`, marks)];
  if (type === "image") {
    const alt = attrs.alt.replace(/\s/g, " ").replace(/[\\*_`[\]<$~&]/g, "\\$&");
    return [make("image", `![${alt}]${writeTarget(attrs.src, attrs.title)}`)];
  }
  if (type !== "text") return [make(type, attrs.source.replaceAll("\n", isOneLine ? " " : "\n"))];
  if (names.includes("code")) return [make("code", writeCode(text))];
  return [...text.replace(/[\r\n]/g, " ")].map((sign) => {
    if (names.includes("straight") && /["']/.test(sign)) return make("escape", `\\${sign}`);
    return make("sign", sign === " " && names.includes("wrapped") && !isOneLine ? "\n" : sign);
  });
}

/** Drops the spaces that Markdown would drop, or take for a line break. @param {Piece[]} pieces */
function trimLines(pieces) {
  /** @type {Piece[]} */
  const kept = [];
  /** @type {Piece[]} */
  let spaces = [];
  for (const piece of pieces) {
    if (isSpace(piece)) {
      spaces.push(piece);
      continue;
    }
    const breaks = spaces.filter(({ kind }) => kind === "break");
    const wrap = spaces.find(({ text }) => text === "\n");
    if (kept.length) kept.push(...(breaks.length ? breaks : wrap ? [wrap] : spaces));
    kept.push(piece);
    spaces = [];
  }
  return kept;
}

/** Makes each link one piece, so that emphasis never cuts it in two. @param {Piece[]} pieces */
function joinLinks(pieces) {
  const joined = [];
  for (let from = 0, to = 1; from < pieces.length; from = to++) {
    const { link } = pieces[from];
    while (link && JSON.stringify(pieces[to]?.link) === JSON.stringify(link)) to++;
    joined.push(link ? writeLink(pieces.slice(from, to), link) : pieces[from]);
  }
  return joined;
}

/** @type {(pieces: Piece[], link: any) => Piece} */
function writeLink(pieces, { href, title, auto }) {
  const shared = pieces[0].marks.filter((name) =>
    pieces.every(({ marks }) => marks.includes(name)),
  );
  const inner = withoutMarks(pieces, shared);
  const words = pieces.map(({ text }) => text).join("");
  const isBare = auto && [words, `mailto:${words}`].includes(href);
  if (isBare && inner.every(({ marks }) => !marks.length))
    return makePiece("link", `<${words}>`, shared);
  return makePiece("link", `[${writePieces(inner, "[", "]")}]${writeTarget(href, title)}`, shared);
}

/** @type {(address: string, title?: string) => string} */
function writeTarget(address, title) {
  const safe = address.replace(/[\\<>]|&(?=#?\w+;)/g, "\\$&");
  const needsBrackets = /[\s()]/.test(safe.replace(/\([^\s()]*\)/g, ""));
  const quoted = title ? ` "${title.replace(/[\\"]|&(?=#?\w+;)/g, "\\$&")}"` : "";
  return `(${needsBrackets ? `<${safe}>` : safe}${quoted})`;
}

/** A run of `sign` that is longer than any in the text. @param {string} text */
export function chooseFence(text, sign = "`", shortest = 1) {
  let fence = sign.repeat(shortest);
  while (text.includes(fence)) fence += sign;
  return fence;
}

/** @param {string} code */
function writeCode(code) {
  const fence = chooseFence(code);
  const pad = /^`|`$|^ .*\S.* $/.test(code) ? " " : "";
  return fence + pad + code.replaceAll("\n", " ") + pad + fence;
}

/** @type {(pieces: Piece[], names: string[]) => Piece[]} */
function withoutMarks(pieces, names) {
  return pieces.map((piece) => ({
    ...piece,
    marks: piece.marks.filter((name) => !names.includes(name)),
  }));
}

/** Replaces marks by delimiters, with the longest mark outermost. @type {(p: Piece[]) => Piece[]} */
function nestMarks(pieces) {
  const nested = [];
  for (let from = 0; from < pieces.length; ) {
    if (isSpace(pieces[from]) || !pieces[from].marks.length) {
      nested.push(pieces[from++]);
      continue;
    }
    const spans = pieces[from].marks.map((name) => {
      let to = from;
      while (pieces[to]?.marks.includes(name)) to++;
      while (isSpace(pieces[to - 1])) to--;
      return { name, to };
    });
    const [{ name, to }] = spans.sort((a, b) => b.to - a.to);
    const inner = nestMarks(withoutMarks(pieces.slice(from, to), [name]));
    nested.push(
      makePiece("open", DELIMITERS[name]),
      ...inner,
      makePiece("close", DELIMITERS[name]),
    );
    from = to;
  }
  return nested;
}

/** Italics that touch bold are written with underscores. @param {Piece[]} pieces */
function separateDelimiters(pieces) {
  let opened = 0;
  for (const [at, { kind, text }] of pieces.entries()) {
    if (text !== "*") continue;
    if (kind === "open") opened = at;
    const neighbours = [opened - 1, opened + 1, at - 1, at + 1];
    if (kind === "close" && neighbours.some((n) => pieces[n]?.text === "**"))
      pieces[opened].text = pieces[at].text = "_";
  }
}

/** An entity counts as punctuation, so one can make another necessary. @param {Piece[]} pieces */
function encodeNeighbours(pieces) {
  /** @param {Piece} [piece] */
  const isPlain = (piece) => piece?.kind === "sign" && isLetter(piece.text);
  /** @type {(piece: Piece, at: number) => Piece[]} */
  const findSpoilers = ({ kind, text }, at) => {
    const sides = [pieces[at - 1], pieces[at + 1]];
    if (kind === "formula" || (kind === "unread" && text[0] === "$"))
      return sides.filter((side) => isPlain(side) && /\p{N}/u.test(side.text)); // or it is a price
    if (kind !== "open" && kind !== "close") return [];
    const [outer, inner] = kind === "open" ? sides : sides.reverse();
    return isPlain(outer) && (text === "_" || !isPlain(inner)) ? [outer] : [];
  };
  const spoilers = new Set(pieces.flatMap(findSpoilers));
  for (const piece of spoilers)
    Object.assign(piece, { kind: "entity", text: `&#${piece.text.codePointAt(0)};` });
  if (spoilers.size) encodeNeighbours(pieces);
}

/** `start` and `end` stand around the result. @type {(p: Piece[], s: string, e: string) => string} */
function writePieces(marked, start, end) {
  const pieces = nestMarks(marked);
  separateDelimiters(pieces);
  encodeNeighbours(pieces);
  const whole = start + pieces.map(({ text }) => text).join("") + end;
  let offset = start.length;
  const written = pieces.map(({ kind, text }, at) => {
    const from = offset;
    offset += text.length;
    if (kind !== "sign" || !PUNCTUATION.test(text)) return text;
    const [before, after] = [whole.slice(Math.max(0, from - 12), from), whole.slice(offset)];
    const followsCall = pieces[at - 1]?.kind === "call" && "(:".includes(text);
    return followsCall || isMarkup(text, before, after) ? `\\${text}` : text;
  });
  return written.join("");
}

/** Only these are escaped, so that the source stays readable. @type {(...t: string[]) => boolean} */
function isMarkup(sign, before, after) {
  const line = before.slice(before.lastIndexOf("\n") + 1);
  if ("\\`[]$".includes(sign) || (!line && "#>+-=:|~*_".includes(sign))) return true;
  if (".)".includes(sign)) return /^\d{1,9}$/.test(line) && /^(\s|$)/.test(after);
  if (sign === "*") return !(before.endsWith(" ") && after.startsWith(" "));
  if (sign === "_") return !(/[\p{L}\p{N}]$/u.test(before) && /^[\p{L}\p{N}]/u.test(after));
  if (sign === "~") return before.endsWith("~") || after.startsWith("~");
  if (sign === "<") return /^(!--|[^\s<>]+>|br \/?>)/i.test(after);
  if (sign === "{") return before.endsWith("=> "); // or it is the id of a question's match
  if (sign === "&") return /^#?\w+;/.test(after);
  return (sign === "!" && after.startsWith("[")) || (sign === "^" && before.endsWith("["));
}
