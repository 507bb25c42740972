// A box, a wire and an area in SVG. Each is made once, then placed and filled whenever it changes.
import { setAttribute, setText, svg } from "../player/dom.js";
import { describeCustomers } from "./customers.js";
import { describeBox, describeWire } from "./description.js";
import { nameOf } from "./edits.js";
import { BOX, clamp } from "./geometry.js";
import { createInterior } from "./interiors.js";
import { readSettings } from "./machines.js";
import { partOf, summaryOf } from "./parts.js";
import { describePeak, figure, HOT_PERCENT, isCause, loadOf, troublesOf } from "./readings.js";
import { pathOf } from "./routes.js";

export const LOAD_DEPTH = 13; // how far a box's load reaches below it
const PAD = 11;
const INNER = BOX.w - 2 * PAD;
const GAP = 8; // between two texts on one line
const TAG_LINE = /\S.{0,27}(?= |$)|\S+/g; // whole words, as many as fit below a box
const WIRE_FONT = "550 11.5px";
const WIRE_LINE = 13;
const LABEL_WIDTH = 1.4 * BOX.w; // a third line would hide the arrow between two rows
const FAILING_SHARE = 0.1; // of its calls, from which a wire is drawn as failing
const SHRUNK_MIN = 0.72; // a long text gets smaller before it is cut
const ruler = document.createElement("canvas").getContext("2d");
ruler.textRendering = "geometricPrecision"; // as the board draws it
const WIDTHS_MAX = 5000;
const widths = new Map(); // measuring is slow, and a run writes the same few texts again and again
let family;
document.fonts.addEventListener("loadingdone", () => widths.clear());

/** The board sets all digits equally wide, which a canvas cannot, so each is measured as a zero. */
function widthOf(text, font) {
  const zeros = text.replace(/\d/g, "0");
  const key = `${font} ${zeros}`;
  if (!widths.has(key)) {
    if (widths.size > WIDTHS_MAX) widths.clear();
    family ??= getComputedStyle(document.documentElement).getPropertyValue("--sans");
    ruler.font = `${font} ${family}`;
    widths.set(key, Math.ceil(ruler.measureText(zeros).width));
  }
  return widths.get(key);
}

function fitted(text, font, room) {
  if (widthOf(text, font) <= room) return text;
  const letters = [...text];
  while (widthOf(`${letters.join("")}…`, font) > room) letters.pop();
  return `${letters.join("").trimEnd()}…`;
}

function text(name, x, y) {
  return svg("text", { class: name, x, y });
}

function itemGroup(id, ...children) {
  return svg("g", { "data-id": id, role: "button", tabindex: -1 }, ...children);
}

/** What boxes and wires share. `marks`: class name -> whether it applies. */
function describe(element, marks, phrases) {
  const names = Object.keys(marks).filter((name) => marks[name]);
  setAttribute(element, "class", names.join(" "));
  setAttribute(element, "aria-pressed", String(marks.chosen));
  // a screen reader would read the focused item again for each new number
  if (marks.measured && element === document.activeElement) return;
  setAttribute(element, "aria-label", phrases.join(", "));
}

/** Words on a rounded label, centred on a point. */
class Tag {
  constructor(name, x = 0, y = 0) {
    this.ground = svg("rect", { y: -9, height: 18, rx: 9 });
    this.text = text(null, 0, 4);
    const attributes = { class: `board-tag ${name}`, transform: `translate(${x} ${y})` };
    this.element = svg("g", attributes, this.ground, this.text);
  }

  draw(words, room = BOX.w + 44) {
    if (words === this.words) return;
    this.words = words;
    setAttribute(this.element, "display", words ? null : "none");
    setText(this.text, fitted(words, "600 12px", room));
    const width = Math.max(18, widthOf(this.text.textContent, "600 12px") + 12);
    setAttribute(this.ground, "x", -width / 2);
    setAttribute(this.ground, "width", width);
  }
}

