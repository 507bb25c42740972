// @ts-check
// The servers in a ring with their links and messages, their logs, and the bank's customers.
import {
  around,
  arrow,
  between,
  CAPTION,
  centre,
  circle,
  clamp,
  cross,
  definePicture,
  drawPerson,
  legend,
  locateOnRing,
  offerTap,
  path,
  rect,
  remaining,
  SMALL,
  sliceBetween,
  text,
  widthOf,
} from "/static/player/drawing.js";
import { chooseTermTone, drawServer, offerPower } from "./bank.js";
import { isLeader } from "./bank-model.js";
import { drawLogs } from "./free-play-logs.js";
import {
  CUSTOMERS,
  describe,
  findAlarm,
  judgeSide,
  listPartitions,
  readCluster,
  readCustomer,
  readTally,
  summarise,
} from "./free-play-model.js";

/** @import { Area, DrawingView, Message, Node, Point, Scene } from "/static/player/figure/types.js" */
/** @typedef {Record<string, Point>} Places */

const WIDE_FROM = 720;
const SCISSORS = "m6 -4l-9 6a2 2 0 1 0 .1 .1m8.9 1.9l-9 -6a2 2 0 1 1 .1 -.1";

/**
 * @param {DrawingView} view
 * @param {number} count Of the servers that take part.
 */
function layOut({ width }, count) {
  const isWide = width >= WIDE_FROM;
  const right = isWide ? Math.max(390, width * 0.53) : width;
  const people = { x: 1, y: isWide ? 84 : 30, width: 102, height: isWide ? 300 : 246 };
  const cluster = { x: 106, y: 22, width: right - 106, height: isWide ? 400 : 252 };
  const size = isWide ? 26 : 19;
  const radius = Math.min(isWide ? 150 : 86, cluster.width / 2 - size - 8);
  const logs = isWide
    ? { x: right + 20, y: 60, width: width - right - 22, height: 330 }
    : { x: 1, y: 304, width: width - 2, height: 43 + 22 * Math.max(5, count) };
  const ring = { centre: { x: centre(cluster).x, y: centre(cluster).y + 8 }, radius };
  return { people, cluster, ring, size, logs, height: isWide ? 440 : logs.y + logs.height };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { active, leader } = readCluster(view);
  const { people, cluster, ring, size, logs, height } = layOut(view, active.length);
  const places = Object.fromEntries(
    active.map(({ id }, index) => [id, locateOnRing(ring, index / active.length)]),
  );
  const cut = (/** @type {string[]} */ nodes) => view.send("partition", { nodes });
  const sliced = sliceBetween(scene, { area: cluster, places, cut });
  const sides = sliced.length
    ? [sliced, Object.keys(places).filter((id) => !sliced.includes(id))]
    : listPartitions(view);
  text(scene, view.width / 2, 9, summarise(view), {
    strong: true,
    tone: leader ? undefined : "bad",
  });
  for (const ids of sides.length > 1 ? sides : [])
    path(
      scene,
      traceIsland(
        ids.map((id) => places[id]),
        size + 11,
      ),
      { tone: judgeSide(view, ids).tone, fill: "tint" },
    );
  for (const server of active)
    drawMember(scene, view, server, places[server.id], size, ring.centre);
  drawLinks(scene, view, places);
  offerJoining(scene, view, {
    x: cluster.x + cluster.width - 62,
    y: cluster.y + 4,
    width: 60,
    height: 24,
  });
  const ends = { ...places, ...drawCustomers(scene, view, people) };
  for (const message of view.state.flight) drawMessage(scene, view, message, ends);
  drawLegend(scene, view, sides, cluster);
  drawLogs(scene, view, logs);
  return height;
}

/**
 * The outline that keeps a margin around the points.
 * @param {Point[]} points
 * @param {number} margin
 */
