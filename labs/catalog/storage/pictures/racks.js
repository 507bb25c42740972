// The blocks of one file on the data nodes of three racks, and the name node's count of them.
import {
  around,
  arrow,
  between,
  CAPTION,
  cells,
  circle,
  clamp,
  commandsSoFar,
  definePicture,
  edge,
  HEADING,
  LABEL,
  legend,
  NOTE,
  offerTap,
  rect,
  SMALL,
  server,
  text,
} from "/static/player/drawing.js";

const [TOP, ROW] = [100, 56];
const READ = { tone: "plain", fill: "none", thick: true, radius: 5 };

function draw(scene, view) {
  const { width, state, t_us } = view;
  const { racks, per_rack, copy_us } = view.constants;
  const { namenode, client } = state.nodes;
  const counts = new Map(namenode.state.locations.map(([block, nodes]) => [block, nodes.length]));
  const { block: read, source: from } = client.state.last_read ?? {};
  const outcome = from ? `from ${from}` : { text: "failed", tone: "bad" };
  server(scene, view, around({ x: 45, y: 35 }, 88, 66), {
    title: "Client",
    tone: "plain",
    lines: read ? [`read block ${read}`, outcome] : ["writes a file", ""],
  });
  nameNode(scene, view, { x: 98, y: 2, width: width - 99, height: 66 }, namenode, counts, read);

  const column = (width + 6) / racks;
  const places = {};
  const renewed = findRenewedRacks(view);
  const nodes = Object.values(state.nodes).filter(({ state: { role } }) => role === "data");
  const copies = nodes.flatMap(({ id, state: { copying } }) =>
    copying.map((copy) => ({ source: id, ...copy })),
  );
  for (let rack = 0; rack < racks; rack++) {
    const frame = {
      x: rack * column + 1,
      y: TOP - 22,
      width: column - 8,
      height: per_rack * ROW + 22,
    };
    rect(scene, frame, { tone: "wire", fill: "tint", layer: "back" });
    const note = renewed.has(rack + 1) ? ": new" : view.width < 600 ? "" : ": three data nodes";
    const title = `Rack ${rack + 1}${note}`;
    const members = nodes.slice(rack * per_rack, (rack + 1) * per_rack);
    if (members.some(({ status }) => status === "up")) {
      const tap = { area: frame, label: `Scrap rack ${rack + 1}`, args: { rack: rack + 1 } };
      offerTap(scene, view, `rack ${rack + 1}`, { ...tap, action: "lose_rack" });
    }
    text(scene, frame.x + 6, TOP - 11, title, { ...LABEL, strong: true });
  }
  for (const node of nodes) {
    const i = node.id.slice(1) - 1;
    const [x, y] = [Math.floor(i / per_rack) * column + 5, TOP + (i % per_rack) * ROW];
    const area = { x, y, width: column - 16, height: ROW - 6 };
    const isDown = node.status !== "up";
    rect(scene, area, { tone: isDown ? "muted" : "plain", dashed: isDown });
    text(scene, x + 5, y + 13, node.id, LABEL);
    if (isDown && !node.state.blocks.length) {
      const words = namenode.state.live.includes(node.id) ? "no heartbeat" : "declared dead";
      text(scene, x + 5, y + 35, words, { ...LABEL, tone: "bad" });
    }
    const coming = copies.filter(({ target }) => target === node.id && !isDown);
    const step = Math.min(26, (area.width - 26) / 4);
    const blocks = new Set([...node.state.blocks, ...coming.map(({ block }) => block)]);
    for (const [k, block] of [...blocks].entries()) {
      const at = { x: x + 24 + ((k % 4) + 0.5) * step, y: y + 14 + 22 * Math.floor(k / 4) };
      const isThere = node.state.blocks.includes(block);
      const look = isThere
        ? { tone: toneOf(view, counts.get(block)), fill: "solid" }
        : { tone: "accent" };
      places[`${node.id} ${block}`] = at;
      cells(scene, around(at, step, 19), [{ ...look, text: block, faint: isDown }]);
      if (block === read && node.id === from && isThere && !isDown)
        rect(scene, around(at, step + 2, 23), READ);
    }
  }
  for (const { source, block, target, done_us } of copies) {
    const [a, b] = [source, target].map((id) => places[`${id} ${block}`]);
    if (!a || !b) continue;
    const [start, end] = [edge(around(a, 20, 20), b), edge(around(b, 22, 22), a)];
    const style = { tone: "accent", layer: "shapes" };
    arrow(scene, start, end, style);
    const part = clamp(1 - (done_us - t_us) / copy_us);
    if (!view.reduced) circle(scene, between(start, end, part), 4, { ...style, fill: "solid" });
  }
  const y = TOP + per_rack * ROW + 16;
  const health = [
    { text: "replica", tone: "info", square: true },
    { text: "under-replicated", tone: "warn", square: true },
    { text: "lost", tone: "bad", square: true },
  ];
  const activity = [
    { text: "being copied", tone: "accent", square: true, fill: "soft" },
    { text: "being read", ...READ, square: true },
  ];
  if (!view.narrow) {
    legend(scene, 0, y, [...health, ...activity]);
    return y + 10;
  }
  legend(scene, 0, y, health);
  legend(scene, 0, y + 18, activity);
  text(scene, width, y + 18, "d1–d9: data nodes", { ...CAPTION, anchor: "end" });
  return y + 27;
}