export class BoxShape {
  constructor(palette, box) {
    this.palette = palette;
    this.part = partOf(palette, box);
    const w = box.w ?? BOX.w;
    this.texts = {
      name: text("box-name", PAD, 22),
      far: text("box-far", PAD, 25),
      line: text("box-line", PAD, 87),
      cost: text("box-line box-cost", w - PAD, box.part === "people" ? 22 : 87),
    };
    this.interior = createInterior(palette, this.part);
    this.trouble = [6, 23, 40].map((down) => new Tag("trouble", w / 2, BOX.h + down));
    this.load = new Tag("load", w / 2, BOX.h + LOAD_DEPTH - 9);
    this.dearest = new Tag("dearest", w - 56, -2);
    this.problem = new Tag("problem", w - 2, 2);
    const port = svg(
      "g",
      { class: "box-port", transform: `translate(${w} ${BOX.h / 2})` },
      svg("circle", { class: "reach", cx: 6, r: 18 }),
      svg("circle", { r: 9 }),
      svg("path", { d: "M-4 0h8M1-3l3 3-3 3" }),
    );
    const halo = { class: "halo", x: -5, y: -5, width: w + 10, height: BOX.h + 10, rx: 16 };
    this.element = itemGroup(
      box.id,
      svg("rect", halo),
      svg("rect", { class: "box-body", width: w, height: BOX.h, rx: 12 }),
      svg("g", { class: "box-interior", "aria-hidden": "true" }, this.interior.element),
      ...Object.values(this.texts),
      ...[...this.trouble, this.load, this.dearest, this.problem].map((tag) => tag.element),
      this.part.asks.length ? port : null,
    );
    this.element.dataset.group = this.part.group;
  }

  place({ x, y }) {
    setAttribute(this.element, "transform", `translate(${x} ${y})`);
  }

  fill(content) {
    const { box, marks, problem, isCalm, dearest = "" } = content;
    // a call that is retried and then succeeds is no trouble for a customer
    const isHarmless = isCalm && content.reading && !content.reading.failed_per_s;
    const reading = isHarmless ? { ...content.reading, reasons: [] } : content.reading;
    const isCrowd = box.part === "people";
    const work = isCrowd ? this.writeCrowd(content) : this.writeComponent(content);
    this.interior.draw({ ...content, work });
    this.write("far", nameOf(box), "600 22px", INNER);
    // on a calm board, the customers themselves show the failures that are only passed on
    const isTold = reading && (!isCalm || (isCrowd ? reading.flooded : isCause(reading)));
    const isOwn = (words) => !isCalm || !/ at |behind it/.test(words);
    const troubles = isTold ? troublesOf(reading).filter(isOwn) : [];
    const told = troubles.flatMap((words) => words.match(TAG_LINE));
    for (const [i, tag] of this.trouble.entries()) tag.draw(told[i] ?? "");
    this.load.draw(told.length ? "" : describePeak(content.load, this.part));
    this.dearest.draw(problem ? "" : dearest); // there is room for only one of them
    this.problem.draw(problem ? "!" : "");
    const condition = {
      hot: reading?.busy_percent >= HOT_PERCENT,
      saturated: this.part.role !== "queue" && content.load?.peak_percent >= HOT_PERCENT,
      clients: isCrowd,
      troubled: reading && isCause(reading),
      measured: reading,
    };
    this.phrases = describeBox(this.palette, content);
    describe(this.element, { "board-box": true, ...marks, ...condition }, this.phrases);
  }

  writeCrowd({ box, reading, customers, isCalm }) {
    const rate = reading ? `${figure(reading.rate_per_s ?? 0)}/s` : "";
    const mood = isCalm && reading && customers ? describeCustomers(customers) : "";
    const isKey = (words) => words.startsWith("key");
    const key = reading ? [] : summaryOf(this.palette, box).filter(isKey);
    const words = [mood, rate, ...key].filter(Boolean).join(" · ");
    const room = (box.w ?? BOX.w) - 2 * PAD;
    const nameRoom = Math.min(widthOf(nameOf(box), "600 15px"), room - 60);
    this.write("name", nameOf(box), "600 15px", nameRoom);
    this.write("cost", words, "600 12px", room - nameRoom - GAP);
    return "";
  }

