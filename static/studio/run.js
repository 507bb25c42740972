// Ties a board to the run of a player. The board shows the drawing at the playhead, and each edit
// becomes a command. Edits that are made while a command is on its way go together in the next.
import { drawingAt, editsIn } from "./drawings.js";
import { difference } from "./edits.js";

export class Run {
  /** `select(thing, by)` selects something in the workbench. */
  constructor(editor, parts, select, signal) {
    const { lab, page, session, clock, playback, viewer, runs, transport, commands } = parts;
    Object.assign(this, { lab, page, session, clock, playback, viewer, runs, transport, commands });
    Object.assign(this, { editor, select });
    this.wanted = null; // a draft that the run does not have yet
    this.next = null; // what waits until the run has it
    editor.addEventListener("edited", () => this.edited(), { signal });
  }

  get brief() {
    return this.runs.settings.brief;
  }

  get canBranch() {
    return this.session.rights.act && !this.session.whyNot;
  }

  edited() {
    this.wanted = this.editor.draft;
    this.viewer.invalidate();
  }

  /** Whether the player knows the run's log, with the last edit that was sent. */
  get isSettled() {
    const { commands, clock, playback, session } = this;
    if (this.sending || commands.busy || clock.held || !playback.here) return false;
    if (!session.run) return true;
    if (session.horizon_us < Infinity) return false;
    return session.greeted && (this.sent?.run !== session.run || this.known >= this.sent.revision);
  }

  /** Each frame. Returns true if the board has been given another drawing. */
  follow({ marks, marksKey, settings, t_us }) {
    const { session } = this;
    if (marksKey !== this.marksKey || session.commands !== this.log) {
      Object.assign(this, { marksKey, log: session.commands, edits: editsIn(marks()) });
      this.known = Math.max(0, ...marks().flatMap(({ command }) => command ?? []));
    }
    if (!this.isSettled) return false;
    const drawing = () => drawingAt(settings.design, this.edits, t_us);
    if (this.wanted && session.status !== "offline") this.send(drawing());
    const shown = `${session.run} ${this.edits.findLastIndex((edit) => edit.t_us <= t_us)}`;
    if (this.wanted || this.sending) return false;
    this.next?.();
    this.next = null;
    if (shown === this.shown) return false;
    this.shown = shown;
    const design = drawing();
    if (!difference(this.editor.design, design)) return false;
    this.editor.show(design);
    return true;
  }

  async send(running) {
    const { wanted } = this;
    const change = difference(running, wanted);
    Object.assign(this, { wanted: null, shown: null, sending: true });
    if (change) await this.act("edit", { change });
    const { run, revision, status } = this.session;
    if (status === "offline") this.wanted ??= wanted;
    Object.assign(this, { sending: false, sent: change && { run, revision } });
    this.viewer.invalidate();
  }

  /** Commands go out through the player, which branches if the playhead is in the past. */
  act(name, args) {
    const { lab, commands } = this;
    const answer = (text, kind) => kind === "refused" && this.editor.emit("refused", text);
    const action = lab.actions.find((one) => one.name === name);
    return commands.act(action, args, answer);
  }

  open(node) {
    this.select({ type: "node", id: node }, "keyboard");
  }

  afterEdits(task) {
    this.next = task;
    this.viewer.invalidate();
  }

  rehearse(day) {
    this.afterEdits(() => this.act("rehearse", { day }).then(() => this.transport.play()));
  }

  whatIf(id) {
    this.afterEdits(() => this.branchSlower(id));
  }

  /** Opens this run beside a branch in which a box is half as fast from the playhead on. */
  async branchSlower(id) {
    const { session, clock, transport, page, playback } = this;
    if (this.branching) return;
    this.branching = true;
    transport.pause();
    const own = Object.values(playback.state.nodes).filter(({ state }) => state.box === id);
    const times = 2 * Math.max(1, ...own.map(({ state }) => state.slower ?? 1));
    const at_us = Math.floor(clock.t_us) + 1;
    const made = await session.act({
      action: "slow",
      args: { node: id, times },
      at_us,
      branch: true,
    });
    this.branching = false;
    if (made.ok) location.assign(`${page.runUrl}${session.run}/beside/${made.run}/#box=${id}`);
    else this.editor.emit("refused", made.text);
  }
}
