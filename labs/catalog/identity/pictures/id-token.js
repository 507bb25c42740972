// An ID token that Mallory replays from the partner's server, through the mail application's checks.
import {
  definePicture,
  drawOutcome,
  drawRoad,
  eventsIn,
  inFlight,
  settingsOf,
} from "/static/player/drawing.js";
import { isOutdated, VERDICTS } from "./attempt.js";

// In the order of sso.py, with a title for a phone.
const CHECKS = {
  signature: ["Signature", "Signed", "unchanged?"],
  issuer: ["Issuer", "Issuer", "our provider?"],
  audience: ["Audience", "Audience", "meant for Mail?"],
  expiry: ["Expiry", "Expiry", "still valid?"],
};
const NAMES = Object.keys(CHECKS);
const MAIL = NAMES.length + 1;

const placeOf = (failed) => NAMES.indexOf(failed) + 1 || MAIL;

function describeToken(token) {
  if (!token) return [[{ text: "Mallory waits for Dan to log in" }]];
  const isEdited = token.aud !== "payroll";
  const signature = isEdited ? "with its old signature" : "signed by the provider";
  return [
    [{ icon: "certificate", text: `${token.sub}'s ID token, ${signature}` }],
    [
      {
        text: `audience: ${token.aud}${isEdited ? " (edited)" : ""}`,
        tone: isEdited ? "accent" : "token",
      },
    ],
  ];
}

function traceToken(view) {
  const { mail, payroll } = view.state.nodes;
  const hop = inFlight(view).find(({ src, dst }) => src === "payroll" && dst === "mail");
  if (hop) {
    // Mail makes all checks at once on arrival, so the run's next note says how far the token gets.
    const notes = eventsIn(view.store, "note", hop.arrives_us - 1, hop.arrives_us);
    const failed = notes.find(({ name }) => name === "foiled")?.fields.why.split(" ")[1];
    return {
      at: hop.part * placeOf(failed),
      token: hop.fields.token,
      outcome: ["The token is under way", VERDICTS.idle],
    };
  }
  const { examined } = mail.state;
  if (!examined || isOutdated(view))
    return {
      at: 0,
      token: payroll.state.token,
      outcome: ["Mallory has not sent it yet", VERDICTS.idle],
    };
  const [failed] = examined.checks.find(([, passed]) => !passed) ?? [];
  const outcome = failed
    ? [`The ${failed} check fails`, VERDICTS.foiled]
    : ["Mallory reads Dan's mail", VERDICTS.breached];
  return { at: placeOf(failed), blocked: failed && "ok", token: examined.token, outcome };
}

function draw(scene, view) {
  const { token, outcome, ...trace } = traceToken(view);
  const skipsAudience = settingsOf(view.state.nodes.provider).audience === "off";
  const gates = Object.entries(CHECKS).map(([name, [title, short, question]]) => {
    const isOff = name === "audience" && skipsAudience;
    return {
      title: view.narrow ? short : title,
      isOff,
      control: name === "audience" ? name : undefined,
      lines: isOff ? ["no check"] : view.narrow ? [] : [question],
    };
  });
  const stops = [
    { title: "Mallory", icon: "attacker", tone: "accent", lines: ["in payroll"] },
    ...gates,
    { title: "Mail", icon: "server", tone: trace.at === MAIL ? "bad" : "plain" },
  ];
  const request = { ...trace, tone: "accent", icon: "certificate", cargo: describeToken(token) };
  const road = drawRoad(scene, view, stops, request, { lines: 1 });
  return drawOutcome(scene, view, road.bottom, ...outcome);
}

export default definePicture(draw);
