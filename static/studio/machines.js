// @ts-check
// The machines of a component: which there are, how each is doing, and where it stands. Pure.
import { clamp } from "./geometry.js";
import { partOf, settingIn } from "./parts.js";
import { HOT_PERCENT } from "./readings.js";

/**
 * `state` is "", "hot", "slow", "cut-off", "down" or "spare". `group`: its shard.
 * @typedef {{name: string, zone: string, group: number, role: string, state: string,
 *   busy_percent: number}} Machine
 */

/** @type {Record<string, number>} */
const WIDTHS = { small: 28, medium: 40, large: 58 };
const HEIGHT = 38;
const NARROWEST = 0.42; // of its width
const [GAP, SHARD_GAP] = [3, 10];

/**
 * Those of the drawing, named and placed as in labs/catalog/studio/placement.py. With a reading,
 * each has the role and the state that the run gives it.
 * @param {any} palette @param {any} box @param {any} [reading]
 * @returns {Machine[]}
 */
export function listMachines(palette, box, reading) {
  const nodes = new Map(reading?.nodes?.map((/** @type {any} */ node) => [node.id, node]));
  return listPlanned(readSettings(palette, box), box).map((machine) => {
    const node = nodes.get(`${box.id}.${machine.name}`);
    if (!node) return machine;
    const busy_percent = node.status === "up" ? (node.busy_percent ?? 0) : 0;
    return { ...machine, role: node.role, state: findState(node), busy_percent };
  });
}

/** @param {any} palette @param {any} box */
export function readSettings(palette, box) {
  /** @type {any[]} */
  const settings = partOf(palette, box).settings;
  return Object.fromEntries(settings.map((one) => [one.name, settingIn(box, one)]));
}

/** @param {Record<string, any>} settings @param {any} box @returns {Machine[]} */
function listPlanned({ machines = 0, most = 0, shards = 0, replicas = 0, witness = "none" }, box) {
  /** @param {string} name @param {number} turn @param {Partial<Machine>} fields */
  const plan = (name, turn, fields) => {
    const zone = box.zones[turn % box.zones.length];
    return { name, zone, group: 0, role: box.part, state: "", busy_percent: 0, ...fields };
  };
  if (!shards)
    return count(Math.max(machines, most)).map((n) =>
      plan(`${n + 1}`, n, { state: n < machines ? "" : "spare" }),
    );
  return count(shards).flatMap((group) => [
    ...count(replicas + 1).map((copy) =>
      plan(`${group + 1}-${copy + 1}`, group + copy, { group, role: copy ? "replica" : box.part }),
    ),
    ...(witness === "none"
      ? []
      : [plan(`${group + 1}-Witness`, 0, { group, role: "witness", zone: "" })]),
  ]);
}

/** @param {number} length */
function count(length) {
  return Array.from({ length }, (_, n) => n);
}

/** @param {any} node */
function findState({ status, role, cut_off, slower, busy_percent }) {
  if (role === "spare") return "spare";
  if (status !== "up") return "down";
  if (cut_off) return "cut-off";
  if (slower > 1) return "slow";
  return busy_percent >= HOT_PERCENT ? "hot" : "";
}

/**
 * The machines with their rectangles, as large as they fit into `room`. A larger size is wider, and
 * a shard stays together.
 * @param {Machine[]} machines @param {string} size @param {{x: number, y: number, w: number}} room
 */
export function placeMachines(machines, size, room) {
  const groups = (machines.at(-1)?.group ?? 0) + 1;
  const unit = groups > 1 ? machines.length / groups : 1;
  const gap = groups > 1 ? SHARD_GAP : GAP;
  /** A machine gets narrower before it gets smaller. @param {number} rows */
  const layOut = (rows) => {
    const columns = Math.ceil(machines.length / unit / rows);
    const gaps = columns * ((unit - 1) * GAP + gap) - gap;
    const high = HEIGHT / (rows * (HEIGHT + GAP) - GAP);
    const w = clamp(
      (room.w / high - gaps) / (columns * unit),
      NARROWEST * WIDTHS[size],
      WIDTHS[size],
    );
    return { rows, columns, w, scale: Math.min(high, room.w / (columns * unit * w + gaps)) };
  };
  const layouts = [1, 2, 3, 4].map(layOut);
  const { rows, columns, w, scale } = layouts.reduce((a, b) => (b.scale > a.scale ? b : a));
  const unitWidth = unit * (w + GAP) - GAP;
  const top = room.y + (HEIGHT - scale * (rows * (HEIGHT + GAP) - GAP)) / 2;
  return machines.map((machine, i) => {
    const place = Math.floor(i / unit);
    const x = (place % columns) * (unitWidth + gap) + (i % unit) * (w + GAP);
    const y = Math.floor(place / columns) * (HEIGHT + GAP);
    return {
      ...machine,
      x: room.x + x * scale,
      y: top + y * scale,
      scale,
      w,
      h: HEIGHT,
    };
  });
}
