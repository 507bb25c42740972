// Two workers buy one jacket. Above them are the lock servers with their leases, and below them is
// the store, which lists the writes that it has accepted or refused for this jacket.
import {
  around,
  definePicture,
  eventsIn,
  HEADING,
  LABEL,
  link,
  rect,
  remaining,
  SMALL,
  server,
  side,
  text,
} from "/static/player/drawing.js";
import { follows, jacket, lockBox, lockOf, WORKER_TONES } from "./lease.js";

const PAST_US = 30_000_000;
const OUTCOMES = {
  sold: ["✓ sold", "ok"],
  oversold: ["✗ sold twice", "bad"],
  changed: ["rejected: row changed", "warn"],
  fenced: ["rejected: old token", "warn"],
};
const PHASES = {
  waiting: "waits for the lock",
  reading: "reads the stock",
  working: "works",
  writing: "writes 0",
  retrying: "backs off",
  frozen: "frozen",
};

function draw(scene, view) {
  const { state, settings, width } = view;
  const count = follows(view, "locking") ? settings.lock_servers : 0;
  const span = Math.min(width - 4, 600);
  const across = (part) => (width - span) / 2 + part * span;
  const top = count ? 106 : 4;
  const store = around({ x: width / 2, y: top + (count ? 162 : 182) }, Math.min(span, 350), 96);
  const locks = Array.from({ length: count }, (_, i) => ({
    node: state.nodes[`lock${i + 1}`],
    box: around({ x: across((i + 0.5) / count), y: 37 }, Math.min(170, span / count - 8), 68),
  }));
  for (const [i, [id, tone]] of Object.entries(WORKER_TONES).entries()) {
    const box = { x: across(i) - i * 136, y: top, width: 136, height: 84 };
    const look = (kind) =>
      kind !== "Offer" && {
        tone: kind === "Refused" ? "bad" : tone,
        r: kind === "Renew" ? 4 : 6,
        leg: ["Granted", "Value", "Written", "Refused", "Confirmed"].includes(kind) ? 0 : -1,
      };
    const shelf = { x: store.x + (0.3 + 0.4 * i) * store.width, y: store.y };
    link(scene, view, [id, side(box, "bottom")], ["store", shelf], { look });
    for (const lock of locks) {
      const foot = side(lock.box, "bottom");
      const end = { ...foot, x: foot.x + (i ? 24 : -24) };
      link(scene, view, [id, side(box, "top")], [lock.node.id, end], { look });
    }
    server(scene, view, box, readWorker(view, state.nodes[id], locks));
  }
  for (const [i, { node, box }] of locks.entries()) {
    const { holder, token } = lockOf(node, "jacket");
    lockBox(scene, view, box, {
      node,
      key: "jacket",
      title: count > 1 ? `Lock server ${i + 1}` : "Lock server",
      words: follows(view, "fencing") ? `${holder}, token ${token}` : holder,
      tone: WORKER_TONES[holder],
    });
  }
  shop(scene, view, store);
  return store.y + store.height + 2;
}

function readWorker(view, { id, state }, locks) {
  const { role, says, will_freeze } = state;
  const [, token] = /token (\d+)/.exec(says) ?? [];
  const [, read] = /read (\d+)/.exec(says) ?? [];
  const votes = locks.filter(({ node }) => lockOf(node, "jacket").holder === id).length;
  const lock = follows(view, "fencing") ? `token ${token}` : "the lock";
  const lost = follows(view, "fencing") ? `${lock}, no lease` : "lease has expired";
  const belief = votes ? `holds ${lock}` : { text: lost, tone: "bad", strong: true };
  const counted = locks.length > 1 && role !== "idle" && `${votes} of ${locks.length} votes`;
  const doing = role === "idle" ? says || "idle" : (PHASES[role] ?? "starts");
  const left = remaining(view, id, "work") ?? remaining(view, id, "wake");
  return {
    title: `${id}'s worker`,
    tone: role === "frozen" ? "warn" : WORKER_TONES[id],
    dashed: role === "frozen",
    lines: [
      read ? `saw ${read} left, ${doing}` : doing,
      will_freeze ? { text: "will freeze", tone: "warn" } : counted || (token ? belief : ""),
    ],
    level: left === undefined ? 0 : 1 - left,
  };
}

