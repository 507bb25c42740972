// Four regions with their code and their data, and below each the last page of its users. The reader
// places edge functions and read replicas, and the voters too if the database has any.
import {
  CAPTION,
  centre,
  definePicture,
  legend,
  NOTE,
  rect,
  SMALL,
  side,
  text,
} from "/static/player/drawing.js";
import { map, route } from "./map.js";
import { placing } from "./placing.js";
import { clusterOf, describeVoters, regionOf, voters, ZONES_HEIGHT } from "./voters.js";

const CODE = { kind: "edge", fixed: "origin", word: "function", name: "edge function", tone: 1 };
const DATA = { kind: "replica", fixed: "database", word: "replica", name: "read replica", tone: 2 };
const KINDS = [CODE, DATA];
const ROW = 28;
const MARKS = { Request: { tone: "plain", fill: "soft", r: 4 }, Query: { tone: 2, r: 4 } };
const BOX = { fill: "soft", square: true };
const VOTERS = [
  { text: "voter: has the data, a write needs 3", tone: "info" },
  { text: "leader", tone: "leader", fill: "soft", crown: true },
];
const PURPOSES = [
  [
    { text: "code: origin or edge function", tone: CODE.tone, ...BOX },
    { text: "page request", ...MARKS.Request },
  ],
  [
    { text: "data: a replica serves only reads", tone: DATA.tone, ...BOX },
    { text: "query", ...MARKS.Query },
  ],
];

const usersOf = ({ nodes }) => Object.values(nodes).filter(({ id }) => id.startsWith("user-"));

function copiesOutside({ state, show }) {
  return Object.values(state.nodes).filter(
    ({ id, state }) => state.stores && show.eu && !show.eu.includes(regionOf(id)),
  );
}

function draw(scene, view) {
  const hasVoters = clusterOf(view.state).machines.length > 0;
  const top = hasVoters ? 40 + ZONES_HEIGHT : 40; // of the rows for code and data
  const servers = Object.values(view.state.nodes).filter(({ kind }) => kind === "server");
  const isLost = (region) =>
    servers.every(({ id, status }) => regionOf(id) !== region || status === "down");
  const height = view.show.map_height ?? (hasVoters ? 52 : 90);
  const places = map(scene, view, height, top + 2 * ROW + 3, isLost);
  const all = Object.values(places);
  for (const place of all) card(scene, view, place, isLost(place.region));
  routes(scene, view, places);
  const [first, last] = [all[0].card, all.at(-1).card];
  const below = first.y + first.height + 4;
  for (const user of usersOf(view.state)) users(scene, view, user, places, below);
  const tray = { x: first.x, y: below + 39, width: last.x + last.width - first.x, height: 30 };
  rect(scene, tray, { tone: "wire", fill: "tint", radius: 10, layer: "back" });
  text(scene, tray.x + 8, tray.y + 15, "To place", NOTE);
  const things = [
    ...(hasVoters ? voters(scene, view, places, 38, { drawsZones: false }) : []),
    ...KINDS.flatMap((kind, row) => placed(scene, view, kind, all, top + row * ROW, tray)),
  ];
  const words = hasVoters
    ? "Pick a voter, function or replica, then a region"
    : "Pick a function or a replica, then a region";
  placing(scene, view, things, { y: tray.y + 43, words });
  const rows = hasVoters ? [VOTERS, ...PURPOSES] : PURPOSES;
  for (const [i, row] of rows.entries()) legend(scene, tray.x + 4, tray.y + 64 + 17 * i, row);
  return tray.y + 56 + 17 * rows.length;
}

function card(scene, view, { card: area, title, region, round_trip_ms }, isLost) {
  const { eu } = view.show;
  const violates = copiesOutside(view).some(({ id }) => regionOf(id) === region);
  const { x } = side(area, "top");
  const look = { tone: isLost || violates ? "bad" : "wire", fill: violates ? "soft" : "tint" };
  rect(scene, area, { ...look, radius: 10, layer: "back" });
  text(scene, x, area.y + 12, title, { ...SMALL, strong: true });
  const away = view.state.nodes[`origin-${region}`] ? "" : `${round_trip_ms} ms away`;
  const law = eu?.includes(region) ? "in the EU" : "not in EU";
  if (violates) text(scene, x, area.y + 28, `✗ ${law}`, { ...SMALL, tone: "bad", strong: true });
  else text(scene, x, area.y + 28, eu ? law : away, CAPTION);
}

