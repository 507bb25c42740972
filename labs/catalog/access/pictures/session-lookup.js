// Who holds which cookie, where the gateway looks it up, and what became of the thief's requests.
// With `show.alone` there is no thief, and the timeline has Alice's requests.
import {
  CAPTION,
  circle,
  clamp,
  cross,
  definePicture,
  eventsIn,
  legend,
  link,
  NOTE,
  path,
  SMALL,
  server,
  settingsOf,
  side,
  text,
} from "/static/player/drawing.js";
import { aliceLine, byCaller } from "./exchange.js";

const [PAST_US, FUTURE_US] = [18_000_000, 7_000_000];
const AXIS = 172;

function loginOf(node) {
  return node.state.logins.find(({ user }) => user === "Alice");
}

function sessionsOf(node) {
  const hers = node.state.sessions.findLast(({ user }) => user === "Alice");
  return hers ? `ID ${hers.id}: Alice` : "no session";
}

function cookie(login, isToken) {
  return isToken ? `JWT until ${login.expires_s} s` : `cookie ID ${login.session}`;
}

function thief(scene, view, area, gateway, isToken) {
  const node = view.state.nodes.Mallory;
  const stolen = loginOf(node);
  const accepted = node.state.attempts.at(-1)?.accepted;
  const fate = accepted
    ? { text: "⚠ acts as Alice", tone: "bad" }
    : { text: "locked out", tone: "ok" };
  const lines = stolen
    ? [cookie(stolen, isToken), accepted === undefined ? "tries it" : fate]
    : ["has no cookie", "of Alice's yet"];
  link(scene, view, ["Mallory", side(area, "right")], ["gateway", gateway], {
    look: byCaller(view),
  });
  server(scene, view, area, { node, title: "Mallory", tone: "accent", lines });
}

/** What the timeline shows: requests, each with `at_us` and `accepted`, and labelled moments. */
function theftOf({ state }, isToken) {
  const { Mallory, identity } = state.nodes;
  return {
    whose: "Mallory's requests:",
    colour: "accent",
    requests: Mallory.state.attempts,
    moments: [
      [identity.state.revoked_us, "revoked", AXIS - 35, "info"],
      [isToken && loginOf(Mallory)?.expires_s * 1e6, "JWT expires", AXIS - 20, "warn"],
    ],
  };
}

function visitsOf({ store, t_us }) {
  const recent = (kind) => eventsIn(store, kind, t_us - PAST_US, t_us);
  const restart = recent("fault").findLast(({ name }) => name === "reboot");
  return {
    whose: "Alice's requests:",
    colour: "info",
    requests: recent("note")
      .filter(({ node, name }) => node === "Alice" && ["served", "refused"].includes(name))
      .map((note) => ({ at_us: note.t_us, accepted: note.name === "served" })),
    moments: [[restart?.t_us, "restart", AXIS - 35, "info"]],
  };
}

function draw(scene, view) {
  const { state, narrow, show } = view;
  const settings = settingsOf(state.nodes.gateway);
  const { Alice, gateway, identity } = state.nodes;
  const span = Math.min(view.width - 4, 560);
  const left = (view.width - span) / 2;
  const width = narrow ? 110 : 130;
  const box = (place, y, height) => ({ x: left + (place * (span - width)) / 2, y, width, height });
  const [alice, mallory, middle, store] = [
    box(0, show.alone ? 34 : 2, 58),
    box(0, 66, 58),
    box(1, 32, 62),
    box(2, 32, 62),
  ];
  const look = byCaller(view);
  const isToken = settings.sessions === "jwt";
  link(scene, view, ["Alice", side(alice, "right")], ["gateway", side(middle, "left")], { look });
  link(scene, view, ["gateway", side(middle, "right")], ["identity", side(store, "left")], {
    look,
    dashed: settings.sessions !== "store",
  });
  server(scene, view, alice, {
    node: Alice,
    title: "Alice",
    lines: [cookie(loginOf(Alice), isToken), aliceLine(state)],
  });
  if (!show.alone) thief(scene, view, mallory, side(middle, "left"), isToken);
  const lines = {
    memory: ["in its memory:", sessionsOf(gateway)],
    store: ["asks the store", "every time"],
    jwt: ["verifies the JWT", "asks nobody"],
  }[settings.sessions];
  server(scene, view, middle, { node: gateway, title: "Gateway", tone: "plain", lines });
  server(scene, view, store, {
    node: identity,
    title: narrow ? "Store" : "Session store",
    tone: settings.sessions === "store" ? "highlight" : "muted",
    lines: {
      memory: ["not asked"],
      store: [sessionsOf(identity)],
      jwt: ["asked only to", "renew a JWT"],
    }[settings.sessions],
  });
  timeline(scene, view, left, span, show.alone ? visitsOf(view) : theftOf(view, isToken));
  text(scene, left, AXIS + 64, "JWT: a signed JSON Web Token, here kept in the cookie", NOTE);
  return AXIS + 75;
}

function timeline(scene, { t_us }, left, span, { whose, colour, requests, moments }) {
  const from_us = Math.max(0, t_us - PAST_US);
  const xOf = (at_us) => left + 8 + ((span - 16) * (at_us - from_us)) / (PAST_US + FUTURE_US);
  const isShown = (at_us) => at_us >= from_us && at_us <= from_us + PAST_US + FUTURE_US;
  path(scene, `M${left} ${AXIS}h${span}`, { tone: "wire" });
  for (let s = Math.ceil(from_us / 5e6) * 5; isShown(s * 1e6); s += 5)
    text(scene, clamp(xOf(s * 1e6), left + 16, left + span - 16), AXIS + 20, `${s} s`, CAPTION);
  for (const [at_us, words, y, tone] of moments) {
    if (!at_us || !isShown(at_us)) continue;
    path(scene, `M${xOf(at_us)} ${y + 8}V${AXIS + 8}`, { tone, thick: true });
    text(scene, clamp(xOf(at_us), left + 38, left + span - 38), y, words, {
      ...SMALL,
      strong: true,
      tone,
    });
  }
  for (const { at_us, accepted } of requests.filter((request) => isShown(request.at_us))) {
    const point = { x: xOf(at_us), y: AXIS };
    if (accepted) circle(scene, point, 5, { tone: colour, fill: "solid" });
    else cross(scene, point, { r: 4, tone: "warn" });
  }
  const y = AXIS + 45;
  text(scene, left, y, whose, NOTE);
  legend(scene, left + 126, y, [
    { text: "accepted", tone: colour },
    { text: "refused", tone: "warn", cross: true },
  ]);
}

export default definePicture(draw);
