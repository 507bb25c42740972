// @ts-check
// A puzzle is answered by tapping its moves. The answer is the letters in its text field, which
// also works without this script. Nothing here knows whether a move is possible.

/** @type {WeakMap<Element, Board>} */
const boards = new WeakMap();

class Board {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.field = /** @type {HTMLInputElement} */ (root.querySelector("input"));
    this.status = /** @type {HTMLElement} */ (root.querySelector("[role=status]"));
    this.list = root.querySelector("ol"); // none if the answer is a set
    this.max = Number(root.dataset.max);
    this.buttons = new Map(
      [...root.querySelectorAll("button")].map((button) => [button.dataset.letter ?? "", button]),
    );
    for (const [letter, button] of this.buttons) {
      button.disabled = false;
      button.addEventListener("click", () => this.choose(letter));
    }
    this.field.addEventListener("input", () => this.draw());
  }

  get letters() {
    const typed = [...this.field.value.toUpperCase()].filter((letter) => this.buttons.has(letter));
    return this.list ? typed : [...new Set(typed)];
  }

  /** @param {string} letter */
  describe(letter) {
    return this.buttons.get(letter)?.dataset.text ?? "";
  }

  /** @param {string[]} letters @param {string} news */
  write(letters, news) {
    this.field.value = letters.join(" ");
    this.field.dispatchEvent(new Event("input", { bubbles: true }));
    this.status.textContent = news;
  }

  /** @param {string} letter */
  choose(letter) {
    const { letters } = this;
    const place = this.list ? `Step ${letters.length + 1}` : "Chosen";
    if (!this.list && letters.includes(letter)) this.remove(letters.indexOf(letter));
    else if (letters.length >= this.max)
      this.status.textContent = `You already have ${this.max}. Remove one first.`;
    else this.write([...letters, letter], `${place}: ${this.describe(letter)}.`);
  }

  /** @param {number} index */
  remove(index) {
    const { letters } = this;
    const [letter] = letters.splice(index, 1);
    this.write(letters, `Removed: ${this.describe(letter)}.`);
    const neighbour = this.findTool(Math.min(index, letters.length - 1), 2);
    (neighbour ?? this.buttons.get(letter))?.focus();
  }

  /** @param {number} from @param {number} to */
  move(from, to) {
    const { letters } = this;
    if (to < 0 || to >= letters.length) return;
    letters.splice(to, 0, ...letters.splice(from, 1));
    this.write(letters, `Now step ${to + 1}: ${this.describe(letters[to])}.`);
    this.findTool(to, Number(to > from))?.focus();
  }

  /** @param {number} step @param {number} position */
  findTool(step, position) {
    return this.list?.children[step]?.querySelectorAll("button")[position];
  }

  draw() {
    const { letters, list } = this;
    this.status.textContent = "";
    if (!list) {
      for (const [letter, button] of this.buttons)
        button.setAttribute("aria-pressed", String(letters.includes(letter)));
      return;
    }
    list.hidden = false;
    list.replaceChildren(...letters.map((letter, index) => this.drawStep(letter, index)));
    if (letters.length < this.max)
      list.append(create("li", { className: "puzzle-next", textContent: "Choose a move" }));
  }

  /** @param {string} letter @param {number} index */
  drawStep(letter, index) {
    const step = create("li", {});
    const name = `step ${index + 1}, ${this.describe(letter)}`;
    step.append(
      create("span", { textContent: this.describe(letter) }),
      createTool("↑", `Move up ${name}`, () => this.move(index, index - 1)),
      createTool("↓", `Move down ${name}`, () => this.move(index, index + 1)),
      createTool("×", `Remove ${name}`, () => this.remove(index)),
    );
    return step;
  }
}

/** @param {string} tag @param {object} properties */
function create(tag, properties) {
  return Object.assign(document.createElement(tag), properties);
}

/** @param {string} textContent @param {string} ariaLabel @param {() => void} onclick */
function createTool(textContent, ariaLabel, onclick) {
  return create("button", { type: "button", textContent, ariaLabel, onclick });
}

/** @param {Event} [event] */
function startBoards(event) {
  for (const root of document.querySelectorAll("[data-puzzle]")) {
    if (boards.has(root) && event?.type !== "quiz:filled") continue;
    const board = boards.get(root) ?? new Board(/** @type {HTMLElement} */ (root));
    boards.set(root, board);
    board.draw();
  }
}

startBoards();
for (const type of ["htmx:afterSwap", "quiz:replaced", "quiz:filled"])
  document.addEventListener(type, startBoards);
