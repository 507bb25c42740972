// @ts-check
// Each machine is a lane across the day, and each order is a line down through the lanes.
import {
  centre,
  chooseFont,
  circle,
  clamp,
  cross,
  definePicture,
  describeScores,
  drawIcon,
  drawPowerButton,
  drawProduct,
  drawScores,
  drawStart,
  drawSwitch,
  findLimits,
  formatDollars,
  HEADING,
  layOutBoard,
  makeNumbers,
  NOTE,
  offerTap,
  path,
  readRound,
  rect,
  text,
} from "/static/player/drawing.js";
import { capitalise } from "./board.js";

/** @import { DrawingView, Fields, Scene, View } from "/static/player/figure/types.js" */

/** @typedef {ReturnType<typeof layOut>} Layout */

const SCORES = [
  { name: "lost", label: "Orders lost" },
  { name: "spent", label: "Spent on spares", format: formatDollars },
];
const [TOP, ROW, LANE, BOTTOM] = [38, 73, 32, 344];

/** @param {DrawingView} view */
function layOut(view) {
  const board = layOutBoard(view, BOTTOM + 16);
  /** @type {{services: Fields[], hours: number}} */
  const { services, hours } = view.constants.spares;
  const left = view.narrow ? 112 : 150;
  const step = (board.width - left - 1) / hours;
  const locateHour = (/** @type {number} */ hour) => left + (hour + 0.5) * step;
  const locateLane = (/** @type {string} */ machine) =>
    TOP +
    ROW * services.findIndex(({ id }) => machine.startsWith(id)) +
    LANE * (machine.endsWith("spare") ? 1.5 : 0.5);
  return { board, services, hours, left, step, locateHour, locateLane };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const layout = layOut(view);
  const { board, services, hours } = layout;
  text(scene, 2, 17, "1 order an hour", NOTE);
  text(scene, 2, BOTTOM, "Shirts sold", NOTE);
  for (const service of services) {
    drawMachine(scene, view, layout, service);
    drawSpare(scene, view, layout, service);
  }
  for (let hour = 0; hour < hours; hour++) drawTrip(scene, view, layout, hour);
  if ("lost" in findLimits(view) || readRound(view).bad_day)
    drawSwitch(scene, view, "bad_day", { x: 2, y: board.controls });
  drawStart(scene, view, board, "Replay");
  drawScores(scene, view, board, SCORES, readRound(view).bad_day);
  return board.height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {string} machine
 * @param {number[]} outage
 */
function drawLane(scene, view, { left, step, hours, locateLane }, machine, outage) {
  const lane = { x: left, y: locateLane(machine) - 13, width: hours * step, height: 26 };
  rect(scene, lane, { tone: "info", fill: "tint", layer: "back" });
  const gap =
    view.state.nodes[machine].status === "down"
      ? lane
      : { ...lane, x: left + outage[0] * step, width: outage.length * step };
  if (gap.width) rect(scene, gap, { tone: "bad", dashed: true, layer: "back" });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {Fields} service
 */
function drawMachine(scene, view, layout, { id, outage }) {
  const [node, y, name] = [view.state.nodes[id], layout.locateLane(id), capitalise(id)];
  const isDown = node.status === "down";
  const area = { x: 1, y: y - 15, width: layout.left - 7, height: 30 };
  drawLane(scene, view, layout, id, readRound(view).bad_day ? outage : []);
  rect(scene, area, { tone: isDown ? "bad" : "info", dashed: isDown });
  text(scene, 31, y, name, { ...HEADING, struck: isDown });
  if (!view.narrow)
    drawIcon(scene, { x: area.width - 16, y }, id === "database" ? id : "server", 20, "info");
  drawPowerButton(scene, view, node, { x: 16, y }, name, {
    area,
    action: "stop_only",
    args: { service: isDown ? "none" : id },
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {Fields} service
 */
function drawSpare(scene, view, layout, { id, price }) {
  const [y, isBought] = [layout.locateLane(`${id}-spare`), readRound(view).spares.includes(id)];
  const area = { x: 1, y: y - 13, width: layout.left - 7, height: 26 };
  if (isBought) drawLane(scene, view, layout, `${id}-spare`, []);
  else if (view.awaited?.includes("shop_closed")) return; // the guide's first step is the search
  rect(scene, area, { tone: isBought ? "info" : "ink", dashed: !isBought });
  text(scene, centre(area).x, y, `${isBought ? "✓" : "+"} Spare $${price}`, {
    ...chooseFont(view),
    strong: true,
  });
  offerTap(scene, view, `spare ${id}`, {
    area,
    label: `${isBought ? "Return the" : "Buy a"} spare for ${capitalise(id)}, $${price}`,
    confirmation: `You ${isBought ? "returned the" : "bought a"} spare for ${capitalise(id)}.`,
    action: "toggle_spare",
    args: { service: id },
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {number} hour
 */
function drawTrip(scene, view, { step, locateHour, locateLane }, hour) {
  const [trip, x, size] = [readRound(view).trips[hour], locateHour(hour), Math.min(step, 28)];
  const tone = trip?.outcome ? (trip.outcome === "ok" ? "ok" : "bad") : "plain";
  drawIcon(scene, { x, y: 17 }, "person", size, trip ? tone : "empty");
  if (!trip) return;
  const { machine, asked_us, served_by, outcome } = trip;
  const [start, lane] = [17 + size / 2, locateLane(machine)];
  const ahead = view.reduced ? 0 : 1 - clamp((view.t_us - asked_us) / view.constants.spares.hop_us);
  const y =
    outcome === "ok"
      ? BOTTOM
      : Math.max(start, lane - ahead * (machine.endsWith("spare") ? LANE : ROW));
  path(scene, `M${x} ${start}V${y}`, { tone });
  for (const id of served_by)
    circle(scene, { x, y: locateLane(id) }, size / 4.5, { tone: "info", fill: "solid" });
  if (outcome === "fail") cross(scene, { x, y }, { r: size / 3.6 });
  else drawProduct(scene, { x, y }, "shirt", size - 1);
}

/** @param {View} view */
function describe(view) {
  const { trips, spares, bad_day } = readRound(view);
  const rows = view.constants.spares.services.map((/** @type {Fields} */ { id, outage, price }) => [
    capitalise(id),
    view.state.nodes[id].status === "down"
      ? "stopped"
      : bad_day
        ? `down for ${outage.length} hours`
        : "running",
    `${spares.includes(id) ? "bought for" : "would cost"} $${price}`,
    trips.filter(
      (/** @type {Fields} */ trip) => trip.outcome === "fail" && trip.machine.startsWith(id),
    ).length,
  ]);
  return {
    summary: "One order comes each hour for twelve hours, and passes four services in turn.",
    parts: [
      { title: "Services", columns: ["Service", "Machine", "Spare", "Orders lost here"], rows },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(draw, makeNumbers(SCORES), describe);
