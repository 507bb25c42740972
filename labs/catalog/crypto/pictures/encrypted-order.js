// Alice's latest order on its way through Mallory's router to the shop's check of its tag.
import { circle, definePicture, drawRoad, inFlight, settingsOf } from "/static/player/drawing.js";
import { connectionVerdict, DATA, latestConnection } from "./connection.js";

const PLACES = { Alice: 0, Mallory: 1, shop: 2 };
const [TAG, SHOP] = [2, 3];

const positionOf = ({ src, dst, part }) => PLACES[src] + (PLACES[dst] - PLACES[src]) * part;

/** The bytes on the wire, with the character that Mallory has changed in a box of its own. */
function describeBytes(sent, passed = sent) {
  const at = [...sent].findIndex((character, i) => character !== passed[i]);
  const parts = at < 0 ? [passed] : [passed.slice(0, at), passed[at], passed.slice(at + 1)];
  return parts.map((text, i) => ({ text, mono: true, tone: i === 1 ? "bad" : undefined }));
}

function traceOrder(view, known, isEncrypted) {
  const [sent, passed] = ["Alice", "Mallory"].map(
    (src) => known[src]?.sent.find(({ step }) => step === DATA)?.words,
  );
  const order = { tone: "info", badge: isEncrypted && "lock" };
  if (!sent)
    return {
      ...order,
      at: 0,
      badge: false,
      cargo: [[{ text: isEncrypted ? "Alice and the shop agree on a key" : "Alice connects" }]],
    };
  const heading = isEncrypted
    ? { icon: "lock", text: "Ciphertext, with a tag" }
    : { icon: "unlocked", text: "Plaintext" };
  const cargo = [[heading], describeBytes(sent, passed)];
  const hop = inFlight(view).find(
    ({ type, fields }) => type === "Data" && fields.id === known.Alice.id,
  );
  if (hop) return { ...order, cargo, at: positionOf(hop) };
  const isRejected = known.shop?.outcome === "rejected";
  return { ...order, cargo, at: isRejected ? TAG : SHOP, blocked: isRejected && "ok" };
}

function draw(scene, view) {
  const known = latestConnection(view.state);
  const { tls, attack } = settingsOf(view.state.nodes.shop);
  const isEncrypted = known.Alice ? known.Alice.secret > 0 : tls === "on";
  const key = isEncrypted ? ["has the key"] : [];
  const sees = isEncrypted ? "has no key" : { text: "reads it", tone: "bad" };
  const stops = [
    { title: "Alice", icon: "person", tone: "info", lines: key },
    {
      title: "Mallory",
      icon: "attacker",
      tone: "accent",
      lines: [sees, attack === "tamper" ? "flips a bit" : "passes it on"],
    },
    {
      title: "Tag",
      isOff: !isEncrypted,
      lines: [isEncrypted ? "does it fit?" : "no check"],
      control: "tls",
    },
    { title: "Shop", icon: "server", lines: key },
  ];
  const road = drawRoad(scene, view, stops, traceOrder(view, known, isEncrypted));
  for (const hop of inFlight(view).filter(({ type }) => type.endsWith("Hello")))
    circle(scene, road.pointAt(positionOf(hop)), 5, {
      tone: "muted",
      fill: "solid",
      layer: "marks",
    });
  return connectionVerdict(scene, view, road.bottom, known);
}

export default definePicture(draw);
