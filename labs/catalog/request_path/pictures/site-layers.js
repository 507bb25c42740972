// The components that a page passes, region by region. A wire between two regions appears while a
// component fails over to the other region.
import {
  around,
  centre,
  definePicture,
  edge,
  legend,
  messagesIn,
  rect,
  server,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { bill } from "./bill.js";
import { listEntrances } from "./entrances.js";

const REGIONS = { na: "Washington", eu: "Frankfurt" };
// `step`: how far along the path it stands. `caller`: the layer that calls it.
const LAYERS = {
  balancer: { title: "Balancer", step: 1, caller: "people" },
  gateway: { title: "Gateway", step: 2, caller: "balancer" },
  auth: { title: "Auth", step: 2, caller: "gateway", aside: true },
  service: { title: "Service", step: 3, caller: "gateway" },
  cache: { title: "Cache", step: 4, caller: "service" },
  database: { title: "Database", step: 5, caller: "cache" },
};
const IN_USE_US = 3_000_000; // how long a wire stays marked after a request

function draw(scene, view) {
  const { state, width } = view;
  const narrow = width < 640; // six boxes do not fit side by side
  const regions = listRegions(state);
  // on a phone, each region has two columns
  const column = width / (2 * regions.length);
  const [middle, boxWidth] = regions.length > 1 ? [width / 2, 86] : [1.5 * column, 0.7 * column];
  /** `lane` counts sideways from the visitors. */
  const boxAt = (step, lane) =>
    narrow
      ? around({ x: middle + lane * column, y: 17 + step * 54 }, boxWidth, 36)
      : around({ x: ((step + 0.5) * (width - 8)) / 6, y: 130 + lane * 68 }, 86, 42);
  const outwards = (region) => (region === "na" ? -1 : 1);
  const laneOf = (region) => (regions.length > 1 ? outwards(region) / 2 : 0);
  const visitors = boxAt(0, 0);
  const boxOf = (layer, region) => {
    const { step, aside } = LAYERS[layer] ?? {};
    return step ? boxAt(step, laneOf(region) + (aside ? outwards(region) : 0)) : visitors;
  };
  const recent = listRecentRequests(view);
  server(scene, view, visitors, { title: "Visitors", icon: "person", tone: "plain", radius: 18 });
  for (const region of regions) {
    const boxes = Object.keys(LAYERS).map((layer) => boxOf(layer, region));
    rect(scene, enclosing(boxes, narrow && regions.length > 1 ? 1 : 7), {
      tone: "wire",
      faint: true,
      layer: "back",
    });
    for (const [layer, { title, step, caller, aside }] of Object.entries(LAYERS)) {
      const [id, box] = [`${layer}-${region}`, boxOf(layer, region)];
      for (const from of caller === "people" ? [region] : regions) {
        const sources = caller === "people" ? listEntrances(view) : [`${caller}-${from}`];
        const isFailover = from !== region;
        const isInUse = recent.some(({ src, dst }) => sources.includes(src) && dst === id);
        if (isFailover && !isInUse) continue;
        const start = boxOf(caller, from);
        const style = isInUse
          ? { tone: isFailover ? "ok" : "info", thick: true }
          : { dashed: true };
        const way = wire(scene, edge(start, centre(box)), edge(box, centre(start)), style);
        const look = (_, { kind }) => kind === "page" && { r: 5, leg: step - (aside ? 2 : 3) };
        for (const source of sources) traffic(scene, view, way, source, id, look);
      }
      const node = state.nodes[id];
      // both regions have a component with this title
      const clickable = (thing, area) =>
        view.clickable(thing, area, `${title} in ${REGIONS[region]}`);
      server(scene, { ...view, clickable }, box, { node, title, tone: "info" });
    }
    const { x, y } = centre(boxAt(4, laneOf(region) + outwards(region)));
    text(scene, x, y, REGIONS[region], {
      size: narrow ? "small" : "normal",
      strong: true,
      tone: "muted",
    });
  }
  const height = narrow ? 334 : 282;
  legend(scene, 2, height - 9, [
    { text: "request for a page", tone: "info" },
    { text: "link in use", tone: "info", gauge: true },
    ...(regions.length > 1 ? [{ text: "failover", tone: "ok", gauge: true }] : []),
  ]);
  return height;
}

function enclosing(boxes, margin) {
  const [x, y] = ["x", "y"].map((axis) => Math.min(...boxes.map((box) => box[axis])) - margin);
  const right = Math.max(...boxes.map((box) => box.x + box.width)) + margin;
  const bottom = Math.max(...boxes.map((box) => box.y + box.height)) + margin;
  return { x, y, width: right - x, height: bottom - y };
}

function describe(view) {
  const { nodes } = view.state;
  const regions = listRegions(view.state);
  const recent = listRecentRequests(view);
  const describeComponent = (id, region) => {
    if (nodes[id].status === "down") return "stopped";
    const callers = recent.filter(({ dst }) => dst === id).map(({ src }) => src.split("-"));
    const failover = callers.find(([layer, from]) => layer in LAYERS && from !== region);
    if (failover) return `takes over requests from ${REGIONS[failover[1]]}`;
    return callers.length ? "gets requests" : "no recent requests";
  };
  const rows = Object.entries(LAYERS).map(([layer, { title, caller }]) => [
    title,
    LAYERS[caller]?.title ?? "Visitors",
    ...regions.map((region) => describeComponent(`${layer}-${region}`, region)),
  ]);
  const cities = regions.map((region) => REGIONS[region]);
  const stopped = rows.flatMap(([title, , ...states]) =>
    cities.filter((_, i) => states[i] === "stopped").map((city) => `${title} in ${city}`),
  );
  return {
    summary: `The site runs in ${cities.join(" and ")}. Stopped: ${stopped.join(", ") || "nothing"}.`,
    parts: [{ title: "The path of a page", columns: ["Component", "Called by", ...cities], rows }],
  };
}

function listRegions({ nodes }) {
  return Object.keys(REGIONS).filter(
    (region) => nodes[`balancer-${region}`].state.role === "balancer",
  );
}

function listRecentRequests(view) {
  return messagesIn(view, view.t_us - IN_USE_US, view.t_us).filter(
    ({ fields }) => fields.kind === "page",
  );
}

export default definePicture(draw, { bill }, describe);
