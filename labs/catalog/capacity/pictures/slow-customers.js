// @ts-check
// Two queues share a row of workers. Below, the customers line up from the fastest to the slowest.
import {
  around,
  CAPTION,
  centre,
  clamp,
  definePicture,
  describeScores,
  divideArea,
  dragUnderCells,
  drawButton,
  drawIcon,
  drawPerson,
  drawScores,
  findLimits,
  HEADING,
  LABEL,
  layOutBoard,
  makeNumbers,
  NAMES,
  NOTE,
  path,
  readRound,
  rect,
  side,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, Tone, View } from "/static/player/figure/types.js" */

/** @param {number} ms */
const formatLatency = (ms) => `${(ms / 1000).toFixed(2)} s`;
const SCORES = Object.entries({ mean: "Mean", median: "Median", p99: "p99" }).map(
  ([name, label]) => ({ name, label, format: formatLatency, isLate: true }),
);
const NARROW = { worker: 36, chart: 150 };
const WIDE = { worker: 46, chart: 200 };
const ICON = 14;
const TOP_MS = 3_500;
const TAIL_FROM = 95; // the percentile that gives the p99 away

/**
 * The customers who have their answer, fastest first.
 * @param {View} view
 */
function lineUp(view) {
  /** @type {number[]} */
  const latencies = readRound(view).latencies_ms;
  return latencies
    .map((ms, index) => ({
      ms,
      name: NAMES[index % NAMES.length],
      isBig: view.constants.tail.big_baskets.includes(index),
    }))
    .filter(({ ms }) => ms)
    .sort((a, b) => a.ms - b.ms);
}

/** @param {View} view */
const findMarked = (view, percentile = readRound(view).choices.percentile) =>
  readRound(view).is_over ? lineUp(view)[percentile - 1] : undefined;

/** @param {View} view */
const isTailKnown = (view) => readRound(view).choices.uncovered >= TAIL_FROM;

/** @param {View} view */
const listScores = (view) => (isTailKnown(view) ? SCORES : SCORES.slice(0, 2));

/** @param {{ms: number, isBig: boolean}} customer */
const describeWait = ({ ms, isBig }) => `${formatLatency(ms)}, ${isBig ? "big" : "small"} basket`;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { worker, chart } = view.narrow ? NARROW : WIDE;
  const board = layOutBoard(view, worker + chart + 156);
  const { choices, round } = readRound(view);
  drawCheckout(scene, view, { x: 2, y: 66, width: board.width - 4, height: worker });
  const area = { x: 24, y: worker + 122, width: board.width - 43, height: chart };
  const bars = divideArea(area, view.constants.tail.customers, 1, view.narrow ? 0.6 : 1.5);
  const handle = dragUnderCells(scene, view, "percentile", bars);
  const percentile = handle?.option.value ?? choices.percentile;
  const uncovered =
    !handle || isTailKnown(view) ? bars.length : Math.max(percentile, choices.uncovered);
  drawBars(scene, view, bars.slice(0, uncovered));
  if (round && uncovered < bars.length)
    drawCurtain(scene, { ...bars[uncovered], width: area.x + area.width - bars[uncovered].x });
  if (round) drawLevels(scene, view, area);
  else drawArrivals(scene, view, area);
  path(scene, `M${centre(bars[percentile - 1]).x} ${area.y}v${chart + 4}`, {
    tone: "ink",
    layer: "shapes",
  });
  text(
    scene,
    2,
    area.y - 11,
    `${bars.length} customers${round ? ", fastest first" : " at the door"}`,
    HEADING,
  );
  text(scene, board.width - 2, area.y - 11, `Marker: p${percentile}`, { anchor: "end" });
  const marked = findMarked(view, percentile);
  const row = around({ x: board.width / 2, y: board.controls }, Math.min(board.width - 4, 360), 34);
  if (marked)
    drawPerson(scene, row, {
      name: marked.name,
      outcome: describeWait(marked),
      tone: marked.ms > view.constants.limits.tail.p99 ? "bad" : "ok",
    });
  else
    drawButton(scene, view, "start", {
      area: around(centre(row), 150, 34),
      label: round ? "Replay" : "Open the shop",
      action: "open_shop",
    });
  drawScores(scene, view, board, listScores(view));
  return board.height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area Of the workers.
 */
function drawCheckout(scene, view, area) {
  const cells = divideArea(area, view.constants.tail.workers, 1, 6);
  const borders = cells.slice(1).map((cell) => ({ ...cell, x: cell.x - cell.width / 2 - 3 }));
  const handle = dragUnderCells(scene, view, "small", borders);
  const small = handle?.option.value ?? readRound(view).choices.small;
  path(scene, `M${handle?.point.x ?? cells[small].x - 3} ${area.y - 4}v${area.height + 10}`, {
    tone: "ink",
    thick: true,
    layer: "shapes",
  });
  drawLane(scene, view, cells.slice(0, small), area.width / 2, false);
  drawLane(scene, view, cells.slice(small).reverse(), area.width / 2, true);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area[]} cells Its workers, from the edge of the picture inwards.
 * @param {number} room For its queue.
 * @param {boolean} isBig
 */
