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
  drawIcon,
  drawPerson,
  HEADING,
  lastIndex,
  legend,
  locateOnRing,
  NOTE,
  offerTap,
  path,
  rect,
  remaining,
  roleOf,
  text,
} from "/static/player/drawing.js";
import { chooseTermTone, drawEntry, drawServer, offerPower } from "./bank.js";
import { isLeader } from "./bank-model.js";
import {
  CUSTOMERS,
  describe,
  findAlarm,
  listEntries,
  readCluster,
  readCustomer,
  summarise,
} from "./free-play-model.js";

/** @import { Area, DrawingView, Message, Node, Point, Scene } from "/static/player/figure/types.js" */
/** @typedef {Record<string, Point>} Places */

const WIDE = { ring: 128, server: 25, middle: 222, customers: 396, row: 52 };
const NARROW = { ring: 104, server: 20, middle: 178, customers: 322, row: 37 };
const NAMES_WIDTH = 52;
const ENTRY_WIDTH = 62;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const isWide = view.width >= 700;
  const sizes = isWide ? WIDE : NARROW;
  const width = isWide ? Math.max(370, view.width * 0.47) : view.width;
  const { active, leader } = readCluster(view);
  const ring = { centre: { x: width / 2, y: sizes.middle }, radius: sizes.ring };
  /** @type {Places} */
  const places = {};
  text(scene, width / 2, 11, summarise(view), { strong: true, tone: leader ? undefined : "bad" });
  for (const [index, server] of active.entries()) {
    places[server.id] = locateOnRing(ring, index / active.length);
    drawMember(scene, view, server, places[server.id], sizes.server, ring.centre);
  }
  drawLinks(scene, view, places);
  for (const [index, name] of CUSTOMERS.entries()) {
    const area = {
      x: (index * width) / 3 + 3,
      y: sizes.customers,
      width: width / 3 - 6,
      height: 56,
    };
    const customer = readCustomer(view, name);
    drawPerson(scene, area, customer);
    text(scene, centre(area).x, area.y + 67, customer.detail, CAPTION);
    places[name] = { x: centre(area).x, y: area.y - 6 };
  }
  for (const message of view.state.flight) drawMessage(scene, view, message, places);
  const foot = sizes.customers + 92;
  legend(scene, Math.max(2, width / 2 - 170), foot, [
    { text: "heartbeat", tone: "plain" },
    { text: "entry", tone: "plain", square: true },
    { text: "vote", tone: "ok" },
    { text: "election timer", tone: "plain", line: true, thick: true },
  ]);
  const [x, y] = isWide ? [width + 20, 0] : [2, foot + 16];
  const bottom = drawLogs(scene, view, { x, y, width: view.width - x - 2, height: sizes.row });
  return Math.max(foot + 12, bottom);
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
  const isLeft = point.x < middle.x - 1;
  const isTop = Math.abs(point.x - middle.x) < 1 && point.y < middle.y;
  const x = point.x + (isLeft ? -1 : 1) * (radius + 10);
  const y = point.y - (isTop ? 14 : 6);
  text(scene, x, y, `term ${server.state.term}`, { ...NOTE, anchor: isLeft ? "end" : "start" });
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
      else circle(scene, point, 4, { tone: "ink" });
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
  if (!view.playing) {
    circle(scene, point, 13, { tone: "ink" });
    offerTap(scene, view, `message ${seq}`, {
      area: around(point, 0, 0),
      label: `Drop ${type} from ${src} to ${dst}`,
      action: "drop_message",
      args: { message: seq },
    });
  }
  if (type.endsWith("Vote")) drawIcon(scene, point, "envelope", 18, tone);
  else if (type.endsWith("VoteReply") && !fields.vote_granted) cross(scene, point, { r: 4 });
  else if (type.endsWith("VoteReply")) circle(scene, point, 7, { tone: "ok", fill: "solid" });
  else if (type === "ClientRequest" || (type === "AppendEntries" && fields.entries.length))
    rect(scene, around(point, 15, 15), { tone, fill: "solid", radius: 3 });
  else circle(scene, point, type.endsWith("Reply") ? 3 : 5, { tone, fill: "solid" });
}

/**
 * Returns the bottom of the table.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} table Its height is that of one row.
 */
function drawLogs(scene, view, { x, y, width, height }) {
  const { servers, active, members } = readCluster(view);
  const count = Math.floor((width - NAMES_WIDTH) / ENTRY_WIDTH);
  const first = Math.max(1, Math.max(...servers.map(lastIndex)) - count + 1);
  const locate = (/** @type {number} */ index) => x + NAMES_WIDTH + (index - first) * ENTRY_WIDTH;
  text(scene, x, y + 11, "Logs", HEADING);
  legend(scene, x + NAMES_WIDTH, y + 11, [
    { text: "committed", tone: "plain", square: true },
    { text: "unconfirmed", tone: "plain", square: true, fill: "none", dashed: true },
  ]);
  text(scene, x, y + 36, "index", NOTE);
  for (let index = first; index < first + count; index++)
    text(scene, locate(index + 0.5) - 2, y + 36, index, CAPTION);
  for (const [row, server] of servers.entries()) {
    const top = y + 48 + row * height;
    const isSpare = !members.includes(server.id);
    text(scene, x, top + 8, server.id, HEADING);
    text(scene, x, top + 24, isSpare ? "spare" : roleOf(server).word, NOTE);
    const entries = listEntries(view, server).filter(({ index }) => index >= first);
    if (isSpare && (!active.includes(server) || !entries.length))
      offerJoining(scene, view, server.id, { x: locate(first), y: top, width: 180, height: 32 });
    else if (!entries.length && first > 1)
      text(scene, locate(first), top + 16, `Its log ends at index ${lastIndex(server)}.`, NOTE);
    for (const entry of entries)
      drawEntry(
        scene,
        { x: locate(entry.index), y: top, width: ENTRY_WIDTH - 3, height: 32 },
        entry,
      );
  }
  return y + 48 + servers.length * height;
}

/**
 * A quiet button, which does not compete with the headline actions.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} node
 * @param {Area} area
 */
function offerJoining(scene, view, node, area) {
  const label = `Add ${node} to the cluster`;
  rect(scene, area, { radius: area.height / 2 });
  text(scene, centre(area).x, centre(area).y, label);
  offerTap(scene, view, `add ${node}`, { area, label, action: "add_server", args: { node } });
}

export default { ...definePicture(draw, {}, describe), findAlarm };
