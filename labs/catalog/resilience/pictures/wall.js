// @ts-check
// A wall divides the gateway's workers between pages and orders. Above them are the customers in
// the order of their arrival, and below them the services for which the workers wait.
import {
  CAPTION,
  centre,
  clamp,
  definePicture,
  describeScores,
  divideArea,
  dragAlong,
  drawButton,
  drawGhost,
  drawHandle,
  drawIcon,
  drawPerson,
  drawProduct,
  drawScores,
  formatSeconds,
  HEADING,
  LABEL,
  layOutBoard,
  makeNumbers,
  NOTE,
  path,
  readRound,
  rect,
  SMALL,
  side,
  text,
  widthOf,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {{kind: string, began_us: number, callee: string}} Slot */

const SCORES = [
  { name: "orders", label: "Orders refused" },
  { name: "pages", label: "Early pages refused" },
];
const KINDS = [
  { kind: "page", title: "Pages", service: "Reviews", name: "Ben", wish: "wants a page" },
  { kind: "order", title: "Orders", service: "Payment", name: "Ana", wish: "wants a shirt" },
];
/** @type {{letter: string, word: string, tone: Tone}[]} */
const OUTCOMES = [
  { letter: "s", word: "served", tone: "ok" },
  { letter: "p", word: "waiting", tone: "info" },
  { letter: "l", word: "refused", tone: "bad" },
];
const NARROW = { row: 14, worker: 46, calls: 26 };
const WIDE = { row: 18, worker: 58, calls: 32 };
const MARGIN = 19;

/**
 * @param {number} number
 * @param {string} noun
 */
const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

/**
 * @param {View} view
 * @returns {(Slot | null)[]}
 */
function readSlots({ state, constants }) {
  const { status, state: gateway } = state.nodes.front;
  return status === "down" ? Array(constants.wall.workers).fill(null) : gateway.slots;
}

/**
 * How long the call for a request takes, if it begins at this moment of the run.
 * @param {View} view
 * @param {string} kind
 * @param {number} at_us
 */
function findCallMs(view, kind, at_us) {
  const [{ round, began_us }, { wall }] = [readRound(view), view.constants];
  if (kind === "order") return wall.payment_ms;
  return round && at_us - began_us >= 1000 * wall.fault_ms ? wall.slow_reviews_ms : wall.reviews_ms;
}

/**
 * @param {View} view
 * @param {string} kind
 * @param {number} at_us
 */
const isSlow = (view, kind, at_us) =>
  findCallMs(view, kind, at_us) === view.constants.wall.slow_reviews_ms;

/**
 * The letters of the pages or the orders that have arrived.
 * @param {View} view
 * @param {string} kind
 */
const readOutcomes = (view, kind) =>
  [...readRound(view).outcomes].filter((_, i) => view.constants.wall.kinds[i] === kind).join("");

/**
 * @param {View} view
 * @param {string} kind
 * @param {string} letter
 */
const countOutcomes = (view, kind, letter) => readOutcomes(view, kind).split(letter).length - 1;

/**
 * Ben's visit during the fault replaces his early one, unless that was refused.
 * @param {View} view
 * @param {typeof KINDS[number]} customer
 * @returns {{name: string, outcome: string, tone: "ok" | "bad" | "plain"}}
 */
function followCustomer(view, { kind, name, wish }) {
  const { outcomes } = readRound(view);
  const [first, again] = view.constants.wall.followed[kind].map(
    (/** @type {number} */ index) => outcomes[index],
  );
  if (first === "l")
    return { name, outcome: kind === "page" ? "early page refused" : "order refused", tone: "bad" };
  if (again === "l") return { name, outcome: "refused in the fault", tone: "bad" };
  const letter = again ?? first;
  if (letter === "s")
    return { name, outcome: kind === "page" ? "sees his page" : "has her shirt", tone: "ok" };
  return { name, outcome: letter ? "is waiting" : wish, tone: "plain" };
}

/**
 * @param {View} view
 * @returns {string[]} Two short lines, or none before the second round.
 */
function describeLastTry(view) {
  const { wall, orders, pages } = readRound(view).before;
  if (wall === undefined) return [];
  return [
    `Last try (${wall ? `${wall} for pages` : "no wall"}) refused`,
    `${count(orders, "order")}, ${count(pages, "early page")}`,
  ];
}

/**
 * What each pool needed by Little's law, and what it had. It is empty until the round is over.
 * @param {View} view
 * @returns {{words: string, tone: Tone}[]}
 */
function describeNeeds(view) {
  const { is_over, choices } = readRound(view);
  if (!is_over) return [];
  const { workers, per_s, reviews_ms, slow_reviews_ms, payment_ms } = view.constants.wall;
  const [pages, slow] = [reviews_ms, slow_reviews_ms].map((ms) => per_s.page * ms);
  const orders = per_s.order * payment_ms;
  const pools = choices.wall
    ? [
        [pages, slow, choices.wall],
        [orders, orders, workers - choices.wall],
      ]
    : [[pages + orders, slow + orders, workers]];
  return pools.map((pool) => {
    const [healthy, faulty, has] = [pool[0] / 1000, pool[1] / 1000, pool[2]];
    const fault = faulty > healthy ? ` (${faulty} in the fault)` : "";
    const tone = has < healthy ? "bad" : has < faulty ? "warn" : "ok";
    return { words: `needs ${healthy}${fault}, has ${has}`, tone };
  });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { row, worker, calls } = view.narrow ? NARROW : WIDE;
  const top = 2 * row + 146;
  const below = top + worker + calls;
  const board = layOutBoard(view, below + 108);
  const { width } = board;
  drawArrivals(scene, view, { x: 1, y: 1, width: width - 2, height: 2 * row + 66 });
  const pool = { x: MARGIN, y: top, width: width - 2 * MARGIN, height: worker };
  const services = divideArea({ x: 1, y: below, width: width - 2, height: 42 }, 2, 1, 12);
  drawWall(scene, view, pool);
  drawWorkers(scene, view, pool, services);
  for (const [index, customer] of KINDS.entries()) {
    const area = services[index];
    drawService(scene, view, area, customer);
    drawPerson(scene, { ...area, y: below + 50, height: 56 }, followCustomer(view, customer));
  }
  for (const [line, words] of describeLastTry(view).entries())
    text(scene, 2, board.controls - 8 + 16 * line, words, NOTE);
  drawButton(scene, view, "start", {
    area: { x: width - 129, y: board.controls - 17, width: 128, height: 34 },
    label: readRound(view).round ? "Replay" : "Open the shop",
    action: "open_shop",
  });
  drawScores(scene, view, board, SCORES);
  return board.height;
}

/**
 * Time runs to the right, with a mark for each request.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawArrivals(scene, view, area) {
  const { round_ms, fault_ms, slow_reviews_ms, per_s } = view.constants.wall;
  const healthy = (area.width * fault_ms) / round_ms;
  const fault = { ...area, x: area.x + healthy, width: area.width - healthy };
  text(scene, area.x + healthy / 2, area.y + 10, "early: all healthy", CAPTION);
  const words = `fault: reviews take ${formatSeconds(slow_reviews_ms / 1000)}`;
  text(scene, centre(fault).x, area.y + 10, words, { ...SMALL, tone: "warn", strong: true });
  const row = (area.height - 66) / 2;
  for (const [index, { kind, title }] of KINDS.entries()) {
    const y = area.y + 20 + index * (row + 24);
    const cells = divideArea({ ...area, y, height: row }, (per_s[kind] * round_ms) / 1000, 1, 2);
    const top = index ? y - 2 : area.y;
    const shade = { ...fault, y: top, height: y + row + 2 - top };
    rect(scene, shade, { tone: "warn", fill: "tint", radius: 4, layer: "back" });
    const outcomes = readOutcomes(view, kind);
    for (const [place, cell] of cells.entries()) drawRequest(scene, cell, outcomes[place]);
    text(scene, area.x, y + row + 11, `${title}:`, { ...LABEL, strong: true });
    let x = area.x + 56;
    for (const { letter, word, tone } of OUTCOMES) {
      const number = countOutcomes(view, kind, letter);
      text(scene, x, y + row + 11, `${number} ${word}`, number ? { ...LABEL, tone } : NOTE);
      x += widthOf(`00 ${word}`, LABEL) + 12;
    }
  }
}

/**
 * @param {Scene} scene
 * @param {Area} cell
 * @param {string | undefined} letter
 */
function drawRequest(scene, cell, letter) {
  const tone = OUTCOMES.find((outcome) => outcome.letter === letter)?.tone ?? "track";
  const [across, down] = [cell.width - 1, cell.height - 4];
  const cross = `M${cell.x + 0.5} ${cell.y + 2}l${across} ${down}m0 ${-down}l${-across} ${down}`;
  if (letter === "l") path(scene, cross, { tone, layer: "shapes" });
  else rect(scene, cell, { tone, fill: letter === "p" ? "none" : "solid", radius: 2 });
}

/**
 * The wall and the sizes of its pools follow the handle at once.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} pool
 */
function drawWall(scene, view, pool) {
  const [{ workers }, { choices, before }] = [view.constants.wall, readRound(view)];
  const locate = (/** @type {number} */ wall) => pool.x + (wall * pool.width) / workers;
  const [y, bottom] = [pool.y - 20, pool.y + pool.height + 5];
  const [from, to] = [0, workers - 1].map((wall) => ({ x: locate(wall), y }));
  const area = { x: 0, y: y - 18, width: pool.width + 2 * MARGIN, height: bottom - y + 18 };
  const handle = dragAlong(scene, view, "wall", { from, to, area });
  const wall = handle?.option.value ?? choices.wall;
  const x = handle?.point.x ?? locate(wall);
  if (before.wall && before.wall !== wall) {
    const line = { x: locate(before.wall), y, width: 0, height: bottom - y };
    drawGhost(scene, view, line, { label: "" });
  }
  const bar = { x: x - 3, y, width: 6, height: bottom - y };
  scene.lift(() => rect(scene, bar, { tone: "ink", fill: "solid", radius: 2 }));
  if (handle) drawHandle(scene, handle);
  const needs = wall === choices.wall ? describeNeeds(view) : [];
  for (const [index, { words, tone }] of needs.entries()) {
    const anchor = index ? "end" : "start";
    text(scene, index ? area.width - 1 : 1, y - 25, words, { ...LABEL, tone, anchor });
  }
  if (!wall) {
    text(scene, 1, y - 43, `No wall: all share ${workers} workers`, HEADING);
    if (handle && !handle.isHeld && !scene.isExported)
      text(scene, x + 26, y, "drag the wall into the workers →", NOTE);
    return;
  }
  if (handle) path(scene, [from, to], { tone: "track", heavy: true });
  text(scene, 1, y - 43, `Pages: ${count(wall, "worker")}`, HEADING);
  const orders = `Orders: ${count(workers - wall, "worker")}`;
  text(scene, area.width - 1, y - 43, orders, { ...HEADING, anchor: "end" });
}

/**
 * A worker fills up while it waits, and a line joins it to the service that it waits for.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} pool
 * @param {Area[]} services
 */
function drawWorkers(scene, view, pool, services) {
  const inside = { ...pool, x: pool.x + 3, width: pool.width - 6 };
  const slots = readSlots(view);
  for (const [index, cell] of divideArea(inside, view.constants.wall.workers, 1, 6).entries()) {
    const [slot, size] = [slots[index], Math.min(cell.width - 4, 30)];
    if (!slot) {
      rect(scene, cell, { tone: "empty", radius: 4 });
      text(scene, centre(cell).x, centre(cell).y, "idle", CAPTION);
      continue;
    }
    const { kind, began_us } = slot;
    /** @type {Tone} */
    const tone = isSlow(view, kind, began_us) ? "warn" : "info";
    rect(scene, cell, { tone, fill: "soft", radius: 4 });
    const waited = clamp((view.t_us - began_us) / 1000 / findCallMs(view, kind, began_us));
    const bar = { x: cell.x, y: cell.y + cell.height - 5, width: cell.width * waited, height: 5 };
    if (!view.reduced) rect(scene, bar, { tone, fill: "solid", radius: 1 });
    if (kind === "page") drawIcon(scene, centre(cell), "page", size, tone);
    else drawProduct(scene, centre(cell), "shirt", size);
    path(scene, [side(cell, "bottom"), side(services[Number(kind === "order")], "top")], { tone });
  }
}

/**
 * @param {View} view
 * @param {string} kind
 */
function describeLoad(view, kind) {
  const { per_s, reviews_ms } = view.constants.wall;
  const takes = formatSeconds(findCallMs(view, kind, view.t_us) / 1000);
  const usual = formatSeconds(reviews_ms / 1000);
  const time = isSlow(view, kind, view.t_us) ? `${usual} → ${takes}` : `${takes} each`;
  return `${per_s[kind]} ${kind}s/s, ${time}`;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {typeof KINDS[number]} customer
 */
function drawService(scene, view, area, { kind, service }) {
  const [{ x, y }, hasFault] = [centre(area), isSlow(view, kind, view.t_us)];
  rect(scene, area, {
    tone: hasFault ? "warn" : "wire",
    fill: hasFault ? "soft" : "none",
    radius: 8,
  });
  text(scene, x, y - 8, hasFault ? `${service}: slow` : service, { strong: true });
  text(scene, x, y + 10, describeLoad(view, kind), SMALL);
}

/** @param {View} view */
function describe(view) {
  const [{ workers, fault_ms, slow_reviews_ms }, { wall }] = [
    view.constants.wall,
    readRound(view).choices,
  ];
  const pools = wall
    ? `The wall gives ${count(wall, "worker")} to pages and ${workers - wall} to orders.`
    : `There is no wall, so pages and orders share ${workers} workers.`;
  const fault = `After ${fault_ms / 1000} s the fault begins, and reviews take ${slow_reviews_ms / 1000} s.`;
  const rows = KINDS.map(({ kind, title, service }) => [
    title,
    `${service}: ${describeLoad(view, kind)}`,
    readSlots(view).filter((slot) => slot?.kind === kind).length,
    ...["s", "l"].map((letter) => countOutcomes(view, kind, letter)),
  ]);
  const people = KINDS.map((customer) => followCustomer(view, customer));
  const lastTry = describeLastTry(view).join(" ");
  const needs = describeNeeds(view).map(
    ({ words }, index) => `The pool${wall ? ` for ${KINDS[index].kind}s` : ""} ${words}.`,
  );
  return {
    summary: [pools, fault, ...needs, ...(lastTry ? [`${lastTry}.`] : [])].join(" "),
    parts: [
      {
        title: "Requests",
        columns: ["Kind", "Waits for", "Workers held", "Served", "Refused"],
        rows,
      },
      { title: "Customers", items: people.map(({ name, outcome }) => `${name}: ${outcome}`) },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(draw, makeNumbers(SCORES), describe);
