// The last seconds between a payment provider and a shop, and a bar from each payment to its ticket.
import {
  around,
  cells,
  circle,
  cross,
  definePicture,
  drawPerson,
  LABEL,
  ladder,
  legend,
  messagesIn,
  NAMES,
  recentNotes,
  rect,
  SMALL,
  secondsAxis,
  text,
} from "/static/player/drawing.js";

const [SPAN_US, LONGEST_US] = [13_000_000, 64_000_000];
const [LEFT, PROVIDER_Y, SHOP_Y, ROW, FLOOR] = [62, 30, 104, 18, 208];
const REQUEST = { tone: "accent" };
const RETRY = { tone: "accent", dashed: true, thick: true };
const NEWS = { tone: "ok", thick: true };
const NOTHING = { tone: "wire", dashed: true };
const WAITING = { tone: "warn", fill: "solid" };
const TICKETS = {
  issued: { tone: "ok", fill: "solid" },
  issued_again: { tone: "bad", fill: "solid" },
  skipped: { tone: "muted", fill: "soft" },
};

function lookOf({ type, fields }) {
  if (type === "Status") return { tone: fields.code === 200 ? "ok" : "bad" };
  if (type === "Payments") return fields.payments.length ? NEWS : NOTHING;
  return type === "Webhook" && fields.attempt > 1 ? RETRY : REQUEST;
}

function draw(scene, view) {
  const { width, t_us, settings, state } = view;
  const right = width - 16;
  const from_us = Math.max(0, t_us - SPAN_US);
  const xOf = (at_us) => LEFT + ((right - LEFT) * (at_us - from_us)) / SPAN_US;
  const lanes = [
    { id: "provider", title: "Provider", y: PROVIDER_Y },
    { id: "shop", title: "Shop", y: SHOP_Y },
  ];
  const hop = ladder(scene, view, { left: LEFT, right, lanes, xOf });
  const messages = messagesIn(view, from_us - 1_000_000, t_us);
  for (const one of messages) hop(one, lookOf(one));
  for (const { node: src, t_us: sent_us } of recentNotes(view, "response_lost", SPAN_US)) {
    const arrives_us = sent_us + settings.rtt_ms * 500;
    hop({ src, t_us: sent_us, arrives_us, fate: "lost" }, { tone: "ok" });
  }
  const { from_us: down_us, to_us: up_us } = state.nodes.shop.state.outage;
  if (up_us > from_us) {
    const x = Math.max(LEFT, xOf(down_us));
    const band = { x, y: SHOP_Y, width: xOf(Math.min(up_us, t_us)) - x, height: 16 };
    rect(scene, band, { tone: "bad", fill: "tint", radius: 2 });
    if (band.width > 44) text(scene, x + 4, SHOP_Y + 8, "down", { ...LABEL, tone: "bad" });
  }
  tickets(scene, view, messages, from_us, xOf);
  secondsAxis(scene, FLOOR, from_us, SPAN_US, xOf);
  for (const [i, row] of legendOf(settings.notification).entries())
    legend(scene, 0, FLOOR + 22 + 19 * i, row);
  drawPerson(scene, { x: 0, y: FLOOR + 55, width, height: 36 }, describeBuyer(view));
  return FLOOR + 93;
}

/** The buyer who is worst off, or else the latest. */
function describeBuyer(view) {
  const nameOf = ({ fields }) => NAMES[(fields.event - 1) % NAMES.length];
  const duplicate = recentNotes(view, "issued_again", SPAN_US).at(-1);
  if (duplicate) return { name: nameOf(duplicate), outcome: "got two tickets", tone: "bad" };
  const issued = recentNotes(view, "issued", LONGEST_US);
  const waiting = recentNotes(view, "paid", LONGEST_US).find(
    (paid) => !issued.some(({ fields }) => fields.event === paid.fields.event),
  );
  if (waiting) {
    const outcome = `paid ${((view.t_us - waiting.t_us) / 1e6).toFixed(1)} s ago, no ticket`;
    return { name: nameOf(waiting), outcome, tone: "warn" };
  }
  const latest = issued.at(-1);
  if (!latest) return { name: NAMES[0], outcome: "is about to pay" };
  const outcome = `one ticket, after ${(latest.fields.delay_ms / 1000).toFixed(1)} s`;
  return { name: nameOf(latest), outcome, tone: "ok" };
}

