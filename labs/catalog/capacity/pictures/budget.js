// @ts-check
// Orders run down through three resources, each with its queue and the units that the reader rents.
import {
  arrow,
  centre,
  clamp,
  definePicture,
  describeScores,
  divideArea,
  dragUnderCells,
  drawButton,
  drawIcon,
  drawOutcomes,
  drawScores,
  formatDollars,
  formatSeconds,
  HEADING,
  layOutBoard,
  makeNumbers,
  NOTE,
  readRound,
  rect,
  SMALL,
  side,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, View } from "/static/player/figure/types.js" */
/** @typedef {{id: string, label: string, dollars: number, work_ms: number}} Resource */

const SCORES = [
  { name: "lost", label: "Turned away" },
  { name: "cost", label: "Cost a day", format: formatDollars },
];
const NARROW = { crowd: 46, unit: 28, queue: 20 };
const WIDE = { crowd: 62, unit: 38, queue: 26 };
/** @type {Record<string, "database" | "ticket">} By the server that a web worker waits for. */
const ICONS = { pool: "database", database: "database", payment: "ticket" };

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { crowd, unit, queue } = view.narrow ? NARROW : WIDE;
  const { orders, resources } = view.constants.sale;
  const pitch = unit + queue + 54;
  const board = layOutBoard(view, crowd + 3 * pitch + 2);
  const { outcomes, round } = readRound(view);
  drawOutcomes(
    scene,
    divideArea({ x: 1, y: 1, width: board.width - 2, height: crowd }, orders / 3, 3, 2),
    outcomes,
  );
  for (const [index, resource] of resources.entries()) {
    const y = crowd + 6 + index * pitch;
    const line = { x: 24, y: y + 19, width: board.width - 33, height: queue };
    drawIcon(scene, { x: 10, y: y + 9 }, ICONS[resource.id] ?? "server", 18);
    if (index) arrow(scene, { x: 10, y: y - pitch + 22 }, { x: 10, y: y - 3 }, { tone: "wire" });
    drawQueue(scene, view, line, resource);
    const count = drawUnits(
      scene,
      view,
      { ...line, y: line.y + queue + 3, height: unit },
      resource,
    );
    text(scene, line.x, y + 9, `${resource.label}: ${count}`, HEADING);
    text(
      scene,
      line.x + line.width,
      y + 9,
      `$${resource.dollars} each, ${formatSeconds(resource.work_ms / 1000)}`,
      { ...NOTE, anchor: "end" },
    );
  }
  for (const [index, id] of ["database", "payment"].entries()) {
    const y = board.controls - 9 + 18 * index;
    drawIcon(scene, { x: 10, y }, ICONS[id], 14, "warn");
    text(scene, 24, y, `worker waits for ${id}`, NOTE);
  }
  drawButton(scene, view, "start", {
    area: { x: board.width - 121, y: board.controls - 17, width: 120, height: 34 },
    label: round ? "Replay" : "Start the sale",
    action: "start_sale",
  });
  drawScores(scene, view, board, SCORES);
  return board.height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {Resource} resource
 */
function drawQueue(scene, view, area, { id }) {
  const { status, state } = view.state.nodes[id];
  const [waiting, { x, y }] = [status === "down" ? 0 : state.waiting, side(area, "right")];
  rect(scene, area, { tone: waiting > 1 ? "bad" : "track", fill: "tint" });
  for (let place = 0; place < waiting; place++)
    drawIcon(
      scene,
      { x: area.x + (place + 0.6) * (area.height - 2), y },
      "person",
      area.height - 4,
      "bad",
    );
  text(scene, x - 6, y, status === "down" ? "stopped" : `queue: ${waiting}`, {
    ...SMALL,
    anchor: "end",
  });
}

/**
 * Returns the number of rented units, which follows the handle at once.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {Resource} resource
 */
function drawUnits(scene, view, area, { id, work_ms }) {
  const { status, state } = view.state.nodes[id];
  const cells = divideArea(area, view.constants.sale.units_max, 1, 3);
  const count = dragUnderCells(scene, view, id, cells)?.option.value ?? state.workers;
  for (const [index, cell] of cells.entries()) {
    const slot = index < count && status !== "down" && state.slots[index];
    const tone = index >= count ? "empty" : slot?.callee ? "warn" : "info";
    rect(scene, cell, {
      tone,
      fill: index < count ? "soft" : "none",
      dashed: index >= count,
      radius: 4,
    });
    if (!slot) continue;
    drawIcon(scene, centre(cell), ICONS[slot.callee] ?? "person", cell.height - 12, tone);
    if (slot.callee || view.reduced) continue;
    const width = cell.width * clamp((view.t_us - slot.began_us) / 1000 / work_ms);
    rect(
      scene,
      { x: cell.x, y: cell.y + cell.height - 3, width, height: 3 },
      { tone, fill: "solid", radius: 1 },
    );
  }
  return count;
}

/** @param {View} view */
function describe(view) {
  const { resources, rate_per_s } = view.constants.sale;
  const rows = resources.map((/** @type {Resource} */ { id, label, dollars, work_ms }) => {
    const { workers, working, waiting } = view.state.nodes[id].state;
    return [
      `${label} ($${dollars} each, ${formatSeconds(work_ms / 1000)} of work)`,
      workers,
      working,
      waiting,
    ];
  });
  return {
    summary: `The sale brings ${rate_per_s} orders a second. Each keeps its web worker until it is paid.`,
    parts: [
      { title: "Resources", columns: ["Resource", "Rented", "Occupied", "Queue"], rows },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(draw, makeNumbers(SCORES), describe);
