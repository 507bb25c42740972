// @ts-check
// A figure as it leaves the site: its title, picture, numbers, status and settings, and the site's
// name. A second exhibit draws it on a canvas, with one layout for every screen and theme.
import { el } from "../dom.js";
import { Exhibit } from "../figure/exhibit.js";
import { viewOf } from "../figure/view.js";
import { describeMove, listSettings } from "./captions.js";
import { Painter } from "./painter.js";
import { Pen } from "./pen.js";

/** @import { Area, Fields } from "../figure/types.js" */
/** @import { Font } from "./pen.js" */
/**
 * @typedef {object} Source
 * @property {Fields} exhibit The one that the reader sees.
 * @property {Fields} moment What it has drawn last.
 * @property {Fields[]} earlier The runs that a control has replaced. See `Runs.startWith`.
 * @property {Fields} scenario
 * @property {string} [site]
 */

const PICTURE_WIDTHS = { alone: 760, besideNumbers: 640 }; // in the units of the sheet
const [MARGIN, GAP, TILE] = [24, 16, 156];
const [HEAD, ROW, FOOT] = [58, 28, 40];
const TILE_HEIGHTS = { least: 108, most: 150 };
const SCALE = 2;
/** @type {Record<string, [sign: string, colour: string]>} */
const STATUS_LOOKS = {
  ok: ["✓", "--ok"],
  recovered: ["✓", "--ok"],
  earlier: ["⚠\uFE0E", "--pending"],
  failing: ["⚠\uFE0E", "--violated"],
  violated: ["✕", "--violated"],
};
/** @type {Record<string, string>} */
const TARGET_COLOURS = { met: "--ok", missed: "--violated" };

/**
 * @param {Source} source
 * @returns {Promise<Blob>} A PNG file.
 */
export async function drawPicture(source) {
  const sheet = await Sheet.open(source);
  try {
    const moment = { ...source.moment, jumped: true };
    sheet.hasStatus &&= Boolean(source.exhibit.shownStatus.text);
    sheet.fit(sheet.measure(moment));
    sheet.draw(moment, { status: source.exhibit.shownStatus });
  } finally {
    sheet.close();
  }
  const file = await new Promise((resolve) => sheet.canvas.toBlob(resolve));
  if (!file) throw new Error("The browser could not make the picture.");
  return file;
}

class ExportedExhibit extends Exhibit {
  /** @param {Source} source */
  constructor({ exhibit, scenario }) {
    super(exhibit.lab, { ...exhibit.figure }, scenario); // a copy of the figure has its own tries
    this.scene.isExported = true;
    this.tiles = this.readouts.filter((/** @type {Fields} */ { number }) => !number.drawn);
    const isNarrower = this.tiles.length && !exhibit.figure.dedicated; // free play needs the room
    this.width = PICTURE_WIDTHS[isNarrower ? "besideNumbers" : "alone"];
  }

  /** @param {any} moment */
  update(moment) {
    this.paint(moment);
    for (const readout of this.readouts) readout.update(moment);
  }
}

export class Sheet {
  /** @param {Source} source */
  static async open(source) {
    await document.fonts.ready;
    return new Sheet(source);
  }

  /** @param {Source} source */
  constructor(source) {
    const { exhibit, moment } = /** @type {Record<string, any>} */ (source);
    this.source = source;
    /** @type {Fields} */
    this.exhibit = new ExportedExhibit(source);
    /** @type {HTMLCanvasElement} */
    this.canvas = el("canvas");
    this.context = /** @type {CanvasRenderingContext2D} */ (
      this.canvas.getContext("2d", { willReadFrequently: true })
    );
    this.painter = new Painter(this.exhibit.scene, this.context);
    this.pen = new Pen(this.context, this.painter.tokens);
    /** @type {Fields[]} */
    this.readouts = this.exhibit.tiles;
    this.width = this.exhibit.width + 2 * MARGIN + (this.readouts.length ? GAP + TILE : 0);
    this.height = this.stageHeight = this.settingRows = 0;
    this.hasStatus =
      Boolean(exhibit.shownStatus) && getComputedStyle(exhibit.status).display !== "none";
    this.tries = viewOf(moment, this.exhibit.figure).tries;
    for (const [name, kept] of viewOf(moment, exhibit.figure).tries)
      this.tries.set(name, kept?.all ? { ...kept, all: new Map(kept.all) } : kept);
    this.forgetTries();
  }

