// @ts-check
// Walks through the guide of a slide's figure with the presenter's one key. A prediction is left
// to the room, and a step that needs a hand waits for it.
import { el, setText } from "../../player/dom.js";

const PROMPTS = {
  predict: "Ask the room, then press next to find out.",
  hand: "This step needs a hand. Make the move in the figure.",
  running: "The guide goes on when the run has shown it.",
  leave: "To leave the figure instead, press next twice quickly.",
};
const DOUBLE_PRESS_MS = 500;

export class GuidedFigure {
  /** @type {() => any} Gives undefined until the guide has loaded, and null after its end. */
  findGuide = () => undefined;
  element = el("p", { class: "slide-prompt", role: "status" });
  /** @type {Set<string>} */
  pressedLinks = new Set();
  refusals = { state: "", count: 0, at_ms: 0 };
  shownState = "";

  /** @param {HTMLElement} player */
  constructor(player) {
    this.player = player;
  }

  get strip() {
    return /** @type {HTMLElement | null} */ (this.player.querySelector(".guide-strip"));
  }

  get state() {
    const guide = this.findGuide();
    return [guide?.title, guide?.done, this.strip?.dataset.phase].join();
  }

  /** A link in a step's words makes its move, so the key can follow it, once. */
  findLink() {
    const guide = this.findGuide();
    const links = [...(this.strip?.querySelectorAll(".strip-words a[data-lab]") ?? [])];
    const name = (/** @type {number} */ index) => `${this.state} ${index}`;
    const index = links.findIndex((_, at) => !this.pressedLinks.has(name(at)));
    if (index < 0 || !guide.waitsForReader || guide.isGoal) return null;
    return () => {
      this.pressedLinks.add(name(index));
      /** @type {HTMLElement} */ (links[index]).click();
    };
  }

  /** @returns {(() => void) | null} What the key does now, or null if the guide has to wait. */
  findAction() {
    const { strip } = this;
    const guide = this.findGuide();
    if (!guide || !strip) return null;
    if (strip.dataset.phase === "predict") return () => guide.watch();
    const button = strip.querySelector(".strip-buttons .primary");
    if (button instanceof HTMLElement) return () => button.click();
    if (guide.waitsForReader) return this.findLink();
    return guide.isOverdue ? () => guide.next() : null;
  }

  /** Returns false if the press is for the next slide. */
  press() {
    const guide = this.findGuide();
    if (guide === null) return false;
    const action = this.findAction();
    if (action) action();
    else if (guide && !guide.waitsForReader) guide.transport.play();
    return Boolean(action) || this.refuse();
  }

  /** The first press that has to wait says how to leave, and a double press after it leaves. */
  refuse() {
    const { state, refusals } = this;
    const at_ms = performance.now();
    const count = refusals.state === state ? refusals.count + 1 : 1;
    this.refusals = { state, count, at_ms };
    return count < 3 || at_ms - refusals.at_ms > DOUBLE_PRESS_MS;
  }

  describe() {
    const guide = this.findGuide();
    if (!guide) return "";
    if (this.strip?.dataset.phase === "predict") return PROMPTS.predict;
    if (this.findAction() || guide.commands.busy) return "";
    const wasPressed = this.refusals.state === this.state;
    const isTyped = guide.lab.real && this.strip?.querySelector(".strip-words code");
    const reason =
      guide.waitsForReader || isTyped ? PROMPTS.hand : wasPressed ? PROMPTS.running : "";
    return wasPressed ? `${reason} ${PROMPTS.leave}` : reason;
  }

  /** Says under the step what it waits for, and returns those words. */
  showPrompt() {
    const prompt = this.describe();
    if (!this.element.isConnected) this.strip?.append(this.element);
    if (this.shownState !== this.state) this.strip?.scrollTo(0, 0);
    this.shownState = this.state;
    if (prompt === this.element.textContent) return prompt;
    setText(this.element, prompt);
    if (this.refusals.state === this.state) this.element.scrollIntoView({ block: "nearest" });
    return prompt;
  }
}
