// @ts-check
// A crowd whose reads stream down to four shards, and the cats on each shard.
import {
  around,
  CAPTION,
  centre,
  chooseFont,
  circle,
  clamp,
  cross,
  definePicture,
  dragOnto,
  drawGhost,
  drawIcon,
  drawPerson,
  messagesIn,
  offerTap,
  path,
  rect,
  text,
} from "/static/player/drawing.js";
import { drawCat } from "./cat.js";
import {
  countHolders,
  describe,
  findFailing,
  listVisitors,
  measureAlone,
  measurePeak,
  offersCopies,
  readCats,
  readShards,
} from "./fame-model.js";

/** @import { Area, DrawingView, Scene } from "/static/player/figure/types.js" */
/** @import { Shard } from "./fame-model.js" */
/** @typedef {Shard & {box: Area, stage: Area}} Column The stage is the famous cat's place. */

const WIDE = { gap: 16, top: 140, box: 260, stage: 84, person: 40, figure: 24 };
const NARROW = { gap: 5, top: 108, box: 268, stage: 68, person: 56, figure: 16 };
const CROWD_Y = 54;
const HEADER = 89; // of a shard: its name, its load and its gauge
const FALL_US = 600_000;
const GAUGE_PERCENT = 200;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const sizes = view.narrow ? NARROW : WIDE;
  const width = (view.width - 4 - 3 * sizes.gap) / 4;
  const columns = readShards(view).map((shard, index) => {
    const box = { x: 2 + index * (width + sizes.gap), y: sizes.top, width, height: sizes.box };
    const middle = { x: centre(box).x, y: box.y + HEADER + sizes.stage / 2 };
    return { ...shard, box, stage: around(middle, Math.min(width - 8, 116), sizes.stage) };
  });
  const failing = findFailing(view);
  drawCrowd(scene, view, columns, sizes.figure);
  for (const column of columns) {
    drawShard(scene, view, column);
    drawResidents(scene, view, column, failing);
  }
  drawFamous(scene, view, columns, failing);
  drawWrites(scene, view, columns, sizes.top + sizes.box + 14);
  const y = sizes.top + sizes.box + 30;
  const room = Math.min(300, view.width / 2 - 10);
  const height = room < 220 ? NARROW.person : sizes.person;
  for (const [index, visitor] of listVisitors(view).entries()) {
    const x = view.width / 2 + (index ? 8 : -8 - room);
    drawPerson(scene, { x, y, width: room, height }, visitor);
  }
  return y + height + 2;
}

/**
 * The price of a copy: every like has to be written to it.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column[]} columns
 * @param {number} y
 */
function drawWrites(scene, view, columns, y) {
  for (const { box, writeLoad } of columns.filter(({ writeLoad }) => writeLoad)) {
    const words = box.width < 170 ? `writes ${writeLoad} %` : `writes every like: ${writeLoad} %`;
    text(scene, centre(box).x, y, words, { ...chooseFont(view), tone: "accent", strong: true });
  }
}

/**
 * The crowd, and each shard's stream, is as wide as the load that it causes.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column[]} columns
 * @param {number} size Of one person.
 */
function drawCrowd(scene, view, columns, size) {
  const { cat } = readCats(view).fame;
  const heading = cat ? `Everybody wants to see ${cat}` : "Visitors";
  text(scene, view.width / 2, 12, heading, { strong: true, tone: cat ? "highlight" : "info" });
  const total = columns.reduce((sum, { load }) => sum + load, 0);
  const unit = Math.min(size / 10, (view.width - 8) / total);
  let x = (view.width - total * unit) / 2;
  for (const column of columns.filter(({ load }) => load)) {
    const width = column.load * unit;
    const count = Math.round(width / (10 * unit));
    for (let person = 0; person < count; person++) {
      const point = { x: x + ((person + 0.5) * width) / count, y: CROWD_Y - size / 2 - 2 };
      const isFan = column.hasFamous && person >= column.cats.length;
      drawIcon(scene, point, "person", 9.5 * unit, isFan ? "highlight" : "info");
    }
    drawStream(scene, view, column, { x: x + 1, width: width - 2 });
    x += width;
  }
}

/**
 * A dot falls for each read, and a cross bounces off the shard for each one that it rejects.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column} column
 * @param {{x: number, width: number}} source
 */
