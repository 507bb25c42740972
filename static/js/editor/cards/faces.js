// What the cards say, and their elements.
import { button, el, svg } from "../../../player/dom.js";
import { readGuide } from "../guide_steps.js";
import { nounOf } from "../kinds.js";
import { plainWords } from "../markup.js";
import { countBorrowed } from "../questions/bank_references.js";

const QUIZ_LABELS = new Map([
  ["inline", "In the page"],
  ["none", "Hidden quiz"],
]);
const ICONS = {
  Drag: "M9 6h.1M15 6h.1M9 12h.1M15 12h.1M9 18h.1M15 18h.1",
  "Move up": "M12 19V5M6 11l6-6 6 6",
  "Move down": "M12 5v14M6 13l6 6 6-6",
  "Show the source": "m8 7-5 5 5 5M16 7l5 5-5 5",
  Delete: "M5 7h14M10 4h4M7 7l1 13h8l1-13",
};

const count = (n, noun) => `${n} ${noun}${Number(n) === 1 ? "" : "s"}`;
const titleIn = (list, name) => list?.find((one) => one.name === name)?.title;
const spaced = (name) => name.replaceAll("-", " ");

/** By kind: (part, context) => {label, facts, words}. The label is the kind's noun unless given. */
const FACES = {
  matter: (_, { outline }) => ({
    label: "Lesson settings",
    facts: [outline?.matter.title, outline?.pages.length && count(outline.pages.length, "page")],
    words: outline?.matter.lead || "Title, summary and pages",
  }),
  lab({ argument, options, body }, { names }) {
    const lab = names.labs.find(({ name }) => name === argument);
    if (options.challenge) {
      const facts = [titleIn(lab?.challenges, options.challenge)];
      return { label: "Challenge", facts, words: options.caption ?? body };
    }
    const title = titleIn(lab?.figures, options.figure) ?? lab?.title;
    return {
      label: options.figure ? "Lab figure" : "Lab workbench",
      facts: [title === options.caption ? lab?.title : title],
      words: options.caption ?? body,
    };
  },
  guide({ options, body }) {
    const steps = readGuide(body);
    return {
      facts: [steps && count(steps.length, "step")],
      words: options.title ?? steps?.[0].words,
    };
  },
  quiz({ options, first }, { cards }) {
    const size = cards.filter(({ part }) => part.parent?.first === first).length;
    const borrowed = countBorrowed(options);
    const isExam = "exam" in options && !/^(false|no)$/i.test(options.exam);
    return {
      label: isExam ? "Exam" : (QUIZ_LABELS.get(options.display) ?? "Quiz"),
      facts: [count(size + borrowed, "question"), borrowed && `${borrowed} from the bank`],
      words: options.title,
    };
  },
  question(part, { cards, names }) {
    const { type, points = 1, pool } = part.options;
    const n = cards.filter(
      (one) => one.part.parent === part.parent && one.first <= part.first,
    ).length;
    return {
      label: part.parent ? `Question ${n}` : "Question",
      facts: [titleIn(names.types, type), count(points, "point"), pool && `pool “${pool}”`],
      words: part.body.trim().split(/\n\n|\n(?=[-\d])/)[0],
    };
  },
  figure: ({ argument, body }) => ({ facts: [spaced(argument)], words: body }),
  concept: ({ options, body }) => ({ facts: [options.name], words: body }),
  exercise: ({ argument, body }, { names }) => ({
    label: "Exercise",
    facts: [body],
    words: titleIn(names.exercises, argument),
  }),
  brief: ({ argument, body }, { names }) => ({
    label: "Design brief",
    facts: [body],
    words: titleIn(names.briefs, argument),
  }),
  picture: ({ alt, caption }) => ({ words: caption || alt }),
  table: ({ first, last, text }) => ({
    facts: [count(last - first - 1, "row")],
    words: text
      .split("\n")[0]
      .split(/(?<!\\)\|/)
      .map((cell) => cell.trim())
      .filter(Boolean)
      .join(", "),
  }),
};

/** {label, facts, words} as plain text. `context` is {cards, names, outline}. */
export function describe(part, context) {
  const noun = nounOf(part);
  const { label, facts = [], words } = FACES[part.kind]?.(part, context) ?? { words: part.body };
  return {
    label: label ?? noun[0].toUpperCase() + noun.slice(1),
    facts: plainWords(facts.filter(Boolean).join(", ")),
    words: plainWords(words ?? ""),
  };
}

function icon(title) {
  return svg(
    "svg",
    { viewBox: "0 0 24 24", "aria-hidden": "true" },
    svg("path", { d: ICONS[title] }),
  );
}

/** `problem`: {text, type, remedy: {label}}. `act(name, event)` hears the buttons by their titles. */
export function cardElement({ kind, label, facts, words, problem, inQuiz }, act) {
  const tool = (title) =>
    el(
      "button",
      { type: "button", title, "aria-label": title, onclick: () => act(title) },
      icon(title),
    );
  const tools =
    kind === "matter" ? ["Show the source"] : ["Move up", "Move down", "Show the source", "Delete"];
  const grip = {
    class: "card-grip",
    title: "Drag to move",
    onpointerdown: (event) => act("Drag", event),
  };
  return el(
    "div",
    {
      class: "card",
      role: "group",
      "aria-label": label,
      "data-kind": kind,
      "data-problem": problem?.type,
      "data-in-quiz": inQuiz,
    },
    kind === "matter" ? el("span") : el("span", grip, icon("Drag")),
    el(
      "button",
      { type: "button", class: "card-face", onclick: () => act("Open") },
      el("span", { class: "card-label" }, el("b", {}, label), " ", facts),
      el("span", { class: "card-words" }, words),
    ),
    el("div", { class: "card-tools" }, ...tools.map(tool)),
    problem &&
      el(
        "p",
        { class: "card-problem" },
        el(
          "span",
          { title: problem.text },
          el("b", {}, problem.type === "error" ? "Error: " : "Warning: "),
          problem.text,
        ),
        button(problem.label, () => act("Correct")),
      ),
  );
}

export function footElement(act) {
  const add = button("Add a question…", () => act("Add"));
  return el("div", { class: "card card-foot", "data-in-quiz": true }, add);
}

export function pageElement({ n, title, minutes }, open) {
  const words = [
    el("b", {}, `Page ${n}`),
    el("span", {}, title),
    el("small", {}, `${minutes} min`),
  ];
  return el(
    "div",
    { class: "card-page" },
    el("button", { type: "button", onclick: open }, ...words.flatMap((one) => [one, " "])),
  );
}