function shop(scene, view, area) {
  const { state, t_us } = view;
  const { x, y } = area;
  const {
    value: stock = 0,
    version = 0,
    token: highest = 0,
  } = state.nodes.store.state.rows[0] ?? {};
  const notes = eventsIn(view.store, "note", t_us - PAST_US, t_us);
  const writes = listWrites(notes);
  rect(scene, area, { radius: 8, tone: writes.at(-1)?.name === "oversold" ? "bad" : "plain" });
  jacket(scene, x + 38, y + 14, stock > 0);
  text(scene, x + 38, y + 78, version ? `${stock} left` : "not open", { strong: true });
  text(scene, x + 80, y + 18, "Store", HEADING);
  const checks = follows(view, "fencing")
    ? `highest token seen: ${highest}`
    : follows(view, "compare_and_set") && `row version ${version}`;
  const right = x + area.width - 10;
  text(scene, right, y + 18, checks || "accepts every write", { ...SMALL, anchor: "end" });
  for (const [i, write] of writes.slice(-2).entries()) {
    const [words, tone] = OUTCOMES[write.name];
    const admitted = notes.find((one) => one.name === "admitted" && one.t_us === write.t_us);
    const token = follows(view, "fencing") && (admitted ?? write).fields.token;
    const who = `${write.fields.worker}${token ? `, token ${token}` : " writes 0"}`;
    const line = y + 47 + 26 * i;
    rect(
      scene,
      { x: x + 76, y: line - 11, width: area.width - 82, height: 22 },
      { tone, fill: "tint" },
    );
    text(scene, x + 81, line, who, LABEL);
    text(scene, right, line, words, { ...SMALL, anchor: "end", tone, strong: true });
  }
}

function listWrites(notes) {
  return notes
    .slice(notes.findLastIndex(({ name }) => name === "delivered") + 1)
    .filter(({ name }) => name in OUTCOMES);
}

function describe(view) {
  const { nodes } = view.state;
  const length = follows(view, "locking") ? view.settings.lock_servers : 0;
  const locks = Array.from({ length }, (_, i) => ({ node: nodes[`lock${i + 1}`] }));
  const workers = Object.keys(WORKER_TONES).map((id) => {
    const { title, lines } = readWorker(view, nodes[id], locks);
    const states = lines.filter(Boolean).map((line) => line.text ?? line);
    return `${title}: ${states.join(", ")}`;
  });
  const rows = locks.map(({ node }, i) => {
    const left = remaining(view, node.id, "lease of jacket") ?? 0;
    return [i + 1, lockOf(node, "jacket").holder || "nobody", `${Math.round(100 * left)} %`];
  });
  const writes = listWrites(eventsIn(view.store, "note", view.t_us - PAST_US, view.t_us));
  const { value = 0, version = 0, token = 0 } = nodes.store.state.rows[0] ?? {};
  const check = follows(view, "fencing")
    ? `has seen tokens up to ${token}`
    : follows(view, "compare_and_set") && `accepts a write only for row version ${version}`;
  return {
    summary: version
      ? `Jackets left: ${value}. The store ${check || "accepts every write"}.`
      : "The store is not open yet.",
    parts: [
      { title: "Workers", items: workers },
      { title: "The lock", columns: ["Lock server", "Holder", "Lease left"], rows },
      {
        title: "Writes for this jacket",
        items: writes.map(({ name, fields }) => `${fields.worker}: ${OUTCOMES[name][0]}`),
      },
    ],
  };
}

export default definePicture(draw, {}, describe);
