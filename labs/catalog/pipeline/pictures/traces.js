// The way of an order, the traces of the last orders as bars of spans, and the newest log lines.
import {
  around,
  CODE,
  definePicture,
  eventsIn,
  HEADING,
  LABEL,
  NOTE,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  widthOf,
  wire,
} from "/static/player/drawing.js";
import { consumer, consumerName, consumersOf, describeConsumer, labelOf, only } from "./orders.js";

const [TRACES, ROW, LINES] = [5, 21, 3];
const SCALE_MS = 3500; // the width of the picture, unless a trace is longer
const SPANS = { shop: "accent", broker: "highlight", consumer: "info" };
const LOGGED = {
  charged: (note) => `bank: charged ${labelOf(note)}`,
  opened: (note) => `bank: opened account, ${labelOf(note)}`,
  left: ({ fields }) => `broker: ${consumerName(fields.consumer)} timed out`,
  joined: ({ fields }) => `broker: ${consumerName(fields.consumer)} joined`,
};

function draw(scene, view) {
  const { state, width, store, t_us } = view;
  const { payment_lag = 0, delays = [] } = state.nodes.broker.state;
  const shop = around({ x: 34, y: 46 }, 64, 40);
  const broker = around({ x: width * 0.42, y: 46 }, 88, 46);
  server(scene, view, shop, { title: "Shop", icon: "server", tone: "accent" });
  server(scene, view, broker, {
    title: "Broker",
    icon: "server",
    tone: "highlight",
    lines: [`${payment_lag} unfinished`],
  });
  const first = wire(scene, side(shop, "right"), side(broker, "left"));
  traffic(scene, view, first, "shop", "broker", only("Publish"));
  for (const [i, node] of consumersOf(state).entries()) {
    const box = around({ x: width - 53, y: 23 + i * 46 }, 104, 42);
    consumer(scene, view, box, node);
    const way = wire(scene, side(broker, "right"), side(box, "left"), { bend: "x" });
    traffic(scene, view, way, "broker", node.id, only("Deliver"));
  }
  text(scene, 2, 98, "Traces", HEADING);
  text(scene, 70, 99, "A span has the colour of its service.", NOTE);
  const traces = delays.slice(0, TRACES).toReversed().map(spansOf);
  const scale = (width - 116) / Math.max(SCALE_MS, ...traces.map(({ ms }) => ms));
  for (let i = 0; i < TRACES; i++) {
    const area = { x: 70, y: 110 + i * ROW, width: width - 72, height: ROW - 3 };
    rect(scene, area, { tone: "track", fill: "tint", layer: "back", radius: 3 });
    if (traces[i]) trace(scene, area, traces[i], scale);
  }
  const y = 124 + TRACES * ROW;
  text(scene, 2, y, "Log lines", HEADING);
  const notes = eventsIn(store, "note", t_us - 10_000_000, t_us).filter(
    ({ name }) => name in LOGGED,
  );
  for (const [i, note] of notes.slice(-LINES).entries()) {
    const line = `${(note.t_us / 1e6).toFixed(1)} s ${LOGGED[note.name](note)}`;
    const tone = note.name === "left" ? "bad" : "muted";
    text(scene, 2, y + 18 + i * 16, line, { ...CODE, tone });
  }
  return y + 12 + LINES * 16;
}

function spansOf({ label, buffer_ms, network_ms, backlog_ms, retries_ms, work_ms }) {
  const spans = [
    ["shop", buffer_ms + network_ms],
    ["broker", backlog_ms + retries_ms],
    ["consumer", work_ms],
  ];
  return { label, spans, ms: buffer_ms + network_ms + backlog_ms + retries_ms + work_ms };
}

function trace(scene, area, { label, spans, ms }, scale) {
  const y = area.y + area.height / 2;
  text(scene, 2, y, label, LABEL);
  let { x } = area;
  for (const [words, took] of spans) {
    const width = took * scale;
    if (took) rect(scene, { ...area, x, width }, { tone: SPANS[words], radius: 3 });
    if (widthOf(words, LABEL) + 2 < width) text(scene, x + width / 2, y, words, SMALL);
    x += width;
  }
  text(scene, x + 5, y, `${(ms / 1000).toFixed(1)} s`, NOTE);
}

function describe({ state, store, t_us }) {
  const { payment_lag = 0, delays = [] } = state.nodes.broker.state;
  const consumers = consumersOf(state).map(describeConsumer).join(" ");
  const rows = delays
    .slice(0, TRACES)
    .map(spansOf)
    .map(({ label, spans, ms }) => [
      label,
      ...spans.map(([, took_ms]) => `${took_ms} ms`),
      `${ms} ms`,
    ]);
  const notes = eventsIn(store, "note", t_us - 10_000_000, t_us).filter(
    ({ name }) => name in LOGGED,
  );
  return {
    summary: `Unfinished orders at the broker: ${payment_lag}. ${consumers}`,
    parts: [
      {
        title: "Traces, newest first",
        columns: ["Order", "Shop", "Broker", "Consumer", "Total"],
        rows,
      },
      { title: "Log lines", items: notes.slice(-LINES).map((note) => LOGGED[note.name](note)) },
    ],
  };
}

export default definePicture(draw, {}, describe);
