// What has become of Ana's order at each service, what that means for her and Ben, and the tries.
import { keepTries } from "/static/player/drawing.js";

export const WORDS = {
  stock: { name: "Stock", done: "reserved", undo: "Release", undone: "released" },
  payment: { name: "Payment", done: "charged", undo: "Refund", undone: "refunded" },
  shipping: { name: "Shipping", done: "booked", undo: "Cancel", undone: "cancelled" },
  mail: { name: "Mail", done: "sent" },
};
const CARD_EUROS = 100;

export function listServices({ state, constants }) {
  return constants.services.map(({ id }) => {
    const { status, state: own } = state.nodes[id];
    const isInEffect = own.done > own.undone;
    return { backlog: [], ...own, id, words: WORDS[id], isInEffect, isUp: status === "up" };
  });
}

function readEffects(view) {
  return Object.fromEntries(listServices(view).map(({ id, isInEffect }) => [id, isInEffect]));
}

/** `stage` is running, choosing, closing, closed, or completed for an order without a failure. */
export function readOrder({ state }) {
  const {
    round,
    stage,
    waits_for,
    timed_out,
    chosen,
    verdicts = [],
  } = state.nodes.coordinator.state;
  const isNew = !round || round !== state.nodes.shop.state.round;
  if (isNew) return { stage: "running", chosen: [] };
  if (!stage) return { stage: waits_for ? "running" : "completed", service: waits_for, chosen };
  const verdict = verdicts.find((one) => one.round === round);
  const service = verdict?.service ?? waits_for;
  const isCancelled = Boolean(WORDS[service].undo) || chosen.length > 0;
  return { stage, service, timed_out, chosen, verdict, isCancelled };
}

export const isRight = ({ left, needless }) => !left.length && !needless.length;

export function nameFailure({ service, timed_out }) {
  return `${WORDS[service].name} ${timed_out ? "timed out" : "refused"}`;
}

/** Where a service's thing is before its step, and where afterwards. */
export function namePlaces({ constants }, { id, isInEffect }) {
  const paid = isInEffect ? constants.price : 0;
  return {
    stock: ["On sale", "Reserved"],
    payment: [`Ana €${CARD_EUROS - paid}`, `Shop €${paid}`],
    shipping: ["Depot", "Van to Ana"],
    mail: ["Draft", "Ana's inbox"],
  }[id];
}

export function describeService({ words, isUp, is_hung, backlog, done, undone, closed, fault }) {
  if (!isUp) return { tone: "bad", status: "stopped" };
  if (is_hung && backlog.length) return { tone: "bad", status: "no answer" };
  if (undone) return { tone: "highlight", status: words.undone };
  if (done && fault) return { tone: "warn", status: "done late" };
  if (done) return { tone: "info", status: words.done };
  if (backlog.length) return { tone: "warn", status: "wakes up" };
  if (closed && fault === "refuses") return { tone: "bad", status: "refused" };
  return { tone: "plain", status: "not started" };
}

function explainVerdict(verdict) {
  const { service, timed_out, left, needless } = verdict;
  if (service === "mail")
    return needless.length
      ? "The e-mail only needed a retry."
      : "The e-mail was retried, and arrived.";
  if (timed_out && left.includes(service)) return `${WORDS[service].name} did its step after all.`;
  if (left.length) return `${WORDS[left[0]].name} was not compensated.`;
  if (needless.length) return `${WORDS[needless[0]].name} had nothing to undo.`;
  return "No step is left in effect.";
}

export function describeCoordinator(view) {
  const order = readOrder(view);
  const { stage, service, verdict } = order;
  if (stage === "running")
    return { tone: "accent", says: service ? `Waiting for ${WORDS[service].name}` : "A new order" };
  if (stage === "completed") return { tone: "ok", says: "All four steps have committed." };
  if (stage === "closing") return { tone: "accent", says: "Waiting for the last answers" };
  if (verdict) {
    const [tone, sign] = isRight(verdict) ? ["ok", "✓"] : ["bad", "✕"];
    return { tone, says: `${sign} ${explainVerdict(verdict)}` };
  }
  const next = order.isCancelled ? "The order is cancelled." : "Compensate anything?";
  return { tone: "warn", says: `${nameFailure(order)}. ${next}` };
}

export function describeAna(view) {
  const { payment, shipping, mail } = readEffects(view);
  const { isCancelled, stage } = readOrder(view);
  const price = `€${view.constants.price}`;
  if (!isCancelled && shipping)
    return { tone: "ok", outcome: `paid ${price}, her jacket is coming` };
  if (!isCancelled) return { tone: "plain", outcome: "waiting for her jacket" };
  if (payment && shipping) return { tone: "bad", outcome: "billed for a cancelled order" };
  if (payment) return { tone: "bad", outcome: `paid ${price} for nothing` };
  if (shipping) return { tone: "bad", outcome: "gets the jacket without paying" };
  if (mail) return { tone: "bad", outcome: "reads “shipped”, but nothing comes" };
  return { tone: stage === "closed" ? "ok" : "plain", outcome: "no jacket, but all her money" };
}

export function describeBen(view) {
  const { stock, shipping } = readEffects(view);
  const { isCancelled, stage } = readOrder(view);
  if (stock && isCancelled) return { tone: "bad", outcome: "sees “sold out”, but it is unsold" };
  if (stock) return { tone: "plain", outcome: "sees “sold out”" };
  if (shipping) return { tone: "bad", outcome: "is offered a jacket that has left" };
  return { tone: stage === "closed" ? "ok" : "plain", outcome: "can buy the last jacket" };
}

function nameResult({ service, left, needless }) {
  if (service === "mail" && needless.length) return "✕ order lost";
  if (left.length) return `✕ still ${WORDS[left.at(-1)].done}`;
  return needless.length ? `✕ ${needless.length} needless` : "✓ right";
}

function nameChoice({ chosen }) {
  if (chosen.length === 3) return "all three";
  return chosen.map((id) => WORDS[id].undo.toLowerCase()).join(", ") || "nothing";
}

/** The row of an order that has met its failure, and has no verdict yet. */
function listOpenTry(view) {
  const order = readOrder(view);
  if (order.verdict) return [];
  if (["choosing", "closing"].includes(order.stage)) {
    const sent = order.chosen.length ? nameChoice(order) : "nothing yet";
    return [{ cells: [nameFailure(order), sent, "still open"], tone: "muted" }];
  }
  return listServices(view)
    .filter((service) => service.fault && describeService(service).tone === "bad")
    .map(({ words, fault }) => ({
      cells: [`${words.name} ${fault}`, "nothing yet", "still open"],
      tone: "muted",
    }));
}

/** The orders that have failed, the latest last. */
export function listTries(view) {
  const tries = (view.state.nodes.coordinator.state.verdicts ?? []).map((verdict) => ({
    round: verdict.round,
    cells: [nameFailure(verdict), nameChoice(verdict), nameResult(verdict)],
    tone: isRight(verdict) ? "ok" : "bad",
  }));
  return [...(view.tries ? keepTries(view, "orders", tries) : tries), ...listOpenTry(view)];
}
