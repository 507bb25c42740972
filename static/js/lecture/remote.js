// @ts-check
// The presenter's keys and buttons. A clicker is a keyboard that sends Page Up and Page Down or
// the arrows, and B or a full stop to blank the screen.

/** @type {Record<string, string>} */
const STEPS = {
  ArrowRight: "next",
  ArrowDown: "next",
  PageDown: "next",
  ArrowLeft: "previous",
  ArrowUp: "previous",
  PageUp: "previous",
};
const TYPED = "textarea, input:not([type=range], [type=radio], [type=checkbox])";
const screen = document.documentElement;
let hasOfferedFullScreen = false;
let isTabbing = false;

function toggleFullScreen() {
  hasOfferedFullScreen = true;
  if (document.fullscreenElement) document.exitFullscreen();
  else screen.requestFullscreen?.().catch(() => {}); // the slide still fills the window
}

/** Goes on with the guide if it waits for that, and otherwise plays or pauses. */
function playFigure() {
  const button = document.querySelector(
    ".guide-strip:not([hidden]) .primary, .figure-pause, .timeline .primary",
  );
  if (button instanceof HTMLElement) button.click();
}

/**
 * A control keeps its keys if the keyboard has reached it. One that was only clicked does not, so
 * the clicker still works after the presenter has dragged a slider.
 * @param {KeyboardEvent} event
 */
function isForControl({ key, target }) {
  if (key.startsWith("Page") || !(target instanceof Element)) return false;
  if (target.matches(TYPED) || target.closest("lab-run:not([data-figure])")) return true;
  return isTabbing && Boolean(target.closest("lab-run, select, .slide"));
}

/** @param {(to: string) => void} step */
export function listenToPresenter(step) {
  /** A browser allows full screen only after a key or a click, so the first step asks for it. */
  const go = (/** @type {string} */ to) => {
    if (!hasOfferedFullScreen) toggleFullScreen();
    if (screen.classList.contains("blanked")) screen.classList.remove("blanked");
    else step(to);
  };
  const findAction = (/** @type {string} */ key) => {
    if (key in STEPS) return () => go(STEPS[key]);
    if (key === " " && !isTabbing) return playFigure;
    if (/^[b.]$/i.test(key)) return () => screen.classList.toggle("blanked");
    return /^f$/i.test(key) ? toggleFullScreen : null;
  };
  const press = (/** @type {KeyboardEvent} */ event) => {
    isTabbing ||= event.key === "Tab";
    const action = findAction(event.key);
    if (!action || event.altKey || event.ctrlKey || event.metaKey || isForControl(event)) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) action();
  };
  addEventListener("keydown", press, { capture: true });
  addEventListener("pointerdown", () => {
    isTabbing = false;
    screen.classList.remove("blanked");
  });
  addEventListener("submit", (event) => {
    const button = /** @type {HTMLButtonElement | null} */ (event.submitter);
    if (button?.form?.id !== "slide-steps") return;
    event.preventDefault();
    go(button.value);
  });
  addEventListener("click", ({ target }) => {
    if (target === document.getElementById("slide-full-screen")) toggleFullScreen();
  });
}
