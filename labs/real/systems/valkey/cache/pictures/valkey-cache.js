// A Valkey cache: its memory, the products that it holds by popularity, and the client's reads.
import {
  cells,
  definePicture,
  gauge,
  legend,
  recentNotes,
  rect,
  text,
} from "/static/player/drawing.js";

const COLUMNS = 20;
const ROW = 14;
const READS = {
  h: { tone: "ok", fill: "solid" },
  m: { tone: "warn" },
  r: { tone: "bad", fill: "solid" },
};

function draw(scene, view) {
  const { cache, client } = view.state.nodes;
  const { products, bestsellers, reads_per_s, reads_shown } = view.constants;
  const stopped = { down: "killed", paused: "paused" }[cache.status];
  const area = { x: 2, y: 2, width: view.width - 4, height: 252 };
  const inside = { x: 12, width: view.width - 24 };
  const line = (y, left, right, style = {}) => {
    text(scene, inside.x, y, left, { anchor: "start", size: "small", ...style });
    text(scene, inside.x + inside.width, y, right, { anchor: "end", size: "small", ...style });
  };
  const { policy, used, limit, evicted, expired, refused } = cache.state;
  const megabytes = (bytes) => (bytes / 2 ** 20).toFixed(1);

  rect(scene, area, { radius: 10, tone: stopped ? "muted" : "plain", dashed: Boolean(stopped) });
  view.clickable({ type: "node", id: cache.id }, area, "the cache");
  line(17, "Valkey", stopped ?? (policy || (view.t_us ? "starting" : "off")), {
    size: "normal",
    strong: true,
  });
  const memory = limit ? `${megabytes(used)} of ${megabytes(limit)} MB` : "";
  line(37, memory, `${evicted} evicted/s, ${expired} expired/s`);
  const tone = refused ? "bad" : "info";
  gauge(scene, { ...inside, y: 48, height: 8 }, limit && used / limit, { tone });
  line(72, `${products} products, the most popular first`, client.state.scanning ? "scanning" : "");
  const cached = cache.status === "down" ? "" : cache.state.cached;
  drawProducts(scene, view.constants, { ...inside, y: 84 }, cached, client.state.scanning);
  legend(scene, inside.x, 240, [
    { text: "cached", square: true, tone: "info" },
    { text: `top ${bestsellers}, cached`, square: true, tone: "leader" },
    { text: "scan", square: true, tone: "accent", fill: "none", thick: true },
  ]);

  line(270, "The client's latest reads", client.state.reads && `up to ${reads_per_s} per second`);
  const { reads } = client.state;
  const latest = Array.from({ length: reads_shown }, (_, i) => READS[reads[i]] ?? null);
  cells(scene, { ...inside, y: 281, height: 16 }, latest);
  legend(scene, inside.x, 312, [
    { text: "hit", square: true, ...READS.h },
    { text: "miss", square: true, fill: "soft", ...READS.m },
    { text: "miss, and SET refused", square: true, ...READS.r },
  ]);
  return 322;
}

function drawProducts(
  scene,
  { products, bestsellers, scan_width },
  { x, y, width },
  cached,
  scanning,
) {
  const step = width / COLUMNS;
  for (let i = 0; i < products; i++) {
    const place = { x: x + (i % COLUMNS) * step, y: y + Math.floor(i / COLUMNS) * ROW };
    const cell = { ...place, width: step - 2, height: ROW - 2 };
    const style =
      cached[i] === "1"
        ? { tone: i < bestsellers ? "leader" : "info", fill: "solid" }
        : { tone: i < bestsellers ? "leader" : "empty", dashed: i < bestsellers };
    rect(scene, cell, { radius: 2, ...style });
    if (scanning && i + 1 >= scanning && i + 1 < scanning + scan_width)
      rect(scene, cell, { radius: 2, tone: "accent", fill: "none", thick: true });
  }
}

/** The fewest bestsellers that were cached at any time during the latest scan. */
function kept(moment) {
  return recentNotes(moment, "scanned", moment.t_us).at(-1)?.fields.kept;
}

function describe({ state, constants: { products, bestsellers } }) {
  const { cache, client } = state.nodes;
  const { policy, used, limit, evicted, expired } = cache.state;
  const count = (letters, letter) => [...(letters ?? "")].filter((one) => one === letter).length;
  const cached = cache.status === "down" ? "" : (cache.state.cached ?? "");
  const { reads, scanning } = client.state;
  const items = [
    `Cached: ${count(cached, "1")} of ${products} products.`,
    `Of the top ${bestsellers}: ${count(cached.slice(0, bestsellers), "1")}.`,
    `Memory: ${limit ? Math.round((100 * used) / limit) : 0} % full.`,
    `Each second: ${evicted ?? 0} evicted, ${expired ?? 0} expired.`,
    `Latest reads: ${count(reads, "h")} hit, ${count(reads, "m")} missed, and ${count(reads, "r")} missed with SET refused.`,
  ];
  const running = policy ? `runs with the policy ${policy}` : "is starting";
  const doing = { down: "is killed", paused: "is paused" }[cache.status] ?? running;
  return {
    summary: `Valkey ${doing}.${scanning ? " A scan is reading every product." : ""}`,
    parts: [{ title: "The cache", items }],
  };
}

export default definePicture(draw, { kept }, describe);
