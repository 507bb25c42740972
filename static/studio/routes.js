// @ts-check
// The paths of wires. A wire runs at right angles through the gaps between boxes, and shares a
// stretch only with wires that have the same source or target. Pure.
import { sum } from "../player/state/lists.js";
import { around, middle, overlaps } from "./geometry.js";

/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {w: number, h: number}} Rect */

const LANES = [0, 6, 12]; // how far a wire moves aside to avoid another
const TURN = 14; // from the source to the first corner
const LAST_TURN = 25; // from the last corner of a detour to the target
const CLEARANCE = 10; // between a detour and the box that it passes
const DETOURS_MAX = 6;
const RADIUS = 9;
const LABEL_PITCH = 20; // between two labels above one box
const PLACE_PITCH = 10; // between two places that a label tries along its wire
const LABEL_GAP_MIN = 70; // a narrower gap between two boxes has no room for a label

/**
 * The corners of the simplest path between two rectangles that crosses none of `boxes`. Where it
 * has the choice, it leaves along `axis`. `taken`: the bounds of the stretches that it should avoid.
 * @param {Rect} from
 * @param {Rect} to
 * @param {{boxes?: Rect[], taken?: Rect[], axis?: string}} [surroundings]
 * @returns {Point[]}
 */
export function findRoute(from, to, { boxes = [], taken = [], axis = "x" } = {}) {
  let best;
  for (const points of listRoutes(from, to, boxes, axis)) {
    const stretches = listStretches(points);
    if (stretches.some((one) => boxes.some((box) => overlaps(box, one)))) continue;
    if (!stretches.some((one) => taken.some((other) => isShared(one, other)))) return points;
    best ??= points;
  }
  return best ?? listRoutes(from, to, [], axis).next().value ?? [middle(from), middle(to)];
}

/** @param {Point[]} points */
export function listStretches(points) {
  return points.slice(1).map((point, i) => around([points[i], point]));
}

/** @param {Rect} a @param {Rect} b */
function isShared(a, b) {
  if (!a.w && !b.w) return Math.abs(a.x - b.x) < 4 && a.y < b.y + b.h && b.y < a.y + a.h;
  return !a.h && !b.h && Math.abs(a.y - b.y) < 4 && a.x < b.x + b.w && b.x < a.x + a.w;
}

/** @param {any} shape a point or a rectangle */
function transpose({ x, y, w, h }) {
  return { x: y, y: x, w: h, h: w };
}

/**
 * Along each axis, direct routes come first. A horizontal route is a vertical one in the transposed drawing.
 * @param {Rect} from @param {Rect} to @param {Rect[]} boxes @param {string} axis
 * @returns {Generator<Point[], undefined>}
 */
function* listRoutes(from, to, boxes, axis) {
  const isBeside = from.x + from.w < to.x || to.x + to.w < from.x;
  const isAbove = from.y + from.h < to.y || to.y + to.h < from.y;
  const axes = [axis, axis === "x" ? "y" : "x"].filter((one) => (one === "x" ? isBeside : isAbove));
  for (const one of axes)
    for (const listVertical of [listDirect, listDetours]) {
      if (one === "y") yield* listVertical(from, to, boxes);
      else
        for (const points of listVertical(transpose(from), transpose(to), boxes.map(transpose)))
          yield points.map(transpose);
    }
}

/** @param {Rect} from @param {Rect} to @param {number} lane */
function findEnds(from, to, lane) {
  const sign = to.y > from.y ? 1 : -1;
  const end = { x: middle(to).x + 3 * lane, y: sign > 0 ? to.y : to.y + to.h };
  const isUnder = from.w > to.w && end.x > from.x && end.x < from.x + from.w;
  const x = isUnder ? end.x : middle(from).x + 3 * lane;
  return { sign, start: { x, y: sign > 0 ? from.y + from.h : from.y }, end };
}

/** @param {Rect} from @param {Rect} to */
function* listDirect(from, to) {
  for (const isLate of [false, true])
    for (const lane of LANES) {
      const { sign, start, end } = findEnds(from, to, lane);
      const y = isLate ? end.y - sign * (LAST_TURN + lane) : start.y + sign * (TURN + lane);
      yield start.x === end.x ? [start, end] : [start, { ...start, y }, { ...end, y }, end];
    }
}

