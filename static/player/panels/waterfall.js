// One request from its beginning to its end, as bars below each other. It follows the newest one
// that ended, until somebody chooses.

import { el, setAttribute, setText, setTone } from "../dom.js";
import { messageText, milliseconds, seconds, sentence } from "../text/descriptions.js";
import { withNames } from "../text/labels.js";
import { Finder } from "./waterfall/finder.js";
import { barsOf, notesOf, recentOperations, sourceOf } from "./waterfall/model.js";

const OUTCOMES = { ok: "done", fail: "failed", info: "unanswered" };
const ROWS_MAX = 60;
const KINDS = { way: "on the way", wait: "in a queue", work: "at work" };
const AT_NODE = { ...KINDS, stay: "queued or being processed" };

/**
 * spec: {trace, waited}: fields of messages. `background_us`: how long work usually goes on after
 * the answer. `call`: the fields that a reply shares with its request.
 */
export function createPanel(spec, player) {
  return new Waterfall(spec, player);
}

/** What a message or an operation stands for; time at a node only belongs to one. */
const isWhole = ({ kind }) => kind === "way" || kind === "whole";

class Waterfall {
  constructor(spec, player) {
    Object.assign(this, { spec, player, lab: player.lab });
    this.list = el("select", {
      "aria-label": "Request",
      onchange: () => this.choose(this.list.value),
    });
    this.follow = el(
      "button",
      { type: "button", class: "chip", "aria-pressed": "true", onclick: () => this.choose("") },
      "Newest",
    );
    this.finder = new Finder(spec, player);
    this.total = el("b", { class: "fall-total" });
    this.rows = el("ol", {
      class: "fall-rows",
      "aria-label": "Steps. Use the up and down arrow keys.",
      onkeydown: (event) => this.moveFocus(event),
      onfocusin: ({ target }) => this.setTabStop(target),
    });
    this.log = el("ol", { class: "fall-log", "aria-label": "Log lines", hidden: true });
    this.axis = el("div", { class: "fall-axis", "aria-hidden": "true" });
    this.empty = el(
      "p",
      { class: "empty" },
      "This run has no sampled request yet. " +
        "This panel follows a small sample of the requests; “Any request” finds the others.",
    );
    this.key = el(
      "p",
      { class: "fall-key", "aria-hidden": "true" },
      ...Object.entries(KINDS).map(([kind, words]) =>
        el("span", {}, el("i", { class: `piece ${kind}` }), words),
      ),
    );
    this.element = el(
      "div",
      { class: "waterfall" },
      el(
        "div",
        { class: "fall-bar" },
        this.list,
        this.follow,
        this.finder.button,
        this.finder.element,
        this.total,
      ),
      this.empty,
      el(
        "div",
        { class: "scroll", tabindex: 0, role: "region", "aria-label": this.spec.title },
        this.axis,
        this.rows,
        this.log,
      ),
      this.key,
    );
    this.drawnKey = "";
    this.offered = "";
  }

  choose(id) {
    const found = this.finder.requests.find((one) => String(one.id) === id);
    if (found) return void this.finder.find(() => found);
    this.finder.close();
    this.player.follow(id ? Number(id) : null);
  }

  /** `request`: the followed one, or null: the newest is shown. */
  update(now) {
    const { request, selected } = now;
    const { finder } = this;
    finder.update(now.t_us, request);
    const { operation, store: chunks, t_us } = sourceOf(now);
    let shown = operation;
    if (finder.isOpen) this.offer(finder.requests, shown);
    else {
      const { recent, all } = recentOperations(this.spec, this.lab, chunks, t_us);
      shown = this.pick(request, recent, all, chunks, t_us);
      this.offer(recent, shown);
    }
    this.empty.hidden = Boolean(shown) || finder.isOpen;
    setAttribute(this.follow, "aria-pressed", String(request === null && !finder.isOpen));
    if (!shown) return void this.clear();
    const pending = !shown.end || this.spec.background_us || t_us - shown.end.t_us < 2_000_000;
    const key =
      `${shown.id} ${shown.end?.seq} ${pending ? Math.floor(t_us / 200) : ""} ` +
      `${chunks.version}`;
    if (key === this.drawnKey && selected === this.selected) return;
    if (key !== this.drawnKey) {
      this.drawLog(shown, notesOf(shown, this.spec, this.lab, chunks, t_us).slice(0, ROWS_MAX));
      this.draw(shown, barsOf(shown, this.spec, this.lab, chunks, t_us).slice(0, ROWS_MAX));
    }
    this.drawnKey = key;
    this.mark(selected);
  }

