// Two users and their files on two levels, with an arrow and a line for each request of an attempt.
import {
  arrow,
  between,
  circle,
  cross,
  definePicture,
  LABEL,
  LINE,
  path,
  rect,
  SMALL,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";

const NAMES = { Carla: "Carla", intern: "Mallory" };
const [BAND, LOG] = [88, 194];

function outcomeOf(got) {
  if (got === null) return ["Mallory is waiting", { tone: "muted", words: "no result yet" }];
  return got
    ? [`Mallory has ${got}`, { tone: "bad", words: "✗ leaked" }]
    : ["Mallory has no addresses", { tone: "ok", words: "✓ still secret" }];
}

function draw(scene, view) {
  const { nodes } = view.state;
  const span = Math.min(view.width - 4, 520);
  const left = (view.width - span) / 2;
  const isMandatory = settingsOf(nodes.files).model === "mac";
  const { id, requests } = nodes.files.state.episode;
  const playsGame = requests.some(({ user, action }) => user === "Carla" && action !== "share");
  const areas = {};
  for (const [
    i,
    { name, owner, label, shared_with: shared, content },
  ] of nodes.files.state.files.entries()) {
    const y = 2 + i * (BAND + 2);
    if (isMandatory) {
      const band = { x: left, y, width: span, height: BAND };
      rect(scene, band, { tone: label ? "warn" : "wire", fill: "tint", layer: "back" });
      text(scene, left + 8, y + 12, `Label: ${label ? "secret" : "public"}`, {
        ...LABEL,
        strong: true,
      });
    }
    areas[owner] = { x: left + 6, y: y + 23, width: 138, height: 60 };
    areas[name] = { x: left + span - 146, y: y + 6, width: 140, height: 76 };
    const isCarla = owner === "Carla";
    server(scene, view, areas[owner], {
      node: nodes[owner],
      title: NAMES[owner],
      tone: isCarla ? "info" : "accent",
      lines: isCarla
        ? ["manager", { text: `${playsGame ? "runs" : "has"} Mallory's game`, tone: "accent" }]
        : ["intern"],
    });
    server(scene, view, areas[name], {
      title: `File: ${name}`,
      tone: "plain",
      lines: [
        `owner: ${NAMES[owner]}`,
        shared.length ? `shared with ${NAMES[shared[0]]}` : "not shared",
        { text: content || "empty", tone: content && !label ? "bad" : "muted" },
      ],
    });
  }
  for (const [i, { user, action, file, refusal }] of requests.entries()) {
    const ends = [side(areas[user], "right"), side(areas[file], "left")];
    const [from, to] = action === "read" && !refusal ? ends.toReversed() : ends;
    const tone = refusal ? "bad" : "info";
    const middle = between(from, to, 0.5);
    const start = between(from, to, 0.04);
    if (refusal) {
      const end = between(from, to, 0.5 + 20 / Math.hypot(to.x - from.x, to.y - from.y));
      path(scene, [start, end], { tone, dashed: true, thick: true });
      cross(scene, end);
    } else arrow(scene, start, between(from, to, 0.95), { tone, thick: true });
    circle(scene, middle, 10, { tone, fill: "solid" });
    text(scene, middle.x, middle.y, i + 1, { ...SMALL, strong: true, tone: "inverse" });
    const who = user === "Carla" && playsGame ? "The game" : NAMES[user];
    const y = LOG + i * LINE;
    text(scene, left, y, `${i + 1}. ${who} ${action}s “${file}”`, LABEL);
    const words = refusal ? `denied: ${refusal}` : "allowed";
    text(scene, left + span, y, words, { ...SMALL, anchor: "end", strong: true, tone });
  }
  const { got } = nodes.intern.state;
  const strip = { x: left, y: LOG + 3 * LINE - 4, width: span, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(got?.episode === id ? got.content : null));
  return strip.y + 28;
}

export default definePicture(draw);
