// A reader for tests that need the engine's run and the player's judgement of it, but no animation.
// The page is loaded once for all figures. The clock moves as fast as the engine delivers chunks,
// and the picture is drawn only where the reader stops.
import "/static/player/challenge.js";
import { termsOf } from "/static/js/guide/conditions.js";

const TICK_US = 50_000; // of watching
const IDLE_TICK_US = 500_000; // while the reader only pauses
const WAIT_MS_MAX = 30_000;
let opened = 0;
let lab = null;
let moment = null; // the last that was drawn
const moved = []; // the control and the action of each move since the last survey
let source = ""; // the HTML of the figure and its guide

export async function open(html, isSeen) {
  const place = document.querySelector("figure");
  place.replaceChildren();
  sessionStorage.clear();
  place.style.opacity = isSeen ? 1 : 0; // laid out all the same, but never painted
  source = html;
  await build();
}

/** Builds the figure again from what the tab has stored, or in a new tab from the site's run. */
export async function reload(inNewTab = false) {
  dispatchEvent(new Event("pagehide"));
  if (inNewTab) {
    sessionStorage.clear();
    source = source.replace('data-run=""', `data-run="${lab.session.run}"`);
  }
  await build();
  await settle();
  draw();
}

async function build() {
  const place = document.querySelector("figure");
  place.innerHTML = source;
  lab = place.querySelector("lab-run");
  lab.frames.draw = () => false;
  lab.frames = { visible: true, mayDraw: true, request() {} };
  await until("The picture", () => lab.view);
  lab.viewer.on("move", ({ control, action }) => moved.push([control?.name, action]));
  lab.viewer.on("drawn", (drawn) => {
    moment = drawn;
  });
  // The module connects the page's guides when it runs, and it runs once for each address.
  await import(`/static/js/guide.js?${++opened}`);
  draw();
}

export function draw() {
  lab.view.width = lab.view.picture.clientWidth;
  lab.draw(performance.now(), lab.ready_us);
}

/** Updates the numbers, the status and the guide. */
function judge() {
  lab.view.drawPicture = lab.view.description.update = () => {};
  lab.draw(performance.now(), lab.ready_us);
  delete lab.view.drawPicture;
  delete lab.view.description.update;
  lab.commands.look();
}

async function until(what, condition) {
  const deadline_ms = performance.now() + WAIT_MS_MAX;
  while (!condition()) {
    if (performance.now() > deadline_ms) throw new Error(`${what} did not come.`);
    await new Promise((go) => {
      lab.viewer.addEventListener("invalidate", go, { once: true });
      setTimeout(go, 50);
    });
  }
}

async function load(t_us) {
  const { clock, runs, session } = lab;
  if (t_us < (lab.ready_us ?? 0)) return;
  if (!session.run) await runs.make();
  await until("The run", () => session.greeted);
  session.requests.last = null; // the player would leave a worker some time before it asks again
  await until(`The chunk at ${t_us} µs`, () => {
    session.requests.send(clock.t_us, Math.max(1, runs.scenario.speed));
    return t_us < (lab.ready_us ?? 0);
  });
}

async function settle() {
  await until("The answer to a command", () => !lab.view.controls.sending && !lab.clock.held);
  await load(lab.clock.t_us);
  judge();
}

/** Plays for so long, or until the guide's step waits for no more than so many terms. */
export async function advance(watched_us, terms = -1) {
  const isThere = await play(watched_us, terms, TICK_US);
  draw();
  return isThere;
}

export async function pause(watched_us) {
  await play(watched_us, -1, IDLE_TICK_US);
}

async function play(watched_us, terms, tick_us) {
  const { clock, runs, session } = lab;
  const guide = document.querySelector("[data-guide]");
  const isThere = () => Number(guide?.dataset.waiting) <= terms;
  const until_us = clock.t_us + watched_us * runs.scenario.speed;
  await settle();
  while (!isThere() && clock.playing && clock.t_us < until_us) {
    const next_us = Math.min(clock.t_us + tick_us * runs.scenario.speed, until_us);
    if (next_us >= session.limits.until_us_max) throw new Error("The run has reached its end.");
    await load(next_us);
    clock.seek(next_us);
    judge();
    if (clock.held) await settle(); // a link's command has waited for this moment
  }
  return isThere();
}

/** Drags a slider to a position, and rests for so long on each stop on the way. */
export async function drag(selector, index, rest_us) {
  const slider = lab.querySelector(selector);
  const way = Math.sign(index - slider.valueAsNumber);
  for (let at = slider.valueAsNumber + way; at !== index; at += way) {
    slider.value = at;
    slider.dispatchEvent(new Event("input"));
    await play(rest_us, -1, IDLE_TICK_US);
  }
  await operate(selector, index);
}

/** What the reader can read now, and those of these terms that are not true at this moment. */
export function read(terms) {
  const words = (one) => one.innerText.replace(/\s+/g, " ").trim();
  const isMet = (term) => termsOf(term, lab.lab, lab.figure)[0].isMet({ moment });
  return {
    t_s: lab.clock.t_us / 1e6,
    words: words(lab.querySelector(".strip-words")),
    numbers: [...lab.querySelectorAll(".figure-number")].map(words),
    status: lab.querySelector(".figure-status").textContent,
    untrue: terms.filter((term) => !isMet(term)),
  };
}

