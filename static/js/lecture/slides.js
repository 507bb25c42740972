// @ts-check
// The page of a lecture with slides. Each replaces the last in place, because loading another page
// would end full screen.
import { Attendance } from "./attendance.js";
import { Clicker } from "./clicker.js";
import { fitSlide } from "./fit.js";
import { GuidedFigure } from "./guided_figure.js";
import { openChannel } from "./keys.js";
import { describeScreen, listenToPresenter } from "./remote.js";

const RETRY_MS = 3000;
const ANSWER_MS = 30_000; // a request that hangs would hold up all later slides
const LOOK_MS = 100;
const announcer = /** @type {HTMLElement} */ (document.getElementById("slide-announcer"));
const attendance = new Attendance(/** @type {HTMLElement} */ (findSlide(document)), refresh);
let requests = Promise.resolve();
let presses = Promise.resolve();
let pendingSteps = 0;
let stopFitting = () => {};
/** @type {Clicker | null} */
let clicker = null;

/** @param {ParentNode} root */
function findSlide(root) {
  return /** @type {HTMLElement | null} */ (root.querySelector(".slides"));
}

function refresh() {
  requests = requests.then(async () => {
    if (attendance.isBehind && !(await load(location.href))) setTimeout(refresh, RETRY_MS);
  });
}

/**
 * @param {Parameters<Clicker["obey"]>[0]} command
 * @param {string} [to] Where the deck turns if the slide has no use for the press.
 */
function press(command, to) {
  presses = presses.then(async () => {
    // A press that was made before a question appeared must not end its vote.
    const isUsed = !pendingSteps && (await clicker?.obey(command).catch(reportError));
    if (!isUsed && to) turn(to);
  });
}

/** @param {string} to "next", "previous", "first", "last", "again", or a slide's number or key. */
function turn(to) {
  pendingSteps++;
  requests = requests.then(async () => {
    const form = /** @type {HTMLFormElement} */ (document.getElementById("slide-steps"));
    const body = new FormData(form);
    body.set("to", to);
    form.ariaBusy = "true";
    await load(form.action, { method: "POST", body });
    form.ariaBusy = null;
    pendingSteps--;
  });
}

/**
 * Resolves to false if the site has not answered.
 * @param {string} url
 * @param {RequestInit} [post]
 */
async function load(url, post) {
  const html = await fetch(url, post ?? { signal: AbortSignal.timeout(ANSWER_MS) })
    .then((response) => (response.status < 500 ? response.text() : null))
    .catch(() => null);
  attendance.page.querySelector(".slide-failure")?.toggleAttribute("hidden", html !== null);
  if (html === null) return false;
  // Unlike innerHTML, this runs the scripts that a player needs.
  const slide = findSlide(document.createRange().createContextualFragment(html));
  if (!slide || slide.dataset.presents !== attendance.page.dataset.presents) attendance.reload();
  else if (post || slide.dataset.id !== attendance.page.dataset.id) swap(slide, Boolean(post));
  return true;
}

/**
 * @param {HTMLElement} slide
 * @param {boolean} leads
 */
function swap(slide, leads) {
  const last = attendance.page;
  const focused = last.querySelector(".lecture-bar :focus-visible")?.id;
  const player = /** @type {any} */ (last.querySelector("lab-run"));
  player?.dispatchEvent(new Event("leaving"));
  if (player?.view) player.leaveWhole();
  attendance.turnTo(slide, leads);
  last.replaceWith(slide);
  /** @type {any} */ (window).htmx.process(slide);
  slide.dispatchEvent(new Event("quiz:replaced", { bubbles: true }));
  if (focused) document.getElementById(focused)?.focus();
  if (slide.getBoundingClientRect().top < 0) slide.scrollIntoView({ behavior: "instant" });
  announcer.textContent = slide.querySelector(".slide")?.ariaLabel ?? "";
  start(slide);
}

/** @param {HTMLElement} slide */
async function start(slide) {
  attendance.look();
  stopFitting();
  if (slide.dataset.presents) stopFitting = fitSlide(slide);
  const player = /** @type {any} */ (slide.querySelector("lab-run"));
  const guides = slide.querySelector("template[data-part=guides]");
  const { poll } = attendance;
  const figure = player && guides && poll && new GuidedFigure(player, poll, `${slide.dataset.id}`);
  clicker = poll && Object.assign(new Clicker(slide, poll), { guided: figure || null });
  if (!player) return;
  await customElements.whenDefined("lab-run");
  if (slide.dataset.presents)
    player.viewer?.addEventListener("drawn", () => player.view.fillWindow?.(true), { once: true });
  if (figure && guides instanceof HTMLTemplateElement) {
    // They wait in a template, since the module connects those that it finds when it loads.
    const { connectGuides } = await import("../guide.js");
    guides.replaceWith(guides.content);
    if (slide.isConnected) figure.connect(connectGuides(slide)[0] ?? (() => null));
  }
  if (slide.isConnected) attendance.attach(player);
}

/** Of several windows with the slides, only one may obey the notes, so the last in use does. */
function connectNotes(/** @type {(command: string, to?: string) => void} */ obey) {
  const channel = openChannel(attendance.page.dataset.socket);
  let isChosen = true;
  let told = "";
  const tell = (isAsked = false) => {
    const lecture = attendance.page.dataset.id;
    const state = { lecture, ...describeScreen(), ...clicker?.describe() };
    if (isChosen && (isAsked || told !== JSON.stringify(state))) channel.postMessage(state);
    told = JSON.stringify(state);
  };
  channel.addEventListener("message", ({ data }) => {
    if (!data.command) isChosen = false;
    if (!isChosen) return;
    obey(data.command, data.to);
    tell(true);
  });
  addEventListener("focus", () => {
    isChosen = true;
    tell(true);
  });
  setInterval(() => {
    // A figure without a shared run has no cues, and so no role.
    const leads = "lecture" in attendance.page.dataset ? attendance.role?.leads : isChosen;
    if (leads && !pendingSteps) clicker?.guided?.look();
    tell();
  }, LOOK_MS);
}

if (attendance.page.dataset.presents) connectNotes(listenToPresenter({ press, turn }));
start(attendance.page);
