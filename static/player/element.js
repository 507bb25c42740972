// <lab-run>: one live lab. The element builds the parts of a run (run/assemble.js), puts a view on
// them, and drives the frames. Each frame moves the clock, computes the state at the playhead, lets
// the view draw it, and requests the chunks that will be needed soon.
//
// A view is a class in the registry. It is built from the element, the parts and an abort signal, and
// has `picture` (an element), `isDrawn`, `draw(moment)`, `key(event)` and `cameFrom(link)`.
import { declareNodeNames, el } from "./dom.js";
import { explainFailure, loadPicture } from "./figure/picture.js";
import { ask } from "./page/api.js";
import { Frames } from "./page/frames.js";
import { parseMoment, parseParameters } from "./page/lesson_links.js";
import { jsonPart } from "./page/page_data.js";
import { onMotionChange } from "./page/reader_settings.js";
import { find, whenAdded } from "./page/registry.js";
import { assemble } from "./run/assemble.js";

export class LabRun extends HTMLElement {
  nodeIds = new Set(); // also of nodes that have gone, because lists of events still name them

  connectedCallback() {
    if (this.attached || !this.isConnected) return;
    // A picture's async module can define this element before the parser has read its children.
    if (document.readyState === "loading" && !this.nextSibling) {
      document.addEventListener("readystatechange", () => this.connectedCallback(), { once: true });
      return;
    }
    this.attached = new AbortController();
    // Read once, because the view replaces these children and the element may be moved.
    // Of several players of one lab on a page, only the first has the lab's description.
    this.lab ??=
      jsonPart(this, "lab") ??
      document.querySelector(`lab-run[data-lab="${this.dataset.lab}"]`).lab;
    this.lab.subjects ??= jsonPart(this, "subjects");
    this.poster ??= jsonPart(this, "poster");
    this.opening ??= jsonPart(this, "opening");
    this.figure ??= jsonPart(this, "figure");
    this.panelAddresses ??= jsonPart(this, "panels");
    if (this.dataset.letter) return; // the comparison starts it
    this.assemble();
    this.start(() => this.inLecture || this.runs.begin());
  }

  disconnectedCallback() {
    this.attached?.abort();
    this.shown?.abort();
    this.session?.close();
    this.attached = this.view = null;
  }

  assemble(clock) {
    const { lab, poster, opening, figure, dataset: page } = this;
    this.parts = { ...assemble({ lab, poster, opening, page, figure, clock }), figure };
  }

  // The parts that guides, lectures, the editor and the comparison work with.
  get clock() {
    return this.parts?.clock;
  }

  get viewer() {
    return this.parts?.viewer;
  }

  get session() {
    return this.parts?.session;
  }

  get playback() {
    return this.parts?.playback;
  }

  get runs() {
    return this.parts?.runs;
  }

  get transport() {
    return this.parts?.transport;
  }

  get commands() {
    return this.parts?.commands;
  }

  /** The name of the view that shows the figure. */
  get figureView() {
    return this.lab.real ? "real" : this.figure.challenge ? "challenge" : "figure";
  }

  /** Shows the view, once its modules have run. */
  start(begin) {
    const { signal } = this.attached;
    this.listen(signal);
    const needed = this.dataset.figure
      ? [this.figureView, this.figure.module].filter(Boolean)
      : [this.dataset.view ?? "workbench", this.lab.topology.picture].filter(Boolean);
    if (this.figure?.module) this.loadPicture();
    whenAdded(needed, (View) => {
      if (signal.aborted) return;
      this.showView(View);
      begin();
    });
  }

  async loadPicture() {
    try {
      await loadPicture(this.figure, this.panelAddresses);
    } catch (error) {
      const text = explainFailure(this.figure, error);
      this.replaceChildren(el("div", { class: "fallback", role: "alert" }, el("p", {}, text)));
      reportError(error); // the console shows the file and the line
    }
  }

  showView(View) {
    this.shown?.abort();
    this.shown = new AbortController();
    this.view = new View(this, this.parts, this.shown.signal);
    if (this.hung) this.prepend(this.hung);
    this.viewer.cut();
  }