/** The racks that were lost and have got new machines since. */
function findRenewedRacks(view) {
  const [lost, renewed] = [new Set(), new Set()];
  for (const { action, args } of commandsSoFar(view)) {
    if (action === "lose_rack") {
      lost.add(args.rack);
      renewed.delete(args.rack);
    }
    if (action === "replace") for (const rack of lost) renewed.add(rack);
  }
  return renewed;
}

/** None counts once a block is on no disk, which the name node may not know yet. */
function countSafeRenewals(view) {
  const { nodes } = view.state;
  const disks = Object.values(nodes).filter(({ state }) => state.role === "data");
  const stored = new Set(disks.flatMap(({ state }) => state.blocks));
  const isWhole = nodes.namenode.state.locations.every(([block]) => stored.has(block));
  return isWhole ? findRenewedRacks(view).size : 0;
}

function toneOf({ constants: { replicas } }, count = replicas) {
  return count >= replicas ? "info" : count ? "warn" : "bad";
}

function nameNode(scene, view, area, { status }, counts, read) {
  const isUp = status === "up";
  rect(scene, area, { radius: 8, tone: isUp ? "leader" : "muted", dashed: !isUp });
  const [x, left] = [area.x + 8, area.x + 62];
  text(scene, x, 14, isUp ? "Name node: tracks the blocks" : "Name node (stopped)", HEADING);
  text(scene, x, 35, "block", NOTE);
  text(scene, x, 56, "replicas", NOTE);
  const step = Math.min(34, (area.width - 68) / view.constants.blocks);
  for (const [block, count] of counts) {
    const at = { x: left + (block - 0.5) * step, y: 35 };
    cells(scene, around(at, step, 19), [{ tone: toneOf(view, count), fill: "solid", text: block }]);
    if (block === read) rect(scene, around(at, step + 2, 23), READ);
    text(scene, at.x, 56, count, { ...SMALL, strong: count < view.constants.replicas });
  }
}

function describe({ state: { nodes }, constants }) {
  const { locations, live } = nodes.namenode.state;
  const { block, source } = nodes.client.state.last_read ?? {};
  const rows = Object.values(nodes)
    .filter(({ state }) => state.role === "data")
    .map(({ id, status, state }) => {
      const copies = state.copying.map((copy) => `copies block ${copy.block} to ${copy.target}`);
      const trouble = live.includes(id) ? "no heartbeat" : "declared dead";
      return [
        id,
        Math.ceil(id.slice(1) / constants.per_rack),
        status === "up" ? copies.join(", ") || "running" : trouble,
        state.blocks.join(", ") || "none",
      ];
    });
  const client = block ? `${source ? "read" : "could not read"} block ${block}` : "writes a file";
  return {
    summary: `The name node is ${nodes.namenode.status}. The client ${client}.`,
    parts: [
      { title: "Data nodes", columns: ["Node", "Rack", "State", "Blocks"], rows },
      {
        title: "The name node's list",
        columns: ["Block", "Replicas on"],
        rows: locations.map(([number, ids]) => [number, ids.join(", ") || "none"]),
      },
    ],
  };
}

export default definePicture(draw, { renewed: countSafeRenewals }, describe);
