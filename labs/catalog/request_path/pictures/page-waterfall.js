// One page load in slow motion: the message that is under way, and a bar for each round trip.
import {
  around,
  CAPTION,
  circle,
  definePicture,
  eventsIn,
  messagesIn,
  NOTE,
  path,
  recentOperations,
  rect,
  server,
  side,
  text,
  wire,
} from "/static/player/drawing.js";
import { bill } from "./bill.js";

const CITIES = { na: "Washington", eu: "Frankfurt", ap: "Tokyo", sa: "São Paulo" };
const STEPS = {
  resolve: { label: "DNS lookup", tone: "muted" },
  connect: { label: "TCP handshake", tone: "accent" },
  "agree on keys": { label: "TLS handshake", tone: "accent" },
  page: { label: "HTML", tone: "info" },
  images: { label: "Images", tone: "highlight" },
};
const SPAN_US = 8_000_000; // no page load is longer
const AXIS_MS = 1600;
const [ROAD, TOP, ROW, ROWS] = [70, 112, 19, 9];

function draw(scene, view) {
  const { width } = view;
  const trips = listLatestTrips(view);
  route(scene, view, trips.at(-1)?.tone);

  const left = 112;
  const xOf = (ms) => left + (width - left - 22) * Math.min(1, ms / AXIS_MS);
  const floor = TOP + ROWS * ROW;
  const isSecret = view.hidden?.includes("time"); // the reader is about to predict it
  for (const ms of isSecret ? [0] : [0, 500, 1000, 1500]) {
    path(scene, `M${xOf(ms)} ${TOP}V${floor}`, { tone: "empty", faint: true });
    text(scene, xOf(ms), floor + 11, `${ms / 1000} s`, CAPTION);
  }
  text(scene, left - 20, floor + 11, "Elapsed time", { ...CAPTION, anchor: "end" });
  text(scene, 0, 15, "A bar for each round trip", NOTE);
  for (const [i, { label, tone, from_us, to_us }] of trips.slice(0, ROWS).entries()) {
    const y = TOP + (i + 0.5) * ROW;
    const [from, to] = [from_us, to_us].map((at_us) => xOf((at_us - trips[0].from_us) / 1000));
    text(scene, left - 8, y, label, { anchor: "end", size: "small" });
    rect(
      scene,
      { x: from, y: y - 6, width: Math.max(3, to - from), height: 12 },
      { tone, fill: "solid", radius: 2 },
    );
    if (isSecret) continue;
    const isLate = to > width - 70;
    const took = `${Math.round((to_us - from_us) / 1000)} ms`;
    text(scene, isLate ? from - 5 : to + 8, y, took, {
      ...CAPTION,
      anchor: isLate ? "end" : "start",
    });
  }
  return floor + 20;
}

