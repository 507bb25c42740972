// Three versions of HTTP load one page. Each lane has the browser's queue of packets, the page as
// Ama sees it, and a waterfall. Above them are the server's packets, of which the reader drops one.
import {
  around,
  between,
  centre,
  clamp,
  cross,
  definePicture,
  drawProduct,
  HEADING,
  offerTap,
  path,
  rect,
  text,
  widthOf,
} from "/static/player/drawing.js";
import {
  count,
  describeLastTry,
  explain,
  imageOf,
  markOf,
  numberPacket,
  PACKETS,
  PRODUCTS,
  readLanes,
} from "./race_lanes.js";

const TONES = ["info", "ok", "term-4"]; // those of the products
const NARROW = { cell: 21, tile: 42, gap: 4 };
const WIDE = { cell: 34, tile: 74, gap: 10 };
const [TOP, LANE, BAR] = [76, 131, 7];
const GREY = { anchor: "start", tone: "muted" };
const SPAN_TRIPS_MIN = 6.5;

function draw(scene, view) {
  const lanes = readLanes(view);
  const width = Math.min(view.width - 2, 660);
  const x = (view.width - width) / 2;
  const sizes = width < 560 ? NARROW : WIDE;
  const span_ms = Math.max(SPAN_TRIPS_MIN * view.settings.rtt_ms, ...lanes.map((l) => l.end_ms));
  const sources = drawPackets(scene, view, { x, width }, lanes[0].lost);
  for (const [index, lane] of lanes.entries()) {
    const y = TOP + index * LANE;
    path(scene, `M${x} ${y}h${width}`, { tone: "track" });
    text(scene, x, y + 15, lane.title, HEADING);
    text(scene, x + widthOf(lane.title, HEADING) + 6, y + 15, lane.way, GREY);
    const slots = drawQueues(scene, lane, { x, y: y + 27 }, sizes);
    const [words, tone] = explain(lane);
    text(scene, x, y + 69, words, { anchor: "start", tone });
    drawPage(scene, lane, { x: x + width - 3 * sizes.tile, y: y + 7 }, sizes.tile);
    drawWaterfall(scene, lane, { x, y: y + 84, width: width - 62 }, span_ms);
    text(scene, x, y + 118, describeLastTry(lane), GREY);
    drawFlight(scene, view, lane, sources, slots);
  }
  return TOP + lanes.length * LANE;
}

/** Returns the middle of each packet. */
function drawPackets(scene, view, { x, width }, lost) {
  text(scene, x, 9, "Tap the packet that the network will drop", HEADING);
  const pitch = (width + 3) / PACKETS.length;
  return PACKETS.map((packet, index) => {
    const area = { x: x + index * pitch, y: 22, width: pitch - 3, height: 46 };
    const middle = { x: centre(area).x, y: area.y + 16 };
    const [product, isLost] = [PRODUCTS[imageOf(packet)], packet === lost];
    rect(scene, area, { tone: isLost ? "bad" : "ink", thick: isLost });
    drawProduct(scene, middle, product, 21);
    if (isLost) cross(scene, middle, { r: 9 });
    text(scene, middle.x, area.y + 37, packet, { strong: true });
    offerTap(scene, view, `packet ${packet}`, {
      area,
      label: `Drop packet ${packet}, a part of the ${product}`,
      action: "race",
      args: { packet },
    });
    return middle;
  });
}

/** A packet that had to wait stays marked, so that the finished race shows why. */
function drawQueues(scene, lane, { x, y }, { cell, gap }) {
  const slots = new Map();
  for (const [index, queue] of lane.queues.entries()) {
    const left = x + index * (queue.length * cell + gap);
    rect(scene, { x: left, y, width: queue.length * cell, height: 30 }, { tone: "wire" });
    for (const [place, packet] of queue.entries()) {
      const point = { x: left + (place + 0.5) * cell, y: y + 15 };
      const box = around(point, cell - 3, 25);
      const [mark, isLost] = [markOf(lane, packet), lane.hasLost && packet === lane.lost];
      slots.set(packet, point);
      if (isLost) rect(scene, box, { tone: "bad", radius: 4 });
      if (lane.waited.includes(packet)) rect(scene, box, { tone: "warn", radius: 4 });
      if (mark !== "-")
        drawProduct(scene, point, PRODUCTS[imageOf(packet)], Math.min(cell - 6, 20));
      else if (!isLost) text(scene, point.x, point.y, packet, { tone: "muted" });
      if (isLost) cross(scene, point, { r: 5, faint: mark !== "-" });
    }
  }
  return slots;
}

