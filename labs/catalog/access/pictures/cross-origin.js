// A page in Alice's browser calls the shop. With `show.forms` the picture follows a forged form and
// the cookie that the browser adds to it. Otherwise it follows a response back to the CORS check.
import {
  chooseFont,
  definePicture,
  drawOutcome,
  drawRoad,
  messagesIn,
  settingsOf,
  slideTag,
  text,
} from "/static/player/drawing.js";
import {
  askedExchange,
  exchangeOf,
  followExchange,
  positionOf,
  readStatus,
  VERDICTS,
} from "./exchange.js";

const PAGES = { shop: "Shop's page", blog: "Blog", fans: "Fan page" };
const POLICIES = {
  none: ["names no", "origin"],
  wildcard: ["allows *"],
  reflect: ["echoes any", "origin"],
  allowlist: ["allows only", "shop.example"],
};
const COOKIE = { icon: "cookie", text: "Alice's cookie", tone: "token" };
const [JAR, LOGIN, TOKEN, SHOP] = [1, 2, 3, 4];

const hostOf = (origin) => origin.replace("https://", "");
const describePage = (page, lines) => ({
  title: PAGES[page],
  icon: "page",
  tone: page === "shop" ? "info" : "accent",
  lines,
});

/** Names the road's zone, and returns its lower edge. */
function nameBrowser(scene, view, road, page) {
  const address = hostOf(view.constants.pages[page]);
  const style = { ...chooseFont(view), anchor: "start", tone: "muted" };
  text(scene, 6, road.bottom + 7, view.narrow ? address : `Alice's browser: ${address}`, style);
  return road.bottom + 18;
}

function traceForm(view, exchange) {
  if (!exchange) return { at: 0 };
  const { request, hop } = followExchange(view, exchange);
  const hasCookie = request ? "session" in request.fields.headers : exchange.cookie;
  const gateway = hasCookie ? TOKEN : LOGIN;
  const { status } = hop?.type === "Response" ? hop.fields : exchange;
  if (status)
    return { hasCookie, at: status >= 400 ? gateway : SHOP, blocked: status >= 400 && "ok" };
  const places = { Alice: 0, gateway, identity: gateway, orders: SHOP, database: SHOP };
  return { hasCookie, at: hop ? positionOf(hop, places) : 0 };
}

function describeFormOutcome(view, exchange) {
  if (!exchange) return ["The form has not been posted", VERDICTS.idle];
  const { verdict, status, cookie } = exchange;
  if (verdict === "waiting") return ["The form is under way", VERDICTS.idle];
  if (status === 200) return ["The shop thinks Alice sent it", VERDICTS[verdict]];
  return [cookie ? "The form has no CSRF token" : "The form has no cookie", VERDICTS[verdict]];
}

function drawForm(scene, view) {
  const { nodes } = view.state;
  const { csrf } = settingsOf(nodes.gateway);
  const exchange = askedExchange(view, ["Alice"]);
  const page = exchange?.page ?? "fans";
  const { hasCookie, ...trace } = traceForm(view, exchange);
  const stops = [
    describePage(page),
    {
      title: "Cookie",
      icon: "cookie",
      tone: "token",
      lines: csrf === "lax" ? ["same site", "only"] : ["added for", "any site"],
    },
    { title: "Login", lines: ["needs the", "cookie"] },
    {
      title: "Token",
      lines: csrf === "token" ? ["needs a", "secret"] : ["no check"],
      isOff: csrf !== "token",
      control: "csrf",
      next: csrf === "token" ? "none" : "token",
    },
    { title: "Shop", icon: "server" },
  ];
  const isPastJar = trace.at > JAR;
  const added = hasCookie ? COOKIE : { text: "no cookie", tone: "muted", dashed: true };
  const cargo = [
    [{ text: "Form: “Send my tickets to Mallory”" }],
    isPastJar ? [added] : [{ text: "hidden in the page" }],
  ];
  const request = { ...trace, tone: "accent", cargo, badge: isPastJar && hasCookie && "cookie" };
  const road = drawRoad(scene, view, stops, request, { zone: { until: 1.5, tone: "wire" } });
  const bottom = nameBrowser(scene, view, road, page);
  const owner = new Map(nodes.database.state.records).get(view.constants.delivery);
  const tone = owner === "Alice" ? "info" : "bad";
  const tickets = { icon: "ticket", text: `The tickets go to ${owner}`, tone };
  slideTag(scene, view, road.bottom + road.row / 2, 0, tickets);
  return drawOutcome(scene, view, bottom + road.row / 3, ...describeFormOutcome(view, exchange));
}

