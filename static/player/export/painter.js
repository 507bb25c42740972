// @ts-check
// Paints a scene on a canvas, in the light theme. A serialised SVG would have neither the page's
// style sheets nor its fonts, whereas a canvas can use the computed styles and the loaded fonts.
import { el } from "../dom.js";

/** @import { Fields, Scene } from "../figure/types.js" */

const STYLES = [
  ...["fill", "stroke", "strokeWidth", "strokeDasharray", "strokeLinecap", "strokeLinejoin"],
  ...["opacity", "fontFamily", "fontSize", "fontWeight", "textDecorationLine"],
];
/** @type {Record<string, CanvasTextAlign>} */
const ALIGNMENTS = { start: "left", middle: "center", end: "right" };

/** @type {Record<string, (outline: Path2D, attributes: Fields) => void>} */
const OUTLINES = {
  rect(outline, { x, y, width, height, rx = 0 }) {
    if (width > 0 && height > 0) outline.roundRect(x, y, width, height, Math.max(0, rx));
  },
  circle(outline, { cx, cy, r }) {
    if (r > 0) outline.arc(cx, cy, r, 0, 2 * Math.PI);
  },
  path: (outline, { d }) => outline.addPath(new Path2D(d)),
};

export class Painter {
  /**
   * Keeps the scene hidden in the page until `close`, because only there does it have styles.
   * @param {Scene} scene
   * @param {CanvasRenderingContext2D} context
   */
  constructor(scene, context) {
    this.scene = scene;
    this.context = context;
    /** @type {Map<string, Fields>} By tag and classes, which alone decide a shape's style. */
    this.styles = new Map();
    this.tokens = readLightTokens();
    this.holder = el("div", { hidden: true, translate: "no" }, scene.element);
    for (const [name, value] of Object.entries(this.tokens))
      this.holder.style.setProperty(name, value);
    this.holder.style.setProperty("forced-color-adjust", "none");
    document.body.append(this.holder);
  }

  close() {
    this.holder.remove();
  }

  paintScene() {
    const { context } = this;
    for (const layer of Object.values(this.scene.layers))
      for (const { node, tag, attributes } of layer.drawn) {
        const style = this.findStyle(node, `${tag} ${attributes.class}`);
        context.save();
        context.globalAlpha = Number(style.opacity);
        if (tag === "text") this.paintText(node.textContent, attributes, style);
        else this.paintShape(trace(node, tag, attributes), style);
        context.restore();
      }
  }

  /**
   * @param {Element} node
   * @param {string} key
   * @returns {Fields}
   */
  findStyle(node, key) {
    if (!this.styles.has(key)) {
      const computed = /** @type {Fields} */ (getComputedStyle(node));
      this.styles.set(key, Object.fromEntries(STYLES.map((name) => [name, computed[name]])));
    }
    return this.styles.get(key) ?? {};
  }

  /**
   * @param {Path2D} outline
   * @param {Fields} style
   */
  paintShape(outline, style) {
    const { context } = this;
    if (style.fill !== "none") {
      context.fillStyle = style.fill;
      context.fill(outline);
    }
    if (style.stroke === "none") return;
    context.strokeStyle = style.stroke;
    context.lineWidth = Number.parseFloat(style.strokeWidth);
    context.lineCap = style.strokeLinecap;
    context.lineJoin = style.strokeLinejoin;
    context.setLineDash(style.strokeDasharray.match(/[\d.]+/g)?.map(Number) ?? []);
    context.stroke(outline);
  }

  /**
   * @param {string} words
   * @param {Fields} attributes
   * @param {Fields} style
   */
  paintText(words, { x, y, "text-anchor": anchor = "start" }, style) {
    const { context } = this;
    context.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    context.textAlign = ALIGNMENTS[anchor];
    context.fillStyle = style.fill;
    const box = context.measureText(words);
    // SVG's central baseline lies midway between the font's ascent and its descent.
    context.fillText(words, x, y + (box.fontBoundingBoxAscent - box.fontBoundingBoxDescent) / 2);
    if (!style.textDecorationLine.includes("line-through")) return;
    context.fillRect(x - box.actualBoundingBoxLeft, y, box.width, 1.2);
  }
}

/**
 * The transform goes into the outline, so strokes keep their width, as those of scaled icons do.
 * @param {SVGGraphicsElement} node
 * @param {string} tag
 * @param {Fields} attributes
 */
function trace(node, tag, attributes) {
  const outline = new Path2D();
  OUTLINES[tag]?.(outline, attributes);
  if (!attributes.transform) return outline;
  const moved = new Path2D();
  moved.addPath(outline, node.transform.baseVal.consolidate()?.matrix);
  return moved;
}

/**
 * The light theme is what plain `:root` rules say. The dark one has more specific selectors.
 * @returns {Record<string, string>}
 */
function readLightTokens() {
  const rules = [...document.styleSheets]
    .filter(({ href }) => !href || href.startsWith(`${location.origin}/`))
    .filter(({ media }) => matchMedia(media.mediaText).matches)
    .flatMap((sheet) => /** @type {CSSStyleRule[]} */ ([...sheet.cssRules]))
    .filter(({ selectorText }) => selectorText === ":root");
  return Object.fromEntries(
    rules.flatMap(({ style }) =>
      [...style].map((name) => [name, style.getPropertyValue(name).trim()]),
    ),
  );
}
