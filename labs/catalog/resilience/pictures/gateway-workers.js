// The gateway's workers, each with the service that it waits for and its timeout running out.
import {
  around,
  CAPTION,
  centre,
  commandsSoFar,
  definePicture,
  gauge,
  grid,
  overflows,
  recentNotes,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  waitingLine,
  wire,
} from "/static/player/drawing.js";
import { describeLastAnswer, lastAnswer } from "./shop.js";

const SERVICES = { catalog: "Catalogue", reviews: "Reviews", payment: "Payment" };
const LOOKS = {
  page: { tone: "info", fill: "solid" },
  order: { tone: "accent", fill: "soft", thick: true },
};
const RESULT_US = 30_000_000; // how long an experiment's result stays in sight

function draw(scene, view) {
  const plan = (view.narrow ? downwards : sideways)(view.width);
  const front = view.state.nodes.front.state;
  const way = wire(scene, side(plan.customers, "right"), plan.tail);
  traffic(scene, view, way, "people", "front", (_, { kind }) => LOOKS[kind]);
  wire(scene, plan.head, plan.entry);
  server(scene, view, plan.customers, {
    title: "Customers",
    icon: "person",
    tone: "plain",
    radius: 16,
  });
  waitingLine(scene, front, plan.head, plan.tail, (kind) => LOOKS[kind]);
  const [words, tone] = overflows(view, "front") ? ["overflowed", "bad"] : ["queue", "muted"];
  text(scene, plan.full.x, plan.full.y, words, { size: "small", tone });
  workers(scene, view, plan.gateway, front);
  for (const [i, [id, title]] of Object.entries(SERVICES).entries()) {
    const box = plan.services[i];
    const call = wire(scene, side(plan.gateway, plan.out), side(box, plan.in), { bend: plan.bend });
    traffic(scene, view, call, "front", id, (_, { kind }) => ({ ...LOOKS[kind], leg: 0 }));
    const { slower, failing } = view.state.nodes[id].state;
    const held = front.slots.filter((slot) => slot?.callee === id).length;
    const speed = slower > 1 ? [`${slower}× slower`, "warn"] : ["healthy", "plain"];
    const [health, look] = failing ? ["failing", "bad"] : speed;
    const lines = [health];
    if (front.bulkhead) lines.push(`bulkhead: ${held}/${front.bulkhead}`);
    server(scene, view, box, { title, tone: look, lines });
  }
  const cards = grid(plan.cards, 2, 2, 8);
  if (view.show.experiment) server(scene, view, plan.cards, readExperiment(view));
  else for (const [i, kind] of ["page", "order"].entries()) lastAnswer(scene, view, cards[i], kind);
  return plan.height - 16;
}

function workers(scene, view, area, { slots }) {
  const busy = slots.filter(Boolean).length;
  const tone = busy === slots.length ? "bad" : undefined;
  rect(scene, area, { tone: "wire", radius: 8 });
  const title = view.narrow
    ? `Gateway: ${busy} of ${slots.length} workers in use`
    : "Gateway's workers";
  text(scene, centre(area).x, area.y + 13, title, { strong: true, tone });
  const inside = { x: area.x + 3, y: area.y + 24, width: area.width - 6, height: area.height - 27 };
  for (const [i, cell] of grid(inside, slots.length, view.narrow ? 4 : 2).entries()) {
    const { x, y } = centre(cell);
    const { kind, began_us, callee, timeout_us } = slots[i] ?? {};
    rect(scene, cell, { tone: LOOKS[kind]?.tone ?? "empty", radius: 4 });
    if (!callee) {
      text(scene, x, y, kind ?? "idle", CAPTION);
      continue;
    }
    text(scene, x, y - 11, `${kind} awaits`, CAPTION);
    text(scene, x, y + 3, SERVICES[callee], SMALL);
    const bar = { x: cell.x + 6, y: y + 13, width: cell.width - 12, height: 4 };
    gauge(scene, bar, (timeout_us - view.t_us) / (timeout_us - began_us), LOOKS[kind]);
  }
}

function readExperiment(view) {
  const begun = commandsSoFar(view).findLast(({ action }) => action === "experiment");
  const since_us = view.t_us - begun?.t_us;
  const result = ["confirmed", "refuted"]
    .flatMap((name) => (begun ? recentNotes(view, name, Math.min(since_us, RESULT_US)) : []))
    .at(-1);
  const isRunning = since_us < RESULT_US;
  const status = result
    ? `${result.name}: ${result.fields.measured} % succeeded`
    : isRunning
      ? `running for ${Math.floor(since_us / 1e6)} s`
      : "ready to be tested";
  return {
    title: "Hypothesis: 99 % of orders succeed",
    tone: { confirmed: "ok", refuted: "bad" }[result?.name] ?? "muted",
    fill: "tint",
    lines: [status],
  };
}

function sideways(width) {
  const gateway = around({ x: width * 0.55, y: 112 }, 168, 220);
  const head = { x: gateway.x - 2, y: 112 };
  const tail = { x: head.x - Math.min(110, width * 0.17), y: 112 };
  return {
    gateway,
    head,
    tail,
    entry: head,
    full: { x: (head.x + tail.x) / 2, y: 92 },
    customers: around({ x: 50, y: 112 }, 98, 36),
    services: [40, 112, 184].map((y) => around({ x: width - 56, y }, 108, 58)),
    cards: { x: width / 2 - 190, y: 228, width: 380, height: 50 },
    height: 298,
    out: "right",
    in: "left",
    bend: "x",
  };
}

function downwards(width) {
  const head = { x: width - 84, y: 16 };
  return {
    gateway: { x: 1, y: 40, width: width - 2, height: 122 },
    head,
    tail: { x: head.x - 104, y: 16 },
    entry: { x: head.x + 10, y: 40 },
    full: { x: width - 38, y: 16 },
    customers: around({ x: 50, y: 16 }, 98, 28),
    services: [1, 3, 5].map((n) => around({ x: (n * width) / 6, y: 214 }, width / 3 - 8, 56)),
    cards: { x: 0, y: 246, width, height: 48 },
    height: 312,
    out: "bottom",
    in: "top",
    bend: "y",
  };
}

function describe(view) {
  const { slots, queued, queue_max, bulkhead } = view.state.nodes.front.state;
  const rows = Object.entries(SERVICES).map(([id, title]) => {
    const { slower, failing } = view.state.nodes[id].state;
    const held = slots.filter((slot) => slot?.callee === id).length;
    const health = failing ? "failing" : slower > 1 ? `${slower}× slower` : "healthy";
    return [title, health, bulkhead ? `${held} of at most ${bulkhead}` : held];
  });
  const experiment = view.show.experiment && readExperiment(view);
  const sentences = [
    `The gateway uses ${slots.filter(Boolean).length} of its ${slots.length} workers.`,
    `Its queue holds ${queued.length} of ${queue_max} requests${overflows(view, "front") ? " and overflows" : ""}.`,
    ...(experiment
      ? [`${experiment.title} (${experiment.lines[0]}).`]
      : Object.keys(LOOKS).map((kind) => describeLastAnswer(view, kind))),
  ];
  return {
    summary: sentences.join(" "),
    parts: [
      {
        title: "Services that the gateway calls",
        columns: ["Service", "Health", "Workers waiting for it"],
        rows,
      },
    ],
  };
}

export default definePicture(draw, {}, describe);
