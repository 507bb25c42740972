// An ID token that the partner's server replays, with the mail application's check of each claim.
import {
  definePicture,
  LABEL,
  link,
  rect,
  SMALL,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";

const [TOP, ROW] = [84, 22];

function outcomeOf(checks, isUnderWay) {
  const waiting = isUnderWay ? "The token is on its way" : "Mallory has not used it yet";
  if (!checks) return [waiting, { tone: "muted", words: "no result yet" }];
  return Object.values(checks).every(Boolean)
    ? ["Mallory reads Dan's mail", { tone: "bad", words: "✗ attack worked" }]
    : ["Mail rejects the token", { tone: "ok", words: "✓ attack failed" }];
}

function draw(scene, view) {
  const { nodes, flight } = view.state;
  const span = Math.min(view.width - 4, 480);
  const left = (view.width - span) / 2;
  const half = span / 2;
  const payroll = { x: left, y: 2, width: 152, height: 46 };
  const mail = { x: left + span - 116, y: 2, width: 116, height: 46 };
  link(scene, view, ["payroll", side(payroll, "right")], ["mail", side(mail, "left")], {
    look: (kind) => kind === "Visit" && { tone: "accent" },
  });
  server(scene, view, payroll, {
    node: nodes.payroll,
    title: "Partner: payroll",
    tone: "accent",
    lines: ["Mallory is inside"],
  });
  server(scene, view, mail, { node: nodes.mail, title: "Mail", lines: ["the shop's own"] });

  const sent = flight.find(({ src, dst }) => src === "payroll" && dst === "mail")?.fields.token;
  const examined = sent ? null : nodes.mail.state.examined;
  const checks = examined && Object.fromEntries(examined.checks);
  const { iss, sub, aud, exp, signature } =
    sent ?? examined?.token ?? nodes.payroll.state.token ?? {};
  const skipsAudience = checks
    ? !("audience" in checks)
    : settingsOf(nodes.provider).audience === "off";
  const isEdited = aud && aud !== "payroll";
  const rows = [
    ["subject", sub],
    ["issuer", iss, "issuer", "our provider?"],
    ["audience", isEdited ? `${aud} (edited)` : aud, "audience", "meant for Mail?"],
    ["expiry", exp && `at ${Math.floor(exp / 1e6)} s`, "expiry", "not expired?"],
    ["signature", signature?.toString(16).slice(0, 4), "signature", "token unchanged?"],
  ];
  const height = rows.length * ROW + 6;
  text(scene, left, TOP - 14, iss ? "Dan's ID token" : "Dan is logging in", {
    ...LABEL,
    strong: true,
  });
  text(scene, left + half + 4, TOP - 14, "What Mail checks", { ...LABEL, strong: true });
  rect(scene, { x: left, y: TOP - 3, width: half - 6, height }, { tone: "token" });
  for (const [i, [claim, value, check, question]] of rows.entries()) {
    const y = TOP + (i + 0.5) * ROW;
    text(scene, left + 8, y, `${claim}: ${value ?? "–"}`, { ...LABEL, mono: !view.narrow });
    if (!check) continue;
    const skipped = check === "audience" && skipsAudience;
    text(scene, left + half + 4, y, question, { ...LABEL, struck: skipped });
    const passed = checks?.[check];
    const [words, tone] = passed ? ["✓ yes", "ok"] : ["✗ no", "bad"];
    const end = { ...SMALL, anchor: "end", strong: true };
    if (skipped) text(scene, left + span, y, "skipped", { ...end, tone: "warn" });
    else if (checks) text(scene, left + span, y, words, { ...end, tone });
  }
  const strip = { x: left, y: TOP + height + 6, width: span, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(checks, sent));
  return strip.y + 28;
}

export default definePicture(draw);