  /** Puts something of the page's own above the view, such as the step of a guide. */
  hang(element) {
    this.hung = element;
    this.prepend(element);
  }

  /** The same run at the same moment. In a text, the workbench fills the window. */
  async openWorkbench() {
    // A figure's page leaves both out. Without its subjects, the workbench shows the diagram.
    [this.lab.subjects] = await Promise.all([
      this.lab.subjects ?? ask(this.dataset.subjectsUrl),
      import("./workbench/workbench.js"),
    ]);
    this.setUp = JSON.stringify(this.session.place.request.parameters);
    delete this.dataset.figure;
    this.viewer.present_us = null; // the workbench may also go beyond it
    this.viewer.engage();
    this.showView(find("workbench"));
    this.runs.showAddress();
    if (!this.dataset.own) this.view.fillWindow(true);
    this.view.element.focus({ preventScroll: true });
  }

  /** A figure cannot draw every set-up, so it starts over if the workbench has chosen another. */
  openFigure() {
    const { scenario, parameters } = this.session.place.request;
    this.dataset.figure = this.figure.name;
    this.showView(find(this.figureView));
    if (scenario !== this.figure.scenario || JSON.stringify(parameters) !== this.setUp) {
      this.playback.state = null; // or the figure would draw the other run until its own arrives
      this.runs.startOver();
    }
    this.runs.remember();
    this.view.element.focus({ preventScroll: true });
  }

  /** In a comparison, the leader has the frames and the transport of both runs. */
  follow(leader, at_us) {
    this.leader = leader;
    this.parts.transport = leader.transport;
    this.parts.status.waitsForOther = () => leader.waitsFor(this);
    this.start(() => this.runs.begin(at_us));
  }

  /** A lecture says where the player begins, and may give it a `pilot` that sets its clock. */
  get inLecture() {
    return this.closest("[data-lecture]") !== null;
  }

  listen(signal) {
    const { clock, runs, viewer } = this;
    this.frames = new Frames(
      this,
      {
        draw: (now_ms) => this.frame(now_ms),
        beat: () => clock.playing && runs.remember(),
        looked: () => {
          if (!this.frames.visible) runs.remember();
          clock.rest();
        },
      },
      signal,
    );
    viewer.on("invalidate", () => (this.leader ?? this).frames.request(), signal);
    this.addEventListener("pointerdown", () => viewer.engage(), { signal });
    document.addEventListener("keydown", (event) => this.key(event), { signal });
    document.fonts.addEventListener("loadingdone", () => viewer.invalidate(), { signal });
    addEventListener("pagehide", () => runs.remember(), { signal });
    addEventListener("popstate", () => runs.walked(), { signal });
    onMotionChange(signal, (reduced) => {
      viewer.reduced = reduced;
      viewer.invalidate();
    });
  }

  /** Keys go to the lab that has the focus, and on a lab's own page also without it. */
  key(event) {
    const alone = this.dataset.own === "true" || this.inLecture;
    if (!this.contains(event.target) && !(alone && event.target === document.body)) return;
    this.viewer.engage();
    this.view?.key(event);
  }

  frame(now_ms) {
    const { clock } = this;
    if (this.leader) return void this.leader.frames.request();
    if (!this.view) return false;
    if (this.frames.visible && !this.pilot?.steer(now_ms))
      clock.tick(now_ms, this.ready_us ?? clock.t_us);
    return this.show(now_ms) || clock.playing;
  }

  /** How far the run can be played from here; null if this moment is not loaded. */
  get ready_us() {
    return this.session.readyUntil(this.clock.t_us);
  }

  /** Shows the clock's moment and requests what follows. Returns true while something moves. */
  show(now_ms) {
    const { clock, session, ready_us } = this;
    const moves = this.draw(now_ms, ready_us);
    if (!this.pilot?.supplies(now_ms)) session.requests.send(clock.t_us, clock.speed);
    session.letGo(clock.t_us, clock.speed);
    this.commands.look();
    this.parts.waits.look(this.viewer.now);
    this.runs.atTheEnd(now_ms, ready_us);
    return moves;
  }

