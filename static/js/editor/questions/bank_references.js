// Reads and writes a quiz's `:ask:` and `:draw:`, as lessons/content/bank_references.py has them.

const CRITERIA = ["concept", "pages", "type", "difficulty"];
const CRITERION = /(concept|page|type|difficulty)s?=(\S+)/g;

export const readIds = (ask = "") => ask.split(/[\s,]+/).filter(Boolean);

/** [{text, count, concept, pages, type, difficulty}], where `text` is the draw as it is written. */
export function readDraws(draw = "") {
  const texts = draw.split(";").map((text) => text.trim());
  return texts.filter(Boolean).map((text) => {
    const tidy = text.toLowerCase().replace(/\s*([=,])\s*/g, "$1");
    const read = { text, count: Number.parseInt(text, 10) || 0 };
    for (const [, name, values] of tidy.matchAll(CRITERION))
      read[name === "page" ? "pages" : name] = values;
    return read;
  });
}

export const hasCriteria = (draw) => CRITERIA.some((name) => draw[name]);

export function writeDraw(draw) {
  const given = CRITERIA.filter((name) => draw[name]);
  const words = given.map((name) => `${name}=${draw[name].replaceAll(" ", "")}`);
  return [draw.count, ...words].join(" ");
}

export function countBorrowed({ ask, draw }) {
  return readDraws(draw).reduce((sum, { count }) => sum + count, readIds(ask).length);
}
