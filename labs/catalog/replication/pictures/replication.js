// Replicas, each with the picture that it holds, and the people who write and read. With one
// leader, the logs stand above each other, so that replication lag is a distance.
import {
  between,
  CAPTION,
  circle,
  cross,
  definePicture,
  drawCrown,
  eventsIn,
  HEADING,
  inFlight,
  LABEL,
  legend,
  path,
  rect,
  SMALL,
  side,
  text,
  wire,
} from "/static/player/drawing.js";
import { profilePicture } from "./profile-picture.js";

const ROW = 76;
const ENTRY = 27; // from one entry of a log to the next
const ANSWERS_MAX = 5; // in the description
const PAST_US = 60_000_000;

const valueOfRow = ({ row }) => row.value;
// The value that a message carries, from its fields.
const CARRIES = {
  Request: ({ value }) => value,
  Reply: valueOfRow,
  Replicate: ({ entries }) => entries.at(-1)?.value,
  WholeCopy: ({ store }) => store[0].value,
  Changes: ({ rows }) => rows[0]?.value,
  Put: valueOfRow,
  Has: valueOfRow,
  Repair: valueOfRow,
};

function draw(scene, view) {
  const { state, settings, narrow } = view;
  const replicas = Array.from({ length: settings.servers }, (_, i) => state.nodes[`s${i + 1}`]);
  const notes = eventsIn(view.store, "note", view.t_us - PAST_US, view.t_us);
  const [person, gap, bow] = narrow ? [74, 34, 42] : [96, 90, 70];
  const pitch = ROW + (replicas.length > 2 ? 12 : 44);
  const width = Math.min(view.width - 4, settings.design === "one leader" ? 700 : 560);
  const left = (view.width - width) / 2;
  const rowAt = (i, x, wide) => ({ x, y: 4 + i * pitch, width: wide, height: ROW });
  const rows = replicas.map((_, i) => rowAt(i, left + person + gap, width - person - gap - bow));
  const ways = new Map();
  const connect = (a, b, way) =>
    ways.set(`${a} ${b}`, way).set(`${b} ${a}`, (part) => way(1 - part));

  for (const [i, node] of replicas.entries()) {
    replica(scene, view, rows[i], node, notes);
    const isSender = i === 0 || settings.design !== "one leader";
    for (let j = i + 1; isSender && j < replicas.length; j++) {
      const to = replicas[j].id;
      const isCut = state.links.some(
        ({ src, dst, how }) => how.cut && src === node.id && dst === to,
      );
      const reach = ((bow - 12) * (j - i)) / (replicas.length - 1);
      connect(node.id, to, arc(scene, rows[i], rows[j], reach, isCut));
    }
  }
  const roams = settings.asks === "any server";
  for (const [id, home] of Object.entries({ Ana: roams ? 1 : 0, Ben: replicas.length - 1 })) {
    if (!state.nodes[id]) continue;
    const card = rowAt(home, left, person);
    member(scene, card, state.nodes[id], notes);
    for (const i of roams ? rows.keys() : [home])
      connect(id, replicas[i].id, wire(scene, side(card, "right"), side(rows[i], "left")));
  }
  for (const message of inFlight(view)) {
    const way = ways.get(`${message.src} ${message.dst}`);
    if (way) mark(scene, view, way(message.part), message);
  }
  const foot = rows.at(-1).y + ROW + 4;
  if (roams) reloads(scene, left, foot + 8, width, notes);
  const y = foot + (roams ? 68 : 10);
  legend(scene, view.width / 2 - 150, y, [
    { text: "acknowledgement", tone: "ok" },
    { text: "read or heartbeat", tone: "muted" },
  ]);
  return y + 10;
}

/** The link between two replicas, as a bow on their right. */
function arc(scene, upper, lower, reach, isCut) {
  const [from, to] = [side(upper, "right"), side(lower, "right")];
  const way = (part) => {
    const { x, y } = between(from, to, (1 - Math.cos(Math.PI * part)) / 2);
    return { x: x + reach * Math.sin(Math.PI * part), y };
  };
  const d = `M${from.x} ${from.y}A${reach} ${(to.y - from.y) / 2} 0 0 1 ${to.x} ${to.y}`;
  path(scene, d, { tone: isCut ? "bad" : "wire", dashed: isCut });
  if (isCut) cross(scene, way(0.5));
  return way;
}