  /** Those of the run that was drawn last (`keepTries`). They come back once they have happened. */
  forgetTries() {
    for (const kept of this.tries.values())
      for (const key of kept?.present ?? []) kept.all.delete(key);
  }

  close() {
    this.painter.close();
  }

  /**
   * The height of the picture and its numbers. It also makes room for the moment's settings.
   * @param {Fields} moment
   */
  measure(moment) {
    this.exhibit.update(moment);
    this.settingRows = Math.max(this.settingRows, this.arrangeSettings(moment).length);
    const tiles = this.readouts.length * (TILE_HEIGHTS.least + GAP / 2) - GAP / 2;
    return Math.max(Number(this.exhibit.scene.svg.getAttribute("height")), tiles);
  }

  /**
   * Like `measure`, for the last moment of a run in a film, of which nothing may be remembered.
   * @param {Fields} moment
   */
  rehearse(moment) {
    const height = this.measure(moment);
    this.forgetTries();
    this.exhibit.verdict.failed_us = null;
    return height;
  }

  /**
   * Sizes the canvas. Its sides are even, as a video's must be.
   * @param {number} stageHeight
   */
  fit(stageHeight, widthMax = Infinity, heightMax = Infinity) {
    const { canvas, context, width } = this;
    const rows = this.settingRows + Number(this.hasStatus);
    this.stageHeight = stageHeight;
    this.height = HEAD + stageHeight + GAP / 2 + rows * ROW + FOOT;
    const scale = Math.min(SCALE, widthMax / width, heightMax / this.height);
    canvas.width = 2 * Math.round((width * scale) / 2);
    canvas.height = 2 * Math.round((this.height * scale) / 2);
    context.scale(scale, scale);
    context.textRendering = "geometricPrecision";
  }

  /**
   * @param {Fields} moment
   * @param {{status?: {kind: string, text: string}, tellsMoves?: boolean}} options
   */
  draw(moment, { status, tellsMoves }) {
    const { context, exhibit, width, height } = this;
    exhibit.update(moment);
    context.fillStyle = this.painter.tokens["--surface"];
    context.fillRect(0, 0, width + 2, height + 2);
    const { figure, lab } = exhibit;
    this.pen.write(figure.dedicated ? lab.title : figure.title, MARGIN, 34, {
      size: 19,
      weight: 650,
    });
    context.save();
    context.translate(MARGIN, HEAD);
    this.painter.paintScene();
    context.restore();
    this.drawNumbers();
    let y = HEAD + this.stageHeight + GAP / 2;
    if (this.hasStatus) {
      this.drawStatus(status ?? exhibit.updateStatus(moment), y + 19);
      y += ROW;
    }
    this.drawSettings(moment, y + 19);
    this.drawFoot(tellsMoves ? describeMove(figure, moment) : "");
  }

  drawNumbers() {
    const { readouts, stageHeight } = this;
    const step = Math.min((stageHeight + GAP / 2) / readouts.length, TILE_HEIGHTS.most);
    const top = HEAD + (stageHeight + GAP / 2 - step * readouts.length) / 2;
    const x = this.width - MARGIN - TILE;
    for (const [index, readout] of readouts.entries())
      this.drawTile(readout, { x, y: top + index * step, width: TILE, height: step - GAP / 2 });
  }

