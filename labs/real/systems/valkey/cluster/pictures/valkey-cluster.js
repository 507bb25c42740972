// Valkey Cluster: a client above six servers on their bus, and below them the slots of each shard.
import {
  around,
  between,
  centre,
  cross,
  definePicture,
  drawCrown,
  LINE,
  legend,
  messagesIn,
  path,
  rect,
  serversOf,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const [SERVERS_Y, BUS_Y, SLOTS_Y] = [70, 142, 154];
const ROWS = 4;
const SAID_US = 2_000_000;
const REQUEST = { tone: "info", r: 4, leg: 0 };
const REDIRECTION = { tone: "warn", leg: 1 };
const ERROR = { tone: "bad", r: 4, leg: 1 };
const BUS = { tone: "accent", r: 4, leg: 0 };
const KEY = { tone: "ok", r: 4, leg: 0 };
const BETWEEN_SERVERS = {
  FAIL: BUS,
  FAILOVER_AUTH_REQUEST: BUS,
  FAILOVER_AUTH_ACK: BUS,
  RESTORE: KEY,
};

function look(kind, { detail }) {
  if (kind === "Reply") return /^(MOVED|ASK) /.test(detail) ? REDIRECTION : ERROR;
  return kind === "Request" ? REQUEST : BETWEEN_SERVERS[kind];
}

function draw(scene, view) {
  const servers = serversOf(view.state);
  const { shards } = view.constants;
  const column = view.width / shards.length;
  const client = around({ x: view.width / 2, y: 16 }, 90, 28);
  const width = column / 2 - 4;
  const areas = servers.map((_, i) => ({
    x: Math.floor(i / 2) * column + 3 + (i % 2) * (width + 2),
    y: SERVERS_Y,
    width,
    height: 58,
  }));
  rect(scene, client, { radius: 8, tone: "plain" });
  text(scene, view.width / 2, 16, "Client", { strong: true });
  for (const [i, server] of servers.entries()) {
    const way = wire(scene, side(client, "bottom"), side(areas[i], "top"));
    traffic(scene, view, way, "client", server.id, look);
    traffic(scene, view, (part) => way(1 - part), server.id, "client", look);
    drawServer(scene, view, server, areas[i]);
  }
  drawBus(scene, view, servers, areas);
  for (const [i, shard] of shards.entries()) {
    const area = { x: i * column + 3, y: SLOTS_Y, width: column - 6, height: 42 + ROWS * LINE };
    const own = servers.filter(({ id }) => id.startsWith(shard));
    drawShard(scene, view, shard, own, area);
  }
  sayLatest(scene, view, 279);
  const x = Math.max(2, view.width / 2 - 150);
  legend(scene, x, 299, [
    { text: "request", ...REQUEST },
    { text: "MOVED or ASK", ...REDIRECTION },
    { text: "error", ...ERROR },
  ]);
  legend(scene, x, 317, [
    { text: "key", square: true, ...KEY },
    { text: "failure report or vote on the cluster bus", ...BUS },
  ]);
  return 327;
}

function drawServer(scene, view, { id, status, state }, area) {
  const stopped = { down: "killed", paused: "paused" }[status];
  const tone = stopped ? "muted" : state.role === "primary" ? "leader" : "info";
  const { x } = centre(area);
  rect(scene, area, { radius: 8, tone, dashed: Boolean(stopped), thick: tone === "leader" });
  if (tone === "leader") drawCrown(scene, area);
  text(scene, x, area.y + 13, id, { strong: true });
  text(scene, x, area.y + 29, stopped ?? (view.t_us ? state.role : "off"), { size: "small", tone });
  view.clickable({ type: "node", id }, area, id);
  if (stopped || state.role === "starting") return;
  const isBad = !state.serving || state.rate > view.show.rate_most;
  const noun = state.rate === 1 ? " read" : " reads";
  const load = `${state.rate}${view.narrow && area.width < 66 ? "" : noun}/s`;
  const style = { size: "small", tone: isBad ? "bad" : "muted", strong: isBad };
  text(scene, x, area.y + 45, state.serving ? load : "refuses", style);
}

/** Every server has a link to every other. They are drawn as one line, with a stub for each. */
function drawBus(scene, view, servers, areas) {
  const foot = (i) => ({ x: centre(areas[i]).x, y: BUS_Y });
  path(scene, [foot(0), foot(servers.length - 1)], { tone: "wire" });
  for (const [i, { id }] of servers.entries()) {
    const isCut = view.state.links.filter(({ src, how }) => src === id && how.cut).length > 2;
    const stub = [side(areas[i], "bottom"), foot(i)];
    path(scene, stub, { tone: isCut ? "bad" : "wire" });
    if (isCut) cross(scene, between(...stub, 0.5), { r: 5 });
    for (const [j, other] of servers.entries())
      if (i !== j) traffic(scene, view, (at) => between(foot(i), foot(j), at), id, other.id, look);
  }
}

/** As its primary sees it, or as its last primary did. */
function drawShard(scene, view, shard, own, area) {
  const primary = findPrimary(own);
  const { role, ranges, keys, migrating, importing } = primary.state;
  const isLost = primary.status !== "up" || role === "replica";
  const { x } = centre(area);
  const total = ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const tone = isLost ? "bad" : "plain";
  rect(scene, area, { radius: 8, tone, dashed: isLost });
  text(scene, x, area.y + 13, `Shard ${shard.toUpperCase()}`, { strong: true });
  const slots = role === "starting" ? "no slots yet" : `${total.toLocaleString("en")} slots`;
  const size = isLost ? "no primary" : slots;
  text(scene, x, area.y + 29, size, { size: "small", tone: isLost ? "bad" : "muted" });
  const isOpen = (slot) => [...migrating, ...importing].some((move) => move.slot === slot);
  const shown = keys.filter(({ slot, size }) => size || isOpen(slot));
  if (shown.length > ROWS) shown.sort((a, b) => isOpen(b.slot) - isOpen(a.slot));
  for (const [i, { slot, size: count }] of shown.slice(0, ROWS).entries()) {
    const y = area.y + 47 + i * LINE;
    const isHot = view.state.nodes.client.state.hot && slot === view.show.hot_slot;
    const marks = { isOpen: isOpen(slot), isHot, faint: isLost, items: view.constants.cart_items };
    drawSlot(scene, { x: area.x + 5, y, width: area.width - 10 }, slot, count, marks);
  }
}

function drawSlot(scene, { x, y, width }, slot, count, { isOpen, isHot, faint, items }) {
  const isWide = width > 135;
  const tone = isOpen ? "warn" : isHot ? "bad" : undefined;
  const name = isWide ? `slot ${slot}` : slot;
  const label = isHot ? `${name}★` : name;
  text(scene, x + 2, y, label, { anchor: "start", size: "small", tone, strong: Boolean(tone) });
  const step = isWide ? 13 : 9;
  for (let i = 0; i < items; i++) {
    const place = around({ x: x + width - (items - 0.5 - i) * step, y }, step - 2, step - 2);
    const style = i < count ? { tone: "ok", fill: "solid", faint } : { tone: "warn", dashed: true };
    rect(scene, place, { radius: 2, ...style });
  }
}

/** The latest redirection or error, as the server worded it. */
function sayLatest(scene, view, y) {
  const { t_us, width } = view;
  const reply = messagesIn(view, t_us - SAID_US, t_us).findLast(({ type }) => type === "Reply");
  if (!reply) return;
  const { type, src, fields } = reply;
  const style = { size: "small", strong: true, tone: look(type, fields).tone, room: width };
  text(scene, width / 2, y, `${src}: ${fields.detail}`, style);
}

function findPrimary(own) {
  const rank = ({ status, state }) =>
    state.role === "primary" ? 1 + state.epoch + (status === "up" ? 1e6 : 0) : 0;
  return own.reduce((best, one) => (rank(one) > rank(best) ? one : best));
}

function describe(view) {
  const servers = serversOf(view.state);
  const rows = servers.map(({ id, status, state }) => {
    const stopped = { down: "killed", paused: "paused" }[status];
    const load = state.serving ? `${state.rate} per second` : "refuses them";
    return [id, stopped ?? state.role, stopped || state.role === "starting" ? "none" : load];
  });
  const items = view.constants.shards.map((shard) => {
    const { status, state } = findPrimary(servers.filter(({ id }) => id.startsWith(shard)));
    const moves = { leaving: state.migrating, arriving: state.importing };
    const slots = [
      ...state.keys
        .filter(({ size }) => size)
        .map(({ slot, size }) => `${size} keys in slot ${slot}`),
      ...Object.entries(moves).flatMap(([way, all]) =>
        all.map(({ slot }) => `slot ${slot} is ${way}`),
      ),
    ];
    const isLost = status !== "up" || state.role === "replica";
    return `Shard ${shard.toUpperCase()}: ${isLost ? "no primary" : slots.join(", ") || "no keys"}.`;
  });
  const replies = messagesIn(view, view.t_us - SAID_US, view.t_us);
  const reply = replies.findLast(({ type }) => type === "Reply");
  return {
    summary: reply
      ? `${reply.src} answered: ${reply.fields.detail}.`
      : "No request was turned away.",
    parts: [
      { title: "Servers", columns: ["Server", "Role", "Reads"], rows },
      { title: "Shards", items },
    ],
  };
}

export default definePicture(draw, {}, describe);
