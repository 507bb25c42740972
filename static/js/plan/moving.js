// Moves an item of the plan with a mouse, a finger or the keyboard. The item changes its place in
// the page at once, and `drop` is told where it ended up.
const DRAG_START_PX = 5;
const SCROLL_EDGE_PX = 90;
const SCROLL_STEP_MAX_PX = 24;

const weekOf = (item) => item.closest(".plan-week");
const listOf = (week) => week.querySelector(".plan-items");
const gripOf = (item) => item.querySelector(".plan-grip");

export class Mover {
  /** The item in the hand, with the place that it came from. */
  held = null;
  /** Whether a pointer is down on an item, which may become a drag or a click. */
  isPressed = false;

  constructor(board, { drop, cancel, say }) {
    Object.assign(this, { board, drop, cancel, say });
    board.addEventListener("pointerdown", (event) => this.press(event));
    // Otherwise a quick drag ends as a fling, and the browser spends the next tap on stopping it.
    board.addEventListener("touchmove", (event) => this.isPressed && event.preventDefault(), {
      passive: false,
    });
    board.addEventListener("keydown", (event) => this.readKey(event));
    board.addEventListener("click", (event) => {
      // Space, Enter and screen readers click without a pointer.
      const grip = event.target.closest(".plan-grip");
      if (grip && event.detail === 0) this.toggle(grip.closest(".plan-item"));
    });
  }

  pickUp(item) {
    this.held = { item, list: item.parentElement, next: item.nextElementSibling };
    item.classList.add("plan-held");
  }

  release(isKept, target = null) {
    if (!this.held) return;
    const { item, list, next } = this.held;
    this.held = null;
    item.classList.remove("plan-held");
    if (isKept && target) this.place(item, target.list, target.next);
    if (isKept && (item.parentElement !== list || item.nextElementSibling !== next)) {
      this.drop(item);
    } else {
      this.place(item, list, next);
      this.cancel();
    }
  }

  place(item, list, next) {
    if (next === item || (item.parentElement === list && item.nextElementSibling === next)) return;
    const hadFocus = item.contains(document.activeElement);
    list.insertBefore(item, next);
    if (this.held) list.closest("details").open = true; // the keyboard needs to see its item
    if (hadFocus) gripOf(item).focus({ preventScroll: true });
  }

  toggle(item) {
    if (this.held) return this.release(true);
    this.pickUp(item);
    this.say("Picked up. Move it with the arrow keys, and drop it with Space.");
  }

  readKey(event) {
    const item = event.target.matches(".plan-grip") && event.target.closest(".plan-item");
    if (!item || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "Tab") return this.release(true);
    if (event.key === "Escape") return this.release(false);
    const by = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 }[event.key];
    if (!by) return;
    event.preventDefault();
    const isWeek = event.key === "ArrowLeft" || event.key === "ArrowRight";
    if (this.held) this.step(item, by, isWeek);
    else this.focusNeighbour(item, by, isWeek);
  }

  focusNeighbour(item, by, isWeek) {
    const shown = `[open] .plan-item${isWeek ? ":first-child" : ""}`;
    const items = [...this.board.querySelectorAll(shown)];
    const from = items.indexOf(isWeek ? item.parentElement.firstElementChild : item);
    if (items[from + by]) gripOf(items[from + by]).focus();
  }

  step(item, by, isWeek) {
    const neighbour = by < 0 ? item.previousElementSibling : item.nextElementSibling;
    if (neighbour && !isWeek) {
      this.place(item, item.parentElement, by < 0 ? neighbour : neighbour.nextElementSibling);
    } else {
      const weeks = [...this.board.querySelectorAll(".plan-week")].filter(
        (week) => week.dataset.week || week === weekOf(item),
      );
      const week = weeks[weeks.indexOf(weekOf(item)) + by];
      if (week) this.place(item, listOf(week), by < 0 ? null : listOf(week).firstElementChild);
    }
    item.scrollIntoView({ block: "nearest", behavior: "instant" });
    const items = [...item.parentElement.children];
    const week = weekOf(item).querySelector("h2").textContent;
    this.say(`${week}, place ${items.indexOf(item) + 1} of ${items.length}`);
  }

  /** A mouse may take the whole row. A finger takes only the grip, so that it can still scroll. */
  press(down) {
    this.release(true);
    const part = down.pointerType === "mouse" ? ".plan-item" : ".plan-grip";
    const item = down.target.closest(part)?.closest(".plan-item");
    if (item && down.isPrimary && down.button === 0) new Drag(this, item, down);
  }
}

/** The item stays where it is until the drop, so the weeks do not change height under the pointer. */
class Drag {
  ended = new AbortController();
  ghost = null;
  target = null;

  constructor(mover, item, down) {
    Object.assign(this, { mover, item, down, pointer: down });
    mover.isPressed = true;
    const on = (kind, react) =>
      document.addEventListener(kind, react, { signal: this.ended.signal });
    on("pointermove", (event) => event.pointerId === down.pointerId && this.follow(event));
    on("pointerup", (event) => event.pointerId === down.pointerId && this.end(true));
    on("pointercancel", () => this.end(false));
    on("keydown", (event) => event.key === "Escape" && this.end(false));
  }

  follow(event) {
    this.pointer = event;
    const [dx, dy] = [event.clientX - this.down.clientX, event.clientY - this.down.clientY];
    if (!this.ghost && Math.hypot(dx, dy) >= DRAG_START_PX) this.begin();
    if (!this.ghost) return;
    this.ghost.style.translate = `${dx}px ${dy}px`;
    this.aim();
  }

  begin() {
    const { left, top, width } = this.item.getBoundingClientRect();
    this.ghost = this.item.cloneNode(true);
    this.ghost.inert = true;
    this.ghost.classList.add("plan-ghost");
    Object.assign(this.ghost.style, { left: `${left}px`, top: `${top}px`, width: `${width}px` });
    this.mover.board.after(this.ghost);
    this.mover.board.setPointerCapture(this.down.pointerId); // so that the drop clicks no link
    this.mover.pickUp(this.item);
    this.scroll();
  }

  scroll() {
    if (this.ended.signal.aborted) return;
    const y = this.pointer.clientY;
    const depth = Math.min(0, y - SCROLL_EDGE_PX) + Math.max(0, y - innerHeight + SCROLL_EDGE_PX);
    if (depth) {
      scrollBy({ top: (SCROLL_STEP_MAX_PX * depth) / SCROLL_EDGE_PX, behavior: "instant" });
      this.aim();
    }
    requestAnimationFrame(() => this.scroll());
  }

  /** Marks the place under the pointer. Outside the weeks there is none, and a drop cancels. */
  aim() {
    const { clientX, clientY } = this.pointer;
    const under = document.elementsFromPoint(clientX, clientY);
    const week = under.find((element) => element.matches("[data-week]"));
    const list = week && listOf(week);
    const shown = list?.closest("[open]") ? [...list.children] : [];
    const next = shown.find((other) => {
      const { top, height } = other.getBoundingClientRect();
      return clientY < top + height / 2;
    });
    this.mark(list ? { list, next: next ?? null } : null);
  }

  mark(target) {
    (this.target?.next ?? this.target?.list)?.classList.remove("plan-target");
    (target?.next ?? target?.list)?.classList.add("plan-target");
    this.target = target;
  }

  end(isKept) {
    const { mover, target } = this;
    this.ended.abort();
    this.mark(null);
    this.ghost?.remove();
    mover.isPressed = false;
    if (this.ghost) mover.release(isKept, target);
    else setTimeout(mover.cancel); // after the click
  }
}
