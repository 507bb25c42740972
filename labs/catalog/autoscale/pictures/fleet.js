// The machines, and below them one of three things: the requests against the capacity, the versions
// over time, or the replicas that the controller wants against those that it sees.
import {
  around,
  CAPTION,
  cells,
  definePicture,
  fieldAt,
  HEADING,
  legend,
  NOTE,
  outcomesAt,
  path,
  plot,
  recentNotes,
  rect,
  text,
} from "/static/player/drawing.js";
import { describeMachines, drawMachines, MACHINES_HEIGHT, toneOfVersion } from "./machines.js";

const [STEP_US, SPAN_S] = [500_000, 20]; // of a chart
const SECONDS_AGO = { title: "Seconds ago", ticks: [0, 5, 10, 15, SPAN_S], reversed: true };
const SLOTS = 6;
const [HARM_PERCENT, HARM_S_MAX] = [4, 6];
const NEWS = {
  lost: "A replica has stopped answering.",
  unhealthy: "A replica keeps failing its probes.",
  start: "It is starting a replica.",
  stop: "It is stopping a replica.",
};

function draw(scene, view) {
  drawMachines(scene, view);
  const { demand, versions } = view.show;
  const height = !demand && !versions ? 100 : view.narrow ? 118 : 170;
  const area = { x: 0, y: MACHINES_HEIGHT, width: view.width, height };
  (demand ? drawRequests : versions ? drawVersions : drawController)(scene, view, area);
  return MACHINES_HEIGHT + height;
}

/** The moments of a chart's columns, the newest first, each with its age in seconds. */
function listColumns({ t_us }) {
  const last = Math.floor(t_us / STEP_US);
  const length = Math.min((SPAN_S * 1e6) / STEP_US, last);
  return Array.from({ length }, (_, i) => [(last - i) * STEP_US, (i * STEP_US) / 1e6]);
}

function drawColumn(scene, at, age_s, from, to, style) {
  const [top, bottom] = [at(age_s + STEP_US / 1e6, to), at(age_s, from)];
  const size = { width: bottom.x - top.x - 1, height: bottom.y - top.y };
  if (size.height > 0) rect(scene, { ...top, ...size }, { fill: "solid", radius: 1, ...style });
}

function drawRequests(scene, view, area) {
  const { store, settings, constants } = view;
  const at = plot(scene, area, SECONDS_AGO, { title: "Requests/s", ticks: [0, 250, 500] });
  const perReplica = (constants.workers * 1000) / settings.work_ms;
  const capacity = [];
  for (const [at_us, age_s] of listColumns(view)) {
    const { ok, failed } = outcomesAt(store, at_us, STEP_US);
    const [served, all] = [ok, ok + failed].map((count) => (count * 1e6) / STEP_US);
    drawColumn(scene, at, age_s, 0, served, { tone: "info" });
    // a single failure must not vanish
    if (failed) drawColumn(scene, at, age_s, served, Math.max(all, served + 15), { tone: "bad" });
    const ready = at_us < 1e6 ? settings.replicas : fieldAt(store, "control", "ready", at_us);
    if (ready === undefined) continue;
    capacity.push(at(age_s, ready * perReplica), at(age_s + STEP_US / 1e6, ready * perReplica));
  }
  path(scene, capacity, { tone: "plain", thick: true, layer: "shapes" });
  legend(scene, area.width - 244, area.y + 8, [
    { text: "served", tone: "info", square: true },
    { text: "failed", tone: "bad", square: true },
    { text: "capacity", tone: "plain", thick: true, line: true },
  ]);
}

function drawVersions(scene, view, area) {
  const at = plot(scene, area, SECONDS_AGO, { title: "Replicas", ticks: [0, 2, 4, SLOTS] });
  for (const [at_us, age_s] of listColumns(view)) {
    const places = view.named("places", fieldAt(view.store, "control", "places", at_us) ?? []);
    const stack = places.toSorted((a, b) => b.ready - a.ready || a.version - b.version);
    for (const [i, { version, ready }] of stack.entries()) {
      const style = ready ? { tone: toneOfVersion(view, version) } : { tone: "warn", fill: "soft" };
      drawColumn(scene, at, age_s, i + 0.08, i + 1, style);
    }
  }
  const versions = [1, 2, 3].map((n) => ({ text: `v${n}`, tone: toneOfVersion(view, n) }));
  const entries = [...versions, { text: "not ready", tone: "warn", fill: "soft" }];
  legend(
    scene,
    area.width - 240,
    area.y + 8,
    entries.map((entry) => ({ ...entry, square: true })),
  );
}

