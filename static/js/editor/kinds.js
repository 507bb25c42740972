// What the editor calls each kind of part.

/** By kind: the noun, and what it is for. */
export const KINDS = {
  matter: ["settings", "These lines describe the lesson. The text begins below them."],
  lab: ["figure", "A live cluster. Its text is for print, and for readers who cannot run it."],
  guide: ["guide", "Numbered steps in a lab. Each waits for the event that “see:” names."],
  figure: ["drawing", "One of the course's diagrams. Its text is the caption."],
  note: ["side note", "It appears beside the paragraph that follows it."],
  quiz: ["quiz", "Readers see a card that leads to its questions."],
  concept: ["concept", "A term of your own. Its definition follows :name:."],
  exercise: ["exercise card", "It leads to an exercise or a planted bug. Its text is optional."],
  brief: ["brief card", "It leads to a design brief. Its text is optional."],
  question: ["question", "“[x]” marks a right answer, and feedback follows “|”."],
  picture: ["picture", "With a caption, it is a numbered figure."],
  diagram: ["diagram", "A sequence, a flow or states."],
  formula: ["formula", "Mathematics in LaTeX."],
  link: ["link", "Readers see the words between the brackets."],
  table: ["table", "The first row has the headings."],
};

export function nounOf({ kind }) {
  return KINDS[kind]?.[0] ?? "block";
}