  /** Returns the words that stand beside the sign of a component without machines. */
  writeComponent({ box, reading, dollars }) {
    const { part } = this;
    const cost = dollars ? `$${figure(dollars)}` : "";
    const isNamed = nameOf(box).toLowerCase().startsWith(part.title.toLowerCase());
    const kind = isNamed ? [] : [part.title];
    const summary = summaryOf(this.palette, box).filter(
      (words) => ![nameOf(box).toLowerCase(), "1 shard"].includes(words),
    );
    const hasSign = part.placed !== "zones" && part.role !== "queue";
    let phrases = hasSign ? [...kind, ...summary] : summary;
    if (part.name === "fleet") {
      const { machines, most } = readSettings(this.palette, box);
      phrases = [`${machines} to ${Math.max(machines, most)} machines`];
    }
    if (reading?.down && reading.down === reading.machines.length) phrases = [];
    else if (reading) phrases = loadOf(reading, part).filter((words) => words !== "0 waiting");
    if (reading && part.role === "queue") phrases = [`${figure(reading.queue ?? 0)} waiting`];
    // what waits or hits says more than the load, which the machines show
    else if (reading && !hasSign) phrases.reverse();
    const [work, ...rest] = hasSign && (reading || kind.length) ? phrases : ["", ...phrases];
    const room = cost ? INNER - GAP - widthOf(cost, "600 12px") : INNER;
    this.write("name", nameOf(box), "600 15px", INNER);
    this.write("line", joinWithin(rest, "12px", room), "12px", room);
    this.write("cost", cost, "600 12px", INNER);
    return fitted(work ?? "", "12px", INNER - 42);
  }

  /** Measures a text only when it is new. */
  write(name, words, font, room) {
    this.written ??= {};
    if (this.written[name] === `${room} ${words}`) return;
    this.written[name] = `${room} ${words}`;
    const scale = clamp(room / widthOf(words, font), SHRUNK_MIN, 1);
    this.texts[name].style.fontSize = `${scale * /(\d+)px/.exec(font)[1]}px`;
    setText(this.texts[name], fitted(words, font, room / SHRUNK_MIN));
  }
}

/** A database's witnesses in another region. The database's own box describes them in words. */
export class WitnessShape {
  constructor(palette, box) {
    this.interior = createInterior(palette, partOf(palette, box));
    this.line = text("box-line", PAD, 87);
    this.wire = svg("path", { class: "witness-wire" });
    const names = [text("box-name", PAD, 22), text("box-far", PAD, 25)];
    for (const name of names) setText(name, "Witness");
    const body = svg("rect", { class: "box-body", width: BOX.w, height: BOX.h, rx: 12 });
    const attributes = { class: "board-witness", "data-group": partOf(palette, box).group };
    this.box = svg("g", attributes, body, this.interior.element, ...names, this.line);
    this.element = svg("g", { "data-wire": box.id, "aria-hidden": "true" }, this.wire, this.box);
  }

  place({ x, y, points }) {
    setAttribute(this.box, "transform", `translate(${x} ${y})`);
    setAttribute(this.wire, "d", pathOf(points));
  }

  fill({ box, nodes }) {
    this.interior.draw({ box, reading: nodes && { nodes }, witnesses: "only" });
    setText(this.line, fitted(`votes for ${nameOf(box)}`, "12px", INNER));
  }
}

/** As many whole phrases as fit, and at least one. */
function joinWithin(phrases, font, room) {
  const joined = phrases.map((_, i) => phrases.slice(0, i + 1).join(", "));
  return joined.findLast((words, i) => !i || widthOf(words, font) <= room) ?? "";
}

/**
 * At most `most` lines. Phrases that do not fit are counted at the end, and never cut.
 * @param {string[]} phrases
 * @param {number} room
 * @param {number} most
 */
function wrap(phrases, room, most) {
  let lines = breakLines(phrases, room);
  for (let shown = phrases.length - 1; lines.length > most && shown; shown--)
    lines = breakLines([...phrases.slice(0, shown), `${phrases.length - shown}\u00a0more`], room);
  return lines;
}

