// @ts-check
// The ring of keys, beside a row for each shard with its requests, queue, load and keys.
import {
  around,
  arrow,
  between,
  CAPTION,
  centre,
  clamp,
  cross,
  definePicture,
  drawPowerButton,
  gauge,
  HEADING,
  inFlight,
  LABEL,
  legend,
  NOTE,
  offerTap,
  queue,
  rect,
  SMALL,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import {
  chooseShardTone,
  describe,
  explainPlacement,
  findAlarm,
  listCats,
  listMovedKeys,
  readScore,
  readShards,
  summarise,
} from "./free-play-model.js";
import { CATS_MAX, drawKey, drawRing } from "./free-play-ring.js";

/** @import { Area, DrawingView, Scene } from "/static/player/figure/types.js" */
/** @import { Cat, Shard } from "./free-play-model.js" */

const ROW_MIN = 32;
const ROOMY = 50; // a row of this height also shows its keys
const CAT_STEP = 29;

/**
 * @param {DrawingView} view
 * @param {number} count Of the servers.
 */
function layOut({ width }, count) {
  if (width < 700) {
    const ring = { centre: { x: width / 2, y: 145 }, radius: 124 };
    return { ring, table: { x: 1, y: 274, width: width - 2, height: count * ROW_MIN } };
  }
  const radius = Math.min(200, width * 0.23);
  const x = 2 * radius + 36;
  const table = { x, y: 34, width: width - x - 1, height: Math.max(390, count * ROW_MIN) };
  return { ring: { centre: { x: radius + 4, y: 226 }, radius }, table };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const shards = readShards(view);
  const cats = listCats(view, shards);
  const { ring, table } = layOut(view, shards.length);
  const step = table.height / shards.length;
  const lane = table.width * 0.27;
  text(scene, view.width / 2, 9, summarise(view), { strong: true });
  drawRing(scene, view, ring, cats);
  /** @type {Record<string, Area>} */
  const boxes = {};
  for (const [index, shard] of shards.entries()) {
    const row = { ...table, y: table.y + index * step, height: step * 0.88 };
    const box = { ...row, x: row.x + lane, width: row.width - lane };
    boxes[shard.node.id] = box;
    if (shard.isSpare && shard.node.status === "up") drawSpare(scene, view, box, shard);
    else {
      drawQueue(scene, view, { ...row, width: lane }, shard);
      drawShard(scene, view, box, shard);
    }
  }
  text(scene, table.x, table.y - 6, "Queues", NOTE);
  scene.lift(() => drawTransfers(scene, view, cats, boxes));
  const foot = table.y + table.height + 7;
  legend(scene, table.x + 2, foot, [
    { text: "request", tone: "plain" },
    { text: "refused: queue full", cross: true },
    { text: "moved key", tone: "ink", fill: "soft" },
  ]);
  if (table.x > ring.radius && readScore(view))
    text(scene, 2, foot + 10, explainPlacement(view), NOTE);
  return foot + (view.narrow ? 7 : 18);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} box
 * @param {Shard} shard
 */
function drawSpare(scene, view, box, { node, name }) {
  const { x, y } = centre(box);
  const label = `Add ${name.toLowerCase()}`;
  rect(scene, box, { tone: "empty", fill: "none", dashed: true, radius: 10 });
  text(scene, x, y, scene.isExported ? "spare" : `+ ${label}`, {
    tone: view.state.nodes.m1.state.phase === "idle" ? "ink" : "muted",
  });
  offerTap(scene, view, `add ${node.id}`, {
    area: box,
    label,
    action: "add_shard",
    args: { node: node.id },
  });
}

/**
 * Requests arrive from the left, and wait in the slots before the shard.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} lane
 * @param {Shard} shard
 */
function drawQueue(scene, view, lane, { node, waiting, hanging, isRefusing }) {
  const slots = view.constants.experiment_queue_slots;
  const { y } = centre(lane);
  const [start, tail, head] = [0.03, 0.4, 0.97].map((part) => ({
    x: lane.x + part * lane.width,
    y,
  }));
  const way = wire(scene, start, tail, { tone: "empty" });
  traffic(
    scene,
    view,
    way,
    "r1",
    node.id,
    (type) => type === "Request" && { tone: "plain", r: 3.5 },
  );
  // A stopped shard has no queue, so its requests wait in their clients.
  if (hanging)
    return void text(scene, head.x, y, `${hanging} hang`, { ...SMALL, tone: "bad", anchor: "end" });
  queue(scene, head, tail, slots, waiting, { tone: isRefusing ? "bad" : "plain" });
  if (isRefusing) cross(scene, { x: tail.x - 7, y }, { r: 5 });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} box
 * @param {Shard} shard
 */
function drawShard(scene, view, box, shard) {
  const { node, name, cats, load } = shard;
  const isUp = node.status === "up";
  const isRoomy = box.height >= ROOMY;
  const tone = !isUp || load > 100 ? "bad" : "plain";
  const y = isRoomy ? box.y + 18 : centre(box).y;
  const right = box.x + box.width;
  rect(scene, box, { tone: isUp ? chooseShardTone(node.id) : "muted", dashed: !isUp, radius: 10 });
  text(scene, box.x + 8, y, name, HEADING);
  text(scene, box.x + 72, y, isUp ? `${load} % load` : "not running", {
    ...LABEL,
    strong: tone === "bad",
    tone,
  });
  const bar = { x: box.x + 152, y: y - 4, width: box.width - 256, height: 8 };
  if (isUp && bar.width > 24) gauge(scene, bar, load / 100, { tone });
  drawPowerButton(scene, view, node, { x: right - 16, y }, name);
  offerRemoval(scene, view, around({ x: right - 63, y }, 60, 20), shard);
  const famous = !isRoomy && cats.find(({ isFamous }) => isFamous);
  if (famous) drawKey(scene, { x: right - 107, y }, 15, { ...famous, isMoved: false });
  const step = Math.min(CAT_STEP, box.height * 0.42, (box.width - 16) / cats.length);
  for (const [index, cat] of (isRoomy ? cats.slice(0, CATS_MAX) : []).entries()) {
    const x = box.x + 8 + (index + 0.5) * step;
    drawKey(scene, { x, y: box.y + box.height * 0.72 }, step * 0.72, cat);
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {Shard} shard
 */
function offerRemoval(scene, view, area, { node, name }) {
  const { can_shrink, phase } = view.state.nodes.m1.state;
  const { x, y } = centre(area);
  if (node.state.role !== "shard") return text(scene, x, y, node.state.role, CAPTION);
  if (!can_shrink || scene.isExported) return;
  const isReady = phase === "idle" && node.status === "up";
  rect(scene, area, { tone: isReady ? "plain" : "empty", radius: area.height / 2 });
  text(scene, x, y, "Remove", isReady ? SMALL : CAPTION);
  offerTap(scene, view, `remove ${node.id}`, {
    area,
    label: `Remove ${name}`,
    action: "remove_shard",
    args: { node: node.id },
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Cat[]} cats
 * @param {Record<string, Area>} boxes
 */
function drawTransfers(scene, view, cats, boxes) {
  for (const message of inFlight(view).filter(({ type }) => type === "Transfer")) {
    const cat = cats.find(({ key }) => key === listMovedKeys(message)[0]);
    const [from, to] = [message.src, message.dst].map((id) => {
      const { x, y, width, height } = boxes[id];
      return { x: x + width * 0.6, y: y + height - 15 };
    });
    arrow(scene, from, to, { tone: "ink", dashed: true });
    if (cat)
      drawKey(scene, between(from, to, clamp(message.part)), 24, { ...cat, shard: message.src });
  }
}

export default { ...definePicture(draw, {}, describe), findAlarm };
