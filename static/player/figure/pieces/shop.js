// @ts-check
// The people, products and database that the shop's figures share.
import { clamp, path } from "../shapes.js";

/** @import { Area, Point, Scene, Tone, View } from "../types.js" */

export const NAMES = `Ana Ben Cleo Dev Eve Finn Gus Hana Ivo Jin Kai Lea Mia Noor Omar Pia Raj Sam
  Tom Uma Vera Wei Yara Zoe`.split(/\s+/);

/** @type {Record<string, {tone: Tone, d: string}>} Each fits a square of 24 around the origin. */
const PRODUCTS = {
  shirt: {
    tone: "info",
    d: "M-4 -10a4 3.5 0 0 0 8 0l8 4l-2.5 5l-3.5 -1.5v12.5h-12v-12.5l-3.5 1.5l-2.5 -5z",
  },
  mug: {
    tone: "accent",
    d: "M-10 -8h15v13a4 4 0 0 1 -4 4h-7a4 4 0 0 1 -4 -4zM5 -5h2a4.5 4.5 0 0 1 0 9h-2v-2.5h2a2 2 0 0 0 0 -4h-2z",
  },
  shoe: { tone: "plain", d: "M-9 -10h10v9l7 3q3 1 3 5v3h-20zM-9 7h20M-2 -6h3M-2 -3h3" },
  lamp: { tone: "highlight", d: "M-5 -11h10l4 12h-18zM0 1v7M-6 11a6 3 0 0 1 12 0z" },
  book: { tone: "ok", d: "M0 -6q-5 -4 -11 -2v15q6 -2 11 2q5 -4 11 -2v-15q-6 -2 -11 2v15" },
  hat: { tone: 4, d: "M-7 4v-12h14v12h4v4h-22v-4zM-7 1h14" },
  ball: { tone: 2, d: "M0 -10a10 10 0 1 0 .01 0zM-10 0h20M0 -10v20" },
  umbrella: { tone: "term-4", d: "M-11 0a11 10 0 0 1 22 0zM0 0v11M0 11h-4" },
  bag: { tone: "term-3", d: "M-8 -3h16l2 13h-20zM-4 -3v-3a4 4 0 0 1 8 0v3" },
  watch: { tone: "term-8", d: "M0 -7a7 7 0 1 0 .01 0zM-4 -6l1 -5h6l1 5M-4 6l1 5h6l1 -5M0 -3v3h3" },
  bottle: { tone: "term-6", d: "M-2 -11h4v5l4 4v13h-12v-13l4 -4zM-6 2h12M-6 7h12" },
  kite: { tone: "term-7", d: "M0 -11l9 8l-9 14l-9 -14zM0 -11v22M-9 -3h18" },
};

/** @param {number} price Zero stands for no entry. */
export const formatPrice = (price) => (price ? `$${price}` : "empty");

/**
 * The eased progress, from 0 to 1, of a movement that began at `since_us`.
 * @param {View} view
 * @param {number} since_us
 * @param {number} span_us
 */
export function measureProgress({ t_us, reduced }, since_us, span_us) {
  return reduced ? 1 : 1 - (1 - clamp((t_us - since_us) / span_us)) ** 2;
}

/**
 * @param {Scene} scene
 * @param {Point} centre
 * @param {string} product
 * @param {number} size
 */
export function drawProduct(scene, { x, y }, product, size) {
  const { tone, d } = PRODUCTS[product];
  scene.add("shapes", "path", {
    d,
    transform: `translate(${x} ${y}) scale(${size / 24})`,
    "vector-effect": "non-scaling-stroke",
    class: `tone-${tone} fill-soft`,
  });
}

/**
 * @param {Scene} scene
 * @param {Area} area
 * @param {Tone} tone
 */
export function drawDatabase(scene, { x, y, width, height }, tone) {
  const rim = Math.min(12, width / 8);
  const [right, left] = [width, -width].map((dx) => `a${width / 2} ${rim} 0 0 1 ${dx} 0`);
  const outline = `M${x} ${y + rim}${right}v${height - 2 * rim}${left}z`;
  path(scene, `${outline}m${width} 0${left}`, { tone, fill: "soft", layer: "shapes" });
}
