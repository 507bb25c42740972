// A request to the simulated shop with its outcome (see caller.py).
import { eventsIn, messagesIn } from "/static/player/drawing.js";

const IN_FLIGHT_US = 8_000_000;

export const VERDICTS = {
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

/** The last request that the reader asked for, if there was one. */
export function askedExchange(state, callers) {
  const asked = callers.map((who) => exchangeOf(state, who, "exchange")).filter(Boolean);
  return asked.sort((a, b) => a.at_us - b.at_us).at(-1);
}

/** That request, or else Alice's last regular one. */
export function shownExchange(state, callers) {
  return askedExchange(state, callers) ?? exchangeOf(state, "Alice", "routine");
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
