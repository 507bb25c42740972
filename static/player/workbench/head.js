// The head of the workbench: the lab's title, the state of the run, and the buttons.
import { el, icon, setAttribute, setText } from "../dom.js";
import { Verdict } from "../widgets/verdict.js";
import { Health } from "./health.js";

export class Head {
  /** `on`: what each button does. `subjects`: the menu of free play, if the lab has one. */
  constructor({ lab, page, session, runs }, on, subjects) {
    Object.assign(this, { lab, page, session, runs });
    this.verdict = new Verdict(lab);
    this.chips = {
      status: chip("status"),
      health: chip("health"),
      rules: chip("rules"),
      scenario: chip("scenario"),
      seed: chip("seed"),
    };
    this.health = new Health(this.chips.health);
    const dialog = { type: "button", "aria-haspopup": "dialog" };
    this.buttons = {
      share: iconButton("share", "Share this moment", on.share),
      seeds: iconButton("seeds", "Run again with other seeds", on.seeds),
      help: iconButton("help", "Shortcuts and help", on.help),
      whole: iconButton("whole", "Fill the window", on.whole),
      setup: el(
        "button",
        { ...dialog, class: "set-up", "aria-label": "Set up a new run", onclick: on.setup },
        icon("setup"),
        el("span", {}, "Set up"),
      ),
      act: el("button", { ...dialog, class: "primary fault", onclick: on.act }, "Controls"),
    };
    this.element = el(
      "div",
      { class: "head" },
      on.figure && backButton(on.figure),
      el("b", { class: "title" }, lab.title),
      subjects,
      el("div", { class: "run-chips" }, ...Object.values(this.chips)),
      ...Object.values(this.buttons),
    );
    if (page.challenge) this.buttons.setup.remove(); // a quiz has decided the set-up of every run
  }

  /** When the player shows another run. */
  showRun() {
    const { lab, session, runs } = this;
    const { settings } = runs;
    // "One server" must not stand over three
    const isChanged = Object.entries(runs.scenario.parameters ?? {}).some(
      ([name, value]) => typeof value === "number" && settings[name] !== value,
    );
    setText(this.chips.scenario, isChanged ? "Custom set-up" : runs.scenario.title);
    setText(this.chips.seed, `seed ${session.seed ?? session.place.request.seed}`);
    this.shownOff = null;
    const off = lab.switches.filter(({ name }) => settings[name] === false);
    this.showRules(off, "Turned off at the start");
  }

  /** Each frame. */
  update(moment) {
    this.updateButtons();
    if (!moment.state) return;
    this.updateStatus(moment);
    if (this.lab.topology.off) this.updateRules(moment.state);
    else this.followSwitches(moment);
    this.health.update(moment);
  }

  updateButtons() {
    const { recorded, host, takesCommands } = this.session;
    const { share, seeds, setup, act } = this.buttons;
    share.toggleAttribute("hidden", recorded);
    seeds.toggleAttribute("hidden", recorded);
    setup.toggleAttribute("hidden", recorded && host !== "wall_clock");
    act.toggleAttribute("hidden", recorded && !takesCommands);
  }

  updateStatus(moment) {
    const verdict = this.verdict.at(moment, moment.alarm || "");
    // The picture of free play can show an outage before any request has ended in failure.
    const isAlarmed = moment.alarm && verdict.kind !== "violated";
    const { kind, text } = isAlarmed ? { kind: "failing", text: moment.alarm } : verdict;
    setText(this.chips.status, text);
    setAttribute(this.chips.status, "data-kind", kind);
    this.chips.status.classList.toggle("ok", kind === "ok" || kind === "recovered");
    this.chips.status.classList.toggle("bad", kind === "failing" || kind === "violated");
  }

  /** Where rules change during a run, the nodes that run say which are off. */
  updateRules({ nodes }) {
    const { topology, switches } = this.lab;
    const telling = Object.values(nodes).filter(
      ({ status, state }) => status === "up" && state[topology.off],
    );
    const names = telling.flatMap(({ state }) => state[topology.off]);
    if (!telling.length || names.join() === this.shownOff) return;
    this.shownOff = names.join();
    const off = switches.filter(({ name }) => names.includes(name));
    this.showRules(off, "Turned off");
  }

  /** Where the nodes do not say it, the latest command that names a switch does. */
  followSwitches({ marks, marksKey, settings, t_us }) {
    if (this.switched?.marksKey !== marksKey)
      this.switched = { marksKey, commands: marks().filter(({ args }) => args?.state) };
    const sent = this.switched.commands.filter((command) => command.t_us <= t_us);
    const off = this.lab.switches.filter(({ name }) => {
      const last = sent.findLast(({ args }) => Object.values(args).includes(name));
      return last ? last.args.state === "off" : settings[name] === false;
    });
    const names = off.map(({ name }) => name).join();
    if (names !== this.shownOff)
      this.showRules(off, sent.length ? "Turned off" : "Turned off at the start");
    this.shownOff = names;
  }

  showRules(switches, when) {
    const off = switches.map(({ title }) => title);
    setText(
      this.chips.rules,
      off.length > 1 ? `${off.length} features off` : off.map((title) => `Off: ${title}`).join(),
    );
    this.chips.rules.title = off.length ? `${when}: ${off.join(", ")}` : "";
  }
}

function chip(kind) {
  return el("span", { class: `chip ${kind}` });
}

function iconButton(name, label, onclick) {
  return el(
    "button",
    { type: "button", class: "icon bare", "aria-label": label, title: label, onclick },
    icon(name),
  );
}

/** A phone shows only its first word, which leaves room for the run's status. */
function backButton(onclick) {
  const attributes = { type: "button", class: "back", "aria-label": "Back to the figure", onclick };
  return el("button", attributes, el("span", {}, "Back", el("span", {}, " to the figure")));
}