/** An image is revealed from the top, as far as its packets have been delivered. */
function drawPage(scene, lane, { x, y }, tile) {
  const frame = { x, y, width: 3 * tile, height: 68 };
  const tone = !lane.isDone && !lane.late ? "plain" : lane.late ? "bad" : "ok";
  rect(scene, frame, { tone, fill: "none", radius: 8 });
  const verdict = lane.late ? `: ${lane.late} late` : lane.isDone ? ": on time" : "'s page";
  text(scene, centre(frame).x, y + 11, `Ama${verdict}`, { tone, strong: true });
  for (const [index, { product, marks, isDone, late_ms }] of lane.images.entries()) {
    const point = { x: x + (index + 0.5) * tile, y: y + 36 };
    const box = around(point, 28, 28);
    if (isDone) drawProduct(scene, point, product, 28);
    else {
      const height = (box.height * marks.replace(/[^d]/g, "").length) / marks.length;
      rect(scene, box, { tone: "empty", dashed: true, radius: 3 });
      if (height) rect(scene, { ...box, height }, { tone: TONES[index], radius: 3 });
    }
    const unit = tile === WIDE.tile ? " ms" : "";
    const delay = late_ms < 1000 ? `+${late_ms}${unit}` : `+${(late_ms / 1000).toFixed(1)}s`;
    if (late_ms) text(scene, point.x, y + 59, delay, { tone: "bad" });
    else if (isDone) text(scene, point.x, y + 59, "✓", { tone: "ok" });
  }
}

function drawWaterfall(scene, lane, { x, y, width }, span_ms) {
  const xOf = (ms) => x + (width * ms) / span_ms;
  const stretch = (from_ms, to_ms, top, height) => {
    return { x: xOf(from_ms), y: top, width: xOf(to_ms) - xOf(from_ms), height };
  };
  let from_ms = 0;
  for (const [protocol, to_ms] of lane.handshakes) {
    const box = stretch(from_ms, to_ms, y, 3 * BAR);
    rect(scene, box, { tone: "wire", radius: 3 });
    if (widthOf(protocol) < box.width - 2) text(scene, centre(box).x, centre(box).y, protocol);
    from_ms = to_ms;
  }
  if (lane.images[0].asked_ms === null)
    rect(scene, stretch(from_ms, lane.end_ms, y, 3 * BAR), { tone: "wire", radius: 3 });
  for (const [index, { asked_ms, end_ms, late_ms }] of lane.images.entries()) {
    if (asked_ms === null) continue;
    const [top, look] = [y + index * BAR, { fill: "solid", radius: 2 }];
    rect(scene, stretch(asked_ms, end_ms, top, BAR - 1), { ...look, tone: TONES[index] });
    const due_ms = Math.max(asked_ms, end_ms - late_ms);
    if (late_ms) rect(scene, stretch(due_ms, end_ms, top, BAR - 1), { ...look, tone: "bad" });
  }
  const style = { anchor: "start", strong: lane.isDone };
  text(scene, xOf(lane.end_ms) + 4, y + 1.5 * BAR, `${lane.end_ms} ms`, style);
}

function drawFlight(scene, view, lane, sources, slots) {
  for (const { type, dst, fields, t_us, arrives_us } of view.state.flight) {
    if (type !== "Segment" || dst !== `browser${lane.version}` || fields.load !== lane.load)
      continue;
    const packet = numberPacket(fields);
    const part = clamp((view.t_us - t_us) / (arrives_us - t_us));
    const point = between(sources[packet - 1], slots.get(packet), part);
    scene.lift(() => drawProduct(scene, point, PRODUCTS[imageOf(packet)], 18));
  }
}

function describe(view) {
  const lanes = readLanes(view);
  const [{ lost }] = lanes;
  const loss = lost
    ? `The network drops packet ${lost}, a part of the ${PRODUCTS[imageOf(lost)]}.`
    : "No packet is dropped.";
  const results = lanes.map(({ title, isDone, end_ms, late }) =>
    isDone
      ? `${title} took ${end_ms} ms, with ${count(late, "image")} late.`
      : `${title} is still loading.`,
  );
  const rows = lanes.map((lane) => [
    `${lane.title}, ${lane.way}`,
    ...lane.images.map(({ isDone, late_ms }) =>
      !isDone ? "loading" : late_ms ? `${late_ms} ms late` : "on time",
    ),
    explain(lane)[0] || "none",
    describeLastTry(lane) || "none",
  ]);
  const columns = ["Version", ...PRODUCTS, "Effect of the loss", "Last try"];
  return {
    summary: [loss, ...results].join(" "),
    parts: [{ title: "Ama's page", columns, rows }],
  };
}

/** A number is known once all three browsers have finished. */
const atTheEnd = (read) => (view) => {
  const lanes = readLanes(view);
  return lanes.every(({ isDone }) => isDone) ? read(lanes) : null;
};
const NUMBERS = {
  lost: atTheEnd(([{ lost }]) => lost),
  late: atTheEnd(([, http2]) => http2.late),
};

export default definePicture(draw, NUMBERS, describe);
