// Turns a button or a key into a command, and asks for missing arguments in the popover.

import { button, el } from "../dom.js";
import { look } from "../text/roles.js";
import { actionForm, argsFrom, complete, fits } from "../widgets/actions.js";
import { findObstacle } from "./obstacles.js";

export class Acting {
  /** `parts`: those of the run, with `popover`, `dialogs` and `start(request)` for a new run. */
  constructor(parts) {
    Object.assign(this, parts);
  }

  findObstacle(control) {
    const { state, t_us } = this.playback;
    const listCommands = () =>
      this.session.marks().filter((mark) => mark.action && mark.t_us <= t_us);
    return (
      state &&
      findObstacle(this.lab, control, { settings: this.runs.settings, state, listCommands })
    );
  }

  /** The reason, with the way to a run in which the control works. A quiz allows no other run. */
  explain({ reason, scenario }) {
    const start = () =>
      this.start({ scenario: scenario.name, seed: scenario.seed, parameters: {} });
    const way =
      scenario && !this.page.challenge && button(`Switch to “${scenario.title}”`, start, "link");
    return el("p", { class: "hint" }, `${reason} `, way || null);
  }

  /** If the control would do nothing, says why and returns true. */
  refuse(control, title) {
    const obstacle = this.findObstacle(control);
    if (obstacle?.scenario) this.dialogs.open(title, this.explain(obstacle), "form");
    else if (obstacle && this.popover.isOpen) this.popover.say(obstacle.reason, "pending");
    else if (obstacle) this.viewer.tell(obstacle.reason, "pending");
    this.refused = obstacle && control;
    return Boolean(obstacle);
  }

  /** Each frame: a reason goes away once it is no longer true. */
  withdrawRefusal() {
    if (!this.refused || this.findObstacle(this.refused)) return;
    this.refused = null;
    this.viewer.hush();
  }

  /** Resolves to whether the command was accepted. */
  async takeStep(step) {
    const take = () => !this.refuse(step, step.title) && this.commands.step(step);
    return this.session.queued ? take() : this.commands.whenIdle(take);
  }

  /** From the picture of free play, which plays on to show the result. */
  async makeMove({ action, args }) {
    const { title } = this.lab.actions.find(({ name }) => name === action);
    if (this.refuse({ action, args }, title)) return;
    await this.send(action, args);
    this.playOn();
  }

  /** For a setting that no command can change. */
  restartWith(parameters) {
    this.runs.startWith(parameters);
    this.viewer.tell("The run has started again with this setting.");
  }

  playOn() {
    if (!this.clock.playing && !this.viewer.reduced) this.transport.play();
  }

  /** From a button in the popover, where the answer appears too. */
  choose(action, args) {
    if (this.refuse({ action: action.name, args }, action.title)) return undefined;
    if (!complete(action, args)) return this.ask(action, args);
    return this.commands.act(action, args, (text, kind) => this.popover.say(text, kind));
  }

  carryOut(action, args) {
    if (this.refuse({ action: action.name, args }, action.title)) return undefined;
    return complete(action, args) ? this.commands.act(action, args) : this.ask(action, args);
  }

  /** Resolves once the run can take the next command. */
  send(name, args) {
    return this.commands.enqueue(name, args);
  }

  ask(action, args) {
    const { state } = this.playback;
    const send = (filled) => this.choose(action, filled);
    const message = state?.flight.find(({ seq }) => seq === args.message);
    const target = message
      ? `${message.body[0]} from ${message.src} to ${message.dst}`
      : Object.values(args).flat().join(" – ");
    this.dialogs.open(
      target ? `${action.title}: ${target}` : action.title,
      [el("p", { class: "hint" }, action.help), actionForm(this.lab, state, action, args, send)],
      "form",
    );
  }

  /** From a key: acts on what is selected, or asks if the selection does not fit. */
  byKey(action, thing) {
    const { state } = this.playback;
    if (!state) return undefined;
    if (this.session.whyNot) return this.viewer.tell(this.session.whyNot, "refused");
    const node = thing?.type === "node" && state.nodes[thing.id];
    if (node && ["node", "nodes"].includes(action.target) && !fits(action, node))
      return this.viewer.tell(
        `“${action.title}” is not possible while ${thing.id} is ` +
          `${look(node, this.lab.topology).word || "up"}.`,
        "refused",
      );
    return this.carryOut(action, (thing && argsFrom(action, state, thing)) ?? {});
  }
}
