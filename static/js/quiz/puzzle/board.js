// @ts-check
// A puzzle's answer is the letters in its text field, which also works without this script. Taps
// edit that field. In practice the site plays the letters; elsewhere the picture stays as dealt.

import { Panel } from "./panel.js";
import { Picture } from "./picture.js";
import { Stepper } from "./stepper.js";

const FROZEN = "The picture keeps its starting state.";

export class Board {
  /** @param {HTMLElement} root */
  constructor(root) {
    const frame = /** @type {HTMLElement} */ (root.querySelector(".puzzle-picture"));
    const details = /** @type {HTMLDetailsElement} */ (root.querySelector(".puzzle-letters"));
    const practice = /** @type {HTMLElement | null} */ (root.closest("[data-steps]"));
    this.field = /** @type {HTMLInputElement} */ (root.querySelector("input"));
    this.isOrdered = root.dataset.puzzle === "sequence";
    this.max = Number(root.dataset.max);
    this.prompt = root.dataset.promptText ?? "";
    this.firstTapped = Infinity; // the position of the first tap that has not been played yet
    this.buttons = new Map(
      [...details.querySelectorAll("button")].map((one) => [one.dataset.letter ?? "", one]),
    );
    for (const [letter, button] of this.buttons) {
      button.disabled = false;
      button.addEventListener("click", () => this.choose(letter));
    }
    this.stepper = practice && new Stepper(practice, this.field);
    this.picture = new Picture(frame, this.isOrdered, {
      choose: (letter) => this.choose(letter),
      speak: (text) => this.panel.speak(text),
    });
    this.panel = new Panel(this);
    (this.picture.start ? frame : details).after(this.panel.element);
    const isPlain = this.field.value === this.letters.join(" ");
    if (this.picture.start && isPlain && !details.matches(":focus-within")) details.open = false;
    /** @type {{scene: Element | null, typed: string}} */
    this.checked = { scene: null, typed: "" };
    if (practice) {
      const changes = new MutationObserver(() => this.markMisses(practice));
      changes.observe(practice, { childList: true, subtree: true });
    }
    this.field.addEventListener("input", (event) => {
      if (event instanceof CustomEvent) return;
      this.firstTapped = Infinity;
      this.update();
    });
  }

  get letters() {
    const typed = [...this.field.value.toUpperCase()].filter((letter) => this.buttons.has(letter));
    return this.isOrdered ? typed : [...new Set(typed)];
  }

  set letters(letters) {
    this.field.value = letters.join(" ");
    this.field.dispatchEvent(new CustomEvent("input", { bubbles: true }));
  }

  /** @param {string} letter */
  describe(letter) {
    return this.buttons.get(letter)?.dataset.text ?? "";
  }

  /** @param {string} letter */
  choose(letter) {
    const { letters } = this;
    if (!this.isOrdered && letters.includes(letter)) return this.remove(letters.indexOf(letter));
    if (letters.length >= this.max) {
      const refusal = `You have used all ${this.max} moves. Undo one first.`;
      this.panel.show(refusal, "bad");
      return this.panel.speak(refusal);
    }
    this.firstTapped = Math.min(this.firstTapped, letters.length);
    this.letters = [...letters, letter];
    this.update(`${this.describe(letter)}.`);
  }

  /** @param {number} position */
  remove(position) {
    const { letters } = this;
    const [letter] = letters.splice(position, 1);
    if (letter) this.edit(letters, `Removed: ${this.describe(letter)}.`);
  }

  /** @param {string[]} letters @param {string} news */
  edit(letters, news) {
    this.firstTapped = Infinity;
    this.letters = letters;
    this.update(news, true);
  }

  /** A move is spoken once, with its outcome. Without `news`, the reader has made no move. */
  async update(news = "", keepsNews = false) {
    const { letters, picture, stepper } = this;
    this.draw();
    const text = (letters.length && news) || this.prompt;
    const frozen = picture.start && !stepper ? FROZEN : "";
    this.panel.show(`${text} ${frozen}`.trim());
    if (news && (!stepper || !letters.length))
      this.panel.speak(news, this.describeCount(), letters.length === 1 ? frozen : "");
    if (!stepper) return;
    if (!letters.length) return picture.show(picture.start);
    const typed = this.field.value;
    picture.frame.ariaBusy = "true";
    const state = await stepper.play();
    if (!state || typed !== this.field.value) return;
    picture.show(state.scene ?? picture.start);
    this.report(keepsNews && state.possible === letters.length ? { ...state, text: news } : state);
    this.firstTapped = Infinity;
    if (news || this.field === document.activeElement) this.speakOutcome(news);
  }

  /** The site's reply often names the move too. @param {string} news */
  speakOutcome(news) {
    const outcome = this.panel.status.textContent ?? "";
    this.panel.speak(outcome.includes(news.slice(0, -1)) ? "" : news, outcome);
  }

  describeCount() {
    return this.panel.count.textContent ?? "";
  }

  /**
   * The board stands in for the picture of a wrong answer's replay, until the answer changes.
   * @param {HTMLElement} practice
   */
  markMisses(practice) {
    const { field, picture } = this;
    const scene = practice.querySelector(".puzzle-verdict + .scene");
    if (scene !== this.checked.scene) this.checked = { scene, typed: field.value };
    const boxes = scene?.querySelectorAll(".scene-missed");
    const names = [...(boxes ?? [])].map((box) => box.getAttribute("data-name"));
    const isChecked = field.value === this.checked.typed;
    for (const box of picture.list("[data-name]"))
      box.classList.toggle("scene-missed", isChecked && names.includes(box.dataset.name ?? ""));
  }

  /**
   * An impossible tap is taken back. A step that typing or editing made impossible is only marked.
   * @param {import("./stepper.js").State} state
   */
  report({ text, possible, is_solved: isSolved }) {
    const { letters, panel } = this;
    if (possible === undefined) panel.show(`${text} The picture shows the start.`, "bad");
    else if (possible < letters.length) {
      if (possible >= this.firstTapped) this.letters = letters.slice(0, possible);
      this.draw(possible);
      panel.show(`“${this.describe(letters[possible])}” cannot happen. ${text}`, "bad");
    } else if (isSolved)
      panel.show(`${text} ✓\u00a0You have reached the goal. Now choose Check.`, "good");
    else if (letters.length < this.max) panel.show(text);
    else panel.show(`${text} No moves are left. Undo some, or choose Check to see why.`);
  }

  draw(impossible = -1) {
    const { letters } = this;
    this.picture.mark(letters);
    this.panel.draw(impossible);
    if (!this.isOrdered)
      for (const [letter, button] of this.buttons)
        button.setAttribute("aria-pressed", String(letters.includes(letter)));
  }
}