  /**
   * The chosen one as it was then, or the newest that has ended; before any has, the newest that
   * began.
   */
  pick(request, recent, all, chunks, t_us) {
    if (request !== null) {
      const before = all.get(request);
      if (before) return before;
      const invoke = chunks.bySeq(request);
      if (invoke && invoke.t_us <= t_us)
        return { id: request, invoke, end: this.endOf(request, invoke, chunks, t_us) };
    }
    const ended = recent.filter((one) => one.end);
    const until_us = t_us - (this.spec.background_us ?? 0);
    return ended.findLast((one) => one.end.t_us <= until_us) ?? ended[0] ?? recent.at(-1) ?? null;
  }

  endOf(id, invoke, chunks, t_us) {
    for (
      let chunk = chunks.at(invoke.t_us);
      chunk && chunk.from_us <= t_us;
      chunk = chunks.byIndex(chunk.index + 1)
    ) {
      const end = chunk.history.find(
        (event) => event.kind === "operation" && event.operation === id && event.type !== "invoke",
      );
      if (end) return end.t_us <= t_us ? end : null;
    }
    return null;
  }

  offer(recent, shown) {
    const offers =
      shown && !recent.some((one) => one.id === shown.id) ? [shown, ...recent] : recent;
    const now = offers.map((one) => `${one.id}${one.end?.type ?? ""}`).join(" ");
    if (now !== this.offered && document.activeElement !== this.list) {
      this.offered = now;
      this.list.replaceChildren(
        ...offers.toReversed().map((one) => el("option", { value: one.id }, this.titleOf(one))),
      );
    }
    const value = shown ? String(shown.id) : "";
    if (this.list.value !== value) this.list.value = value;
  }

  titleOf({ invoke, end, number }) {
    const took = end
      ? `${OUTCOMES[end.type]} after ${milliseconds(end.t_us - invoke.t_us)}`
      : "under way";
    const name = number ? `No. ${number},` : seconds(invoke.t_us, 3);
    return `${name} ${withNames(this.lab, invoke.process)} ${invoke.f} ${invoke.key}: ${took}`;
  }

  clear() {
    this.drawnKey = "";
    this.rows.replaceChildren();
    this.axis.replaceChildren();
    this.drawLog({}, []);
    setText(this.total, "");
  }

  draw({ invoke, end }, bars) {
    const from_us = invoke.t_us;
    const span_us = Math.max(1, ...bars.map((bar) => bar.to_us - from_us));
    const part = (t_us) => (t_us - from_us) / span_us;
    const why = this.spec.call && end?.value ? `: ${end.value}` : "";
    setText(
      this.total,
      `${end ? OUTCOMES[end.type] : "under way"}, ` +
        `${milliseconds((end?.t_us ?? bars[0].to_us) - from_us)}${why}`,
    );
    this.axis.replaceChildren(
      ...[0, 0.25, 0.5, 0.75, 1].map((at) => el("span", {}, milliseconds(at * span_us))),
    );
    while (this.rows.children.length > bars.length) this.rows.lastChild.remove();
    for (const [i, bar] of bars.entries())
      this.drawRow(this.rows.children[i] ?? this.rows.appendChild(this.makeRow()), bar, part);
    if (!this.tabStop?.isConnected) this.setTabStop(this.rows.querySelector("button"));
  }