function mark(scene, { state }, at, { dst, type, fields }) {
  const isAck = type === "Replicated" || state.nodes[dst].state.says?.startsWith("writes");
  const value = !isAck && CARRIES[type]?.(fields);
  if (type === "Reply" && fields.result !== "done") cross(scene, at, { r: 4, layer: "marks" });
  else if (value) profilePicture(scene, at, 20, value, "marks");
  else circle(scene, at, 4, { tone: isAck ? "ok" : "muted", fill: "solid", layer: "marks" });
}

function replica(scene, view, area, node, notes) {
  const { x, y, width } = area;
  const { role, picture } = node.state;
  const { settings } = view;
  const isDown = node.status === "down";
  const leads = role === "leader";
  const frame = isDown ? "muted" : leads ? "leader" : "plain";
  rect(scene, area, { radius: 8, tone: frame, dashed: isDown, thick: leads });
  if (frame === "leader") drawCrown(scene, area);
  const job = isDown ? "stopped" : role === "candidate" ? "follower" : role;
  text(scene, x + 9, y + 14, `${node.id} ${job}`, HEADING);
  if (view.show.places) {
    const place = view.show.places[node.id];
    text(scene, x + width - 8, y + 14, place, { ...CAPTION, anchor: "end" });
  }
  profilePicture(scene, { x: x + 30, y: y + 48 }, 42, picture);
  if (settings.design === "one leader") return log(scene, view, area, node);
  text(scene, x + 60, y + 39, picture ? `holds the ${picture.split(" ")[0]}` : "empty", LABEL);
  const [words, tone] = remark(view, node, notes);
  return text(scene, x + 60, y + 58, words, { ...LABEL, tone, strong: true });
}

/** The leader's newest entries. Those that this replica lacks are empty frames. */
function log(scene, { state, store, t_us }, { x, y, width }, node) {
  const slots = Math.floor((width - 64) / ENTRY);
  const written = eventsIn(store, "state", t_us - PAST_US, t_us).filter(
    (event) => event.node === "s1" && event.changed.picture,
  );
  const entries = written.slice(-slots).map(({ changed }) => changed);
  for (const [i, { position, picture }] of entries.entries()) {
    const at = { x: x + 72 + i * ENTRY, y: y + 39 };
    profilePicture(scene, at, ENTRY - 4, position <= node.state.position ? picture : null);
  }
  const lag = lagOf(state, node.id);
  const words = lag > 0 ? `lag: ${lag} ${lag > 1 ? "writes" : "write"}` : "up to date";
  const style = { ...LABEL, tone: lag > 0 ? "warn" : "muted", strong: lag > 0 };
  text(scene, x + 60, y + 63, node.id === "s1" ? "log of writes" : words, style);
}

/** In writes. The first entry of the log only begins the leader's epoch. */
function lagOf({ nodes }, id) {
  return nodes.s1.state.position - Math.max(1, nodes[id].state.position);
}

function remark({ settings }, { id, state }, notes) {
  const last = notes.findLast(({ node }) => node === id);
  if (last?.name === "conflict" && last.fields.kept === state.picture)
    return [`${last.fields.dropped} is lost`, "bad"];
  if (last?.name === "read_repaired" && last.fields.value === state.picture)
    return ["✓ read repair", "ok"];
  const saved = notes.filter(({ name }) => name === "saved").map(({ fields }) => fields.value);
  const isStale = saved.length && (!state.picture || saved.slice(0, -1).includes(state.picture));
  return [settings.design === "no leader" && isStale ? "stale" : "", "warn"];
}

