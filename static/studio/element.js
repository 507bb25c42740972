// <studio-board>: a board with its stored draft, and the player in which it runs.

import { el, setText } from "../player/dom.js";
import { sender } from "../player/page/api.js";
import "../player/player.js";
import { TabStorage } from "../player/page/tab_storage.js";
import { Board } from "./board.js";
import { button, commandButton } from "./buttons.js";
import { Draft } from "./draft.js";
import { Editor } from "./editor.js";
import { fixed } from "./edits.js";
import "./picture.js";
import "./scenario_view.js";

export class StudioBoard extends HTMLElement {
  connectedCallback() {
    this.data ??= JSON.parse(this.querySelector("script").textContent);
    const { id, name, design, palette, problems, urls, read_only, calm } = this.data;
    this.closing = new AbortController();
    this.send = sender(this.dataset.csrf);
    this.memory = new TabStorage(`studio board ${id}`);
    const save = (body, signal) => this.send(urls.save, body, { signal });
    if (!read_only) this.draft = new Draft(this.data, save, this.closing.signal);
    this.editor = new Editor(palette, this.draft?.design ?? design, read_only);
    this.board = new Board(this.editor, {
      name,
      bare: this.hasAttribute("data-bare"),
      fix: this.draft && this.attempt(this.fix),
      calm: Boolean(calm),
      budget_dollars: this.data.budget_dollars,
      zero_dollars: this.data.zero_dollars,
      trouble: this.data.trouble,
      hidesLoads: this.data.hides_loads,
      unguided: Boolean(this.data.first_hint),
      toggleRun: urls.run && this.attempt(() => (this.player ? this.stop() : this.run())),
      whatIf: urls.run && this.attempt(this.whatIf),
    });
    this.board.problems = problems ?? [];
    this.board.prices = this.data.prices;
    this.replaceChildren(this.board.element);
    if (this.draft) this.keepDraft();
    if (urls.run && !calm) this.offerRun();
    if (!this.board.page.bare) this.offerSkip();
    if (this.data.verdict) this.showVerdict(this.data.verdict);
    this.board.update();
  }

  disconnectedCallback() {
    this.closing.abort();
    this.board.close();
  }