function traceIsland(points, margin) {
  return Array.from({ length: 72 }, (_, step) => {
    const { x, y } = locateOnRing({ centre: { x: 0, y: 0 }, radius: margin }, step / 72);
    const [outermost] = [...points].sort((a, b) => (b.x - a.x) * x + (b.y - a.y) * y);
    return { x: outermost.x + x, y: outermost.y + y };
  });
}

/**
 * A phone has one line, which explains the sides of a partition if there is one.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string[][]} sides
 * @param {Area} cluster
 */
function drawLegend(scene, view, sides, cluster) {
  const isWide = view.width >= WIDE_FROM;
  const y = cluster.y + cluster.height + 9;
  if (sides.length > 1) {
    const verdicts = [...sides]
      .sort((a, b) => b.length - a.length)
      .map((ids) => judgeSide(view, ids));
    const distinct = verdicts.slice(0, verdicts[0].text === verdicts[1].text ? 1 : 2);
    const x = Math.min(centre(cluster).x - 66 * distinct.length, view.width - 270);
    legend(
      scene,
      x,
      isWide ? y - 20 : y,
      distinct.map((verdict) => ({ ...verdict, fill: "soft", square: true })),
    );
    if (!isWide) return;
  }
  const { leader } = readCluster(view);
  const tone = chooseTermTone(leader?.state.term);
  /** @type {Parameters<typeof legend>[3]} */
  const marks = [
    { text: "heartbeat", tone },
    { text: "entry", tone, square: true },
    { text: "election timer", tone: "plain", line: true, thick: true },
    { text: "vote request", tone: "ok", fill: "soft" },
    { text: "vote", tone: "ok" },
  ];
  legend(scene, 36, y, isWide ? marks : leader ? marks.slice(0, 3) : marks.slice(2));
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} column
 * @returns {Places}
 */
