// @ts-check
// A diagram as a list of arrows, for authors who do not know Mermaid.

/** @typedef {string[]} Arrow from, to and label */
/** @typedef {(...words: string[]) => string} Line */

/** @type {Record<string, {head: string, box: Line, arrow: Line}>} */
const NOTATIONS = {
  "Sequence diagram": {
    head: "sequenceDiagram",
    box: (id, name) => `participant ${id} as ${name}`,
    arrow: (from, to, label) => `${from}->>${to}: ${label || "#32;"}`,
  },
  Flowchart: {
    head: "flowchart TD",
    box: (id, name) => (name.endsWith("?") ? `${id}{"${name}"}` : `${id}["${name}"]`),
    arrow: (from, to, label) => `${from} -->${label && `|"${label}"|`} ${to}`,
  },
  "State diagram": {
    head: "stateDiagram-v2",
    box: (id, name) => `state "${name}" as ${id}`,
    arrow: (from, to, label) => `${from} --> ${to}${label && `: ${label}`}`,
  },
};
const BOX = /^ {2}(?:participant n\d+ as (.*)|(?:state |n\d+[[{])"(.*)".*)$/gm;
const ARROW = /^ {2}n(\d+) ?--?>>?(?:\|"(.*)"\|)? ?n(\d+)(?:: (.*))?$/gm;

/** @param {string} words */
const encode = (words) => words.trim().replace(/["#;:|<>`%]/g, (sign) => `#${sign.charCodeAt(0)};`);
const decode = (words = "") =>
  words.replace(/#(\d+);/g, (_, code) => String.fromCharCode(code)).trim();

/** Arrows that lack an end are left out. @param {string} kind @param {Arrow[]} arrows */
export function writeArrows(kind, arrows) {
  const { head, box, arrow } = NOTATIONS[kind];
  const whole = arrows.map((one) => one.map(encode)).filter(([from, to]) => from && to);
  const names = [...new Set(whole.flatMap((one) => one.slice(0, 2)))];
  /** @param {string} name */
  const identify = (name) => `n${names.indexOf(name) + 1}`;
  return [
    head,
    ...names.map((name) => box(identify(name), name)),
    ...whole.map(([from, to, label]) => arrow(identify(from), identify(to), label)),
  ].join("\n  ");
}

/** {kind, arrows}, or null if arrows cannot express all of the source. @param {string} source */
export function readArrows(source) {
  const names = ["", ...[...source.matchAll(BOX)].map(([, one, other]) => one ?? other)];
  const arrows = [...source.matchAll(ARROW)].map(([, from, inside, to, after]) =>
    [names[Number(from)], names[Number(to)], inside ?? after].map((words) => decode(words)),
  );
  const kind = Object.keys(NOTATIONS).find((one) => writeArrows(one, arrows) === source.trim());
  return kind ? { kind, arrows } : null;
}
