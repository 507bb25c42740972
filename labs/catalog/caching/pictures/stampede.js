// Clients read one hot key from a cache. Those that miss join the queue of a slow database.
import {
  around,
  CAPTION,
  circle,
  commandsSoFar,
  definePicture,
  fieldAt,
  legend,
  messagesIn,
  plot,
  queue,
  recentOperations,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const READ = { tone: "info", r: 5 };
const QUERY = { tone: "bad" };
const LONG_TTL_US = 60_000_000; // its bar would not move
const SPAN_S = 15; // of the chart

function draw(scene, view) {
  const { width, settings } = view;
  const { n1, db } = view.state.nodes;
  const across = view.narrow ? 112 : 150;
  const right = width - across / 2 - 2;
  const clients = around({ x: 40, y: 48 }, 76, 44);
  const cache = around({ x: right, y: 48 }, across, 84);
  const database = around({ x: right, y: 178 }, across, 60);
  const tail = { x: 40, y: 178 };
  server(scene, view, clients, { title: "Clients", icon: "person", tone: "plain", radius: 22 });
  const reads = wire(scene, side(clients, "right"), side(cache, "left"));
  traffic(scene, view, reads, "c1", "n1", (kind) => kind === "Get" && READ);
  const misses = wire(scene, side(clients, "bottom"), tail);
  traffic(scene, view, misses, "c1", "db", () => QUERY);

  const isHeld = ttlLeft(view) > 0;
  const { parked, ttl_us } = n1.state;
  server(scene, view, cache, {
    title: "Cache",
    icon: "server",
    tone: isHeld ? "ok" : "bad",
    dashed: !isHeld,
    lines: [
      isHeld ? "★ hot key" : "key is missing",
      parked ? `${parked} waiting` : isHeld ? "reads hit" : "reads miss",
    ],
    level: ttl_us < LONG_TTL_US ? (1e6 * ttlLeft(view)) / ttl_us : undefined,
  });

  const { queue: waiting, busy } = db.state;
  queue(scene, side(database, "left"), tail, settings.queue_max, waiting, QUERY);
  const label = waiting >= settings.queue_max ? "queue is full" : "queue";
  text(scene, (tail.x + database.x) / 2, 200, label, CAPTION);
  server(scene, view, database, {
    title: "Database",
    icon: "database",
    tone: busy ? "warn" : "plain",
    lines: [busy ? "running a query" : "idle"],
  });
  legend(scene, 4, 230, [
    { text: "read", ...READ },
    { text: "query after a miss", ...QUERY },
    ...(ttl_us < LONG_TTL_US ? [{ text: "TTL left", tone: "ok", gauge: true }] : []),
  ]);
  if (!view.show.reads) return 242;
  const chart = { x: 0, y: 244, width, height: view.narrow ? 132 : 170 };
  drawReads(scene, view, chart);
  return chart.y + chart.height;
}

/** A dot for each read that has ended, as high as it took long. */
function drawReads(scene, view, area) {
  const at = plot(
    scene,
    area,
    { title: "Seconds ago", ticks: [0, 5, 10, SPAN_S], reversed: true },
    { title: "Latency of each read in seconds", ticks: [0, 4, 8] },
  );
  const from_us = view.t_us - SPAN_S * 1e6 - 1000 * view.settings.timeout_ms;
  const sent = messagesIn(view, from_us, view.t_us).filter(({ type }) => type === "Read");
  const queried = new Set(sent.map(({ fields }) => fields.trace));
  for (const { operation, t_us, invoke } of recentOperations(view, SPAN_S * 1e6)) {
    const point = at((view.t_us - t_us) / 1e6, (t_us - invoke.t_us) / 1e6);
    const hasQueried = queried.has(operation);
    circle(scene, point, hasQueried ? 4.5 : 2, { ...(hasQueried ? QUERY : READ), fill: "solid" });
  }
}

/** The queries that have reached the database since the hot key was last removed. */
function queries(view) {
  const removal = commandsSoFar(view).findLast(({ action }) => action === "invalidate");
  if (!removal) return null;
  const arrivedBy = (t_us) =>
    ["served", "refused", "busy", "queue"]
      .map((field) => fieldAt(view.store, "db", field, t_us))
      .reduce((sum, count) => sum + count);
  const count = arrivedBy(view.t_us) - arrivedBy(removal.t_us);
  // The removal may be too long ago to be loaded, or the database may have restarted since.
  return count >= 0 ? count : null;
}

/** The seconds for which the hot key stays in the cache. */
function ttlLeft({ state, t_us }) {
  const { expires_us = 0 } = state.nodes.n1.state.held.find(({ key }) => key === "k0") ?? {};
  return Math.max(0, expires_us - t_us) / 1e6;
}

export default definePicture(draw, { queries, ttlLeft });