/** What Alice's browser has in flight for the shop's own page, as an exchange. */
function findRoutine(view) {
  const last = exchangeOf(view.state, "Alice", "routine");
  const sent = last || messagesIn(view, -1, view.t_us).some(({ src }) => src === "Alice");
  return (
    last ??
    (sent && {
      who: "Alice",
      at_us: 0,
      page: "shop",
      request: "GET /orders/1041",
      verdict: "waiting",
    })
  );
}

function describeResponse(allowed, isPreflight, body) {
  const header = { text: `Allow-Origin: ${hostOf(allowed || "(missing)")}`, tone: "token" };
  return [
    [isPreflight ? { text: "Answer to the preflight" } : { icon: "ticket", text: body }],
    [header],
  ];
}

/** The request leaves unchecked. It is the response that has to pass the browser's gate. */
function traceScript(view, exchange) {
  const { request, hop } = followExchange(view, exchange);
  const tone = exchange.page === "shop" ? "info" : "accent";
  const body = exchange.request.startsWith("GET") ? "Alice's order" : "“Saved”";
  const isPreflight = request?.fields.method === "OPTIONS" || exchange.preflight === "failed";
  if (exchange.verdict !== "waiting") {
    const blocked = !exchange.readable && (exchange.page === "shop" ? "bad" : "ok");
    const cargo = describeResponse(exchange.allowed, isPreflight, body);
    return { tone, from: 2, at: blocked ? 1 : 0, blocked, cargo };
  }
  if (hop?.type === "Response" && hop.dst === "Alice") {
    const allowed = hop.fields.headers["access-control-allow-origin"];
    return { tone, from: 2, at: 2 - hop.part, cargo: describeResponse(allowed, isPreflight, body) };
  }
  const line = { text: isPreflight ? "OPTIONS (preflight)" : exchange.request, mono: true };
  const origin = { text: `Origin: ${hostOf(view.constants.pages[exchange.page])}`, tone };
  const at = hop?.src === "Alice" ? 2 * hop.part : 2;
  return { tone, at, cargo: [[line], [origin]], badge: !isPreflight && "cookie" };
}

function describeScriptOutcome({ verdict, preflight, readable, page }) {
  if (verdict === "waiting") return ["The request is under way", VERDICTS.idle];
  if (preflight === "failed") return ["The browser sends no PUT", VERDICTS[verdict]];
  const result = readable ? `The ${PAGES[page].toLowerCase()} reads it` : "The browser hides it";
  return [result, VERDICTS[verdict]];
}

function drawScript(scene, view) {
  const exchange = askedExchange(view, ["Alice"]) ?? findRoutine(view);
  const page = exchange ? exchange.page : "shop";
  const stops = [
    describePage(page),
    { title: "CORS check", lines: ["Is this origin", "allowed?"], control: "cors" },
    {
      title: "Shop's API",
      icon: "server",
      lines: POLICIES[settingsOf(view.state.nodes.gateway).cors],
    },
  ];
  const road = drawRoad(scene, view, stops, exchange ? traceScript(view, exchange) : null, {
    zone: { until: 1.4, tone: "wire" },
  });
  const bottom = nameBrowser(scene, view, road, page);
  const outcome = exchange ? describeScriptOutcome(exchange) : ["No request yet", VERDICTS.idle];
  return drawOutcome(scene, view, bottom + 4, ...outcome);
}

export default definePicture(
  (scene, view) => (view.show.forms ? drawForm : drawScript)(scene, view),
  { code: readStatus },
);
