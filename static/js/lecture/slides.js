// @ts-check
// The page of a lecture with slides. Each replaces the last in place, because loading another page
// would end full screen.
import { Attendance } from "./attendance.js";
import { fitSlide } from "./fit.js";
import { listenToPresenter } from "./remote.js";

const RETRY_MS = 3000;
const announcer = /** @type {HTMLElement} */ (document.getElementById("slide-announcer"));
const attendance = new Attendance(/** @type {HTMLElement} */ (findSlide(document)), refresh);
let requests = Promise.resolve();
let pendingSteps = 0;
let stopFitting = () => {};

/** @param {ParentNode} root */
function findSlide(root) {
  return /** @type {HTMLElement | null} */ (root.querySelector(".slides"));
}

function refresh() {
  requests = requests.then(async () => {
    if (attendance.isBehind && !(await load(location.href))) setTimeout(refresh, RETRY_MS);
  });
}

/** @param {string} to "next", "previous", "again" or the key of a slide. */
function step(to) {
  // A press that was made before the question appeared must not give its answer away.
  const reveal = attendance.page.querySelector("#poll [value=revealed]");
  if (to === "next" && !pendingSteps && reveal instanceof HTMLElement) return void reveal.click();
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
  const html = await fetch(url, post)
    .then((response) => (response.status < 500 ? response.text() : null))
    .catch(() => null);
  attendance.page.querySelector(".slide-failure")?.toggleAttribute("hidden", html !== null);
  if (html === null) return false;
  // Unlike innerHTML, this runs the scripts that a player needs.
  const slide = findSlide(document.createRange().createContextualFragment(html));
  if (!slide || slide.dataset.presents !== attendance.page.dataset.presents) location.reload();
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
  if (!player) return;
  await customElements.whenDefined("lab-run");
  if (slide.dataset.presents)
    player.viewer?.addEventListener("drawn", () => player.view.fillWindow?.(true), { once: true });
  const guides = slide.querySelector("template[data-part=guides]");
  if (guides instanceof HTMLTemplateElement) {
    // They wait in a template, since the module connects those that it finds when it loads.
    const { connectGuides } = await import("../guide.js");
    guides.replaceWith(guides.content);
    if (slide.isConnected) connectGuides(slide);
  }
  if (slide.isConnected) attendance.attach(player);
}

if (attendance.page.dataset.presents) listenToPresenter(step);
start(attendance.page);
