// Placing things on a map in two clicks: first the thing, then its new place. Both are real buttons,
// so a finger and the keyboard work as the mouse does. What is selected is no part of the run.
import { around, circle, rect, SMALL, text, widthOf } from "/static/player/drawing.js";

const selected = new WeakMap(); // scene -> the key of a thing

/**
 * A thing is {key, name, area, places}, and keeps its key when it moves. Each of its places is
 * {name, area, pin, action, args}. `hint` is {y, words}.
 */
export function placing(scene, view, things, hint) {
  if (scene.isExported) return;
  const held = things.find(({ key }) => key === selected.get(scene));
  const select = (key, focus) => {
    selected.set(scene, key);
    scene.repaint();
    (scene.targets.get(focus) ?? scene.targets.values().next().value)?.focus();
  };
  const button = (key, area, label, onclick) => {
    scene.target(key, area, { label, onclick });
    const made = scene.targets.get(key);
    made.onkeydown = (event) => {
      if (event.key !== "Escape" || !held) return;
      event.stopPropagation();
      select(null, held.key);
    };
    return made;
  };
  for (const thing of things) {
    const { key, area, name, places } = thing;
    const toggle = () =>
      thing === held ? select(null, key) : select(key, places[0] ? `to ${places[0].name}` : key);
    const pressed = String(thing === held);
    const made = button(key, area, name, toggle);
    if (made.ariaPressed !== pressed) made.ariaPressed = pressed;
  }
  for (const { name, area, pin, action, args } of held?.places ?? []) {
    const put = () => {
      select(null, held.key);
      view.send(action, args);
    };
    rect(scene, area, { tone: "accent", fill: "none", dashed: true, radius: 10 });
    button(`to ${name}`, area, name, put);
    if (!pin) continue;
    circle(scene, pin, 8, { tone: "accent", fill: "none" });
    // the same button again, so only for the pointer
    const twin = button(`pin ${name}`, around(pin, 22, 22), name, put);
    if (!twin.ariaHidden) Object.assign(twin, { tabIndex: -1, ariaHidden: "true" });
  }
  if (held) rect(scene, held.area, { tone: "accent", fill: "none", thick: true });
  const next = held?.places.length ? "Now choose its new place" : "No region has room for it";
  banner(scene, { x: view.width / 2, y: hint.y }, held ? next : hint.words);
}

function banner(scene, point, words) {
  const style = { ...SMALL, strong: true, tone: "accent" };
  rect(scene, around(point, widthOf(words, style) + 16, 19), { tone: "accent", fill: "tint" });
  text(scene, point.x, point.y, words, style);
}
