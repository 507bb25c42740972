// The shop between two callers who both say that they are Alice, and the certificates that are
// presented in the latest connection. The key exchange and the router are left out.
import {
  around,
  definePicture,
  lifelines,
  progressOf,
  sequenceArrow,
  server,
  settingsOf,
} from "/static/player/drawing.js";
import { connectionVerdict, latestConnection } from "./connection.js";

const STEPS = { 1: ["ClientHello", 80], 2: ["ServerHello", 114], 3: ["Data", 148] };
const [CHECK, BOTTOM] = [186, 214];
const TONES = { Alice: "info", shop: "highlight", Mallory: "accent" };

function checkOf({ outcome }, hasCertificate) {
  if (outcome === "rejected") return { text: "✗ no certificate proves it", tone: "bad" };
  if (hasCertificate) return { text: "✓ her certificate proves it", tone: "ok" };
  return { text: "not checked", tone: "warn" };
}

/** A message that the router relays covers half of its arrow with each hop. */
function progress(view, kind, id, src, isRelayed) {
  const hop = (from) =>
    progressOf(view, (one) => one.src === from && one.type === kind && one.fields.id === id);
  if (!isRelayed) return hop(src);
  return hop(src) < 1 ? hop(src) / 2 : (1 + hop("Mallory")) / 2;
}

function draw(scene, view) {
  const known = latestConnection(view.state);
  const isMutual = settingsOf(view.state.nodes.shop).mutual === "on";
  const parties = [
    { id: "Alice", title: "Alice", lines: ["has a certificate"] },
    { id: "shop", title: "Shop", lines: [isMutual ? "mutual TLS" : "ordinary TLS"] },
    { id: "Mallory", title: "Mallory", lines: ["poses as Alice"] },
  ].map((party) => ({ ...party, tone: TONES[party.id] }));
  const xs = lifelines(scene, view, parties, BOTTOM);
  const caller = known.Mallory?.outcome === "posing" ? "Mallory" : "Alice";
  const hasCertificate = known.Alice?.sent.some(({ words }) => words.endsWith("+ cert"));
  const labels = {
    1: "hello",
    2: "shop's certificate",
    3: hasCertificate ? "order + certificate" : "order, no certificate",
  };
  for (const [src, dst] of [
    [caller, "shop"],
    ["shop", caller],
  ])
    for (const { step } of known[src]?.sent ?? []) {
      const [kind, y] = STEPS[step];
      const part = progress(view, kind, known[src].id, src, caller === "Alice");
      sequenceArrow(scene, view, [xs[src], xs[dst]], y, labels[step], { tone: TONES[src], part });
    }
  if (known.shop?.outcome)
    server(scene, view, around({ x: xs.shop, y: CHECK }, 210, 44), {
      title: "Is the caller Alice?",
      tone: "highlight",
      lines: [{ ...checkOf(known.shop, hasCertificate), strong: true }],
    });
  return connectionVerdict(scene, view, BOTTOM, known, "✓ served");
}

export default definePicture(draw);
