// A request with Alice's cookie at the gateway's gate, above a timeline of what became of the thief's
// requests. With `show.alone` there is no thief, and the picture follows Alice's own requests.
import {
  CAPTION,
  circle,
  clamp,
  cross,
  definePicture,
  drawOutcome,
  drawRoad,
  drawTag,
  eventsIn,
  inFlight,
  legend,
  messagesIn,
  NOTE,
  path,
  SMALL,
  settingsOf,
  text,
} from "/static/player/drawing.js";
import { positionOf } from "./exchange.js";
import { CALLERS } from "./shop-route.js";

const [PAST_US, FUTURE_US] = [18_000_000, 7_000_000];
const [GATE, ACCOUNT] = [1, 2];
const PLACES = {
  Alice: 0,
  Mallory: 0,
  gateway: GATE,
  identity: GATE,
  orders: ACCOUNT,
  database: ACCOUNT,
};
const CHECKS = {
  memory: "looks in its memory",
  store: "asks the store",
  jwt: "only verifies the JWT",
};

function loginOf(node) {
  return node.state.logins.find(({ user }) => user === "Alice");
}

/** The caller's newest request with Alice's cookie. */
function traceRequest(view, who, isToken) {
  const node = view.state.nodes[who];
  const login = loginOf(node);
  const { tone } = CALLERS[who];
  if (!login) return { at: 0, tone, cargo: [[{ text: "Mallory does not have Alice's cookie" }]] };
  // Only a thief cares about the expiry, because Alice's browser renews her token in time.
  const token = view.show.alone ? "JWT: Alice, signed" : `JWT: Alice, until ${login.expires_s} s`;
  const words = isToken ? token : `session ID ${login.session}`;
  const request = {
    tone,
    badge: "cookie",
    cargo: [[{ icon: "cookie", text: words, tone: "token" }]],
  };
  const sent = messagesIn(view, view.t_us - PAST_US, view.t_us).findLast(
    ({ src, fields }) => src === who && fields.method === "GET",
  );
  const hop = inFlight(view).find(({ fields }) => fields.id === sent?.fields.id);
  const { status } = (hop ? hop.fields : node.state.routine) ?? {};
  if (status >= 400) return { ...request, at: GATE, blocked: who === "Mallory" ? "ok" : "bad" };
  return { ...request, at: status ? ACCOUNT : hop ? positionOf(hop, PLACES) : 0 };
}

/** What the gateway's memory or the store knows. */
function describeSessions({ nodes }, sessions) {
  if (sessions === "jwt")
    return { text: "Nobody looks the session up", tone: "muted", dashed: true };
  const [name, node] = sessions === "store" ? ["Store", nodes.identity] : ["Memory", nodes.gateway];
  const hers = node.state.sessions.findLast(({ user }) => user === "Alice");
  return {
    icon: "database",
    text: `${name}: ${hers ? `ID ${hers.id} is Alice` : "no session"}`,
    tone: "info",
  };
}

/** What the timeline shows: requests, each with `at_us` and `accepted`, and labelled moments. */
function theftOf({ state }, isToken) {
  const { Mallory, identity } = state.nodes;
  return {
    whose: "Mallory's requests:",
    colour: "accent",
    failure: "failed",
    requests: Mallory.state.attempts,
    moments: [
      [identity.state.revoked_us, "revoked", 35, "info"],
      [isToken && loginOf(Mallory)?.expires_s * 1e6, "JWT expires", 20, "warn"],
    ],
  };
}

/** Leaves out a request that the restart itself cut off, which says nothing about her session. */
function visitsOf({ store, t_us }) {
  const recent = (kind) => eventsIn(store, kind, t_us - PAST_US, t_us);
  const restart_us = recent("fault").findLast(({ name }) => name === "reboot")?.t_us;
  return {
    whose: "Alice's requests:",
    colour: "info",
    failure: "logged out",
    requests: recent("note")
      .filter(({ node, name }) => node === "Alice" && ["served", "logged_out"].includes(name))
      .map((note) => ({ at_us: note.t_us, accepted: note.name === "served" })),
    moments: [[restart_us, "restart", 35, "info"]],
    restart_us,
  };
}

function describeLogin({ requests }) {
  return requests.at(-1)?.accepted === false
    ? { text: "logged out", tone: "bad" }
    : { text: "logged in", tone: "ok" };
}

/** The first response after a restart may have left the gateway before it. */
function judgeRestart({ requests, restart_us }) {
  if (restart_us === undefined) return ["Alice is shopping", { words: "", tone: "muted" }];
  const since = requests.filter(({ at_us }) => at_us > restart_us);
  if (since.some(({ accepted }) => !accepted))
    return ["Alice had to log in again", { words: "✗ session lost", tone: "bad" }];
  return since.length > 1
    ? ["Alice stayed logged in", { words: "✓ session kept", tone: "ok" }]
    : ["The gateway has restarted", { words: "", tone: "muted" }];
}

function draw(scene, view) {
  const { state, show } = view;
  const { sessions } = settingsOf(state.nodes.gateway);
  const isToken = sessions === "jwt";
  const who = show.alone ? "Alice" : "Mallory";
  const history = show.alone ? visitsOf(view) : theftOf(view, isToken);
  const stops = [
    { ...CALLERS[who], lines: show.alone ? [describeLogin(history)] : [] },
    { title: "Gateway", lines: [CHECKS[sessions]], control: show.alone ? undefined : "sessions" },
    { title: "Alice's", icon: "ticket", lines: ["account"] },
  ];
  const road = drawRoad(scene, view, stops, traceRequest(view, who, isToken), {
    rows: 1,
    lines: 1,
  });
  drawTag(
    scene,
    view,
    { x: view.width / 2, y: road.bottom + road.row / 2 },
    describeSessions(state, sessions),
  );
  const axis = road.bottom + road.row + 46;
  drawTimeline(scene, view, axis, history);
  return show.alone ? drawOutcome(scene, view, axis + 56, ...judgeRestart(history)) : axis + 54;
}

function drawTimeline(scene, { t_us, width: span }, axis, history) {
  const { whose, colour, failure, requests, moments } = history;
  const from_us = Math.max(0, t_us - PAST_US);
  const xOf = (at_us) => 8 + ((span - 16) * (at_us - from_us)) / (PAST_US + FUTURE_US);
  const isShown = (at_us) => at_us >= from_us && at_us <= from_us + PAST_US + FUTURE_US;
  path(scene, `M0 ${axis}h${span}`, { tone: "wire" });
  for (let s = Math.ceil(from_us / 5e6) * 5; isShown(s * 1e6); s += 5)
    text(scene, clamp(xOf(s * 1e6), 16, span - 16), axis + 20, `${s} s`, CAPTION);
  for (const [at_us, words, rise, tone] of moments) {
    const y = axis - rise;
    if (!at_us || !isShown(at_us)) continue;
    path(scene, `M${xOf(at_us)} ${y + 8}V${axis + 8}`, { tone, thick: true });
    text(scene, clamp(xOf(at_us), 38, span - 38), y, words, {
      ...SMALL,
      strong: true,
      tone,
    });
  }
  for (const { at_us, accepted } of requests.filter((request) => isShown(request.at_us))) {
    const point = { x: xOf(at_us), y: axis };
    if (accepted) circle(scene, point, 5, { tone: colour, fill: "solid" });
    else cross(scene, point, { r: 4, tone: "warn" });
  }
  const y = axis + 45;
  text(scene, 0, y, whose, NOTE);
  legend(scene, 126, y, [
    { text: "accepted", tone: colour },
    { text: failure, tone: "warn", cross: true },
  ]);
}

export default definePicture(draw);
