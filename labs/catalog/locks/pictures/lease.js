// The lock with its lease, the jacket and the rules, which the pictures of this lab share.
import { gauge, LABEL, NOTE, path, rect, remaining, text } from "/static/player/drawing.js";

/** A lock server's record of a key. */
export function lockOf(node, key) {
  const {
    holder = "",
    token = 0,
    waiting = "",
  } = node.state.locks.find((lock) => lock.key === key) ?? {};
  return { holder, token, waiting: waiting.split(", ").filter(Boolean) };
}

/** A box of 68 px height with a padlock, what is said of its holder, and the rest of the lease. */
export function lockBox(scene, view, area, { node, key, title, words, tone }) {
  const { x, y, width } = area;
  const { holder } = lockOf(node, key);
  const left = (holder && remaining(view, node.id, `lease of ${key}`)) || 0;
  const look = holder ? tone : "plain";
  rect(scene, area, { radius: 8, tone: look });
  text(scene, x + width / 2, y + 14, title, { strong: true });
  const shackle = `M${x + 12} ${y + 32}v${holder ? -3 : -6}a4 4 0 0 1 8 0v${holder ? 3 : 1}`;
  path(scene, shackle, { tone: look, layer: "shapes" });
  rect(
    scene,
    { x: x + 9, y: y + 32, width: 14, height: 10 },
    { tone: look, fill: "solid", radius: 2 },
  );
  text(scene, x + 30, y + 35, holder ? words : "free", LABEL);
  text(scene, x + 8, y + 55, "lease", NOTE);
  const bar = { x: x + 46, y: y + 51, width: width - 55, height: 9 };
  gauge(scene, bar, left, { tone: left < 0.5 ? "bad" : look });
}

/** From the middle of its collar. */
export function jacket(scene, x, y, isThere) {
  const outline = `M${x - 7} ${y}l7 8l7 -8l13 6l9 32l-8 3l-6 -20v28h-30v-28l-6 20l-8 -3l9 -32Z`;
  const look = isThere ? { tone: 2, fill: "soft" } : { tone: "muted", dashed: true };
  path(scene, `${outline}M${x} ${y + 8}v41`, { ...look, layer: "shapes" });
}

export function follows({ state }, rule) {
  return !state.nodes.store.state.rules_off.includes(rule);
}

export const WORKER_TONES = { Ana: 1, Ben: 5 };
