// Three servers with their clocks, and a space-time diagram of their writes and messages. Its
// columns keep the order of the events and leave out the idle time between them.
import {
  around,
  arrow,
  between,
  centre,
  circle,
  clamp,
  commandsSoFar,
  definePicture,
  edge,
  eventsIn,
  inFlight,
  LINE,
  lastArgs,
  paragraph,
  path,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";

const USERS = { A: "Ana", B: "Ben", C: "Carla" };
const CARD = { width: 104, height: 76 };
const LANE = 88;
const TOGETHER_US = 200_000; // events of different servers share a column if they are so close
const TIGER = "B2";

function draw(scene, view) {
  const { state, show, width } = view;
  const laneOf = (id) => 42 + Object.keys(USERS).indexOf(id) * LANE;
  const notes = eventsIn(view.store, "note", -1, view.t_us);
  const columns = columnsOf(notes).slice(view.narrow || show.vectors ? -4 : -6);
  const step = (width - CARD.width - 8) / (view.narrow || show.vectors ? 4 : 6);
  const columnAt = (i) => CARD.width + 6 + (i + 0.5) * step;
  const size = [Math.min(76, step - 6), show.vectors ? 56 : 42];
  const events = columns.flatMap((column, i) =>
    column.map(({ node, name, t_us, fields }) => ({
      ...fields,
      node,
      t_us,
      isWrite: name === "wrote",
      box: around({ x: columnAt(i), y: laneOf(node) }, ...size),
    })),
  );
  const named = (name) => events.find(({ event }) => event === name);
  for (const id of Object.keys(USERS)) {
    const y = laneOf(id);
    arrow(scene, { x: CARD.width, y }, { x: width - 2, y }, { tone: "wire" });
    card(scene, view, { x: 2, y: y - CARD.height / 2, ...CARD }, state.nodes[id]);
  }
  for (const { src, dst, fields, part, fate } of inFlight(view)) {
    const from = named(fields.event);
    if (!from || fate === "cut") continue;
    const to = { x: Math.min(width - 12, columnAt(columns.length)), y: laneOf(dst) };
    const at = between({ x: centre(from.box).x, y: laneOf(src) }, to, part);
    path(scene, [centre(from.box), at], { tone: "info" });
    circle(scene, at, 6, { tone: "info", fill: "solid", layer: "marks" });
  }
  const compared = notes.findLast(({ name }) => name === "compared")?.fields;
  const pair = compared?.servers.map((id, i) =>
    events.find(({ node, lamport }) => node === id && lamport === compared.lamport_times[i]),
  );
  for (const one of events) {
    const cause = named(one.cause);
    if (cause) {
      const ends = [edge(cause.box, centre(one.box)), edge(one.box, centre(cause.box))];
      arrow(scene, ...ends, { tone: "info" });
    }
    const write = one.isWrite ? one : cause && sentAfter(cause, notes);
    const isDropped = Boolean(write) && dropAt(one, notes)?.value === write.value;
    const title = show.vectors ? one.value : write?.value;
    const rows = show.vectors
      ? [`L = ${one.lamport}`, one.vector]
      : [timestamp(clockOf(view), write)];
    const tone = isDropped ? "bad" : pair?.includes(one) ? "accent" : one.isWrite && "info";
    eventBox(scene, one, title, rows, tone);
    if (show.vectors && named(TIGER) && one.event !== TIGER)
      scene.target(one.event, one.box, {
        label: `Compare ${one.value ?? one.event} with Tiger`,
        action: "compare",
        onclick: () => view.send("compare", { first: one.event, second: TIGER }),
      });
  }
  const isOver = !events.length && state.nodes.A.state.lamport > 0; // the player forgets old events
  const explained = show.vectors ? verdict(scene, pair, compared) : caption(view);
  const hint = scene.isExported ? "" : " Press Start again to see them.";
  const foot = isOver ? `The writes were minutes ago.${hint}` : explained;
  const style = { ...SMALL, room: width - 8, strong: Boolean(pair) };
  paragraph(scene, width / 2, 3 * LANE + 10, foot, { ...style, tone: pair ? "accent" : "muted" });
  return 3 * LANE + 38;
}

function dropAt({ node, t_us }, notes) {
  return notes.find((one) => one.name === "dropped" && one.node === node && one.t_us === t_us)
    ?.fields;
}

/** A server sends the title that it keeps, which is an earlier one if the write lost at once. */
function sentAfter(write, notes) {
  const winner = dropAt(write, notes)?.winner;
  const wroteIt = ({ name, t_us, fields }) =>
    name === "wrote" && t_us < write.t_us && fields.value === winner;
  return winner ? notes.findLast(wroteIt)?.fields : write;
}

function columnsOf(notes) {
  const columns = [];
  for (const note of notes.filter(({ name }) => name === "wrote" || name === "received")) {
    const last = columns.at(-1);
    const fits = last?.every(
      ({ node, t_us }) => node !== note.node && note.t_us - t_us < TOGETHER_US,
    );
    if (fits) last.push(note);
    else columns.push([note]);
  }
  return columns;
}

function eventBox(scene, { box, isWrite }, title, rows, tone) {
  const { x, y } = centre(box);
  const top = y - (rows.length * (LINE - 1)) / 2;
  rect(scene, box, { tone: tone || "plain", radius: isWrite ? 4 : 14, thick: tone === "accent" });
  text(scene, x, top, title ?? "arrives", { ...SMALL, strong: isWrite, struck: tone === "bad" });
  for (const [i, row] of rows.entries()) text(scene, x, top + (i + 1) * (LINE - 1), row, SMALL);
}

function card(scene, view, area, { id, state }) {
  const { show, t_us } = view;
  const { x, y } = area;
  rect(scene, area, { radius: 8 });
  text(scene, x + 52, y + 14, `${id} (${USERS[id]})`, { strong: true });
  if (show.vectors) {
    text(scene, x + 52, y + 38, `Lamport ${state.lamport}`, SMALL);
    text(scene, x + 52, y + 57, `vector ${state.vector}`, SMALL);
    return;
  }
  const dial = { x: x + 27, y: y + 49 };
  const skew_s = skewOf(view, id) / 1000;
  const isWall = clockOf(view) === "wall";
  if (isWall) stopwatch(scene, dial, t_us / 1e6, skew_s);
  else {
    rect(scene, around(dial, 38, 38), { tone: "info" });
    text(scene, dial.x, dial.y, state.lamport, { size: "big", strong: true });
  }
  const reading = isWall ? `${Math.floor(t_us / 1e6 + skew_s)} s` : "counter";
  text(scene, x + 76, y + 40, reading, { ...SMALL, tone: isWall && skew_s ? "warn" : "muted" });
  text(scene, x + 76, y + 59, state.title, { ...SMALL, strong: true });
}

/** The clock whose timestamps last write wins compares. */
function clockOf(view) {
  return lastArgs(view, "set_timestamps")?.clock ?? view.settings.clock;
}

/** In milliseconds. The workbench can also move any clock by a further amount. */
function skewOf(view, id) {
  let ms = id === "A" ? view.settings.skew_ms : 0;
  for (const { action, args } of commandsSoFar(view)) {
    if (action === "set_skew" && id === "A") ms = args.ms;
    if (action === "clock_skew" && args.node.includes(id)) ms += args.ms;
  }
  return ms;
}

/** Its only hand turns once a minute. A sector reaches from the true time to the hand. */
function stopwatch(scene, at, true_s, skew_s) {
  const towards = (seconds, r) => ({
    x: at.x + r * Math.sin((2 * Math.PI * seconds) / 60),
    y: at.y - r * Math.cos((2 * Math.PI * seconds) / 60),
  });
  const style = { tone: "plain", layer: "shapes" };
  circle(scene, at, 21, style);
  if (skew_s) {
    const shown_s = clamp(skew_s, -60, 60);
    const rim = Array.from({ length: 25 }, (_, i) => towards(true_s + (shown_s * i) / 24, 17));
    path(scene, [at, ...rim, at], { ...style, tone: "warn", fill: "solid" });
  }
  for (let s = 0; s < 60; s += 5) path(scene, [towards(s, 18.5), towards(s, 21)], style);
  path(scene, [at, towards(true_s + skew_s, 19)], { ...style, thick: true });
}

function timestamp(clock, write) {
  if (!write) return "";
  return clock === "wall"
    ? `${Number.parseFloat(write.wall).toFixed(1)} s`
    : `L = ${write.lamport}`;
}

function caption(view) {
  const boxes = "Each box is a write or its arrival, with the write's";
  return clockOf(view) === "wall"
    ? `${boxes} timestamp. A clock's shaded sector is its skew.`
    : `${boxes} Lamport timestamp, L. Time runs to the right.`;
}

function verdict(scene, pair, compared) {
  const hint = scene.isExported ? "" : " Pick an event to compare it with Tiger.";
  if (!pair?.every(Boolean))
    return `L is the Lamport timestamp, and the vector counts the events of (A,B,C).${hint}`;
  const words = (one) => `${one.value ?? "the arrival"} ${one.vector}`;
  const [first, second] = (compared.in_order || compared.concurrent ? pair : pair.toReversed()).map(
    words,
  );
  if (compared.concurrent)
    return `Concurrent: ${first} and ${second} each have a higher counter somewhere.`;
  return `In order: ${first} happened before ${second}.`;
}

function describe(view) {
  const { vectors } = view.show;
  const notes = eventsIn(view.store, "note", -1, view.t_us);
  const events = columnsOf(notes)
    .slice(-6)
    .flat()
    .map((note) => {
      const { event, value, cause, lamport, vector } = note.fields;
      const drop = dropAt(note, notes);
      const deed = note.name === "wrote" ? `writes ${value}` : `receives ${cause}`;
      const stamp = note.name === "wrote" ? timestamp(clockOf(view), note.fields) : "none";
      return [
        event,
        `${note.node} ${deed}${drop ? `, and drops ${drop.value}` : ""}`,
        vectors ? `L = ${lamport}, ${vector}` : stamp,
      ];
    });
  const rows = Object.entries(USERS).map(([id, user]) => {
    const { lamport, title } = view.state.nodes[id].state;
    return [`${id} (${user})`, title || "nothing", `${skewOf(view, id) / 1000} s`, lamport];
  });
  const compared = notes.findLast(({ name }) => name === "compared")?.fields;
  const order = compared
    ? ` The compared events are ${compared.concurrent ? "concurrent" : "in order"}.`
    : "";
  return {
    summary: vectors
      ? `Each event has a Lamport timestamp and a vector.${order}`
      : `The write with the highest ${clockOf(view) === "wall" ? "wall-clock" : "Lamport"} timestamp wins.`,
    parts: [
      { title: "Servers", columns: ["Server", "Holds", "Clock skew", "Lamport counter"], rows },
      {
        title: "Events, oldest first",
        columns: ["Event", "What happens", "Timestamp"],
        rows: events,
      },
    ],
  };
}

export default definePicture(draw, {}, describe);
