// Offers the names that fit at the cursor: blocks, options and their values, the targets of links,
// and what a guide can wait for. Ordinary words get no suggestions.
import { OPTIONS } from "./help.js";
import { KINDS } from "./kinds.js";
import { linkTargets } from "./link_dialog.js";

const LAB_LISTS = {
  figure: "figures",
  scenario: "scenarios",
  controls: "controls",
  numbers: "numbers",
  challenge: "challenges",
  measure: "measures",
  show: "givens",
  script: "steps",
};

export function addCompletion(editor) {
  editor.source.text.complete(async (before) => {
    const context = CONTEXTS.find(([pattern]) => pattern.test(before));
    if (!context) return null;
    const [pattern, choices] = context;
    const found = pattern.exec(before);
    return { typed: found.at(-1), choices: choices(editor, await editor.names(), found) ?? [] };
  });
}

/** [what stands before the cursor, its choices]. The last group is the part of a name so far. */
const CONTEXTS = [
  [
    /^:{3,}\{([a-z]*)$/,
    () =>
      ["lab", "guide", "figure", "note", "quiz", "question", "concept", "exercise", "brief"].map(
        (kind) => ({
          name: `${kind}} `,
          title: KINDS[kind][1],
        }),
      ),
  ],
  [/^:{3,}\{lab\} ([\w-]*)$/, (_, { labs }) => labs],
  [/^:{3,}\{figure\} ([\w-]*)$/, (_, { drawings }) => drawings],
  [/^:{3,}\{exercise\} ([\w-]*)$/, (_, { exercises }) => exercises],
  [/^:{3,}\{brief\} ([\w-]*)$/, (_, { briefs }) => briefs],
  [
    /^:{3,}\{guide\} ([\w-]*)$/,
    (editor) => labBlocks(editor).map(({ options, argument }) => named(options.name, argument)),
  ],
  [/^:([a-z_]*)$/, options],
  [/^:([a-z][\w-]*): (?:.*[, |])?([\w.-]*)$/, values],
  [/\{see: (?:[^{}]* )?([\w-]*)$/, awaited],
  [/\]\(([\w:#.-]*)$/, (editor, names) => Object.values(linkTargets(editor, names)).flat()],
];

const named = (name = "", title = "") => ({ name, title });
const labBlocks = (editor) => editor.blocks().filter(({ kind }) => kind === "lab");

function labOf(block, { labs }) {
  const slug = block?.kind === "lab" ? block.argument : block?.options.lab;
  return labs.find(({ name }) => name === slug);
}

function options(editor, names) {
  const block = editor.blockAt();
  const type = names.types.find(({ name }) => name === block?.options.type);
  return [
    ...Object.entries(OPTIONS[block?.kind] ?? {}).map((pair) => named(...pair)),
    ...(type?.options ?? []).map((name) => named(name, type.title)),
    ...(labOf(block, names)?.parameters ?? []),
  ]
    .filter(({ name }) => !(name in block.options))
    .map(({ name, title }) => named(`${name}: `, title));
}

function values(editor, names, [, option]) {
  const lab = labOf(editor.blockAt(), names);
  const ofSite = { type: names.types, concepts: names.concepts, lab: names.labs };
  return (
    ofSite[option] ??
    lab?.[LAB_LISTS[option]]?.filter((item) => !item.is_replaced) ??
    lab?.parameters.find(({ name }) => name === option)?.values
  );
}

function awaited(editor, names) {
  const guide = editor.blockAt("guide");
  const block = labBlocks(editor).find(({ options: { name } }) => name === guide?.argument);
  const lab = labOf(block, names);
  return lab && [...lab.events, ...lab.controls, ...lab.numbers];
}
