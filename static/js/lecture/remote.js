// @ts-check
// Carries out the presenter's commands in the projected window, whether they come from its keys,
// its buttons or the window with the notes.
import { enterFullScreen, offerFullScreen, toggleFullScreen } from "./full_screen.js";
import { listenToKeys } from "./keys.js";

/** @typedef {{forward: () => void, back: () => void, turn: (to: string) => void}} Steps */

const POINTER_RESTS_MS = 2500;
const { classList: screen } = document.documentElement;

/** Goes on with the guide if it waits for that, and otherwise plays or pauses. */
function playFigure() {
  const button = document.querySelector(
    ".guide-strip:not([hidden]) .primary, .figure-pause, .timeline .primary",
  );
  if (button instanceof HTMLElement) button.click();
  return Boolean(button);
}

function openNotes() {
  const link = /** @type {HTMLAnchorElement} */ (document.getElementById("slide-notes"));
  open(link.href, link.target, "popup,width=1100,height=700")?.focus();
}

/** Returns whether the blank screen or the QR code hid the slide. */
function uncover() {
  const wasCovered = screen.contains("blanked") || screen.contains("showing-code");
  screen.remove("blanked", "showing-code");
  return wasCovered;
}

/** An imported slide hides the bar until the pointer moves. */
function watchPointer() {
  let timer = 0;
  const wake = () => {
    screen.add("pointing");
    clearTimeout(timer);
    timer = window.setTimeout(() => screen.remove("pointing"), POINTER_RESTS_MS);
  };
  for (const type of ["pointermove", "pointerdown"]) addEventListener(type, wake);
}

/**
 * Returns the function that carries out a command.
 * @param {Steps} steps
 */
export function listenToPresenter({ forward, back, turn }) {
  const go = (/** @type {() => void} */ step) => {
    offerFullScreen();
    if (!uncover()) step();
  };
  /** @type {Record<string, () => unknown>} */
  const actions = {
    next: () => go(forward),
    previous: () => go(back),
    skip: () => go(() => turn("next")),
    play: () => playFigure() || go(forward),
    blank: () => screen.toggle("blanked"),
    code: () => screen.toggle("showing-code"),
    start: enterFullScreen,
    "full-screen": toggleFullScreen,
    notes: openNotes,
  };
  /** @type {Record<string, () => unknown>} */
  const buttons = {
    "slide-full-screen": toggleFullScreen,
    "slide-show-code": actions.code,
    "slide-notes": openNotes,
  };
  const obey = (/** @type {string} */ command) => void actions[command]?.();
  listenToKeys(obey);
  watchPointer();
  addEventListener("keydown", ({ key }) => key === "Escape" && screen.remove("showing-code"));
  addEventListener("pointerdown", ({ target }) => {
    if (/** @type {Element} */ (target).id !== "slide-show-code") uncover();
  });
  addEventListener("submit", (event) => {
    const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
    if (button?.form?.id !== "slide-steps") return;
    event.preventDefault();
    go(() => turn(button.value));
  });
  addEventListener("click", (event) => {
    const action = buttons[/** @type {Element} */ (event.target).id];
    if (!action) return;
    event.preventDefault();
    action();
  });
  return obey;
}