/** From each city to the code that it uses, and from there to the data. */
function routes(scene, view, places) {
  const ways = new Map();
  for (const { id, state } of usersOf(view.state)) {
    const source = view.state.nodes[state.server]?.state.source;
    if (state.server) ways.set(id, state.server);
    if (source) ways.set(state.server, source);
  }
  for (const [src, dst] of ways) {
    const [from, to] = [src, dst].map((id) => places[regionOf(id)]);
    if (from !== to) route(scene, view, [from, [src]], [to, [dst]], (kind) => MARKS[kind]);
  }
}

function users(scene, view, { id, state }, places, y) {
  const ms = Math.round(state.page_us / 1000);
  const isStuck = state.timed_out || view.state.nodes[state.server]?.status === "down";
  const isSlow = isStuck || ms > view.show.limit_ms;
  const tone = isSlow ? "bad" : ms ? "ok" : "muted";
  const area = { ...places[regionOf(id)].card, y, height: 35 };
  const { x } = centre(area);
  const took = isStuck ? "no reply" : `${ms} ms`;
  rect(scene, area, { tone, radius: 10 });
  text(scene, x, y + 10, "Users wait", SMALL);
  text(scene, x, y + 25, ms ? `${isSlow ? "✗" : "✓"} ${took}` : "–", {
    ...SMALL,
    tone,
    strong: true,
  });
}

/** Draws all code or all data, in the cards and in the tray. Returns what the reader can move. */
function placed(scene, view, { kind, fixed, word, name, tone }, places, top, tray) {
  const { nodes } = view.state;
  const areaIn = ({ card }) => ({
    x: card.x + 4,
    y: card.y + top,
    width: card.width - 8,
    height: 25,
  });
  const machineIn = ({ region }) => nodes[`${kind}-${region}`];
  const free = places.filter(
    (one) => machineIn(one)?.status === "up" && !machineIn(one).state.slot,
  );
  const things = [];
  for (const place of places) {
    const [node, area] = [machineIn(place), areaIn(place)];
    const original = nodes[`${fixed}-${place.region}`];
    if (original) chip(scene, area, fixed, { tone }, original);
    if (!node?.state.slot) continue;
    chip(scene, area, word, { tone, thick: true }, node);
    const move = (words, to, region, pin) => ({
      name: words,
      area: to,
      pin,
      action: "move",
      args: { node: node.id, region },
    });
    things[node.state.slot - 1] = {
      key: `${kind} ${node.state.slot}`,
      name: `The ${name} in ${place.title}`,
      area,
      places: [
        ...free.map(({ title, card, region, pin }) => move(`Move to ${title}`, card, region, pin)),
        move("Remove it", tray, "nowhere"),
      ],
    };
  }
  const left = [...Array(view.show.budget).keys()].filter((i) => !things[i]);
  if (left.length) {
    const area = {
      x: tray.x + (kind === "edge" ? 62 : 196),
      y: tray.y + 2,
      width: 128,
      height: 26,
    };
    const words = `${left.length} ${name}${left.length > 1 ? "s" : ""}`;
    chip(scene, area, words, { tone, thick: true });
    things[left[0]] = {
      key: `${kind} ${left[0] + 1}`,
      name: `${words} to place`,
      area,
      places: free.map(({ title, card, region, pin }) => ({
        name: `Place in ${title}`,
        area: card,
        pin,
        action: "deploy",
        args: { kind, region },
      })),
    };
  }
  return things.filter(Boolean);
}

function chip(scene, area, words, style, node) {
  const struck = node?.status === "down";
  const { x, y } = centre(area);
  rect(scene, area, struck ? { tone: "muted", dashed: true } : style);
  text(scene, x, y, words, { ...SMALL, strong: true, struck });
}

function describe(view) {
  const { nodes } = view.state;
  const findTitle = (id) => view.show.places.find(({ region }) => region === regionOf(id)).title;
  const sentences = usersOf(view.state)
    .filter(({ state }) => state.server)
    .map(({ id, state }) => {
      const source = nodes[state.server].state.source;
      const isStuck = state.timed_out || nodes[state.server].status === "down";
      const wait = isStuck ? "in vain" : `${Math.round(state.page_us / 1000)} ms`;
      const data = source ? ` and data in ${findTitle(source)}` : "";
      return `Users in ${findTitle(id)} wait ${wait} for code in ${findTitle(state.server)}${data}.`;
    });
  if (clusterOf(view.state).machines.length) sentences.push(describeVoters(view).summary);
  return { summary: sentences.join(" ") };
}

export default definePicture(
  draw,
  {
    slowest_ms: ({ state }) => {
      const pages_us = usersOf(state).map((user) => user.state.page_us);
      return pages_us.every(Boolean) ? Math.round(Math.max(...pages_us) / 1000) : null;
    },
    outside: (moment) => copiesOutside(moment).length,
  },
  describe,
);
