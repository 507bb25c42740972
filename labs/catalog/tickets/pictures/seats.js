// Two customers, the servers that sell to them, and the seats with the names of their buyers.
import {
  around,
  centre,
  definePicture,
  edge,
  link,
  recentNotes,
  rect,
  SMALL,
  server,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const CUSTOMERS = { Ana: "1", Ben: "2" }; // and their tones
const COLUMNS = 8;
const SEATS = 2 * COLUMNS;
const SPAN_US = 120_000_000;

function draw(scene, view) {
  const { nodes } = view.state;
  const reach = Math.min(view.width / 2 - 54, 190);
  const at = (across, y) => ({ x: view.width / 2 + across * reach, y });
  const places = { s1: at(-1, 96), s2: at(1, 96), s3: at(0, 166) };
  const servers = Object.keys(places).filter((id) => id in nodes);
  const boxes = Object.fromEntries(servers.map((id) => [id, around(places[id], 104, 44)]));
  const end = (a, b) => [a, edge(boxes[a], centre(boxes[b]))];
  for (const [i, [name, tone]] of Object.entries(CUSTOMERS).entries()) {
    boxes[name] = around(at(2 * i - 1, 18), 76, 28);
    server(scene, view, boxes[name], { title: name, tone, radius: 14 });
    const id = nodes[name].state.server || servers[i];
    const way = wire(scene, end(name, id)[1], end(id, name)[1]);
    traffic(scene, view, way, name, id, () => ({ tone, fill: "soft" }));
    traffic(
      scene,
      view,
      (part) => way(1 - part),
      id,
      name,
      () => ({ tone, leg: 0 }),
    );
  }
  const look = (kind, { buyer }) => ({
    tone: CUSTOMERS[buyer],
    r: 4,
    leg: kind === "Vote" ? 0 : -1,
  });
  for (const [i, id] of servers.entries()) {
    for (const other of servers.slice(0, i))
      link(scene, view, end(other, id), end(id, other), { look });
    const { asks_about, role } = nodes[id].state;
    const doing = asks_about
      ? `seat ${asks_about} free?`
      : role === "alone"
        ? "no majority"
        : "ready";
    server(scene, view, boxes[id], {
      node: nodes[id],
      title: `Server ${i + 1}`,
      lines: [doing],
      tone: "plain",
    });
  }
  drawSeats(scene, view, 200);
  return 306;
}

/** The two rows that hold the latest sales. */
function drawSeats(scene, view, top) {
  const buyers = buyersOf(view);
  const rows = Math.ceil(Math.max(SEATS, ...buyers.keys()) / COLUMNS);
  const step = Math.min(view.width / COLUMNS, 64);
  const left = (view.width - COLUMNS * step) / 2;
  for (let i = 0; i < SEATS; i++) {
    const seat = rows * COLUMNS - SEATS + i + 1;
    const [x, y] = [left + ((i % COLUMNS) + 0.5) * step, top + 25 + Math.floor(i / COLUMNS) * 54];
    const names = buyers.get(seat) ?? [];
    const isTwice = names.length > 1;
    const style = isTwice
      ? { tone: "bad", fill: "solid" }
      : { tone: CUSTOMERS[names[0]] ?? "empty" };
    rect(scene, around({ x, y }, step - 5, 48), { radius: 9, ...style });
    const lines = [step > 55 ? `seat ${seat}` : seat, ...names.slice(0, 2)];
    for (const [n, words] of lines.entries()) {
      const tone = isTwice ? "inverse" : n ? undefined : "muted";
      text(scene, x, y + (n - (lines.length - 1) / 2) * 14, words, { ...SMALL, tone });
    }
  }
}

/** seat -> its buyers. A retry can confirm a seat to the same buyer again, which is one sale. */
function buyersOf(moment) {
  const buyers = new Map();
  for (const { fields } of recentNotes(moment, "sold", SPAN_US))
    buyers.set(fields.seat, [...new Set([...(buyers.get(fields.seat) ?? []), fields.buyer])]);
  return buyers;
}

function sold({ state }) {
  return Object.values(state.nodes).reduce((sum, node) => sum + (node.state.sold ?? 0), 0);
}

function soldTwice(moment) {
  return [...buyersOf(moment).values()].filter((names) => names.length > 1).length;
}

/** The running servers that need a majority and cannot reach one. */
function countStuck({ state, settings }) {
  if (!settings.more_than_half) return null;
  const running = Object.values(state.nodes).filter(
    ({ kind, status }) => kind === "server" && status === "up",
  );
  const reaches = (a, b) =>
    !state.links.some(({ src, dst, how }) => src === a.id && dst === b.id && how.cut);
  const countVotes = (node) => running.filter((other) => reaches(node, other)).length;
  return running.filter((node) => 2 * countVotes(node) <= settings.servers).length;
}

function describe(view) {
  const { nodes, links } = view.state;
  const name = (id) => `Server ${id.slice(1)}`;
  const items = ["s1", "s2", "s3"]
    .filter((id) => id in nodes)
    .map((id) => {
      const doing = nodes[id].state.role === "alone" ? "has no majority" : "is running";
      const cuts = links.filter(({ src, dst, how }) => src === id && how.cut && /^s\d/.test(dst));
      const cut = cuts.length
        ? `, cut off from ${cuts.map(({ dst }) => name(dst)).join(" and ")}`
        : "";
      return `${name(id)} ${nodes[id].status === "down" ? "is stopped" : doing}${cut}.`;
    });
  const seats = [...buyersOf(view)].sort(([a], [b]) => a - b).slice(-SEATS);
  const sales = seats.map(([seat, names]) => `Seat ${seat}: ${names.join(" and ")}`);
  return {
    summary: `Seats that were sold twice: ${soldTwice(view)}.`,
    parts: [
      { title: "Servers", items },
      { title: "Buyers", items: sales },
    ],
  };
}

export default definePicture(draw, { sold, soldTwice, countStuck }, describe);
