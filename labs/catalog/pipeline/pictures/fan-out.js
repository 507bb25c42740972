// A shop and its services. It calls them one after another, or publishes each order to a broker
// that keeps a queue for each. `show.buffer` names the events that the shop has yet to send.
import {
  around,
  CAPTION,
  circle,
  definePicture,
  legend,
  link,
  queue,
  recentOperations,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { only } from "./orders.js";

const HEIGHT = 244;
const SERVICES = [
  { id: "pay1", group: "payment", title: "Payment" },
  { id: "stock", group: "stock", title: "Stock" },
  { id: "ship", group: "ship", title: "Shipping" },
  { id: "mail", group: "mail", title: "Mail" },
];
const PITCH = 16; // of the places in a queue
const BUFFER_COLUMNS = 7;
const REPLY = { tone: "ok", r: 4, leg: 0 };

function draw(scene, view) {
  const { state, settings, width, narrow } = view;
  const y = 132;
  const shop = around({ x: narrow ? 50 : 190, y }, 92, 48);
  const left = shop.x + shop.width + (narrow ? 34 : 60);
  const right = width - (narrow ? 106 : 140);
  const services = SERVICES.slice(0, settings.services);
  const hasBroker = Boolean(state.nodes.broker);
  customers(scene, view, around({ x: 50, y: narrow ? 32 : y }, 98, 48), shop);
  const isBlocked = state.nodes.shop.state.role === "blocked";
  const says = hasBroker ? (isBlocked ? "blocked" : "publishes") : state.nodes.shop.state.says;
  server(scene, view, shop, {
    title: "Shop",
    icon: "server",
    tone: isBlocked ? "warn" : "accent",
    lines: [says],
  });
  if (hasBroker) {
    const area = { x: left, y: 2, width: right - left, height: HEIGHT - 4 };
    rect(scene, area, { tone: "wire", layer: "back", radius: 8 });
    text(scene, (left + right) / 2, 15, "Broker", { strong: true });
    const ends = [
      ["shop", side(shop, "right")],
      ["broker", { x: left, y }],
    ];
    link(scene, view, ...ends, { look: only("Publish") });
    if (view.show.buffer) buffer(scene, view, shop);
  }
  for (const [i, { id, group, title }] of services.entries()) {
    const at = y + (i - (services.length - 1) / 2) * 52;
    const box = around({ x: width - 45, y: at }, 86, 44);
    const node = state.nodes[id];
    const isWorking = node.state.role === "working";
    const lines = [isWorking ? node.state.says : { text: "idle", tone: "muted" }];
    server(scene, view, box, { node, title, lines, tone: isWorking ? "info" : "plain" });
    const [source, from] = hasBroker
      ? ["broker", { x: right, y: at }]
      : ["shop", side(shop, "right")];
    const way = wire(scene, from, side(box, "left"), { bend: "x" });
    traffic(scene, view, way, source, id, only("Deliver"));
    if (hasBroker) backlog(scene, view, { left, right, y: at }, group);
    else traffic(scene, view, (part) => way(1 - part), id, source, only("Ack", REPLY));
  }
  legend(scene, width / 2 - 115, HEIGHT + 10, [
    { text: "order", tone: "info" },
    { text: "success", tone: "ok" },
    { text: "failure", tone: "bad" },
  ]);
  return HEIGHT + 20;
}

function describeResponseTime({ t_us, invoke }) {
  return `after ${((t_us - invoke.t_us) / 1e6).toFixed(1)} s`;
}

function customers(scene, view, area, shop) {
  const [out, into] = view.narrow ? ["bottom", "top"] : ["right", "left"];
  const way = wire(scene, side(area, out), side(shop, into));
  traffic(scene, view, way, "people", "shop", only("Request"));
  const answer = (_, { accepted }) => ({ ...REPLY, tone: accepted ? "ok" : "bad" });
  traffic(scene, view, (part) => way(1 - part), "shop", "people", answer);
  const last = recentOperations(view, 6_000_000).at(-1);
  const failure = view.state.nodes.broker ? "✕ refused" : "✕ error";
  // Beside a buffer, the response time would read as the wait of the order.
  const success = view.show.buffer ? "accepted" : last && describeResponseTime(last);
  const outcome =
    last?.type === "ok"
      ? { text: `✓ ${success}`, tone: "ok" }
      : { text: last ? failure : "ordering", tone: last ? "bad" : "muted" };
  server(scene, view, area, {
    title: "Customers",
    icon: "person",
    tone: "plain",
    radius: 16,
    lines: [outcome],
  });
}

function buffer(scene, { state, settings, show }, shop) {
  const { unsent = 0 } = state.nodes.shop.state;
  const isFull = unsent >= settings.room;
  const tone = isFull ? "warn" : "info";
  const columns = Math.min(settings.room, BUFFER_COLUMNS);
  const right = shop.x + shop.width;
  let y = shop.y + shop.height;
  for (let first = 0; first < settings.room; first += columns) {
    const places = Math.min(columns, settings.room - first);
    y += PITCH;
    const tail = { x: right - (shop.width * places) / columns, y };
    queue(scene, { x: right, y }, tail, places, Math.max(0, unsent - first), { tone });
  }
  const words = isFull ? `${show.buffer} is full` : show.buffer;
  text(scene, shop.x + shop.width / 2, y + 19, words, { ...SMALL, tone: isFull ? tone : "muted" });
}

/** One queue, from its head on the right. A single queue has room for several rows. */
function backlog(scene, { state, settings }, { left, right, y }, group) {
  const waiting = state.nodes.broker.state[`${group}_lag`] ?? 0;
  const isAlone = settings.services === 1;
  const isBounded = isAlone && !state.nodes.shop.state.rules_off.includes("backpressure");
  const columns = Math.floor((right - left - 10) / PITCH);
  const overflows = isAlone && (!isBounded || waiting > settings.room);
  const rows = overflows ? 7 : isBounded ? Math.ceil(settings.room / columns) : 1;
  const drawn = isBounded ? settings.room : rows > 1 ? rows * Math.ceil(waiting / rows) : columns;
  const places = Math.min(Math.max(drawn, waiting, rows), rows * columns);
  for (let i = 0; i < places; i++) {
    const x = right - 13 - Math.floor(i / rows) * PITCH;
    const style = i < waiting ? { tone: "info", fill: "solid" } : { tone: "empty" };
    circle(scene, { x, y: y + ((i % rows) - (rows - 1) / 2) * PITCH }, 6, style);
  }
  const words = waiting > 1 ? `${waiting} waiting` : "queue";
  const style = { ...CAPTION, anchor: "end" };
  if (isBounded)
    text(scene, right - 7, y + 11 + (rows * PITCH) / 2, `limit: ${settings.room}`, style);
  text(scene, right - 7, y - 9 - (rows * PITCH) / 2, words, style);
}

/** The longest queue. */
function longest({ state: { nodes }, settings }) {
  if (!nodes.broker) return null;
  const services = SERVICES.slice(0, settings.services);
  return Math.max(...services.map(({ group }) => nodes.broker.state[`${group}_lag`] ?? 0));
}

function describe(view) {
  const { nodes } = view.state;
  const rows = SERVICES.slice(0, view.settings.services).map(({ id, group, title }) => {
    const { status, state } = nodes[id];
    const work = state.role === "working" ? `works on ${state.says}` : "idle";
    const waiting = nodes.broker ? (nodes.broker.state[`${group}_lag`] ?? 0) : "no queue";
    return [title, status === "down" ? "stopped" : work, waiting];
  });
  const last = recentOperations(view, 6_000_000).at(-1);
  const took = last && describeResponseTime(last);
  const sentences = [
    nodes.broker
      ? "The shop publishes each order to a broker, which has a queue for each service."
      : "The shop calls the services one after another, while the customer waits.",
    nodes.shop.state.role === "blocked" && "The shop is blocked.",
    nodes.broker &&
      view.show.buffer &&
      `${view.show.buffer}: ${nodes.shop.state.unsent ?? 0} of ${view.settings.room} places taken.`,
    last && `The last order ${last.type === "ok" ? "was accepted" : "failed"} ${took}.`,
  ];
  return {
    summary: sentences.filter(Boolean).join(" "),
    parts: [{ title: "Services", columns: ["Service", "State", "Orders waiting"], rows }],
  };
}

export default definePicture(draw, { backlog: longest }, describe);
