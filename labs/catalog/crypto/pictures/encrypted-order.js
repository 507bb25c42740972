// Alice's latest order on its way through Mallory's router, and what each party makes of it.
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

const [WRITTEN, WIRE, READ, BOTTOM] = [82, 138, 182, 216];
const DATA = 3; // the step that carries the order

function malloryDid({ outcome, text }, hasChanged) {
  const title = outcome === "read" ? "reads it" : "cannot read";
  const saw = outcome === "read" ? `“${text}”` : "sees ciphertext";
  return {
    title,
    lines: [saw, hasChanged ? { text: "flips one bit", strong: true } : "passes it on"],
  };
}

function shopDid({ outcome, text, secret }) {
  if (!secret) return { title: "reads it", lines: ["checks nothing", `“${text}”`] };
  return outcome === "accepted"
    ? { title: "decrypts it", lines: ["the tag fits", `“${text}”`] }
    : { title: "rejects it", lines: ["the tag does", "not fit"] };
}

function draw(scene, view) {
  const known = latestConnection(view.state);
  const { Alice, Mallory, shop } = known;
  const isEncrypted = Alice ? Alice.secret > 0 : settingsOf(view.state.nodes.shop).tls === "on";
  const keyOf = (party) => {
    if (!isEncrypted) return "uses no key";
    return party?.shares.length ? "has the key" : "waits for the key";
  };
  const parties = [
    { id: "Alice", title: "Alice", tone: "info", lines: [keyOf(Alice)] },
    { id: "Mallory", title: "Mallory", tone: "accent", lines: ["runs the router"] },
    { id: "shop", title: "Shop", tone: "highlight", lines: [keyOf(shop)] },
  ];
  const xs = lifelines(scene, view, parties, BOTTOM);
  const box = (id, y, height, content) => {
    const area = around({ x: xs[id], y }, view.narrow ? 117 : 140, height);
    server(scene, view, area, { tone: parties.find((one) => one.id === id).tone, ...content });
  };
  box("Alice", WRITTEN, 44, {
    title: isEncrypted ? "encrypts" : "writes",
    lines: [`“${view.constants.order}”`],
  });
  const [sent, passed] = ["Alice", "Mallory"].map((src) => {
    const { dst, words } = known[src]?.sent.find(({ step }) => step === DATA) ?? {};
    const part = progressOf(view, (one) => one.src === src && one.type === "Data");
    if (dst) sequenceArrow(scene, view, [xs[src], xs[dst]], WIRE, words, { part });
    return words;
  });
  if (passed) box("Mallory", READ, 60, malloryDid(Mallory, passed !== sent));
  if (shop?.outcome) box("shop", READ, 60, shopDid(shop));
  return connectionVerdict(scene, view, BOTTOM, known);
}

export default definePicture(draw);
