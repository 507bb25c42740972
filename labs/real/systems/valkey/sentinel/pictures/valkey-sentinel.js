// A client's latest orders, and in the same columns the orders that each Valkey server has.
import {
  around,
  between,
  cells,
  cross,
  definePicture,
  drawCrown,
  legend,
  path,
  rect,
  serversOf,
  text,
  traffic,
} from "/static/player/drawing.js";

const [LEFT, RIGHT] = [44, 18]; // the margins hold the links
const [CLIENT_HEIGHT, HEIGHT, GAP] = [52, 72, 8];
const OUTCOMES = {
  acknowledged: { tone: "ok" },
  unconfirmed: { tone: "warn", dashed: true },
  failed: { tone: "warn", dashed: true },
  lost: { tone: "bad", fill: "solid" },
};
const WRITE = { tone: "ok", r: 5, leg: 0 };
const SENTINEL = { tone: "accent", r: 5, leg: 0 };
const MARKS = {
  Request: WRITE,
  Write: WRITE,
  "IS-MASTER-DOWN": SENTINEL,
  Vote: SENTINEL,
  REPLICAOF: SENTINEL,
};
const look = (kind) => MARKS[kind];

function draw(scene, view) {
  const servers = serversOf(view.state);
  const { client } = view.state.nodes;
  const width = view.width - LEFT - RIGHT;
  const top = { x: LEFT, y: 2, width, height: CLIENT_HEIGHT };
  const areas = servers.map((_, i) => ({
    ...top,
    y: CLIENT_HEIGHT + 2 * GAP + i * (HEIGHT + GAP),
    height: HEIGHT,
  }));
  const columns = Math.min(view.constants.orders_shown - 1, Math.floor((width - 12) / 27));
  const orders = probedOrders(client.state.orders, servers);
  const first = Math.max(1, (orders.at(-1)?.number ?? 0) - columns + 1);
  const numbers = Array.from({ length: columns }, (_, i) => first + i);
  const outcomes = new Map(orders.map(({ number, outcome }) => [number, outcome]));
  const row = (area, has) =>
    cells(
      scene,
      { x: area.x + 6, y: area.y + 26, width: width - 12, height: 20 },
      numbers.map((n) => (outcomes.has(n) && has(n) ? cell(n, outcomes.get(n)) : null)),
    );

  rect(scene, top, { radius: 8, tone: "plain" });
  heading(scene, top, "Client", client.state.target && `writes orders to ${client.state.target}`);
  row(top, () => true);
  for (const [i, server] of servers.entries()) {
    drawServer(scene, view, server, areas[i]);
    row(areas[i], (n) => server.status !== "down" && server.state.orders.includes(n));
    for (let j = 0; j < i; j++)
      drawLink(scene, view, [servers[j].id, areas[j]], [server.id, areas[i]], i - j);
    if (server.id !== client.state.target) continue;
    const way = arc(scene, top, areas[i], LEFT + width, RIGHT - 6, { tone: "ok", thick: true });
    traffic(scene, view, way, client.id, server.id, look);
  }
  const x = Math.max(2, view.width / 2 - 145);
  legend(scene, x, 314, [
    { text: "acknowledged", square: true, fill: "soft", ...OUTCOMES.acknowledged },
    { text: "not acknowledged", square: true, fill: "soft", ...OUTCOMES.failed },
    { text: "lost", square: true, ...OUTCOMES.lost },
  ]);
  legend(scene, x, 332, [
    { text: "write", ...WRITE },
    { text: "Sentinel's vote or command", ...SENTINEL },
  ]);
  return 342;
}

/** The servers are probed less often than the client, so its newest order would look lost. */
function probedOrders(orders, servers) {
  const newest = orders.at(-1);
  if (newest?.outcome !== "acknowledged") return orders;
  const isHeld = servers.some(({ state }) => state.orders.includes(newest.number));
  return isHeld ? orders : orders.slice(0, -1);
}

function cell(number, outcome) {
  return { text: number, ...OUTCOMES[outcome] };
}

function heading(scene, { x, y, width }, name, words, style = {}) {
  text(scene, x + 8, y + 14, name, { anchor: "start", strong: true });
  text(scene, x + width - 8, y + 14, words, { anchor: "end", size: "small", ...style });
}

