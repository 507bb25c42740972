// @ts-check
// Makes the scene of a puzzle tappable, and numbers its buttons with the steps that use them. A
// button with an owner appears once the owner's box is selected.

import { svg } from "../../../player/dom.js";
import { GO_KEY, isGoKey } from "../../../player/live_region.js";

/** The picture in which an owner was chosen last. @type {Picture | undefined} */
let offering;

addEventListener("keydown", (event) => {
  const first = isGoKey(event) && offering?.listOwnersButtons()[0];
  if (!first) return;
  event.preventDefault();
  first.focus();
});

export class Picture {
  /**
   * @param {HTMLElement} frame @param {boolean} isOrdered
   * @param {{choose: (letter: string) => void, speak: (text: string) => void}} board
   */
  constructor(frame, isOrdered, { choose, speak }) {
    this.frame = frame;
    this.isOrdered = isOrdered;
    this.choose = choose;
    this.speak = speak;
    this.leadsTab = false; // from the owner that was just chosen to its first button
    this.start = this.shown = frame.innerHTML.trim(); // empty if the puzzle has no scene
    this.owner = "";
    /** @type {string[]} */
    this.letters = [];
    frame.addEventListener("click", ({ target }) => this.press(/** @type {Element} */ (target)));
    frame.addEventListener("keydown", (event) => {
      if (event.key === "Tab") this.leadTab(event);
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      this.press(/** @type {Element} */ (event.target));
    });
  }

  /** @param {string} selector */
  list(selector) {
    return /** @type {SVGGElement[]} */ ([...this.frame.querySelectorAll(selector)]);
  }

  /** @param {Element} target */
  press(target) {
    const shape = /** @type {SVGGElement | null} */ (target.closest("[data-move], [data-name]"));
    if (shape?.querySelector(".scene-radio")) {
      this.owner = shape.dataset.name ?? "";
      this.mark(this.letters);
      this.leadsTab = true;
      offering = this;
      const moves = new Set(this.listOwnersButtons().map(({ dataset }) => dataset.text));
      const offer = `Press ${GO_KEY} for the moves of ${this.owner}: ${[...moves].join("; ")}`;
      this.speak(moves.size ? offer : `${this.owner} has no move now`);
    } else if (shape) {
      const letter = shape.dataset.move ?? this.findOnlyMove(shape);
      if (letter) this.choose(letter);
    }
  }

  listOwnersButtons() {
    return this.list("[data-owner].scene-offered");
  }

  /** An owner's buttons may be drawn anywhere, also before it. @param {KeyboardEvent} event */
  leadTab(event) {
    const [first] = this.listOwnersButtons();
    const isOnOwner = /** @type {SVGGElement} */ (event.target).dataset.name === this.owner;
    if (this.leadsTab && isOnOwner && first && !event.shiftKey) {
      event.preventDefault();
      first.focus();
    }
    this.leadsTab = false;
  }

  /** A box that contains a single button stands for it. @param {SVGGElement} box */
  findOnlyMove(box) {
    const outer = measure(box);
    const inside = this.list(".scene-offered").filter((button) => {
      const { x, y } = measure(button);
      return x > outer.left && x < outer.right && y > outer.top && y < outer.bottom;
    });
    return inside.length === 1 ? inside[0].dataset.move : undefined;
  }

  /**
   * The buttons and boxes stay in the page, so that a reply costs neither the focus nor a tap that
   * is under way.
   * @param {string} html a scene that the site has rendered
   */
  show(html) {
    this.frame.ariaBusy = "false";
    const scene = this.frame.querySelector("svg");
    if (!scene || html === this.shown) return;
    this.shown = html;
    const next = Object.assign(document.createElement("template"), { innerHTML: html });
    const kept = this.list("[data-move], [data-name]");
    for (const shape of this.list("svg > :not([data-move], [data-name])")) shape.remove();
    for (const shape of next.content.querySelectorAll("g")) {
      const old = kept[0];
      if (old && identify(old) === identify(shape)) {
        copyShape(shape, old);
        kept.shift();
      } else scene.insertBefore(shape, old ?? null);
    }
    for (const old of kept) old.remove();
    this.mark(this.letters);
  }

  /** @param {string[]} letters */
  mark(letters) {
    this.letters = letters;
    for (const box of this.list("g:has(> .scene-radio)")) {
      const isChosen = box.dataset.name === this.owner;
      makeButton(box, isChosen);
      box.setAttribute("aria-description", isChosen ? "" : "Choose it to get its moves.");
    }
    for (const button of this.list("[data-move]")) {
      const { move, owner = this.owner } = button.dataset;
      const twins = this.list(`[data-move="${move}"]`);
      const steps = letters
        .flatMap((letter, position) => (letter === move ? [position + 1] : []))
        .filter((_, use) => twins[use % twins.length] === button);
      button.classList.toggle("scene-offered", owner === this.owner);
      button.querySelector(".scene-badge")?.remove();
      if (steps.length) button.append(drawBadge(button, this.isOrdered ? steps.join(",") : "✓"));
      makeButton(button, this.isOrdered ? undefined : steps.length > 0);
      // "Cleo reads 1 2" would not tell the move's own number from its place in the order.
      if (steps.length && this.isOrdered)
        button.ariaLabel = `${button.ariaLabel}`.replace(new RegExp(` (${steps})$`), ", #$1");
      // Chromium tells screen readers of an SVG button even while it is not displayed.
      button.setAttribute("aria-hidden", String(owner !== this.owner));
      if (owner !== this.owner) button.removeAttribute("tabindex");
    }
  }
}

/** @param {SVGGElement} shape */
function identify({ dataset }) {
  return `${dataset.move}/${dataset.name}`;
}

/** Keeps the rectangle, which receives the taps. @param {Element} from @param {Element} to */
function copyShape(from, to) {
  for (const { name, value } of from.attributes) to.setAttribute(name, value);
  const [rect, oldRect] = [from.children[0], to.children[0]];
  while (oldRect.nextSibling) oldRect.nextSibling.remove();
  while (rect.nextSibling) to.append(rect.nextSibling);
  if (!rect.isEqualNode(oldRect)) oldRect.replaceWith(rect);
}

/**
 * Its name includes the visible words, which is what users of voice control say.
 * @param {SVGGElement} shape @param {boolean} [isPressed]
 */
function makeButton(shape, isPressed) {
  const words = shape.textContent?.replace(/\s+/g, " ").trim() ?? "";
  const move = shape.dataset.text ?? "";
  const label = words.includes(move) ? words : move.includes(words) ? move : `${move}: ${words}`;
  shape.setAttribute("aria-label", label);
  shape.setAttribute("role", "button");
  shape.setAttribute("tabindex", "0");
  if (isPressed !== undefined) shape.setAttribute("aria-pressed", String(isPressed));
}

/** In the scene's units, even while it is hidden. @param {Element} shape */
function measure(shape) {
  const { x, y, width, height } = /** @type {SVGRectElement} */ (shape.firstElementChild);
  return new DOMRect(...[x, y, width, height].map((length) => length.baseVal.value));
}

/** @param {Element} button @param {string} text */
function drawBadge(button, text) {
  const { right, top } = measure(button);
  const width = 9 + 5 * text.length;
  return svg(
    "g",
    { class: "scene-badge", transform: `translate(${right + 3 - width / 2} ${top - 1})` },
    svg("rect", { x: -width / 2, y: -7, width, height: 14, rx: 7 }),
    svg("text", {}, text),
  );
}
