// Some of a recording's events, and a list that shows the latest of them.
import { el } from "../dom.js";
import { positionAt } from "../state/events.js";

const ROWS_MAX = 300;
const END_PX = 40;

/** A recording only grows, so each chunk is searched once. */
export class EventList {
  constructor(wanted) {
    this.wanted = wanted;
  }

  upTo(store, t_us) {
    if (store !== this.store) Object.assign(this, { store, index: 0, events: [], shown: [] });
    for (let chunk = store.byIndex(this.index + 1); chunk; chunk = store.byIndex(this.index + 1)) {
      this.events.push(...chunk.events.filter(this.wanted));
      this.index += 1;
    }
    const count = positionAt(this.events, t_us);
    if (count !== this.shown.length) this.shown = this.events.slice(0, count);
    return this.shown; // the same array while nothing has changed
  }
}

/** Stays scrolled to its end, unless the reader has scrolled up. */
export class Scrollback {
  /** `rowOf(event)` gives an element. */
  constructor(attributes, rowOf) {
    this.rowOf = rowOf;
    this.rows = new Map(); // event -> its element
    this.element = el("div", { tabindex: 0, ...attributes });
    // A longer command or step of a guide takes room from the list, which would cover its end.
    let height = 0;
    new ResizeObserver(() => {
      const { scrollHeight, scrollTop, clientHeight } = this.element;
      if (scrollHeight - scrollTop - height < END_PX) this.element.scrollTop = scrollHeight;
      height = clientHeight;
    }).observe(this.element);
  }

  show(events) {
    if (events === this.events) return;
    this.events = events;
    const { element, rows } = this;
    const atEnd = element.scrollHeight - element.scrollTop - element.clientHeight < END_PX;
    const wanted = new Set(events.slice(-ROWS_MAX));
    for (const [event, row] of rows)
      if (!wanted.has(event)) {
        row.remove();
        rows.delete(event);
      }
    let next = null;
    for (const event of [...wanted].reverse()) {
      if (!rows.has(event)) rows.set(event, element.insertBefore(this.rowOf(event), next));
      next = rows.get(event);
    }
    if (atEnd) element.scrollTop = element.scrollHeight;
  }
}