function drawServer(scene, view, { id, status, state }, area) {
  const stopped = { down: "killed", paused: "paused" }[status];
  const tone = stopped ? "muted" : state.role === "primary" ? "leader" : "info";
  const role = state.follows && !view.narrow ? `replica of ${state.follows}` : state.role;
  // a demoted primary keeps the offset of its own history until it has copied the new one
  const primary = view.state.nodes[state.follows];
  const isDiverged =
    !state.linked &&
    primary?.status === "up" &&
    (!state.offset || state.offset > primary.state.offset);
  const progress = isDiverged ? "not in sync yet" : `offset ${state.offset?.toLocaleString("en")}`;
  const words = state.offset || isDiverged ? `${role}, ${progress}` : role;
  rect(scene, area, { radius: 8, tone, dashed: Boolean(stopped), thick: tone === "leader" });
  if (tone === "leader") drawCrown(scene, area);
  heading(scene, area, id, stopped ?? (view.t_us ? words : "off"), { tone, strong: true });
  view.clickable({ type: "node", id }, area, id);
  if (stopped) return;
  const foot = (x, said, style) => text(scene, x, area.y + 59, said, { size: "small", ...style });
  const opinion = {
    "": `${state.names} is primary`,
    sdown: `${state.names} seems down`,
    odown: `${state.names} is down`,
    tilt: "in TILT mode",
  }[state.verdict];
  const style = { anchor: "start", tone: state.verdict ? "accent" : "muted" };
  if (state.names) foot(area.x + 8, `Sentinel: ${opinion}`, style);
  const { lost } = view.state.nodes.client.state;
  const loss = state.strays ? `has ${state.strays} lost` : `${lost} missing`;
  if (lost) foot(area.x + area.width - 8, loss, { anchor: "end", tone: "bad" });
}

/** A link between neighbours bulges less than the one that passes the middle server. */
function drawLink(scene, view, [a, from], [b, to], distance) {
  const how = view.state.links.find(({ src, dst }) => src === a && dst === b)?.how ?? {};
  const style = how.cut
    ? { tone: "bad", dashed: true }
    : { tone: how.latency_us ? "warn" : "wire" };
  const inset = distance === 1 ? 10 : -10;
  const ends = [
    { ...from, y: from.y + inset },
    { ...to, y: to.y - inset },
  ];
  const way = arc(scene, ...ends, LEFT, distance === 1 ? -16 : -36, style);
  if (how.cut) cross(scene, way(0.5));
  view.clickable({ type: "link", a, b }, around(way(0.5), 30, 30), `${a} to ${b}`);
  traffic(scene, view, way, a, b, look);
  traffic(scene, view, (part) => way(1 - part), b, a, look);
}

/** A curve between the sides of two rows at `x`. Returns the point at each part of its way. */
function arc(scene, upper, lower, x, bulge, style) {
  const [from, to] = [upper, lower].map(({ y, height }) => ({ x, y: y + height / 2 }));
  const [a, b] = [from, to].map(({ y }) => ({ x: x + (4 * bulge) / 3, y }));
  path(scene, `M${x} ${from.y}C${a.x} ${a.y} ${b.x} ${b.y} ${x} ${to.y}`, style);
  return (part) => {
    const [p, q, r] = [between(from, a, part), between(a, b, part), between(b, to, part)];
    return between(between(p, q, part), between(q, r, part), part);
  };
}

function primaries({ state }) {
  if (serversOf(state).every((server) => server.state.role === "starting")) return null;
  const running = serversOf(state).filter(({ status }) => status !== "down");
  return running.filter((server) => server.state.role === "primary").length;
}

function describe({ state }) {
  const servers = serversOf(state);
  const { target, orders, lost } = state.nodes.client.state;
  const rows = servers.map(({ id, status, state: own }) => {
    const cuts = state.links.filter(({ src, how }) => src === id && how.cut);
    const peers = cuts.map(({ dst }) => dst).filter((dst) => servers.some((one) => one.id === dst));
    const role = own.follows ? `replica of ${own.follows}` : own.role;
    const newest = status === "down" || !own.orders.length ? "none" : Math.max(...own.orders);
    const stopped = { down: "killed", paused: "paused" }[status];
    return [id, stopped ?? role, newest, peers.join(" and ") || "nobody", own.names || "nobody"];
  });
  const newest = orders.at(-1);
  const latest = newest ? ` Order ${newest.number} is ${newest.outcome}.` : "";
  const columns = ["Server", "Role", "Newest order", "Cut off from", "Its Sentinel's primary"];
  return {
    summary: `The client writes to ${target || "nobody"}.${latest} Acknowledged but lost: ${lost ?? 0}.`,
    parts: [{ title: "Servers", columns, rows }],
  };
}

export default definePicture(draw, { primaries }, describe);
