// The legend of the cluster's marks: those that occur in this run. In a busy lab it says first what
// a mark stands for.

import { el, setText, setTone, svg } from "../dom.js";
import { CROSS, messageMark } from "../graphics/shapes.js";
import { LOST, marksIn } from "../series.js";
import { spellMessage } from "../text/labels.js";

export class Legend {
  constructor(lab) {
    this.lab = lab;
    this.entries = entriesOf(lab);
    this.sample = el(
      "li",
      { class: "sample", hidden: true },
      el("b", {}, "The symbols show a sample of the requests, slowed down."),
      el(
        "span",
        {},
        lab.topology.dropped
          ? "Arrows count all requests."
          : "Lines and numbers count all messages.",
      ),
    );
    this.parts = lab.topology.dropped ? partsOfBoxes(lab.topology) : [];
    this.element = el(
      "ul",
      { class: "legend", "aria-label": "Message symbols" },
      this.sample,
      ...this.parts,
      ...this.entries.map(({ element }) => element),
    );
    this.store = null;
  }

  /** Returns whether it looks different now. `busy`: not all requests are drawn. */
  update(store, busy) {
    if (store === this.store && store.version === this.version && busy !== this.sample.hidden)
      return false;
    if (store !== this.store) this.seen = new Set();
    Object.assign(this, { store, version: store.version });
    const before = this.visible;
    for (const mark of marksIn(store)) this.seen.add(mark);
    this.sample.hidden = !busy;
    for (const { element, names, words } of this.entries) {
      const seen = names.filter((name) => this.seen.has(name));
      element.hidden = !seen.length;
      setText(words, seen.map((name) => spellMessage(this.lab, name)).join(", "));
    }
    this.visible = [busy, ...this.seen].join();
    return this.visible !== before;
  }
}

/** What is drawn on a box. */
function partsOfBoxes({ roles }) {
  const queues = Object.values(roles).some(({ load }) => load?.queue);
  const part = (d, name, words) =>
    el(
      "li",
      { class: "part" },
      svg(
        "svg",
        { viewBox: "-11 -9 22 18", "aria-hidden": "true" },
        svg("path", { d, class: name }),
      ),
      words,
    );
  return [
    ...(queues ? [part("M-9-4h4v8h-4zM-2-4h4v8h-4zM5-4h4v8h-4z", "filled", "waiting")] : []),
    part("M-10-7h20v14h-20zM-3-3l6 6M3-3l-6 6", "loss", "dropped, with the reason"),
  ];
}

/** Kinds that look the same share one entry. */
function entriesOf(lab) {
  const looks = new Map();
  for (const [name, { tone, shape }] of Object.entries(lab.messages))
    looks.set(`${tone} ${shape}`, [...(looks.get(`${tone} ${shape}`) ?? []), name]);
  const kinds = [...looks].map(([look, names]) => {
    const [tone, shape] = look.split(" ");
    const { d, filled } = messageMark(shape);
    return entry(tone, d, filled, names);
  });
  return [...kinds, entry("lost", CROSS, false, [LOST])];
}

function entry(tone, d, filled, names) {
  const words = el("span", {});
  const mark = svg("path", { d, class: filled ? "filled" : "open" });
  const element = el(
    "li",
    { hidden: true },
    svg("svg", { viewBox: "-11 -9 22 18", "aria-hidden": "true" }, mark),
    words,
  );
  setTone(element, "message", tone);
  return { element, names, words };
}
