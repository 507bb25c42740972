// @ts-check
// The customers and the rented units of a round on a graph (labs/parts/clients/rounds.py).
import { dragAlong, drawHandle } from "../input/sliders.js";
import { centre, cross, path } from "../shapes.js";
import { drawIcon } from "./icons.js";

/** @import { Area, DrawingView, Scene, Tone } from "../types.js" */

/** @type {Record<string, Tone>} For the letters of served, lost and pending visits. */
export const OUTCOME_TONES = { s: "ok", l: "bad", p: "info" };

/**
 * Divides an area into equal cells, row by row.
 * @param {Area} area
 * @param {number} columns
 * @returns {Area[]}
 */
export function divideArea({ x, y, width, height }, columns, rows = 1, gap = 4) {
  const [across, down] = [(width + gap) / columns, (height + gap) / rows];
  return Array.from({ length: columns * rows }, (_, index) => ({
    x: x + (index % columns) * across,
    y: y + Math.floor(index / columns) * down,
    width: across - gap,
    height: down - gap,
  }));
}

/**
 * Draws a customer in each cell, and crosses out those who were lost.
 * @param {Scene} scene
 * @param {Area[]} cells
 * @param {string} outcomes A letter for each customer who has arrived.
 */
export function drawOutcomes(scene, cells, outcomes) {
  for (const [index, cell] of cells.entries()) {
    const [point, size] = [centre(cell), Math.min(cell.width, cell.height)];
    if (outcomes[index] === "l") cross(scene, point, { r: size / 3 });
    else drawIcon(scene, point, "person", size, OUTCOME_TONES[outcomes[index]] ?? "empty");
  }
}

/**
 * Draws a slider under a row of cells, one for each option. A tap on a cell chooses it too.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} name
 * @param {Area[]} cells
 */
export function dragUnderCells(scene, view, name, cells) {
  const [first, last] = [cells[0], cells[cells.length - 1]];
  const [from, to] = [first, last].map((cell) => ({
    x: centre(cell).x,
    y: cell.y + cell.height + 16,
  }));
  const area = { ...first, width: last.x + last.width - first.x, height: first.height + 32 };
  const handle = dragAlong(scene, view, name, { from, to, area });
  if (!handle) return undefined;
  path(scene, [from, to], { tone: "track", heavy: true });
  path(scene, [from, handle.point], { tone: "info", heavy: true });
  drawHandle(scene, handle);
  return handle;
}
