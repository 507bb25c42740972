// The steps of a guide, from the body of its block and back (see lessons/content/guides.py).
// A step is {question, choices: [{text, right}], words, terms, result}, and its texts are Markdown.
// A term that may come in any order with the one before it begins with `ANY_ORDER`.

export const ANY_ORDER = "& ";
const STEP = /^\d+[.)] +/;
const CHOICE = /^[-*+] \[([ xX])\] +(.*)$/;
const SEE = /\s*\{see: ([^{}]*)\}[ \t]*$/m;

/** Null if the body is not a numbered list. */
export function readGuide(body) {
  const items = body.trim().split(/\n(?=\d+[.)] )/);
  return items.every((item) => STEP.test(item)) ? items.map(readStep) : null;
}

function readStep(item) {
  const [mark] = STEP.exec(item);
  const indent = new RegExp(`^ {1,${mark.length}}`, "gm");
  const lines = item.slice(mark.length).replace(indent, "").split("\n");
  const first = lines.findIndex((line) => CHOICE.test(line));
  let end = Math.max(first, 0);
  const choices = [];
  for (; first >= 0 && end < lines.length; end++) {
    const [, box, text] = CHOICE.exec(lines[end]) ?? [];
    if (box) choices.push({ text, right: box !== " " });
    else if (/^ +\S/.test(lines[end])) choices.at(-1).text += ` ${lines[end].trim()}`;
    else if (lines[end].trim()) break;
  }
  const rest = lines.slice(end).join("\n");
  const see = SEE.exec(rest);
  return {
    question: lines.slice(0, Math.max(first, 0)).join("\n").trim(),
    choices,
    words: rest.slice(0, see?.index).trim(),
    terms: see?.[1].split(/ then | (?=& )/) ?? [],
    result: see ? rest.slice(see.index + see[0].length).trim() : "",
  };
}

export function writeGuide(steps) {
  return steps.map(writeStep).join("\n");
}

function writeStep({ question, choices, words, terms, result }, at) {
  const boxes = choices.map(({ text, right }) => `- [${right ? "x" : " "}] ${text}`);
  const see = terms.join(" then ").replaceAll(" then & ", " & ").replace(/^& /, "");
  const parts = [boxes.length && [question, ...boxes].join("\n"), `${words} {see: ${see}}`, result];
  const mark = `${at + 1}. `;
  return (
    mark +
    parts
      .filter(Boolean)
      .join("\n\n")
      .replace(/\n(?!\n)/g, `\n${" ".repeat(mark.length)}`)
  );
}
