// @ts-check
// The presenter's keys, in both windows. A clicker is a keyboard that sends Page Up and Page Down
// or the arrows, F5 to start, and B or a full stop to blank the screen.

/** @type {Record<string, string>} */
const COMMANDS = {
  arrowright: "next",
  arrowdown: "next",
  pagedown: "next",
  arrowleft: "previous",
  arrowup: "previous",
  pageup: "previous",
  " ": "play",
  b: "blank",
  ".": "blank",
  f: "full-screen",
  f5: "start",
  n: "notes",
  q: "code",
};
const TYPED = "textarea, input:not([type=range], [type=radio], [type=checkbox])";
let isTabbing = false;

/**
 * A control keeps its keys if the keyboard has reached it. One that was only clicked does not, so
 * the clicker still works after the presenter has dragged a slider.
 * @param {KeyboardEvent} event
 */
function isForControl({ key, target }) {
  if (/^(Page|F5)/.test(key) || !(target instanceof Element)) return false;
  if (target.matches(TYPED) || target.closest("lab-run:not([data-figure])")) return true;
  const keepsKeys = target.closest("lab-run, select, .slide, .notes-words");
  return isTabbing && (key === " " || Boolean(keepsKeys));
}

/** @param {(command: string) => void} obey */
export function listenToKeys(obey) {
  const press = (/** @type {KeyboardEvent} */ event) => {
    isTabbing ||= event.key === "Tab";
    const command = COMMANDS[event.key?.toLowerCase()];
    if (!command || event.altKey || event.ctrlKey || event.metaKey || isForControl(event)) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) obey(command);
  };
  addEventListener("keydown", press, { capture: true });
  addEventListener("pointerdown", () => {
    isTabbing = false;
  });
}

/**
 * Joins the slides and the notes of one class within this browser. The notes send `{command}`, and
 * the slides `{lecture, prompt}` after each command and each change.
 * @param {string | undefined} socket The address of the class's websocket.
 */
export function openChannel(socket) {
  return new BroadcastChannel(`lecture ${socket}`);
}
