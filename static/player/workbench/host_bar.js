// The line above the cluster of a run that is not simulated: by which clock it runs, whether it is
// still being recorded, and the process of each node at the playhead.
import { el, setText } from "../dom.js";

const PAST_US = 2_000_000; // a playhead that is further behind is offered the way to the present
const CLOCKS = { processes: "virtual time", wall_clock: "wall-clock time" };

export class HostBar {
  constructor({ page, session, clock, playback, viewer, transport }, notices) {
    Object.assign(this, { page, session, clock, playback, viewer, notices });
    this.title = el("b");
    this.words = el("span", { "aria-live": "polite", "aria-atomic": "true" });
    this.present = button("Go to the present", () => transport.goToPresent());
    this.stop = button("End the run", () => this.end());
    this.processes = el("ul", { "aria-label": "Processes", tabindex: 0 });
    const line = el("p", {}, this.title, this.words, this.present, this.stop);
    this.element = el("div", { class: "host-bar" }, line, this.processes);
  }

  /** Each frame. */
  update() {
    const { session, clock } = this;
    if (session.host === "simulator") return void this.element.remove();
    if (!this.element.parentNode) this.notices.prepend(this.element);
    setText(this.title, `Real processes, ${CLOCKS[session.host]}`);
    setText(this.words, this.describe());
    show(this.stop, session.takesCommands);
    show(this.present, session.takesCommands && session.store.until_us - clock.t_us > PAST_US);
    this.showProcesses();
  }

  describe() {
    const { session, playback } = this;
    if (session.ending) return session.ending;
    if (!session.store.until_us) return "Waiting for a free machine…";
    if (session.takesCommands) return "The run continues while you pause. Your actions happen now.";
    if (session.recorded) return "The run is being recorded.";
    const replayed = playback.chunk && !playback.chunk.keyframe.processes;
    return replayed
      ? "The simulator computed this part again, with the same events."
      : "The pids change when the site restarts these processes.";
  }

  /** A chunk's keyframe lists [t_us, node, pid, signal], from its start to its end. */
  showProcesses() {
    const { playback, clock } = this;
    const rows = (playback.chunk?.keyframe.processes ?? []).filter(([t_us]) => t_us <= clock.t_us);
    const newest = [...new Map(rows.map(([, ...row]) => [row[0], row])).values()];
    if (this.shown === String(newest)) return;
    this.shown = String(newest);
    show(this.processes, newest.length > 0);
    this.processes.replaceChildren(...newest.map(processItem));
  }

  end() {
    const { session, page } = this;
    session.place
      .send(`${page.runUrl}${session.run}/end/`)
      .catch((error) => this.viewer.tell(error.message, "refused"));
  }
}

function processItem([node, pid, signal]) {
  const words = pid ? ` pid ${pid} ${signal}` : " no process";
  return el("li", { "data-signal": signal }, el("b", {}, node), words.trimEnd());
}

function button(words, onclick) {
  return el("button", { type: "button", class: "link", onclick }, words);
}

function show(element, shown) {
  element.toggleAttribute("hidden", !shown);
}
