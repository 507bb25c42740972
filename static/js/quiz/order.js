// An order is answered by moving: with Up and Down, or by dragging. What is sent stands in the
// selects that were there before this script; it writes them and says `input`, as typing would.
// Until something is moved or kept, there is no answer.
import "./puzzle.js"; // every page that takes an order can also have a puzzle

const started = new WeakMap(); // element -> its Ordering

class Ordering {
  constructor(root) {
    this.root = root;
    this.list = this.part("list");
    for (const item of this.items) this.offerMoves(item);
    this.part("plain").hidden = true;
    this.part("keep").addEventListener("click", () => this.keep());
    this.read();
  }

  part(name) {
    return this.root.querySelector(`[data-order-${name}]`);
  }

  get items() {
    return [...this.list.children];
  }

  offerMoves(item) {
    const handle = item.querySelector("[data-order-handle]");
    select(item).hidden = true;
    handle.hidden = item.querySelector("[data-order-moves]").hidden = false;
    handle.addEventListener("pointerdown", (down) => this.drag(handle, item, down));
    for (const button of item.querySelectorAll("[data-order-move]"))
      button.addEventListener("click", () => this.move(item, Number(button.dataset.orderMove)));
  }

  say(item, what) {
    const words = item.querySelector("[data-order-words]").textContent.trim();
    this.part("said").textContent = `${words}: ${what}`;
  }

  sayPlace(item) {
    this.say(item, `place ${this.items.indexOf(item) + 1} of ${this.list.children.length}`);
  }

  show(answered) {
    this.part("open").hidden = answered;
    this.list.classList.toggle("places-given", answered);
  }

  /**
   * The selects say where everything stands. Places for some of it cannot be seen in a list, so
   * they are none.
   */
  read() {
    const { items } = this;
    const places = items.map((item) => Number(select(item).value));
    const answered = places.every((place) => place > 0) && new Set(places).size === places.length;
    if (answered) this.list.append(...items.sort((a, b) => select(a).value - select(b).value));
    else for (const item of items) select(item).value = "";
    this.show(answered);
  }

  write() {
    this.items.forEach((item, n) => {
      select(item).value = String(n + 1);
    });
    this.show(true);
    select(this.list.firstElementChild).dispatchEvent(new Event("input", { bubbles: true }));
  }

  move(item, by) {
    if (swap(item, by)) {
      this.write();
      this.sayPlace(item);
    } else this.say(item, by < 0 ? "is first already" : "is last already");
  }

  /** The order as it stands is the answer. */
  keep() {
    this.write();
    this.say(this.list.firstElementChild, "first. This order is your answer");
    this.list.querySelector("[data-order-move]").focus(); // the button that had it is gone
  }

  drag(handle, item, down) {
    if (down.button || handle.closest("fieldset:disabled")) return;
    const before = this.items;
    const held = new AbortController();
    const on = (kind, react) => handle.addEventListener(kind, react, { signal: held.signal });
    handle.setPointerCapture(down.pointerId);
    item.classList.add("place-held");
    on("pointermove", ({ clientY }) => follow(item, clientY));
    on("pointercancel", () => this.list.append(...before));
    on("lostpointercapture", () => {
      held.abort();
      item.classList.remove("place-held");
      if (this.items.every((one, n) => one === before[n])) return;
      this.write();
      this.sayPlace(item);
    });
  }
}

function select(item) {
  return item.querySelector("select");
}

/** The neighbour moves, so that what is moved keeps the focus and the pointer. */
function swap(item, by) {
  const other = by < 0 ? item.previousElementSibling : item.nextElementSibling;
  if (other) by < 0 ? item.after(other) : item.before(other);
  return Boolean(other);
}

/** Moves a dragged item past the neighbours whose middle the pointer has passed. */
function follow(item, y) {
  while (item.previousElementSibling && y < middle(item.previousElementSibling)) swap(item, -1);
  while (item.nextElementSibling && y > middle(item.nextElementSibling)) swap(item, 1);
}

function middle(element) {
  const { top, height } = element.getBoundingClientRect();
  return top + height / 2;
}

export function start(root) {
  if (!started.has(root)) started.set(root, new Ordering(root));
}

const within = (part) => part.querySelectorAll("[data-order]");

within(document).forEach(start);
document.addEventListener("htmx:afterSwap", () => within(document).forEach(start));
// The page (attempt.js) has put another answer there, or other values into the fields of this one.
document.addEventListener("quiz:replaced", ({ target }) => within(target).forEach(start));
document.addEventListener("quiz:filled", ({ target }) =>
  within(target).forEach((root) => void started.get(root)?.read()),
);
