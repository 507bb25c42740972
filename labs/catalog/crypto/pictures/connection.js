// What each party knows of the latest TLS connection (see tls.py).
import { drawOutcome } from "/static/player/drawing.js";

const PARTIES = ["Alice", "Mallory", "shop"];
export const IDLE = { tone: "muted", words: "" };
export const DATA = 3; // the step that carries the order

/** By party, for those who have heard of it. */
export function latestConnection({ nodes }) {
  const all = PARTIES.map((party) => [party, nodes[party].state.connection]);
  const known = all.filter(([, connection]) => connection);
  const latest = Math.max(...known.map(([, { id }]) => id));
  return Object.fromEntries(known.filter(([, { id }]) => id === latest));
}

export function outcomeOf({ Alice, Mallory, shop }, order, success) {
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
  return [Alice || Mallory ? "The order has not arrived yet" : "Nobody has connected yet", IDLE];
}

/** How the connection ended, in a strip under `y`. Returns the picture's height. */
export function connectionVerdict(scene, view, y, known, success = "✓ private") {
  return drawOutcome(scene, view, y, ...outcomeOf(known, view.constants.order, success));
}
