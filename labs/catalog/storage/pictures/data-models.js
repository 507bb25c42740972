// @ts-check
// The same values as each kind of store packs them. A box can only be read as a whole, so all its
// values travel to the tray at the bottom, whether the query needs them or not.
import {
  around,
  between,
  cells,
  centre,
  circle,
  commandsSoFar,
  definePicture,
  HEADING,
  legend,
  NOTE,
  path,
  recentNotes,
  rect,
  ring,
  SMALL,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Point, Scene, Style, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {{name: string, city: string, likes: number, friends: string[]}} Member */
/** @typedef {{field: string, words: string | number, area: Area}} Value */
/** @typedef {{id: string, values: Value[], box?: Area, line?: Point[]}} Unit */

const [TOP, HEIGHT, CHIP] = [20, 204, 20];
const VALUES = 32;
const VALUES_MAX = 12; // for a query that the shop can afford
/** @type {Record<string, string>} */
const QUERIES = { profile: "Profile", city: "Oslo", likes: "Likes", friends: "Friends" };
const TRAVEL_US = 600_000;
/** @type {Record<string, Tone>} */
const TONES = { name: 1, city: 2, likes: 3, friends: "accent" };
/** @type {Record<string, string>} */
const TITLES = {
  "key-value": "Each key has one blob",
  document: "Documents, and below them an index on the city",
  columnar: "Each column is stored on its own",
  graph: "A member is a node, and a friendship is an edge",
};

/**
 * The member's values in these fields, without their places.
 * @param {Member} member
 * @param {(keyof Member)[]} fields
 */
function valuesOf(member, ...fields) {
  return fields.flatMap((field) => [member[field]].flat().map((words) => ({ field, words })));
}

/**
 * Puts values side by side, in a row that has room for `places` of them.
 * @param {Omit<Value, "area">[]} values
 * @param {Area} box
 * @param {number} y
 * @param {number} places
 * @returns {Value[]}
 */
function inRow(values, box, y, places) {
  const step = (box.width - 6) / places;
  return values.map((value, i) => ({
    ...value,
    area: { x: box.x + 4 + i * step, y, width: step - 2, height: CHIP },
  }));
}

/** @type {Record<string, (frame: Area, members: Member[]) => Unit[]>} */
const LAYOUTS = {
  "key-value": (frame, members) =>
    members.map((member, i) => {
      const values = valuesOf(member, "name", "city", "likes", "friends");
      const width = (frame.width * values.length) / 6;
      const box = { x: frame.x, y: TOP + i * 34, width, height: 28 };
      return {
        id: `row ${member.name}`,
        box,
        values: inRow(values, box, box.y + 4, values.length),
      };
    }),

  document(frame, members) {
    const documents = members.map((member, i) => {
      const [x, y] = [frame.x + ((i % 2) * (frame.width + 6)) / 2, TOP + Math.floor(i / 2) * 52];
      const box = { x, y, width: (frame.width - 6) / 2, height: 48 };
      const own = inRow(valuesOf(member, "name", "city", "likes"), box, y + 3, 3);
      const friends = inRow(valuesOf(member, "friends"), box, y + 25, 3);
      return { id: `row ${member.name}`, box, values: [...own, ...friends] };
    });
    const cities = [...new Set(members.map(({ city }) => city))].sort();
    const step = (frame.width + 6) / cities.length;
    const index = cities.map((city, i) => {
      const box = { x: frame.x + i * step, y: TOP + 162, width: step - 6, height: 42 };
      const names = members.flatMap((one) => (one.city === city ? valuesOf(one, "name") : []));
      return { id: `index ${city}`, box, values: inRow(names, box, box.y + 19, 2) };
    });
    return [...documents, ...index];
  },

  columnar(frame, members) {
    const edges = [0, 0.2, 0.4, 0.6, 1].map((part) => frame.x + part * (frame.width + 8));
    return /** @type {(keyof Member)[]} */ (Object.keys(TONES)).map((field, k) => {
      const box = { x: edges[k], y: TOP, width: edges[k + 1] - edges[k] - 8, height: HEIGHT };
      const values = members.flatMap((member, i) =>
        inRow(valuesOf(member, field), box, TOP + 10 + i * 33, field === "friends" ? 3 : 1),
      );
      return { id: `column ${field}`, box, values };
    });
  },

  graph(frame, members) {
    const oval = { x: frame.x + 36, y: TOP + 24, width: frame.width - 72, height: HEIGHT - 48 };
    const points = ring(oval, members.length);
    const places = Object.fromEntries(members.map(({ name }, i) => [name, points[i]]));
    return members.flatMap((member) => {
      const box = around(places[member.name], 92, 48);
      const name = inRow(valuesOf(member, "name"), box, box.y + 3, 1);
      const rest = inRow(valuesOf(member, "city", "likes"), box, box.y + 25, 2);
      const edges = member.friends
        .filter((friend) => friend > member.name)
        .map((friend) => {
          const line = [places[member.name], places[friend]];
          const area = around(between(line[0], line[1], 0.5), 12, 12);
          const values = [{ field: "friends", words: "", area }];
          return { id: `edge ${member.name} ${friend}`, line, values };
        });
      return [{ id: `node ${member.name}`, box, values: [...name, ...rest] }, ...edges];
    });
  },
};

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { says: model, members, units: read, answer } = view.state.nodes.store.state;
  const width = Math.min(view.width - 4, 560);
  const frame = { x: (view.width - width) / 2, y: TOP, width, height: HEIGHT };
  const units = LAYOUTS[model](frame, members);
  text(scene, frame.x, 8, TITLES[model], NOTE);
  for (const unit of units) drawUnit(scene, unit, read.includes(unit.id));

  const taken = units.flatMap(({ id, values }) => (read.includes(id) ? values : []));
  const y = TOP + HEIGHT + 26;
  text(scene, frame.x, y - 11, "What the store had to read for this query", NOTE);
  const slots = cells(
    scene,
    { x: frame.x, y, width, height: 16 },
    Array.from({ length: VALUES }, (_, i) =>
      taken[i] ? { tone: TONES[taken[i].field], fill: "solid" } : null,
    ),
  );
  const answered = view.reduced ? null : recentNotes(view, "answered", TRAVEL_US).at(-1);
  if (answered)
    for (const [i, { field, area }] of taken.entries()) {
      const at = between(centre(area), centre(slots[i]), (view.t_us - answered.t_us) / TRAVEL_US);
      circle(scene, at, 4, { tone: TONES[field], fill: "solid" });
    }
  const fields = Object.entries(TONES).map(([field, tone]) => ({ text: field, tone }));
  legend(scene, frame.x, y + 28, fields);
  text(scene, frame.x, y + 49, `Answer: ${answer}`, HEADING);
  drawChoices(scene, view, { x: frame.x, y: y + 62, width, height: 38 });
  return y + 102;
}

