// Three regions, each with its clients and one server. A key shows the region that reads it most.
import {
  around,
  definePicture,
  legend,
  recentNotes,
  recentOperations,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { catalogueOf, shardsOf, squares, transfers } from "./keys.js";

const MEDIAN_SPAN_US = 500_000; // as in the number beside the picture
const OCEAN_US = 30_000; // far more than a local read takes, and less than any crossing
const LONGEST_TRIP_US = 200_000;
const LOCAL = { tone: "info", r: 5 };
const REMOTE = { tone: "bad", fill: "soft" };

function draw(scene, view) {
  const { regions } = view.constants;
  const catalogue = catalogueOf(view.state);
  const column = view.width / regions.length;
  const width = Math.min(150, column - 16);
  const boxOf = (i, y) => around({ x: (i + 0.5) * column, y }, width, 28);
  const shards = shardsOf(view.state);
  const places = new Map();
  for (const [i, node] of shards.entries()) {
    const [clients, box] = [boxOf(i, 46), boxOf(i, 176)];
    const { x } = side(box, "top");
    const land = around({ x, y: 142 }, width + 8, 280);
    rect(scene, land, { tone: "wire", fill: "tint", radius: 12, layer: "back" });
    text(scene, x, 17, regions[i], { strong: true });
    server(scene, view, clients, {
      title: "Clients",
      icon: "person",
      tone: `${i + 1}`,
      radius: 14,
    });
    server(scene, view, box, { title: "Shard", icon: "database", tone: "plain" });
    const homes = node.state.held.map((key) => catalogue.get(key).home).sort();
    const items = homes.map((home) => ({ text: regions[home][0], tone: `${home + 1}` }));
    // While keys move, a shard holds up to twice its share.
    squares(scene, { x: box.x - 4, y: 196, width: width + 8 }, items, width < 130 ? 17 : 20);
    places.set(node.id, { x, y: 230 });
  }
  for (const i of regions.keys())
    for (const [j, { id }] of shards.entries()) {
      const [from, to] = [side(boxOf(i, 46), "bottom"), side(boxOf(j, 176), "top")];
      const way = wire(scene, from, to, { dashed: i !== j });
      const look = (kind) => kind === "Request" && (i === j ? LOCAL : REMOTE);
      traffic(scene, view, way, `r${i + 1}`, id, look);
    }
  transfers(scene, view, places);
  text(scene, view.width / 2, 295, explainMedian(view), { ...SMALL, tone: "accent", strong: true });
  legend(scene, 8, 314, [
    { text: "local read", ...LOCAL },
    { text: "read across an ocean", ...REMOTE },
  ]);
  legend(scene, 6, 332, [
    { text: "key that Tokyo reads most, and so on", tone: "3", fill: "soft", square: "T" },
  ]);
  return 342;
}

/** A read may have to ask both owners of a moving key, so even a move home raises the median. */
function explainMedian(view) {
  if (recentNotes(view, "cut_over", MEDIAN_SPAN_US).length)
    return "The number still includes reads from the move.";
  const isMoving = !["idle", "settling"].includes(view.state.nodes.m1.state.phase);
  return isMoving ? "While keys move, some reads take a detour." : "";
}

/** At the start only local reads have had time to return, so those moments do not count. */
function measureFarPercent(view) {
  const span_us = Math.min(MEDIAN_SPAN_US, view.t_us - LONGEST_TRIP_US);
  const reads = recentOperations(view, Math.max(0, span_us)).filter(
    ({ invoke }) => invoke.f === "read",
  );
  const far = reads.filter(({ t_us, invoke }) => t_us - invoke.t_us > OCEAN_US);
  return reads.length < 10 ? null : (100 * far.length) / reads.length;
}

function describe(view) {
  const { regions } = view.constants;
  const catalogue = catalogueOf(view.state);
  const homes = shardsOf(view.state).map(({ state }) =>
    state.held.map((key) => catalogue.get(key).home),
  );
  const count = (shard, region) => homes[shard].filter((home) => home === region).length;
  const local = homes.reduce((sum, _, shard) => sum + count(shard, shard), 0);
  const rows = homes.map((_, shard) => [
    regions[shard],
    ...[...regions.keys()].map((region) => count(shard, region)),
  ]);
  const columns = ["Shard", ...regions.map((region) => `Read most in ${region}`)];
  return {
    summary: `${local} of ${homes.flat().length} keys are in the region that reads them most. ${explainMedian(view)}`,
    parts: [{ title: "Keys on each shard", columns, rows }],
  };
}

export default definePicture(draw, { far: measureFarPercent }, describe);
