// A rumour spreads as colour over a ring of nodes, and a line remains from each node to the one
// that told it. Below them is the count after each round.
import {
  around,
  between,
  cells,
  circle,
  cross,
  definePicture,
  eventsIn,
  inFlight,
  legend,
  messagesIn,
  NOTE,
  path,
  recentNotes,
  ring,
  SMALL,
  text,
} from "/static/player/drawing.js";

const ROUNDS = 12;
const PAST_US = 120_000_000;

/** The figure follows the newest update. All updates begin at n1, so they are counted there. */
const newest = ({ nodes }) => nodes.n1.state.changes;
const knows = (state, node) => node.state.changes > 0 && node.state.changes === newest(state);
const informed = ({ state }) =>
  Object.values(state.nodes).filter((one) => knows(state, one)).length;

function carriesNewest(state, { type, fields }) {
  return type === "Rumour" && new Map(fields.document.seen).get("n1") === newest(state);
}

function sent(view) {
  const messages = messagesIn(view, view.t_us - PAST_US, view.t_us);
  return messages.filter((message) => carriesNewest(view.state, message)).length;
}

/** The events in which nodes got the newest update. The first is its origin. */
function arrivals({ state, store, t_us }) {
  const events = eventsIn(store, "state", t_us - PAST_US, t_us);
  return events.filter(({ changed }) => changed.changes && changed.changes === newest(state));
}

function draw(scene, view) {
  const { state, settings, width } = view;
  const area = around({ x: width / 2, y: 130 }, Math.min(width - 90, 300), 230);
  const points = ring(area, settings.nodes);
  const at = (id) => points[Number(id.slice(1)) - 1];
  const reached = arrivals(view);
  for (const { node, t_us, fields } of recentNotes(view, "heard", PAST_US))
    if (reached.some((one) => one.node === node && one.t_us === t_us))
      path(scene, [at(fields.source), at(node)], { tone: "highlight", faint: true });
  for (const message of inFlight(view)) {
    const { src, dst, part } = message;
    const isNews = carriesNewest(state, message) && !knows(state, state.nodes[dst]);
    const tone = isNews ? "highlight" : "wire";
    const tip = between(at(src), at(dst), part);
    path(scene, [at(src), tip], { tone, faint: !isNews });
    circle(scene, tip, isNews ? 5 : 3, { tone, fill: "solid", layer: "marks" });
  }
  for (const node of Object.values(state.nodes)) {
    const point = at(node.id);
    const isDown = node.status === "down";
    const look = knows(state, node) ? { tone: "highlight", fill: "solid" } : { tone: "plain" };
    circle(scene, point, 11, isDown ? { tone: "muted", dashed: true } : look);
    if (isDown) cross(scene, point, { r: 4, tone: "muted" });
    else if (knows(state, node)) text(scene, point.x, point.y, "✓", { ...SMALL, tone: "inverse" });
    view.clickable({ type: "node", id: node.id }, around(point, 24, 24), node.id);
  }
  const left = Math.max(2, width / 2 - 210);
  legend(scene, left, 270, [
    { text: "updated", tone: "highlight" },
    { text: "not yet", tone: "plain", fill: "soft" },
    { text: "redundant message", tone: "wire" },
  ]);
  text(scene, left, 291, "Updated nodes after round 1, 2, 3 and so on", NOTE);
  cells(scene, { x: left, y: 302, width: width - 2 * left, height: 22 }, counts(view, reached));
  return 326;
}

/** Rounds begin at full seconds, and their messages have arrived half a second later. */
function counts({ t_us, settings, constants: { round_us } }, reached) {
  const first_us = (Math.floor(reached[0]?.t_us / round_us) + 1) * round_us;
  const end_us = reached[settings.nodes - 1]?.t_us ?? Infinity;
  return Array.from({ length: ROUNDS }, (_, i) => {
    const begin_us = first_us + i * round_us;
    if (!reached.length || begin_us > Math.min(t_us, end_us)) return null;
    const count = reached.filter((one) => one.t_us < begin_us + round_us).length;
    return { text: count, tone: count === settings.nodes ? "ok" : "highlight" };
  });
}

function rounds(view) {
  const reached = arrivals(view);
  return reached.length ? counts(view, reached).filter(Boolean).length : null;
}

export default definePicture(draw, { informed, sent, rounds });