/**
 * Each query with the store in which it ran last. A run of an earlier version has no costs.
 * @param {View} view
 * @returns {{query: string, store: string, values: number}[]}
 */
function listChoices(view) {
  let { query, model } = view.settings;
  const costs = view.constants.values_read ?? {};
  const stores = Object.fromEntries(Object.keys(costs).map((name) => [name, model]));
  for (const { action, args = {} } of commandsSoFar(view)) {
    if (action === "set_query") query = args.value;
    if (action === "set_model") model = args.value;
    stores[query] = model;
  }
  return Object.keys(QUERIES)
    .filter((name) => costs[name])
    .map((name) => ({ query: name, store: stores[name], values: costs[name][stores[name]] }));
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawChoices(scene, view, area) {
  const choices = listChoices(view);
  const step = (area.width + 4) / choices.length;
  for (const [i, { query, store, values }] of choices.entries()) {
    const box = { ...area, x: area.x + i * step, width: step - 4 };
    const { x, y } = centre(box);
    rect(scene, box, { tone: values > VALUES_MAX ? "bad" : "ok", radius: 5 });
    text(scene, x, y - 8, `${QUERIES[query]}: ${values}`, { ...SMALL, strong: true });
    text(scene, x, y + 8, store, SMALL);
  }
}

/**
 * @param {Scene} scene
 * @param {Unit} unit
 * @param {boolean} isRead
 */
function drawUnit(scene, { id, box, line, values }, isRead) {
  /** @type {Style} */
  const outline = isRead ? { tone: "plain", thick: true } : { tone: "empty" };
  if (line) path(scene, line, outline);
  if (box) rect(scene, box, { ...outline, radius: 5 });
  if (box && id.startsWith("index")) text(scene, box.x + 6, box.y + 10, id.split(" ")[1], NOTE);
  for (const { field, words, area } of values) {
    rect(scene, area, { tone: TONES[field], fill: isRead ? "solid" : "tint", radius: 3 });
    const { x, y } = centre(area);
    text(scene, x, y, words, { ...SMALL, tone: isRead ? "inverse" : "muted" });
  }
}

/** @param {View} view */
function describe(view) {
  const rows = listChoices(view).map(({ query, store, values }) => [QUERIES[query], store, values]);
  return {
    summary: `For this query, the store had to read: ${view.state.nodes.store.state.units.join(", ") || "nothing"}.`,
    parts: [{ title: "The store of each query", columns: ["Query", "Store", "Values read"], rows }],
  };
}

/** @type {Record<string, (view: View) => number>} */
const NUMBERS = {
  worst: (view) => Math.max(0, ...listChoices(view).map(({ values }) => values)),
  stores: (view) => new Set(listChoices(view).map(({ store }) => store)).size,
};

export default definePicture(draw, NUMBERS, describe);
