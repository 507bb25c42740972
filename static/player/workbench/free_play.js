// The picture of `Lab.free_play`, which takes the cluster's place in the runs that it can draw.

import { button, el, setAttribute, setText } from "../dom.js";
import { Exhibit } from "../figure/exhibit.js";
import { explainFailure, loadPicture } from "../figure/picture.js";
import { viewOf } from "../figure/view.js";
import { find } from "../page/registry.js";

const CAUGHT_FROM = 0.3; // of a message's way, where it is clear of its sender

export class FreePlay extends Exhibit {
  constructor({ lab, runs, viewer, transport }, addresses, acting) {
    const figure = lab.free_play;
    super(lab, figure, lab.scenarios.find(({ name }) => name === figure.scenario).speed);
    Object.assign(this, { runs, viewer, transport, acting });
    this.isWanted = true;
    this.isCatching = false;
    this.hint = el("p", { class: "figure-hint" }, figure.task);
    this.element = el("div", { class: "free-play" }, this.hint, this.stage, this.controls.element);
    this.switcher = button("", () => this.switchPicture(), "link switch-picture");
    const canDrop = lab.actions.some(({ name }) => name === "drop_message");
    this.buttons = canDrop ? [button("Drop a message", () => this.beginCatching())] : [];
    this.load(addresses);
  }

  send(move) {
    return this.acting.makeMove(move);
  }

  async load(addresses) {
    try {
      await loadPicture(this.figure, addresses);
      this.isLoaded = true;
    } catch (error) {
      this.isWanted = false;
      this.viewer.tell(explainFailure(this.figure, error), "refused");
    }
    this.viewer.invalidate();
  }

  get fitsRun() {
    const { settings } = this.runs;
    return Object.entries(this.figure.parameters).every(
      ([name, value]) => settings[name] === value,
    );
  }

  get isShown() {
    return this.fitsRun && this.isWanted;
  }

  switchPicture() {
    this.isWanted = !this.isWanted;
    this.viewer.cut();
  }

  /** A message is too quick for a finger, so the run plays up to the next one and pauses there. */
  beginCatching() {
    this.isWanted = this.isCatching = true;
    this.transport.play();
  }

  catchMessage({ state, t_us }) {
    const isClear = (message) => {
      const part = (t_us - message.t_us) / (message.arrives_us - message.t_us);
      return part >= CAUGHT_FROM && !["lost", "cut"].includes(message.fate);
    };
    if (!state.flight.some(isClear)) return;
    this.isCatching = false;
    this.transport.pause();
    this.viewer.tell("Paused. Press a circled message to drop it.", "pending");
  }

  /** Returns whether it is shown. The narrator's `notice` is repeated beside the buttons. */
  draw(moment, notice) {
    const answer = ["pending", "refused"].includes(notice?.kind) && notice.text;
    setText(this.hint, answer || this.figure.task);
    this.hint.classList.toggle("answering", Boolean(answer));
    const { fitsRun, isWanted, isShown } = this;
    setAttribute(this.element, "hidden", !isShown && "");
    setAttribute(this.switcher, "hidden", !fitsRun && "");
    setText(this.switcher, isWanted ? "Show the network diagram" : "Show the picture");
    if (!isShown) return false;
    // Until a new run has arrived, the moment still has the state of the one before.
    const isCurrent = moment.state && moment.store.at(moment.t_us);
    if (!isCurrent || !this.isLoaded || !this.width) return true;
    // At time 0, the nodes have yet to publish their state.
    if (Object.values(moment.state.nodes).some(({ state }) => !Object.keys(state).length))
      return true;
    if (this.isCatching) this.catchMessage(moment);
    this.update(moment);
    this.alarm = find(this.figure.module).findAlarm?.(viewOf(moment, this.figure));
    for (const { control, element } of this.controls.widgets) {
      const [option] = control.options;
      const obstacle = option.action && this.acting.findObstacle(option);
      if (element) setAttribute(element, "aria-disabled", obstacle ? "true" : false);
    }
    return true;
  }
}