/** Clicks one of the elements with this selector, or moves a slider to this position. */
export async function operate(selector, index) {
  const all = lab.querySelectorAll(selector);
  const [first] = all;
  if (!first) throw new Error(`The figure has no ${selector}.`);
  if ((first.type === "range" ? first : (all[index] ?? first)).closest("[hidden]"))
    throw new Error(`The figure hides ${selector}.`);
  if (first.type === "range") {
    first.value = index;
    for (const type of ["input", "change"]) first.dispatchEvent(new Event(type));
  } else if (first.type !== "checkbox") all[index].click();
  else if (first.checked !== (index === 1)) first.click();
  await settle();
  draw();
}

/** Presses a button of the guide, and waits for the copy of the run that a way back needs. */
export async function press(label) {
  const { runs } = lab;
  let returned = null;
  runs.returnTo = (bookmark) => {
    returned = Object.getPrototypeOf(runs).returnTo.call(runs, bookmark);
    return returned;
  };
  [...lab.querySelectorAll(".guide-strip button")].find((one) => one.textContent === label).click();
  await new Promise((go) => setTimeout(go));
  await returned;
  delete runs.returnTo;
  await settle();
  draw();
}

/** Looks back at a part of what has been watched, as the scrubber does. */
export async function review(part) {
  lab.transport.review(Math.floor(part * lab.viewer.seen_us));
  await settle();
  draw();
}

const listShown = (selector) =>
  [...lab.querySelectorAll(selector)].filter((one) => one.checkVisibility());

/** The arguments of `operate` for everything that the figure offers, grouped by the thing. */
function listMoves() {
  const controls = listShown("[data-control]").map((control) => {
    const selector = `[data-control="${control.dataset.control}"] :is(input, button)`;
    const inputs = [...lab.querySelectorAll(selector)];
    const count = { range: Number(inputs[0]?.max) + 1, checkbox: 2 }[inputs[0]?.type];
    const isSet = (index) =>
      ({ range: inputs[0].valueAsNumber, checkbox: Number(inputs[0].checked) })[inputs[0].type] ===
        index ||
      (inputs[0].type === "radio" && inputs[index].checked);
    const indexes = [...Array(count ?? inputs.length).keys()];
    const isOffered = (index) => !inputs[index]?.hidden && !isSet(index);
    return indexes.filter(isOffered).map((index) => [selector, index]);
  });
  const targets = listShown(".target[data-target]:not([aria-disabled=true])").map(({ dataset }) => [
    [`.target[data-target="${CSS.escape(dataset.target)}"]`, 0],
  ]);
  const links = listShown(".strip-words a[data-step]").map(({ dataset }) => [
    [`.strip-words a[data-step="${dataset.step}"]`, 0],
  ]);
  return [...controls, ...targets, ...links].filter((options) => options.length);
}

/** What the guide and its figure show and offer at this moment. */
export function survey() {
  draw();
  const strip = lab.querySelector(".guide-strip");
  const block = document.querySelector("[data-guide]");
  const words = (one) => (one.innerText ?? one.textContent).replace(/\s+/g, " ").trim();
  const labelled = listShown(".figure [aria-label]").map((one) => one.getAttribute("aria-label"));
  const crossed = listShown(".figure-picture text").filter(
    (one) => one.textContent.startsWith("✕") && one.nextSibling?.textContent.startsWith("goal:"),
  );
  return {
    phase: strip.hidden ? "finished" : strip.dataset.phase,
    done: block.querySelectorAll("li.done").length,
    waiting: Number(block.dataset.waiting),
    buttons: listShown(".strip-buttons button").map((one) => one.textContent),
    moves: listMoves(),
    moved: moved.splice(0),
    receipt: strip.querySelector(".strip-receipt").textContent,
    text: [...listShown(":scope > :not(.figure), .figure > :not(.figure-stage)"), block].map(words).join(" "),
    labels: [...listShown(".figure-stage, .figure-controls, .figure-foot").map(words), ...labelled],
    words: words(strip.querySelector(".strip-words")),
    is_playing: lab.clock.playing,
    is_reached: lab.classList.contains("goal-reached"),
    missed: [...listShown(".figure-number[data-target-is=missed]"), ...crossed].map(words),
  };
}

/** Plays with ten frames a second, and lists the changes of which a screen reader is told. */
export async function listChanges(seconds) {
  const { clock, runs } = lab;
  const changes = [];
  const note = (records) => {
    for (const { target, attributeName } of records) {
      const element = target instanceof Element ? target : target.parentElement;
      if (element && !element.closest("[aria-hidden=true], [role=img], [hidden]"))
        changes.push(`${element.closest("[class]").className} ${attributeName ?? "text"}`);
    }
  };
  const observer = new MutationObserver(note);
  const attributeFilter = ["aria-label", "aria-valuetext", "aria-valuenow", "value", "max"];
  lab.transport.play();
  const start_ms = performance.now();
  lab.draw(start_ms, lab.ready_us);
  observer.observe(lab, { subtree: true, childList: true, characterData: true, attributeFilter });
  for (let frame = 1; frame <= 10 * seconds && clock.playing; frame++) {
    const next_us = clock.t_us + 100_000 * runs.scenario.speed;
    await load(next_us);
    clock.seek(next_us);
    lab.draw(start_ms + 100 * frame, lab.ready_us);
  }
  note(observer.takeRecords());
  observer.disconnect();
  return changes;
}
