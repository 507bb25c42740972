// A request to the simulated shop with its outcome (see caller.py).
import { commandsSoFar, eventsIn, inFlight, messagesIn } from "/static/player/drawing.js";

const IN_FLIGHT_US = 8_000_000;

export const VERDICTS = {
  idle: { words: "", tone: "muted" },
  waiting: { words: "waiting", tone: "muted" },
  served: { words: "✓ served", tone: "ok" },
  refused: { words: "✗ refused", tone: "bad" },
  breached: { words: "✗ attack worked", tone: "bad" },
  foiled: { words: "✓ attack failed", tone: "ok" },
};

export function exchangeOf(state, who, field) {
  const exchange = state.nodes[who].state[field];
  return exchange && { who, ...exchange };
}

/** The last request that the reader asked for, unless a defence has changed since it was sent. */
export function askedExchange(view, callers) {
  const asked = callers.map((who) => exchangeOf(view.state, who, "exchange")).filter(Boolean);
  const last = asked.sort((a, b) => a.at_us - b.at_us).at(-1);
  const change = commandsSoFar(view).findLast(
    ({ action }) => action.startsWith("set_") && action !== "set_picture",
  );
  return last && change?.t_us > last.at_us ? undefined : last;
}

/**
 * Follows an exchange that is under way. `request` is the message that the caller sent last for it,
 * and `hop` is the message that now carries the request or its response.
 */
export function followExchange(view, { who, at_us, page, request: line, verdict }) {
  if (verdict !== "waiting") return {};
  const request = messagesIn(view, at_us - 1, view.t_us).findLast(
    ({ src, type, fields }) =>
      src === who &&
      type === "Request" &&
      fields.path === line.split(" ")[1] &&
      (who !== "Alice" || fields.headers.origin === view.constants.pages[page]),
  );
  return { request, hop: inFlight(view).find(({ fields }) => fields.id === request?.fields.id) };
}

/** Where a message is on a road, given the positions of the nodes. */
export function positionOf({ src, dst, part }, places) {
  return places[src] + (places[dst] - places[src]) * part;
}

/** What the strip under a picture says about an exchange. */
export function describeOutcome(exchange, idle) {
  if (!exchange) return [idle, VERDICTS.idle];
  const { status, text, verdict } = exchange;
  if (verdict === "waiting") return ["The request is under way", VERDICTS.idle];
  return [`${status || "Timeout"}: ${text}`, VERDICTS[verdict]];
}

/** A figure's number: the status of the response to the reader's last request. */
export function readStatus(view) {
  return askedExchange(view, ["Alice", "Mallory"])?.status || null;
}

/** How Alice's regular requests fare, as a line for her box. */
export function aliceLine(state) {
  const { words, tone } = VERDICTS[exchangeOf(state, "Alice", "routine")?.verdict ?? "waiting"];
  return { text: words, tone };
}

/** A `look` for links: requests are filled, responses hollow, and Mallory's have her colour. */
export function byCaller(view) {
  const hers = new Set(
    messagesIn(view, view.t_us - IN_FLIGHT_US, view.t_us)
      .filter(({ src }) => src === "Mallory")
      .map(({ fields }) => fields.id),
  );
  return (kind, { id }) => ({
    tone: hers.has(id) ? "accent" : "info",
    fill: ["Response", "Found", "Refreshed"].includes(kind) ? "soft" : "solid",
    r: 5,
  });
}

/** When the intruder's last round began, with some time for its messages. */
export function lastRoundUs({ t_us, constants }) {
  return t_us - constants.round_us - 500_000;
}

/** The largest upload that reached Mallory in the intruder's last round. */
export function leaving(view) {
  const notes = eventsIn(view.store, "note", lastRoundUs(view), view.t_us);
  return Math.max(0, ...notes.map(({ fields }) => fields.addresses ?? 0));
}
