// The credentials of the latest login on their way to the shop, which has a gate for each factor.
import {
  chooseFont,
  circle,
  definePicture,
  drawOutcome,
  drawRoad,
  inFlight,
  LINE,
  settingsOf,
  text,
} from "/static/player/drawing.js";
import { VERDICTS } from "./attempt.js";

const PLACES = { Alice: 0, Mallory: 1, shop: 2 };
const [FIRST, SECOND, ACCOUNT] = [2, 3, 4];
const CREDENTIALS = 3; // the step that carries them

/** By party, for those who take part in it. */
function findAttempt({ nodes }) {
  const known = Object.keys(PLACES).map((party) => [party, nodes[party].state.attempt]);
  const latest = Math.max(0, ...known.map(([, { id }]) => id));
  return Object.fromEntries(known.filter(([, { id }]) => id === latest));
}

function describeOutcome({ Alice, Mallory }) {
  const { refusal = null } = Mallory ?? Alice ?? {};
  if (refusal === null) return [`${Mallory ? "Mallory" : "Alice"} is logging in`, VERDICTS.idle];
  if (refusal) {
    const verdict = Mallory ? VERDICTS.foiled : { tone: "warn", words: "✗ refused" };
    return [refusal[0].toUpperCase() + refusal.slice(1), verdict];
  }
  return Mallory
    ? ["Mallory is logged in as Alice", VERDICTS.breached]
    : ["The shop accepts Alice", { tone: "ok", words: "✓ logged in" }];
}

function describeCredential(words) {
  if (words === "nothing") return { text: "no signature", tone: "muted", dashed: true };
  return { icon: "key", text: /^\d+$/.test(words) ? `code ${words}` : words, tone: "token" };
}

function traceCredentials(view, known) {
  const sent = ["Alice", "Mallory"].map((who) =>
    known[who]?.sent.find(({ step }) => step === CREDENTIALS),
  );
  const words = sent.find(Boolean)?.words;
  if (!words) return null;
  const hops = inFlight(view).filter(({ fields }) => fields.id === Object.values(known)[0].id);
  const hop = hops.find(({ type }) => type === "Credentials");
  const verdict = hops.find(({ type }) => type === "Verdict");
  const refusal = verdict?.fields.refusal ?? (known.Mallory ?? known.Alice).refusal;
  const request = {
    from: sent[0] ? PLACES.Alice : PLACES.Mallory,
    tone: sent[1] ? "accent" : "info",
    takesDetour: !known.Mallory,
    cargo: [words.split(", ").map(describeCredential)],
  };
  if (hop)
    return { ...request, at: PLACES[hop.src] + (PLACES[hop.dst] - PLACES[hop.src]) * hop.part };
  const end = refusal ? (refusal.includes("password") ? FIRST : SECOND) : ACCOUNT;
  if (verdict) return { ...request, at: FIRST + (end - FIRST) * verdict.part };
  return {
    ...request,
    at: refusal === null ? FIRST : end,
    blocked: refusal && (known.Mallory ? "ok" : "bad"),
  };
}

function draw(scene, view) {
  const { nodes } = view.state;
  const { origins } = view.constants;
  const known = findAttempt(view.state);
  const { method } = settingsOf(nodes.shop);
  const isPhishing = known.Alice?.sent[0]?.dst === "Mallory";
  const second = {
    password: { title: "Code", lines: ["not used"], isOff: true },
    totp: { title: "Code", lines: ["only once"] },
    passkey: { title: "Passkey", lines: ["signature"] },
  };
  // the phone may have moved on to the next code since the login that is shown
  const typed = known.Alice?.sent.find(({ step }) => step === CREDENTIALS)?.words.match(/\d+$/);
  const stops = [
    {
      title: "Alice",
      icon: "person",
      tone: "info",
      lines: method === "totp" ? [typed?.[0] ?? nodes.Alice.state.phone.code] : [],
    },
    {
      title: "Mallory",
      icon: isPhishing ? "page" : "attacker",
      tone: known.Mallory ? "accent" : "muted",
      lines: isPhishing
        ? [{ text: view.narrow ? "fake page" : `fake: ${origins.Mallory}`, tone: "bad" }]
        : [],
    },
    {
      title: "Password",
      isOff: method === "passkey",
      lines: method === "passkey" ? ["not used"] : [],
    },
    { ...second[method], control: "method" },
    { title: "Shop", icon: "server", lines: view.narrow ? [] : [origins.shop] },
  ];
  const road = drawRoad(scene, view, stops, traceCredentials(view, known), {
    rows: 1,
    lines: 1,
    detour: [0.25, 1.75],
  });
  for (const { src, dst, part, type } of inFlight(view)) {
    if (!(src in PLACES) || !["Hello", "Prompt"].includes(type)) continue;
    const point = road.pointAt(
      PLACES[src] + (PLACES[dst] - PLACES[src]) * part,
      ![src, dst].includes("Mallory"),
    );
    circle(scene, point, 5, { tone: "muted", fill: "solid", layer: "marks" });
  }
  const remarks = known.Alice?.remarks.length
    ? known.Alice.remarks
    : (known.Mallory?.remarks ?? []);
  for (const [i, words] of remarks.entries())
    text(scene, view.width / 2, road.bottom + 10 + i * LINE, words, chooseFont(view));
  return drawOutcome(scene, view, road.bottom + 2 * LINE + 4, ...describeOutcome(known));
}

function describe(view) {
  const known = findAttempt(view.state);
  const [result, { words }] = describeOutcome(known);
  const { method } = settingsOf(view.state.nodes.shop);
  const factors = {
    password: "a password",
    totp: "a password and a code that works only once",
    passkey: "the signature of a passkey",
  };
  const items = ["Alice", "Mallory"].flatMap((who) => {
    const sent = known[who]?.sent.find(({ step }) => step === CREDENTIALS);
    const receiver = sent?.dst === "Mallory" ? "Mallory's fake page" : "the shop";
    return [known[who]?.remarks.join(" "), sent && `${who} sends to ${receiver}: ${sent.words}`];
  });
  return {
    summary: `The shop asks for ${factors[method]}. ${[result, words].filter(Boolean).join(": ")}.`,
    parts: [{ title: "The latest login", items: items.filter(Boolean) }],
  };
}

export default definePicture(draw, {}, describe);
