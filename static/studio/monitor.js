// @ts-check
// Shows a run on a board: the readings of its components, its customers, and requests on the wires.
import { Way } from "../player/cluster/way.js";
import { flowsAt, outcomesAt } from "../player/series.js";
import { SymptomWatch } from "./description.js";
import { boxIdOf, readingsOf } from "./readings.js";
import { Traffic } from "./traffic.js";

const STEP_US = 500_000; // nodes publish their rates so often
const SPAN_US = 1_000_000;
const REST_MS = 200; // between two readings while the run plays: nobody reads faster

export class Monitor {
  /** @param {any} lab @param {any} board */
  constructor(lab, board) {
    this.board = board;
    this.way = new Way(lab);
    this.way.place({ places: new Map() });
    this.traffic = new Traffic(lab, board.viewport.scene);
    board.viewport.world.append(this.traffic.element);
    this.watch = new SymptomWatch();
    /** @type {any} */
    this.shown = { now_ms: -REST_MS };
  }

  /** Returns whether the board has new readings. @param {any} view the player's moment */
  draw(view) {
    const isDue = !view.playing || view.jumped || view.now_ms - this.shown.now_ms >= REST_MS;
    const isNew = isDue && this.measure(view);
    this.traffic.draw(view);
    return isNew;
  }

  /** @param {any} view */
  measure(view) {
    const { state, store, t_us, now_ms } = view;
    const { board, shown } = this;
    const [at_us, passed] = [t_us - (t_us % STEP_US), this.way.draw(view)];
    if (state.nodes === shown.nodes && at_us === shown.at_us && passed === shown.passed)
      return false;
    if (at_us < shown.at_us) this.watch = new SymptomWatch();
    this.shown = { nodes: state.nodes, at_us, passed, now_ms };
    const [flows, ended] = [flowsAt(store, at_us, SPAN_US), outcomesAt(store, at_us, SPAN_US)];
    board.measure(
      readingsOf(board.editor.palette, state.nodes, flows, ended),
      passed && new Set([...passed].map(boxIdOf)),
    );
    return true;
  }

  /** Tells a screen reader about trouble that lasts, and about its end. */
  announce() {
    const { editor, readings } = this.board;
    const news = this.watch.observe(editor.design, readings, this.shown.at_us);
    if (news) editor.emit("said", news);
  }

  close() {
    this.traffic.element.remove();
    this.board.measure(null);
  }
}
