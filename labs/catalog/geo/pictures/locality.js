// A user in Frankfurt and a database in Washington. Below the map, each region has its code and its
// data, and a bar shows every round trip of the last page.
import {
  CAPTION,
  definePicture,
  LABEL,
  legend,
  link,
  messagesIn,
  path,
  recentOperations,
  rect,
  server,
  side,
  text,
} from "/static/player/drawing.js";
import { distance, map, route } from "./map.js";

const [USER, EDGE, REPLICA] = ["user", "edge", "replica"].map((id) => `${id}-frankfurt`);
const [ORIGIN, DATABASE] = ["origin", "database"].map((id) => `${id}-washington`);
const TONES = { Request: 1, Response: 1, Query: 2, Rows: 2 };
const SCALE_MS = 500;

function draw(scene, view) {
  const { nodes } = view.state;
  const atEdge = nodes[EDGE].state.slot > 0;
  const { slot, stores, lag_ms } = nodes[REPLICA].state;
  const lag = stores ? `${lag_ms} ms behind` : "still empty";
  const { frankfurt, washington } = map(scene, view, 100, 128);
  const look = (kind) => TONES[kind] && { tone: TONES[kind] };
  route(scene, view, [frankfurt, [USER, EDGE]], [washington, [ORIGIN, DATABASE]], look);
  distance(scene, frankfurt, washington);
  const rows = [
    [washington, ORIGIN, "Code at the origin", !atEdge, DATABASE, "Database", "takes all writes"],
    [frankfurt, EDGE, "Code at the edge", atEdge, REPLICA, "Read replica", slot && lag],
  ];
  for (const [{ card, title }, app, name, runs, data, kind, says] of rows) {
    const box = (y, height) => ({ x: card.x + 8, y: card.y + y, width: card.width - 16, height });
    const [upper, lower] = [box(26, 28), box(80, 42)];
    const unused = { tone: "empty", dashed: true };
    rect(scene, card, { tone: "wire", fill: "tint", radius: 10, layer: "back" });
    const words = app === EDGE ? `${title}: user` : title;
    text(scene, side(card, "top").x, card.y + 13, words, { strong: true });
    server(scene, view, upper, {
      title: runs ? name : "no code",
      ...(runs ? { tone: 1 } : unused),
    });
    const content = { title: kind, tone: 2, lines: [says] };
    server(scene, view, lower, { title: "no data", ...(says ? content : unused) });
    if (runs && says)
      link(scene, view, [app, side(upper, "bottom")], [data, side(lower, "top")], {
        look: (one) => one === "Query" && { tone: 2, r: 4 },
      });
  }
  const { x } = washington.card;
  lastPage(scene, view, { x, y: 246, width: frankfurt.card.x + frankfurt.card.width - x });
  legend(scene, x, 307, [
    { text: "page request and response", tone: 1 },
    { text: "query or result", tone: 2 },
  ]);
  return 317;
}

/** One block for each message of the page, as long as its way took. */
function lastPage(scene, view, { x, y, width }) {
  const page = recentOperations(view, 1_500_000).at(-1);
  const bar = { x, y: y + 14, width, height: 16 };
  rect(scene, bar, { tone: "track", fill: "tint", radius: 2 });
  const goal = x + (width * view.show.limit_ms) / SCALE_MS;
  path(scene, `M${goal} ${y + 30}v5`, { thick: true });
  text(scene, goal - 4, y + 42, `goal: ${view.show.limit_ms} ms`, LABEL);
  text(scene, x + width, y + 42, `${SCALE_MS} ms`, { ...CAPTION, anchor: "end" });
  text(scene, x, y + 5, "Where the last page spent its time", LABEL);
  if (!page) return;
  const xOf = (t_us) => x + width * Math.min(1, (t_us - page.invoke.t_us) / (SCALE_MS * 1000));
  for (const { type, t_us, arrives_us } of messagesIn(view, page.invoke.t_us - 1, page.t_us)) {
    const block = { ...bar, x: xOf(t_us), width: Math.max(1, xOf(arrives_us) - xOf(t_us) - 1) };
    if (TONES[type]) rect(scene, block, { tone: TONES[type], fill: "solid", radius: 1 });
  }
}

export default definePicture(draw, {
  page_ms: ({ state }) => state.nodes[USER].state.page_us / 1000 || null,
});