/** Breaks between phrases if possible. @param {string[]} phrases @param {number} room */
function breakLines(phrases, room) {
  const pieces = phrases.flatMap((phrase, i) => {
    const words = i < phrases.length - 1 ? `${phrase},` : phrase;
    return widthOf(words, WIRE_FONT) <= room ? words : words.split(/ (?!ms\b|%)/);
  });
  const lines = [];
  for (const piece of pieces) {
    const longer = `${lines.at(-1)} ${piece}`;
    if (lines.length && widthOf(longer, WIRE_FONT) <= room) lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines.map((line) => line.replace(/,$/, ""));
}

export class WireShape {
  constructor(palette, wire) {
    this.palette = palette;
    this.paths = ["reach", "wire-line"].map((name) => svg("path", { class: name }));
    this.head = svg("path", { class: "wire-head", d: "M0 0-9-5v10z" });
    this.element = itemGroup(wire.id, ...this.paths, this.head);
  }

  place(points) {
    const [before, end] = points.slice(-2);
    const turn = Math.round((Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI);
    for (const path of this.paths) path.setAttribute("d", pathOf(points));
    setAttribute(this.head, "transform", `translate(${end.x} ${end.y}) rotate(${turn})`);
  }

  fill(content) {
    const { marks, flow } = content;
    const digits = Math.round(Math.log10(1 + (flow?.per_s ?? 0)));
    setAttribute(this.paths[1], "stroke-width", 1.5 + digits / 2);
    this.phrases = describeWire(this.palette, content);
    const failing = flow?.errors_per_s > flow?.per_s * FAILING_SHARE;
    describe(this.element, { "board-wire": true, ...marks, measured: flow, failing }, this.phrases);
  }
}

/** The lines of a wire's label, and their rectangle around its place. `side`: see `listLabelPlaces`. */
export function layOutLabel(phrases, side) {
  const lines = side === "above" ? wrap(phrases, 66, 7) : wrap(phrases, LABEL_WIDTH, 2);
  const w = Math.max(18, ...lines.map((line) => widthOf(line, WIRE_FONT) + 8));
  const h = lines.length * WIRE_LINE + 5;
  const y = {
    on: -h / 2,
    above: -h - 8,
    below: BOX.h / 2 + LOAD_DEPTH + 2,
    over: -h - BOX.h / 2 - 5,
  }[side];
  return { lines, x: -w / 2, y, w, h };
}

/** It is drawn above all wires, so that none runs through its words. */
export class WireLabel {
  constructor(wire) {
    this.leader = svg("path");
    this.ground = svg("rect", { rx: 6 });
    this.lines = [];
    this.element = svg("g", { "data-wire": wire.id }, this.leader, this.ground);
  }

  place({ x, y }) {
    setAttribute(this.element, "transform", `translate(${x} ${y})`);
  }

  fill({ phrases, side, marks }) {
    const names = Object.keys(marks).filter((name) => marks[name]);
    setAttribute(this.element, "class", ["on-wire", ...names].join(" "));
    const { lines, x, y, w: width, h: height } = layOutLabel(phrases, side);
    setAttribute(this.leader, "d", ["below", "over"].includes(side) && `M0 0V${y}`);
    for (const [name, value] of Object.entries({ x, y, width, height }))
      setAttribute(this.ground, name, value);
    for (const unused of this.lines.splice(lines.length)) unused.remove();
    for (const [i, line] of lines.entries()) {
      this.lines[i] ??= this.element.appendChild(svg("text"));
      setAttribute(this.lines[i], "y", y + (i + 1) * WIRE_LINE);
      setText(this.lines[i], line);
    }
  }
}

export class AreaShape {
  constructor() {
    this.element = svg("rect", { rx: 20 });
  }

  place({ x, y, w: width, h: height }) {
    for (const [name, value] of Object.entries({ x, y, width, height }))
      setAttribute(this.element, name, value);
  }

  fill({ isTarget }) {
    setAttribute(this.element, "class", `board-area${isTarget ? " target" : ""}`);
  }
}

/** The name of a region, on the upper edge of its area. */
export class AreaLabel {
  constructor() {
    this.ground = svg("rect", { y: -11, height: 22, rx: 11 });
    this.text = text(null, 10, 5);
    this.element = svg("g", { class: "board-region" }, this.ground, this.text);
  }

  place({ x, y }) {
    setAttribute(this.element, "transform", `translate(${x + 18} ${y})`);
  }

  fill({ title, ids }) {
    setAttribute(this.ground, "width", widthOf(title, "600 14px") + 20);
    setAttribute(this.text, "data-boxes", ids);
    setText(this.text, title);
  }
}
