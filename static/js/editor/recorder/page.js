// The recorder's page. Its phases are set-up, play, step (paused, to write one) and use. The lesson
// editor shows it in a frame, and gives that frame a `host` (../lab_tools.js).
import { button, el, setText } from "../../../player/dom.js";
import { blockText } from "../blocks.js";
import { findParticulars } from "./particulars.js";
import { Recording } from "./recording.js";
import { USES } from "./uses.js";

const OPTION_LENGTH_MAX = 38; // the closed list may cut off a longer one
const byId = (id) => document.getElementById(id);
const main = document.querySelector("main");
const page = { ...main.dataset, ...JSON.parse(byId("recorder").textContent) };
const { editor, inserted } = frameElement.host;
const [stepForm, useForm] = [byId("step"), byId("use")];

await customElements.whenDefined("lab-run");
const player = document.querySelector("lab-run");
const recording = new Recording(player, showSteps);
let outcomes = [];
let edited = null; // the step in the form, unless it is a new one
let use = null;

function enter(phase) {
  main.dataset.phase = phase;
  player.inert = phase === "step" || phase === "use";
  if (player.inert) player.transport.pause();
}

function say(form, words) {
  form.querySelector(".errorlist").textContent = words;
}

function showSteps() {
  const { steps, acts } = recording;
  const remove = (step) => () => {
    steps.splice(steps.indexOf(step), 1);
    showSteps();
    enter("play");
  };
  const item = (step) => {
    const buttons = [
      button("Edit", () => editStep(step), "link"),
      " ",
      button("Remove", remove(step), "link"),
    ];
    return el("li", {}, step.words, el("span", {}, step.result), ...buttons);
  };
  byId("steps").replaceChildren(...steps.map(item));
  byId("pause").disabled = steps.length >= page.steps_max;
  byId("doing").textContent = acts.length
    ? `Recorded: ${recording.instruction} Pause when the result shows.`
    : "Use the figure's controls, and pause when there is something to explain.";
}

// A recording belongs to a live run, so it cannot be kept as a draft.
let insertedSteps = "[]";
const writtenSteps = () => JSON.stringify(recording.steps.map((one) => [one.words, one.result]));
addEventListener("beforeunload", (event) => {
  if (writtenSteps() !== insertedSteps || stepForm.elements.result.value) event.preventDefault();
});

// Setting up

byId("set-up").addEventListener("input", ({ target }) => {
  byId("start").disabled = true;
  byId("apply").hidden = false;
  target.form.elements["set-up"].value = target.id; // which gets the focus back
  if (target.type !== "number") target.form.requestSubmit();
});
const changed = byId(new URLSearchParams(location.search).get("set-up"));
changed?.closest("details")?.setAttribute("open", "");
changed?.focus();
player.viewer.addEventListener("drawn", () => byId("start").removeAttribute("disabled"), {
  once: true,
});
player.viewer.invalidate();
byId("start").onclick = byId("again").onclick = () => {
  player.viewer.engage();
  recording.begin();
  enter("play");
};

// Writing a step

byId("pause").onclick = async () => {
  await recording.catchUp();
  openStep(recording.outcomes(), { words: recording.instruction || "Watch what happens." });
};

function editStep(step) {
  const { words, result, outcome, prediction } = step;
  const { question = "", right = "", wrong = [] } = prediction ?? {};
  edited = step;
  openStep(step.outcomes, {
    words,
    result,
    outcome: outcome.term,
    question,
    right,
    wrong: wrong.join("\n"),
  });
}

/** `values`: of the form's fields, by their names. */
function openStep(offered, values) {
  const { elements } = stepForm;
  enter("step");
  outcomes = offered;
  elements.outcome.replaceChildren(
    ...outcomes.map((one) => el("option", { value: one.term }, one.words)),
  );
  for (const [name, value] of Object.entries(values)) elements[name].value = value;
  byId("add").textContent = edited ? "Save the step" : "Add the step";
  byId("play-on").textContent = edited ? "Cancel" : "Play on";
  explainStep();
  elements.result.focus();
}

function closeStep() {
  edited = null;
  stepForm.reset();
  say(stepForm, "");
  enter("play");
  byId("pause").focus();
}

function explainStep() {
  const { words, outcome, result, right, holds } = stepForm.elements;
  const chosen = outcomes[outcome.selectedIndex].words;
  byId("outcome-words").textContent = chosen.length > OPTION_LENGTH_MAX ? chosen : "";
  const instructions = [...recording.steps.map((step) => step.words), words.value].join(" ");
  const found = findParticulars(`${result.value} ${right.value}`, instructions);
  const list = new Intl.ListFormat("en-GB").format(found.map((one) => `“${one}”`));
  setText(byId("particulars"), list);
  byId("may-differ").hidden = holds.disabled = !found.length;
}
stepForm.oninput = explainStep;

byId("play-on").onclick = () => {
  if (edited) return closeStep();
  enter("play");
  return player.transport.play();
};

stepForm.onsubmit = (event) => {
  event.preventDefault();
  const { words, result, question, right, wrong } = Object.fromEntries(new FormData(stepForm));
  const others = wrong.split("\n").filter((one) => one.trim() && one !== right);
  const given = [question.trim(), right.trim(), others.length].filter(Boolean).length;
  if (given % 3)
    return say(stepForm, "A prediction needs a question, its right answer and a wrong one.");
  const outcome = outcomes[stepForm.elements.outcome.selectedIndex];
  const prediction = given ? { question, right, wrong: others } : null;
  const step = { words, result, outcomes, outcome, prediction };
  if (edited) Object.assign(edited, step);
  else recording.addStep(step);
  showSteps();
  return closeStep();
};

// Using the recording

async function showUse() {
  const chosen = useForm.elements.use.value;
  byId("insert").disabled = true;
  byId("details").replaceChildren(el("p", { class: "help" }, "Replaying the run…"));
  say(useForm, "");
  const failed = (error) => ({ fields: [], error });
  const made = await Promise.resolve({ recording, editor, page }).then(USES[chosen]).catch(failed);
  if (chosen !== useForm.elements.use.value) return;
  use = made;
  byId("details").replaceChildren(...use.fields);
  say(useForm, use.error?.message ?? "");
  byId("insert").disabled = Boolean(use.error);
}

byId("finish").onclick = async () => {
  await recording.catchUp();
  if (recording.acts.length && !byId("pause").disabled) return byId("pause").click();
  enter("use");
  return showUse();
};
byId("back").onclick = () => enter("play");
for (const choice of useForm.elements.use) choice.onchange = showUse;

useForm.onsubmit = async (event) => {
  event.preventDefault();
  byId("insert").disabled = true;
  try {
    const { text, isQuestion } = use.make();
    const source = isQuestion ? blockText("quiz", "recorded", {}, text, "::::") : text;
    const { problems } = await editor.post(page.checkUrl, { source });
    say(useForm, problems.join(" "));
    if (!problems.length) {
      if (isQuestion) editor.insertQuestions(text);
      else editor.insertBlock(text);
      insertedSteps = writtenSteps();
      inserted();
    }
  } catch (error) {
    say(useForm, error.message);
  }
  byId("insert").disabled = false;
};
