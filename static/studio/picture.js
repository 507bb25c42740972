// The board in the place of the player's cluster; see player/pictures.js. In the studio it is the
// board on which the design was drawn. On any other page the picture makes a board of its own.
import { el, setText } from "../player/dom.js";
import { addPicture } from "../player/pictures.js";
import { Board } from "./board.js";
import { button } from "./buttons.js";
import { Coach, narrowPalette } from "./coach.js";
import { scenarioAt } from "./drawings.js";
import { Editor } from "./editor.js";
import { begun } from "./history.js";
import { handleKey } from "./keys.js";
import { Monitor } from "./monitor.js";
import { MOVES } from "./moves.js";
import { narrowToObjectives } from "./parts.js";
import { boxIdOf } from "./readings.js";
import { Run } from "./run.js";

class Picture {
  constructor(lab, { host, run, onSelect }) {
    this.studio = host.closest("studio-board");
    const move = host.closest(".lab-figure") && MOVES[host.dataset.scenario];
    this.board = this.studio?.board ?? ownBoard(lab, run.page, move);
    this.palette = this.board.editor.palette;
    if (move) this.coach = new Coach(this.board, move, run);
    host.classList.toggle("coached", Boolean(move));
    this.closing = new AbortController();
    this.run = new Run(this.board.editor, run, onSelect, this.closing.signal);
    this.board.run = this.run;
    this.board.viewport.subject = new URLSearchParams(location.hash.slice(1)).get("box");
    this.element = el("div", { class: "board-picture" }, this.board.element);
    this.monitor = new Monitor(lab, this.board);
    // undo and its like also work while the timeline has the focus
    const passOn = (event) => (event.ctrlKey || event.metaKey) && handleKey(event, this.board);
    host.addEventListener("keydown", passOn, { signal: this.closing.signal });
    host.classList.add("with-board");
  }

  draw(view) {
    if (this.run.follow(view)) this.replaced();
    if (view.settings.brief !== this.brief) this.useBrief(view.settings.brief);
    if (this.monitor.draw(view)) this.measured(view);
    this.nameScenario(view);
    this.coach?.showPlaying(view.playing);
    return false;
  }

  /** The lab has a single scenario, so the head shows that of the brief instead. */
  nameScenario({ marks, marksKey, settings, t_us }) {
    if (marksKey !== this.marksKey) Object.assign(this, { marksKey, marks: marks() });
    this.chip ??= this.element.closest("lab-run")?.querySelector(".chip.scenario");
    if (this.chip) setText(this.chip, scenarioAt(settings.brief, this.marks, t_us));
  }

  measured({ state, t_us }) {
    const servers = Object.values(state.nodes).filter(
      (one) => one.state.box && one.kind !== "client",
    );
    this.plan = { servers: servers.map(({ id }) => id) };
    if (this.coach) this.coach.update();
    // two runs side by side stay quiet, because their boards would talk over each other
    else if (!this.board.page.bare) this.monitor.announce();
    const detail = { run: this.run.session.run, t_us, state };
    this.studio?.dispatchEvent(new CustomEvent("run-measured", { bubbles: true, detail }));
  }

  /** Outside the studio there is no draft, so undo leads back to the drawing of this moment. */
  replaced() {
    const { editor, viewport } = this.board;
    if (!this.studio) editor.history = begun(editor.design);
    if (viewport.fitted) viewport.fit(viewport.subject);
    this.board.update();
  }

  /** The player's head judges by the brief's objectives, and each open day gets a button. */
  useBrief(brief) {
    const { p99_ms, availability_percent } = brief.objectives;
    const failures_percent = Number((100 - availability_percent).toFixed(4));
    this.run.runs.scenario.objective = { p99_ms, failures_percent };
    this.brief = brief;
    if (!this.studio)
      this.board.editor.palette = narrowToObjectives(this.palette, brief.objectives);
    const offer = ({ title, name }, i) =>
      button(`Rehearse: ${title || name}`, () => this.run.rehearse(i + 1));
    this.board.days.replaceChildren(...brief.days.map(offer));
    this.board.update();
  }

  select(thing) {
    if (thing?.type === "node") this.board.editor.select([boxIdOf(thing.id)]);
  }

  focus(thing) {
    if (thing.type === "node") this.board.viewport.focus(boxIdOf(thing.id));
  }

  close() {
    const { board } = this;
    this.closing.abort();
    board.run = null;
    board.days.replaceChildren();
    this.monitor.close();
    if (!this.studio) board.close();
  }
}

function ownBoard({ topology }, page, move) {
  const bare = Boolean(page.letter);
  const palette = move ? narrowPalette(topology.palette, move) : topology.palette;
  const editor = new Editor(palette, { boxes: [], wires: [] }, bare);
  return new Board(editor, { bare, coached: Boolean(move) });
}

addPicture("studio/picture.js", Picture);
