// @ts-check
// The shoppers' lookups, every price in the cache, and the queue of the database behind it.
import {
  between,
  circle,
  definePicture,
  drawPerson,
  legend,
  messagesIn,
  NAMES,
  rect,
  side,
} from "/static/player/drawing.js";
import { describe, findAlarm, findUnluckiest, measureLookups } from "./free-play-model.js";
import { drawQueue } from "./free-play-queue.js";
import { drawShelf } from "./free-play-shelf.js";

/** @import { DrawingView, Point, Scene } from "/static/player/figure/types.js" */

const LOOKUP_US = 100_000; // for which a lookup lights its product
const FALL_US = 150_000; // of a miss, from its product to the queue

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const isWide = view.width >= 680;
  drawShoppers(scene, view, isWide);
  const { tiles, bottom } = drawShelf(scene, view, isWide ? 56 : 76);
  const area = {
    x: 1,
    y: bottom + (isWide ? 14 : 6),
    width: view.width - 2,
    height: isWide ? 220 : 194,
  };
  const queries = drawQueue(scene, view, area);
  if (!view.reduced) drawLookups(scene, view, tiles, queries);
  return area.y + area.height + 1;
}

/**
 * A hit lights its tile, and a miss falls from it to its query.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {ReturnType<typeof drawShelf>["tiles"]} tiles
 * @param {Map<string, Point>} queries
 */
function drawLookups(scene, view, tiles, queries) {
  for (const { type, t_us, fields } of messagesIn(view, view.t_us - FALL_US, view.t_us)) {
    const shown = type === "Get" && tiles.find(({ product }) => product.key === fields.key);
    if (!shown) continue;
    const { tile, product } = shown;
    const [age_us, query] = [view.t_us - t_us, queries.get(product.key)];
    if (product.cached && age_us < LOOKUP_US)
      circle(scene, side(tile, "top"), 4, { tone: product.isStale ? "warn" : "ok", fill: "solid" });
    else if (!product.cached && query)
      circle(scene, between(side(tile, "bottom"), query, age_us / FALL_US), 4, {
        tone: "accent",
        layer: "marks",
        fill: "solid",
      });
  }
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
  const [left, y] = isWide ? [320, 11] : [1, 42];
  const lookups = measureLookups(view);
  let x = left;
  for (const { tone, percent } of lookups) {
    const width = ((view.width - left - 1) * percent) / 100;
    rect(scene, { x, y, width: width - 1, height: 10 }, { tone, fill: "solid", radius: 3 });
    x += width;
  }
  for (const [index, { label, tone, percent }] of lookups.entries())
    legend(scene, left + index * 120, y + 21, [{ text: `${percent} % ${label}`, tone }]);
}

export default { ...definePicture(draw, {}, describe), findAlarm };
