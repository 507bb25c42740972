// A server's certificate on its way to Alice, through the five checks that her browser makes.
import {
  arrow,
  CAPTION,
  definePicture,
  drawOutcome,
  drawRoad,
  drawTag,
  eventsIn,
  inFlight,
  settingsOf,
  text,
} from "/static/player/drawing.js";
import { IDLE, latestConnection } from "./connection.js";

// In the order of tls.py: a title, one for a phone, a question, and what it means to fail.
const CHECKS = {
  chain: ["Chain", "Chain", "trusted root?", "No trusted CA signed it"],
  name: ["Name", "Name", "the shop's?", "It is for another name"],
  expiry: ["Date", "Date", "still valid?", "It has expired"],
  revocation: ["Revocation", "List", "not revoked?", "It is on the revocation list"],
  key: ["Private key", "Key", "has the key?", "The sender lacks its key"],
};
const NAMES = Object.keys(CHECKS);
const ALICE = NAMES.length + 1;

const placeOf = (failed) => NAMES.indexOf(failed) + 1 || ALICE;

function traceCertificate(view, alice, isImpostor) {
  const hop = inFlight(view).find(({ type, dst }) => type === "ServerHello" && dst === "Alice");
  if (hop) {
    // Alice makes all checks at once on arrival, so the run's next note says how far it gets.
    const notes = eventsIn(view.store, "note", hop.arrives_us - 1, hop.arrives_us);
    return { at: hop.part * placeOf(notes.find(({ name }) => name === "aborted")?.fields.check) };
  }
  if (alice?.outcome !== "aborted") return { at: alice?.outcome ? ALICE : 0 };
  return { at: placeOf(alice.text), blocked: isImpostor ? "ok" : "bad" };
}

function describeCertificate({ nodes }, [{ subject, serial, last_day }], isImpostor, forgery) {
  const isRevoked = nodes.CA.state.revoked.includes(serial);
  const key = { copy: "without its key", stolen: "with the stolen key" }[isImpostor && forgery];
  return [
    [{ text: `For ${subject}, valid until day ${last_day}` }],
    [
      { text: `#${serial}${isRevoked ? " is revoked" : ""}`, tone: isRevoked ? "bad" : "plain" },
      key
        ? { icon: "key", text: key, tone: "accent", dashed: forgery === "copy" }
        : { icon: "key", text: "with its own key", tone: "token" },
    ],
  ];
}

function drawChain(scene, view, y, [{ issuer }, intermediate]) {
  const xs = [0.13, 0.5, 0.87].map((part) => part * view.width);
  const links = [
    { text: "Certificate", tone: "token" },
    intermediate ? { text: issuer, tone: "plain" } : { text: issuer, tone: "accent" },
    { text: "Root CA", tone: "info" },
  ];
  const reach = view.narrow ? 42 : 56;
  for (const [i, tag] of links.entries()) {
    drawTag(scene, view, { x: xs[i], y }, tag);
    if (!i || (i === 2 && !intermediate)) continue;
    arrow(scene, { x: xs[i] - reach, y }, { x: xs[i - 1] + reach, y });
    text(scene, (xs[i] + xs[i - 1]) / 2, y - 12, "signs", CAPTION);
  }
}

function describeOutcome(alice, isImpostor) {
  if (!alice?.outcome) return [alice ? "Alice is connecting" : "Alice has not connected yet", IDLE];
  if (alice.outcome === "aborted")
    return [
      CHECKS[alice.text][3],
      isImpostor ? { tone: "ok", words: "✓ attack failed" } : { tone: "bad", words: "✗ outage" },
    ];
  return isImpostor
    ? ["Alice trusts Mallory", { tone: "bad", words: "✗ attack worked" }]
    : ["Alice trusts the shop", { tone: "ok", words: "✓ connected" }];
}

function draw(scene, view) {
  const { nodes } = view.state;
  const { attack, forgery, revocation, validation } = settingsOf(nodes.shop);
  const isImpostor = attack === "intercept";
  const { Alice } = latestConnection(view.state);
  const chain = nodes[isImpostor ? "Mallory" : "shop"].state.chain;
  // a verdict on a certificate that has since been replaced would mislead
  const alice = Alice?.chain.length && Alice.chain[0].serial !== chain[0].serial ? null : Alice;
  const isTight = view.width < 700;
  const gates = Object.entries(CHECKS).map(([name, [title, short, question]]) => {
    const isOff = validation === "off" || (name === "revocation" && revocation === "off");
    return {
      title: view.width < 560 ? short : title,
      isOff,
      control: name === "revocation" ? name : undefined,
      lines: isOff ? ["off"] : isTight ? [] : [question],
    };
  });
  const stops = [
    isImpostor
      ? { title: "Mallory", icon: "attacker", tone: "accent" }
      : { title: "Shop", icon: "server" },
    ...gates,
    { title: "Alice", icon: "person", tone: "info", lines: [`day ${nodes.Alice.state.day}`] },
  ];
  const request = {
    ...traceCertificate(view, alice, isImpostor),
    icon: "certificate",
    tone: isImpostor ? "accent" : "token",
    cargo: describeCertificate(view.state, chain, isImpostor, forgery),
  };
  const road = drawRoad(scene, view, stops, request, { lines: 1 });
  drawChain(scene, view, road.bottom + 20, chain);
  return drawOutcome(scene, view, road.bottom + 36, ...describeOutcome(alice, isImpostor));
}

function turnedAway({ state: { nodes } }) {
  const [{ serial, last_day }] = nodes.shop.state.chain;
  const { day, revoked } = nodes.Alice.state;
  const { validation, revocation } = settingsOf(nodes.shop);
  const isFlawed = day > last_day || (revocation === "on" && revoked.includes(serial));
  return validation === "on" && isFlawed ? 100 : 0;
}

export default definePicture(draw, { turnedAway });
