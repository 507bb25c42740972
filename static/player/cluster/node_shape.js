// A node of the cluster in SVG: its shape, name, role and badge.
import { setAttribute, setText, setTone, svg } from "../dom.js";
import { nodePath } from "../graphics/shapes.js";
import { badge, describe, look } from "../text/roles.js";
import { drawLoad, loadOf, makeLoad, overload } from "./load.js";
import { textWidth } from "./text_width.js";

// how many times its radius a node is as wide, in letters as high as 1: some 0.58 each
const WORD_ROOM = 2.9;
const WORD_PX_MIN = 8;
const IN_GAP_PX = 10; // as in the style sheet
const BREATH_SPEED_MAX = 2; // faster, every node would breathe all the time

/**
 * `place`: {x, y, r, beside, tight, gap}; where it is tight, the badge would stand on the node
 * below, so it stands in the gap to the right if it fits there. `above`: whether its badge stands
 * over it. `name`: what the reader calls it.
 */
export function makeNode(id, place, above, name = id) {
  const { x, y, r, beside = false, tight = false, gap } = place;
  const part = {
    pulse: svg("circle", { class: "pulse", r: r + 4 }),
    shape: svg("path", { class: "shape" }),
    ...makeLoad(r),
    id: svg("text", { class: "id", y: idY(r, beside), "font-size": idSize(r, name) }, name),
    ...(beside ? wordsBeside(r) : wordsAround(r, above)),
  };
  const inGap = tight && !beside;
  if (inGap) part.badge = svg("text", { class: "badge in-gap", x: r - 2, y: r + 2 });
  const hit = svg("circle", { class: "hit", r: Math.max(r, 22) });
  const group = svg(
    "g",
    {
      class: beside ? "node beside" : "node",
      transform: `translate(${x} ${y})`,
      tabindex: 0,
      role: "button",
      "data-node": id,
    },
    hit,
    ...Object.values(part).flatMap((child) => [child, " "]), // or its texts would read as one word
  );
  return { group, r, beside, gap, inGap, ...part };
}

/** A long name is smaller, so that it stays inside its node as long as it can be read. */
function idSize(r, id) {
  const fitting = (1.7 * r) / textWidth(id, 1, 650);
  return Math.max(9, Math.min(Math.max(11, r * 0.5), fitting)).toFixed(1);
}

function idY(r, beside) {
  return r < 26 || beside ? Math.max(4, r * 0.18) : -1;
}

function wordsAround(r, above) {
  return {
    word: svg("text", { class: "word", y: r < 26 ? r + 13 : r * 0.45 }),
    badge: svg("text", { class: "badge", y: above ? -r - 12 : r + (r < 26 ? 26 : 21) }),
  };
}

/** In a full column nothing has room above or below. */
function wordsBeside(r) {
  return {
    word: svg("text", { class: "word", x: r + 9, y: -1 }),
    badge: svg("text", { class: "badge", x: r + 9, y: 12 }),
  };
}

/** `before`: the node as it was drawn last, if it was. */
export function drawNode(parts, node, before, topology, { jumped, reduced, speed, settings }) {
  const now = look(node, topology);
  const load = loadOf(node, topology, settings);
  const trouble = overload(load);
  const text = trouble || badge(node, topology);
  const label = [describe(node, topology), trouble].filter(Boolean).join(", ");
  // The numbers of a node in a busy lab change all the time. Only its role and status are news.
  const busy = Boolean(topology.columns);
  const news = busy ? `${now.tone} ${now.word} ${node.status}` : label;
  const changed = parts.news !== news;
  parts.news = news;
  setTone(parts.group, now.family, now.tone);
  setAttribute(parts.group, "data-status", node.status);
  setAttribute(parts.group, "aria-label", label);
  const outline = nodePath(now.shape, parts.r);
  setAttribute(parts.shape, "d", outline);
  drawLoad(parts, load, outline, parts.r, parts.gap);
  parts.group.classList.toggle("overloaded", trouble !== "");
  drawWord(parts, now.word);
  setText(parts.badge, text);
  const meetsCrown = now.shape === "crowned" && parts.badge.getAttribute("y") < 0;
  setAttribute(parts.badge, "dx", meetsCrown ? 14 : null);
  if (parts.inGap) {
    const fits = textWidth(text, IN_GAP_PX, 400) <= parts.gap + parts.r / 2;
    setAttribute(parts.badge, "visibility", fits ? null : "hidden");
  }
  if (before && !jumped && !reduced && (changed || (!busy && speed <= BREATH_SPEED_MAX)))
    pulse(parts, changed);
}

/**
 * A ring that spreads when role, badge or status changed; a breath of the outline for any other
 * change.
 */
function pulse({ pulse: ring, shape }, strong) {
  if (strong)
    ring.animate(
      [
        { strokeOpacity: 0.9, transform: "scale(1)" },
        { strokeOpacity: 0, transform: "scale(1.45)" },
      ],
      { duration: 600, easing: "ease-out" },
    );
  else
    shape.animate([{ strokeWidth: "5px" }, { strokeWidth: "2.5px" }], {
      duration: 260,
      easing: "ease-out",
    });
}

/** In a column, a word that would be too small to read inside its node stands above it. */
function drawWord({ word, r, beside, gap }, text) {
  const size = beside ? 11.5 : wordSize(r, text);
  const isAbove = gap !== undefined && size < WORD_PX_MIN;
  setText(word, text);
  setAttribute(word, "font-size", isAbove ? 11.5 : size);
  setAttribute(word, "dy", isAbove ? -1.45 * r - 10 : null);
}

/** How large a word may be that stands in a node of radius r; below a small one it has room. */
function wordSize(r, word) {
  if (r < 26) return "10.5";
  return Math.min(Math.max(10.5, r * 0.33), (WORD_ROOM * r) / word.length).toFixed(2);
}
