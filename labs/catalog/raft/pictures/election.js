// Raft's servers in a circle. Around each runs its election timeout, which a heartbeat resets.
import {
  around,
  between,
  circle,
  definePicture,
  drawCrown,
  electionMark,
  HEARTBEAT,
  LINE,
  leaders,
  legend,
  link,
  NOTE,
  path,
  rect,
  roleOf,
  SMALL,
  serversOf,
  text,
  timeoutLeft,
  VOTE,
  VOTE_REQUEST,
} from "/static/player/drawing.js";
import { describeTimeLeft, describeVotes } from "./timer-race-model.js";

const RADIUS = 37;

function draw(scene, view) {
  const servers = serversOf(view.state);
  const reach = Math.min(view.width / 2 - 42, 200);
  const places = servers.map((_, i) => {
    const angle = (2 * Math.PI * i) / servers.length;
    return { x: view.width / 2 + reach * Math.sin(angle), y: 148 - 102 * Math.cos(angle) };
  });
  const end = (i, j) => {
    const length = Math.hypot(places[i].x - places[j].x, places[i].y - places[j].y);
    return [servers[i].id, between(places[i], places[j], RADIUS / length)];
  };
  for (const [i, node] of servers.entries()) {
    for (let j = 0; j < i; j++) link(scene, view, end(i, j), end(j, i), { look: electionMark });
    drawServer(scene, view, node, places[i]);
  }
  const left = view.width / 2 - 130;
  legend(scene, left, 293, [
    { text: "heartbeat", ...HEARTBEAT },
    { text: "vote request", ...VOTE_REQUEST },
    { text: "vote", ...VOTE },
  ]);
  countdown(scene, { x: left + 5, y: 311 }, 5, 0.7);
  text(scene, left + 15, 311, "time left until the election timeout", NOTE);
  return 322;
}

function drawServer(scene, view, node, at) {
  const { word, ...style } = roleOf(node);
  const { role, term, votes, voted_for, leader } = node.state;
  circle(scene, at, RADIUS, { ...style, thick: word === "leader" });
  if (word === "leader") drawCrown(scene, around(at, 2 * RADIUS, 2 * RADIUS), { isRound: true });
  countdown(scene, at, RADIUS + 5, timeoutLeft(view, node));
  text(scene, at.x, at.y - LINE, node.id, { strong: true });
  text(scene, at.x, at.y, word, { ...SMALL, tone: style.tone, strong: word === "leader" });
  text(scene, at.x, at.y + LINE, `term ${term}`, SMALL);
  view.clickable({ type: "node", id: node.id }, around(at, 2 * RADIUS, 2 * RADIUS), node.id);
  const ballot =
    role === "follower"
      ? !leader && voted_for && `voted ${voted_for}`
      : `${votes.length} ${votes.length === 1 ? "vote" : "votes"}`;
  if (!ballot || node.status !== "up") return;
  const foot = { x: at.x, y: at.y + RADIUS };
  rect(scene, around(foot, 66, 18), { tone: style.tone, radius: 9 });
  text(scene, foot.x, foot.y, ballot, SMALL);
}

/** An arc from twelve o'clock over this part of the circle. */
function countdown(scene, { x, y }, r, part) {
  if (part <= 0) return;
  const angle = 2 * Math.PI * Math.min(part, 0.999);
  const to = `${x + r * Math.sin(angle)} ${y - r * Math.cos(angle)}`;
  const d = `M${x} ${y - r}A${r} ${r} 0 ${Number(part > 0.5)} 1 ${to}`;
  path(scene, d, { tone: "plain", thick: true, layer: "shapes" });
}

function describe(view) {
  const rows = serversOf(view.state).map((node) => [
    node.id,
    roleOf(node).word,
    node.state.term,
    describeVotes(node),
    describeTimeLeft(view, node),
  ]);
  const leading = rows
    .filter(([, role]) => role === "leader")
    .map(([id, , term]) => `${id} leads term ${term}.`);
  const cuts = view.state.links.filter(({ src, dst, how }) => how.cut && src < dst);
  return {
    summary: leading.join(" ") || "No running server leads.",
    parts: [
      { title: "Servers", columns: ["Server", "Role", "Term", "Votes", "Election timeout"], rows },
      { title: "Links that are cut", items: cuts.map(({ src, dst }) => `${src} and ${dst}`) },
    ],
  };
}

export default definePicture(draw, { leaders }, describe);
