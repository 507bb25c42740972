// @ts-check
// One worker with its queue, above the curve that queueing theory gives for it. Each request leaves
// a dot at the load under which it came, so a cloud grows at every load that the reader tries.
import {
  around,
  circle,
  commandsSoFar,
  definePicture,
  NOTE,
  path,
  plot,
  recentOperations,
  SMALL,
  server,
  side,
  text,
  traffic,
  waitingLine,
  wire,
} from "/static/player/drawing.js";

/** @import { DrawingView, Scene, Style, View } from "/static/player/figure/types.js" */

const SPAN_US = 120_000_000;
// A mean of fewer says more about chance than about the load.
const REQUESTS_MIN = 200;
const DOTS_MAX = 300; // for each load
const CURVE_PERCENT_MAX = 95;
const STEP_US = 100_000;
const PLACES = 24; // of the queue are drawn
/** @type {Style} */
const REQUEST = { tone: "info", fill: "solid" };
/** @type {Style} */
const MEAN = { tone: "highlight", fill: "solid" };

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { width, settings, narrow } = view;
  drawWorker(scene, view);
  const height = narrow ? 250 : 300;
  const at = plot(
    scene,
    { x: 0, y: 64, width, height },
    { title: "Utilisation", ticks: [0, 25, 50, 75, 100], unit: " %" },
    { title: "Each request's latency in ms (cut off at 1,500)", ticks: [0, 500, 1000, 1500] },
  );
  // the rest of the curve would answer the question before the reader has tried it
  const highest = Math.min(CURVE_PERCENT_MAX, Math.max(...loads(view).map((one) => one.percent)));
  const curve = Array.from({ length: 2 * highest + 4 }, (_, i) => i / 2);
  path(
    scene,
    curve.map((percent) => at(percent, settings.service_ms / (1 - percent / 100))),
    { tone: "plain" },
  );
  const start = at(1, settings.service_ms);
  text(scene, start.x, start.y - 12, "theory", NOTE);
  const now = utilisation(view);
  path(scene, [at(now, 0), at(now, Infinity)], { tone: "wire", dashed: true });
  const clouds = latenciesByLoad(view);
  for (const [percent, latencies] of clouds) {
    const dots = latencies.map((ms, i) => at(percent + 4 * (((i * 0.618) % 1) - 0.5), ms));
    const d = dots.slice(-DOTS_MAX).map(({ x, y }) => `M${x - 1.5} ${y}a1.5 1.5 0 1 0 0-.01Z`);
    path(scene, d.join(""), REQUEST);
    const mean = meanOf(latencies);
    if (mean === null) continue;
    const point = at(percent, mean);
    circle(scene, point, 7, MEAN);
    if (percent !== now) continue;
    const x = point.x + (percent < 50 ? 28 : -28);
    text(scene, x, point.y - 10, "mean", { ...SMALL, tone: MEAN.tone, strong: true });
  }
  return height + 64;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function drawWorker(scene, view) {
  const service = view.state.nodes.service.state;
  const clients = around({ x: 36, y: 28 }, 68, 34);
  const worker = around({ x: view.width - 44, y: 28 }, 84, 50);
  const tail = { x: view.narrow ? 96 : Math.max(130, worker.x - 330), y: 28 };
  const way = wire(scene, side(clients, "right"), tail);
  traffic(scene, view, way, "people", "service", () => REQUEST);
  server(scene, view, clients, { title: "Clients", icon: "person", tone: "plain", radius: 17 });
  waitingLine(scene, { ...service, queue_max: PLACES }, side(worker, "left"), tail, () => REQUEST);
  text(scene, (tail.x + worker.x) / 2, 48, `${service.waiting} in the queue`, SMALL);
  server(scene, view, worker, {
    title: "Worker",
    tone: service.working ? "info" : "plain",
    lines: [service.working ? "working" : "idle"],
  });
}

/**
 * The utilisation in percent from each change of the load on, the oldest first.
 * @param {View} view
 * @returns {{t_us: number, percent: number}[]}
 */
function loads(view) {
  const { rate_per_s, service_ms } = view.settings;
  const changes = commandsSoFar(view).filter(({ action }) => action === "traffic");
  return [{ t_us: 0, args: { percent: 100 } }, ...changes].map(({ t_us, args }) => ({
    t_us,
    percent: Math.round((args?.percent * rate_per_s * service_ms) / 1000),
  }));
}

/** @param {View} view */
function utilisation(view) {
  return loads(view).at(-1)?.percent ?? 0;
}

/** @type {WeakMap<object, {key: string, clouds: Map<number, number[]>}>} */
const latest = new WeakMap(); // by store, because a frame would otherwise read two minutes of events

/**
 * The latencies in ms by utilisation. After the load was lowered, requests count only from the
 * first one that finds the worker idle, because the queue until then is the higher load's.
 * @param {View} view
 */
function latenciesByLoad(view) {
  const key = `${Math.floor(view.t_us / STEP_US)} ${/** @type {{version: number}} */ (view.store).version}`;
  const known = latest.get(view.store);
  if (known?.key === key) return known.clouds;
  const changes = loads(view);
  /** @type {Map<number, number[]>} */
  const clouds = new Map();
  let [busyUntil_us, highest] = [0, 0]; // the highest load since the worker was last idle
  for (const { t_us, invoke } of recentOperations(view, SPAN_US)) {
    const percent = changes.findLast((change) => change.t_us <= invoke.t_us)?.percent ?? 0;
    highest = invoke.t_us >= busyUntil_us ? percent : Math.max(highest, percent);
    busyUntil_us = t_us;
    if (percent < highest) continue;
    if (!clouds.has(percent)) clouds.set(percent, []);
    clouds.get(percent)?.push((t_us - invoke.t_us) / 1000);
  }
  latest.set(view.store, { key, clouds });
  return clouds;
}

/** @param {number[]} latencies */
function meanOf(latencies) {
  if (latencies.length < REQUESTS_MIN) return null;
  return latencies.reduce((sum, one) => sum + one) / latencies.length;
}

/** @param {View} view */
function atThisLoad(view) {
  return latenciesByLoad(view).get(utilisation(view)) ?? [];
}

/** @param {View} view */
function describe(view) {
  const { waiting } = view.state.nodes.service.state;
  const rows = [...latenciesByLoad(view)]
    .sort(([a], [b]) => a - b)
    .map(([percent, latencies]) => {
      const mean = meanOf(latencies);
      const theory_ms = Math.round(view.settings.service_ms / (1 - percent / 100));
      return [
        `${percent} %`,
        latencies.length,
        mean === null ? "too few requests" : `${Math.round(mean)} ms`,
        percent < 100 ? `${theory_ms} ms` : "unbounded",
      ];
    });
  const columns = ["Utilisation", "Requests", "Measured mean", "Theory"];
  return {
    summary: `The worker is ${utilisation(view)} % utilised, with ${waiting} in its queue.`,
    parts: [{ title: "Latency at each load that you have tried", columns, rows }],
  };
}

export default definePicture(
  draw,
  {
    utilisation,
    measured: (view) => atThisLoad(view).length,
    latency: (view) => meanOf(atThisLoad(view)),
  },
  describe,
);
