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
  const text = new XMLSerializer().serializeToString(pictureOf(board, title));
  saveFile(`${title}.svg`, text, "image/svg+xml");
}

export function saveFile(name, text, type) {
  const href = URL.createObjectURL(new Blob([text], { type }));
  el("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEPT_MS);
}

export function pictureOf({ editor, readings, element, viewport, page }, title) {
  const scene = new Scene(editor.palette);
  const { design } = page.calm ? viewport : editor;
  if (page.calm) Object.assign(scene, { axis: viewport.axis, isCalm: true });
  scene.draw({
    design,
    readings,
    customers: readings?.customers,
    costs: costsOf({ readings }),
  });
  element.append(scene.element);
  const unseen = ".reach, .halo, .box-port, .box-far, [display=none], text:empty";
  for (const node of scene.element.querySelectorAll(unseen)) node.remove();
  const layers = [...scene.element.children].map(standalone);
  scene.element.remove();
  const { x, y, w: width, h: height } = extentOf(design.boxes);
  return svg(
    "svg",
    { viewBox: `${x} ${y} ${width} ${height}`, width, height, role: "img" },
    svg("title", {}, title),
    svg("rect", { x, y, width, height, fill: getComputedStyle(element).backgroundColor }),
    ...layers,
  );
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
