// @ts-check
// Text and boxes on a canvas, in the site's font and colours.

/** @import { Area } from "../figure/types.js" */
/** @typedef {{size?: number, weight?: number, colour?: string, align?: CanvasTextAlign}} Font */

export class Pen {
  /**
   * @param {CanvasRenderingContext2D} context
   * @param {Record<string, string>} tokens
   */
  constructor(context, tokens) {
    this.context = context;
    this.tokens = tokens;
  }

  /**
   * @param {Area} area
   * @param {string} colour The name of a token.
   */
  fillBox({ x, y, width, height }, colour) {
    const { context } = this;
    context.fillStyle = this.tokens[colour];
    context.beginPath();
    context.roundRect(x, y, width, height, 10);
    context.fill();
  }

  /**
   * @param {string} words
   * @param {number} x
   * @param {number} y Of the baseline.
   * @param {Font} font
   * @param {number} [room] A longer text is condensed.
   */
  write(words, x, y, font, room) {
    this.useFont(font);
    this.context.fillText(words, x, y, room);
  }

  /**
   * @param {string} words
   * @param {Font} font
   */
  widthOf(words, font) {
    this.useFont(font);
    return this.context.measureText(words).width;
  }

  /**
   * @param {string} words
   * @param {number} room
   * @param {Font} font
   */
  wrap(words, room, font) {
    /** @type {string[]} */
    const lines = [];
    for (const word of words.split(/(?<!\d) /)) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length && this.widthOf(longer, font) <= room) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines;
  }

  /** @param {Font} font */
  useFont({ size = 14, weight = 400, colour = "--ink", align = "left" }) {
    const { context, tokens } = this;
    context.font = `${weight} ${size}px ${tokens["--sans"]}`;
    context.fillStyle = tokens[colour];
    context.textAlign = align;
  }
}
