// The drawing as an SVG file that needs no style sheet: each element carries its own colours.
import { el, svg } from "../player/dom.js";
import { costsOf } from "./readings.js";
import { Scene } from "./scene.js";
import { extentOf } from "./viewport.js";

const PAINT = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "opacity"];
const STYLES = {
  rect: PAINT,
  circle: PAINT,
  path: [...PAINT, "stroke-linecap", "stroke-linejoin"],
  text: ["fill", "font-family", "font-size", "font-weight", "text-anchor"],
};
const FOR_THE_PAGE = /^(class|style|role|tabindex|aria-|data-)/;
const KEPT_MS = 60_000;

export function download(board) {
  const title = board.page.name || "Design";
  const href = URL.createObjectURL(new Blob([pictureOf(board, title)], { type: "image/svg+xml" }));
  el("a", { href, download: `${title}.svg` }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
}

function pictureOf({ editor, readings, element }, title) {
  const scene = new Scene(editor.palette);
  scene.draw({
    design: editor.design,
    readings,
    customers: readings?.customers,
    costs: costsOf({ readings }),
  });
  element.append(scene.element);
  const unseen = ".reach, .halo, .box-port, .box-far, [display=none], text:empty";
  for (const node of scene.element.querySelectorAll(unseen)) node.remove();
  const layers = [...scene.element.children].map(standalone);
  scene.element.remove();
  const { x, y, w: width, h: height } = extentOf(editor.design.boxes);
  const picture = svg(
    "svg",
    { viewBox: `${x} ${y} ${width} ${height}`, width, height, role: "img" },
    svg("title", {}, title),
    svg("rect", { x, y, width, height, fill: getComputedStyle(element).backgroundColor }),
    ...layers,
  );
  return new XMLSerializer().serializeToString(picture);
}

function standalone(node) {
  const style = getComputedStyle(node);
  const own = [...node.attributes].filter(({ name }) => !FOR_THE_PAGE.test(name));
  const attributes = Object.fromEntries([
    ...own.map(({ name, value }) => [name, value]),
    ...(STYLES[node.tagName] ?? []).map((name) => [name, style.getPropertyValue(name)]),
  ]);
  const content = node.tagName === "text" ? [node.textContent] : [...node.children].map(standalone);
  return svg(node.tagName, attributes, ...content);
}
