// Three regions with their zones and their load, and below each the DNS answer that its users have.
import {
  CAPTION,
  cells,
  definePicture,
  gauge,
  link,
  NOTE,
  rect,
  remaining,
  SMALL,
  side,
  text,
} from "/static/player/drawing.js";
import { map } from "./map.js";

const LOOK = (kind, { ok }) =>
  kind === "Request" ? { r: 4 } : !ok && { tone: "bad", fill: "soft", r: 4, leg: 0 };

function draw(scene, view) {
  const { nodes } = view.state;
  const { share_rps } = view.constants;
  const isLost = (region) => nodes[`site-${region}`].status === "down";
  const places = map(scene, view, 72, 106, isLost);
  for (const place of Object.values(places)) {
    const id = `users-${place.region}`;
    const used = [...new Set(nodes[id].state.regions)].sort();
    site(scene, view, place, nodes[`site-${place.region}`], loadOf(view, place.region));
    const box = { ...place.card, y: 230, height: 90 };
    for (const region of used) {
      const door = side(places[region].card, "bottom");
      link(scene, view, [id, side(box, "top")], [`site-${region}`, door], { look: LOOK });
    }
    const { x } = side(box, "top");
    rect(scene, box, { tone: used.some(isLost) ? "bad" : "plain", radius: 10 });
    const demand = share_rps * nodes[id].state.regions.length;
    text(scene, x, box.y + 12, `Users: ${demand} RPS`, { ...SMALL, strong: true });
    text(scene, x, box.y + 28, "DNS answer:", CAPTION);
    for (const [i, region] of used.slice(0, 2).entries()) {
      const words = i && used.length > 2 ? "and two others" : places[region].title;
      text(scene, x, box.y + 43 + 15 * i, words, SMALL);
    }
    text(scene, box.x + 8, box.y + 77, "TTL", { ...NOTE, tone: "accent" });
    const bar = { x: box.x + 36, y: box.y + 74, width: box.width - 46, height: 5 };
    gauge(scene, bar, remaining(view, id, "ttl") ?? 0, { tone: "accent" });
  }
  return 322;
}

function site(scene, { constants }, { card, title }, { status, state }, load) {
  const zones = status === "down" ? 0 : state.zones;
  const capacity = capacityOf({ status, state });
  const tone = load > capacity || !zones ? "bad" : "info";
  const { x } = side(card, "top");
  const inner = { x: card.x + 6, width: card.width - 12 };
  rect(scene, card, { tone, radius: 10, dashed: !zones });
  text(scene, x, card.y + 14, title, { strong: true });
  const zone = (_, i) => (i < zones ? { text: "zone", tone: "plain" } : { text: "✗", tone: "bad" });
  cells(
    scene,
    { ...inner, y: card.y + 28, height: 22 },
    Array.from({ length: constants.zones }, zone),
  );
  text(scene, x, card.y + 63, `gets ${load} RPS`, { ...SMALL, tone, strong: true });
  text(scene, x, card.y + 79, `can serve ${capacity}`, SMALL);
  gauge(scene, { ...inner, y: card.y + 91, height: 8 }, capacity ? load / capacity : 0, { tone });
}

function loadOf({ state, show, constants }, region) {
  const shares = show.places.flatMap((one) => state.nodes[`users-${one.region}`].state.regions);
  return constants.share_rps * shares.filter((one) => one === region).length;
}

function capacityOf({ status, state }) {
  return status === "down" || !state.zones ? 0 : state.capacity_rps;
}

/** From the loads on the cards, because a count of timeouts would lag seconds behind them. */
function unservedPercent(view) {
  let [all, unserved] = [0, 0];
  for (const { region } of view.show.places) {
    const load = loadOf(view, region);
    all += load;
    unserved += Math.max(0, load - capacityOf(view.state.nodes[`site-${region}`]));
  }
  return all ? (100 * unserved) / all : null;
}

function describe(view) {
  const { nodes } = view.state;
  const titleOf = (region) => view.show.places.find((one) => one.region === region).title;
  const rows = view.show.places.map(({ region, title }) => {
    const node = nodes[`site-${region}`];
    const answers = [...new Set(nodes[`users-${region}`].state.regions)].sort().map(titleOf);
    const zones = node.status === "down" ? 0 : node.state.zones;
    return [title, zones, loadOf(view, region), capacityOf(node), answers.join(" and ")];
  });
  const overloaded = rows.filter(([, , load, capacity]) => load > capacity).map(([name]) => name);
  const columns = ["Region", "Zones up", "Gets, RPS", "Can serve", "DNS answer of its users"];
  return {
    summary: `Regions that get more than they can serve: ${overloaded.join(", ") || "none"}.`,
    parts: [{ title: "Regions", columns, rows }],
  };
}

export default definePicture(draw, { unserved: unservedPercent }, describe);
