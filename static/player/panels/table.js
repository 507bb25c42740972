// Any fields of the nodes' snapshots: a row for each field, a column for each server.
// With `nodes: "rows"` it is the other way round, which suits many servers.

import { el, setText, setTone } from "../dom.js";
import { say } from "../text/descriptions.js";
import { isSpare, look } from "../text/roles.js";

/** spec: {fields: [{name, label}], nodes} */
export function createPanel(spec, player) {
  return new Table(spec, player);
}

class Table {
  constructor(spec, player) {
    Object.assign(this, { spec, player, lab: player.lab });
    this.turned = spec.nodes === "rows";
    this.table = el("table", { class: this.turned ? "fields turned" : "fields" });
    this.element = el(
      "div",
      { class: "scroll", tabindex: 0, role: "region", "aria-label": this.spec.title },
      this.table,
    );
    this.shown = new Map(); // node id -> node
    this.columns = new Map(); // node id -> {head, cells}
    this.names = "";
  }

  update({ state, jumped }) {
    const servers = Object.values(state.nodes).filter((node) => node.kind !== "client");
    this.rebuildFor(servers);
    for (const node of servers) {
      if (this.shown.get(node.id) === node) continue;
      this.draw(node, jumped || !this.shown.has(node.id));
      this.shown.set(node.id, node);
    }
  }

  rebuildFor(servers) {
    const now = servers.map((node) => node.id).join(" ");
    if (now === this.names) return;
    this.names = now;
    this.shown.clear();
    this.columns.clear();
    for (const { id } of servers)
      this.columns.set(id, {
        head: el("th", { scope: this.turned ? "row" : "col" }, id),
        cells: this.spec.fields.map(() => el("td")),
      });
    const all = [...this.columns.values()];
    const scope = this.turned ? "col" : "row";
    const labels = this.spec.fields.map((field) => el("th", { scope }, field.label));
    const byNode = [[el("td"), ...labels], ...all.map(({ head, cells }) => [head, ...cells])];
    const lines = this.turned ? byNode : byNode[0].map((_, i) => byNode.map((line) => line[i]));
    const [head, ...body] = lines.map((cells) => el("tr", {}, ...cells));
    this.table.replaceChildren(el("thead", {}, head), el("tbody", {}, ...body));
  }

  draw(node, quietly) {
    const { head, cells } = this.columns.get(node.id);
    const { family, tone, word } = look(node, this.lab.topology);
    const isOut = node.status === "down" || isSpare(node, this.lab.topology);
    setTone(head, family, tone);
    for (const [i, field] of this.spec.fields.entries()) {
      const isRole = field.name === this.lab.topology.role;
      const text = isRole && isOut ? word : cellText(node.state[field.name]);
      const changed = setText(cells[i], text);
      if (changed && !quietly)
        cells[i].animate(
          [{ backgroundColor: "var(--accent-soft)" }, { backgroundColor: "transparent" }],
          700,
        );
    }
  }
}

function cellText(value) {
  return value === null || value === undefined || value === "" ? "–" : say(value);
}
