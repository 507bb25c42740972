// @ts-check
// The shoppers' lookups, every price in the cache, and the queue of the database behind it.
import {
  between,
  CAPTION,
  centre,
  circle,
  clamp,
  definePicture,
  drawDatabase,
  drawIcon,
  drawPerson,
  drawPowerButton,
  drawProduct,
  gauge,
  HEADING,
  legend,
  messagesIn,
  NAMES,
  NOTE,
  offerTap,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import {
  describe,
  findAlarm,
  findUnluckiest,
  listCaches,
  listProducts,
  measureLookups,
  readDatabase,
} from "./free-play-model.js";

/** @import { Area, DrawingView, Scene } from "/static/player/figure/types.js" */
/** @import { Product } from "./free-play-model.js" */

const WIDE = { columns: 10, tile: 70, shelf: 96, database: 132 };
const NARROW = { columns: 6, tile: 46, shelf: 120, database: 104 };
const LOOKUP_US = 150_000; // for which a lookup lights its product
const FALL_US = 400_000; // of a miss, from its product to the queue
const SEATS_IN_ROW = 15;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const isWide = view.width >= 680;
  const sizes = isWide ? WIDE : NARROW;
  const products = listProducts(view);
  const step = (view.width + 2) / sizes.columns;
  const top = sizes.shelf + Math.ceil(products.length / sizes.columns) * sizes.tile + 8;
  const recent = view.reduced ? [] : messagesIn(view, view.t_us - FALL_US, view.t_us);
  drawShoppers(scene, view, isWide);
  drawCacheNodes(scene, view, sizes.shelf - 18);
  const tail = drawQueue(scene, view, {
    x: 1,
    y: top,
    width: view.width - 2,
    height: sizes.database,
  });
  for (const [index, product] of products.entries()) {
    const x = 1 + (index % sizes.columns) * step;
    const y = sizes.shelf + Math.floor(index / sizes.columns) * sizes.tile;
    const tile = { x, y, width: step - 4, height: sizes.tile - 4 };
    drawTile(scene, view, tile, product);
    for (const { type, t_us } of recent.filter(({ fields }) => fields.key === product.key)) {
      const age_us = view.t_us - t_us;
      if (type === "Read")
        scene.lift(() =>
          circle(scene, between(centre(tile), tail, age_us / FALL_US), 4, {
            tone: "accent",
            fill: "solid",
          }),
        );
      else if (type === "Get" && product.cached && age_us < LOOKUP_US)
        circle(scene, { x: x + 8, y: y + 8 }, 4, {
          tone: product.isStale ? "warn" : "ok",
          fill: "solid",
        });
    }
  }
  return top + sizes.database + 2;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {boolean} isWide
 */
function drawShoppers(scene, view, isWide) {
  const { number, ...shopper } = findUnluckiest(view);
  const area = { x: 1, y: isWide ? 8 : 1, width: isWide ? 290 : view.width - 2, height: 36 };
  drawPerson(scene, area, { ...shopper, name: NAMES[number % NAMES.length] });
  const [left, y] = isWide ? [320, 8] : [1, 46];
  const lookups = measureLookups(view);
  let x = left;
  for (const { tone, percent } of lookups) {
    const width = ((view.width - left - 1) * percent) / 100;
    rect(scene, { x, y, width: width - 1, height: 16 }, { tone, fill: "solid", radius: 3 });
    x += width;
  }
  for (const [index, { label, tone, percent }] of lookups.entries())
    legend(scene, left + index * 120, y + 29, [{ text: `${percent} % ${label}`, tone }]);
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {number} y
 */
function drawCacheNodes(scene, view, y) {
  const caches = listCaches(view);
  const step = Math.min(120, (view.width - 60) / caches.length);
  text(scene, 1, y, "Cache", HEADING);
  for (const [index, node] of caches.entries()) {
    const x = view.width - (caches.length - index) * step + 12;
    const words = node.status === "up" ? `${node.state.objects} cached` : "not running";
    drawPowerButton(scene, view, node, { x, y }, `cache node ${node.id}`);
    text(scene, x + 15, y, `${node.id}: ${words}`, { ...NOTE, room: step - 26 });
  }
}

/**
 * The price that shoppers get, with the database's below a stale one. The bar is the TTL left.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} tile
 * @param {Product} product
 */
function drawTile(scene, view, tile, { key, kind, name, cached, price, isStale, left_us }) {
  const { x, y } = centre(tile);
  const bottom = tile.y + tile.height;
  rect(scene, tile, { tone: isStale ? "warn" : "empty", dashed: !cached });
  offerTap(scene, view, `product ${key}`, {
    area: tile,
    label: `Change the price of ${name}`,
    action: "write",
    args: { key },
  });
  if (!cached) return text(scene, x, y, "empty", CAPTION);
  if (isStale) {
    const isTall = tile.height > NARROW.tile;
    if (isTall) drawProduct(scene, { x, y: tile.y + 16 }, kind, 20);
    const served = `$${cached} ${isTall ? "stale" : "old"}`;
    text(scene, x, bottom - 29, served, { ...SMALL, strong: true, tone: "warn" });
    text(scene, x, bottom - 15, `DB: $${price}`, CAPTION);
  } else {
    const size = tile.height * 0.42;
    drawProduct(scene, { x, y: tile.y + size * 0.72 }, kind, size);
    text(scene, x, bottom - tile.height * 0.29, `$${cached}`, SMALL);
  }
  const bar = { x: tile.x + 5, y: bottom - 5, width: tile.width - 10, height: 2 };
  gauge(scene, bar, left_us / listCaches(view)[0].state.ttl_us, { tone: "wire" });
}

/**
 * Returns the place at which the next shopper joins the queue.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawQueue(scene, view, area) {
  const { queue, refused, isFailing, summary } = readDatabase(view);
  const { x, y, width, height } = area;
  const tone = isFailing ? "bad" : "accent";
  const drum = { x: x + 10, y: y + 14, width: height * 0.55, height: height - 28 };
  const left = drum.x + drum.width + 12;
  const step = (x + width - left - 6) / SEATS_IN_ROW;
  const row = (height - 56) / 2;
  const seats = Math.min(view.settings.queue_max, 2 * SEATS_IN_ROW);
  const locateSeat = (/** @type {number} */ seat) => ({
    x: left + (Math.floor(seat / 2) + 0.5) * step,
    y: y + 30 + ((seat % 2) + 0.5) * row,
  });
  rect(scene, area, { tone: isFailing ? "bad" : "wire", fill: "tint", radius: 12 });
  drawDatabase(scene, drum, isFailing ? "bad" : "info");
  drawPowerButton(
    scene,
    view,
    view.state.nodes.db,
    { x: centre(drum).x, y: centre(drum).y + 6 },
    "the database",
  );
  text(scene, left, y + 16, summary, { ...HEADING, tone: isFailing ? "bad" : undefined });
  for (let seat = 0; seat < seats; seat++)
    if (seat < queue) drawIcon(scene, locateSeat(seat), "person", Math.min(step, row) - 3, tone);
    else circle(scene, locateSeat(seat), 2, { tone: "empty", fill: "solid" });
  const words = `Queue: ${queue} of ${view.settings.queue_max}. Refused so far: ${refused}.`;
  text(scene, left, y + height - 13, words, { ...SMALL, anchor: "start" });
  return locateSeat(clamp(queue, 0, seats - 1));
}

export default { ...definePicture(draw, {}, describe), findAlarm };
