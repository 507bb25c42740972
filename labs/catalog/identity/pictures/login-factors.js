// The latest login at the shop as a sequence diagram, from what each party says that it has sent.
import {
  definePicture,
  LABEL,
  lifelines,
  progressOf,
  rect,
  SMALL,
  sequenceArrow,
  settingsOf,
  text,
  verdictStrip,
  widthOf,
} from "/static/player/drawing.js";

const STEPS = {
  1: ["Hello", 76],
  2: ["Prompt", 106],
  3: ["Credentials", 186],
  4: ["Verdict", 216],
};
const [REMARK, BOTTOM] = [118, 226];
const TONES = { Alice: "info", Mallory: "accent", shop: "highlight" };

/** By party, for those who take part in it. */
function latestAttempt({ nodes }) {
  const known = Object.keys(TONES).map((party) => [party, nodes[party].state.attempt]);
  const latest = Math.max(0, ...known.map(([, { id }]) => id));
  return Object.fromEntries(known.filter(([, { id }]) => id === latest));
}

function outcomeOf({ Alice, Mallory }) {
  const { refusal = null } = Mallory ?? Alice ?? {};
  const who = Mallory ? "Mallory" : "Alice";
  if (refusal === null) return [`${who} is logging in`, { tone: "muted", words: "no result yet" }];
  if (refusal) {
    const verdict = Mallory
      ? { tone: "ok", words: "✓ attack failed" }
      : { tone: "warn", words: "✗ refused" };
    return [refusal[0].toUpperCase() + refusal.slice(1), verdict];
  }
  return Mallory
    ? ["Mallory is logged in as Alice", { tone: "bad", words: "✗ attack worked" }]
    : ["The shop accepts Alice", { tone: "ok", words: "✓ logged in" }];
}

function remark(scene, x, lines, tone) {
  const width = Math.max(...lines.map((line) => widthOf(line, SMALL))) + 16;
  rect(scene, { x, y: REMARK, width, height: 40 }, { tone });
  for (const [i, line] of lines.entries()) text(scene, x + 8, REMARK + 12 + 16 * i, line, LABEL);
}

function draw(scene, view) {
  const known = latestAttempt(view.state);
  const { code, left_s } = view.state.nodes.Alice.state.phone;
  const { origins } = view.constants;
  const hasCode = settingsOf(view.state.nodes.shop).method === "totp";
  const isPhishing = known.Alice?.sent[0]?.dst === "Mallory";
  const parties = [
    {
      id: "Alice",
      title: "Alice",
      lines: [hasCode ? `code ${code}${view.narrow ? "" : `, ${left_s} s`}` : "customer"],
    },
    {
      id: "Mallory",
      title: "Mallory",
      lines: [isPhishing ? origins.Mallory : known.Mallory ? "attacker" : "not involved"],
      absent: !isPhishing && !known.Mallory,
    },
    { id: "shop", title: "Shop", lines: [origins.shop] },
  ].map((party) => ({ ...party, tone: TONES[party.id] }));
  const xs = lifelines(scene, view, parties, BOTTOM);
  for (const [src, { id, sent, remarks }] of Object.entries(known)) {
    for (const { step, dst, words } of sent) {
      const [kind, y] = STEPS[step];
      const part = progressOf(
        view,
        (one) => one.src === src && one.type === kind && one.fields.id === id,
      );
      sequenceArrow(scene, view, [xs[src], xs[dst]], y, words, { tone: TONES[src], part });
    }
    if (remarks.length) remark(scene, xs[src] - 50, remarks, TONES[src]);
  }
  const span = Math.min(view.width - 4, 560);
  const strip = { x: (view.width - span) / 2, y: BOTTOM + 4, width: span, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(known));
  return BOTTOM + 32;
}

export default definePicture(draw);
