// Customers and one other kind of client, the buckets that the rate limiter keeps for them, and the
// service behind it with its queue.
import {
  around,
  between,
  CAPTION,
  centre,
  definePicture,
  grid,
  NOTE,
  overflows,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  waitingLine,
  wire,
} from "/static/player/drawing.js";
import { bucket, decisions, isRefusal, RECENT_US, tokensAt } from "./rate-limiter.js";

const CUSTOMER = { tone: "info", fill: "solid" };
const OTHER = { tone: "accent", fill: "soft", thick: true };
const REFUSED = { tone: "bad", fill: "solid", r: 3.5, leg: 0 };
const lookOf = (kind) => (kind === "page" ? CUSTOMER : OTHER);

function draw(scene, view) {
  const plan = (view.narrow ? downwards : sideways)(view.width);
  const { limiter } = plan;
  const { gateway, service } = view.state.nodes;
  rect(scene, limiter, { tone: "wire", radius: 8 });
  text(scene, centre(limiter).x, limiter.y + 14, "Rate limiter's tokens", { strong: true });
  const inside = { ...limiter, y: limiter.y + 24, height: limiter.height - 26 };
  const halves = grid(inside, 2, view.narrow ? 2 : 1, 8);
  const recent = decisions(view, view.t_us - RECENT_US, view.t_us);
  const isShared = gateway.state.by === "everybody";
  if (isShared)
    oneBucket(scene, view, inside, gateway.state.buckets[0]?.full_us, "one shared bucket");
  for (const [i, client] of ["good", view.show.client].entries()) {
    const box = plan.clients[i];
    const from = side(box, plan.out);
    const to = view.narrow ? { x: from.x, y: limiter.y } : { x: limiter.x, y: from.y };
    const way = wire(scene, from, to);
    traffic(scene, view, way, client, "gateway", (_, { kind }) => lookOf(kind));
    const refusal = (_, __, message) => isRefusal(message) && REFUSED;
    traffic(scene, view, (part) => way(1 - part), "gateway", client, refusal);
    const isRefused = recent.some(({ src, passed }) => src === client && !passed);
    const note = view.narrow ? { x: from.x + 10, y: 54 } : { x: box.x + 24, y: box.y + 50 };
    if (isRefused) text(scene, note.x, note.y, "refused: 429", { ...NOTE, tone: REFUSED.tone });
    server(scene, view, box, {
      title: i ? view.show.title : "Customers",
      tone: i ? "accent" : "info",
      radius: 18,
    });
    if (!isShared) bucketsOf(scene, view, halves[i], client);
  }
  const way = wire(scene, plan.exit, plan.tail, { bend: plan.bend });
  traffic(scene, view, way, "gateway", "service", (_, { kind }) => ({ ...lookOf(kind), leg: 0 }));
  waitingLine(scene, service.state, side(plan.service, "left"), plan.tail, lookOf);
  const isFull = overflows(view, "service");
  server(scene, view, plan.service, {
    title: "Service",
    icon: "server",
    tone: isFull ? "bad" : "plain",
    lines: [isFull ? "overloaded" : `${1000 / view.settings.service_ms} requests/s`],
  });
  const { x, y } = between(plan.tail, side(plan.service, "left"), 0.5);
  text(scene, x, y + 18, "queue", CAPTION);
  return plan.height;
}

function bucketsOf(scene, view, area, client) {
  const { buckets, by, room } = view.state.nodes.gateway.state;
  const own = buckets.filter((one) => one.client === client);
  if (client === "greedy" || (client === "flood" && by === "user")) {
    oneBucket(
      scene,
      view,
      area,
      own[0]?.full_us,
      client === "flood" ? "one bucket for all guests" : "one account, one bucket",
    );
    return;
  }
  const cells = grid({ ...area, height: area.height - 18 }, view.constants.buckets_shown, 4);
  for (const [i, { full_us }] of own.entries())
    bucket(scene, around(centre(cells[i]), 34, 28), tokensAt(view, full_us), room, 3);
  caption(scene, area, `a bucket per ${by === "user" ? "account" : "IP address"}`);
}

function oneBucket(scene, view, area, full_us, words) {
  const { x, y } = centre(area);
  const { room } = view.state.nodes.gateway.state;
  bucket(scene, around({ x, y: y - 10 }, 72, 56), tokensAt(view, full_us), room, 3);
  caption(scene, area, words);
}

function caption(scene, area, words) {
  text(scene, centre(area).x, area.y + area.height - 9, words, SMALL);
}

function sideways(width) {
  const limiter = around({ x: width * 0.46, y: 124 }, 176, 240);
  const service = around({ x: width - 50, y: 124 }, 96, 52);
  const clients = [76, 184].map((y) => around({ x: 66, y }, 128, 38));
  const tail = { x: service.x - Math.min(90, width * 0.13), y: 124 };
  return {
    limiter,
    service,
    clients,
    tail,
    exit: side(limiter, "right"),
    out: "right",
    height: 248,
  };
}

function downwards(width) {
  const limiter = { x: 1, y: 76, width: width - 2, height: 132 };
  const service = around({ x: width - 52, y: 252 }, 100, 46);
  const clients = [0.25, 0.75].map((part) => around({ x: width * part, y: 17 }, 128, 30));
  const [exit, tail] = [
    { x: 60, y: 208 },
    { x: service.x - 96, y: 252 },
  ];
  return { limiter, service, clients, tail, exit, bend: "x", out: "bottom", height: 280 };
}

/** Per second. Only the botnet sends requests without an account. */
function countGuests(view) {
  const recent = decisions(view, view.t_us - RECENT_US, view.t_us);
  return (recent.filter(({ src, passed }) => passed && src === "flood").length * 1e6) / RECENT_US;
}

function describe(view) {
  const recent = decisions(view, view.t_us - RECENT_US, view.t_us);
  const rows = [
    ["good", "Customers"],
    [view.show.client, view.show.title],
  ].map(([client, title]) => {
    const own = recent.filter(({ src }) => src === client);
    const passed = own.filter((one) => one.passed).length;
    return [title, passed, own.length - passed];
  });
  const { by } = view.state.nodes.gateway.state;
  const owner = { everybody: "everybody together", user: "each account" }[by] ?? "each IP address";
  const load = overflows(view, "service") ? "is overloaded" : "keeps up";
  const columns = ["Client", "Passed", "Refused with 429"];
  return {
    summary: `The rate limiter has a bucket for ${owner}. The service ${load}.`,
    parts: [{ title: "Requests of the last five seconds", columns, rows }],
  };
}

export default definePicture(draw, { guests: countGuests }, describe);