function drawController(scene, view, area) {
  const { replicas, ready, running } = view.state.nodes.control.state;
  const box = around({ x: area.width / 2, y: area.y + 51 }, Math.min(area.width - 4, 460), 94);
  const hasCounted = Boolean(findCount(view));
  rect(scene, box, { tone: hasCounted && ready < replicas ? "warn" : "wire", radius: 8 });
  text(scene, box.x + 10, box.y + 16, "Controller", HEADING);
  const news = Object.keys(NEWS)
    .flatMap((name) => recentNotes(view, name, 1000 * view.settings.start_ms))
    .sort((a, b) => a.seq - b.seq)
    .at(-1);
  const idle = countPending(view) ? "No machine is free." : "It probes every replica.";
  const doing = news ? NEWS[news.name] : idle;
  text(scene, box.x + box.width - 10, box.y + 16, doing, { ...CAPTION, anchor: "end" });
  const missing = (i) => (i < running ? { tone: "warn" } : { tone: "bad", dashed: true });
  const rows = [
    [`wants ${replicas}`, replicas, () => ({ tone: "muted", fill: "solid" })],
    [
      hasCounted ? `sees ${ready} ready` : "has no answers yet",
      hasCounted ? Math.max(replicas, ready) : 0,
      (i) => (i < ready ? { tone: "info", fill: "solid" } : missing(i)),
    ],
  ];
  const pitch = (box.width - 110) / Math.max(SLOTS, replicas, ready);
  for (const [row, [label, length, styleOf]] of rows.entries()) {
    const y = box.y + 33 + 28 * row;
    text(scene, box.x + 10, y + 11, label, NOTE);
    const items = Array.from({ length }, (_, i) => styleOf(i));
    cells(scene, { x: box.x + 100, y, width: pitch * length, height: 22 }, items);
  }
}

function errors({ store, t_us }) {
  const { ok, failed } = outcomesAt(store, t_us, 2_000_000);
  return ok + failed ? (100 * failed) / (ok + failed) : null;
}

/** The wanted replicas for which no working machine is left. */
function countPending({ state: { nodes } }) {
  const working = Object.values(nodes).filter(
    ({ id, status }) => /^.\d$/.test(id) && status === "up",
  );
  return Math.max(0, nodes.control.state.replicas - working.length);
}

/** For how many seconds in a row requests have failed while the controller missed no replica. */
function countUnnoticed({ store, t_us, state }) {
  const isUnnoticed = (at_us) => {
    const { ok, failed } = outcomesAt(store, at_us, 1_000_000);
    const isContent =
      fieldAt(store, "control", "ready", at_us) >= state.nodes.control.state.replicas;
    return isContent && 100 * failed > HARM_PERCENT * (ok + failed);
  };
  let seconds = 0;
  while (seconds < HARM_S_MAX && isUnnoticed(t_us - seconds * 1e6)) seconds++;
  return seconds;
}

/** What the controller knows, or nothing before it has first counted the replicas. */
function findCount({ state }) {
  const known = state.nodes.control.state;
  return known.running ? known : undefined;
}

/** The ready replicas that run the version which the controller wants. */
function updated(view) {
  const known = findCount(view);
  return known?.places.filter(({ ready, version }) => ready && version === known.version).length;
}

function describeDemand(view) {
  const perReplica = (view.constants.workers * 1000) / view.settings.work_ms;
  const step_s = 4;
  const rows = listColumns(view)
    .filter(([, age_s]) => age_s % step_s === 0)
    .map(([at_us, age_s]) => {
      const { ok, failed } = outcomesAt(view.store, at_us, step_s * 1e6);
      const rates = [ok, failed].map((count) => Math.ceil(count / Math.min(step_s, at_us / 1e6)));
      const ready =
        at_us < 1e6 ? view.settings.replicas : fieldAt(view.store, "control", "ready", at_us);
      return [age_s, ...rates, ready === undefined ? "unknown" : Math.round(ready * perReplica)];
    });
  return {
    title: "Requests per second",
    columns: ["Seconds ago", "Served", "Failed", "Capacity"],
    rows,
  };
}

function describe(view) {
  const count = findCount(view);
  return {
    summary: count
      ? `Replicas wanted: ${count.replicas}. Ready: ${count.ready}.`
      : "The controller has not counted the replicas yet.",
    parts: [describeMachines(view), ...(view.show.demand ? [describeDemand(view)] : [])],
  };
}

export default definePicture(
  draw,
  {
    errors,
    updated,
    pending: countPending,
    unnoticed: countUnnoticed,
    ready: (view) => findCount(view)?.ready,
    bill: (view) => findCount(view)?.cost_dollars,
  },
  describe,
);