/** @param {Rect} from @param {Rect} to @param {Rect[]} boxes */
function* listDetours(from, to, boxes) {
  const [a, b] = [middle(from), middle(to)];
  const between = boxes.filter(({ y, h }) => y > Math.min(a.y, b.y) && y + h < Math.max(a.y, b.y));
  const edges = new Map(
    between.flatMap(({ x, w }) => [/** @type {const} */ ([x, -1]), [x + w, 1]]),
  );
  /** @param {number} x */
  const lengthBy = (x) => Math.abs(x - a.x) + Math.abs(x - b.x);
  const nearest = [...edges].sort(([p], [q]) => lengthBy(p) - lengthBy(q)).slice(0, DETOURS_MAX);
  for (const [edge, side] of nearest)
    for (const lane of LANES) {
      const { sign, start, end } = findEnds(from, to, lane);
      const x = edge + side * (CLEARANCE + lane);
      const [first, last] = [start.y + sign * (TURN + lane), end.y - sign * (LAST_TURN - lane)];
      const corners = [
        { ...start, y: first },
        { x, y: first },
        { x, y: last },
        { ...end, y: last },
      ];
      yield [start, ...corners, end];
    }
}

/** @param {Point} a @param {Point} b */
function measure(a, b) {
  return Math.hypot(b.x - a.x, b.y - a.y);
}

/** @param {Point} from @param {Point} to @param {number} length */
function advance(from, to, length) {
  const share = length / (measure(from, to) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** The point at a share of a route's length. @param {Point[]} points @param {number} share */
export function along(points, share) {
  const lengths = points.slice(1).map((point, i) => measure(points[i], point));
  let [i, left] = [0, share * lengths.reduce((sum, one) => sum + one)];
  while (i < lengths.length - 1 && left > lengths[i]) left -= lengths[i++];
  return advance(points[i], points[i + 1], left);
}

/** As an SVG path with round corners. @param {Point[]} points */
export function pathOf(points) {
  const steps = points.map((point, i) => {
    const [before, after] = [points[i - 1], points[i + 1]];
    if (!before || !after) return `${before ? "L" : "M"}${point.x} ${point.y}`;
    const radius = Math.min(RADIUS, measure(before, point) / 2, measure(point, after) / 2);
    const [a, b] = [advance(point, before, radius), advance(point, after, radius)];
    return `L${a.x} ${a.y}Q${point.x} ${point.y} ${b.x} ${b.y}`;
  });
  return steps.join("");
}

/**
 * Where a wire's label can stand, the best place first: near its target, then along the way, and
 * then near its source. It is `on` the wire or `above` it, or else `below` or `over` two boxes that
 * leave no room between them.
 * @param {Point[]} points
 */
export function listLabelPlaces(points) {
  const middles = listStretches(points).filter(({ w, h }) => w + h > LABEL_GAP_MIN);
  return [
    ...listPlacesAtEnd(points),
    ...middles.toReversed().map((stretch) => ({ ...middle(stretch), side: "on" })),
    ...listPlacesAtEnd(points.toReversed()),
  ];
}

/** Further places, all along a wire from behind its arrow. @param {Point[]} points */
export function listPlacesAlong(points) {
  const length = sum(points.slice(1).map((point, i) => measure(points[i], point)));
  const count = Math.floor(length / PLACE_PITCH);
  return Array.from({ length: count }, (_, i) => ({
    ...along(points, 1 - i / count),
    side: "on",
  })).slice(2);
}

/** @param {Point[]} points */
function listPlacesAtEnd(points) {
  const [before, end] = points.slice(-2);
  if (before.x === end.x) {
    const away = Math.sign(before.y - end.y);
    return [LAST_TURN, LAST_TURN + LABEL_PITCH]
      .filter((distance, i) => !i || distance <= measure(before, end))
      .map((distance) => ({ x: end.x, y: end.y + away * distance, side: "on" }));
  }
  if (Math.abs(end.x - points[0].x) < LABEL_GAP_MIN)
    return ["below", "over"].map((side) => ({ x: (end.x + points[0].x) / 2, y: end.y, side }));
  return [{ x: end.x - Math.sign(end.x - before.x) * 39, y: end.y, side: "above" }];
}
