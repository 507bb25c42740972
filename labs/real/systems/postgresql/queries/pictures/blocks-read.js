// The queries of a page, each with a strip for every table and index whose blocks it has touched.
import {
  circle,
  definePicture,
  LABEL,
  LINE,
  legend,
  paragraph,
  rect,
  text,
} from "/static/player/drawing.js";

const KINDS = { r: "table", i: "index", m: "view" };
const TONES = { r: "accent", i: "info", m: "accent" };
const STRIP = 28;
const BLOCK_MAX = 14; // so that a single block does not look like a whole table
const number = (value) => value.toLocaleString("en");
const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
const tablesFirst = (a, b) => b.kind.localeCompare(a.kind) || a.name.localeCompare(b.name);

function draw(scene, view) {
  const { strips } = view.show;
  const queries = queriesOf(view);
  const [x, width] = [2, view.width - 4];
  const letters = Math.floor(width / 7.4);
  const lines = Math.ceil((strips.length > 1 ? 100 : 140) / letters);
  const isSecret = view.hidden?.includes("rows"); // the reader is about to predict them
  let y = 10;
  for (const [i, count] of strips.entries()) {
    const query = queries[i];
    if (queries.length && !query) break; // the run has another page than the figure
    const { title, sql } = query ?? view.show.page[i];
    text(scene, x, y, title, { ...LABEL, strong: true });
    if (!isSecret) drawVerdict(scene, query, x + width, y);
    y += LINE + 2;
    if (!i) {
      const room = lines * letters - 2 * lines;
      const shown = sql.length > room ? `${sql.slice(0, room - 16)} [...]` : sql;
      paragraph(scene, x, y, shown, { ...LABEL, mono: true, room: width });
      y += lines * LINE + 2;
    }
    if (view.show.trips) {
      if (query) drawRoundTrips(scene, query, x, y + 2);
      y += LINE + 8;
    }
    const touched = (query?.touched ?? []).slice(0, count).sort(tablesFirst);
    for (const [at, relation] of touched.entries())
      (isSecret ? drawBlocks : drawStrip)(scene, relation, { x, y: y + at * STRIP, width });
    if (view.show.source && query?.touched.length === 1 && query.touched[0].kind === "m")
      drawSource(scene, view.show.source, { x, y: y + STRIP, width });
    for (let at = 0; !query && at < count; at++) drawTrack(scene, x, y + at * STRIP, width);
    if (!isSecret && query?.buffers > query?.blocks) {
      const words = `${counted(query.blocks, "block")}, some used repeatedly: ${counted(query.buffers, "buffer")}`;
      text(scene, x, y + touched.length * STRIP, words, { ...LABEL, tone: "muted" });
    }
    y += count * STRIP + LINE + 4;
  }
  legend(scene, x, y, [
    { text: "table blocks", square: true, tone: "accent" },
    { text: "index blocks", square: true, tone: "info" },
    { text: "not touched", square: true, tone: "track" },
  ]);
  if (!view.show.sample) return y + 10;
  drawSample(scene, view.show.sample, queries[0]?.sample ?? [], { x, y: y + 14, width });
  return y + 62;
}

function drawVerdict(scene, query, x, y) {
  const say = (words, tone) => text(scene, x, y, words, { anchor: "end", size: "small", tone });
  if (!query) return say("not run yet", "muted");
  const { buffers, budget, verdict } = query;
  const isCost = ["ok", "over budget"].includes(verdict);
  const words = isCost ? `${counted(buffers, "buffer")}, budget ${number(budget)}` : verdict;
  return verdict === "ok" ? say(`✓ ${words}`, "ok") : say(`✗ ${words}`, "bad");
}

/** One value as the page shows it, beside the value that it should show. */
function drawSample(scene, title, values, { x, y, width }) {
  const isStale = values[0] !== values[1];
  const room = width / 2 - 12;
  for (const [i, place] of ["Page", "Tables"].entries()) {
    const area = { x: x + i * (width - room), y, width: room, height: 44 };
    const middle = area.x + room / 2;
    const value = /^\d+$/.test(values[i]) ? number(Number(values[i])) : (values[i] ?? "–");
    rect(scene, area, { tone: isStale ? ["bad", "ok"][i] : "plain", dashed: isStale && !i });
    text(scene, middle, y + 13, `${place}: ${title}`, { size: "small", room });
    text(scene, middle, y + 31, value, { strong: true, room });
  }
  if (values.length) text(scene, x + width / 2, y + 22, isStale ? "≠" : "=", { strong: true });
}

