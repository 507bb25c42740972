// The concepts of a question, and the form for a concept of the instructor's own.
import { button, el } from "../../../player/dom.js";
import { field, openDialog } from "../dialog.js";
import { makeFormattedField } from "../fields/formatted_field.js";
import { chipPicker } from "./chips.js";
import { ask } from "./site.js";

const DEFINITION_MAX = 600;

/** `[slug, name, lesson]` of the site's concepts and of those that the text defines. */
export function knownConcepts(editor, ofSite) {
  const defined = editor.blocks().filter(({ kind }) => kind === "concept");
  const own = defined.map((one) => [one.argument, one.options.name ?? one.argument, editor.number]);
  return [...own, ...ofSite.filter(([slug]) => !own.some(([other]) => other === slug))];
}

function slugOf(name, known) {
  const words = name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .match(/[a-z0-9]+/g);
  const base = (words?.join("-") ?? "").replace(/^[^a-z]+/, "").slice(0, 36) || "concept";
  let slug = base;
  for (let n = 2; known.some(([other]) => other === slug); n++) slug = `${base}-${n}`;
  return slug;
}

/** Calls `done({slug, name, text})`. With a `block`, it edits that one. */
function conceptDialog(known, done, block) {
  const name = el("input", { type: "text", required: true, maxlength: 100 });
  const definition = makeFormattedField(block?.body.trim(), { required: true });
  name.value = block?.options.name ?? "";
  return openDialog({
    title: block ? "Edit the concept" : "New concept",
    action: block ? "Save" : "Add the concept",
    body: [
      field("Name", name),
      field("Definition", definition, "Readers see it in the lesson and in the glossary."),
    ],
    submit() {
      if (definition.textContent.length > DEFINITION_MAX)
        throw new Error(`Shorten the definition to ${DEFINITION_MAX} characters.`);
      const slug = block?.argument ?? slugOf(name.value, known);
      done({
        slug,
        name: name.value,
        text: `:::{concept} ${slug}\n:name: ${name.value}\n${definition.value}\n:::`,
      });
    },
  });
}

export async function insertConcept(editor) {
  const { concepts } = await ask(editor, "open");
  const known = knownConcepts(editor, concepts);
  const dialog = conceptDialog(known, ({ text }) => editor.insertBlock(text));
  editor.unfinished.keep(dialog, { entry: "Concept…" });
}

export function editConcept(editor, block) {
  const dialog = conceptDialog([], ({ text }) => editor.replace(block, text), block);
  editor.unfinished.keep(dialog, { form: "concept", block });
}

/** Edits `options.concepts`, and adds new concepts to `defined`. */
export function conceptPicker({ known, number, options, defined }) {
  const change = (slugs) => Object.assign(options, { concepts: slugs });
  const value = options.concepts;
  const { menu, chips, add } = chipPicker({ noun: "concept", known, first: number, value, change });
  const create = button("New concept…", () =>
    conceptDialog(known, (concept) => {
      known.push([concept.slug, concept.name, number]);
      defined.push(concept);
      add(concept.slug);
    }),
  );
  create.className = "academy-button academy-small";
  create.hidden = !number; // only a lesson can define a concept
  const help = "Optional. Results count towards these concepts.";
  return el("div", { class: "question-concepts" }, field("Concepts", menu, help), create, chips);
}
