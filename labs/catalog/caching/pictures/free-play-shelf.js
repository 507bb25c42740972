// @ts-check
// The cache: its TTL and capacity, its nodes, and a tile for each product under its node.
import {
  around,
  CAPTION,
  centre,
  circle,
  drawPowerButton,
  drawProduct,
  gauge,
  LABEL,
  offerTap,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { describeNode, listCaches, listLimits, listProducts } from "./free-play-model.js";

/** @import { Area, DrawingView, Node, Scene, Tone } from "/static/player/figure/types.js" */
/** @import { Limit, Product } from "./free-play-model.js" */

/** @type {Tone[]} Green, amber and purple stand for the outcomes of lookups. */
const NODE_TONES = [1, "term-4", "term-5", "term-3", 6];
const [LIMITS_HEIGHT, NODE_HEIGHT] = [38, 28];

/** @param {string} id */
const chooseNodeTone = (id) => NODE_TONES[Number(id.slice(1)) - 1];

/**
 * Returns its bottom, and the products with their tiles.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {number} top
 */
export function drawShelf(scene, view, top) {
  const products = listProducts(view);
  const limitWidth = Math.min(200, view.width / 2 - 14);
  for (const [index, limit] of listLimits(view).entries())
    drawStepper(scene, view, limit, {
      x: 1 + index * (limitWidth + 26),
      y: top,
      width: limitWidth,
      height: 32,
    });
  if (view.width > 680 && !scene.isExported)
    text(scene, view.width - 2, top + 16, "Press a product to change its price.", {
      ...CAPTION,
      anchor: "end",
    });
  const groups = listCaches(view).map((node) => ({
    node,
    own: products.filter(({ home }) => home === node.id),
  }));
  const countColumns = (/** @type {number} */ rows) =>
    groups.map(({ own }) => Math.ceil(own.length / rows) || 1);
  const sum = (/** @type {number[]} */ counts) => counts.reduce((a, b) => a + b, 0);
  let rows = 1;
  while (rows < products.length && sum(countColumns(rows)) * 48 > view.width) rows += 1;
  const columns = countColumns(rows);
  const step = (view.width + 4 - 10 * groups.length) / sum(columns);
  const tileHeight = rows === 1 ? 96 : 60;
  const [y, height] = [top + LIMITS_HEIGHT, NODE_HEIGHT + rows * tileHeight];
  const tiles = groups.flatMap(({ node, own }, group) => {
    const x = 1 + sum(columns.slice(0, group)) * step + 10 * group;
    drawNode(scene, view, node, { x, y, width: columns[group] * step + 4, height });
    return own.map((product, index) => {
      const [column, row] = [index % columns[group], Math.floor(index / columns[group])];
      const tile = {
        x: x + 4 + column * step,
        y: y + NODE_HEIGHT + row * tileHeight,
        width: step - 4,
        height: tileHeight - 4,
      };
      drawTile(scene, view, tile, product);
      return { product, tile };
    });
  });
  return { tiles, bottom: y + height };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Limit} limit
 * @param {Area} area
 */
function drawStepper(scene, view, { name, value, stops, format, action, arg }, area) {
  const { x, y } = centre(area);
  rect(scene, area, { tone: "wire", fill: "tint", radius: 16 });
  text(scene, x, y - 7, name, CAPTION);
  text(scene, x, y + 7, format(value), { ...SMALL, strong: true });
  const buttons = [
    { sign: "−", verb: "Lower", x: area.x + 16, next: stops.findLast((stop) => stop < value) },
    {
      sign: "+",
      verb: "Raise",
      x: area.x + area.width - 16,
      next: stops.find((stop) => stop > value),
    },
  ];
  for (const { sign, verb, x, next } of scene.isExported ? [] : buttons) {
    circle(scene, { x, y }, 13, { tone: next ? "ink" : "empty" });
    text(scene, x, y - 1, sign, { size: "big", tone: next ? "ink" : "muted" });
    const label = `${verb} ${name} to ${format(next ?? value)}`;
    if (next)
      offerTap(scene, view, `${verb} ${name}`, {
        area: around({ x, y }, 36, 36),
        label,
        action,
        args: { [arg]: next },
      });
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Node} node
 * @param {Area} box
 */
function drawNode(scene, view, node, box) {
  const isUp = node.status === "up";
  const y = box.y + 14;
  const words = `${box.width > 200 ? "Cache node " : ""}${describeNode(view, node)}`;
  rect(scene, box, {
    tone: isUp ? chooseNodeTone(node.id) : "bad",
    fill: "tint",
    radius: 10,
    layer: "back",
  });
  drawPowerButton(scene, view, node, { x: box.x + 15, y }, `cache node ${node.id}`);
  text(scene, box.x + 29, y, words, { ...LABEL, strong: true, room: box.width - 29 });
}

/**
 * The price that shoppers get, with the database's below a stale one. The bar is the TTL left.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} tile
 * @param {Product} product
 */
function drawTile(scene, view, tile, product) {
  const { key, kind, number, name, node, cached, price, isStale, left_us } = product;
  const { x } = centre(tile);
  const bottom = tile.y + tile.height;
  const isTall = tile.height > 70;
  const tone = chooseNodeTone(node);
  const icon = isTall ? { x, y: tile.y + 35 } : { x: x - 10, y: tile.y + 13 };
  rect(
    scene,
    tile,
    cached ? { tone: isStale ? "warn" : "empty" } : { tone: "wire", fill: "none", dashed: true },
  );
  offerTap(scene, view, `product ${key}`, {
    area: tile,
    label: `Change the price of ${name}`,
    action: "write",
    args: { key },
  });
  drawProduct(scene, icon, kind, isTall ? 34 : 19);
  text(scene, icon.x, icon.y, number, { ...SMALL, strong: true });
  text(scene, tile.x + tile.width - 4, tile.y + 10, node === product.home ? node : `→${node}`, {
    ...SMALL,
    anchor: "end",
    tone,
  });
  if (!cached) return text(scene, x, bottom - 20, "empty", CAPTION);
  if (isStale) {
    const served = `$${cached} ${tile.width > 64 ? "stale" : "old"}`;
    text(scene, x, bottom - 27, served, { ...SMALL, strong: true, tone: "warn" });
    text(scene, x, bottom - 14, `DB: $${price}`, CAPTION);
  } else text(scene, x, bottom - 20, `$${cached}`, { strong: true });
  const bar = { x: tile.x + 5, y: bottom - 5, width: tile.width - 10, height: 3 };
  gauge(scene, bar, left_us / listCaches(view)[0].state.ttl_us, { tone });
}
