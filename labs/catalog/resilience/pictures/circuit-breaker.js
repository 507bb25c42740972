// The circuit breaker as a switch in the wire from the gateway to the reviews service.
import {
  around,
  CAPTION,
  cross,
  definePicture,
  gauge,
  legend,
  messagesIn,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { drawLever, STATES } from "./lever.js";
import { describeLastAnswer, lastAnswer } from "./shop.js";

const ROAD = 130;

function draw(scene, view) {
  const { width, state, settings } = view;
  const x = width / 2;
  const { breakers, slots } = state.nodes.front.state;
  const { state: name, failures, since_us } = breakers.find(({ callee }) => callee === "reviews");
  const { tone, words } = STATES[name];
  const customers = around({ x: 50, y: 18 }, 98, 30);
  const gateway = around({ x: 50, y: ROAD }, 98, 56);
  const reviews = around({ x: width - 44, y: ROAD }, 84, 56);
  const incoming = wire(scene, side(customers, "bottom"), side(gateway, "top"));
  traffic(scene, view, incoming, "people", "front", (_, { kind }) => kind === "page" && {});

  const [hinge, contact] = [-28, 28].map((dx) => ({ x: x + dx, y: ROAD }));
  const toSwitch = wire(scene, side(gateway, "right"), hinge);
  wire(scene, contact, side(reviews, "left"));
  drawLever(scene, hinge, contact, name);
  const across = (part) => ({ x: 99 + part * (reviews.x - 99), y: ROAD });
  traffic(scene, view, across, "front", "reviews", () => ({ leg: 0 }));
  if (wasRejected(view)) cross(scene, toSwitch(0.6), { r: 5 });

  const waiting = slots.filter((slot) => slot?.callee === "reviews").length;
  const hangs = state.nodes.reviews.state.slower > 1;
  server(scene, view, customers, { title: "Customers", icon: "person", tone: "plain", radius: 15 });
  server(scene, view, gateway, {
    title: "Gateway",
    icon: "server",
    lines: [`${waiting} in flight`],
  });
  server(scene, view, reviews, {
    title: "Reviews",
    icon: "server",
    tone: hangs ? "warn" : "info",
    lines: [hangs ? "hanging" : "healthy"],
  });
  text(scene, x, 76, "Circuit breaker", { strong: true });
  text(scene, x, ROAD + 44, words, { strong: true, tone });

  const left = 1 - (view.t_us - since_us) / (1000 * settings.breaker_open_ms);
  const [level, caption] = {
    closed: [
      failures / settings.breaker_failures,
      `${failures} of ${settings.breaker_failures} failures in a row`,
    ],
    open: [left, "time until the next trial call"],
    "half-open": [0, "waiting for its answer"],
  }[name];
  gauge(scene, around({ x, y: ROAD + 63 }, 120, 8), level, { tone: "bad" });
  text(scene, x, ROAD + 79, caption, CAPTION);
  lastAnswer(scene, view, around({ x, y: ROAD + 120 }, 180, 46), "page");
  legend(scene, 2, ROAD + 158, [
    { text: "request", tone: "info" },
    { text: "call rejected by the breaker", tone: "bad", cross: true },
  ]);
  return ROAD + 168;
}

/** Whether the open breaker has just kept a call from going out. */
function wasRejected(view) {
  return messagesIn(view, view.t_us - 200_000, view.t_us).some(
    ({ type, fields }) => type === "Reply" && fields.why === "breaker to reviews is open",
  );
}

function describe(view) {
  const { front, reviews } = view.state.nodes;
  const { breaker_failures, breaker_open_ms } = view.settings;
  const { state, failures, since_us } = front.state.breakers.find(
    ({ callee }) => callee === "reviews",
  );
  const left_s = Math.max(0, breaker_open_ms / 1000 - (view.t_us - since_us) / 1e6);
  const progress = {
    closed: `${failures} of ${breaker_failures} failures in a row`,
    open: `${left_s.toFixed(1)} s until the next trial call`,
    "half-open": "waiting for the answer to the trial call",
  };
  const items = [
    `Gateway: ${front.state.slots.filter((slot) => slot?.callee === "reviews").length} in flight`,
    `Circuit breaker: ${progress[state]}`,
    `Reviews: ${reviews.state.slower > 1 ? "hanging" : "healthy"}`,
  ];
  return {
    summary: `The breaker is ${STATES[state].words.toLowerCase()}. ${describeLastAnswer(view, "page")}`,
    parts: [{ title: "The path of a call", items }],
  };
}

export default definePicture(draw, {}, describe);
