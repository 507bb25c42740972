// The consoles of a real lab. What they show is part of the recording, and is only ever set as text.
import { button, el, setText } from "../dom.js";
import { CommandLine } from "./command_line.js";
import { EventList, Scrollback } from "./event_list.js";

const NOTES = ["typed", "printed", "detached", "answered"];
const HINTS = {
  idle: "Tab completes, and Shift+Enter adds a line.",
  statement: "End with a semicolon. Tab completes.",
  running: "Running… Ctrl-C interrupts it.",
  reading: "An empty line ends this part, and Ctrl-C cancels.",
  detached: "You can type on. Ctrl-C stops the newest.",
};

const BLOCKS = {
  text: ({ text, tone, wraps = true }) =>
    el("pre", { class: wraps ? tone : `${tone} columns`, tabindex: !wraps && 0 }, text),
  table: ({ columns, rows }) =>
    el(
      "table",
      {},
      el("tr", {}, ...columns.map((name) => el("th", { scope: "col" }, name))),
      ...rows.map((row) =>
        el("tr", {}, ...row.map((cell) => el("td", { class: cell === null && "null" }, cell))),
      ),
    ),
  plan: ({ steps }) => el("ol", { class: "plan" }, ...steps.map(planStep)),
};

function planStep({ depth, label, detail, share }) {
  const step = el("li", {}, el("b", {}, depth ? `→ ${label}` : label), el("span", {}, detail));
  step.style.setProperty("--depth", Number(depth));
  step.style.setProperty("--share", `${Math.round(100 * share)}%`);
  return step;
}

export function consolesPanel(parts) {
  const { consoles } = parts.lab.real;
  const all = consoles.map((spec) => new Console(spec, parts, choose));
  const titles = all.map((one) => button(one.spec.title, () => choose(one)));
  let current = null;
  let wasLive = false;

  /** The current console receives a guide's commands, and is the only one that a phone shows. */
  function choose(chosen) {
    if (chosen === current) return;
    current = chosen;
    for (const [i, one] of all.entries()) {
      one.element.classList.toggle("current", one === chosen);
      titles[i].setAttribute("aria-pressed", String(one === chosen));
    }
    chosen.scrollToEnd();
  }

  function offer(line) {
    const owners = all.filter(({ lines, spec }) =>
      lines.some((own) => [own, own + spec.terminator].includes(line)),
    );
    if (owners.length === 1) choose(owners[0]);
    current.offer(line);
  }

  /** A recording leaves its last console chosen, but the reader's own run begins at the first. */
  function update(view) {
    const isLive = parts.runs.isReady || parts.runs.isStarting;
    if (isLive && !wasLive) choose(all[0]);
    wasLive = isLive;
    return all.map((one) => one.update(view));
  }

  choose(all[0]);
  return {
    element: el(
      "div",
      { class: "console-panel" },
      all.length > 1 && el("div", { class: "console-titles" }, ...titles),
      el("div", { class: "consoles" }, ...all.map(({ element }) => element)),
    ),
    update,
    offer,
    pointAt: (id) => current.pointAt(id),
  };
}

class Console {
  constructor(spec, { lab, figure, viewer, runs, commands }, choose) {
    Object.assign(this, { spec, lab, viewer, runs, commands, choose });
    const isOwn = ({ kind, name, fields }) =>
      kind === "note" && NOTES.includes(name) && fields.console === spec.name;
    this.notes = new EventList(isOwn);
    this.output = new Scrollback(
      { class: "console-output", role: "log", "aria-label": `Output of ${spec.title}` },
      (note) => this.rowOf(note),
    );
    this.server = el("select", { "aria-label": `Server of ${spec.title}` });
    this.line = new CommandLine(spec.completions, () => this.listHistory(), spec.terminator);
    this.input = this.line.input;
    this.input.setAttribute("aria-label", `Command for ${spec.title}`);
    this.hint = el("span");
    for (const literal of [this.output.element, this.server, this.input, this.line.suggestions])
      literal.translate = false;
    this.jobs = el("ul", { class: "console-jobs", "aria-label": "Commands that keep running" });
    this.run = el("button", { type: "submit" }, "Run");
    this.stop = button("Interrupt", () => this.act("interrupt", {}));
    const { examples = [] } = figure.show;
    this.lines = Array.isArray(examples) ? examples : (examples[spec.name] ?? []);
    const chip = (kind) => (line) => button(line, () => this.offer(line), kind);
    const chips = [...this.lines.map(chip("of-figure")), ...spec.examples.map(chip(""))];
    this.more = button("Examples", () => this.showExamples(this.more.ariaExpanded !== "true"));
    const hint = el("p", { class: "console-hint" }, this.line.suggestions, this.hint);
    const form = el("form", { onsubmit: (event) => this.submit(event) });
    form.append(this.server, this.input, this.run, this.stop);
    this.element = el(
      "div",
      { class: "console", "data-console": spec.name, onkeydown: (event) => this.key(event) },
      this.output.element,
      this.jobs,
      form,
      el("div", { class: "console-foot" }, hint, this.more),
      el(
        "div",
        { class: "console-examples", translate: "no", role: "group", "aria-label": "Examples" },
        ...chips,
      ),
    );
    this.element.addEventListener("focusin", () => choose(this));
    this.showExamples(false);
  }

  /** Only a compact view folds them away. */
  showExamples(isShown) {
    this.element.classList.toggle("with-examples", isShown);
    this.more.setAttribute("aria-expanded", String(isShown));
  }

  scrollToEnd() {
    const { element } = this.output;
    element.scrollTop = element.scrollHeight;
  }

