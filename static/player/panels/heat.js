// Load over the last seconds: a row for each node, a column for each half second up to the
// playhead; the number stands in its colour.
import { el, setAttribute, setText, setTone } from "../dom.js";
import { fieldAt } from "../series.js";
import { look } from "../text/roles.js";

const STEP_US = 500_000;
const COLUMNS_MAX = 16;
const COLUMN_PX = 44; // has room for a time such as 100.5
const NAME_PX = 116; // the name and the newest value
const SHADES = 20; // so many steps of colour: a cell is touched only when its step changes

/** spec: {roles, fields: [{name, label, unit, min, max}], step_us} */
export function createPanel(spec, player) {
  return new Heat(spec, player);
}

class Heat {
  constructor(spec, player) {
    Object.assign(this, { spec, player, lab: player.lab });
    this.step_us = this.spec.step_us ?? STEP_US;
    this.choice = el("div", { class: "chips-bar", role: "group", "aria-label": "Shown" });
    this.table = el("table", { class: "heat-table" });
    this.said = el("p", { class: "heat-said" });
    this.element = el(
      "div",
      { class: "heat scroll", tabindex: 0, role: "region", "aria-label": this.spec.title },
      this.choice,
      this.said,
      this.table,
    );
    this.chips = this.spec.fields.map((one) =>
      el("button", { type: "button", class: "chip", onclick: () => this.choose(one) }, one.label),
    );
    this.choice.append(...this.chips);
    this.field = this.spec.fields[0];
    this.columns = 8;
    this.shape = "";
    this.shownKey = "";
    this.rows = new Map(); // node id -> {head, cells, now}
    this.heads = [];
  }

  choose(one) {
    this.field = one;
    this.shownKey = "";
    this.player.ask();
  }

  measure() {
    const width = this.element.clientWidth;
    if (!width) return;
    this.columns = Math.max(
      3,
      Math.min(COLUMNS_MAX, Math.floor((width - NAME_PX - 24) / COLUMN_PX)),
    );
  }

  update({ state, t_us, store: chunks }) {
    const nodes = Object.values(state.nodes).filter((node) =>
      this.spec.roles.includes(node.state[this.lab.topology.role]),
    );
    this.rebuildFor(nodes);
    const last_us = Math.floor(t_us / this.step_us) * this.step_us;
    const key = `${last_us} ${chunks.version} ${this.field.name} ${this.shape}`;
    const live = nodes.map((node) =>
      node.status === "down" ? undefined : node.state[this.field.name],
    );
    if (key !== this.shownKey) this.drawPast(nodes, last_us, chunks);
    if (
      key !== this.shownKey ||
      live.some((value, i) => this.rows.get(nodes[i].id).value !== value)
    )
      this.drawNow(nodes, live);
    for (const node of nodes) this.drawHead(node);
    this.shownKey = key;
  }

  rebuildFor(nodes) {
    const now = `${this.columns} ${nodes.map((node) => node.id).join(" ")}`;
    if (now === this.shape) return;
    this.shape = now;
    this.heads = Array.from({ length: this.columns }, () => el("th", { scope: "col" }));
    this.rows = new Map(
      nodes.map(({ id }) => [
        id,
        {
          head: el("th", { scope: "row" }),
          cells: this.heads.map(() => el("td", {})),
          now: el("td", { class: "now" }),
        },
      ]),
    );
    const body = [...this.rows.values()].map((row) =>
      el("tr", {}, row.head, ...row.cells, row.now),
    );
    const caption = el(
      "caption",
      { class: "visually-hidden" },
      `${this.spec.title}: the value at the end of each half second, and now`,
    );
    this.table.replaceChildren(
      caption,
      el(
        "thead",
        {},
        el(
          "tr",
          {},
          el("td", {}, "seconds"),
          ...this.heads,
          el("th", { scope: "col", class: "now" }, "now"),
        ),
      ),
      el("tbody", {}, ...body),
    );
  }

  drawHead(node) {
    const row = this.rows.get(node.id);
    if (row.node === node) return;
    row.node = node;
    const { family, tone, word } = look(node, this.lab.topology);
    if (row.word === `${word} ${tone}`) return;
    row.word = `${word} ${tone}`;
    setTone(row.head, family, tone);
    row.head.replaceChildren(el("b", {}, node.id), el("small", {}, word));
  }

  /** The columns change once in half a second of virtual time, whichever way the playhead came. */
  drawPast(nodes, last_us, chunks) {
    for (const [i, chip] of this.chips.entries())
      setAttribute(chip, "aria-pressed", String(this.spec.fields[i] === this.field));
    const ends = this.heads.map((_, i) => last_us - (this.columns - 1 - i) * this.step_us);
    for (const [i, end_us] of ends.entries())
      setText(this.heads[i], end_us < 0 ? "" : (end_us / 1e6).toFixed(1));
    for (const { id } of nodes)
      this.rows.get(id).values = ends.map((end_us) =>
        end_us < 0 ? undefined : fieldAt(chunks, id, this.field.name, end_us),
      );
  }

  drawNow(nodes, live) {
    const all = [...live, ...nodes.flatMap(({ id }) => this.rows.get(id).values)].filter(
      Number.isFinite,
    );
    const [min, max] = [this.field.min ?? 0, this.field.max ?? Math.max(1, ...all)];
    for (const [i, { id }] of nodes.entries()) {
      const row = this.rows.get(id);
      row.value = live[i];
      for (const [k, value] of row.values.entries()) this.paint(row.cells[k], value, min, max);
      this.paint(row.now, live[i], min, max);
    }
    setText(this.said, this.sayOf(nodes, live));
  }

  paint(cell, value, min, max) {
    const known = Number.isFinite(value);
    const shade = known
      ? Math.round(SHADES * Math.min(Math.max((value - min) / (max - min || 1), 0), 1))
      : 0;
    setText(cell, known ? short(value) : "–");
    if (cell.shade === shade) return;
    cell.shade = shade;
    cell.style.setProperty("--part", `${(100 * shade) / SHADES}%`);
  }

  /**
   * How unevenly it lies among those that carry anything: the greatest over the mean. Idle spares
   * would make any load look skewed.
   */
  sayOf(nodes, live) {
    const known = nodes
      .map((node, i) => [node.id, live[i]])
      .filter(
        ([id, value]) =>
          Number.isFinite(value) && [value, ...this.rows.get(id).values].some(Boolean),
      );
    const mean = known.reduce((sum, [, value]) => sum + value, 0) / (known.length || 1);
    const [busiest, most] = known.reduce(
      (best, one) => (one[1] > best[1] ? one : best),
      ["", -Infinity],
    );
    if (!known.length) return `${this.field.label}: none yet.`;
    const unit = this.field.unit ? ` ${this.field.unit}` : "";
    if (!mean) return `${this.field.label}: none.`;
    return (
      `${this.field.label}: mean ${short(mean)}${unit} over ${known.length} nodes, maximum ` +
      `${short(most)}${unit} at ${busiest}. ` +
      `The skew is ${(most / mean).toFixed(2)} (maximum divided by mean).`
    );
  }
}

function short(value) {
  if (Math.abs(value) >= 10_000) return `${(value / 1000).toFixed(0)}k`;
  return Number.isInteger(value) ? String(value) : value.toFixed(1);
}