function drawLane(scene, view, cells, room, isBig) {
  const { slots, waiting } = view.state.nodes[isBig ? "bulk" : "service"].state;
  const { x, y } = side(cells[0], isBig ? "right" : "left");
  const [tone, anchor] = /** @type {[Tone, "start" | "end"]} */ (
    isBig ? ["accent", "end"] : ["info", "start"]
  );
  const size = isBig ? 24 : 16;
  text(scene, x, 9, isBig ? "Big baskets" : "Small baskets", { anchor, tone, strong: true });
  text(scene, x, 26, `${cells.length} worker${cells.length > 1 ? "s" : ""}, ${waiting} waiting`, {
    ...NOTE,
    anchor,
  });
  rect(
    scene,
    { x: isBig ? x - room + 4 : x, y: 35, width: room - 4, height: 26 },
    { tone: "track", fill: "tint" },
  );
  const step = Math.min(size, (room - size) / waiting) * (isBig ? -1 : 1);
  for (let place = 0; place < waiting; place++)
    drawIcon(scene, { x: x + (isBig ? -14 : 10) + place * step, y: 48 }, "person", size, tone);
  for (const [index, cell] of cells.entries()) {
    rect(scene, cell, { tone, fill: slots[index] ? "soft" : "none" });
    if (slots[index]) drawIcon(scene, centre(cell), "person", size + 4, tone);
    else text(scene, centre(cell).x, y, "idle", CAPTION);
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area[]} bars
 */
function drawBars(scene, view, bars) {
  const customers = lineUp(view);
  let icon = { x: Infinity, y: 0 }; // the last one drawn; where two would overlap, the slower wins
  for (const [index, bar] of [...bars.entries()].reverse()) {
    const { ms = 0, isBig = false } = customers[index] ?? {};
    const height = Math.max(3, bar.height * clamp(ms / TOP_MS));
    const { x, y } = side(bar, "bottom");
    const tone = ms ? (isBig ? "accent" : "info") : "empty";
    rect(
      scene,
      { x: bar.x + 0.7, y: y - height, width: bar.width - 1.4, height },
      { tone, fill: "solid", radius: 0 },
    );
    if (isBig && Math.hypot(icon.x - x, icon.y - (y - height)) >= ICON) {
      icon = { x, y: y - height };
      drawIcon(scene, icon, "person", ICON, tone);
    }
  }
}

/**
 * The customers wait here until the shop opens.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawArrivals(scene, view, area) {
  const { customers, big_baskets } = view.constants.tail;
  for (const [index, cell] of divideArea(area, customers / 5, 5, 1).entries())
    drawIcon(
      scene,
      centre(cell),
      "person",
      Math.min(cell.width, 28),
      big_baskets.includes(index) ? "accent" : "info",
    );
}

/**
 * @param {Scene} scene
 * @param {Area} area
 */
function drawCurtain(scene, area) {
  rect(scene, area, { tone: "wire", dashed: true, radius: 0 });
  if (area.width > 24)
    text(scene, centre(area).x, centre(area).y - 14, "?", { size: "huge", tone: "muted" });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawLevels(scene, view, { x, y, width, height }) {
  const locate = (/** @type {number} */ ms) => y + height * (1 - clamp(ms / TOP_MS));
  for (let ms = 1000; ms < TOP_MS; ms += 1000) {
    const isGoal = ms === findLimits(view).p99;
    path(scene, `M${x} ${locate(ms)}h${width}`, { tone: isGoal ? "ok" : "track", thick: isGoal });
    text(scene, x - 4, locate(ms), `${ms / 1000} s`, { ...CAPTION, anchor: "end" });
  }
  const { mean } = readRound(view).scores;
  if (!mean) return;
  path(scene, `M${x} ${locate(mean)}h${width}`, { tone: "plain", dashed: true, layer: "shapes" });
  text(scene, x + 3, Math.max(y + 9, locate(mean) - 9), "mean", LABEL);
}

/** @param {View} view */
function describe(view) {
  const marked = findMarked(view);
  const rows = Object.entries({ service: "Small", bulk: "Big" }).map(([id, name]) => {
    const { workers, waiting } = view.state.nodes[id].state;
    return [name, workers, waiting];
  });
  return {
    summary: marked
      ? `At the p${readRound(view).choices.percentile} stands ${marked.name}: ${describeWait(marked)}.`
      : `${lineUp(view).length} of ${view.constants.tail.customers} customers have checked out.`,
    parts: [
      { title: "Queues", columns: ["Baskets", "Workers", "Waiting"], rows },
      describeScores(view, listScores(view)),
    ],
  };
}

export default definePicture(
  draw,
  {
    ...makeNumbers(SCORES.map((score) => ({ ...score, per: 1000 }))),
    marked: (view) => (findMarked(view)?.ms ?? 0) / 1000 || null,
  },
  describe,
);
