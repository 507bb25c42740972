// Ana and Ben above a primary, its standby and their monitor. Below them, each of three faults has
// a timeline of its latest failover.
import {
  around,
  CAPTION,
  cells,
  centre,
  circle,
  definePicture,
  divideArea,
  dragUnderCells,
  drawButton,
  drawCrown,
  drawDatabase,
  drawPerson,
  drawPowerButton,
  drawSwitch,
  gauge,
  HEADING,
  keepTries,
  LABEL,
  link,
  NOTE,
  offerTap,
  path,
  rect,
  remaining,
  SMALL,
  side,
  text,
  traffic,
  widthOf,
  wire,
} from "/static/player/drawing.js";

const PEOPLE = { A: "Ana", B: "Ben" };
const FAULTS = {
  plug: { label: "Pull the plug", action: "pull_plug", asks: "How long is the outage?" },
  wire: { label: "Cut the wire", action: "cut_wire", asks: "Is an order lost?" },
  stall: { label: "Stall briefly", action: "stall", asks: "Is there a needless failover?" },
};
const STEPS = [
  { name: "Detect", tone: "warn" },
  { name: "Fence", tone: "accent" },
  { name: "Promote", tone: "info" },
  { name: "Re-route", tone: "muted" },
];
const ROLES = {
  primary: { words: "primary", tone: "leader" },
  standby: { words: "standby", tone: "muted" },
  promoting: { words: "being promoted", tone: "info" },
  fenced: { words: "fenced: lease ended", tone: "accent" },
};
const THRESHOLD_MAX = 8;
const AXIS_US = 8_200_000;
const ROW = 44;
const TOP = { databases: 84, monitor: 192, switches: 288, steps: 319, rows: 330 };

const titleOf = (id) => `Database ${id.at(-1)}`;
const countOf = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;
const drillsOf = ({ state }) => state.nodes.monitor.state.drills ?? [];
const databasesOf = ({ state, constants }) => constants.databases.map((id) => state.nodes[id]);
const isPrimary = ({ status, state }) => status === "up" && state.role === "primary";
const isReady = (view) => drillsOf(view).every((drill) => drill.is_over);

/** The orders that an old primary confirmed in this drill, and that its successor lacks. */
function listLost(view, fault = drillsOf(view).at(-1)?.fault) {
  return databasesOf(view)
    .flatMap(({ state }) => state.lost ?? [])
    .filter((order) => order.fault === fault);
}

/** The latest drill of a fault, as far as it has come. */
function readResult(view, fault) {
  const drill = drillsOf(view).find((one) => one.fault === fault);
  if (!drill) return undefined;
  const { steps_us, ended_us, is_over } = drill;
  const end_us = ended_us || (is_over ? steps_us[0] + AXIS_US : view.t_us);
  const moments_us = [...steps_us, end_us].map((t_us) => t_us - steps_us[0]);
  const failed = Object.keys(PEOPLE)
    .flatMap((id) => view.state.nodes[id].state.failed ?? [])
    .reduce((sum, one) => sum + (one.fault === fault ? one.orders : 0), 0);
  return {
    moments_us,
    failed,
    outage: Math.round(moments_us.at(-1) / 100_000) / 10,
    lost: listLost(view, fault).length,
    needless: Number(steps_us.length > 1),
    isOver: is_over && ended_us > 0,
  };
}

/** The longest outage that a guide's goal allows. */
function findLimit({ awaited }) {
  const bound = awaited?.join(" ").match(/outage <= ([\d.]+)/);
  return bound ? Number(bound[1]) : undefined;
}

function judge(view, fault, { outage, failed, lost, needless, isOver }) {
  const passed = isOver ? "ok" : undefined;
  if (fault === "plug") {
    const [brief, limit] = [`${outage.toFixed(1)} s`, findLimit(view)];
    const tone = limit === undefined ? undefined : outage > limit ? "bad" : passed;
    return { brief, words: `${brief} outage, ${countOf(failed, "order")} failed`, tone };
  }
  if (fault === "wire") {
    const brief = `${lost} lost`;
    if (lost) return { brief, words: `${countOf(lost, "confirmed order")} lost`, tone: "bad" };
    return { brief, words: isOver ? "one primary, no order lost" : "none lost yet", tone: passed };
  }
  if (needless) return { brief: "failover", words: "a needless failover", tone: "bad" };
  const words = isOver ? "no failover, nobody noticed" : "the monitor waits";
  return { brief: "no failover", words, tone: passed };
}

