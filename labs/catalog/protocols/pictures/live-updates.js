// The last ten seconds between a page and its server, and how long each sale stayed unknown.
import {
  CAPTION,
  cells,
  circle,
  commandsSoFar,
  definePicture,
  drawPerson,
  LABEL,
  ladder,
  legend,
  messagesIn,
  recentNotes,
  rect,
  SMALL,
  secondsAxis,
  text,
} from "/static/player/drawing.js";

const SPAN_US = 10_000_000;
const [LEFT, SERVER_Y, BROWSER_Y, FLOOR] = [62, 30, 124, 212];
const SEATS = 10;
const REQUEST = { tone: "accent" };
const NEWS = { tone: "info", thick: true };
const NOTHING = { tone: "wire", dashed: true };
const FRAME = { tone: "ok" };

function isRequest({ type, fields }) {
  return type === "Ask" || (type === "Click" && fields.is_request);
}

function lookOf(message) {
  if (isRequest(message)) return REQUEST;
  if (message.type === "Click") return FRAME;
  return message.fields.sales.length ? NEWS : NOTHING;
}

function draw(scene, view) {
  const { width, t_us } = view;
  const right = width - 16;
  const from_us = Math.max(0, t_us - SPAN_US);
  const xOf = (at_us) => LEFT + ((right - LEFT) * (at_us - from_us)) / SPAN_US;
  const lanes = [
    { id: "server", title: "Server", y: SERVER_Y },
    { id: "browser", title: "Browser", y: BROWSER_Y },
  ];
  const hop = ladder(scene, view, { left: LEFT, right, lanes, xOf });
  const messages = messagesIn(view, from_us - 1_000_000, t_us);
  for (const one of messages) hop(one, lookOf(one));
  for (const { type, t_us: sent_us } of messages)
    if (type === "Click" && sent_us > from_us)
      text(scene, xOf(sent_us), BROWSER_Y + 11, "click", { ...CAPTION, anchor: "middle" });

  text(scene, 0, 164, "Page is", { ...LABEL, strong: true });
  text(scene, 0, 180, "stale", { ...LABEL, strong: true });
  const shown = recentNotes(view, "shown", 2 * SPAN_US);
  for (const { t_us: sold_us, fields } of recentNotes(view, "sold", 2 * SPAN_US)) {
    const known_us = shown.find((one) => one.fields.sale === fields.sale)?.t_us ?? t_us;
    const [x, y] = [Math.max(LEFT, xOf(sold_us)), 148 + (fields.sale % 4) * 13];
    if (known_us > from_us)
      rect(
        scene,
        { x, y, width: xOf(known_us) - x, height: 10 },
        { tone: "warn", fill: "solid", radius: 2 },
      );
    if (sold_us < from_us) continue;
    circle(scene, { x, y: SERVER_Y }, 5, { tone: "warn", fill: "solid" });
    text(scene, x, SERVER_Y - 16, "sale", SMALL);
  }
  secondsAxis(scene, FLOOR, from_us, SPAN_US, xOf);
  const hasFrames = messages.some((one) => lookOf(one) === FRAME);
  legend(scene, 0, FLOOR + 24, [
    { text: "request", ...REQUEST, line: true },
    { text: "update", ...NEWS, line: true },
    hasFrames
      ? { text: "WebSocket frame", ...FRAME, line: true }
      : { text: "nothing new", ...NOTHING, line: true },
  ]);
  return drawSeatMap(scene, view, FLOOR + 40);
}

/** The seats around the latest sale, as the page shows them. Returns the lower edge. */
function drawSeatMap(scene, view, y) {
  const [sold, known] = ["sold", "shown"].map(
    (name) => recentNotes(view, name, 2 * SPAN_US).at(-1)?.fields.sale ?? 0,
  );
  const first = Math.max(1, sold - SEATS + 4);
  const seats = Array.from({ length: SEATS }, (_, i) => {
    if (first + i <= known) return { tone: "muted", text: "✕" };
    return { text: first + i, ...(first + i <= sold ? { tone: "bad", fill: "solid" } : FRAME) };
  });
  text(scene, 0, y + 14, "Seats", { ...LABEL, strong: true });
  cells(scene, { x: LEFT, y, width: view.width - LEFT - 1, height: 28 }, seats);
  const stale = sold - known;
  const ama = stale
    ? { outcome: `is offered ${stale} sold seat${stale > 1 ? "s" : ""}`, tone: "bad" }
    : { outcome: "sees only free seats", tone: "ok" };
  drawPerson(scene, { x: 0, y: y + 34, width: view.width, height: 36 }, { name: "Ama", ...ama });
  return y + 72;
}

/** Of the recent sales that were made under the present settings. */
function findLongestDelay(view) {
  const changed_us = commandsSoFar(view).at(-1)?.t_us ?? 0;
  const delays_ms = recentNotes(view, "shown", SPAN_US)
    .filter(({ t_us, fields }) => t_us - 1000 * fields.delay_ms >= changed_us)
    .map(({ fields }) => fields.delay_ms);
  return delays_ms.length ? Math.max(...delays_ms) : null;
}

function describe(view) {
  const [sold, shown] = ["sold", "shown"].map((name) => recentNotes(view, name, SPAN_US));
  const items = sold.map(({ fields: { sale } }) => {
    const delay_ms = shown.find(({ fields }) => fields.sale === sale)?.fields.delay_ms;
    const page = delay_ms === undefined ? "does not know yet" : `knew after ${delay_ms} ms`;
    return `Seat ${sale}: the page ${page}.`;
  });
  const stale = items.filter((item) => item.endsWith("yet.")).length;
  const looks = messagesIn(view, view.t_us - SPAN_US, view.t_us).map(lookOf);
  const count = (look) => looks.filter((one) => one === look).length;
  const traffic = `Requests: ${count(REQUEST)}, updates: ${count(NEWS)}, nothing new: ${count(NOTHING)}.`;
  return {
    summary: `Sold seats that Ama is still offered: ${stale}. ${traffic}`,
    parts: [{ title: "Sales of the last ten seconds", items }],
  };
}

export default definePicture(
  draw,
  {
    longest: findLongestDelay,
    requests: (view) => messagesIn(view, view.t_us - SPAN_US, view.t_us).filter(isRequest).length,
  },
  describe,
);
