// @ts-check
// Describes a picture that has no `describe` of its own, from its text and its pieces' captions. The
// texts within one shape belong together, and so do the others in a centred stack or on one line.
import { centre } from "./shapes.js";

/** @import { Area, Description, Point, Scene, View } from "./types.js" */

const STACK_PX = 20; // from one line of a stack to the next, at most
const LINE_PX = 6; // texts that differ less in height are on one line

/**
 * @param {Scene} scene
 * @param {View} view
 * @returns {Description}
 */
export function transcribePicture(scene, { state }) {
  const items = groupTexts(scene).map((texts) => texts.map(({ words }) => words).join(", "));
  const cuts = state.links.filter(({ how }) => how.cut);
  const pairs = new Set(cuts.map(({ src, dst }) => [src, dst].sort().join(" and ")));
  return {
    summary: "",
    parts: [
      { title: "The picture, from top to bottom", items },
      { title: "Links that are cut", items: [...pairs].map((pair) => useTitles(scene, pair)) },
    ],
  };
}

/**
 * Names nodes as the picture does, so that "db1 stopped" becomes "Database 1 stopped".
 * @param {Scene} scene
 * @param {string} sentence
 */
export function useTitles({ titles }, sentence) {
  return sentence.replace(/\b[a-z]+\d+\b/g, (id) => {
    const title = titles.get(id);
    return title && !title.includes(id) ? title : id;
  });
}

/** @param {Scene} scene */
function listTexts({ svg, captions }) {
  const drawn = [...svg.querySelectorAll("text")].map((text) => ({
    ...readArea(text),
    isCentred: text.getAttribute("text-anchor") === "middle",
    words: `${text.textContent}${text.classList.contains("struck") ? " (struck out)" : ""}`,
  }));
  const said = captions.map(({ area, words }) => ({
    ...centre(area),
    isCentred: false,
    words: typeof words === "string" ? words : words(),
  }));
  const kept = drawn.filter((text) => !captions.some(({ area }) => isWithin(text, area)));
  return [...kept, ...said].filter(({ words }) => words);
}

/** @param {Scene} scene */
function groupTexts(scene) {
  const texts = listTexts(scene);
  texts.sort((a, b) => a.y - b.y);
  for (const [index, text] of texts.entries())
    if (index && text.y - texts[index - 1].y < LINE_PX) text.y = texts[index - 1].y;
  texts.sort((a, b) => a.y - b.y || a.x - b.x);
  const boxes = [...scene.svg.querySelectorAll("rect, circle")]
    .map(readArea)
    .filter((area) => texts.filter((text) => isWithin(text, area)).length > 1)
    .sort((a, b) => a.width * a.height - b.width * b.height);
  /** @type {Map<Area | number, typeof texts>} */
  const groups = new Map();
  const stacks = new Map(); // text -> the top of its stack
  for (const text of texts) {
    const neighbour = texts.find(
      (other) => other !== text && other.x === text.x && Math.abs(other.y - text.y) <= STACK_PX,
    );
    if (neighbour && text.isCentred) stacks.set(text, stacks.get(neighbour) ?? text);
    const key = boxes.find((area) => isWithin(text, area)) ?? stacks.get(text) ?? text.y;
    groups.set(key, [...(groups.get(key) ?? []), text]);
  }
  return [...groups.values()];
}

/**
 * Reads attributes, because a frame must not measure the layout.
 * @param {Element} shape
 * @returns {Area}
 */
function readArea(shape) {
  const names = ["x", "y", "width", "height", "cx", "cy", "r"];
  const [x, y, width, height, cx, cy, r] = names.map((name) => Number(shape.getAttribute(name)));
  return r ? { x: cx - r, y: cy - r, width: 2 * r, height: 2 * r } : { x, y, width, height };
}

/**
 * @param {Point} point
 * @param {Area} area
 */
function isWithin(point, { x, y, width, height }) {
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}
