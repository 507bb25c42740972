// A page's way through two layers that retry, and the database's queue that the retries fill.
import {
  around,
  definePicture,
  legend,
  messagesIn,
  overflows,
  recentOperations,
  server,
  side,
  text,
  traffic,
  waitingLine,
  wire,
} from "/static/player/drawing.js";

const FIRST = { tone: "info", fill: "solid" };
const RETRY = { tone: "highlight", fill: "soft", thick: true };
const WAITING = { tone: "plain", fill: "solid" };
const ABANDONED = { tone: "bad", fill: "soft" };
const SPAN_US = 4_000_000;
const HOPS = ["people", "front", "catalog", "database"];

function draw(scene, view) {
  const { width, narrow, state } = view;
  const size = narrow ? 98 : 120;
  const boxes = narrow
    ? [
        [size / 2 + 1, 30],
        [width - size / 2 - 1, 30],
        [size / 2 + 1, 128],
      ]
    : [
        [size / 2 + 1, 40],
        [width / 2, 40],
        [width - size / 2 - 1, 40],
      ];
  const [customers, gateway, catalogue] = boxes.map(([x, y]) => around({ x, y }, size, 50));
  const y = narrow ? 226 : 190;
  const database = around({ x: width - size / 2 - 1, y }, size, 50);
  const tail = { x: narrow ? 8 : Math.max(60, database.x - 400), y };
  const ways = [
    wire(scene, side(customers, "right"), side(gateway, "left")),
    narrow
      ? wire(scene, side(gateway, "bottom"), side(catalogue, "top"), { bend: "y" })
      : wire(scene, side(gateway, "right"), side(catalogue, "left")),
    wire(scene, side(catalogue, "bottom"), { x: tail.x + 4, y: y - 8 }, { bend: "y" }),
  ];
  for (const [i, way] of ways.entries()) {
    const firsts = firstAttempts(view, HOPS[i + 1]);
    const look = (_, { kind, trace }, { seq }) =>
      kind === "page" && { ...(firsts.get(trace) === seq ? FIRST : RETRY), leg: i - 3 };
    traffic(scene, view, way, HOPS[i], HOPS[i + 1], look);
  }
  const rate = (id) => `${Math.round(requestsTo(view, id).length / seconds(view))} requests/s`;
  server(scene, view, customers, { title: "Customers", icon: "person", tone: "plain", radius: 20 });
  server(scene, view, gateway, { title: "Gateway", icon: "server", lines: [rate("front")] });
  server(scene, view, catalogue, { title: "Catalogue", icon: "server", lines: [rate("catalog")] });
  const stored = state.nodes.database.state;
  const isSlow = stored.slower > 1;
  server(
    scene,
    view,
    { ...database, y: y - 32, height: 64 },
    {
      title: "Database",
      tone: isSlow ? "warn" : "info",
      lines: [rate("database"), isSlow ? `${stored.slower}× slower` : "full speed"],
    },
  );
  const { timeout_us } = state.nodes.catalog.state;
  waitingLine(scene, stored, side(database, "left"), tail, (_, came_us) =>
    view.t_us - came_us > timeout_us ? ABANDONED : WAITING,
  );
  const isFull = overflows(view, "database");
  const label = { size: "small", tone: isFull ? "bad" : "muted" };
  text(
    scene,
    (tail.x + database.x) / 2,
    y + 20,
    isFull ? "the queue keeps overflowing" : "queue",
    label,
  );
  legend(scene, 2, y + 50, [
    { text: "first attempt", ...FIRST },
    { text: "retry", ...RETRY },
  ]);
  legend(scene, narrow ? 2 : 170, y + (narrow ? 68 : 50), [
    { text: "queued", ...WAITING },
    { text: "queued, but its caller has timed out", ...ABANDONED },
  ]);
  return y + (narrow ? 78 : 60);
}

function requestsTo(view, id, from_us = view.t_us - SPAN_US, to_us = view.t_us) {
  return messagesIn(view, from_us, to_us).filter(
    ({ dst, type, fields }) => dst === id && type === "Request" && fields.kind === "page",
  );
}

/** For each page, the first message that asked this server for it. All later ones are retries. */
function firstAttempts(view, id) {
  const known = requestsTo(view, id, view.t_us - 2 * SPAN_US, view.t_us + SPAN_US);
  return new Map(known.toReversed().map(({ fields, seq }) => [fields.trace, seq]));
}

function seconds({ t_us }) {
  return Math.max(1, Math.min(t_us, SPAN_US) / 1e6);
}

/** The queries of the pages that ended lately, per page. */
function queries(moment) {
  const ended = recentOperations(moment, SPAN_US).filter(({ invoke }) => invoke.f === "page");
  const pages = new Set(ended.map(({ operation }) => operation));
  const sent = requestsTo(moment, "database", moment.t_us - 3 * SPAN_US);
  return pages.size
    ? sent.filter(({ fields }) => pages.has(fields.trace)).length / pages.size
    : null;
}

function describe(view) {
  const { database, catalog } = view.state.nodes;
  const { slower, queued, queue_max } = database.state;
  const abandoned = queued.filter(({ came_us }) => view.t_us - came_us > catalog.state.timeout_us);
  const rows = ["Gateway", "Catalogue", "Database"].map((title, i) => {
    const [requests, firsts] = [requestsTo(view, HOPS[i + 1]), firstAttempts(view, HOPS[i + 1])];
    const retries = requests.filter(({ fields, seq }) => firsts.get(fields.trace) !== seq);
    return [title, ...[requests, retries].map(({ length }) => Math.round(length / seconds(view)))];
  });
  return {
    summary:
      `The database runs ${slower > 1 ? `${slower}× slower` : "at full speed"}. ` +
      `Its queue holds ${queued.length} of ${queue_max} queries, ` +
      `and the callers of ${abandoned.length} have timed out already.`,
    parts: [
      {
        title: "Each layer calls the next",
        columns: ["Layer", "Requests per second", "Retries among them"],
        rows,
      },
    ],
  };
}

export default definePicture(draw, { queries }, describe);
