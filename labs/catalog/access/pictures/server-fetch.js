// The order service fetches the URL that Mallory gave it, from an image host or from next door.
import {
  around,
  between,
  chooseFont,
  definePicture,
  drawOutcome,
  drawRequest,
  drawRoad,
  drawStop,
  path,
  rect,
  settingsOf,
  slideTag,
  text,
} from "/static/player/drawing.js";
import {
  askedExchange,
  describeOutcome,
  followExchange,
  positionOf,
  readStatus,
} from "./exchange.js";
import { CALLERS, describeGate } from "./shop-route.js";

const [CHECK, SERVICE, INVOICES] = [1, 2, 3];
const INWARDS = { Mallory: 0, gateway: 0.5, orders: CHECK };
const OUTWARDS = { orders: 0, proxy: 0.5, websites: 1 }; // on the second road, to the image host
const REFUSED_REDIRECT = "redirects are not followed";

const shorten = (url) => url.replace(/^https?:\/\//, "");
const describeUrl = (words, url) => [
  [{ text: words }],
  [{ text: shorten(url), mono: true, tone: "accent" }],
];

/**
 * `at` is a position on the main road, and `out` one on the road to the image host. `wasOut` says
 * that the request has come back from there with a redirect.
 */
function traceFetch(view, exchange) {
  if (!exchange) return { at: 0, cargo: [[{ text: "“My profile picture is at this URL”" }]] };
  const url = exchange.request.split(" url=")[1];
  const target = url.split("?to=")[1];
  const asked = describeUrl("“Fetch my profile picture”", url);
  const inside = describeUrl(
    `The name resolves to ${view.constants.internal_address}`,
    target ?? url,
  );
  const redirect = describeUrl("The image host redirects to", target ?? url);
  const { hop } = followExchange(view, exchange);
  const response = hop ? hop.type === "Response" && hop.fields : exchange;
  if (response?.text === REFUSED_REDIRECT) return { out: 0.5, blocked: "ok", cargo: redirect };
  if (response?.by === "invoices") {
    const returned = hop
      ? 1 - positionOf(hop, { ...INWARDS, orders: SERVICE, invoices: INVOICES }) / INVOICES
      : 1;
    return { at: INVOICES, cargo: inside, returned, token: response.text, wasOut: Boolean(target) };
  }
  if (response?.status >= 400) return { at: CHECK, blocked: "ok", cargo: asked };
  if (!hop) return { at: 0, cargo: asked };
  if (hop.dst === "invoices")
    return {
      at: positionOf(hop, { orders: target ? SERVICE : CHECK, invoices: INVOICES }),
      cargo: inside,
      wasOut: Boolean(target),
    };
  if (response) return { out: Math.max(0.5, positionOf(hop, OUTWARDS) || 0), cargo: redirect };
  return hop.dst in INWARDS
    ? { at: positionOf(hop, INWARDS), cargo: asked }
    : { out: positionOf(hop, OUTWARDS), cargo: asked };
}

/** Frames the host at this point as a button that gives the shop one of Mallory's URLs. */
function offerUrl(scene, view, point, url, label) {
  const size = view.narrow ? 46 : 68;
  const area = around(point, size, size);
  rect(scene, area, { tone: "info", layer: "back", radius: 8 });
  const onclick = () => view.send("set_picture", { url });
  scene.target(`url ${url}`, area, { label, action: "set_picture", onclick });
}

/** A second road leaves the first behind the service, and leads back out to the image host. */
function drawWayOut(scene, view, road, { out, wasOut, ...request }, isFollowing) {
  const fork = road.pointAt(2.5);
  const y = road.bottom + (view.narrow ? 34 : 54);
  const [corner, gate, host] = [fork.x, road.pointAt(CHECK).x, road.pointAt(0).x].map((x) => ({
    x,
    y,
  }));
  path(scene, [fork, corner, host], { tone: wasOut ? "accent" : "empty", thick: true });
  drawStop(scene, view, host, {
    title: view.narrow ? "Image host" : view.constants.image_host,
    icon: "server",
  });
  offerUrl(scene, view, host, "redirect", "Use a URL of the image host");
  const title = isFollowing ? "Redirects pass" : "No redirects";
  drawStop(scene, view, gate, {
    title,
    isOff: isFollowing,
    control: "redirects",
    blocked: out !== undefined && request.blocked,
  });
  const bottom = y + (view.narrow ? 50 : 70);
  if (out === undefined) return bottom;
  const before = between(gate, host, view.narrow ? 0.48 : 0.3);
  const point =
    out < 0.5 ? between(corner, before, 2 * out) : between(before, host, (out - 0.5) * 0.8);
  path(scene, [road.pointAt(0), fork, corner, point], { tone: "accent", thick: true });
  drawRequest(scene, view, point, request);
  return bottom;
}

function draw(scene, view) {
  const { url_check, redirects } = settingsOf(view.state.nodes.gateway);
  const { image_host, internal_address } = view.constants;
  const asked = askedExchange(view, ["Mallory"]);
  const exchange = asked?.request.includes(" url=") ? asked : undefined;
  const { token, returned, ...trace } = traceFetch(view, exchange);
  const request = { tone: "accent", ...trace };
  const check = { blocklist: ["not *.internal"], allowlist: [image_host] }[url_check];
  const isOut = trace.out !== undefined;
  const stops = [
    CALLERS.Mallory,
    { ...describeGate("URL check", check, "url_check"), ...(isOut && { opening: 1 }) },
    { title: "Shop", icon: "server" },
    { title: "Invoices", icon: "server", tone: token ? "bad" : "plain", lines: [internal_address] },
  ];
  const road = drawRoad(scene, view, stops, isOut ? null : request, { lines: 1 });
  offerUrl(scene, view, road.pointAt(INVOICES), "internal", "Use the invoice service's URL");
  offerUrl(scene, view, road.pointAt(0), "alias", "Use a URL in Mallory's domain");
  const bottom = drawWayOut(scene, view, road, request, redirects === "on");
  const x = road.pointAt(1.62).x;
  const zone = { x, y: road.top - 3, width: view.width - x, height: bottom - road.top + 3 };
  rect(scene, zone, { tone: "wire", fill: "none", dashed: true, layer: "back", radius: 8 });
  text(scene, view.width - 8, bottom - 11, "Internal network", {
    ...chooseFont(view),
    anchor: "end",
    tone: "muted",
  });
  const secret = {
    icon: "key",
    text: "the invoice service's token",
    tone: token ? "bad" : "plain",
  };
  slideTag(scene, view, bottom + road.row / 2 + 3, returned ?? 0, secret);
  const [result, verdict] = describeOutcome(exchange, "No URL has been given yet");
  const said = exchange?.verdict === "breached" ? "The token is her “picture”" : result;
  return drawOutcome(
    scene,
    view,
    bottom + road.row + 2,
    said.replace(/^400: host is/, "The host is"),
    verdict,
  );
}

export default definePicture(draw, { code: readStatus });
