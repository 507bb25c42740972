// The stations that a request passes, each with its queue and a cell for each of its workers.
import {
  around,
  between,
  centre,
  definePicture,
  grid,
  legend,
  overflows,
  path,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  waitingLine,
} from "/static/player/drawing.js";

const STATIONS = {
  service: { title: "Service", unit: "workers" },
  pool: { title: "Connection pool", unit: "connections" },
  database: { title: "Database", unit: "workers" },
};
const BEND = 20; // from the wire that comes down to the end of a queue
const HEIGHT = 308;
const TONES = { page: "info", image: "highlight" };
const LEGEND = [
  { text: "page", tone: "info" },
  { text: "image", tone: "highlight" },
  { text: "blocked worker", tone: "info", fill: "soft", square: true },
  { text: "idle", tone: "empty", fill: "soft", square: true },
];
const lookOf = (kind) => ({ tone: TONES[kind], fill: "solid", r: kind === "image" ? 4 : 6 });

function draw(scene, view) {
  const ids = view.show.pool ? ["pool", "database"] : Object.keys(STATIONS);
  const plan = layout(view, ids.length);
  const title = view.show.pool ? "Application" : "Clients";
  server(scene, view, plan.clients, { title, tone: "plain", radius: 15 });
  let from = { x: plan.boxes[0].x - plan.queue - BEND, y: side(plan.clients, "bottom").y };
  let src = view.show.pool ? "service" : "people";
  for (const [i, id] of ids.entries()) {
    const box = plan.boxes[i];
    const { state } = view.state.nodes[id];
    const entry = side(box, "left");
    const tail = { x: entry.x - plan.queue, y: entry.y };
    const way = hairpin(scene, from, tail);
    traffic(scene, view, way, src, id, (_, { kind }) => lookOf(kind));
    waitingLine(scene, state, entry, tail, lookOf);
    const [words, tone] = overflows(view, id)
      ? ["queue overflowed", "bad"]
      : [`${state.queued.length} in the queue`, "muted"];
    text(scene, entry.x - plan.queue / 2, entry.y + 17, words, { size: "small", tone });
    station(scene, view, box, id, state);
    [from, src] = [{ x: box.x + 24, y: box.y + box.height }, id];
  }
  if (view.show.pool) return HEIGHT - 20;
  legend(scene, 2, HEIGHT - 8, LEGEND);
  return HEIGHT;
}

function station(scene, view, box, id, { slots }) {
  const { title, unit } = STATIONS[id];
  const busy = slots.filter(Boolean).length;
  const isFull = busy === slots.length;
  const { x } = centre(box);
  rect(scene, box, { tone: isFull ? "warn" : "wire", radius: 8 });
  text(scene, x, box.y + 13, title, { strong: true });
  const status =
    view.show.pool && id === "database"
      ? queryTime(view, busy)
      : `${busy} of ${slots.length} ${unit} in use`;
  text(scene, x, box.y + box.height - 11, status, SMALL);
  const columns = Math.min(slots.length, 8);
  const rows = Math.ceil(slots.length / columns);
  const pitch = Math.min(28, (box.width - 12) / columns, (box.height - 44) / rows);
  const cells = grid(around(centre(box), pitch * columns, pitch * rows), slots.length, columns, 3);
  for (const [i, cell] of cells.entries()) {
    const { kind, callee } = slots[i] ?? {};
    const isBlocked = callee && id === "service";
    const look = kind
      ? { tone: TONES[kind], fill: isBlocked ? "soft" : "solid" }
      : { tone: "empty" };
    rect(scene, cell, { ...look, radius: kind === "image" ? pitch : 3 });
  }
}

/** How long the query that began last takes, which grows with the number that run together. */
function queryTime({ state }, busy) {
  const timers = Object.entries(state.timers?.database ?? {}).filter(([name]) => /^w\d/.test(name));
  const last = timers.map(([, timer]) => timer).sort((a, b) => b.set_us - a.set_us)[0];
  if (!last) return "no query is running";
  return `${busy} running, latest takes ${((last.due_us - last.set_us) / 1e6).toFixed(1)} s`;
}

/** A station in each row, with its queue on its left. */
function layout({ width, narrow }, count) {
  const [size, queue] = narrow ? [190, 118] : [260, 190];
  const x = narrow ? width - size - 1 : (width + queue - size) / 2 + 20;
  const row = 280 / count;
  return {
    boxes: Array.from({ length: count }, (_, i) => ({
      x,
      y: 22 + i * row,
      width: size,
      height: row - 18,
    })),
    clients: around({ x: Math.max(54, x - queue - BEND), y: 15 }, 106, 28),
    queue,
  };
}

/** From the foot of a station, back along the gap below it, and round into the next queue. */
function hairpin(scene, from, to) {
  const [gap, x] = [from.y + 9, to.x - BEND];
  const corners = [from, { x: from.x, y: gap }, { x, y: gap }, { x, y: to.y }, to];
  path(scene, corners, { tone: "wire" });
  const lengths = corners
    .slice(1)
    .map((one, i) => Math.hypot(one.x - corners[i].x, one.y - corners[i].y));
  return (part) => {
    let [left, i] = [part * lengths.reduce((sum, one) => sum + one), 0];
    while (i < lengths.length - 1 && left >= lengths[i]) left -= lengths[i++];
    return between(corners[i], corners[i + 1], left / lengths[i]);
  };
}

function describe(view) {
  const ids = view.show.pool ? ["pool", "database"] : Object.keys(STATIONS);
  const rows = ids.map((id) => {
    const { slots, queued, queue_max } = view.state.nodes[id].state;
    const blocked =
      id === "service" ? `, ${slots.filter((slot) => slot?.callee).length} blocked` : "";
    return [
      STATIONS[id].title,
      `${slots.filter(Boolean).length} of ${slots.length} ${STATIONS[id].unit}${blocked}`,
      `${queued.length} of ${queue_max}${overflows(view, id) ? ", overflows" : ""}`,
    ];
  });
  const full = ids
    .filter((id) => view.state.nodes[id].state.slots.every(Boolean))
    .map((id) => STATIONS[id].title);
  return {
    summary: full.length
      ? `Fully in use: ${full.join(", ")}.`
      : "Every station has capacity to spare.",
    parts: [{ title: "The path of a request", columns: ["Station", "In use", "Queue"], rows }],
  };
}

export default definePicture(draw, {}, describe);
