// @ts-check
// A large file under two placement policies: where one block's replicas are, and a square for each
// block, which is red once all its replicas are gone.
import {
  around,
  CAPTION,
  cross,
  definePicture,
  path,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, Style } from "/static/player/figure/types.js" */

const POLICIES = { random: "Random placement", aware: "Rack awareness" };
const [RACKS, GRID, GAP] = [44, 132, 20];
/** @type {Style} */
const LOST = { tone: "bad", fill: "solid" };

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { state } = view.state.nodes.cluster;
  const width = (Math.min(view.width - 4, 700) - GAP) / 2;
  const columns = view.narrow ? 25 : 50;
  const pitch = width / columns;
  const bottom = GRID + (pitch * view.constants.large_blocks) / columns;
  const left = view.width / 2 - width - GAP / 2;
  for (const [i, [policy, title]] of Object.entries(POLICIES).entries()) {
    const x = left + i * (width + GAP);
    text(scene, x + width / 2, 10, title, { strong: true });
    if (!state[`${policy}_holders`].length) continue;
    text(scene, x + width / 2, 30, `Replicas of block ${state[`${policy}_example`]}`, CAPTION);
    drawRacks(scene, view, x, width, state[`${policy}_holders`], state.racks_lost);
    const count = view.constants.large_blocks.toLocaleString("en");
    const lost = state[`${policy}_gone`].length;
    const words = lost ? `${lost} of ${count} blocks lost` : `All ${count} blocks`;
    text(scene, x + width / 2, GRID - 11, words, lost ? { ...SMALL, tone: "bad" } : CAPTION);
    const grid = { x, y: GRID, width, height: bottom - GRID };
    drawBlocks(scene, grid, pitch, state[`${policy}_gone`]);
  }
  return bottom + 2;
}

/**
 * @param {Scene} scene
 * @param {Area} area
 * @param {number} pitch
 * @param {number[]} gone The numbers of the lost blocks.
 */
function drawBlocks(scene, area, pitch, gone) {
  const { x, y, width, height } = area;
  const [columns, rows] = [width, height].map((length) => Math.round(length / pitch));
  rect(scene, area, { tone: "info", radius: 0, layer: "back" });
  const lines = [
    ...Array.from({ length: columns - 1 }, (_, i) => `M${x + (i + 1) * pitch} ${y}v${height}`),
    ...Array.from({ length: rows - 1 }, (_, i) => `M${x} ${y + (i + 1) * pitch}h${width}`),
  ];
  path(scene, lines.join(""), { tone: "wire", faint: true });
  const squares = gone.map((block) => {
    const [across, down] = [(block - 1) % columns, Math.floor((block - 1) / columns)];
    return `M${x + across * pitch} ${y + down * pitch}h${pitch}v${pitch}h${-pitch}z`;
  });
  path(scene, squares.join(""), { ...LOST, layer: "shapes" });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {number} left
 * @param {number} width
 * @param {string[]} holders The data nodes that got a replica.
 * @param {number} lost How many racks.
 */
function drawRacks(scene, view, left, width, holders, lost) {
  const { racks, per_rack } = view.constants;
  const pitch = width / racks;
  for (let rack = 0; rack < racks; rack++) {
    const [x, isLost] = [left + (rack + 0.5) * pitch, rack < lost];
    const frame = around({ x, y: RACKS + 32 }, pitch - 6, 66);
    rect(scene, frame, { tone: isLost ? "bad" : "wire", dashed: isLost, layer: "back" });
    text(scene, x, RACKS + 9, `Rack ${rack + 1}`, { ...SMALL, tone: isLost ? "bad" : undefined });
    for (let i = 0; i < per_rack; i++) {
      const at = { x, y: RACKS + 26 + 15 * i };
      rect(scene, around(at, frame.width - 10, 13), { tone: "muted", fill: "none", radius: 2 });
      if (!holders.includes(`d${rack * per_rack + i + 1}`)) continue;
      if (isLost) cross(scene, at, { r: 4 });
      else rect(scene, around(at, 9, 9), { tone: "info", fill: "solid", radius: 1 });
    }
  }
}

/** @param {import("/static/player/figure/types.js").View} view */
function describe(view) {
  const { state } = view.state.nodes.cluster;
  const { racks, per_rack, large_blocks } = view.constants;
  const rackOf = (/** @type {string} */ node) => Math.ceil(Number(node.slice(1)) / per_rack);
  const rows = Object.entries(POLICIES).map(([policy, title]) => [
    title,
    state[`${policy}_holders`].map(rackOf).sort().join(", ") || "none yet",
    `${state[`${policy}_gone`]?.length ?? 0} of ${large_blocks}`,
  ]);
  const columns = ["Policy", "Racks of one block's replicas", "Blocks lost"];
  return {
    summary: `Racks lost: ${state.racks_lost} of ${racks}.`,
    parts: [{ title: "The same file, stored twice", columns, rows }],
  };
}

export default definePicture(draw, {}, describe);
