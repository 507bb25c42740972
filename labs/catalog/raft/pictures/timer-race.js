// @ts-check
// Election timeouts drain side by side, and the server whose timer is empty first asks for votes.
import {
  around,
  CAPTION,
  chooseFont,
  clamp,
  definePicture,
  dragAlong,
  drawGhost,
  drawPerson,
  keepTries,
  LABEL,
  NOTE,
  path,
  rect,
  roleOf,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { chooseTermTone, drawArcs, drawQuorum, drawServer, offerPower } from "./bank.js";
import { isLeader, listServers } from "./bank-model.js";
import {
  computeUsualWait,
  describe,
  listFailovers,
  measureWait,
  readAna,
  readTimeLeft,
  summarise,
} from "./timer-race-model.js";

/** @import { DrawingView, Node, Scene } from "/static/player/figure/types.js" */

const WIDE = { axis: 110, tube: 52, base: 196, radius: 27, depth: 80, height: 520 };
const NARROW = { axis: 42, tube: 24, base: 162, radius: 19, depth: 66, height: 502 };
const TOP = 56;
const SCALE_WIDTH = 24;
const FULL_MS = 800;
const WAITS_SHOWN = 3;

/** @param {DrawingView} view */
function layOut(view) {
  const sizes = view.narrow ? NARROW : WIDE;
  const column = (view.width - sizes.axis - SCALE_WIDTH) / view.settings.nodes;
  const locateLevel = (/** @type {number} */ ms) =>
    sizes.base - (sizes.base - TOP) * clamp(ms / FULL_MS);
  const row = sizes.base + 24 + sizes.radius;
  return { ...sizes, column, locateLevel, row, arcs: row + sizes.radius + 60 };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { column, row, radius, arcs, depth, height } = layOut(view);
  const servers = listServers(view);
  const places = Object.fromEntries(
    servers.map(({ id }, index) => [id, { x: SCALE_WIDTH + (index + 0.5) * column, y: arcs }]),
  );
  text(scene, view.width / 2, 16, summarise(view), {
    strong: true,
    size: view.narrow ? "small" : "big",
  });
  for (const server of servers) {
    const { x } = places[server.id];
    const { word } = roleOf(server);
    const isActive = word === "leader" || word === "candidate";
    drawTimer(scene, view, server, x);
    drawServer(scene, server, { x, y: row }, radius);
    text(scene, x, row + radius + 13, word === "candidate" && column < 60 ? "asking" : word, {
      ...chooseFont(view),
      strong: isActive,
    });
    text(scene, x, row + radius + 28, `term ${server.state.term}`, CAPTION);
    offerPower(scene, view, server, { x, y: row }, radius);
    drawBallot(scene, view, server, x);
    if (isActive) drawArcs(scene, view, server, { places, depth });
  }
  drawScale(scene, view);
  drawRange(scene, view);
  drawWaits(scene, view, arcs + depth + 4);
  return height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function drawScale(scene, view) {
  const { locateLevel } = layOut(view);
  for (let ms = 0; ms <= FULL_MS; ms += FULL_MS / 4)
    text(scene, SCALE_WIDTH - 2, locateLevel(ms), ms, { ...CAPTION, anchor: "end" });
  text(scene, SCALE_WIDTH - 4, TOP - 15, "ms", { ...CAPTION, anchor: "end" });
}

/**
 * The server's vote in its current term, at the end of its arc.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {number} x
 */
function drawBallot(scene, view, { status, state }, x) {
  if (status !== "up" || !state.voted_for) return;
  const { arcs, column } = layOut(view);
  const words = `${column > 96 ? "voted for" : "for"} ${state.voted_for}`;
  rect(scene, around({ x, y: arcs - 11 }, Math.min(92, column - 5), 22), { tone: "ok" });
  text(scene, x, arcs - 11, words, { ...SMALL, tone: "ok", strong: true });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {number} x
 */
function drawTimer(scene, view, server, x) {
  const { tube, base, column, locateLevel } = layOut(view);
  const { role, term, votes, raced_ms } = server.state;
  const fillTo = (/** @type {number} */ ms) => ({
    x: x - tube / 2,
    y: locateLevel(ms),
    width: tube,
    height: base - locateLevel(ms),
  });
  const left_ms = readTimeLeft(view, server);
  const tone = chooseTermTone(term);
  rect(scene, fillTo(FULL_MS), { tone: "track", fill: "tint", radius: 10, faint: !left_ms });
  if (server.status !== "up") return;
  const showsGhost = raced_ms > 0 && listServers(view).some(isLeader);
  if (isLeader(server) && !showsGhost) text(scene, x, base - 18, "no timer", CAPTION);
  if (left_ms) {
    rect(scene, fillTo(left_ms), {
      tone,
      fill: "solid",
      radius: 10,
    });
    if (role === "follower") text(scene, x, base + 12, `${left_ms} ms`, SMALL);
    else
      drawQuorum(scene, view, { x, y: base + 12 }, { count: votes.length, radius: 6, tone: "ok" });
  }
  if (!showsGhost) return;
  const ghost = { ...fillTo(raced_ms), x: x + tube / 2 + 4, width: tube / 4 };
  const verb = isLeader(server) ? "won with" : "had";
  const label = column < 104 ? `had ${raced_ms}` : `${verb} ${raced_ms} ms`;
  drawGhost(scene, view, ghost, {
    label,
    tone: isLeader(server) ? "leader" : "plain",
    radius: 3,
    at: { x, y: TOP - 15 },
  });
}

/**
 * The handle sets the top of the range from which the timeouts are drawn.
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function drawRange(scene, view) {
  const { axis, base, locateLevel } = layOut(view);
  const x = view.width - axis / 2;
  const [from, to] = [
    { x, y: base },
    { x, y: TOP },
  ];
  const handle = dragAlong(scene, view, "timeout", { from, to });
  if (!handle) return;
  const least_ms = handle.option.value;
  const y = locateLevel(2 * least_ms);
  const band = { x: SCALE_WIDTH, y, width: x - SCALE_WIDTH, height: locateLevel(least_ms) - y };
  rect(scene, band, { tone: "warn", fill: "tint", layer: "back" });
  path(scene, [from, to], { tone: "track", heavy: true });
  rect(scene, around(handle.point, 28, 34), { tone: "ink", fill: "solid", radius: 14 });
  path(scene, `M${x - 5} ${handle.point.y - 3}h10l-5 -8zm0 6h10l-5 8z`, {
    tone: "inverse",
    fill: "solid",
    layer: "shapes",
  });
  const lines = view.narrow
    ? ["timer", `${least_ms}–`, 2 * least_ms, "ms"]
    : ["Election timeout:", "random, from", `${least_ms} to ${2 * least_ms} ms`];
  for (const [row, line] of lines.entries())
    text(scene, x, base + 28 + 15 * row, line, { ...SMALL, strong: !row });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {number} y
 */
function drawWaits(scene, view, y) {
  const width = view.narrow ? view.width - 2 : Math.max(240, view.width * 0.38);
  drawPerson(scene, { x: 1, y, width, height: view.narrow ? 36 : 96 }, readAna(view));
  const [left, top] = view.narrow ? [0, y + 44] : [width + 24, y];
  const panel = { x: left, y: top, width: view.width - left, height: 96 };
  rect(scene, panel, { tone: "track", fill: "tint", radius: 12 });
  text(scene, left + 12, top + 16, "How long Ana waited", { ...LABEL, strong: true });
  const failovers = keepTries(view, "waits", listFailovers(view), ({ ended_us }) => ended_us);
  const waits = [
    { label: "with a leader", wait_ms: computeUsualWait(view), elections: 0 },
    ...failovers.map(({ wait_ms, timeouts, elections }) => ({
      label: `timeout ${timeouts}`,
      wait_ms,
      elections,
    })),
  ];
  if (waits.length === 1)
    text(scene, left + 12, top + 58, "Each leader that you stop adds a bar.", NOTE);
  const shown = waits.slice(-WAITS_SHOWN);
  const room = panel.width - (shown.some(({ elections }) => elections > 1) ? 265 : 190);
  const scale = Math.max(10, room) / Math.max(600, ...shown.map(({ wait_ms }) => wait_ms));
  for (const [row, wait] of shown.entries()) {
    const isLatest = wait === waits.at(-1);
    const bar = { x: left + 120, y: top + 31 + 20 * row, width: wait.wait_ms * scale, height: 14 };
    text(scene, left + 12, bar.y + 7, wait.label, NOTE);
    rect(scene, bar, {
      tone: wait === waits[0] ? "ok" : "warn",
      fill: "solid",
      faint: !isLatest,
      radius: 4,
    });
    const reason = wait.elections > 1 ? `, ${wait.elections} elections` : "";
    text(scene, bar.x + bar.width + 6, bar.y + 7, `${wait.wait_ms} ms${reason}`, {
      ...LABEL,
      strong: isLatest,
    });
  }
}

export default definePicture(draw, { wait: measureWait }, describe);
