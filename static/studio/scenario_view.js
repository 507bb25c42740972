// @ts-check
// The player's view in which a calm board plays one scenario from its start to its result. It has
// no controls: it draws on the board, and reports to the board's `stage`.
import { add } from "../player/page/registry.js";
import { Monitor } from "./monitor.js";

const ORDINARY_SPEED = 2;
const DRAIN_SPEED = 5; // after the scenario, while its last requests and jobs end

class ScenarioView {
  /** @param {any} host @param {any} parts of run/assemble.js @param {AbortSignal} signal */
  constructor(host, { lab, clock }, signal) {
    this.board = host.closest("studio-board").board;
    this.clock = clock;
    this.monitor = new Monitor(lab, this.board);
    this.isDrawn = false;
    host.replaceChildren();
    clock.play();
    signal.addEventListener("abort", () => this.monitor.close());
  }

  /** @param {any} moment */
  draw(moment) {
    const { stage } = this.board;
    const { seconds, name } = stage.scenario;
    const share = moment.t_us / (seconds * 1e6);
    this.clock.speed = share > 1 ? DRAIN_SPEED : name === "ordinary" ? ORDINARY_SPEED : 1;
    stage.showProgress(share, describeObstacle(moment.status));
    this.isDrawn = Boolean(moment.state);
    if (moment.state && this.monitor.draw(moment)) {
      this.monitor.announce();
      stage.showReadings(this.board.readings);
    }
    if (moment.ended) stage.finish();
    return false;
  }

  key() {}
}

/** The player's own words for being offline speak of controls that are not here. @param {any} status */
function describeObstacle(status) {
  const text = status?.banner?.text ?? status?.line;
  return text?.startsWith("You are offline")
    ? "You are offline. It goes on when you are back."
    : text;
}

add("scenario", ScenarioView);