function drawStream(scene, view, { id, box, load, hasFamous }, source) {
  const mouth = (box.width - 20) * clamp(load / GAUGE_PERCENT);
  const locate = (/** @type {number} */ across, /** @type {number} */ depth) => {
    const [from, to] = [source.x + source.width * across, centre(box).x + mouth * (across - 0.5)];
    const bend = depth * depth * (3 - 2 * depth);
    return { x: from + (to - from) * bend, y: CROWD_Y + (box.y - CROWD_Y) * depth };
  };
  const [left, right] = [0, 1].map((across) =>
    Array.from({ length: 25 }, (_, step) => locate(across, step / 24)),
  );
  path(scene, [...left, ...right.reverse()], {
    tone: hasFamous ? "highlight" : "info",
    fill: "tint",
  });
  if (view.reduced) return;
  const { famous } = readCats(view);
  const r = view.narrow ? 2.5 : 3.5;
  for (const { type, src, dst, fields, t_us } of messagesIn(view, view.t_us - FALL_US, view.t_us)) {
    const [across, age] = [0.1 + (t_us % 81) / 100, (view.t_us - t_us) / FALL_US];
    if (type === "Request" && dst === id) {
      const tone = fields.key === famous?.key ? "highlight" : "info";
      circle(scene, locate(across, age), r, { tone, fill: "solid", layer: "marks" });
    } else if (type === "Answer" && src === id && fields.outcome === "busy") {
      const x = locate(across, 1).x + 30 * age * (across - 0.5);
      cross(scene, { x, y: box.y - 6 - 24 * age * (2 - age) }, { r: r + 0.5, layer: "marks" });
    }
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column} column
 */
function drawShard(scene, view, { box, number, load, writeLoad, loadBefore }) {
  const { x } = centre(box);
  const isOver = load > 100;
  const tone = isOver ? "bad" : "plain";
  rect(scene, box, { tone: isOver ? "bad" : "wire", dashed: !load, radius: 14, layer: "back" });
  text(scene, x, box.y + 15, `Shard ${number}`, { ...chooseFont(view), strong: true });
  const isTight = box.width < 125;
  const words = isTight ? `${load} %` : `${load} % load`;
  text(scene, x, box.y + 36, words, { size: "big", strong: true, tone });
  // The outline is the capacity, and an overload spills out of it.
  const gauge = { x: box.x + 8, y: box.y + 52, height: 11 };
  const measure = (/** @type {number} */ percent) =>
    (box.width - 16) * clamp(percent / GAUGE_PERCENT);
  if (isOver) rect(scene, { ...gauge, width: measure(load) }, { tone, fill: "solid", radius: 3 });
  const served = { ...gauge, width: measure(Math.min(load, 100)) };
  rect(scene, served, { tone: "info", fill: "solid", radius: 3 });
  rect(
    scene,
    { ...gauge, width: measure(writeLoad) },
    { tone: "accent", fill: "solid", radius: 3 },
  );
  rect(scene, { ...gauge, width: measure(100) }, { tone: "ink", fill: "none", radius: 3 });
  if (loadBefore === load) return text(scene, x, box.y + 74, isTight ? "load" : "limit", CAPTION);
  const mark = { x: gauge.x + measure(loadBefore), y: gauge.y - 2, width: 0, height: 15 };
  drawGhost(scene, view, mark, {
    label: `was ${loadBefore} %`,
    tone: loadBefore > 100 ? "bad" : "muted",
    at: { x: clamp(mark.x, box.x + 36, box.x + box.width - 36), y: box.y + 74 },
  });
}

/**
 * The ordinary cats fill their shard, until they make room for a famous one.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column} column
 * @param {Set<string>} failing
 */
function drawResidents(scene, view, { box, stage, cats, hasFamous }, failing) {
  const top = hasFamous ? stage.y + stage.height + 4 : stage.y;
  const room = { x: box.x + 2, y: top, width: box.width - 4, height: box.y + box.height - top - 4 };
  if (!cats.length && !hasFamous) text(scene, centre(room).x, centre(room).y, "empty", CAPTION);
  const isRow = hasFamous && !view.narrow;
  const [width, height] = isRow ? [room.width / 3, room.height] : [room.width, room.height / 3];
  for (const [index, { name, key }] of cats.entries()) {
    const offset = index - (cats.length - 1) / 2;
    const x = centre(room).x + (isRow ? offset * width : 0);
    const y = centre(room).y + (isRow ? 0 : offset * height);
    const area = around({ x, y }, Math.min(width - 4, 130), height - 4);
    const isFailing = failing.has(key);
    rect(scene, area, { tone: isFailing ? "bad" : "empty", radius: 10 });
    if (area.width < 1.7 * area.height) {
      const size = Math.min(area.height - 22, area.width - 12, 38);
      drawCat(scene, { x, y: y - 7 }, size, { isFailing });
      text(scene, x, y + size / 2 + 1, name, { size: "small" });
    } else {
      const size = area.height - 9;
      drawCat(scene, { x: x - area.width / 4, y }, size, { isFailing });
      text(scene, x + area.width / 5, y, name, chooseFont(view));
    }
    const label = `Make ${name} famous`;
    offerTap(scene, view, `cat ${name}`, {
      area,
      label,
      action: "make_famous",
      args: { cat: name },
    });
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Column[]} columns
 * @param {Set<string>} failing
 */
function drawFamous(scene, view, columns, failing) {
  const { fame, famous } = readCats(view);
  if (!famous) return;
  for (const { id, number, stage, hasFamous, load } of columns) {
    const isFailing = failing.has(famous.key) && load > 100;
    if (id === fame.holders[0]) {
      const thing = {
        area: stage,
        label: `Move ${famous.name}`,
        zones: columns.flatMap((column) => (column.id === id ? [] : listZones(view, column))),
      };
      const { area, isHeld } = dragOnto(scene, view, "famous", thing);
      if (isHeld && offersCopies(view)) scene.lift(() => labelZones(scene, thing.zones));
      scene.lift(() => drawPortrait(scene, area, famous.name, { isFailing, isOriginal: true }));
    } else if (hasFamous) {
      drawPortrait(scene, stage, "copy ✕", { isFailing, isOriginal: false });
      const label = `Remove the copy on shard ${number}`;
      offerTap(scene, view, `drop ${id}`, {
        area: stage,
        label,
        action: "drop_copy",
        args: { shard: number },
      });
    }
  }
}

/**
 * The lower part of a shard takes a copy, which the reader finds out by picking the cat up.
 * @param {DrawingView} view
 * @param {Column} column
 */
function listZones(view, { id, number, box, hasFamous }) {
  const args = { shard: number };
  const move = {
    key: id,
    label: `Move to shard ${number}`,
    area: box,
    action: "move_famous",
    args,
  };
  if (hasFamous || !offersCopies(view)) return [move];
  const upper = { ...box, height: (HEADER + box.height) / 2 };
  const area = { ...box, y: box.y + upper.height, height: box.height - upper.height };
  return [
    { ...move, area: upper },
    { key: `copy ${id}`, label: `Copy to shard ${number}`, area, action: "copy_famous", args },
  ];
}

/**
 * @param {Scene} scene
 * @param {ReturnType<typeof listZones>} zones
 */
function labelZones(scene, zones) {
  for (const { area, action } of zones) {
    const isCopy = action === "copy_famous";
    const top = isCopy ? 4 : HEADER;
    const pad = {
      x: area.x + 4,
      y: area.y + top,
      width: area.width - 8,
      height: area.height - top - 4,
    };
    rect(scene, pad, { tone: isCopy ? "highlight" : "info", radius: 10 });
    text(scene, centre(pad).x, centre(pad).y, isCopy ? "Copy" : "Move", { strong: true });
  }
}

/**
 * @param {Scene} scene
 * @param {Area} area
 * @param {string} label
 * @param {{isFailing: boolean, isOriginal: boolean}} look
 */
function drawPortrait(scene, area, label, { isFailing, isOriginal }) {
  const { x, y } = centre(area);
  rect(scene, area, { tone: isOriginal ? "ink" : "highlight", radius: 12 });
  drawCat(scene, { x, y: y - 9 }, area.height - 26, { isFamous: true, isFailing });
  const grip = { ...area, y: area.y + area.height - 20, height: 20 };
  if (isOriginal) rect(scene, grip, { tone: "ink", fill: "solid", radius: 10 });
  const tone = isOriginal ? "inverse" : "highlight";
  text(scene, x, centre(grip).y, isOriginal && !scene.isExported ? `◂ ${label} ▸` : label, {
    tone,
    size: "small",
    strong: true,
  });
}

export default definePicture(
  draw,
  { peak: measurePeak, alone: measureAlone, holders: countHolders },
  describe,
);
