// What a recording can become. Each use gives the fields of its form, and `make()`, which gives
// {text, isQuestion}. It throws an Error if the recording is not fit for it.
import { el } from "../../../player/dom.js";
import {
  challengeInText,
  challengeQuestion,
  figureWithGuide,
  hasActs,
  played,
  predictionQuestion,
} from "./blocks_of_recording.js";

const TABLES_MAX = 4;
let ids = 0;

function field(label, input) {
  input.id = `use-${++ids}`;
  return el("div", { class: "field" }, el("label", { for: input.id }, label), input);
}

const line = (value) => el("input", { value, required: true, autocomplete: "off" });
const area = (value, required = true) => el("textarea", { rows: 3, required }, value);
const help = (words) => el("p", { class: "help" }, words);
const options = (titles) => el("select", {}, ...titles.map((title) => el("option", {}, title)));
const questionId = (editor) => editor.freeName(`q-${editor.number.replace(".", "-")}`);

function guide({ recording, editor, page }) {
  const { figure, lab, steps } = recording;
  const [title, caption] = [line(figure.title), line(`${figure.title}.`)];
  return {
    fields: [
      steps.length
        ? field("Title of the guide", title)
        : help("Without steps, it is the figure alone."),
      steps.length && editor.isOldFigure(lab.slug, figure.name)
        ? help("The figure keeps its caption. This guide replaces any that it had.")
        : field("Caption", caption),
    ],
    make() {
      const words = { name: editor.freeName(lab.slug), title: title.value, caption: caption.value };
      return { text: figureWithGuide(recording, page.options, words) };
    },
  };
}

async function prediction({ recording, editor, page }) {
  const run = played(recording, page.moment_us_max);
  if (run.script.length > page.script_max)
    throw new Error(
      `A question can replay up to ${page.script_max} actions. Record a shorter run.`,
    );
  const { measures, tables } = await editor.post(page.askableUrl, { played: JSON.stringify(run) });
  if (!measures.length)
    throw new Error(
      "None of this lab's questions has a clear answer after these actions. Record another run, " +
        "or ask for a prediction in a step of the guide.",
    );
  const measure = options(measures.map(({ title }) => title));
  const example = help("");
  measure.onchange = () => {
    example.textContent = `The answer in one run: ${measures[measure.selectedIndex].example}`;
  };
  measure.onchange();
  const boxes = tables.map((_, at) => el("input", { type: "checkbox", checked: at === 0 }));
  const labels = boxes.map((box, at) => el("label", {}, box, ` ${tables[at].title}`));
  const when = `Predict what the run shows at ${run.measured_us / 1e6} s.`;
  const prompt = area(
    [`This is a run of the lab “${recording.lab.title}”.`, ...run.told, when].join(" "),
  );
  const why = area(recording.steps.at(-1)?.result ?? "", false);
  return {
    fields: [
      help(
        "Each student gets a run of their own with your actions, and the site computes its key.",
      ),
      field("What is asked", measure),
      example,
      el(
        "fieldset",
        {},
        el("legend", {}, `Tables to work it out from, up to ${TABLES_MAX}`),
        ...labels,
      ),
      field("Text of the question", prompt),
      field("Explanation", why),
    ],
    make: () => ({
      isQuestion: true,
      text: predictionQuestion(run, {
        id: questionId(editor),
        measure: measures[measure.selectedIndex],
        tables: tables.filter((_, at) => boxes[at].checked),
        prompt: prompt.value,
        why: why.value,
      }),
    }),
  };
}

function challenge({ recording, editor, page }) {
  const { lab, steps, figure } = recording;
  if (!steps.some(hasActs)) throw new Error("Record a step in which you use a control first.");
  const met = lab.challenges.filter(({ name }) => recording.met.has(name));
  const kind = options([
    "In the text: reach the outcome of your steps",
    ...met.map(({ title }) => `In a quiz, for marks: ${title}`),
  ]);
  const goal = area("");
  goal.placeholder = "Make the cluster elect a new leader.";
  return {
    fields: [
      help(
        "Readers get the goal but not your steps. For marks, the recording must have met one of " +
          "the lab's own challenges.",
      ),
      field("Where", kind),
      field("The goal", goal),
    ],
    make() {
      const graded = met[kind.selectedIndex - 1];
      const why = steps.map(({ result }) => result).join(" ");
      const words = { goal: goal.value, why, title: `Challenge: ${figure.title}` };
      const text = graded
        ? challengeQuestion(recording, graded, { ...words, id: questionId(editor) })
        : challengeInText(recording, page.options, { ...words, name: editor.freeName(lab.slug) });
      return { text, isQuestion: Boolean(graded) };
    },
  };
}

export const USES = { guide, prediction, challenge };