function readMember({ id, state }, notes) {
  const last = notes.findLast(({ node }) => node === id)?.name;
  const [, value] = /^(?:writes|saved|sees|no ack for) (.+)/.exec(state.says) ?? [];
  const [words, tone] = state.says.startsWith("writes")
    ? ["writing", "plain"]
    : ({
        saved: ["✓ saved", "ok"],
        saw: ["last read", "plain"],
        stale_read: ["stale read", "bad"],
        unavailable: [value ? "timeout" : "error", "bad"],
      }[last] ?? ["", "plain"]);
  return { id, words, tone, value };
}

function member(scene, area, node, notes) {
  const { id, words, tone, value } = readMember(node, notes);
  const x = area.x + area.width / 2;
  rect(scene, area, { radius: 16, tone });
  text(scene, x, area.y + 12, id, { strong: true });
  if (words === "error") cross(scene, { x, y: area.y + 39 }, { r: 9 });
  else profilePicture(scene, { x, y: area.y + 39 }, 32, value);
  text(scene, x, area.y + 66, words, { ...SMALL, tone });
}

/** What Ana's last requests gave her, from left to right. */
function reloads(scene, left, top, width, notes) {
  const step = 62;
  const answers = notes.filter(({ name }) => name === "saw" || name === "saved");
  text(scene, left, top + 14, "Ana's", LABEL);
  text(scene, left, top + 30, "screen", LABEL);
  for (const [i, one] of answers.slice(-Math.floor((width - 48) / step)).entries()) {
    const x = left + 48 + (i + 0.5) * step;
    const isStale = notes.some(({ name, t_us }) => name === "stale_read" && t_us === one.t_us);
    const { server, value } = one.fields;
    const words = one.name === "saved" ? "saved" : `${isStale ? "stale:" : "from"} ${server}`;
    profilePicture(scene, { x, y: top + 14 }, 28, value);
    text(scene, x, top + 40, words, { ...SMALL, tone: isStale ? "bad" : "muted" });
  }
}

function describeReplica(view, node, notes) {
  const { id, status, state } = node;
  const lag = view.settings.design === "one leader" ? lagOf(view.state, id) : null;
  const progress = lag > 0 ? `${lag} ${lag > 1 ? "writes" : "write"} behind` : "up to date";
  const remarks = [view.show.places?.[id], lag === null ? remark(view, node, notes)[0] : progress];
  const role = status === "down" ? "stopped" : state.role.replace("candidate", "follower");
  return [id, role, state.picture || "nothing", remarks.filter(Boolean).join(", ") || "none"];
}

function describe(view) {
  const { state, settings } = view;
  const notes = eventsIn(view.store, "note", view.t_us - PAST_US, view.t_us);
  const ids = Array.from({ length: settings.servers }, (_, i) => `s${i + 1}`);
  const homes = { Ana: settings.asks === "any server" ? "any replica" : "s1", Ben: ids.at(-1) };
  const people = Object.keys(homes)
    .filter((id) => state.nodes[id])
    .map((id) => {
      const { words, value } = readMember(state.nodes[id], notes);
      const latest = [words || "nothing yet", value].filter(Boolean).join(": ");
      return `${id} uses ${homes[id]} (${latest}).`;
    });
  const cuts = state.links
    .filter(({ src, dst, how }) => how.cut && src < dst && ids.includes(src))
    .map(({ src, dst }) => `The link between ${src} and ${dst} is cut.`);
  const answers = notes
    .filter(({ name }) => name === "saw" || name === "saved")
    .slice(-ANSWERS_MAX);
  const items = answers.map(({ node, name, fields, t_us }) => {
    const isStale = notes.some((note) => note.name === "stale_read" && note.t_us === t_us);
    const source = name === "saw" ? ` on ${fields.server}` : "";
    return `${node} ${name} ${fields.value || "nothing"}${source}${isStale ? ", which is stale" : ""}`;
  });
  const rows = ids.map((id) => describeReplica(view, state.nodes[id], notes));
  return {
    summary: [...people, ...cuts].join(" "),
    parts: [
      { title: "Replicas", columns: ["Replica", "Role", "Holds", "Remarks"], rows },
      { title: "Latest answers, oldest first", items },
    ],
  };
}

export default definePicture(draw, { lag: ({ state }) => lagOf(state, "s3") }, describe);
