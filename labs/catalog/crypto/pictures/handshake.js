// The latest connection as a sequence diagram: each party's key share, the key that it computes from
// the other's, and the order.
import {
  around,
  definePicture,
  lifelines,
  progressOf,
  rect,
  SMALL,
  sequenceArrow,
  settingsOf,
  text,
  widthOf,
} from "/static/player/drawing.js";
import { connectionVerdict, latestConnection, outcomeOf } from "./connection.js";

const STEPS = { 1: ["ClientHello", 140], 2: ["ServerHello", 168], 3: ["Data", 274] };
const [EXCHANGE, SHARES, KEYS, CIPHER, BOTTOM] = [61, 93, 198, 235, 282];
const SUPERSCRIPTS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

/** A box with each of the `bases` to the power of the party's secret. */
function powers(scene, { constants: { prime }, width }, at, name, bases, secret, tone) {
  const results = bases.map((base) => BigInt(base) ** BigInt(secret) % BigInt(prime));
  const power = [...String(secret)].map((digit) => SUPERSCRIPTS[digit]).join("");
  const how = bases.length > 1 ? "one per side" : `= ${bases[0]}${power} mod ${prime}`;
  rect(scene, around(at, Math.min(width / 3 - 5, 132), 38), { tone });
  text(scene, at.x, at.y - 8, `${name} ${results.join(" and ")}`, { ...SMALL, strong: true });
  text(scene, at.x, at.y + 8, how, SMALL);
}

function heading(scene, { width }, y, words) {
  const style = { ...SMALL, strong: true };
  const area = around({ x: width / 2, y }, widthOf(words, style) + 12, 18);
  rect(scene, area, { tone: "wire", fill: "tint", radius: 3 });
  text(scene, width / 2, y, words, style);
}

function draw(scene, view) {
  const { base, prime } = view.constants;
  const known = latestConnection(view.state);
  const parties = [
    { id: "Alice", title: "Alice", tone: "info", role: "client" },
    { id: "Mallory", title: "Mallory", tone: "accent", role: "router" },
    { id: "shop", title: "Shop", tone: "highlight", role: "server" },
  ];
  const heads = parties.map(({ role, ...party }) => {
    const secret = known[party.id]?.secret;
    return { ...party, lines: [secret ? `secret ${secret}` : role] };
  });
  const xs = lifelines(scene, view, heads, BOTTOM);
  for (const { id: src, tone } of parties) {
    const own = known[src];
    if (!own) continue;
    for (const { step, dst, words } of own.sent) {
      const [kind, y] = STEPS[step];
      const part = progressOf(
        view,
        (one) => one.src === src && one.type === kind && one.fields.id === own.id,
      );
      const relays = src === "Mallory" && !own.secret;
      const style = { tone: relays ? (step === 2 ? "highlight" : "info") : tone, part };
      const label = view.narrow ? words : words.replace(/^share/, "key share");
      sequenceArrow(scene, view, [xs[src], xs[dst]], y, label, style);
    }
    const [x, { secret, shares }] = [xs[src], own];
    if (secret) powers(scene, view, { x, y: SHARES }, "key share", [base], secret, tone);
    if (shares.length && own.outcome !== "aborted")
      powers(scene, view, { x, y: KEYS }, shares.length > 1 ? "keys" : "key", shares, secret, tone);
  }
  const isPlain = settingsOf(view.state.nodes.shop).tls === "off" && !known.shop?.secret;
  const [first, second] = isPlain
    ? ["No key exchange", "The order travels as plaintext"]
    : [
        `Key exchange, with ${base} and ${prime} known to all`,
        "Symmetric encryption with that key",
      ];
  heading(scene, view, EXCHANGE, first);
  heading(scene, view, CIPHER, second);
  return connectionVerdict(scene, view, BOTTOM, known);
}

function describe(view) {
  const { base, prime, order } = view.constants;
  const known = latestConnection(view.state);
  const name = (id) => (id === "shop" ? "Shop" : id);
  const raise = (number, secret) => BigInt(number) ** BigInt(secret) % BigInt(prime);
  const rows = Object.entries(known).map(([id, { secret, shares, outcome }]) => {
    if (!secret) return [name(id), "none", "none", "none"];
    const keys = outcome === "aborted" ? [] : shares.map((share) => raise(share, secret));
    return [name(id), secret, String(raise(base, secret)), keys.join(" and ") || "none"];
  });
  const items = Object.entries(known)
    .flatMap(([src, { sent }]) => sent.map((message) => ({ ...message, src })))
    .sort((a, b) => a.step - b.step || (a.src === "Mallory") - (b.src === "Mallory"))
    .map(({ src, dst, words }) => `${name(src)} to ${name(dst)}: ${words}`);
  const columns = ["Party", "Secret", "Key share", "Key"];
  return {
    summary: `${outcomeOf(known, order, "")[0]}. Mallory's router is between Alice and the shop.`,
    parts: [
      { title: `Key exchange, with ${base} and ${prime} known to all`, columns, rows },
      { title: "Messages", items },
    ],
  };
}

export default definePicture(draw, {}, describe);
