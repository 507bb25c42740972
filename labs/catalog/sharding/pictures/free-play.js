// @ts-check
// A router between two rows of shards, each with its cats and its load. Cats fly when keys move.
import {
  around,
  arrow,
  between,
  CAPTION,
  centre,
  circle,
  clamp,
  definePicture,
  drawButton,
  drawPowerButton,
  gauge,
  HEADING,
  LABEL,
  legend,
  rect,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { drawCat } from "./cat.js";
import {
  describe,
  findAlarm,
  findFamous,
  listFailures,
  listMovedKeys,
  readShards,
  summarise,
} from "./free-play-model.js";

/** @import { Area, DrawingView, Scene } from "/static/player/figure/types.js" */
/** @import { Shard } from "./free-play-model.js" */

const [TOP, BOX_HEIGHT, AISLE] = [30, 168, 84];
const CATS_MAX = 60; // drawn in one shard

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const shards = readShards(view);
  const columns = Math.ceil(shards.length / 2);
  const gap = view.narrow ? 6 : 20;
  const step = (view.width - 2 + gap) / columns;
  const router = around({ x: view.width / 2, y: TOP + BOX_HEIGHT + AISLE / 2 }, 84, 26);
  text(scene, view.width / 2, 11, summarise(view), { strong: true });
  rect(scene, router, { radius: 13 });
  text(scene, centre(router).x, centre(router).y, "Router");
  const failures = listFailures(view).length;
  if (failures)
    text(scene, router.x + 94, centre(router).y, `✕ ${failures} failed/s`, {
      ...HEADING,
      tone: "bad",
    });
  const boxes = shards.map((shard, index) => {
    const isUpper = index < columns;
    const y = isUpper ? TOP : TOP + BOX_HEIGHT + AISLE;
    const box = { x: 1 + (index % columns) * step, y, width: step - gap, height: BOX_HEIGHT };
    if (shard.isSpare && shard.node.status === "up") drawSpare(scene, view, box, shard);
    else {
      const [from, to] = [
        side(router, isUpper ? "top" : "bottom"),
        side(box, isUpper ? "bottom" : "top"),
      ];
      const way = wire(scene, from, to, { bend: "y" });
      traffic(scene, view, way, "r1", shard.node.id, (type) => type === "Request" && { r: 3.5 });
      drawShard(scene, view, box, shard);
    }
    return box;
  });
  scene.lift(() => drawTransfers(scene, view, shards, boxes));
  const foot = TOP + 2 * BOX_HEIGHT + AISLE + 16;
  legend(scene, 2, foot, [
    { text: "request", tone: "info" },
    { text: "just moved", tone: "accent", fill: "soft" },
    { text: "a request failed", tone: "bad", fill: "soft" },
  ]);
  return foot + 10;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} box
 * @param {Shard} shard
 */
function drawSpare(scene, view, box, { node, name }) {
  const { x, y } = centre(box);
  rect(scene, box, { tone: "empty", fill: "none", dashed: true, radius: 12 });
  text(scene, x, y - 24, "Spare server", CAPTION);
  if (view.state.nodes.m1.state.phase !== "idle") return;
  drawButton(scene, view, `add ${node.id}`, {
    area: around({ x, y: y + 8 }, Math.min(130, box.width - 8), 34),
    label: `Add ${name.toLowerCase()}`,
    action: "add_shard",
    args: { node: node.id },
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} box
 * @param {Shard} shard
 */
function drawShard(scene, view, box, { node, name, cats, load }) {
  const isUp = node.status === "up";
  const tone = !isUp || load > 100 ? "bad" : load >= 80 ? "warn" : "ok";
  const [x, width] = [box.x + 8, box.width - 16];
  rect(scene, box, {
    tone: tone === "bad" ? tone : "wire",
    fill: "none",
    dashed: !isUp,
    radius: 12,
  });
  text(scene, x, box.y + 17, name, HEADING);
  drawPowerButton(scene, view, node, { x: x + width - 9, y: box.y + 17 }, name);
  const detail =
    width > 200
      ? `, ${cats.length} ${cats.length === 1 ? "key" : "keys"}, ${node.state.waiting} waiting`
      : "";
  const words = isUp ? `${load} % load${detail}` : "not running";
  text(scene, x, box.y + box.height - 30, words, { ...LABEL, size: "normal", strong: true, tone });
  gauge(scene, { x, y: box.y + box.height - 18, width, height: 10 }, isUp ? load / 100 : 0, {
    tone,
  });
  for (const [index, cat] of cats.slice(0, CATS_MAX).entries()) {
    const { point, size } = locateCat(box, index, cats.length);
    if (cat.hasMoved) circle(scene, point, size / 2, { tone: "accent" });
    drawCat(scene, point, size * clamp(0.52 + 0.07 * Math.sqrt(cat.load), 0, 1.3), cat);
  }
}

/**
 * The place of a cat in the largest grid that has room for all.
 * @param {Area} box
 * @param {number} index
 * @param {number} count
 */
function locateCat(box, index, count) {
  const [width, height] = [box.width - 8, box.height - 72];
  const places = clamp(count, 15, CATS_MAX);
  let size = 48;
  while (size > 4 && Math.floor(width / size) * Math.floor(height / size) < places) size -= 1;
  const columns = Math.floor(width / size);
  const x = box.x + 4 + (((index % columns) + 0.5) * width) / columns;
  return { point: { x, y: box.y + 31 + (Math.floor(index / columns) + 0.5) * size }, size };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Shard[]} shards
 * @param {Area[]} boxes
 */
function drawTransfers(scene, view, shards, boxes) {
  for (const message of view.state.flight.filter(({ type }) => type === "Transfer")) {
    const [key] = listMovedKeys(message);
    const [from, to] = [message.src, message.dst].map((id) => {
      const number = shards.findIndex(({ node }) => node.id === id);
      const { cats } = shards[number];
      const index = Math.min(cats.filter((cat) => cat.key < key).length, CATS_MAX - 1);
      return locateCat(boxes[number], index, cats.length).point;
    });
    const part = (view.t_us - message.t_us) / (message.arrives_us - message.t_us);
    const point = between(from, to, view.reduced ? 0.5 : clamp(part));
    arrow(scene, from, to, { tone: "accent", dashed: true });
    circle(scene, point, 19, { tone: "accent" });
    drawCat(scene, point, 26, { isFamous: key === findFamous(view), isFailing: false });
  }
}

export default { ...definePicture(draw, {}, describe), findAlarm };
