// The chain that Alice is shown, and how far it got through her browser's checks.
import {
  arrow,
  definePicture,
  LABEL,
  SMALL,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";
import { latestConnection } from "./connection.js";

const [TOP, ROW] = [100, 19];
const FORGERIES = {
  self: "a certificate that she signed herself",
  domain: "a certificate for her own domain",
  copy: "a copy of the shop's certificate",
  stolen: "the shop's certificate and its key",
};

function checksOf({ day }, host) {
  return {
    chain: "Does the chain lead to a trusted root?",
    name: `Is it for ${host}?`,
    expiry: `Is it still valid today, on day ${day}?`,
    revocation: "Is it absent from the revocation list?",
    key: "Does the server have its private key?",
  };
}

function chainOf(scene, view, left, span, [{ subject, issuer, serial, last_day }, intermediate]) {
  const [wide, small] = view.narrow ? [150, 86] : [180, 120];
  const gap = (span - wide - 2 * small) / 2;
  const leaf = { x: left, y: 20, width: wide, height: 60 };
  const [middle, root] = [1, 2].map((n) => ({
    x: left + wide + n * gap + (n - 1) * small,
    y: 20,
    width: small,
    height: 60,
  }));
  const isRevoked = view.state.nodes.CA.state.revoked.includes(serial);
  const name = isRevoked
    ? { text: `#${serial} is revoked`, tone: "bad", strong: true }
    : `certificate #${serial}`;
  const signer = intermediate ? name : `signed by ${issuer}`;
  server(scene, view, leaf, {
    title: subject,
    tone: "token",
    lines: [signer, `valid until day ${last_day}`],
  });
  server(scene, view, root, { title: "Root CA", tone: "info", lines: ["in Alice's", "browser"] });
  if (!intermediate) return;
  server(scene, view, middle, { title: "CA", tone: "plain", lines: ["certificate", "authority"] });
  for (const [signing, signed] of [
    [root, middle],
    [middle, leaf],
  ]) {
    const from = side(signing, "left");
    arrow(scene, from, side(signed, "right"));
    if (gap >= 40) text(scene, from.x - gap / 2, from.y - 13, "signs", SMALL);
  }
}

function outcomeOf(alice, isImpostor) {
  if (!alice?.outcome)
    return [alice ? "Connecting" : "Not connected yet", { tone: "muted", words: "" }];
  if (alice.outcome === "aborted")
    return [
      "Alice aborts the connection",
      isImpostor ? { tone: "ok", words: "✓ attack failed" } : { tone: "bad", words: "✗ outage" },
    ];
  return isImpostor
    ? ["Alice trusts Mallory", { tone: "bad", words: "✗ attack worked" }]
    : ["Alice trusts the shop", { tone: "ok", words: "✓ connected" }];
}

function draw(scene, view) {
  const { nodes } = view.state;
  const settings = settingsOf(nodes.shop);
  const span = Math.min(view.width - 4, 520);
  const left = (view.width - span) / 2;
  const isImpostor = settings.attack === "intercept";
  const { Alice } = latestConnection(view.state);
  const current = nodes[isImpostor ? "Mallory" : "shop"].state.chain;
  // a verdict on a certificate that has since been replaced would mislead
  const alice = Alice?.chain.length && Alice.chain[0].serial !== current[0].serial ? null : Alice;
  const from = isImpostor ? `Mallory has ${FORGERIES[settings.forgery]}` : "The shop's certificate";
  text(scene, left, 9, from, { ...LABEL, strong: true, tone: isImpostor ? "accent" : "token" });
  chainOf(scene, view, left, span, current);
  const checks = checksOf(nodes.Alice.state, view.constants.host);
  let reached = Boolean(alice?.outcome);
  for (const [i, [check, words]] of Object.entries(checks).entries()) {
    const skipped = check === "revocation" && settings.revocation === "off";
    const fails = reached && alice.text === check;
    const [mark, tone] = fails ? ["✗", "bad"] : reached && !skipped ? ["✓", "ok"] : ["○", "muted"];
    const y = TOP + i * ROW;
    text(scene, left + 8, y, mark, { strong: true, tone });
    text(scene, left + 22, y, skipped && !fails ? "Revocation is not checked" : words, {
      ...LABEL,
      tone,
      strong: fails,
    });
    reached &&= !fails;
  }
  const strip = { x: left, y: TOP + 5 * ROW - 5, width: span, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(alice, isImpostor));
  const flaw = flawOfShop(view.state);
  const uses = `The real shop uses certificate #${nodes.shop.state.chain[0].serial}`;
  text(scene, left, strip.y + 40, flaw ? `${uses}, which ${flaw}.` : `${uses}.`, {
    ...LABEL,
    tone: flaw ? "bad" : "muted",
  });
  return strip.y + 50;
}

/** Why a browser would reject the real shop today, if it would. */
function flawOfShop({ nodes }) {
  const [{ serial, last_day }] = nodes.shop.state.chain;
  const { day, revoked } = nodes.Alice.state;
  const { validation, revocation } = settingsOf(nodes.shop);
  if (validation === "off") return "";
  if (day > last_day) return "has expired";
  return revocation === "on" && revoked.includes(serial) ? "is revoked" : "";
}

function turnedAway({ state }) {
  return flawOfShop(state) ? 100 : 0;
}

export default definePicture(draw, { turnedAway });