  rowOf(note) {
    const { name, node, fields } = note;
    if (name === "printed") return this.withSource(note, BLOCKS[fields.block.type](fields.block));
    if (name === "detached" || fields.reading) return el("span", { hidden: true });
    if (name === "answered") {
      // the time of a command such as \page would be mistaken for that of the query it shows
      const typed = this.shown.find((one) => one.fields.job === fields.job);
      const took = typed?.fields.line?.startsWith("\\") ? "" : `${Math.round(fields.ms)} ms`;
      return el("p", { class: "took" }, took);
    }
    const prompt = el("span", { class: "prompt" }, this.spec.prompt.replace("{node}", node));
    return el("pre", { class: "typed" }, prompt, " ", fields.line);
  }

  /** Names the command that printed this, if another one has come in between. */
  withSource(note, block) {
    const { job } = note.fields;
    if (this.shown[this.shown.lastIndexOf(note) - 1]?.fields.job === job) return block;
    const typed = this.shown.find(({ fields }) => fields.job === job);
    return el("div", {}, el("p", { class: "source" }, `From ${typed.fields.line}`), block);
  }

  listHistory() {
    const lines = (this.shown ?? []).map(({ fields }) => fields.line).filter(Boolean);
    return lines.filter((line, i) => line !== lines[i + 1]);
  }

  update({ store, state, known_us }) {
    const notes = this.notes.upTo(store, known_us);
    const { isReady, isStarting } = this.runs;
    if (notes !== this.shown || isReady !== this.isLive) {
      Object.assign(this, { shown: notes, isLive: isReady });
      this.input.disabled = this.run.disabled = !isReady;
      // A screen reader would present a recording's commands as the reader's own.
      this.output.element.ariaLive = isReady ? "polite" : "off";
      this.showActivity(isReady ? notes : []);
      this.output.show(notes);
      if (!isReady && !isStarting && notes.length) this.choose(this);
    }
    const whyNot = isStarting ? "Not ready yet" : "You can only watch";
    const hint = isReady ? "Type a command" : whyNot;
    if (this.input.placeholder !== hint) this.input.placeholder = hint;
    this.showServers(state);
  }

  showActivity(notes) {
    const running = new Map(); // by job
    for (const { name, fields } of notes)
      if (name === "typed") running.set(fields.job, { ...fields });
      else if (name === "detached") running.get(fields.job).isDetached = true;
      else if (name === "answered") running.delete(fields.job);
    const detached = [...running.values()].filter(({ isDetached }) => isDetached);
    const latest = notes.findLast(({ name }) => name === "typed")?.fields.job;
    if (running.size > detached.length) this.activity = "running";
    else if (notes.findLast(({ fields }) => fields.job === latest)?.fields.reading)
      this.activity = "reading";
    else this.activity = detached.length ? "detached" : "idle";
    this.stop.hidden = this.activity === "idle" || this.activity === "detached";
    const hint = this.activity === "idle" && this.spec.terminator ? "statement" : this.activity;
    setText(this.hint, this.isLive ? HINTS[hint] : "");
    this.showJobs(detached);
  }

  showJobs(jobs) {
    const key = jobs.map(({ job }) => job).join();
    if (key === this.jobsKey) return;
    this.jobsKey = key;
    const rows = jobs.map(({ job, line }) => {
      const stop = button("Stop", () => this.act("interrupt", { job }));
      stop.setAttribute("aria-label", `Stop ${line}`);
      return el("li", {}, el("b", {}, "Running"), el("span", { translate: "no" }, line), stop);
    });
    const { element } = this.output;
    const below = element.scrollHeight - element.scrollTop - element.clientHeight;
    this.jobs.replaceChildren(...rows);
    element.scrollTop = element.scrollHeight - element.clientHeight - below;
  }

  showServers({ nodes, links }) {
    const servers = Object.values(nodes).filter(({ kind }) => kind === "server");
    const offered = servers.filter(({ id }) => this.spec.nodes.includes(id) || !this.spec.nodes[0]);
    if (!this.server.options.length)
      this.server.append(...offered.map(({ id }) => el("option", { value: id })));
    this.server.hidden = offered.length < 2;
    for (const [i, { id, status, state }] of offered.entries()) {
      const cuts = links.filter(([src, , how]) => src === id && how.cut).length;
      const isolated = cuts && cuts === servers.length - 1 && "cut off";
      const words = (status !== "up" && status) || isolated || state.role;
      setText(this.server.options[i], words ? `${id} (${words})` : id);
    }
  }

  pointAt(id) {
    if ([...this.server.options].some(({ value }) => value === id)) this.server.value = id;
  }

  offer(line) {
    this.showExamples(false);
    this.line.value = line;
    this.input.focus({ preventScroll: true });
  }

  async submit(event) {
    event.preventDefault();
    const line = this.line.value.trim();
    if (!line && this.activity !== "reading" && this.activity !== "running") return;
    // A large paste would not fit into a frame of the socket, so the server could not refuse it.
    const { line_max } = this.lab.real;
    if (line.length > line_max) {
      const words = `A command has at most ${line_max} characters, and this one has ${line.length}.`;
      this.viewer.tell(words, "refused");
      return;
    }
    this.line.value = "";
    this.scrollToEnd();
    const args = { node: this.server.value, line: line || "\n" };
    if (!(await this.act("console", args))) this.line.value ||= line;
  }

  act(name, args) {
    this.viewer.engage();
    const action = this.lab.actions.find((one) => one.name === name);
    return this.commands.act(action, { console: this.spec.name, ...args });
  }

  /** Ctrl-C interrupts a command or clears the input, unless there is something to copy. */
  key(event) {
    const { input } = this;
    const copies = input.selectionStart !== input.selectionEnd || String(getSelection());
    if (!event.ctrlKey || event.key !== "c" || copies) return;
    if (this.activity === "idle") this.line.value = "";
    else this.act("interrupt", {});
  }
}