function describePerson(view, id) {
  const lost = listLost(view).filter(({ client }) => client === id).length;
  if (view.state.nodes[id].state.is_served === false)
    return { outcome: "cannot order", tone: "bad" };
  if (lost) return { outcome: `${countOf(lost, "order")} lost`, tone: "bad" };
  return { outcome: "order confirmed", tone: "ok" };
}

function describeRole(view, { status, state }) {
  if (status !== "up") return { words: status === "down" ? "no power" : "paused", tone: "bad" };
  if (databasesOf(view).every(isPrimary)) return { words: "one of two primaries", tone: "bad" };
  if (state.stalled_checks) return { words: "primary, stalling", tone: "warn" };
  return ROLES[state.role];
}

function draw(scene, view) {
  const { nodes } = view.state;
  const span = Math.min(view.width - 2, 560);
  const left = (view.width - span) / 2;
  const width = Math.min(210, span / 2 - 16);
  const column = (i, y, height) => ({ x: left + i * (span - width), y, width, height });
  const databases = databasesOf(view);
  const boxes = databases.map((_, i) => column(i, TOP.databases, 72));
  const monitor = { x: left, y: TOP.monitor, width: span, height: 76 };

  for (const [i, id] of Object.keys(PEOPLE).entries()) {
    const target = boxes[view.constants.databases.indexOf(nodes[id].state.primary)];
    const end = { x: centre(target).x + (i ? 14 : -14), y: target.y };
    drawCustomer(scene, view, id, column(i, 0, 54), end);
  }
  link(scene, view, ["db1", side(boxes[0], "right")], ["db2", side(boxes[1], "left")], {
    look: () => ({ tone: "info", fill: "soft", r: 4, leg: 0 }),
  });
  for (const [i, node] of databases.entries()) {
    const foot = side(boxes[i], "bottom");
    const way = link(scene, view, ["monitor", { x: foot.x, y: monitor.y }], [node.id, foot], {
      look: (kind) => kind === "Probe" && { tone: "plain", r: 4 },
    });
    const { x, y } = way(0.5);
    text(scene, x + (i ? -16 : 16), y, "checks", { ...CAPTION, anchor: i ? "end" : "start" });
    drawServer(scene, view, boxes[i], node);
    if (!isReady(view) || node.id !== nodes.monitor.state.primary) continue;
    const corner = { x: boxes[i].x + width - 11, y: boxes[i].y + 8 };
    const tap = { action: FAULTS.plug.action, args: {} };
    drawPowerButton(scene, view, node, corner, "the primary", tap);
    drawScissors(scene, view, { x, y });
  }
  drawMonitor(scene, view, monitor);
  drawSwitch(scene, view, "fencing", { x: left + 2, y: TOP.switches });
  drawSwitch(scene, view, "routing", { x: boxes[1].x, y: TOP.switches });
  drawSteps(scene, view, { x: left, y: TOP.steps, width: span });
  for (const [i, fault] of Object.keys(FAULTS).entries())
    drawDrill(scene, view, fault, { x: left, y: TOP.rows + i * ROW, width: span });
  return TOP.rows + 3 * ROW;
}

function drawCustomer(scene, view, id, area, end) {
  const { nodes } = view.state;
  const person = describePerson(view, id);
  drawPerson(scene, area, { name: PEOPLE[id], ...person });
  const { x, y } = side(area, "bottom");
  const isLeft = x < view.width / 2;
  const way = wire(scene, { x: x + (isLeft ? -14 : 14), y }, end, { bend: "y", tone: person.tone });
  traffic(scene, view, way, id, nodes[id].state.primary, () => ({ tone: "info", r: 5 }));
  if (nodes.monitor.state.routing !== "DNS") return;
  const label = { x: isLeft ? area.x + 4 : area.x + area.width - 30, y: y + 10 };
  text(scene, label.x, label.y, "DNS", NOTE);
  const bar = { x: label.x, y: label.y + 8, width: 26, height: 4 };
  gauge(scene, bar, remaining(view, id, "ttl") ?? 0, { tone: "muted" });
}

