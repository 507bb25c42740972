// @ts-check
// The hash ring: each key at its hash, on the arc of its shard, around the score of moved keys.
import {
  CAPTION,
  chooseFont,
  circle,
  gauge,
  locateOnRing,
  paragraph,
  path,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { drawCat } from "./cat.js";
import { chooseShardTone, explainPlacement, listArcs, readScore } from "./free-play-model.js";

/** @import { DrawingView, Point, Scene } from "/static/player/figure/types.js" */
/** @import { Cat } from "./free-play-model.js" */
/** @typedef {{centre: Point, inner: number, outer: number}} Band */

const BADGE = 9;
const NUDGES = [0, 5, -5, 10, -10, 15, -15]; // in degrees
export const CATS_MAX = 60;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {{centre: Point, radius: number}} space
 * @param {Cat[]} cats
 */
export function drawRing(scene, view, { centre, radius }, cats) {
  const outer = radius - 2 * BADGE;
  const band = { centre, outer, inner: outer * 0.64 };
  const arcs = listArcs(view);
  for (const { from, to, shard } of arcs)
    path(scene, traceSector(band, from, to), { tone: chooseShardTone(shard), fill: "tint" });
  for (const from of arcs.length ? [] : [0, 180])
    path(scene, traceSector(band, from, from + 180), { tone: "track", fill: "tint" });
  drawVirtualNodes(scene, band, arcs);
  drawCats(
    scene,
    band,
    cats.slice(0, CATS_MAX),
    arcs.map(({ to }) => to),
  );
  drawScore(scene, view, band);
}

/**
 * @param {Band} band
 * @param {number} radius
 * @param {number} degrees
 */
const locate = ({ centre }, radius, degrees) => locateOnRing({ centre, radius }, degrees / 360);

/**
 * @param {Band} band
 * @param {number} radius
 * @param {number} from
 * @param {number} to
 */
function traceArc(band, radius, from, to) {
  const steps = Math.ceil(Math.abs(to - from) / 3) + 1;
  return Array.from({ length: steps + 1 }, (_, step) =>
    locate(band, radius, from + ((to - from) * step) / steps),
  );
}

/**
 * @param {Band} band
 * @param {number} from
 * @param {number} to
 */
function traceSector(band, from, to) {
  return [...traceArc(band, band.outer, from, to), ...traceArc(band, band.inner, to, from)];
}

/**
 * An arrow runs along each arc to the virtual node that ends it. Close badges make way clockwise.
 * @param {Scene} scene
 * @param {Band} band
 * @param {ReturnType<typeof listArcs>} arcs
 */
function drawVirtualNodes(scene, band, arcs) {
  const rim = band.outer + BADGE;
  const pixel = 180 / Math.PI / rim; // in degrees
  const spacing = Math.min(2 * BADGE * pixel, 180 / arcs.length);
  let degrees = -Infinity;
  for (const { from, to, shard } of arcs) {
    const tone = chooseShardTone(shard);
    const [tail, tip] = [Math.max(from, degrees) + 14 * pixel, to - 13 * pixel];
    if (tip - tail > 10 * pixel) {
      const barbs = [-4, 4].map((offset) => locate(band, rim + offset, tip - 6 * pixel));
      path(scene, traceArc(band, rim, tail, tip), { tone });
      path(scene, [barbs[0], locate(band, rim, tip), barbs[1]], { tone });
    }
    degrees = Math.max(to, degrees + spacing);
    const badge = locate(band, rim, degrees);
    path(scene, [locate(band, band.inner, to), locate(band, band.outer, to), badge], {
      tone,
      thick: true,
    });
    drawBadge(scene, badge, shard);
  }
}

/**
 * @param {Scene} scene
 * @param {Point} point
 * @param {string} shard
 */
function drawBadge(scene, point, shard) {
  circle(scene, point, BADGE, { tone: chooseShardTone(shard) });
  text(scene, point.x, point.y, shard.slice(1), { ...SMALL, strong: true });
}

/**
 * Cats with similar hashes make room for each other, but never cross a virtual node.
 * @param {Scene} scene
 * @param {Band} band
 * @param {Cat[]} cats
 * @param {number[]} borders In degrees. Without any, a number names each cat's shard.
 */
function drawCats(scene, band, cats, borders) {
  const depth = band.outer - band.inner;
  const size = Math.max(17, depth * 0.36);
  /** @type {Point[]} */
  const taken = [];
  const measureRoom = (/** @type {Point} */ { x, y }) =>
    Math.min(
      size * (borders.length ? 1.2 : 1.5),
      ...taken.map((other) => Math.hypot(other.x - x, other.y - y)),
    );
  for (const cat of cats) {
    const isCrowded = cats.some(
      (other) => other !== cat && Math.abs(other.degrees - cat.degrees) < 11,
    );
    const lanes = isCrowded ? [0.78, 0.25] : [0.5];
    const [point] = NUDGES.map((nudge) => cat.degrees + nudge)
      .filter(
        (degrees) =>
          degrees === cat.degrees ||
          !borders.some((border) => (border - cat.degrees) * (border - degrees) <= 0),
      )
      .flatMap((degrees) => lanes.map((lane) => locate(band, band.inner + lane * depth, degrees)))
      .sort((a, b) => measureRoom(b) - measureRoom(a));
    taken.push(point);
    drawKey(scene, point, size, cat);
    if (!borders.length)
      text(scene, point.x + size * 0.62, point.y + size * 0.45, cat.shard.slice(1), {
        ...SMALL,
        strong: true,
      });
  }
}

/**
 * A cat has the colour of the shard that holds it, and is circled if the last change moves it.
 * @param {Scene} scene
 * @param {Point} point
 * @param {number} size
 * @param {Cat} cat
 */
export function drawKey(scene, point, size, cat) {
  if (cat.isMoved) circle(scene, point, size * 0.66, { tone: "ink" });
  drawCat(scene, point, cat.isFamous ? size * 1.4 : size, {
    ...cat,
    tone: chooseShardTone(cat.shard),
  });
}

/**
 * Until a shard has joined or left, the placement's rule stands in the place of the score.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Band} band
 */
function drawScore(scene, view, { centre: { x, y }, inner }) {
  const score = readScore(view);
  const font = chooseFont(view);
  const width = inner * 1.5;
  if (!score) {
    paragraph(scene, x, y - (view.narrow ? 26 : 17), explainPlacement(view), {
      ...font,
      room: width + 10,
    });
    return;
  }
  const step = Math.max(26, inner * 0.36);
  text(scene, x, y - step - 20, "Keys moved", { ...font, strong: true });
  text(scene, x, y - step - 5, score.change, CAPTION);
  for (const [row, { label, moved, isUsed }] of score.rows.entries()) {
    const top = y + (row - 0.4) * step;
    const style = { ...font, strong: isUsed };
    text(scene, x - width / 2, top, label, { ...style, anchor: "start" });
    text(scene, x + width / 2, top, `${moved} of ${view.settings.keys}`, {
      ...style,
      anchor: "end",
    });
    const bar = { x: x - width / 2, y: top + step * 0.3, width, height: step * 0.24 };
    gauge(scene, bar, moved / view.settings.keys, { tone: isUsed ? "ink" : "wire" });
  }
  text(scene, x, y + step * 1.6, score.totals, CAPTION);
}
