// @ts-check
// A load balancer above a row of machines. A replica is a tank that fills with its utilisation, and
// the requests that wait for it pile up above it.
import {
  around,
  CAPTION,
  centre,
  circle,
  cross,
  gauge,
  recentNotes,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Node, Scene, Tone, View } from "/static/player/figure/types.js" */

export const MACHINES_HEIGHT = 180;
const [TANK_TOP, TANK] = [88, 52];
const [PER_DOT, DOTS_MAX] = [5, 10]; // of a queue

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
export function drawMachines(scene, view) {
  const { zones } = view.constants;
  const balancer = around({ x: view.width / 2, y: 15 }, 128, 28);
  server(scene, view, balancer, { title: "Load balancer", icon: "server", tone: "accent" });
  const zoneWidth = view.width / zones.length;
  for (const [i, zone] of zones.entries()) {
    const nodes = Object.values(view.state.nodes).filter(
      ({ id }) => id.match(/^(.)\d$/)?.[1] === zone,
    );
    const area = { x: i * zoneWidth + 2, y: TANK_TOP - 6, width: zoneWidth - 4, height: TANK + 40 };
    if (view.show.zones) drawZone(scene, area, zone, nodes);
    const inset = view.show.zones ? 3 : -2;
    const column = (area.width - 2 * inset) / nodes.length;
    for (const [j, node] of nodes.entries()) {
      const x = area.x + inset + (j + 0.5) * column;
      const tank = around({ x, y: TANK_TOP + TANK / 2 }, Math.min(column - 5, 64), TANK);
      drawMachine(scene, view, tank, node, balancer);
    }
  }
  if (view.show.versions || view.show.zones) return;
  const dots = view.show.demand ? `, and a dot for ${PER_DOT} waiting` : "";
  text(scene, view.width / 2, 167, `Utilisation of each replica${dots}`, CAPTION);
}

/**
 * @param {Scene} scene
 * @param {Area} area
 * @param {string} zone
 * @param {Node[]} nodes
 */
function drawZone(scene, area, zone, nodes) {
  const isDown = nodes.every(({ status }) => status === "down");
  rect(scene, area, { tone: isDown ? "bad" : "wire", radius: 8, layer: "back" });
  const title = `Zone ${zone.toUpperCase()}${isDown ? ": down" : ""}`;
  text(scene, centre(area).x, area.y + area.height - 10, title, { ...SMALL, strong: true });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} tank
 * @param {Node} node
 * @param {Area} balancer
 */
function drawMachine(scene, view, tank, node, balancer) {
  const { x, y } = centre(tank);
  const labelY = tank.y + tank.height + 10;
  const isDown = node.status === "down";
  if (isDown || node.state.role !== "off")
    view.clickable(
      { type: "node", id: node.id },
      tank,
      `${isDown ? "Machine" : "Replica"} ${node.id}`,
    );
  if (isDown || node.state.role === "off") {
    rect(scene, tank, { tone: isDown ? "bad" : "wire", fill: "none", dashed: true });
    if (isDown) cross(scene, { x, y });
    text(scene, x, labelY, isDown ? "down" : "free", CAPTION);
    return;
  }
  const { tone, level, label, serves } = describeReplica(view, node);
  if (serves) {
    const way = wire(scene, side(balancer, "bottom"), side(tank, "top"), { bend: "y" });
    traffic(scene, view, way, "front", node.id, (kind) => kind === "Request" && { r: 4 });
  }
  rect(scene, tank, { tone });
  gauge(scene, around({ x, y }, tank.width - 8, tank.height - 8), level, { tone, upright: true });
  text(scene, x, labelY, label, SMALL);
  const dots = Math.min(DOTS_MAX, Math.round((node.state.queue ?? 0) / PER_DOT));
  for (let i = 0; i < dots; i++) {
    const point = { x: x + (i % 2 ? 4.5 : -4.5), y: tank.y - 6 - 8.5 * Math.floor(i / 2) };
    circle(scene, point, 4, { tone: "bad", fill: "solid" });
  }
}

/**
 * @param {DrawingView} view
 * @param {Node} node
 * @returns {{tone: Tone, level: number, label: string, serves?: boolean}}
 */
function describeReplica(view, node) {
  const { role, busy_percent } = node.state;
  const { version, ready } =
    view.state.nodes.control.state.places.find((/** @type {Node} */ { id }) => id === node.id) ??
    {};
  const label = (/** @type {string} */ words) => (view.show.versions ? `v${version || 1}` : words);
  if (role === "starting")
    return { tone: "warn", level: startedPart(view, node.id), label: label("new") };
  if (role === "stopping") return { tone: "muted", level: 0, label: label("stops") };
  if (version && !ready) return { tone: "warn", level: 0, label: label("new") };
  const tone = busy_percent > 95 ? "bad" : toneOfVersion(view, version);
  const percent = `${busy_percent}${view.narrow ? "" : " "}%`;
  if (node.state.dropped.includes("error"))
    return { tone: "bad", level: busy_percent / 100, label: label("fails"), serves: true };
  return { tone, level: busy_percent / 100, label: label(percent), serves: true };
}

/**
 * @param {View} view
 * @param {number} version
 * @returns {Tone}
 */
export function toneOfVersion(view, version) {
  return version === view.settings.broken_version ? "bad" : version > 1 ? "ok" : "info";
}

/**
 * How much of its start a replica has behind it.
 * @param {View} view
 * @param {string} id
 */
function startedPart(view, id) {
  const start_us = 1000 * view.settings.start_ms;
  const order = recentNotes(view, "start", start_us).findLast(({ fields }) => fields.place === id);
  return order ? (view.t_us - order.t_us) / start_us : 1;
}

/** @param {View} view */
export function describeMachines({ state: { nodes } }) {
  const machines = Object.values(nodes).filter(
    ({ id, status, state }) => /^.\d$/.test(id) && (status === "down" || state.role !== "off"),
  );
  const rows = machines.map(({ id, status, state }) => {
    const place = nodes.control.state.places.find((/** @type {Node} */ other) => other.id === id);
    const load = `${state.busy_percent} % utilised, ${state.queue ?? 0} waiting`;
    const work = place && !place.ready ? "not ready" : load;
    const phase = ["starting", "stopping"].includes(state.role) ? state.role : work;
    return [id, id[0].toUpperCase(), place?.version || 1, status === "down" ? "down" : phase];
  });
  return { title: "Replicas", columns: ["Machine", "Zone", "Version", "State"], rows };
}