  /**
   * @param {Fields} readout
   * @param {Area} area
   */
  drawTile({ number, element, value, unit, verdict, target }, area) {
    const { targetIs } = element.dataset;
    const colour = TARGET_COLOURS[targetIs];
    this.pen.fillBox(area, colour ? `${colour}-soft` : "--sunken");
    const [x, room] = [area.x + area.width / 2, area.width - 12];
    const labels = this.pen.wrap(number.label, room, { size: 14 });
    const remark = [verdict.textContent, target.textContent].filter(Boolean).join(", ");
    let y = area.y + (area.height - labels.length * 17 - 38 - (remark ? 17 : 0)) / 2 + 13;
    for (const line of labels) {
      this.pen.write(line, x, y, { align: "center" }, room);
      y += 17;
    }
    const digits = `${targetIs === "met" ? "✓ " : ""}${value.textContent}`;
    const big = { size: 30, weight: 700, colour };
    const unitWidth = unit ? this.pen.widthOf(` ${unit}`, {}) : 0;
    const digitsWidth = Math.min(this.pen.widthOf(digits, big), room - unitWidth);
    const left = x - (digitsWidth + unitWidth) / 2;
    this.pen.write(digits, left, y + 17, big, digitsWidth);
    this.pen.write(` ${unit}`, left + digitsWidth, y + 17, { colour: "--ink-soft" });
    this.pen.write(
      remark,
      x,
      y + 38,
      { size: 12, colour: colour ?? "--ink-soft", align: "center" },
      room,
    );
  }

  /**
   * @param {{kind: string, text: string}} status
   * @param {number} y
   */
  drawStatus({ kind, text }, y) {
    if (!text) return;
    const [sign, colour] = STATUS_LOOKS[kind] ?? ["✓", "--ink-soft"];
    const room = this.width - 2 * MARGIN;
    this.pen.write(`${sign} ${text}`, MARGIN, y, { size: 15, weight: 550, colour }, room);
  }

  /**
   * Breaks the settings into rows, and gives each its place there.
   * @param {Fields} moment
   */
  arrangeSettings(moment) {
    /** @type {{label: string, value: string, x: number, valueX: number}[][]} */
    const rows = [];
    let x = Infinity;
    for (const setting of listSettings(this.exhibit.figure, this.source.scenario, moment)) {
      const label = setting.label && `${setting.label}: `;
      const indent = this.pen.widthOf(label, { size: 15 });
      const width = indent + this.pen.widthOf(setting.value, { size: 15, weight: 650 });
      if (x + width > this.width - MARGIN) {
        rows.push([]);
        x = MARGIN;
      }
      rows.at(-1)?.push({ label, value: setting.value, x, valueX: x + indent });
      x += width + MARGIN;
    }
    return rows;
  }

  /**
   * @param {Fields} moment
   * @param {number} top
   */
  drawSettings(moment, top) {
    for (const [index, row] of this.arrangeSettings(moment).entries())
      for (const { label, value, x, valueX } of row) {
        this.pen.write(label, x, top + index * ROW, { size: 15, colour: "--ink-soft" });
        this.pen.write(value, valueX, top + index * ROW, { size: 15, weight: 650 });
      }
  }

  /** @param {string} move */
  drawFoot(move) {
    const { site, exhibit } = this.source;
    const y = this.height - 16;
    const credit = [!exhibit.figure.dedicated && exhibit.lab.title, site]
      .filter(Boolean)
      .join(" · ");
    const small = /** @type {Font} */ ({ size: 12, colour: "--ink-faint", align: "right" });
    this.pen.write(credit, this.width - MARGIN, y, small);
    if (!move) return;
    const font = { weight: 600, colour: "--surface" };
    const room = this.width - 2 * MARGIN - this.pen.widthOf(credit, small) - 2 * GAP;
    const width = Math.min(this.pen.widthOf(move, font), room);
    this.pen.fillBox({ x: MARGIN, y: y - 18, width: width + 20, height: 26 }, "--ink");
    this.pen.write(move, MARGIN + 10, y, font, width);
  }
}
