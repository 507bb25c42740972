// Two clients above a primary and its standby. Below them are the monitor with its latest health
// checks, and the four steps of the latest failover or the failovers at each threshold.
import {
  around,
  CAPTION,
  cells,
  definePicture,
  drawCrown,
  legend,
  link,
  NOTE,
  rect,
  remaining,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const CLIENTS = { A: 1, B: 5 };
const ROLES = { primary: "leader", standby: "info", promoting: "accent", fenced: "warn" };
const STEPS = [
  ["Detect", "the failure"],
  ["Fence", "stop old one"],
  ["Promote", "the standby"],
  ["Re-route", "the clients"],
];
const ORDERS_SHOWN = 2;
const THRESHOLDS = 6;
const TRIED_MS = 18_000; // a shorter trial would have to be extrapolated
const SPAN_MS = 20_000; // as in the number beside the picture
const CHECK = { tone: "plain", r: 4 };

const detectionOf = ({ state, constants }, threshold) =>
  (threshold * state.nodes.monitor.state.interval_ms) / 1000 + constants.timeout_us / 1e6;
const lastOf = ({ orders }) => orders.at(-1)?.number ?? 0;
const toTenths = (t_us) => t_us - (t_us % 100_000);
const titleOf = (id) => `Database ${id.at(-1)}`;

function draw(scene, view) {
  const { nodes } = view.state;
  const { databases } = view.constants;
  const span = Math.min(view.width - 4, 560);
  const left = (view.width - span) / 2;
  const width = Math.min(200, span / 2 - 22);
  const boxOf = (i, y, height) => ({ x: left + i * (span - width), y, width, height });
  const lift = view.show.tally ? 26 : 0; // without their orders, the databases are lower
  const boxes = databases.map((_, i) => boxOf(i, 96, 70 - lift));
  const monitor = around({ x: view.width / 2, y: 222 - lift }, Math.min(span, 340), 52);
  const isCached = nodes.monitor.state.routing === "DNS";
  const route = isCached ? "DNS cache:" : view.show.tally ? "uses" : "virtual IP:";
  for (const [i, [id, tone]] of Object.entries(CLIENTS).entries()) {
    const box = boxOf(i, 2, 56);
    const { primary } = nodes[id].state;
    server(scene, view, box, {
      title: `Client ${id}`,
      tone,
      lines: [`${route} ${titleOf(primary)}`],
      level: isCached ? (remaining(view, id, "ttl") ?? 0) : undefined,
    });
    const to = side(boxes[databases.indexOf(primary)], "top");
    const way = wire(scene, side(box, "bottom"), to, { bend: "y" });
    traffic(scene, view, way, id, primary, () => ({ tone }));
  }
  link(scene, view, ["db1", side(boxes[0], "right")], ["db2", side(boxes[1], "left")], {
    look: () => ({ tone: "info", fill: "soft", r: 4, leg: 0 }),
  });
  for (const [i, id] of databases.entries()) {
    const top = { x: monitor.x + (0.3 + 0.4 * i) * monitor.width, y: monitor.y };
    link(scene, view, ["monitor", top], [id, side(boxes[i], "bottom")], {
      look: (kind) => kind === "Probe" && CHECK,
    });
    database(scene, view, boxes[i], nodes[id]);
  }
  checks(scene, view, monitor, nodes.monitor.state);
  (view.show.tally ? tally : steps)(scene, view, { x: left, y: 256 - lift, width: span });
  const expiry = view.narrow ? "TTL left" : "time until the DNS cache expires (TTL)";
  const bottom = view.show.tally ? 364 : 330;
  legend(scene, left + 4, bottom - 8, [
    { text: "order", tone: 1 },
    { text: "replication", tone: "info", fill: "soft" },
    { text: "check", tone: CHECK.tone },
    ...(isCached ? [{ text: expiry, tone: 1, gauge: true }] : []),
  ]);
  return bottom;
}

function database(scene, view, box, { id, status, state }) {
  const isUp = status === "up";
  const tone = isUp ? ROLES[state.role] : "muted";
  const { x } = side(box, "top");
  rect(scene, box, { radius: 8, tone, dashed: !isUp });
  if (tone === "leader") drawCrown(scene, box);
  text(scene, x, box.y + 14, titleOf(id), { strong: true });
  const [from, to] = twice(view);
  const ahead = to > from ? `, at order ${state.orders.at(-1).number}` : "";
  const role = state.role === "fenced" ? "fenced: lease ended" : state.role + ahead;
  const lost = state.role === "primary" && isUp ? lostBy(view, id) : 0;
  const words = lost ? `primary, ${lost} ${lost === 1 ? "order" : "orders"} lost` : role;
  const style = { size: "small", tone: lost ? "bad" : tone, strong: true };
  text(scene, x, box.y + 31, isUp ? words : "stopped", style);
  if (view.show.orders) orders(scene, view, box, state);
  else if (!view.show.tally) text(scene, x, box.y + 52, `newest order: #${lastOf(state)}`, SMALL);
}

function orders(scene, view, box, state) {
  const [from, to] = twice(view);
  // in a split brain, both databases show the same order numbers
  const shared = state.orders.filter(({ number }) => to > from && number <= to);
  const shown = (shared.length ? shared : state.orders).slice(-ORDERS_SHOWN);
  const items = Array.from({ length: ORDERS_SHOWN }, (_, i) => {
    const { number, client } = shown[i] ?? {};
    const look = number > from && number <= to ? { tone: "bad", fill: "solid" } : {};
    return client ? { text: `#${number} by ${client}`, tone: CLIENTS[client], ...look } : null;
  });
  cells(scene, { x: box.x + 5, y: box.y + 43, width: box.width - 10, height: 21 }, items);
}

function checks(scene, view, box, { results, misses, threshold }) {
  rect(scene, box, { radius: 8 });
  text(scene, box.x + 10, box.y + 14, "Monitor", { strong: true, anchor: "start" });
  const words = `missed in a row: ${misses}, threshold: ${threshold}`;
  const style = { size: "small", anchor: "end", tone: misses ? "bad" : "muted" };
  text(scene, box.x + box.width - 10, box.y + 14, words, style);
  const items = Array.from({ length: view.constants.results_kept }, (_, i) => {
    if (i >= results.length) return null;
    return results[i] ? { text: "✓", tone: "ok" } : { text: "✗", tone: "bad", fill: "solid" };
  });
  cells(scene, { x: box.x + 8, y: box.y + 27, width: box.width - 16, height: 19 }, items);
}

/** When the latest failover began, and when each of its steps ended. */
function momentsOf({ state: { nodes } }) {
  const { steps_us, primary } = nodes.monitor.state;
  const clients = Object.keys(CLIENTS).map((id) => nodes[id].state);
  const isDone = steps_us.length === 4 && clients.every((one) => one.primary === primary);
  const moved_us = Math.max(...clients.map((one) => one.moved_us), steps_us.at(-1));
  // rounded first, so that the steps add up to the total that is shown
  return (isDone ? [...steps_us, moved_us] : steps_us).map(toTenths);
}

function steps(scene, view, { x, y, width }) {
  const moments = momentsOf(view);
  for (const [i, [step, what]] of STEPS.entries()) {
    const [from_us, to_us] = [moments[i], moments[i + 1]];
    const isSkipped = step === "Fence" && !view.state.nodes.monitor.state.fencing;
    const time =
      from_us === undefined ? "–" : `${(((to_us ?? view.t_us) - from_us) / 1e6).toFixed(1)} s`;
    const tone = from_us === undefined || isSkipped ? "track" : to_us === undefined ? "warn" : "ok";
    const box = { x: x + (i * width) / 4 + 2, y, width: width / 4 - 4, height: 5 };
    const middle = side(box, "top").x;
    rect(scene, box, { tone, fill: "solid", radius: 2 });
    text(scene, middle, y + 15, `${i + 1} ${step}`, { ...SMALL, strong: true });
    text(scene, middle, y + 30, what, CAPTION);
    text(scene, middle, y + 46, isSkipped ? "skipped" : time, SMALL);
  }
}

/** Over each threshold stand the false failovers that it caused. Below hangs its detection time. */
function tally(scene, view, { x, y, width }) {
  const { threshold, tally: rows } = view.state.nodes.monitor.state;
  const measured = rows.filter(({ used_ms }) => used_ms >= TRIED_MS);
  const [column, axis, reach] = [(width - 92) / THRESHOLDS, y + 56, 30];
  const rateOf = ({ failovers, used_ms }) => (SPAN_MS * failovers) / used_ms;
  const highest = Math.max(1, ...measured.map(rateOf));
  text(scene, x + 2, axis - 40, "False failovers", { ...NOTE, tone: "bad" });
  text(scene, x + 2, axis - 25, `per ${SPAN_MS / 1000} s`, { ...NOTE, tone: "bad" });
  text(scene, x + 2, axis, "Threshold", NOTE);
  text(scene, x + 2, axis + 25, "Time to detect", { ...NOTE, tone: "warn" });
  text(scene, x + 2, axis + 40, "a real crash", { ...NOTE, tone: "warn" });
  for (let one = 1; one <= THRESHOLDS; one++) {
    const middle = x + 92 + (one - 0.5) * column;
    const bar = (top, height, tone) =>
      rect(
        scene,
        { x: middle - 12, y: top, width: 24, height },
        { tone, fill: "solid", radius: 2 },
      );
    if (one === threshold)
      rect(scene, around({ x: middle, y: axis }, column, 114), { tone: "accent", layer: "back" });
    text(scene, middle, axis, one, { ...SMALL, strong: true });
    const tried = measured.find((row) => row.threshold === one);
    const up = tried ? (reach * rateOf(tried)) / highest : 0;
    bar(axis - 10 - up, up, "bad");
    text(scene, middle, axis - 18 - up, tried ? Math.round(rateOf(tried)) : "?", SMALL);
    const down = (reach * detectionOf(view, one)) / detectionOf(view, THRESHOLDS);
    bar(axis + 10, down, "warn");
    text(
      scene,
      middle,
      axis + 19 + down,
      `${Number(detectionOf(view, one).toPrecision(2))} s`,
      SMALL,
    );
  }
}

/** The order numbers after the first and up to the second were given out by both databases. */
function twice({ state: { nodes }, constants }) {
  const [old, current] = constants.databases
    .map((id) => nodes[id].state)
    .sort((a, b) => a.epoch - b.epoch);
  if (old.epoch === current.epoch || old.role === "standby" || current.role !== "primary")
    return [0, 0];
  const last = Math.min(...[old, current].map(lastOf));
  return [current.inherited, Math.max(current.inherited, last)];
}

/** How many acknowledged orders this primary lacks, as the check `NoLostWrites` counts them. */
function lostBy({ state: { nodes }, constants }, id) {
  const { state } = nodes[id];
  const other = nodes[constants.databases.find((one) => one !== id)];
  const otherServes = other.status === "up" && other.state.role === "primary";
  if (otherServes || other.state.epoch > state.epoch) return 0;
  return Math.max(0, (state.acknowledged ?? 0) + (other.state.acknowledged ?? 0) - lastOf(state));
}

export default definePicture(draw, {
  took(moment) {
    const moments = momentsOf(moment);
    return moments.length ? ((moments[4] ?? moment.t_us) - moments[0]) / 1e6 : null;
  },
  detection: (view) => detectionOf(view, view.state.nodes.monitor.state.threshold),
  conflicts(moment) {
    const [from, to] = twice(moment);
    return to - from;
  },
});