function drawRoundTrips(scene, { queries }, x, y) {
  text(scene, x, y, "round trips", { ...LABEL, tone: "muted" });
  for (let i = 0; i < Math.min(queries, 21); i++)
    circle(scene, { x: x + 82 + 11 * i, y }, 4, { fill: "solid" });
}

function drawTrack(scene, x, y, width) {
  const track = { x, y: y + 8, width, height: 10 };
  rect(scene, track, { tone: "track", fill: "solid", radius: 2 });
  return track;
}

/** Each mark stands for an equal slice of the relation, of which at least one block was touched. */
function drawStrip(scene, { name, kind, blocks, touched, marks }, { x, y, width }) {
  const count = `${number(touched)} of ${counted(blocks, "block")}`;
  text(scene, x, y, `${KINDS[kind] ?? "relation"} ${name}`, { ...LABEL, room: width - 125 });
  text(scene, x + width, y, count, { anchor: "end", size: "small", tone: "muted" });
  const strip = drawTrack(scene, x, y, Math.min(width, blocks * BLOCK_MAX));
  const step = strip.width / marks.length;
  // scattered blocks fill only a part of their slices
  const share = (touched / blocks) * (marks.length / marks.replaceAll("0", "").length);
  const isSparse = blocks > marks.length && share < 0.7;
  for (const { index, 0: run } of marks.matchAll(isSparse ? /1/g : /1+/g)) {
    const length = isSparse ? Math.max(1, share * step) : run.length * step;
    const part = { ...strip, x: x + index * step, width: length };
    rect(scene, part, { tone: TONES[kind] ?? "plain", fill: "solid", radius: isSparse ? 0 : 2 });
  }
}

/** A relation with its size, but without what the query has touched. */
function drawBlocks(scene, { name, kind, blocks }, { x, y, width }) {
  text(scene, x, y, `${KINDS[kind] ?? "relation"} ${name}`, { ...LABEL, room: width - 125 });
  text(scene, x + width, y, `? of ${counted(blocks, "block")}`, { anchor: "end", size: "small" });
  const count = Math.min(blocks, Math.floor(width / BLOCK_MAX));
  for (let at = 0; at < count; at++) {
    const block = { x: x + at * BLOCK_MAX, y: y + 8, width: BLOCK_MAX - 3, height: 10 };
    rect(scene, block, { tone: TONES[kind] ?? "plain", radius: 2 });
  }
}

/** The table that a materialised view saves the query from reading. */
function drawSource(scene, name, { x, y, width }) {
  text(scene, x, y, `table ${name}`, LABEL);
  text(scene, x + width, y, "not read by the page", {
    anchor: "end",
    size: "small",
    tone: "muted",
  });
  drawTrack(scene, x, y, width);
}

function queriesOf({ state }) {
  return state.nodes.pg.state.queries;
}

function problems(moment) {
  const queries = queriesOf(moment);
  return queries.length ? queries.filter(({ verdict }) => verdict !== "ok").length : null;
}

const ofFirst = (name) => [name, (moment) => queriesOf(moment)[0]?.[name]];
function describe(view) {
  const queries = queriesOf(view);
  if (!queries.length || view.hidden?.includes("rows")) {
    const items = view.show.page.map(({ title, sql }) => `${title}: ${sql}`);
    return {
      summary: "What the page reads is not shown yet.",
      parts: [{ title: "Queries", items }],
    };
  }
  const parts = queries.map(({ title, sql, queries: trips, touched }) => ({
    title,
    items: [
      sql,
      ...(view.show.trips ? [counted(trips, "round trip")] : []),
      ...touched.toSorted(tablesFirst).map(({ name, kind, blocks, touched: read }) => {
        return `${KINDS[kind] ?? "relation"} ${name}: ${number(read)} of ${counted(blocks, "block")}`;
      }),
    ],
  }));
  const verdicts = queries.map(
    ({ title, buffers, budget, verdict }) =>
      `${title}: ${verdict}, with ${counted(buffers, "buffer")} of a budget of ${number(budget)}.`,
  );
  const [shown, stored] = queries[0].sample ?? [];
  if (view.show.sample && shown)
    verdicts.push(`The ${view.show.sample} is ${shown} on the page, and ${stored} in the tables.`);
  return { summary: verdicts.join(" "), parts };
}

export default definePicture(
  draw,
  {
    ...Object.fromEntries(["buffers", "rows", "queries"].map(ofFirst)),
    problems,
  },
  describe,
);
