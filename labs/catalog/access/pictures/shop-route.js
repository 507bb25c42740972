// The road of a request through the simulated shop: a caller, two gates and the database.
import { drawRoad } from "/static/player/drawing.js";
import { followExchange, positionOf } from "./exchange.js";

export const PLACES = { Alice: 0, Mallory: 0, gateway: 1, orders: 2, database: 3 };
export const CALLERS = {
  Alice: { title: "Alice", icon: "person", tone: "info" },
  Mallory: { title: "Mallory", icon: "attacker", tone: "accent" },
};

/**
 * How far an exchange has come. `at` is the request's position, `response` is known as soon as it
 * has been sent, and `returned` is the part of the way from the database that it has come back.
 */
export function traceExchange(view, exchange) {
  if (!exchange) return { at: 0, returned: 0 };
  if (exchange.verdict !== "waiting")
    return { at: PLACES[exchange.by] ?? 0, response: exchange, returned: 1 };
  const { request, hop } = followExchange(view, exchange);
  if (!hop) return { at: request ? PLACES.database : 0, returned: 0 };
  const position = positionOf(hop, PLACES) || 0;
  const { type, fields } = hop;
  const query = fields.where ?? fields.statement;
  // The request waits at the service while the database says whether the order is the caller's.
  if (query?.startsWith("id = ? AND") && [hop.src, hop.dst].includes("database"))
    return { at: PLACES.orders, returned: 0 };
  if (type !== "Response") return { at: position, query, returned: 0 };
  const response = { ...fields, rows: fields.rows.map((row) => row.id ?? row[0]) };
  const at = Math.max(PLACES[fields.by] ?? 0, position);
  return { at, response, returned: 1 - position / PLACES.database };
}

/** A gate with these lines under its name, or an empty frame if there are none. */
export function describeGate(title, lines, control) {
  return lines ? { title, lines, control } : { title, lines: ["no check"], isOff: true, control };
}

/**
 * `gateway` and `service` say what each checks, and `controls` names the control of each. The other
 * options are those of the request.
 */
export function drawShop(
  scene,
  view,
  trace,
  { who, gateway, service, controls, database, detour, ...request },
) {
  const caller = CALLERS[who];
  const stops = [
    caller,
    describeGate("Gateway", gateway, controls.gateway),
    describeGate("Service", service, controls.service),
    { title: "Database", icon: "database", ...database },
  ];
  const blocked = trace.response?.status >= 400 && (who === "Mallory" ? "ok" : "bad");
  return drawRoad(
    scene,
    view,
    stops,
    { at: trace.at, tone: caller.tone, blocked, ...request },
    { detour },
  );
}

/** The request and its road in words, from the options of `drawShop`. */
export function describeShop(trace, { gateway, service, cargo, takesDetour }) {
  const stops = [
    describeGate("Gateway", takesDetour ? ["bypassed by the old route"] : gateway),
    describeGate("Service", service),
  ];
  const gates = stops.map(({ title, lines }, i) => {
    const hasRefused = trace.response?.status >= 400 && trace.at === i + 1;
    return `${title}: ${lines.join(" ")}${hasRefused ? ". It refused the request." : ""}`;
  });
  const lines = cargo.map((line) => line.map(({ text }) => text).join(" "));
  return [
    { title: "The request", items: lines.filter(Boolean) },
    { title: "Checks on its way to the database", items: gates },
  ];
}
