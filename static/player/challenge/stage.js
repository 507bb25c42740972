// The middle of a challenge's figure: its picture, and a tab for each panel that it needs.
import { el } from "../dom.js";
import { onThemeChange } from "../page/reader_settings.js";
import { Narrator } from "../workbench/narrator.js";
import { makeRunTools } from "../workbench/run_tools.js";
import { Tabs } from "../workbench/tabs.js";

export class ChallengeStage {
  /** `view` lends its picture, and takes the commands and the clicks on nodes. */
  constructor(view, host, parts, signal) {
    const { lab, figure, viewer } = parts;
    const specs = [
      { panel: figure.picture ? "picture" : "cluster", title: "System" },
      ...figure.challenge.panels.flatMap(
        (name) => lab.panels.find(({ title }) => title === name) ?? [],
      ),
    ];
    this.marked = { selected: null, request: null, pointed: null, thing: null, proof: null };
    const mark = (changes) => {
      Object.assign(this.marked, changes);
      viewer.invalidate();
    };
    this.tools = {
      ...makeRunTools(parts),
      select: (event) => mark({ selected: event?.seq ?? null }),
      follow: (request) => mark({ request }),
      point: (pointed) => mark({ pointed }),
      prove: (proof) => mark({ proof }),
      open() {}, // only the workbench has an inspector
      act: ({ name }, args) => view.send({ action: name, args }),
      chooseNode: (id) => view.chooseNode(id),
      description: view.description,
      onPlayed: (listener) => viewer.on("played", listener, signal),
    };
    this.tabs = new Tabs(specs, () => viewer.invalidate());
    this.tabs.bar.hidden = specs.length === 1;
    this.element = el("div", { class: "challenge-stage" }, ...this.tabs.elements);
    if (!figure.picture) {
      this.addNarrator(parts, signal);
      this.element.append(view.description.element);
    }
    const picture = { element: view.stage, update: (moment) => view.drawExhibit(moment) };
    for (const [index, spec] of specs.entries())
      if (spec.panel === "picture") this.tabs.fill(index, picture);
      else this.loadPanel(index, spec, host.panelAddresses[spec.panel]);
    const size = new ResizeObserver(() => {
      this.tabs.measure();
      viewer.invalidate();
    });
    size.observe(this.element);
    signal.addEventListener("abort", () => size.disconnect());
    onThemeChange(signal, () => {
      this.tabs.recolour();
      viewer.invalidate();
    });
  }

  /** A picture shows what a command did, but the cluster needs a sentence for it. */
  addNarrator({ lab, viewer }, signal) {
    this.narrator = new Narrator(lab);
    this.element.append(this.narrator.element);
    viewer.on("passed", (passed) => viewer.engaged && this.narrator.passed(...passed), signal);
    signal.addEventListener("abort", () => this.narrator.close());
  }

  async loadPanel(index, spec, address) {
    try {
      const { createPanel } = await import(address);
      this.tabs.fill(index, createPanel(spec, this.tools));
    } catch (error) {
      this.tabs.fail(index);
      throw error;
    }
  }

  update(moment) {
    this.tabs.update({ ...moment, ...this.marked });
    this.narrator?.update(moment);
  }
}