  draw(now_ms, ready_us) {
    const { clock, session, playback, viewer, runs, frames } = this;
    if (viewer.isReviewing && clock.t_us >= viewer.present_us) this.transport.endReview();
    const { playing, speed, exact } = clock;
    const { horizon_us } = session;
    // After a jump past an outstanding command, the picture waits just before that command.
    const isKnown = clock.t_us < horizon_us;
    const t_us = isKnown ? clock.t_us : Math.max(0, horizon_us - 1);
    const jumped = viewer.jumped || t_us < playback.t_us;
    const state = playback.moveTo(t_us);
    if (state) this.declareNodes(state.nodes);
    viewer.jumped = !frames.mayDraw; // what was not seen moving is not shown moving later
    if (playback.here) viewer.seen_us = Math.max(viewer.seen_us, t_us);
    viewer.now = { state, t_us, now_ms, jumped, seen_us: viewer.seen_us, reduced: viewer.reduced };
    if (!frames.mayDraw) return false; // in a comparison, whose other run is in sight
    const moment = {
      ...viewer.now,
      lab: this.lab,
      playing,
      speed,
      exact,
      ready_us,
      until_us: session.store.until_us,
      until_us_max: session.limits.until_us_max,
      ended: session.finished(t_us),
      store: session.store,
      marks: () => session.marks(),
      marks_us: session.store.marked_us,
      marksKey: `${session.run} ${session.store.version} ${session.revision}`,
      settings: runs.settings,
      awaited: viewer.awaited,
      hidden: runs.isAtOpening ? runs.opening.hides : undefined,
      goal: viewer.goal,
      objective: runs.scenario.objective,
      status: this.parts.status.now(),
      // whether the moment knows of every command, or is about to be replaced
      settled: isKnown && playback.here && !clock.held && (!session.run || session.greeted),
    };
    const moves = this.view.draw(moment);
    const { hasLeftFigure } = this;
    this.classList.toggle("left-figure", hasLeftFigure);
    if (state && !hasLeftFigure) viewer.emit("drawn", moment);
    frames.drawn = this.view.isDrawn;
    return moves;
  }

  /** Whether the workbench shows another scenario, which the figure's guide cannot follow. */
  get hasLeftFigure() {
    const { figure, dataset, runs, lab } = this;
    return (
      Boolean(figure) && !lab.real && !dataset.figure && runs.scenario.name !== figure.scenario
    );
  }

  declareNodes(nodes) {
    const { nodeIds, lab } = this;
    const { size } = nodeIds;
    for (const id in nodes) nodeIds.add(id);
    if (nodeIds.size === size) return;
    const names = [...nodeIds].map((id) => lab.topology.names?.[id] ?? id);
    declareNodeNames(this, names);
  }

  /** On a phone the player can be taller than the screen, and then the picture matters most. */
  comeIntoSight() {
    const seen = this.offsetHeight > innerHeight ? this.view.picture : this;
    seen.scrollIntoView({ block: "nearest", behavior: this.viewer.reduced ? "auto" : "smooth" });
  }

  leaveWhole() {
    this.view.fillWindow?.(false);
  }

  /** Follows a link in the lesson's text, which gives a step, a moment or parameters. */
  drive({ step, moment, parameters, link }) {
    const { lab, viewer, transport, runs } = this;
    viewer.engage();
    this.comeIntoSight();
    this.view.cameFrom(link);
    const declared = lab.steps?.find((one) => one.name === step);
    if (declared) transport.endReview();
    if (declared) this.commands.step(declared);
    // a figure that stands still would not show what the step did
    if (declared && !viewer.reduced && this.dataset.figure) transport.play();
    if (moment) transport.jump(parseMoment(moment) ?? 0);
    if (parameters) runs.startWith(parseParameters(parameters, lab.parameters));
  }
}

customElements.define("lab-run", LabRun);
