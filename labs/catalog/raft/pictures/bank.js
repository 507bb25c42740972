// @ts-check
// The servers, log entries and messages that all figures of the bank draw alike.
import {
  around,
  between,
  centre,
  chooseFont,
  circle,
  clamp,
  cross,
  drawCrown,
  drawIcon,
  messagesIn,
  offerTap,
  path,
  rect,
  SMALL,
  text,
  widthOf,
} from "/static/player/drawing.js";
import { countQuorum, isLeader, listPayments } from "./bank-model.js";

/** @import { Area, DrawingView, Fields, Node, Point, Scene, Tone } from "/static/player/figure/types.js" */

/** @type {Tone[]} None is grey, green or red, which the legends use for other things. */
const TERM_TONES = [
  "info",
  "accent",
  "term-3",
  "term-4",
  "term-5",
  "term-6",
  "term-7",
  "term-8",
  "term-9",
  "term-10",
];

/** @param {number} term */
export function chooseTermTone(term) {
  return term ? TERM_TONES[(term - 1) % TERM_TONES.length] : "plain";
}

/**
 * A server has the colour of its term, unless it leads.
 * @param {Scene} scene
 * @param {Node} server
 * @param {Point} point
 * @param {number} radius
 */
export function drawServer(scene, server, point, radius) {
  const isUp = server.status === "up";
  const tone = isUp ? chooseTermTone(server.state.term) : "muted";
  const leads = isLeader(server);
  circle(scene, point, radius, isUp ? {} : { tone, fill: "tint" });
  if (leads) {
    circle(scene, point, radius, { tone: "leader", thick: true });
    drawCrown(scene, around(point, 2 * radius, 2 * radius), { isRound: true });
  } else circle(scene, point, radius, { tone, fill: "none", thick: isUp, dashed: !isUp });
  const size = radius > 24 ? "big" : "normal";
  text(scene, point.x, point.y, server.id, {
    size,
    strong: true,
    struck: !isUp,
  });
}

/**
 * Puts a power button on a server.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {Point} point
 * @param {number} radius
 */
export function offerPower(scene, view, server, point, radius) {
  if (scene.isExported) return;
  const [x, y] = [point.x + radius * 0.85, point.y + radius * 0.65];
  circle(scene, { x, y }, 9.5, { tone: "ink", fill: "solid" });
  path(scene, `M${x - 3.2} ${y - 2.8}a4.6 4.6 0 1 0 6.4 0M${x} ${y - 5.2}v4.6`, {
    tone: "inverse",
    layer: "shapes",
  });
  const [verb, action] = server.status === "down" ? ["Start", "restart"] : ["Stop", "crash"];
  offerTap(scene, view, `node ${server.id}`, {
    area: around(point, 2 * radius + 12, 2 * radius + 12),
    label: `${verb} ${server.id}${isLeader(server) ? ", the leader" : ""}`,
    action,
    args: { node: server.id },
  });
}

/**
 * An entry shows its index and term above its command, each as fully as there is room. It has the
 * colour of its term, and is filled once it is committed.
 * @param {Scene} scene
 * @param {Area} area
 * @param {Fields} entry
 */
export function drawEntry(scene, area, entry) {
  const { index, term, label, isCommitted } = entry;
  const tone = entry.tone ?? chooseTermTone(entry.term);
  if (!isCommitted) rect(scene, area, { fill: "tint" });
  rect(scene, area, { tone, fill: isCommitted ? "solid" : "none", dashed: !isCommitted });
  const { x, y } = centre(area);
  const lines = [
    [`#${index} · term ${term}`, `#${index} · t${term}`, `t${term}`],
    [label, label.replace(/(?<=^.).*€/, ""), label.includes("€") ? label[0] : "–"],
  ].slice(term && area.height >= 28 ? 0 : 1);
  for (const [row, forms] of lines.entries()) {
    const style = { ...SMALL, strong: isCommitted || forms[0] === label };
    const words = forms.find((form) => widthOf(form, style) <= area.width * 0.9) ?? forms[2];
    const offset = 13 * (row - (lines.length - 1) / 2);
    text(scene, x, y + offset, words, { ...style, tone: isCommitted ? "inverse" : tone });
  }
}

