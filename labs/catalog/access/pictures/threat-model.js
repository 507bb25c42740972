// The shop's data flow with its trust boundaries. Below each layer stands its check for each STRIDE
// threat, and the one that stopped Mallory's attack is filled.
import {
  around,
  CAPTION,
  cells,
  definePicture,
  LABEL,
  path,
  SMALL,
  server,
  settingsOf,
  text,
  verdictStrip,
} from "/static/player/drawing.js";
import { aliceLine, exchangeOf, VERDICTS } from "./exchange.js";
import { join, ROUTE } from "./shop-route.js";

const CHECKS = {
  spoofing: { gateway: "signature", orders: "signature" },
  tampering: { gateway: "schema", orders: "schema" },
  repudiation: { gateway: "access log", orders: "audit log" },
  disclosure: { gateway: "owner", orders: "owner" },
  flood: { gateway: "rate limit", orders: "quota" },
  elevation: { gateway: "schema", orders: "schema" },
};
const ATTEMPTS = {
  spoofing: "Mallory forges a token with Alice's name",
  tampering: "Mallory changes the price in her request",
  repudiation: "Mallory buys a ticket, and then denies it",
  disclosure: "Mallory asks for Bob's order",
  flood: "Mallory starts many slow searches at once",
  elevation: "Mallory registers with the role admin",
};
const harmsOf = ({ price }) => ({
  spoofing: "The shop takes her for Alice",
  tampering: `She gets a ${price} € ticket for 1 €`,
  repudiation: "No evidence, so she gets a refund",
  disclosure: "She reads Bob's order",
  flood: "The database is overloaded",
  elevation: "She is now an administrator",
});
const SHORT = { disclosure: "Info. disclosure", elevation: "Privilege elevation" };
const RESULTS = {
  waiting: ["under way", "muted"],
  breached: ["✗ worked", "bad"],
  foiled: ["✓ stopped", "ok"],
  refused: ["not sent", "muted"],
};
const [TOP, ROW] = [98, 22];
const BOTTOM = TOP + 6 * ROW;

function flow(scene, view, { left, xs, lane }) {
  const { state, narrow } = view;
  const box = (x, y = 53) => around({ x, y }, narrow ? 77 : 100, 42);
  const boxes = {
    Alice: { x: left, y: 18, width: 84, height: 42 },
    Mallory: { x: left, y: 64, width: 84, height: 27 },
    gateway: box(xs[0]),
    orders: box(xs[1]),
    database: box(xs[2]),
  };
  join(scene, view, boxes, ROUTE);
  for (const x of [xs[0] - lane / 2, xs[0] + lane / 2])
    path(scene, `M${x} 16V${BOTTOM}`, { tone: "warn", dashed: true });
  text(scene, xs[0], 8, "trust boundaries", { ...SMALL, tone: "warn" });
  const { busy, workers } = state.nodes.database.state.busy;
  for (const [id, title, tone, lines] of [
    ["Alice", "Alice", "info", [aliceLine(state)]],
    ["Mallory", "Mallory", "accent", []],
    ["gateway", "Gateway", "plain", []],
    ["orders", "Service", "plain", []],
    [
      "database",
      narrow ? "DB" : "Database",
      busy < workers ? "plain" : "bad",
      [busy === workers ? "full" : busy ? "busy" : "idle"],
    ],
  ])
    server(scene, view, boxes[id], { node: state.nodes[id], title, tone, lines });
}

function checks(scene, { state, narrow, constants }, { left, xs, lane }) {
  const { gateway_checks, service_checks } = settingsOf(state.nodes.gateway);
  for (const [i, heading] of ["checks", "checks", "outcome"].entries())
    text(scene, xs[i], TOP - 10, heading, { ...CAPTION, strong: true });
  for (const [i, [threat, names]] of Object.entries(CHECKS).entries()) {
    const y = TOP + (i + 0.5) * ROW;
    const { verdict, by } =
      state.nodes.Mallory.state.threats.find(({ name }) => name === threat) ?? {};
    const atGateway = gateway_checks === "all" || (gateway_checks === "login" && i === 0);
    text(scene, left, y, (narrow && SHORT[threat]) || constants.threats[threat], LABEL);
    for (const [layer, [id, on]] of [
      ["gateway", atGateway],
      ["orders", service_checks === "on"],
    ].entries()) {
      const look = verdict === "foiled" && by === id ? { tone: "ok", fill: "solid" } : {};
      const area = around({ x: xs[layer], y }, Math.min(lane - 6, 102), ROW - 3);
      if (on) cells(scene, area, [{ text: names[id], ...look }]);
      else text(scene, xs[layer], y, "no check", CAPTION);
    }
    const [words, tone] = RESULTS[verdict] ?? ["not tried", "muted"];
    text(scene, xs[2], y, words, { ...SMALL, tone, strong: tone !== "muted" });
  }
}

function resultOf(last, harms) {
  if (!last) return "No response yet";
  if (last.verdict === "breached" && last.probe in harms) return harms[last.probe];
  return last.text ? `${last.status || "Timeout"}: ${last.text}` : last.request;
}

function draw(scene, view) {
  const span = Math.min(view.width - 4, 580);
  const left = (view.width - span) / 2;
  const names = view.narrow ? 116 : 150;
  const lane = (span - names) / 3;
  const layout = { left, lane, xs: [0.5, 1.5, 2.5].map((at) => left + names + at * lane) };
  flow(scene, view, layout);
  checks(scene, view, layout);
  const last = exchangeOf(view.state, "Mallory", "exchange");
  const tried = view.state.nodes.Mallory.state.threats.findLast(
    ({ verdict }) => verdict === "waiting",
  );
  const attempt = ATTEMPTS[tried?.name ?? last?.probe] ?? "Mallory has tried no attack yet";
  text(scene, left, BOTTOM + 14, attempt, { ...LABEL, tone: "accent" });
  const strip = { x: left, y: BOTTOM + 26, width: span, height: 26 };
  verdictStrip(
    scene,
    strip,
    resultOf(last, harmsOf(view.constants)),
    VERDICTS[last?.verdict ?? "waiting"],
  );
  return strip.y + strip.height + 2;
}

export default definePicture(draw);
