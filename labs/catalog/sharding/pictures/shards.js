// A router above its shards. Each shard has a queue of requests, and below it the keys it holds.
import {
  around,
  cross,
  definePicture,
  fieldAt,
  legend,
  messagesIn,
  NOTE,
  queue,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { catalogueOf, nameOf, shardsOf, squares, transfers } from "./keys.js";

const WINDOWS = 6; // of which the utilisation is the mean

function draw(scene, view) {
  const { queue_slots } = view.constants;
  const shards = shardsOf(view.state);
  const catalogue = catalogueOf(view.state);
  const isHot = (key) => view.show.hot && catalogue.get(key).isHot;
  const column = view.width / shards.length;
  const router = around({ x: view.width / 2, y: 15 }, 100, 26);
  server(scene, view, router, { title: "Router", icon: "server", tone: "accent" });
  const places = new Map();
  for (const [i, node] of shards.entries()) {
    const x = (i + 0.5) * column;
    const box = around({ x, y: 165 }, Math.min(130, column - 4), 58);
    const { held, waiting } = node.state;
    const isUnused = !held.length && !waiting;
    const way = wire(
      scene,
      side(router, "bottom"),
      { x, y: isUnused ? box.y : 54 },
      {
        bend: "y",
        dashed: isUnused,
      },
    );
    const look = (kind, { key }) =>
      kind === "Request" && { tone: isHot(key) ? "highlight" : "info" };
    traffic(scene, view, way, "r1", node.id, look);
    const isFull = waiting >= queue_slots - 1;
    if (!isUnused)
      queue(scene, { x, y: box.y - 2 }, { x, y: 54 }, queue_slots, waiting, {
        tone: isFull ? "bad" : "info",
      });
    if (i === 0) text(scene, x + 10, 124, "queue", NOTE);
    if (hasDropped(view, node.id)) {
      const facing = x + 64 > view.width ? -1 : 1;
      const anchor = facing > 0 ? "start" : "end";
      cross(scene, { x: x + 23 * facing, y: 84 }, { r: 4 });
      text(scene, x + 10 * facing, 100, "dropped", { ...SMALL, anchor, tone: "bad" });
    }
    const level = utilisation(view, node.id);
    const load = `${Math.round(100 * level)} %${view.narrow ? "" : " utilised"}`;
    server(scene, view, box, {
      title: nameOf(node),
      ...(isUnused
        ? { tone: "plain", dashed: true, lines: ["spare,", "no keys yet"] }
        : { tone: isFull ? "bad" : "info", lines: [load], level }),
    });
    const range = rangeOf(view, node);
    const holds = range ? `Keys ${range}` : `${held.length} ${held.length === 1 ? "key" : "keys"}`;
    if (!isUnused) text(scene, x, 205, holds, { ...SMALL, strong: true });
    const items = held.map((key) =>
      isHot(key)
        ? { text: "★", tone: "highlight", fill: "solid" }
        : { text: key[0].toUpperCase(), tone: "info", fill: "tint" },
    );
    squares(scene, { x: box.x, y: 214, width: box.width }, items, view.narrow ? 14 : 18);
    places.set(node.id, { x, y: 250 });
  }
  transfers(scene, view, places);
  if (!view.show.hot) return 308;
  legend(scene, 2, 316, [{ text: "hot key", tone: "highlight", square: "★" }]);
  return 326;
}

/** "A–M" for a shard that holds a range of the alphabet. */
function rangeOf({ state }, { id }) {
  const { borders } = state.nodes.m1.state;
  const at = borders.findIndex(({ shard }) => shard === id);
  if (at < 0) return undefined;
  const next = borders[at + 1]?.start;
  const last = next ? String.fromCharCode(next.charCodeAt(0) - 1) : "z";
  return `${borders[at].start || "a"}–${last}`.toUpperCase();
}

function hasDropped(view, id) {
  return messagesIn(view, view.t_us - view.constants.window_us, view.t_us).some(
    ({ src, type, fields }) => src === id && type === "Answer" && fields.outcome === "busy",
  );
}

function utilisation({ store, t_us, constants: { window_us } }, id) {
  const moments = Array.from({ length: WINDOWS }, (_, n) => t_us - n * window_us);
  const known = moments
    .filter((at_us) => at_us > window_us)
    .map((at_us) => fieldAt(store, id, "busy_percent", at_us) ?? 0);
  return known.reduce((sum, percent) => sum + percent, 0) / 100 / (known.length || 1);
}

function describe(view) {
  const [shards, catalogue] = [shardsOf(view.state), catalogueOf(view.state)];
  const rows = shards.map((node) => {
    const { held, waiting } = node.state;
    const hot = view.show.hot && held.some((key) => catalogue.get(key).isHot) && "with the hot key";
    const keys = [String(held.length), rangeOf(view, node), hot].filter(Boolean).join(", ");
    return [nameOf(node), keys, `${Math.round(100 * utilisation(view, node.id))} %`, waiting];
  });
  const dropping = shards.filter(({ id }) => hasDropped(view, id)).map(nameOf);
  return {
    summary: `Shards that drop requests: ${dropping.join(", ") || "none"}.`,
    parts: [
      { title: "Behind the router", columns: ["Shard", "Keys", "Utilisation", "Queue"], rows },
    ],
  };
}

export default definePicture(draw, {}, describe);