function drawServer(scene, view, box, node) {
  const { words, tone } = describeRole(view, node);
  const { x } = centre(box);
  drawDatabase(scene, box, node.status === "up" ? tone : "empty");
  if (isPrimary(node)) drawCrown(scene, { ...box, x: box.x + 6, y: box.y + 4 });
  text(scene, x, box.y + 12, titleOf(node.id), { ...SMALL, strong: true });
  text(scene, x, box.y + 34, words, { ...SMALL, strong: true, tone });
  const isOld = node.id !== view.state.nodes.monitor.state.primary;
  const lost = isOld ? listLost(view).map(({ number }) => number) : [];
  const orders = node.state.orders.slice(-2).map(({ number, client }) => ({
    text: `#${number} ${PEOPLE[client]}`,
    ...(lost.includes(number) && node.state.role !== "standby" && { tone: "bad", fill: "solid" }),
  }));
  cells(scene, around({ x, y: box.y + 53 }, 132, 18), [orders[0] ?? null, orders[1] ?? null]);
}

function drawScissors(scene, view, point) {
  const { x, y } = point;
  scene.lift(() => {
    circle(scene, point, 11, { tone: "ink", fill: "solid" });
    const blades = `M${x + 6} ${y - 4}l-9 6a2 2 0 1 0 .01 .01M${x + 6} ${y + 4}l-9 -6a2 2 0 1 1 .01 -.01`;
    path(scene, blades, { tone: "inverse", layer: "shapes" });
  });
  const tap = { label: "Cut the monitor off from the primary", action: FAULTS.wire.action };
  offerTap(scene, view, "scissors", { area: around(point, 0, 0), ...tap });
}

function drawMonitor(scene, view, box) {
  const { misses, threshold } = view.state.nodes.monitor.state;
  rect(scene, box, { radius: 8 });
  const row = { x: box.x + 8, y: box.y + 24, width: box.width - 16, height: 20 };
  const places = divideArea(row, THRESHOLD_MAX, 1, 3);
  const count = dragUnderCells(scene, view, "threshold", places)?.option.value ?? threshold;
  text(scene, row.x, box.y + 13, "Monitor", HEADING);
  const rule = `fails over after ${countOf(count, "missed check")}`;
  text(scene, row.x + row.width, box.y + 13, rule, { ...SMALL, anchor: "end" });
  for (const [i, place] of places.entries()) {
    const [isUsed, isMissed] = [i < count, i < Math.min(misses, count)];
    const fill = isMissed ? "solid" : isUsed ? "soft" : "none";
    rect(scene, place, { tone: isUsed ? "warn" : "empty", fill, dashed: !isUsed, radius: 4 });
    const { x, y } = centre(place);
    const tone = isMissed ? "inverse" : isUsed ? undefined : "muted";
    text(scene, x, y, isMissed ? "✕" : i + 1, { ...SMALL, tone });
  }
}

function drawSteps(scene, view, { x, y, width }) {
  const { fencing } = view.state.nodes.monitor.state;
  for (const [i, { name, tone }] of STEPS.entries()) {
    const struck = name === "Fence" && !fencing;
    const area = { x: x + (i * width) / 4, y: y - 9, width: width / 4 - 3, height: 18 };
    rect(scene, area, { tone, fill: struck ? "none" : "tint", dashed: struck, radius: 3 });
    text(scene, centre(area).x, y, `${i + 1} ${name}`, { ...SMALL, struck });
  }
}

