// A shop, a primary and its standby, each with the latest orders that it has, and the WAL between.
import {
  around,
  cells,
  centre,
  definePicture,
  drawCrown,
  edge,
  LINE,
  legend,
  link,
  rect,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const ORDER = { tone: "accent", leg: 0 };
const WAL = { tone: "ok", leg: 0 };
const ANSWER = { tone: "plain", fill: "soft", r: 4, leg: 0 };
const MARKS = { Query: ORDER, CommandComplete: ANSWER, XLogData: WAL, StatusUpdate: ANSWER };
const TONES = { primary: "leader", standby: "info", restored: "ok" };
const STOPPED = { down: "killed", paused: "paused" };
const AT_WORK = ["rebuilding", "restoring"];
const WAITING_US = 2_500_000;
const look = (kind) => MARKS[kind];

function draw(scene, view) {
  const { shop, backup, "pg-1": first, "pg-2": second } = view.state.nodes;
  const middle = view.width / 2;
  const width = Math.min(190, middle - 34);
  const reach = Math.min(middle - width / 2 - 3, 200);
  const top = around({ x: middle, y: 34 }, Math.max(width, 170), 64);
  const y = backup ? 142 : 170;
  const pair = [-1, 1].map((way) => around({ x: middle + way * reach, y }, width, 100));
  const bottom = around({ x: middle, y: 254 }, top.width + 30, 64);
  for (const [i, { id }] of [first, second].entries()) {
    const ends = (other) => [edge(other, centre(pair[i])), edge(pair[i], centre(other))];
    if (id !== shop.state.server) continue;
    const way = wire(scene, ...ends(top));
    traffic(scene, view, way, "shop", id, look);
    traffic(scene, view, (part) => way(1 - part), id, "shop", look);
    if (!backup) continue;
    const [from, to] = ends(bottom);
    const name = `${id} to backup`;
    link(scene, view, ["backup", from], [id, to], {
      name,
      look: (kind) => kind === "XLogData" && WAL,
    });
  }
  link(scene, view, [first.id, side(pair[0], "right")], [second.id, side(pair[1], "left")], {
    look,
  });
  const how = view.state.links.find(({ src, dst }) => src === first.id && dst === second.id)?.how;
  if (how?.latency_us)
    text(scene, middle, y - 26, `${how.latency_us / 1000} ms`, { size: "small", tone: "warn" });
  drawShop(scene, view, shop.state, top);
  drawServer(scene, view, first, pair[0]);
  drawServer(scene, view, second, pair[1]);
  if (backup) drawBackup(scene, view, backup, bottom);
  const foot = backup ? 302 : 246;
  legend(scene, middle - 150, foot, [
    { text: "has this order", square: true, tone: "ok", fill: "soft" },
    { text: "lacks an acknowledged one", square: true, tone: "bad", fill: "none", dashed: true },
  ]);
  legend(scene, middle - 150, foot + 19, [
    { text: "new order", ...ORDER },
    { text: "WAL", ...WAL },
    { text: "acknowledgement", ...ANSWER },
  ]);
  return foot + 28;
}

function line(scene, area, y, words, style) {
  text(scene, centre(area).x, area.y + y, words, { size: "small", room: area.width - 6, ...style });
}

/** The same order numbers in every box, so that they can be compared. */
function drawOrders(scene, view, area, y, held) {
  const { next, recent } = view.state.nodes.shop.state;
  const count = next > 99 || view.width < 440 ? 5 : 7;
  const from = Math.max(1, next - count + 1);
  const items = Array.from({ length: count }, (_, i) => {
    const order = from + i;
    const words = String(order).slice(-3);
    if (held?.includes(order)) return { text: words, tone: "ok" };
    return recent.includes(order) ? { tone: "bad", fill: "none", dashed: true } : null;
  });
  cells(scene, { x: area.x + 6, y: area.y + y, width: area.width - 12, height: 20 }, items);
}

function drawShop(scene, view, { acknowledged, recent, error, next }, area) {
  rect(scene, area, { radius: 10 });
  line(scene, area, 12, "Shop", { size: "normal", strong: true });
  drawOrders(scene, view, area, 22, recent);
  const trouble = waited(view) > WAITING_US ? `order ${next} is waiting` : error;
  const words = trouble || `orders acknowledged: ${acknowledged}`;
  line(scene, area, 53, words, { tone: trouble ? "bad" : undefined });
}

function drawBox(scene, view, { id, status, state }, area, role) {
  const stopped = !AT_WORK.includes(state.role) && STOPPED[status];
  const tone = stopped ? "muted" : (TONES[state.role] ?? "plain");
  rect(scene, area, { radius: 10, tone, dashed: Boolean(stopped), thick: tone === "leader" });
  if (tone === "leader") drawCrown(scene, area);
  line(scene, area, 12, `${id}: ${stopped || (view.t_us ? role : "off")}`, {
    size: "normal",
    strong: true,
  });
  view.clickable({ type: "node", id }, area, id);
}

function drawServer(scene, view, node, area) {
  const { role, timeline, lsn, recent, buyer } = node.state;
  drawBox(scene, view, node, area, role);
  drawOrders(scene, view, area, 23, recent);
  line(scene, area, 55, ...conditionOf(view, node));
  line(scene, area, 55 + LINE, lsn && `LSN ${lsn}`, { tone: "muted" });
  if (view.show.teapot || buyer)
    line(scene, area, 55 + 2 * LINE, `teapot: ${buyer || "for sale"}`, { strong: true });
  else line(scene, area, 55 + 2 * LINE, lsn && `timeline ${timeline}`, { tone: "muted" });
}

function conditionOf(view, { id, status, state }) {
  const bad = { tone: "bad", strong: true };
  const counted = (count, words) => `${count} ${count === 1 ? "order" : "orders"} ${words}`;
  const isPrimary = id === primary(view).id;
  if (state.role === "starting" || AT_WORK.includes(state.role)) return [""];
  if (state.recent === null) return ["no table of orders", bad];
  if (isPrimary && missing(view)) return [counted(missing(view), "missing"), bad];
  if (isPrimary && status === "up" && state.waiting) return ["waits for standby", { tone: "warn" }];
  if (isPrimary) return ["has all orders"];
  if (state.role === "primary") return ["was replaced", bad];
  if (!lag(view) && status !== "up") return [""];
  return lag(view) ? [counted(lag(view), "behind"), { tone: "warn" }] : ["up to date"];
}

function drawBackup(scene, view, node, area) {
  const { role, lsn, recent, held } = node.state;
  drawBox(scene, view, node, area, role === "starting" ? "archive" : role);
  if (role === "restored") {
    drawOrders(scene, view, area, 22, recent);
    line(scene, area, 53, recent ? `orders restored: ${held}` : "no table of orders");
  } else {
    line(scene, area, 32, "a base backup with no orders,");
    line(scene, area, 32 + LINE, lsn ? `and the WAL up to ${lsn}` : "and no WAL yet");
  }
}

function primary({ state }) {
  return state.nodes[state.nodes.shop.state.server];
}

function pairOf({ state }) {
  return [state.nodes["pg-1"], state.nodes["pg-2"]];
}

function waited({ state, t_us }) {
  const { sent_us } = state.nodes.shop.state;
  return sent_us ? t_us - sent_us : 0;
}

/** Of the last commit, or of the current one if that has already taken longer. */
function latency(moment) {
  return Math.max(moment.state.nodes.shop.state.ms, waited(moment) / 1000) || null;
}

function lag(moment) {
  const standby = pairOf(moment).find((one) => one !== primary(moment));
  if (standby.state.role === "primary") return null;
  return Math.max(0, primary(moment).state.held - standby.state.held);
}

function missing(moment) {
  return Math.max(0, moment.state.nodes.shop.state.acknowledged - primary(moment).state.held);
}

/** A cluster that is still starting has not failed. */
function primaries(moment) {
  if (!moment.state.nodes.shop.state.acknowledged) return null;
  return pairOf(moment).filter(({ status, state }) => status !== "down" && state.role === "primary")
    .length;
}

function describe(view) {
  const { shop, backup } = view.state.nodes;
  const items = pairOf(view).map((node) => {
    const { role, buyer } = node.state;
    const stopped = !AT_WORK.includes(role) && STOPPED[node.status];
    const teapot = (view.show.teapot || buyer) && `teapot: ${buyer || "for sale"}`;
    const facts = [stopped || role, conditionOf(view, node)[0], teapot];
    return `${node.id}: ${facts.filter(Boolean).join(", ")}`;
  });
  const how = view.state.links.find(({ src, dst }) => src === "pg-1" && dst === "pg-2")?.how ?? {};
  if (how.cut) items.push("The link between them is cut.");
  else if (how.latency_us) items.push(`The link takes ${how.latency_us / 1000} ms each way.`);
  if (backup?.state.role === "restored") {
    const { recent, held } = backup.state;
    items.push(`backup: restored, with ${recent ? `${held} orders` : "no table of orders"}`);
  } else if (backup) items.push("backup: a base backup with no orders, and the archived WAL");
  const { server, acknowledged, error, next } = shop.state;
  const trouble = waited(view) > WAITING_US ? `order ${next} is waiting` : error;
  const state = trouble || `orders acknowledged: ${acknowledged ?? 0}`;
  return {
    summary: `The shop writes to ${server || "nobody"}, ${state}.`,
    parts: [{ title: "Servers", items }],
  };
}

export default definePicture(draw, { latency, lag, missing, primaries }, describe);
