// @ts-check
// Messages cross a world map, and each round trip adds a piece to its customer's bar.
import {
  around,
  between,
  CAPTION,
  centre,
  chooseFont,
  circle,
  clamp,
  definePicture,
  describeScores,
  dragOnto,
  drawIcon,
  drawScores,
  drawStart,
  findLimits,
  HEADING,
  layOutBoard,
  makeNumbers,
  NAMES,
  NOTE,
  path,
  readRound,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { LAND } from "/static/player/geography.js";
import { capitalise, listFlights } from "./board.js";

/** @import { DrawingView, Fields, Scene, Tone, View } from "/static/player/figure/types.js" */

/** @typedef {ReturnType<typeof layOut>} Layout */

const formatMs = (/** @type {number} */ ms) => `${ms} ms`;
const SCORES = [
  { name: "page", label: "Slowest page", format: formatMs, isLate: true },
  { name: "copy", label: "Copying a write", format: formatMs, isLate: true },
];
const [WEST, EAST, NORTH, SOUTH] = [-170, 190, 84, -64];
const [BAR, BAR_MS_MAX] = [36, 1000];
/** @type {Tone[]} Of the four pages and the write. */
const TONES = ["info", "accent", "highlight", "ok", "ink"];

/** @param {DrawingView} view */
function layOut(view) {
  const { width } = layOutBoard(view, 0);
  const height = clamp(width * 0.46, 200, 310);
  const scale = { x: width / (EAST - WEST), y: height / (NORTH - SOUTH) };
  const board = layOutBoard(view, height + 4 * BAR + 24);
  const locate = (/** @type {string} */ id) => {
    if (id === "nowhere") return { x: 34, y: height - 36 };
    const [, east, north] = view.constants.distance.places[id.replace("phone-", "")];
    return { x: (east - WEST) * scale.x, y: (NORTH - north) * scale.y };
  };
  return { board, width, height, scale, locate };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const layout = layOut(view);
  const hasReplica = "copy" in findLimits(view) || readRound(view).replica !== "nowhere";
  drawMap(scene, view, layout);
  drawRoutes(scene, view, layout);
  drawMachine(scene, view, layout, "server");
  if (hasReplica) drawMachine(scene, view, layout, "replica");
  drawBars(scene, view, layout);
  text(scene, 2, layout.board.controls, "Each block is one round trip.", NOTE);
  drawStart(scene, view, layout.board, "Replay");
  drawScores(scene, view, layout.board, SCORES.slice(0, hasReplica ? 2 : 1));
  return layout.board.height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 */
function drawMap(scene, view, { scale, locate }) {
  const { places, homes } = view.constants.distance;
  const { server, replica } = readRound(view);
  scene.add("back", "path", {
    d: LAND,
    transform: `translate(${-WEST * scale.x} ${NORTH * scale.y}) scale(${scale.x / 2} ${scale.y / 2})`,
    class: "tone-track fill-solid",
  });
  for (const [site, [name]] of Object.entries(places)) {
    const [{ x, y }, home] = [locate(site), homes.indexOf(site)];
    const isTaken = [server, replica].includes(site);
    circle(scene, { x, y }, 15, { dashed: true });
    if (home >= 0) drawIcon(scene, { x, y: y - (isTaken ? 26 : 1) }, "person", 21, TONES[home]);
    text(scene, x + (site === "johannesburg" ? 14 : 0), y + 28, name, chooseFont(view));
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 */
function drawRoutes(scene, view, { width, locate }) {
  for (const [request, { origin, site }] of readRound(view).transfers.entries()) {
    const [from, to, tone] = [locate(origin), locate(site), TONES[request]];
    // The way over the Pacific leaves the map on one side and enters it on the other.
    const wrap = Math.round((from.x - to.x) / width) * width;
    const beyond = { x: to.x + wrap, y: to.y };
    const exit = between(
      from,
      beyond,
      wrap ? (Math.max(0, wrap) - from.x) / (beyond.x - from.x) : 1,
    );
    const style = { tone, dashed: tone === "ink" };
    path(scene, [from, exit], style);
    if (wrap) path(scene, [{ x: exit.x - wrap, y: exit.y }, to], style);
    for (const { src, dst, fields, part } of listFlights(view)) {
      if (fields.request !== request || [src, dst].includes("customers")) continue;
      const { x, y } = between(from, beyond, src === origin ? part : 1 - part);
      circle(scene, { x: (x + width) % width, y }, 5.5, { tone, fill: "solid" });
    }
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {"server" | "replica"} machine
 */
function drawMachine(scene, view, { locate }, machine) {
  const [round, { places }] = [readRound(view), view.constants.distance];
  const sites = [...Object.keys(places), ...(machine === "replica" ? ["nowhere"] : [])];
  const zones = sites
    .filter((site) => site !== round[machine] && site !== round.server)
    .map((site) => ({
      key: site,
      label: site in places ? `Move to ${places[site][0]}` : "Remove the replica",
      area: around(locate(site), view.narrow ? 64 : 90, 76),
      action: `move_${machine}`,
      args: { site },
    }));
  const label = capitalise(machine);
  const { area } = dragOnto(scene, view, machine, {
    area: around(locate(round[machine]), 56, 32),
    label,
    zones,
  });
  const { x, y } = centre(area);
  scene.lift(() => {
    rect(scene, around({ x, y }, 56, 30), { tone: "ink", fill: "solid", radius: 8 });
    path(scene, `M${x - 9} ${y + 7}h18m0 4h-18`, { tone: "inverse" });
    text(scene, x, y - 4, label, { ...SMALL, tone: "inverse" });
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 */
function drawBars(scene, view, { width, height }) {
  const { homes, places, fair_ms } = view.constants.distance;
  const { transfers, began_us } = readRound(view);
  const locate = (/** @type {number} */ ms) => 68 + clamp(ms / BAR_MS_MAX) * (width - 140);
  const limit = view.awaited?.includes("placed_fairly") ? fair_ms : findLimits(view).page;
  for (const [index, { ends_ms, trips }] of transfers.slice(0, homes.length).entries()) {
    const [y, tone, isDone] = [
      height + 20 + (index + 0.5) * BAR,
      TONES[index],
      ends_ms.length === trips,
    ];
    const ends = isDone ? ends_ms : [...ends_ms, Math.floor((view.t_us - began_us) / 1000)];
    text(scene, 2, y - 7, NAMES[index], { ...HEADING, tone });
    text(scene, 2, y + 8, places[homes[index]][0], NOTE);
    for (const [trip, end] of ends.entries()) {
      const x = locate(ends[trip - 1] ?? 0);
      rect(
        scene,
        { x, y: y - 11, width: Math.max(2, locate(end) - x - 3), height: 22 },
        { tone, fill: trip < ends_ms.length ? "solid" : "soft", radius: 4 },
      );
    }
    const isLate = ends.at(-1) > limit;
    text(scene, width - 2, y, `${isLate ? "✕ " : ""}${formatMs(ends.at(-1))}`, {
      anchor: "end",
      strong: isDone,
      tone: isLate ? "bad" : undefined,
    });
  }
  if (!limit) return;
  path(scene, `M${locate(limit)} ${height + 19}v${4 * BAR}`, {
    tone: "ink",
    dashed: true,
    layer: "shapes",
  });
  text(scene, locate(limit), height + 10, `goal: ${formatMs(limit)}`, CAPTION);
}

/** @param {View} view */
function describe(view) {
  const { homes, places } = view.constants.distance;
  const { server, replica, transfers } = readRound(view);
  const rows = transfers
    .slice(0, homes.length)
    .map((/** @type {Fields} */ { site, ends_ms, trips }, /** @type {number} */ index) => [
      `${NAMES[index]} in ${places[homes[index]][0]}`,
      places[site][0],
      ends_ms.length === trips ? formatMs(ends_ms.at(-1)) : "loading",
    ]);
  return {
    summary: `The server is in ${places[server][0]}, with ${replica in places ? `a replica in ${places[replica][0]}` : "no replica"}.`,
    parts: [
      { title: "Pages", columns: ["Customer", "Served from", "Three round trips"], rows },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(draw, makeNumbers(SCORES), describe);
