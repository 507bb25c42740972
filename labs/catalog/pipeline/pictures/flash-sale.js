// @ts-check
// Events pass from the shop's outbox through the broker to a consumer, and end in their customer's row.
import {
  around,
  arrow,
  between,
  CAPTION,
  centre,
  circle,
  cross,
  definePicture,
  describeScores,
  divideArea,
  dragAlong,
  drawHandle,
  drawIcon,
  drawScores,
  formatDollars,
  formatSeconds,
  HEADING,
  inFlight,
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
import { describeConsumer } from "./orders.js";

/** @import { Area, DrawingView, Fields, Point, Scene, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {{id: number, customer: number, sequence: number}} SaleEvent */
/** @typedef {ReturnType<typeof layOut>} Layout */

const SCORES = [
  { name: "reordered", label: "Reordered" },
  { name: "wait", label: "Max. wait", format: formatSeconds },
  { name: "refused", label: "Refused" },
  { name: "cost", label: "Cost a day", format: formatDollars },
];
const NARROW = { pitch: 24, broker: 165 };
const WIDE = { pitch: 28, broker: 201 };
/** @type {Tone[]} By customer. None is red, which marks a fault. */
const TONES = [1, 2, 3, "muted", 5, 6];

/** @param {string} label Such as "Ana #3". */
const readId = (label = "") => Number(label.split("#")[1]);

/** @param {View} view */
const listConsumers = ({ state }) =>
  Object.values(state.nodes).filter(({ id }) => id.startsWith("pay"));

/**
 * The shared queue or the partitions, each with the ids of its unacknowledged events.
 * @param {View} view
 * @returns {{title: string, ids: number[], owner?: string}[]}
 */
function listLanes({ state, settings, constants }) {
  const { strips, readers } = state.nodes.broker.state;
  if (settings.transport === "queue")
    return [{ title: "Broker: one queue for everybody", ids: strips[0].labels.map(readId) }];
  return Array.from({ length: settings.partitions }, (_, index) => {
    const { name, first = 0, labels = [] } = strips[index] ?? {};
    const { owner = "", position = 0 } =
      readers.find((/** @type {Fields} */ { strip }) => strip === name) ?? {};
    /** @type {string[]} */
    const names = constants.sale.names;
    const title = names.filter((_, key) => key % settings.partitions === index).join(", ");
    return { title, owner, ids: labels.slice(position - first).map(readId) };
  });
}

/**
 * Each customer's events in the order of their processing, and the number of refused ones.
 * @param {View} view
 * @returns {{name: string, events: SaleEvent[], refused: number}[]}
 */
function listCustomers(view) {
  /** @type {Record<string, number[]>} */
  const { processed, refused } = readRound(view);
  /** @type {SaleEvent[]} */
  const accepted = view.state.nodes.shop.state.accepted;
  const events = processed.flatMap((id) => accepted.filter((event) => event.id === id));
  return view.constants.sale.names.map((/** @type {string} */ name, /** @type {number} */ key) => ({
    name,
    events: events.filter(({ customer }) => customer === key),
    refused: refused.filter((customer) => customer === key).length,
  }));
}

/**
 * The latest customer whose first event, which opens the account, was overtaken.
 * @param {View} view
 */
function findVictim(view) {
  const latest = readRound(view).overtakers.at(-1);
  return listCustomers(view).find(
    ({ events }) => events.some(({ id }) => id === latest) && events[0].sequence > 1,
  )?.name;
}

/** @param {DrawingView} view */
function layOut(view) {
  const { pitch, broker: height } = view.narrow ? NARROW : WIDE;
  const board = layOutBoard(view, height + 3 * pitch + 138);
  const broker = { x: 1, y: 72, width: board.width - 3.6 * pitch, height };
  const [lanes, consumers] = [listLanes(view), listConsumers(view)];
  const laneAreas = divideArea(broker, 1, lanes.length, 3);
  const seats = divideArea(
    { ...broker, x: board.width - 2.2 * pitch - 1, width: 2.2 * pitch },
    1,
    consumers.length,
    3,
  );
  const rows = divideArea(
    { x: 0, y: height + 170, width: board.width, height: 3 * pitch + 4 },
    2,
    3,
    2,
  );
  return {
    board,
    pitch,
    bottom: broker.y + height,
    outbox: divideArea(
      { x: 54, y: 3, width: 3 * pitch, height: pitch },
      view.constants.sale.outbox_size,
      1,
      0,
    ),
    lanes: lanes.map((lane, index) => ({ ...lane, area: laneAreas[index] })),
    consumers: consumers.map((node, index) => {
      const area = around(
        centre(seats[index]),
        seats[index].width,
        Math.min(seats[index].height, pitch + 12),
      );
      return { node, area, point: { x: area.x + 0.6 * pitch, y: centre(area).y } };
    }),
    customers: listCustomers(view).map((customer, index) => {
      const row = rows[index];
      const slots = { ...row, x: row.x + 29, width: Math.min(row.width - 33, 6 * pitch) };
      return { ...customer, row, slots: divideArea(slots, 6, 1, 0).map(centre) };
    }),
  };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const layout = layOut(view);
  const { board, bottom } = layout;
  const { dollars } = view.constants.sale;
  drawShop(scene, view, layout);
  drawSlider(scene, view, "limit", board.width, 51, (label) => ["Backpressure", label]);
  const waiting = drawLanes(scene, view, layout);
  drawConsumers(scene, layout);
  drawSlider(scene, view, "partitions", board.width, bottom + 21, (label) => [
    `Partitions: ${label}`,
    `$${dollars.partitions} each`,
  ]);
  drawSlider(scene, view, "consumers", board.width, bottom + 59, (label) => [
    `Consumers: ${label}`,
    `$${dollars.consumers} each`,
  ]);
  const victim = findVictim(view);
  if (victim)
    text(scene, 0, bottom + 88, `✕ ${victim}’s order overtook the account`, {
      ...HEADING,
      tone: "bad",
    });
  else text(scene, 0, bottom + 88, "Done: each row should count up (✕ refused)", NOTE);
  drawCustomers(scene, layout);
  drawEvents(scene, view, layout, locateEvents(view, layout, waiting));
  drawScores(scene, view, board, SCORES);
  return board.height;
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {string} name
 * @param {number} width
 * @param {number} y
 * @param {(label: string) => string[]} formatLines
 */
function drawSlider(scene, view, name, width, y, formatLines) {
  // The consumers have no stop for "none", and their others line up with those of the partitions.
  const indent = name === "consumers" ? (width - 156) / 6 : 0;
  const [from, to] = [140 + indent, width - 16].map((x) => ({ x, y }));
  const area = { x: 124, y: y - 19, width: width - 124, height: 38 };
  const handle = dragAlong(scene, view, name, { from, to, area });
  if (!handle) return;
  const [title, remark] = formatLines(handle.option.label);
  text(scene, 0, y - 7, title, HEADING);
  text(scene, 0, y + 8, remark, NOTE);
  path(scene, [from, to], { tone: "track", heavy: true });
  path(scene, [from, handle.point], { tone: "info", heavy: true });
  const stops = view.findControl(name)?.options ?? [];
  for (const index of stops.keys())
    circle(scene, between(from, to, index / (stops.length - 1)), 3, { tone: "ink" });
  drawHandle(scene, handle);
}

/**
 * The outbox, and a dot for each event that is still to come.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 */
function drawShop(scene, view, { outbox, board }) {
  const isBlocked = view.state.nodes.shop.state.role === "blocked";
  const { x, y } = side(outbox[outbox.length - 1], "right");
  text(scene, 0, y - 6, "Shop", HEADING);
  text(scene, 0, y + 9, isBlocked ? "blocked" : "outbox", {
    ...NOTE,
    tone: isBlocked ? "bad" : "muted",
  });
  rect(
    scene,
    { x: outbox[0].x - 1, y: 1, width: x - outbox[0].x + 2, height: 2 * y - 2 },
    { tone: isBlocked ? "bad" : "track", fill: "tint", thick: isBlocked },
  );
  arrow(scene, { x: x + 20, y }, { x: x + 5, y }, { tone: "wire" });
  const { arrivals } = view.constants.sale;
  const coming = arrivals.slice(readRound(view).arrived);
  const step = Math.min(14, (2 * (board.width - x - 28)) / arrivals.length);
  for (const [index, customer] of coming.entries())
    circle(
      scene,
      { x: x + 28 + (index * step) / 2, y: y + ((coming.length - index) % 2 ? 5 : -5) },
      step / 3,
      {
        tone: TONES[customer],
        fill: "solid",
      },
    );
  if (!coming.length) text(scene, x + 26, y, `all ${arrivals.length} events have arrived`, NOTE);
}

/**
 * Returns the places of the waiting events by id. Those that do not fit are only counted.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 */
function drawLanes(scene, view, { lanes, consumers, pitch }) {
  /** @type {Map<number, Point | null>} */
  const places = new Map();
  const taken = [
    ...readRound(view).processed,
    ...consumers.map(({ node }) => readId(node.state.says)),
  ];
  const isFull = view.settings.backpressure && view.state.nodes.shop.state.role === "blocked";
  for (const { area, ids, title } of lanes) {
    const waiting = ids.filter((id) => !taken.includes(id));
    const isTall = area.height > 4 * pitch;
    const indent = isTall ? 6 : widthOf(title, SMALL) + 10;
    const [columns, rows] = [area.width - indent - 2, area.height].map((size) =>
      Math.floor(size / pitch),
    );
    const shown = waiting.length > columns * rows ? columns * rows - 1 : waiting.length;
    const { x, y } = side(area, "right");
    const depth = Math.min(
      rows,
      Math.ceil(view.constants.sale.arrivals.length / lanes.length / columns),
    );
    const locate = (/** @type {number} */ index) => ({
      x: x - 2 - ((index % columns) + 0.5) * pitch,
      y: y + (Math.floor(index / columns) - (depth - 1) / 2) * pitch,
    });
    rect(scene, area, { tone: isFull ? "warn" : "track", fill: "tint", layer: "back" });
    text(scene, area.x + 6, isTall ? area.y + 13 : y, title, NOTE);
    for (const [index, id] of waiting.entries())
      places.set(id, index < shown ? locate(index) : null);
    if (shown < waiting.length)
      text(scene, locate(shown).x, locate(shown).y, `+${waiting.length - shown}`, SMALL);
  }
  return places;
}

/**
 * @param {Scene} scene
 * @param {Layout} layout
 */
function drawConsumers(scene, { consumers, lanes, pitch }) {
  for (const { node, area, point } of consumers) {
    const own = lanes.filter(({ owner }) => (owner ?? node.id) === node.id);
    const tone = node.status !== "up" ? "bad" : own.length ? "plain" : "empty";
    for (const lane of own)
      arrow(scene, side(lane.area, "right"), side(area, "left"), { tone: "wire" });
    rect(scene, area, { tone, dashed: !own.length, layer: "back" });
    if (own.length || node.state.says)
      drawIcon(scene, { ...point, x: point.x + 1.05 * pitch }, "server", pitch - 6, tone);
    else text(scene, centre(area).x, point.y, node.status === "up" ? "idle" : node.status, CAPTION);
  }
}

/**
 * @param {Scene} scene
 * @param {Layout} layout
 */
function drawCustomers(scene, { customers }) {
  for (const { name, row, slots, refused } of customers) {
    text(scene, row.x, centre(row).y, name, LABEL);
    for (const [index, slot] of slots.entries())
      if (index >= slots.length - refused) cross(scene, slot, { r: 5 });
      else circle(scene, slot, 2, { tone: "empty", layer: "back" });
  }
}

/**
 * The place of each event by id. A later stage of the pipeline overrides an earlier one.
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {Map<number, Point | null>} waiting
 */
function locateEvents(view, { outbox, consumers, customers }, waiting) {
  const { announced, unsent } = view.state.nodes.shop.state;
  return new Map([
    ...outbox
      .slice(0, unsent)
      .map((cell, index) => /** @type {const} */ ([announced - unsent + 1 + index, centre(cell)])),
    ...waiting,
    ...consumers.map(({ node, point }) => /** @type {const} */ ([readId(node.state.says), point])),
    ...customers.flatMap(({ events, slots }) =>
      events.map(({ id }, index) => /** @type {const} */ ([id, slots[index]])),
    ),
  ]);
}

/**
 * An event that is being delivered moves to its consumer, without its label.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Layout} layout
 * @param {Map<number, Point | null>} places
 */
function drawEvents(scene, view, { consumers, pitch }, places) {
  const deliveries = inFlight(view).filter(({ type }) => type === "Deliver");
  for (const { id, customer, sequence } of view.state.nodes.shop.state.accepted) {
    const place = places.get(id);
    if (!place) continue;
    const delivery = deliveries.find(({ fields }) => fields.id === id);
    const target = consumers.find(({ node }) => node.id === delivery?.dst)?.point;
    const point = delivery && target ? between(place, target, delivery.part) : place;
    const isEarly = readRound(view).overtakers.includes(id);
    const isDone = readRound(view).processed.includes(id);
    rect(scene, around(point, pitch - (isDone ? 6 : 2), pitch - 4), {
      tone: isEarly ? "bad" : TONES[customer],
      fill: isEarly ? "solid" : "soft",
      radius: 4,
    });
    const label = isDone
      ? sequence
      : `${view.constants.sale.names[customer]?.[0] ?? ""}${sequence}`;
    if (!delivery)
      text(scene, point.x, point.y, label, { ...SMALL, tone: isEarly ? "inverse" : undefined });
  }
}

/** @param {View} view */
function describe(view) {
  const { role, unsent } = view.state.nodes.shop.state;
  return {
    summary: `Events in the shop's outbox: ${unsent}. The broker ${role === "blocked" ? "is full, so the shop waits" : "has room"}.`,
    parts: [
      {
        title: "Broker",
        columns: ["Queue or partition", "Backlog", "Consumer"],
        rows: listLanes(view).map(({ title, ids, owner }) => [
          title,
          ids.length,
          owner === undefined ? "any" : owner.replace(/\D/g, "") || "none",
        ]),
      },
      { title: "Consumers", items: listConsumers(view).map(describeConsumer) },
      {
        title: "Customers",
        columns: ["Customer", "Events as processed", "Refused"],
        rows: listCustomers(view).map(({ name, events, refused }) => [
          name,
          events.map(({ sequence }) => sequence).join(", ") || "none",
          refused,
        ]),
      },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(draw, makeNumbers(SCORES), describe);
