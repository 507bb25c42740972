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

function draw(scene, view) {
  const { strips } = view.show;
  const queries = queriesOf(view);
  const [x, width] = [2, view.width - 4];
  const letters = Math.floor(width / 7.4);
  const lines = Math.ceil((strips.length > 1 ? 100 : 140) / letters);
  let y = 10;
  for (const [i, count] of strips.entries()) {
    const query = queries[i];
    if (query) drawHeading(scene, query, x, y, width);
    else if (!i)
      text(scene, x, y, "The page has not been loaded yet.", { anchor: "start", tone: "muted" });
    y += LINE + 2;
    if (!i) {
      const room = lines * letters - 2 * lines;
      const sql = query?.sql.length > room ? `${query.sql.slice(0, room - 16)} [...]` : query?.sql;
      if (sql) paragraph(scene, x, y, sql, { ...LABEL, mono: true, room: width });
      y += lines * LINE + 2;
    }
    if (view.show.trips) {
      if (query) drawRoundTrips(scene, query, x, y + 2);
      y += LINE + 8;
    }
    for (const [at, relation] of (query?.touched ?? []).slice(0, count).entries())
      drawStrip(scene, relation, { x, y: y + at * STRIP, width });
    if (view.show.source && query?.touched.length === 1 && query.touched[0].kind === "m")
      drawSource(scene, view.show.source, query, { x, y: y + STRIP, width });
    for (let at = 0; !query && at < count; at++) drawTrack(scene, x, y + at * STRIP, width);
    y += count * STRIP + 6;
  }
  legend(scene, x, y, [
    { text: "table blocks", square: true, tone: "accent" },
    { text: "index blocks", square: true, tone: "info" },
    { text: "not touched", square: true, tone: "track" },
  ]);
  return y + 10;
}

function drawHeading(scene, { title, buffers, budget, verdict }, x, y, width) {
  const isCost = ["ok", "over budget"].includes(verdict);
  const sign = verdict === "ok" ? "✓" : "✗";
  const words = isCost ? `${counted(buffers, "buffer")}, budget ${number(budget)}` : verdict;
  const tone = verdict === "ok" ? "ok" : "bad";
  text(scene, x, y, title, { ...LABEL, strong: true });
  text(scene, x + width, y, `${sign} ${words}`, { anchor: "end", size: "small", tone });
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

/** The table that a materialised view saves the query from reading. */
function drawSource(scene, name, { verdict }, { x, y, width }) {
  const isStale = verdict.includes("stale");
  const [words, tone] = isStale ? ["differs from the page", "bad"] : ["not read", "muted"];
  text(scene, x, y, `table ${name}`, LABEL);
  text(scene, x + width, y, words, { anchor: "end", size: "small", tone });
  const track = drawTrack(scene, x, y, width);
  if (isStale) rect(scene, track, { tone, dashed: true, radius: 2 });
}

function queriesOf({ state }) {
  return state.nodes.pg.state.queries;
}

function problems(moment) {
  const queries = queriesOf(moment);
  return queries.length ? queries.filter(({ verdict }) => verdict !== "ok").length : null;
}

const ofFirst = (name) => [name, (moment) => queriesOf(moment)[0]?.[name]];
export default definePicture(draw, {
  ...Object.fromEntries(["buffers", "rows", "queries"].map(ofFirst)),
  problems,
});
