// A bar for each worker's request, split into work and waiting, beside the throughput that results.
import {
  CAPTION,
  circle,
  clamp,
  definePicture,
  NOTE,
  path,
  plot,
  rect,
  text,
  widthOf,
} from "/static/player/drawing.js";

const WORKERS_MAX = 32;
const HEIGHT = 280;
const AXIS_US_MIN = 2_500_000;

function draw(scene, view) {
  const { width, settings, t_us } = view;
  const longer = (workers) => 1 + ((workers - 1) * settings.service_contention_percent) / 100;
  const work_us = 1000 * settings.service_ms;
  const room = width * 0.42;
  const scale = room / Math.max(AXIS_US_MIN, work_us * longer(WORKERS_MAX));
  const running = requests(view);
  const row = Math.min(26, (HEIGHT - 62) / running.length);
  text(scene, 0, 8, "Workers", NOTE);
  const afterTitle = widthOf("Workers ", NOTE);
  text(scene, afterTitle, 8, "wait,", { ...NOTE, tone: "warn", strong: true });
  text(scene, afterTitle + 33, 8, "work", { ...NOTE, tone: "info", strong: true });
  path(scene, `M0 ${HEIGHT - 36}H${room}`, { tone: "wire" });
  for (const s of [0, 1, 2])
    text(scene, s * 1e6 * scale, HEIGHT - 23, `${s} s`, {
      ...CAPTION,
      anchor: s ? "middle" : "start",
    });
  text(scene, room / 2, HEIGHT - 7, "Time per request", CAPTION);
  for (const [i, { set_us, due_us }] of running.entries()) {
    const wait_us = Math.max(0, due_us - set_us - work_us);
    for (const [from_us, span_us, tone] of [
      [0, wait_us, "warn"],
      [wait_us, work_us, "info"],
    ]) {
      const height = (row - 2) * (tone === "warn" ? 0.5 : 1);
      const y = 24 + i * row + (row - 2 - height) / 2;
      const bar = { x: from_us * scale, y, width: span_us * scale, height };
      const done = clamp(t_us - set_us - from_us, 0, span_us);
      rect(scene, bar, { tone, fill: "solid", faint: true, radius: 1 });
      rect(scene, { ...bar, width: done * scale }, { tone, fill: "solid", radius: 1 });
    }
  }

  const ticks = [0, 8, 16, 24, WORKERS_MAX];
  const area = { x: room + 12, y: 0, width: width - room - 12, height: HEIGHT };
  const at = plot(
    scene,
    area,
    { title: "Workers", ticks },
    { title: "Requests per second", ticks },
  );
  const served = (workers) => (workers * 1e6) / work_us / longer(workers);
  const now = view.state.nodes.service.state.workers;
  path(scene, [at(0, 0), at(WORKERS_MAX, WORKERS_MAX * served(1))], { tone: "wire", dashed: true });
  const note = at(24, 28);
  text(scene, note.x, note.y, "linear scaling", { ...CAPTION, anchor: "end" });
  path(
    scene,
    Array.from({ length: now + 1 }, (_, n) => at(n, served(n))),
    { tone: "info" },
  );
  circle(scene, at(now, throughput(view)), 6, { tone: "info", fill: "solid" });
  return HEIGHT + 2;
}

/** When each worker began its request, and when it will finish. */
function requests({ state }) {
  return Object.entries(state.timers?.service ?? {})
    .filter(([name]) => /^w\d/.test(name))
    .sort(([a], [b]) => a.slice(1) - b.slice(1))
    .map(([, timer]) => timer);
}

function throughput(moment) {
  return requests(moment).reduce((sum, { set_us, due_us }) => sum + 1e6 / (due_us - set_us), 0);
}

function cost({ state, settings, show }) {
  const tuning = show.tuning_dollars?.[settings.service_contention_percent] ?? 0;
  return state.nodes.service.state.workers + tuning;
}

function describe(view) {
  const { workers } = view.state.nodes.service.state;
  const work_s = view.settings.service_ms / 1000;
  const wait_s = (work_s * (workers - 1) * view.settings.service_contention_percent) / 100;
  const items = [
    `Each request works for ${work_s} s, and waits ${wait_s.toFixed(2)} s for other workers.`,
    `Linear scaling would give ${workers / work_s} requests per second.`,
  ];
  const served = throughput(view).toFixed(1);
  return {
    summary: `Workers: ${workers}. Together they serve ${served} requests per second.`,
    parts: [{ title: "Where the time goes", items }],
  };
}

export default definePicture(draw, { throughput, cost }, describe);
