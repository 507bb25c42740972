// What a responder has to go on: the database's reads as bars in time, with the backups on the same
// axis. Finding the break-in is the reader's task, so nothing points to it before the first response.
import {
  around,
  CAPTION,
  chooseFont,
  circle,
  commandsSoFar,
  definePicture,
  drawIcon,
  drawRoad,
  drawTag,
  inFlight,
  lastArgs,
  messagesIn,
  path,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { aliceLine, leaving, positionOf } from "./exchange.js";

const HALF_S = 12; // The axis has the first 12 s, which hold the break-in, and the latest 12 s.
const PLACES = {
  database: 0,
  orders: 0.5,
  invoices: 1,
  proxy: 2.5,
  gateway: 2.5,
  Alice: 3,
  Mallory: 3,
};
const ISOLATE = {
  label: "Network gate: isolate the service",
  action: "isolate",
  args: { service: "invoices" },
};
const RESPONSES = ["isolate", "patch", "restore"];

const hasResponded = (view) => commandsSoFar(view).some(({ action }) => RESPONSES.includes(action));

const findRestored = (view) => lastArgs(view, "restore")?.second;

function drawService(scene, view) {
  const { links, nodes } = view.state;
  const { intruder, patched } = nodes.invoices.state;
  const isIsolated = links.some(({ src, how }) => src === "invoices" && how.cut);
  const isFound = intruder && hasResponded(view);
  const stops = [
    { title: "Database", icon: "database" },
    {
      title: "Invoices",
      icon: isFound ? "attacker" : "server",
      tone: isFound ? "bad" : "plain",
      lines: [patched ? "patched" : "not patched"],
    },
    {
      title: "Network",
      lines: [isIsolated ? "isolated" : "connected"],
      opening: isIsolated ? 0 : 1,
      tap: !isIsolated && ISOLATE,
    },
    { title: "Internet", icon: "page" },
  ];
  const road = drawRoad(scene, view, stops, null, { rows: 0, lines: 1 });
  for (const hop of inFlight(view)) {
    const at = positionOf(hop, PLACES);
    const { addresses } = hop.fields;
    const isOutbound = PLACES[hop.dst] > PLACES[hop.src];
    if (!isOutbound || hop.fate === "cut") continue;
    const tone = addresses && isFound ? "bad" : "info";
    circle(scene, road.pointAt(at), addresses > 10 ? 10 : 4, {
      tone,
      fill: "solid",
      layer: "marks",
    });
  }
  return road.bottom;
}

/** The audit log's totals supply the first read of each kind, whose events may not be loaded. */
function listReads(view, since_s) {
  const spans = [
    [0, HALF_S],
    [since_s, since_s + HALF_S],
  ];
  const reads = spans
    .flatMap(([from, to]) => messagesIn(view, from * 1e6, Math.min(to * 1e6, view.t_us)))
    .filter(({ src, t_us }) => src === "database" && t_us <= view.t_us)
    .map(({ t_us, fields }) => ({ at_s: t_us / 1e6, isBulk: fields.addresses > 0 }));
  const firsts = view.state.nodes.database.state.totals.map(({ time, customer }) => ({
    at_s: Number.parseFloat(time),
    isBulk: customer === "nobody",
  }));
  return [...reads, ...firsts];
}

function drawReads(scene, view, top) {
  const [left, height] = [view.narrow ? 60 : 80, view.narrow ? 62 : 110];
  const floor = top + 22 + height;
  const since_s = Math.max(HALF_S, view.t_us / 1e6 - HALF_S);
  const scale = (view.width - left - 24) / (2 * HALF_S);
  const isShown = (at_s) => at_s <= HALF_S || at_s >= since_s;
  const xOf = (at_s) => left + 10 + scale * (at_s <= HALF_S ? at_s : at_s - since_s + HALF_S);
  const font = { ...chooseFont(view), anchor: "start" };
  text(scene, 0, top + 8, "Audit log: one bar per read", { ...font, strong: true });
  text(scene, 0, floor - height + 6, "500 rows", { ...font, tone: "muted" });
  text(scene, 0, floor - 8, "1 row", { ...font, tone: "muted" });
  text(scene, 0, floor + 15, "Backups", font);
  path(scene, `M${left} ${floor}H${view.width}`, { tone: "wire" });
  if (since_s > HALF_S)
    path(scene, `M${xOf(HALF_S)} ${floor + 4}v${-height}`, { tone: "wire", dashed: true });
  const isMarked = hasResponded(view);
  for (const { at_s, isBulk } of listReads(view, since_s).filter((read) => isShown(read.at_s))) {
    const length = isBulk ? height : 8;
    const bar = { x: xOf(at_s) - scale / 6, y: floor - length, width: scale / 3, height: length };
    rect(scene, bar, { tone: isBulk && isMarked ? "bad" : "info", fill: "solid", radius: 1 });
  }
  const { backups } = view.state.nodes.invoices.state;
  for (const second of backups) {
    if (second > HALF_S && second < since_s + 3) continue;
    drawIcon(
      scene,
      { x: xOf(second), y: floor + 15 },
      "drive",
      24,
      second === findRestored(view) ? "ok" : "token",
    );
    const x = Math.min(xOf(second), view.width - 18);
    scene.target(`backup ${second}`, around({ x, y: floor + 23 }, 36, 42), {
      label: `Restore the backup made at ${second} s`,
      action: "restore",
      onclick: () => view.send("restore", { second }),
    });
    text(scene, x, floor + 34, `${second} s`, view.narrow ? CAPTION : SMALL);
  }
  return floor + 44;
}

function draw(scene, view) {
  const top = drawService(scene, view) + 8;
  const alice = aliceLine(view.state);
  const tag = { icon: "person", text: `Alice: ${alice.text}`, tone: alice.tone };
  drawTag(scene, view, { x: view.width, y: top + 8 }, tag);
  return drawReads(scene, view, top);
}

function describe(view) {
  const reads = listReads(view, Math.max(HALF_S, view.t_us / 1e6 - HALF_S)).sort(
    (a, b) => a.at_s - b.at_s,
  );
  const listTimes = (isBulk) => {
    const times = reads
      .filter((read) => read.isBulk === isBulk)
      .map(({ at_s }) => `${at_s.toFixed(1)} s`);
    return [...new Set(times)].join(", ") || "none";
  };
  const isFound = view.state.nodes.invoices.state.intruder && hasResponded(view);
  const intruder = isFound ? " The intruder is in the invoice service." : "";
  return {
    summary: `Reads of 1 row: ${listTimes(false)}. Reads of 500 rows: ${listTimes(true)}.${intruder}`,
  };
}

export default definePicture(
  draw,
  {
    backup: findRestored,
    leaving: (view) => (hasResponded(view) ? leaving(view) : null),
  },
  describe,
);
