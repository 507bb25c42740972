// A row for each key, from the clients through the cache to the database, with the key's versions.
// With `show.products`, a key is the view count of a product, and each write is one more view.
import {
  around,
  between,
  centre,
  commandsSoFar,
  definePicture,
  drawProduct,
  gauge,
  legend,
  messagesIn,
  metricPoints,
  NOTE,
  rect,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const ROW = 46;
const TOP = 30;
const SPAN_US = 4_000_000;
const [LOAD_SPAN_US, RISK_SPAN_US] = [10_000_000, 30_000_000];
const READ = { tone: "info", r: 5 };
const WRITE = { tone: "highlight", fill: "soft" };

function draw(scene, view) {
  const { width, settings, state } = view;
  const size = view.narrow ? { cache: 128, db: 86 } : { cache: 170, db: 120 };
  const x = { clients: 35, cache: width * 0.48, db: width - size.db / 2 - 2 };
  const height = settings.keys * ROW;
  const isDown = state.nodes.n1.status === "down";
  const frame = (at, across, title, style) => {
    const area = { x: at - across / 2, y: 2, width: across, height: TOP + height };
    rect(scene, area, { radius: 10, ...style });
    text(scene, at, 17, title, { strong: true });
  };
  const panel = { tone: "wire", layer: "back" };
  frame(x.clients, 66, view.show.products ? "Views" : "Clients");
  frame(x.cache, size.cache, isDown ? "Cache stopped" : "Cache", { ...panel, dashed: isDown });
  frame(x.db, size.db, "Database", panel);
  for (let i = 0; i < settings.keys; i++) {
    const y = TOP + (i + 0.5) * ROW;
    const cached = around({ x: x.cache, y }, size.cache - 12, 34);
    const stored = around({ x: x.db, y }, size.db - 12, 34);
    const key = `k${i}`;
    const label = (version) => {
      const number = numberOf(state, key, version);
      return view.show.products
        ? `${number} view${number > 1 ? "s" : ""}`
        : `${"ABCDE"[i]} v${number}`;
    };
    if (view.show.products) drawProduct(scene, { x: x.clients, y }, view.constants.products[i], 34);
    drawCached(scene, view, cached, key, label);
    rect(scene, stored, { tone: "plain" });
    text(scene, x.db, y, label(state.nodes.db.state.versions[key] ?? 0));
    drawTraffic(scene, view, key, { x: 68, y }, cached, stored);
  }
  legend(scene, 4, TOP + height + 16, [
    ...(settings.reads_percent ? [{ text: "read", ...READ }] : []),
    { text: "write", ...WRITE },
    settings.writes === "write-back"
      ? { text: "dirty: not in the database yet", tone: "warn", fill: "soft", square: true }
      : { text: "TTL left", tone: "ok", gauge: true },
  ]);
  if (view.show.products) return TOP + height + 26;
  text(scene, 4, TOP + height + 34, "“A v2” is version 2 of key A.", NOTE);
  return TOP + height + 44;
}

/** 1 for the version with which a key starts, and one more for each write. */
export function numberOf({ nodes }, key, version) {
  const { writes = 0, versions = [] } = nodes.c1.state.written[key] ?? {};
  return 1 + writes - versions.filter((one) => one > version).length;
}

function drawCached(scene, view, area, key, label) {
  const { word, version, expires_us, ...style } = entryOf(view, key);
  const { x, y } = centre(area);
  rect(scene, area, style);
  const { nodes } = view.state;
  const countUnsaved = () =>
    numberOf(view.state, key, version) -
    numberOf(view.state, key, nodes.db.state.versions[key] ?? 0);
  const words =
    view.show.products && word && version !== undefined
      ? `+${countUnsaved()} ${word}`
      : [version !== undefined && label(version), word].filter(Boolean).join(" ");
  const hasTtl = expires_us && view.settings.writes !== "write-back";
  text(scene, x, hasTtl ? y - 4 : y, words, { tone: word && style.tone, size: style.size });
  if (!hasTtl) return;
  const bar = { x: area.x + 8, y: y + 8, width: area.width - 16, height: 4 };
  gauge(scene, bar, (expires_us - view.t_us) / view.state.nodes.n1.state.ttl_us, style);
}

function entryOf({ state: { nodes }, t_us }, key) {
  const { held, unsaved, journal } = nodes.n1.state;
  const saved = nodes.db.state.versions[key] ?? 0;
  const acknowledged = nodes.c1.state.written[key]?.versions.at(-1) ?? 0;
  const isUp = nodes.n1.status !== "down";
  if (isUp && key in unsaved) return { version: unsaved[key], word: "dirty", tone: "warn" };
  if (key in journal)
    return { version: journal[key], word: "in journal", tone: "warn", dashed: true, size: "small" };
  if (acknowledged > saved)
    return { version: acknowledged, word: "lost", tone: "bad", dashed: true };
  const { version, expires_us } = (isUp && held.find((entry) => entry.key === key)) || {};
  if (!(expires_us > t_us)) return { word: "empty", tone: "muted", fill: "none", dashed: true };
  const isStale = version < saved;
  return { version, expires_us, ...(isStale ? { word: "stale", tone: "bad" } : { tone: "ok" }) };
}

function drawTraffic(scene, view, key, start, cached, stored) {
  const marks = (styles) => (kind, fields) => fields.key === key && styles[kind];
  const front = wire(scene, start, side(cached, "left"));
  const back = wire(scene, side(cached, "right"), side(stored, "left"));
  // a write that leaves the cache alone passes between its rows
  const past = (part) => {
    const { x, y } = between(start, side(stored, "left"), part);
    return { x, y: y + (ROW / 2) * Math.min(1, 6 * part, 6 * (1 - part)) };
  };
  traffic(scene, view, front, "c1", "n1", marks({ Get: READ, Write: WRITE }));
  traffic(scene, view, back, "n1", "db", marks({ Read: { ...READ, leg: 0 }, Write: WRITE }));
  traffic(scene, view, past, "c1", "db", marks({ Write: WRITE }));
}

function stale({ store, t_us }) {
  const known = metricPoints(store, "stale_percent", t_us - SPAN_US, t_us).v.filter(
    (v) => v !== null,
  );
  return known.length ? known.reduce((sum, percent) => sum + percent) / known.length : null;
}

function databaseReads(view) {
  const sent = messagesIn(view, view.t_us - SPAN_US, view.t_us);
  const seconds = Math.max(1, Math.min(view.t_us, SPAN_US) / 1e6);
  return sent.filter(({ type }) => type === "Read").length / seconds;
}

/** Null once the reader has stopped the cache, which would make both of its numbers look good. */
function listTraffic(view, span_us) {
  if (commandsSoFar(view).some(({ action }) => action === "crash")) return null;
  return messagesIn(view, view.t_us - span_us, view.t_us).filter(({ src }) => src === "n1");
}

/** The cache's writes to the database per second, over two flushes or more. */
function load(view) {
  const span_us = Math.max(LOAD_SPAN_US, 2000 * view.settings.flush_ms);
  const writes = listTraffic(view, span_us)?.filter(({ type }) => type === "Write");
  return writes && writes.length / Math.max(1, Math.min(view.t_us, span_us) / 1e6);
}

/** The most writes that the cache has lately acknowledged between two flushes. */
function risk(view) {
  const sent = listTraffic(view, RISK_SPAN_US);
  if (!sent) return null;
  let [unflushed, most] = [0, 0];
  for (const { type } of sent) {
    unflushed = type === "Write" ? 0 : unflushed + Number(type === "WriteReply");
    most = Math.max(most, unflushed);
  }
  return most;
}

function describe(view) {
  const { state, settings } = view;
  const rows = Array.from({ length: settings.keys }, (_, i) => {
    const key = `k${i}`;
    const { word = "fresh", version } = entryOf(view, key);
    const cached = version === undefined ? "none" : numberOf(state, key, version);
    return [
      view.show.products ? view.constants.products[i] : "ABCDE"[i],
      word,
      cached,
      numberOf(state, key, state.nodes.db.state.versions[key] ?? 0),
    ];
  });
  const staleKeys = rows.filter(([, word]) => word === "stale").map(([key]) => key);
  return {
    summary:
      state.nodes.n1.status === "down"
        ? "The cache is stopped."
        : `Stale keys: ${staleKeys.join(", ") || "none"}.`,
    parts: [
      {
        title: "Keys",
        columns: ["Key", "Cache entry", "Cached version", "Database version"],
        rows,
      },
    ],
  };
}

export default definePicture(draw, { stale, databaseReads, load, risk }, describe);
