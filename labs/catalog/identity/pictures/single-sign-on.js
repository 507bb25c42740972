// Dan between the identity provider and three applications, above a timeline of his sessions.
import {
  CAPTION,
  clamp,
  definePicture,
  LABEL,
  link,
  NOTE,
  path,
  rect,
  SMALL,
  server,
  settingsOf,
  side,
  text,
} from "/static/player/drawing.js";

const APPLICATIONS = { mail: "Mail", wiki: "Wiki", payroll: "Payroll" };
const [PAST_US, SPAN_US] = [14_000_000, 25_000_000];
const [TOP, ROW] = [160, 18];
const TONES = { password: "info", "ID token": "token" };
const OUTCOMES = {
  in: { text: "lets him in" },
  refused: { text: "✓ locked out", tone: "ok" },
  stuck: { text: "✗ cannot log in", tone: "bad" },
};

function look(_kind, { password, token }) {
  if (password) return { tone: TONES.password };
  return token ? { tone: TONES["ID token"] } : { tone: "muted", r: 3 };
}

function draw(scene, view) {
  const { nodes } = view.state;
  const span = view.width - 4;
  const left = (view.width - span) / 2;
  const width = view.narrow ? 114 : 150;
  const isSingle = settingsOf(nodes.provider).sso === "on";
  const hasLeft = nodes.provider.state.disabled_us >= 0;
  const provider = { x: left, y: 34, width: width - 6, height: 66 };
  const dan = { x: left + span / 2 - 33, y: 45, width: 52, height: 44 };
  link(scene, view, ["provider", side(provider, "right")], ["Dan", side(dan, "left")], {
    look,
    dashed: !isSingle,
  });
  server(scene, view, provider, {
    node: nodes.provider,
    title: view.narrow ? "Provider" : "Identity provider",
    tone: isSingle ? "token" : "plain",
    lines: [
      isSingle ? "signs ID tokens" : "no app asks it",
      `Dan: ${hasLeft ? "disabled" : "active"}`,
    ],
  });
  server(scene, view, dan, { title: "Dan", icon: "person", lines: [hasLeft ? "left" : "staff"] });
  const outcomes = Object.fromEntries(nodes.Dan.state.outcomes);
  for (const [i, [id, name]] of Object.entries(APPLICATIONS).entries()) {
    const area = { x: left + span - width - 8, y: 2 + 45 * i, width: width + 8, height: 41 };
    const isWrong = hasLeft && outcomes[id] === "in";
    link(scene, view, ["Dan", side(dan, "right")], [id, side(area, "left")], { look });
    server(scene, view, area, {
      node: nodes[id],
      title: id === "payroll" && !view.narrow ? `${name} (partner)` : name,
      tone: "plain",
      lines: [
        isWrong
          ? { text: "✗ still lets him in", tone: "bad" }
          : (OUTCOMES[outcomes[id]] ?? "no session"),
      ],
    });
  }
  timeline(scene, view, left, span);
  return TOP + 3 * ROW + 22;
}

function timeline(scene, { state, t_us }, left, span) {
  const from_us = Math.max(0, t_us - PAST_US);
  const xOf = (at_us) => left + 50 + (span - 50) * clamp((at_us - from_us) / SPAN_US);
  const floor = TOP + 3 * ROW;
  text(scene, left, TOP - 26, "Dan's sessions", NOTE);
  for (const [i, [id, name]] of Object.entries(APPLICATIONS).entries()) {
    const y = TOP + i * ROW;
    text(scene, left, y + 7, name, LABEL);
    for (const session of state.nodes[id].state.sessions) {
      const { credential } = session;
      const x = xOf(session.from_us);
      const width = xOf(session.until_us) - x;
      rect(scene, { x, y, width, height: 15 }, { tone: TONES[credential], radius: 3 });
      if (width > 62) text(scene, x + width - 4, y + 7, credential, { ...SMALL, anchor: "end" });
    }
  }
  path(scene, `M${xOf(0)} ${floor}H${left + span}`, { tone: "wire" });
  for (let s = Math.ceil(from_us / 5e6) * 5; s * 1e6 < from_us + SPAN_US - 1.5e6; s += 5)
    text(scene, xOf(s * 1e6), floor + 11, `${s} s`, CAPTION);
  const { disabled_us } = state.nodes.provider.state;
  for (const [at_us, words, anchor, tone] of [
    [disabled_us, "disabled", "end", "bad"],
    [t_us, "now", "start", "muted"],
  ]) {
    if (at_us < from_us) continue;
    const x = xOf(at_us);
    path(scene, `M${x} ${TOP - 14}V${floor}`, { tone, thick: true, layer: "shapes" });
    text(scene, x + (anchor === "end" ? -3 : 3), TOP - 10, words, { ...SMALL, anchor, tone });
  }
}

function describe({ state: { nodes }, t_us }) {
  const sentences = Object.entries(APPLICATIONS).map(([id, name]) => {
    const session = nodes[id].state.sessions.findLast(({ until_us }) => until_us > t_us);
    if (!session) return `Dan has no session in ${name}.`;
    return `His session in ${name}, by ${session.credential}, ends in ${Math.ceil((session.until_us - t_us) / 1e6)} s.`;
  });
  return { summary: sentences.join(" ") };
}

export default definePicture(draw, {}, describe);