  fire(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { bubbles: true, detail }));
  }

  /** Makes a task that runs alone, and whose failure is told on the board. */
  attempt(task) {
    return async (...args) => {
      if (this.busy) return;
      this.busy = true;
      try {
        await task.apply(this, args);
      } catch (error) {
        this.board.refuse(error.message);
      }
      this.busy = false;
    };
  }

  get design() {
    return this.editor.draft;
  }

  /** Resolves when the server has the draft. Rejects with words. */
  async save() {
    await this.draft?.save();
  }

  /** The judge's verdict on the draft as it is saved, or null. */
  showVerdict(verdict) {
    this.board.judged = verdict && { verdict, design: this.draft?.base ?? this.design };
    this.board.update();
  }

  /** Points to the move, if the chapter has held that back. */
  guide() {
    if (this.board.page.unguided) this.board.guide(this.data.first_hint.new);
  }

  select(id) {
    this.board.choose([id]);
    this.board.viewport.element.scrollIntoView({ block: "nearest" });
  }

  /** The second stop of Tab on the page leads to the drawing. */
  offerSkip() {
    const go = () => this.board.viewport.element.focus();
    const skip = button("Skip to the drawing", go, { class: "skip" });
    document.querySelector("a.skip")?.after(skip);
    this.closing.signal.addEventListener("abort", () => skip.remove());
  }

  // The draft

  keepDraft() {
    const { draft, editor, board } = this;
    const status = el("span", { class: "board-saved" });
    const failure = el("p", { class: "board-failure", role: "alert" });
    board.corner.append(status);
    (board.head ?? board.bar).after(failure);
    editor.addEventListener("edited", () => {
      draft.set(editor.draft);
      board.stage?.finish();
      board.stage?.clear();
      this.fire("design-edited");
    });
    draft.addEventListener("replaced", () => editor.adopt(draft.design));
    draft.addEventListener("saved", () => this.fire("design-saved", { revision: draft.revision }));
    draft.addEventListener("status", () => {
      setText(status, draft.unsaved ? (draft.failure ? "Not saved" : "Saving…") : "Saved");
      setText(failure, draft.unsaved ? draft.failure : "");
      if (board.problems === draft.problems) return;
      board.problems = draft.problems;
      board.prices = draft.prices;
      board.update();
    });
  }

  /** A fix replaces whole boxes, so it must be the one for the newest drawing. */
  async fix({ text, box, wire }) {
    await this.save();
    const isIt = (one) => one.text === text && one.box === box && one.wire === wire;
    const problem = this.draft.problems.find(isIt);
    if (!problem) return;
    const { fix, fix_title } = problem;
    this.editor.commit(fixed(this.editor.draft, fix), `Done: ${fix_title}.`);
    this.board.viewport.focus();
    this.board.reveal([...fix.boxes, ...fix.wires]);
  }

  // A scenario on a calm board

  /** Plays a scenario, or "ordinary", on the draft. Resolves to its outcome (stage.js). */
  async play(name, { seed, turn } = {}) {
    const { board } = this;
    board.stage.finish();
    this.playing?.abort();
    const playing = new AbortController();
    this.playing = playing;
    const ended = board.stage.begin(name);
    board.deselect();
    board.head.parentNode.scrollIntoView({ block: "nearest" });
    this.fire("play-started", { scenario: name });
    let failure;
    this.startScenario({ scenario: name, seed, turn }, playing.signal).catch((error) => {
      if (playing.signal.aborted) return;
      failure = error;
      board.refuse(error.message);
      board.stage.finish();
    });
    const outcome = await ended;
    playing.abort();
    board.update();
    this.fire("play-ended", outcome);
    if (failure) throw failure;
    return outcome;
  }

  /** The player lies unseen over the drawing, because it plays only while it is in sight. */
  async startScenario(asked, signal) {
    const body = { design: this.design, ...asked };
    const { html, title, seconds } = await this.send(this.data.urls.run, body);
    if (signal.aborted) return;
    this.board.stage.introduce(title, seconds);
    const player = playerIn(html);
    player.dataset.view = "scenario";
    new TabStorage(player.dataset.place).forget();
    this.board.viewport.element.after(player);
    signal.addEventListener("abort", () => player.remove());
  }

  // The run

  offerRun() {
    this.runButton = commandButton(this.board, "run", "Run");
    this.runButton.classList.add("primary");
    this.board.bar.append(this.runButton);
    const { run } = this.memory.read();
    if (run) this.attempt(this.resume)(run);
  }

  create() {
    return this.send(this.data.urls.run, { design: this.design });
  }

  async run() {
    setText(this.runButton, "Starting…");
    const { run, html } = await this.create().finally(() => setText(this.runButton, "Run"));
    const player = playerIn(html);
    new TabStorage(player.dataset.place || player.dataset.name).forget();
    this.memory.write({ run });
    this.mount(player);
    this.board.run.edited(); // the drawing may have changed while the run was made
    this.board.deselect();
  }

  /** After a reload. The player itself remembers its branch and its moment. */
  async resume(run) {
    const response = await fetch(`${this.data.urls.player}?run=${run}`).catch(() => null);
    if (response?.ok) this.mount(playerIn(await response.text()));
  }

  mount(player) {
    this.show(player, [...player.parentNode.querySelectorAll("link[rel=stylesheet]"), player]);
    player.session.place.create = () => this.create();
    this.scrollIntoView({ block: "start" });
  }

  stop() {
    if (this.board.stage) return this.board.stage.finish();
    this.memory.forget();
    this.player.leaveWhole();
    this.show(null, [this.board.element]);
    this.editor.show(this.editor.draft);
  }

  /** The board moves into the player or out of it, and keeps the focus. */
  show(player, children) {
    const focused = document.activeElement;
    this.player = player;
    this.replaceChildren(...children);
    setText(this.runButton, player ? "End run" : "Run");
    this.runButton.classList.toggle("primary", !player);
    focused?.focus({ preventScroll: true });
  }

  async whatIf(id) {
    await this.save();
    if (!this.player) await this.run();
    this.board.run.whatIf(id);
  }
}

/** `html` is the site's own template labs/player.html. Its scripts do not run. */
function playerIn(html) {
  return new DOMParser().parseFromString(`<body>${html}`, "text/html").querySelector("lab-run");
}

customElements.define("studio-board", StudioBoard);