  /** The rows share one Tab stop, because a request can have dozens. */
  setTabStop(button) {
    this.tabStop?.setAttribute("tabindex", -1);
    this.tabStop = button;
    button?.setAttribute("tabindex", 0);
  }

  moveFocus(event) {
    const row = event.target.closest("li");
    const next = {
      ArrowUp: row.previousSibling ?? row,
      ArrowDown: row.nextSibling ?? row,
      Home: this.rows.firstChild,
      End: this.rows.lastChild,
    }[event.key];
    if (!next) return;
    event.preventDefault();
    next.firstChild.focus();
  }

  drawLog({ invoke }, notes) {
    if (notes.at(-1) === this.lastNote) return;
    this.lastNote = notes.at(-1);
    this.log.hidden = !notes.length;
    this.log.replaceChildren(
      ...notes.map((note) =>
        el(
          "li",
          {},
          el("b", {}, milliseconds(note.t_us - invoke.t_us)),
          ` ${sentence(note, this.lab)}`,
        ),
      ),
    );
  }

  makeRow() {
    const parts = [
      el("span", { class: "fall-who" }),
      el("span", { class: "fall-track" }, el("i", { class: "piece" })),
      el("span", { class: "fall-took" }),
    ];
    const button = el(
      "button",
      {
        type: "button",
        tabindex: -1,
        onclick: () => this.choosePart(button.bar),
      },
      ...parts,
    );
    return el("li", {}, button);
  }

  /**
   * Marks what a bar stands for; the second time, tells about it. The picture has no message of a
   * request outside the sample, so there it goes to the bar's moment.
   */
  choosePart({ seq, from_us }) {
    const event = seq > 0 && this.player.store().bySeq(seq);
    if (!event) return this.player.jump(from_us);
    if (event.seq !== this.selected) return this.player.select(event);
    const type = event.kind === "message" ? "message" : "event";
    return this.player.open({ type, seq: event.seq });
  }

  mark(selected) {
    this.selected = selected;
    for (const { firstChild: button } of this.rows.children)
      setAttribute(
        button,
        "aria-pressed",
        String(isWhole(button.bar) && button.bar.seq === selected),
      );
  }

  drawRow(row, bar, part) {
    const button = row.firstChild;
    const [who, track, took] = button.children;
    button.bar = bar;
    const ids = bar.kind === "way" ? `${bar.src} → ${bar.dst}` : bar.node;
    const place = ids && withNames(this.lab, ids);
    const says = this.spec.call && bar.body && messageText(this.lab, bar.body).trim();
    const what = says || (isWhole(bar) ? bar.name : AT_NODE[bar.kind]);
    const end = bar.gone ? ", never arrived" : bar.open ? ", under way" : "";
    const words = `${place} ${what}`; // unchanged words keep their translation
    if (who.words !== words) who.replaceChildren(el("b", {}, place), ` ${what}`);
    who.words = words;
    const i = track.firstChild;
    i.className =
      `piece ${bar.kind}${bar.open ? " open" : ""}${bar.gone ? " gone" : ""}` +
      `${bar.late ? " late" : ""}`;
    setTone(i, "message", this.lab.messages[bar.name]?.tone ?? "client");
    i.style.left = `${(100 * part(bar.from_us)).toFixed(2)}%`;
    i.style.width = `${Math.max(0.4, 100 * (part(bar.to_us) - part(bar.from_us))).toFixed(2)}%`;
    setText(took, milliseconds(bar.to_us - bar.from_us));
    setAttribute(
      button,
      "aria-label",
      `${place}, ${what}, ${milliseconds(bar.to_us - bar.from_us)}${end}` +
        `${bar.late ? ", after the answer" : ""}`,
    );
    setAttribute(row, "data-kind", bar.kind);
  }
}
