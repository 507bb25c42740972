// What each party knows of the latest TLS connection (see tls.py).
import { verdictStrip } from "/static/player/drawing.js";

const PARTIES = ["Alice", "Mallory", "shop"];

/** By party, for those who have heard of it. */
export function latestConnection({ nodes }) {
  const all = PARTIES.map((party) => [party, nodes[party].state.connection]);
  const known = all.filter(([, connection]) => connection);
  const latest = Math.max(...known.map(([, { id }]) => id));
  return Object.fromEntries(known.filter(([, { id }]) => id === latest));
}

function outcomeOf({ Alice, Mallory, shop }, order, success) {
  const [bad, ok] = [{ tone: "bad" }, { tone: "ok" }];
  if (Alice?.outcome === "aborted")
    return ["Alice rejects the certificate", { ...ok, words: "✓ attack failed" }];
  if (shop?.outcome === "accepted" && shop.text !== order)
    return [`Shop accepts “${shop.text}”`, { ...bad, words: "✗ forged" }];
  if (Mallory?.outcome === "read")
    return [`Mallory reads “${Mallory.text}”`, { ...bad, words: "✗ exposed" }];
  if (shop?.outcome === "rejected") return [`Shop: ${shop.text}`, { ...ok, words: "✓ rejected" }];
  if (shop?.outcome === "accepted")
    return [`Shop accepts “${shop.text}”`, { ...ok, words: success }];
  return [
    Alice || Mallory ? "Connecting" : "Nobody has connected yet",
    { tone: "muted", words: "no result yet" },
  ];
}

/** How the connection ended, in a strip under `y`. Returns the picture's height. */
export function connectionVerdict(scene, view, y, known, success = "✓ private") {
  const width = Math.min(view.width - 4, 560);
  const strip = { x: (view.width - width) / 2, y: y + 4, width, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(known, view.constants.order, success));
  return y + 32;
}