function drawDrill(scene, view, fault, { x, y, width }) {
  const { label, action, asks } = FAULTS[fault];
  const area = { x, y: y + 6, width: 106, height: 34 };
  if (isReady(view)) drawButton(scene, view, fault, { area, label, action });
  else {
    const tone = drillsOf(view).at(-1).fault === fault ? "plain" : "muted";
    rect(scene, area, { tone, fill: "none", dashed: tone === "muted", radius: 17 });
    text(scene, centre(area).x, centre(area).y, label, { tone, strong: true });
  }

  const track = { x: x + 112, y: y + 22, width: width - 115, height: 17 };
  const locate = (t_us) => track.x + track.width * Math.min(1, t_us / AXIS_US);
  rect(scene, track, { tone: "track", fill: "tint", radius: 3 });
  const result = readResult(view, fault);
  const verdict = result && judge(view, fault, result);
  const { threshold, fencing, routing } = view.state.nodes.monitor.state;
  const key = `${threshold} ${fencing} ${routing}`;
  const tries = result?.isOver
    ? [{ key, brief: verdict.brief, end_us: result.moments_us.at(-1) }]
    : [];
  const before = keepTries(view, fault, tries, (one) => one.key).findLast((one) => one.key !== key);
  if (before) {
    const outline = { ...track, width: locate(before.end_us) - track.x };
    rect(scene, outline, { tone: "muted", fill: "none", dashed: true, radius: 3 });
    const words = `before: ${before.brief}`;
    const right = track.x + track.width - 4;
    if (locate(result?.moments_us.at(-1) ?? 0) < right - widthOf(words, SMALL) - 4)
      text(scene, right, centre(track).y, words, { ...CAPTION, anchor: "end" });
  }
  if (result) {
    const sign = { ok: "✓ ", bad: "✕ " }[verdict.tone] ?? "";
    const style = { ...LABEL, strong: true, tone: verdict.tone };
    text(scene, track.x, y + 12, sign + verdict.words, style);
    drawBar(scene, track, result.moments_us.map(locate));
  } else text(scene, track.x, y + 12, asks, NOTE);
  const limit = fault === "plug" && findLimit(view);
  if (!limit) return;
  const mark = `M${locate(limit * 1e6)} ${track.y}v${track.height + 3}`;
  path(scene, mark, { tone: "ok", thick: true, layer: "shapes" });
  if (!result && !before)
    text(scene, locate(limit * 1e6) + 6, centre(track).y, `goal: ${limit} s`, {
      ...LABEL,
      tone: "ok",
    });
}

/** `edges` are where the drill began, and where each of its steps has ended. */
function drawBar(scene, track, edges) {
  for (const [i, { name, tone }] of STEPS.slice(0, edges.length - 1).entries()) {
    const area = { ...track, x: edges[i], width: edges[i + 1] - edges[i] };
    if (area.width < 1) continue;
    rect(scene, area, { tone, radius: 3 });
    const fits = (words) => widthOf(words, SMALL) + 4 <= area.width;
    const words = [`${i + 1} ${name}`, `${i + 1}`].find(fits) ?? "";
    text(scene, centre(area).x, centre(area).y, words, SMALL);
  }
}

function describeDrill(view, fault) {
  const { label, asks } = FAULTS[fault];
  const result = readResult(view, fault);
  if (!result) return [label, `Not tried with these settings. ${asks}`, "none"];
  const { moments_us } = result;
  const steps = STEPS.slice(0, moments_us.length - 1).map(
    ({ name }, i) => `${name} ${((moments_us[i + 1] - moments_us[i]) / 1e6).toFixed(1)} s`,
  );
  return [label, judge(view, fault, result).words, steps.join(", ")];
}

function describe(view) {
  const { nodes } = view.state;
  const { misses, threshold, fencing, routing } = nodes.monitor.state;
  const roles = databasesOf(view).map(
    (node) => `${titleOf(node.id)}: ${describeRole(view, node).words}.`,
  );
  const people = Object.entries(PEOPLE).map(
    ([id, name]) =>
      `${name} calls ${titleOf(nodes[id].state.primary)}: ${describePerson(view, id).outcome}.`,
  );
  return {
    summary: `${roles.join(" ")} ${people.join(" ")}`,
    parts: [
      {
        title: "Monitor",
        items: [
          `It fails over after ${countOf(threshold, "missed check")}, and has counted ${misses}.`,
          `Fencing is ${fencing ? "on" : "off"}, and clients are re-routed by ${routing}.`,
        ],
      },
      {
        title: "Drills",
        columns: ["Fault", "Result", "Steps"],
        rows: Object.keys(FAULTS).map((fault) => describeDrill(view, fault)),
      },
    ],
  };
}

/** A guide gets a number only once its drill is over. */
const score = (fault, name) => (view) => {
  const result = readResult(view, fault);
  return result?.isOver ? result[name] : null;
};

export default definePicture(
  draw,
  {
    outage: score("plug", "outage"),
    lost: score("wire", "lost"),
    needless: score("stall", "needless"),
  },
  describe,
);
