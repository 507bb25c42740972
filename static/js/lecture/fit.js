// @ts-check
// Enlarges a slide until it fills the projector. Pictures have type of a fixed size, so a wider
// layout alone would not make them easier to read.

/** @typedef {{width: number, columns: number}} Layout */

const TEXT_LAYOUTS = [
  ...[640, 760, 880, 1000].map((width) => ({ width, columns: 1 })),
  ...[1000, 1140, 1280, 1500].map((width) => ({ width, columns: 2 })),
];
const FIGURE_LAYOUT = { width: 1040, columns: 1 };
const CONSOLE_LAYOUT = { width: 1180, columns: 1 }; // a real lab has its console beside the picture
const SCALE_MIN = 0.75; // a longer slide scrolls

/**
 * A live figure is redrawn only in the next frame, so its layouts cannot be compared.
 * @param {HTMLElement} content
 */
function listLayouts(content) {
  if (!content.querySelector("lab-run")) return TEXT_LAYOUTS;
  return [content.querySelector(".real") ? CONSOLE_LAYOUT : FIGURE_LAYOUT];
}

/**
 * Returns a function that stops following the sizes of the slide and the window.
 * @param {HTMLElement} page
 */
export function fitSlide(page) {
  const stage = /** @type {HTMLElement} */ (page.querySelector(".slide"));
  const content = /** @type {HTMLElement} */ (stage.firstElementChild);
  const measure = (/** @type {Layout} */ { width, columns }) => {
    content.dataset.columns = String(columns);
    content.style.setProperty("--width", `${width}px`);
    const scale = Math.min(stage.clientWidth / width, stage.clientHeight / content.offsetHeight);
    return { width, columns, scale };
  };
  const fit = () => {
    const [best] = listLayouts(content)
      .map(measure)
      .sort((a, b) => b.scale - a.scale);
    const scale = Math.max(measure(best).scale, SCALE_MIN);
    const spare = stage.clientHeight - content.offsetHeight * scale;
    content.style.setProperty("--scale", String(scale));
    const caption = content.querySelector("figcaption");
    content.style.setProperty("--caption", `${caption?.offsetHeight ?? 0}px`);
    content.style.setProperty("--top", `${Math.max(0, Math.floor(spare / 2))}px`);
  };
  const sizes = new ResizeObserver(() => requestAnimationFrame(fit));
  for (const element of [stage, content]) sizes.observe(element);
  fit();
  return () => sizes.disconnect();
}