/** The browser, the components that it talks to, and the message that is between them now. */
function route(scene, view, tone) {
  const { width, narrow, settings, state } = view;
  const size = narrow ? 88 : 104;
  const city = settings.visitor;
  const home = state.nodes[`balancer-${city}`].state.role === "balancer" ? city : "na";
  const xOf = (place) => (size + (narrow ? 22 : 50)) * place + size / 2 + 1;
  const far = width - size / 2 - 1;
  const hasCdn = state.nodes[`cdn-${city}`].state.role === "cdn";
  const boxes = {
    people: around({ x: xOf(0), y: ROAD }, size, 44),
    cdn: around({ x: xOf(1), y: ROAD }, size, 44),
    balancer: around({ x: home === city ? xOf(hasCdn ? 2 : 1) : far, y: ROAD }, size, 44),
    dns: around({ x: far, y: 15 }, size, 26),
  };
  const join = (a, b) => wire(scene, side(boxes[a], "right"), side(boxes[b], "left"));
  const ways = {
    "people dns": wire(scene, side(boxes.people, "top"), side(boxes.dns, "left"), {
      bend: "y",
      dashed: true,
    }),
    ...(hasCdn
      ? { "people cdn": join("people", "cdn"), "cdn balancer": join("cdn", "balancer") }
      : { "people balancer": join("people", "balancer") }),
  };
  server(scene, view, boxes.people, {
    title: "Browser",
    icon: "page",
    tone: "plain",
    lines: [CITIES[city]],
  });
  server(scene, view, boxes.dns, { title: "DNS", tone: "muted" });
  server(scene, view, boxes.balancer, { title: "Servers", icon: "server", lines: [CITIES[home]] });
  if (hasCdn) server(scene, view, boxes.cdn, { title: "CDN", tone: "ok", lines: [CITIES[city]] });
  if (home !== city) {
    const start = side(boxes[hasCdn ? "cdn" : "people"], "right").x;
    text(scene, (start + boxes.balancer.x) / 2, ROAD + 17, "ocean", CAPTION);
  }
  for (const { src, dst, type, fields, t_us, arrives_us } of state.flight) {
    const [from, to] = [src, dst].map((id) => id.split("-")[0]);
    const part = (view.t_us - t_us) / (arrives_us - t_us);
    const point = ways[`${from} ${to}`]?.(part) ?? ways[`${to} ${from}`]?.(1 - part);
    if (point && fields.trace && ["Request", "Reply"].includes(type))
      circle(scene, point, 7, { tone, fill: "solid", layer: "marks" });
  }
}

/** The round trips of the page load that began with this event, as far as they have got. */
function roundTrips(view, { operation, process, t_us: begun_us }) {
  const { t_us } = view;
  const messages = messagesIn(view, begun_us - 1, t_us);
  const trips = [];
  let call; // a reply to an earlier one belongs to a load that was abandoned
  for (const { src, dst, fields, t_us: sent_us, arrives_us } of messages) {
    if (fields.trace !== operation) continue;
    if (dst === process && fields.id === call) trips.at(-1).to_us = Math.min(t_us, arrives_us);
    if (src !== process) continue;
    if (fields.kind === "resolve") trips.length = 0; // the page is reloaded, because the site has moved
    const { what, part, tone } = trips.at(-1) ?? {};
    const step = STEPS[fields.kind]
      ? { ...STEPS[fields.kind], what: STEPS[fields.kind].label, part: 1 }
      : { tone, what, part: part + 1, label: `${what}, part ${part + 1}` };
    call = fields.id;
    trips.push({ ...step, from_us: sent_us, to_us: t_us });
  }
  return trips;
}

function ofLastPage(measure) {
  return (moment) => {
    const last = recentOperations(moment, SPAN_US).at(-1);
    return last ? measure(last, moment) : null;
  };
}

function listLatestTrips(view) {
  const operations = eventsIn(view.store, "operation", view.t_us - SPAN_US, view.t_us);
  const latest = operations.findLast(({ type }) => type === "invoke");
  return latest ? roundTrips(view, latest) : [];
}

function describe(view) {
  const city = view.settings.visitor;
  const isNear = (role) => view.state.nodes[`${role}-${city}`].state.role === role;
  const servers = isNear("balancer") ? "in the same city" : `across the ocean, in ${CITIES.na}`;
  const cdn = isNear("cdn") ? " It reaches them through a CDN in its own city." : "";
  const rows = listLatestTrips(view).map(({ label, from_us, to_us }) => [
    label,
    `${Math.round((to_us - from_us) / 1000)} ms${to_us === view.t_us ? " so far" : ""}`,
  ]);
  return {
    summary: `The browser is in ${CITIES[city]}, and the servers are ${servers}.${cdn}`,
    parts: [{ title: "Round trips, one after another", columns: ["Purpose", "Time"], rows }],
  };
}

export default definePicture(
  draw,
  {
    bill,
    time: ofLastPage(
      ({ t_us, invoke }, moment) => (t_us - roundTrips(moment, invoke)[0]?.from_us) / 1000 || null,
    ),
    trips: ofLastPage(({ invoke }, moment) => roundTrips(moment, invoke).length),
  },
  describe,
);