function drawCustomers(scene, view, column) {
  const places = CUSTOMERS.map((name, index) => {
    const area = {
      ...column,
      y: column.y + (index * column.height) / CUSTOMERS.length,
      height: 56,
    };
    const customer = readCustomer(view, name);
    drawPerson(scene, area, customer);
    text(scene, centre(area).x, area.y + 65, customer.detail, CAPTION);
    return [name, { x: area.x + area.width - 10, y: area.y + 42 }];
  });
  return Object.fromEntries(places);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {Point} point
 * @param {number} radius
 * @param {Point} middle Of the ring. The label stands on the side that has no links.
 */
function drawMember(scene, view, server, point, radius, middle) {
  const left =
    server.status === "up" && !isLeader(server) && remaining(view, server.id, "election");
  if (left) {
    const dial = { centre: point, radius: radius + 6 };
    const arc = Array.from({ length: 33 }, (_, step) =>
      locateOnRing(dial, (clamp(left) * step) / 32),
    );
    path(scene, arc, { thick: true, layer: "shapes" });
  }
  drawServer(scene, server, point, radius);
  offerPower(scene, view, server, point, radius);
  const above = isLeader(server) ? radius * 1.9 : radius + 16; // clear of the crown
  const y = point.y + (point.y > middle.y + 1 ? radius + 16 : -above);
  const tally = readTally(server);
  if (!tally) return text(scene, point.x, y, `term ${server.state.term}`, CAPTION);
  const isAtSide = Math.abs(point.x - middle.x) > 2 * Math.abs(point.y - middle.y);
  const lines = isAtSide ? [tally.share, tally.unit] : [`${tally.share} ${tally.unit}`];
  const place = isAtSide
    ? { x: point.x, y: y + 7 * Math.sign(y - point.y) }
    : { x: between(middle, point, 1.12).x, y };
  drawTally(scene, place, lines, tally.isMajority ? "ok" : "warn");
}

/**
 * @param {Scene} scene
 * @param {Point} point
 * @param {string[]} lines
 * @param {"ok" | "warn"} tone
 */
function drawTally(scene, point, lines, tone) {
  const style = { ...SMALL, strong: true, tone };
  const width = Math.max(...lines.map((line) => widthOf(line, style))) + 12;
  const pill = around(point, width, 5 + 13 * lines.length);
  rect(scene, pill, { tone, radius: 9 });
  for (const [row, line] of lines.entries())
    text(scene, point.x, pill.y + 9 + 13 * row, line, style);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Places} places
 */
function drawLinks(scene, view, places) {
  const ids = Object.keys(places);
  for (const [first, a] of ids.entries())
    for (const [gap, b] of ids.slice(first + 1).entries()) {
      const faults = view.state.links.filter(({ src, dst }) =>
        [src, dst].every((id) => id === a || id === b),
      );
      const isCut = faults.some(({ how }) => how.cut);
      const tone = isCut ? "bad" : faults.length ? "warn" : "empty";
      path(scene, [places[a], places[b]], { tone, dashed: faults.length > 0, faint: isCut });
      // The middles of a large ring's longest links are too close together for a finger.
      const isLong = Math.min(gap + 1, ids.length - gap - 1) > 2;
      const shift = isLong ? (2 * (gap + 1) > ids.length ? 0.15 : -0.15) : 0;
      const point = between(places[a], places[b], 0.5 + shift);
      if (isCut) cross(scene, point, { r: 5 });
      else if (!scene.isExported) {
        circle(scene, point, 9, { fill: "tint" });
        path(scene, `M${point.x} ${point.y}${SCISSORS}`, { tone: "muted", layer: "shapes" });
      }
      offerTap(scene, view, `wire ${a} ${b}`, {
        area: around(point, 0, 0),
        label: `${faults.length ? "Repair" : "Cut"} the link between ${a} and ${b}`,
        action: faults.length ? "mend_link" : "cut",
        args: { a, b },
      });
    }
}

/**
 * While the run is paused, a message is a button that drops it.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Message} message
 * @param {Places} places
 */
function drawMessage(scene, view, message, places) {
  const { seq, src, dst, type, fields, t_us, arrives_us, fate } = message;
  const part = clamp((view.t_us - t_us) / (arrives_us - t_us));
  if (!places[src] || !places[dst] || (["lost", "cut"].includes(fate) && part >= 0.5)) return;
  const locate = (/** @type {number} */ way) => between(places[src], places[dst], 0.15 + 0.7 * way);
  const tone = type.startsWith("Client") ? "plain" : chooseTermTone(fields.term);
  if (view.reduced && view.playing) return arrow(scene, locate(0.3), locate(0.7), { tone });
  const point = locate(part);
  if (!view.playing && !scene.isExported) {
    circle(scene, point, 13, { tone: "ink" });
    offerTap(scene, view, `message ${seq}`, {
      area: around(point, 0, 0),
      label: `Drop ${type} from ${src} to ${dst}`,
      action: "drop_message",
      args: { message: seq },
    });
  }
  if (type.endsWith("Vote")) circle(scene, point, 6, { tone: "ok" });
  else if (type.endsWith("VoteReply") && !fields.vote_granted) cross(scene, point, { r: 4 });
  else if (type.endsWith("VoteReply")) circle(scene, point, 7, { tone: "ok", fill: "solid" });
  else if (type === "ClientRequest" || (type === "AppendEntries" && fields.entries.length))
    rect(scene, around(point, 15, 15), { tone, fill: "solid", radius: 3 });
  else circle(scene, point, type.endsWith("Reply") ? 3 : 5, { tone, fill: "solid" });
}

/**
 * A quiet button for the next spare, which does not compete with the headline actions.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function offerJoining(scene, view, area) {
  const { servers, members } = readCluster(view);
  const node = servers.find(({ id, status }) => status === "up" && !members.includes(id))?.id;
  if (!node || scene.isExported) return;
  const label = `Add ${node} to the cluster`;
  rect(scene, area, { tone: "wire", radius: area.height / 2 });
  text(scene, centre(area).x, centre(area).y, `Add ${node}`, SMALL);
  offerTap(scene, view, "add", { area, label, action: "add_server", args: { node } });
}

export default { ...definePicture(draw, {}, describe), findAlarm };