function tickets(scene, view, messages, from_us, xOf) {
  const yOf = (event) => SHOP_Y + 28 + ((event - 1) % 4) * ROW;
  const band = { x: 0, y: yOf(1) - 11, width: view.width, height: 3 * ROW + 22 };
  rect(scene, band, { tone: "wire", fill: "tint", layer: "back" });
  text(scene, 4, SHOP_Y + 54, "Tickets", { ...LABEL, strong: true });
  const issued = recentNotes(view, "issued", LONGEST_US);
  for (const { t_us: paid_us, fields } of recentNotes(view, "paid", LONGEST_US)) {
    const end_us = issued.find((one) => one.fields.event === fields.event)?.t_us ?? view.t_us;
    const x = Math.max(LEFT, xOf(paid_us));
    const bar = { x, y: yOf(fields.event) - 2, width: xOf(end_us) - x, height: 4 };
    if (end_us > from_us) rect(scene, bar, { ...WAITING, radius: 2 });
    if (paid_us < from_us) continue;
    circle(scene, { x, y: PROVIDER_Y }, 5, WAITING);
    const words = `${view.narrow ? "paid" : "payment"} ${fields.event}`;
    text(scene, Math.min(x, view.width - 38), PROVIDER_Y - 16, words, SMALL);
  }
  for (const { t_us, type, fields } of messages)
    if (type === "Status" && fields.code !== 200 && t_us > from_us)
      cross(scene, { x: xOf(t_us), y: yOf(fields.event) }, { r: 4 });
  for (const [name, look] of Object.entries(TICKETS))
    for (const { t_us, fields } of recentNotes(view, name, SPAN_US)) {
      const at = { x: xOf(t_us), y: yOf(fields.event) };
      cells(scene, around(at, 21, 16), [{ ...look, text: fields.event }]);
    }
}

function legendOf(notification) {
  const line = (words, look) => ({ text: words, ...look, line: true });
  const square = (name, words) => ({ text: words, ...TICKETS[name], square: true });
  const waiting = line("waiting", { tone: WAITING.tone, thick: true });
  const issued = square("issued", "ticket");
  if (notification === "polling")
    return [
      [line("poll", REQUEST), line("reply: paid", NEWS), line("reply: nothing new", NOTHING)],
      [waiting, issued],
    ];
  return [
    [
      line("POST", REQUEST),
      line("retry", RETRY),
      line("200", { tone: "ok" }),
      { text: "503 or lost", cross: true },
    ],
    [waiting, issued, square("issued_again", "duplicate"), square("skipped", "skipped")],
  ];
}

function describe(view) {
  const rows = recentNotes(view, "paid", SPAN_US).map(({ fields: { event } }) => {
    const find = (name) =>
      recentNotes(view, name, SPAN_US).filter(({ fields }) => fields.event === event);
    const [first] = find("issued");
    const delay = first ? `${(first.fields.delay_ms / 1000).toFixed(1)} s` : "still waiting";
    const count = find("issued").length + find("issued_again").length;
    return [`Payment ${event}`, delay, count, find("skipped").length];
  });
  const { name, outcome } = describeBuyer(view);
  const { from_us, to_us } = view.state.nodes.shop.state.outage;
  const isDown = from_us <= view.t_us && view.t_us < to_us;
  const columns = ["Payment", "Wait", "Tickets", "Duplicates skipped"];
  return {
    summary: `${name}: ${outcome}.${isDown ? " The shop is down." : ""}`,
    parts: [{ title: "Recent payments", columns, rows }],
  };
}

export default definePicture(draw, {}, describe);