/**
 * A dot for each server of a quorum, around the point, of which `count` are filled.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Point} point
 * @param {{count: number, radius: number, tone: Tone}} tally
 */
export function drawQuorum(scene, view, point, tally) {
  const { count, radius, tone } = tally;
  const quorum = countQuorum(view);
  for (let seat = 0; seat < quorum; seat++) {
    const place = { x: point.x + (seat - (quorum - 1) / 2) * (2 * radius + 4), y: point.y };
    circle(scene, place, radius, { tone, fill: seat < count ? "solid" : "none" });
  }
}

/**
 * The messages between servers, each with the `part` of its way that it has travelled.
 * @param {DrawingView} view
 */
export function listFlights(view) {
  if (view.reduced) return [];
  return messagesIn(view, view.t_us - view.settings.latency_ms * 1000, view.t_us)
    .filter(({ type }) => /^(AppendEntries|RequestVote)/.test(type))
    .map((message) => ({
      ...message,
      part: clamp((view.t_us - message.t_us) / (message.arrives_us - message.t_us)),
    }));
}

/** @param {(part: number) => Point} locate */
export function traceCurve(locate) {
  return Array.from({ length: 33 }, (_, step) => locate(step / 32));
}

/**
 * Joins a server to the others in its row, and draws their messages on the arcs.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {{places: Record<string, Point>, depth: number}} row A negative depth bends upwards.
 */
export function drawArcs(scene, view, server, row) {
  const tone = chooseTermTone(server.state.term);
  const from = row.places[server.id];
  const flights = listFlights(view);
  for (const [peer, to] of Object.entries(row.places)) {
    if (peer === server.id) continue;
    const depth = row.depth * Math.sqrt(Math.abs(to.x - from.x) / view.width / 0.8);
    const locate = (/** @type {number} */ part) => ({
      x: between(from, to, (1 - Math.cos(Math.PI * part)) / 2).x,
      y: from.y + depth * Math.sin(Math.PI * part),
    });
    path(scene, traceCurve(locate), { tone, faint: true, dashed: !isLeader(server) });
    for (const { src, dst, type, fields, part } of flights) {
      const isOutward = src === server.id && dst === peer;
      if (isOutward && type === "RequestVote") drawIcon(scene, locate(part), "envelope", 18, tone);
      else if (isOutward) circle(scene, locate(part), 4.5, { tone, fill: "solid" });
      if (src !== peer || dst !== server.id || type !== "RequestVoteReply") continue;
      if (fields.vote_granted) circle(scene, locate(1 - part), 7, { tone: "ok", fill: "solid" });
      else cross(scene, locate(1 - part));
    }
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} name
 * @param {Area} area
 */
export function offerPayment(scene, view, name, area) {
  if (scene.isExported || listPayments(view, name).at(-1)?.outcome === "waiting") {
    scene.disableTarget(`pay ${name}`);
    return;
  }
  const label = `Let ${name} pay`;
  const { x, y } = centre(area);
  rect(scene, area, { tone: "ink", fill: "solid", radius: area.height / 2 });
  text(scene, x, y, area.width < 94 ? "Pay" : label, { tone: "inverse", strong: true });
  offerTap(scene, view, `pay ${name}`, { area, label, action: "pay", args: { customer: name } });
}

/**
 * A button that lets the server's election timeout expire.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} server
 * @param {Area} area
 */
export function offerCampaign(scene, view, { id }, area) {
  if (scene.isExported) return;
  const label = `Elect ${id}`;
  const { x, y } = centre(area);
  rect(scene, area, { tone: "ink", fill: "solid", radius: area.height / 2 });
  text(scene, x, y, label, { ...chooseFont(view), tone: "inverse", strong: true });
  offerTap(scene, view, `elect ${id}`, { area, label, action: "campaign", args: { node: id } });
}
