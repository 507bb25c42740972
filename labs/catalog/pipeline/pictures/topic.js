// A topic's partitions as lanes of events, each with its consumer's position, and the consumer
// group that reads them. `show.commits` adds offsets, and `show.dead` the dead-letter queue.
import {
  around,
  CAPTION,
  centre,
  commandsSoFar,
  definePicture,
  eventsIn,
  HEADING,
  LABEL,
  legend,
  NOTE,
  path,
  recentNotes,
  rect,
  SMALL,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";
import { consumer, consumerName, consumersOf, describeConsumer, labelOf } from "./orders.js";

const [TOP, LANE, CELL] = [22, 62, 34];
const HISTORY_US = 60_000_000;
const RECOVERY_US_MAX = 15_000_000; // from a crash to the last repeated order
const ORDER_US_MAX = 1_500_000; // for an order that was in progress during a rebalance
const BANK = {
  charged: ["ok", "✓ charged"],
  opened: ["ok", "✓ opened the account"],
  skipped: ["warn", "skipped a duplicate of"],
  retry: ["warn", "saw a gap, and sent back"],
  no_account: ["bad", "✕ has no account for"],
};

/** Where commits are shown, the lag counts from the committed offset, as in Kafka's tools. */
function partitionsOf({ state, show }) {
  const { strips = [], readers = [], committed = [] } = state.nodes.broker.state;
  return readers.map(({ owner, position }, i) => {
    const { first, labels } = strips[i];
    const lag = first + labels.length - (show.commits ? committed[i] : position);
    return { owner, position, first, labels, lag, committed: committed[i] };
  });
}

function draw(scene, view) {
  const { state, width, narrow, show } = view;
  const partitions = partitionsOf(view);
  const consumers = consumersOf(state);
  const room = width - (narrow ? (show.commits ? 156 : 126) : 190);
  const count = Math.floor(room / (show.commits ? 38 : narrow ? (show.dead ? 44 : 56) : 58));
  const row = { count, pitch: room / count };
  let bottom = TOP + view.settings.partitions * LANE;
  text(scene, 2, 9, "Topic “orders”", HEADING);
  text(scene, width - 2, 9, "Consumer group", { anchor: "end", strong: true });
  const failed = recentNotes(view, "retry", 10_000_000).map(labelOf);
  const stuck = partitions
    .filter(({ labels, position, first }) => failed.includes(labels[position - first]))
    .map(({ owner }) => owner);
  const boxes = {};
  for (const [i, node] of consumers.entries()) {
    const y = TOP + 4 + ((i + 0.5) * (bottom - TOP)) / consumers.length;
    boxes[node.id] = around({ x: width - 53, y }, 104, 46);
    consumer(scene, view, boxes[node.id], node, stuck.includes(node.id));
  }
  for (const [i, partition] of partitions.entries()) {
    const y = TOP + i * LANE + 18;
    lane(scene, view, { ...row, y }, i, partition);
    const { owner, labels } = partition;
    if (!boxes[owner]) continue;
    const end = { x: room + 2, y: y + CELL / 2 };
    const way = wire(scene, end, side(boxes[owner], "left"), { bend: "x", thick: true });
    const isOwn = (id) => labels.some((label) => label.endsWith(`#${id}`));
    traffic(scene, view, way, "broker", owner, (kind, { id }) => {
      return kind === "Deliver" && isOwn(id) && { r: 5 };
    });
  }
  if (show.dead) {
    deadLetters(scene, view, { ...row, y: bottom + 18 });
    bottom += LANE - 6;
  }
  key(scene, view, bottom + 14);
  if (show.commits) return drawCharges(scene, view, bottom + 54);
  return show.dead ? bottom + 42 : statement(scene, view, bottom + 54);
}

function lane(scene, view, row, number, { position, first, labels, lag, committed }) {
  const { count, pitch, y } = row;
  const { commits } = view.show;
  const oldest = commits ? Math.max(committed, position - 1) : position;
  const start = Math.max(first, Math.min(oldest, first + labels.length + 1 - count));
  // Uncommitted events that do not fit share the first place, so that the commit stays in view.
  const folded = commits && committed < start ? start + 1 - committed : 0;
  const xOf = (offset) => 2 + (offset - start) * pitch;
  text(scene, 2, y - 9, `Partition ${number}`, NOTE);
  if (lag > 0)
    text(scene, count * pitch, y - 9, `lag ${lag}`, {
      ...SMALL,
      anchor: "end",
      tone: first + labels.length - position > 1 ? "warn" : "muted",
    });
  for (let offset = start; offset < start + count; offset++) {
    const isRead = offset < position;
    const tone = !isRead ? "info" : commits && offset >= committed ? "highlight" : "muted";
    const [label, below] =
      folded && offset === start
        ? [`+${folded}`, committed]
        : [labels[offset - first], commits ? offset : undefined];
    event(scene, view, row, offset - start, label, tone, below);
  }
  pointer(scene, xOf(position) + pitch / 2, y + CELL + 1);
  if (commits) bar(scene, xOf(Math.max(committed, start)), y + CELL / 2, CELL + 6);
}

function event(scene, view, { pitch, y }, place, label, tone, offset) {
  const cell = { x: 4 + place * pitch, y, width: pitch - 4, height: CELL };
  if (!label) return rect(scene, cell, { tone: "empty", radius: 3 });
  const kind = new Map(view.state.nodes.broker.state.unusual).get(label);
  const special = tone !== "muted" && { poison: "bad", account: "accent" }[kind];
  rect(scene, cell, { tone: special || tone, radius: 3 });
  const x = cell.x + cell.width / 2;
  text(scene, x, y + 10, label.split(" ")[0], { ...SMALL, strong: true });
  return text(scene, x, y + 24, offset ?? kind ?? "order", CAPTION);
}

function deadLetters(scene, view, row) {
  const labels =
    view.state.nodes.broker.state.strips?.find(({ first }) => first === null)?.labels ?? [];
  const more = labels.length > row.count ? `: ${labels.length} events` : "";
  text(scene, 2, row.y - 9, `Dead-letter queue${more}`, NOTE);
  for (let i = 0; i < row.count; i++) event(scene, view, row, i, labels[i], "warn");
}

function pointer(scene, x, y) {
  path(scene, `M${x} ${y}l6 8h-12z`, { fill: "solid", layer: "shapes" });
}

function bar(scene, x, y, height) {
  rect(scene, around({ x, y }, 4, height), { tone: "ok", fill: "solid", radius: 1 });
}

function key(scene, view, y) {
  const cell = (words, tone) => ({ text: words, tone, fill: "soft", square: true });
  const handled = view.show.commits
    ? [cell("uncommitted", "highlight"), cell("committed", "muted")]
    : [cell("handled", "muted")];
  legend(scene, 3, y + 18, [cell("waiting", "info"), ...handled]);
  pointer(scene, 10, y - 4);
  text(scene, 20, y, "consumer's position", NOTE);
  if (view.show.commits) {
    bar(scene, 166, y, 14);
    text(scene, 174, y, "committed offset", NOTE);
  } else if (recentNotes(view, "retry", 1_000_000).length)
    text(scene, view.width - 2, y, "✕ failed, will retry", {
      ...SMALL,
      anchor: "end",
      tone: "bad",
    });
}

/** The bank's answers to the latest orders, oldest first: paid, twice or skipped. */
function listCharges({ store, t_us }) {
  const paid = new Set();
  return eventsIn(store, "note", t_us - HISTORY_US, t_us)
    .filter(({ name }) => name === "charged" || name === "skipped")
    .map((note) => {
      const label = labelOf(note);
      const outcome = note.name === "skipped" ? "skipped" : paid.has(label) ? "twice" : "paid";
      paid.add(label);
      return { name: label.split(" ")[0], outcome, t_us: note.t_us };
    });
}

/** The double charges since the reader last stopped a consumer, once the count is complete. */
function countTwice(view) {
  const crash = commandsSoFar(view).findLast(({ action }) => action === "crash");
  if (!crash) return null;
  const repeats = listCharges(view).filter(
    ({ outcome, t_us }) => outcome !== "paid" && t_us > crash.t_us,
  );
  if (isRecovering(view, crash, repeats)) return null;
  return repeats.filter(({ outcome }) => outcome === "twice").length;
}

/** Whether the broker has yet to notice the crash, or to redeliver an uncommitted event. */
function isRecovering({ store, t_us }, crash, repeats) {
  if (t_us > crash.t_us + RECOVERY_US_MAX) return false;
  const notes = eventsIn(store, "note", crash.t_us, t_us);
  const left = notes.find(({ name }) => name === "left");
  const due = notes
    .filter(({ name }) => name === "uncommitted")
    .reduce((sum, { fields }) => sum + fields.events, 0);
  const last = due ? repeats[due - 1] : left;
  return !last || t_us < last.t_us + ORDER_US_MAX;
}

/** The customers whose orders reached the bank last. Returns the picture's height. */
function drawCharges(scene, view, y) {
  const count = Math.floor(view.width / 54);
  const pitch = view.width / count;
  text(scene, 2, y, "At the bank, newest on the right", HEADING);
  for (const [i, { name, outcome }] of listCharges(view).slice(-count).entries()) {
    const area = { x: i * pitch + 1, y: y + 12, width: pitch - 3, height: 38 };
    const tone = { paid: "ok", twice: "bad", skipped: "warn" }[outcome];
    const ink = outcome === "twice" ? "inverse" : tone;
    rect(scene, area, { tone, fill: outcome === "twice" ? "solid" : "soft", radius: 10 });
    text(scene, centre(area).x, y + 23, name, { strong: true, tone: ink });
    text(scene, centre(area).x, y + 39, outcome, { ...SMALL, tone: ink });
  }
  return y + 54;
}

/** What the bank did last, the newest at the bottom. Returns the picture's height. */
function statement(scene, { store, t_us }, y) {
  const notes = eventsIn(store, "note", t_us - 10_000_000, t_us).filter(({ name }) => name in BANK);
  text(scene, 2, y, "Bank", HEADING);
  for (const [i, note] of notes.slice(-3).entries()) {
    const [tone, did] = BANK[note.name];
    const [name] = labelOf(note).split(" ");
    const words = note.name === "opened" ? `${did} of ${name}` : `${did} ${name}'s order`;
    text(scene, 52, y + i * 17, words, { ...LABEL, tone });
  }
  return y + 44;
}

function describe(view) {
  const { state, show, store, t_us } = view;
  const { unusual, strips = [] } = state.nodes.broker.state;
  const kinds = new Map(unusual);
  const nameEvent = (label) => (kinds.has(label) ? `${label} (${kinds.get(label)})` : label);
  const failed = recentNotes(view, "retry", 10_000_000).map(labelOf);
  const rows = partitionsOf(view).map(({ owner, position, first, labels, lag, committed }, i) => {
    const head = labels[position - first] ?? "none";
    const next = `${nameEvent(head)}${failed.includes(head) ? ", failed and will be retried" : ""}`;
    return [i, consumerName(owner), next, lag, ...(show.commits ? [position, committed] : [])];
  });
  const offsets = show.commits ? ["Position", "Committed offset"] : [];
  const dead = strips.find(({ first }) => first === null)?.labels ?? [];
  const notes = eventsIn(store, "note", t_us - 10_000_000, t_us).filter(({ name }) => name in BANK);
  const statements = show.commits
    ? listCharges(view)
        .slice(-6)
        .map(({ name, outcome }) => `${name}: ${outcome === "twice" ? "charged twice" : outcome}`)
    : notes.slice(-3).map((note) => `${BANK[note.name][1]} ${labelOf(note)}`);
  return {
    summary: consumersOf(state).map(describeConsumer).join(" "),
    parts: [
      {
        title: "Topic “orders”",
        columns: ["Partition", "Read by", "Next event", "Lag", ...offsets],
        rows,
      },
      show.dead
        ? { title: "Dead-letter queue", items: dead.length ? dead.map(nameEvent) : ["empty"] }
        : { title: "Bank, oldest first", items: statements },
    ],
  };
}

export default definePicture(
  draw,
  {
    twice: countTwice,
    lag: (view) => partitionsOf(view).reduce((sum, { lag }) => sum + lag, 0),
    worst: (view) => Math.max(0, ...partitionsOf(view).map(({ lag }) => lag)),
    uncommitted: (view) =>
      partitionsOf(view).reduce((sum, one) => sum + one.position - one.committed, 0),
  },
  describe,
);
