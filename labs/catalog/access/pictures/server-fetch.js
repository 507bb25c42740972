// The order service fetches the URL that a caller gave it, from the internet or from next door.
import {
  around,
  CAPTION,
  definePicture,
  legend,
  link,
  rect,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";
import { aliceLine, byCaller, shownExchange, VERDICTS } from "./exchange.js";
import { codeRows, join } from "./shop-route.js";

const ZONES = ["Internet", "Shop's edge", "Internal"];
const HEIGHT = 172;
const checksOf = ({ image_host }) => ({
  none: ["fetches", "any URL"],
  blocklist: ["never fetches", "*.internal"],
  allowlist: ["fetches only", image_host],
});

function zones(scene, view, left, span, shown) {
  const { state, narrow, constants } = view;
  const lane = span / ZONES.length;
  const box = (zone, y, height = 30) =>
    around({ x: left + (zone + 0.5) * lane, y }, narrow ? 98 : 120, height);
  const boxes = {
    Alice: box(0, 46, 42),
    Mallory: box(0, 90),
    websites: box(0, 146),
    gateway: box(1, 56, 44),
    proxy: box(1, 146, 44),
    orders: box(2, 56, 58),
    invoices: box(2, 144, 44),
  };
  for (const [i, name] of ZONES.entries()) {
    const zone = { x: left + i * lane + 2, y: 0, width: lane - 4, height: HEIGHT };
    rect(scene, zone, { tone: "wire", fill: "tint", layer: "back" });
    text(scene, zone.x + zone.width / 2, 13, name, { ...CAPTION, strong: true });
  }
  join(scene, view, boxes, [
    ["Alice", "gateway"],
    ["Mallory", "gateway"],
    ["gateway", "orders"],
    ["websites", "proxy"],
  ]);
  const look = byCaller(view);
  const corner = { x: boxes.orders.x + 6, y: boxes.orders.y + boxes.orders.height - 4 };
  link(scene, view, ["orders", corner], ["proxy", side(boxes.proxy, "top")], { look });
  const inner = [side(boxes.orders, "bottom"), side(boxes.invoices, "top")];
  link(scene, view, ["orders", inner[0]], ["invoices", inner[1]], { look });
  const leaked = shown?.by === "invoices";
  for (const [id, title, tone, lines] of [
    ["Alice", "Alice", "info", [aliceLine(state)]],
    ["Mallory", "Mallory", "accent"],
    ["websites", narrow ? "Image host" : constants.image_host, "plain"],
    ["gateway", "Gateway", "plain", ["the way in"]],
    ["proxy", "Proxy", "plain", ["the way out"]],
    ["orders", "Service", "plain", checksOf(constants)[settingsOf(state.nodes.gateway).url_check]],
    ["invoices", "Invoices", leaked ? "bad" : "plain", [constants.internal_address]],
  ])
    server(scene, view, boxes[id], { node: state.nodes[id], title, tone, lines });
}

function draw(scene, view) {
  const span = Math.min(view.width - 4, 560);
  const left = (view.width - span) / 2;
  const shown = shownExchange(view.state, ["Mallory"]);
  zones(scene, view, left, span, shown);
  const url = shown?.request.split(" url=")[1];
  const rows = url ? [[shown.who, url], ...shown.steps] : [];
  const short = rows.map(([label, words]) => [label, words.replace(/^https?:\/\//, "")]);
  codeRows(scene, { x: left, y: HEIGHT + 14, indent: 54 }, short);
  const strip = { x: left, y: HEIGHT + 65, width: span, height: 26 };
  const result = shown?.text ? `${shown.status || "Timeout"}: ${shown.text}` : "No response yet";
  verdictStrip(scene, strip, result, VERDICTS[shown?.verdict ?? "waiting"]);
  legend(scene, left, strip.y + 40, [
    { text: "request", tone: "info" },
    { text: "response", tone: "info", fill: "soft" },
    { text: "Mallory's", tone: "accent" },
  ]);
  return strip.y + 50;
}

export default definePicture(draw);
