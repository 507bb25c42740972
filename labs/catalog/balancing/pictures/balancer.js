// Clients, one load balancer, and its servers in parallel, each with its queue.
import {
  around,
  CAPTION,
  cross,
  definePicture,
  fieldAt,
  legend,
  messagesIn,
  queue,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const BUSY_SPAN_US = 3_000_000;
const ERROR_US = 500_000; // how long an error stays in sight
const HEDGED = { tone: "highlight", fill: "soft", thick: true };

function draw(scene, view) {
  const { state, settings } = view;
  const servers = Object.values(state.nodes).filter(({ id }) => /^s\d+$/.test(id));
  const plan = (view.narrow ? downwards : sideways)(view.width, servers.length);
  const first = wire(scene, side(plan.clients, plan.out), side(plan.balancer, plan.in));
  traffic(scene, view, first, "people", "lb", (kind) => kind === "Request" && { leg: -2 });
  server(scene, view, plan.clients, {
    title: "Clients",
    icon: "person",
    tone: "plain",
    radius: 20,
  });
  server(scene, view, plan.balancer, { title: "Load balancer", icon: "server", tone: "accent" });
  for (const [i, node] of servers.entries()) {
    const { box, head, tail, word, title } = plan.lanes[i];
    const isOut = state.nodes.lb.state.dropped?.split(/,? /).includes(node.id); // "without s1, s2"
    const way = wire(scene, side(plan.balancer, plan.out), tail, {
      bend: plan.bend,
      dashed: isOut,
    });
    const look = (kind, { attempt }) => kind === "Request" && (attempt > 1 ? HEDGED : {});
    traffic(scene, view, way, "lb", node.id, look);
    const waiting = node.status === "down" ? 0 : (node.state.waiting ?? 0);
    const isFull = waiting >= settings.queue_max - 1;
    queue(scene, head, tail, settings.queue_max, waiting, { tone: isFull ? "bad" : "info" });
    if (i === 0) text(scene, title.x, title.y, "queue", { ...CAPTION, anchor: title.anchor });
    const error = lastError(view, node.id);
    if (error) {
      cross(scene, word.mark, { r: 4 });
      text(scene, word.x, word.y, error, { anchor: word.anchor, size: "small", tone: "bad" });
    }
    const { slower = 1, failing } = node.state;
    const busy = utilisation(view, node.id);
    const condition = isOut ? "ejected" : failing ? "broken" : slower > 1 && `${slower}× slower`;
    server(scene, view, box, {
      node,
      title: `Server ${i + 1}`,
      tone: isOut ? "muted" : condition ? "warn" : "info",
      lines: [condition || `${Math.round(100 * busy)} % utilised`],
      level: busy,
    });
  }
  if (!view.show.hedging) return plan.height;
  legend(scene, 2, plan.height + 8, [{ text: "hedged request", ...HEDGED }]);
  return plan.height + 18;
}

function sideways(width, count) {
  const row = Math.min(80, 300 / count);
  const height = count * row + 24;
  const slots = Math.min(140, width * 0.22);
  const lanes = Array.from({ length: count }, (_, i) => {
    const y = 14 + (i + 0.5) * row;
    const box = around({ x: width - 64, y }, 112, Math.min(62, row - 4));
    const tail = { x: box.x - 4 - slots, y };
    const word = {
      x: tail.x + 22,
      y: y - 19,
      anchor: "start",
      mark: { x: tail.x + 12, y: y - 19 },
    };
    const title = { x: tail.x + slots / 2, y: y + 18, anchor: "middle" };
    return { box, head: { x: box.x - 4, y }, tail, word, title };
  });
  const y = 14 + (count * row) / 2;
  const clients = around({ x: 44, y }, 72, 40);
  const balancer = around({ x: Math.max(182, width * 0.3), y }, 124, 48);
  return { clients, balancer, lanes, height, out: "right", in: "left", bend: "x" };
}

function downwards(width, count) {
  const column = width / count;
  const lanes = Array.from({ length: count }, (_, i) => {
    const x = (i + 0.5) * column;
    const box = around({ x, y: 262 }, Math.min(112, column - 6), 62);
    const word = { x: x + 10, y: 172, anchor: "start", mark: { x: x + 18, y: 156 } };
    const title = { x: x + 10, y: 216, anchor: "start" };
    return { box, head: { x, y: box.y - 3 }, tail: { x, y: 132 }, word, title };
  });
  const clients = around({ x: width / 2, y: 18 }, 80, 28);
  const balancer = around({ x: width / 2, y: 76 }, 124, 32);
  return { clients, balancer, lanes, height: 298, out: "bottom", in: "top", bend: "y" };
}

/** The server publishes its utilisation twice a second, which is too jumpy at a few requests. */
function utilisation(view, id) {
  const steps = [0, 1, 2, 3, 4, 5].map((n) => view.t_us - (n * BUSY_SPAN_US) / 6);
  const known = steps
    .map((t_us) => fieldAt(view.store, id, "busy_percent", t_us))
    .filter((percent) => percent !== undefined);
  return known.reduce((sum, percent) => sum + percent, 0) / 100 / (known.length || 1);
}

function lastError(view, id) {
  const replies = messagesIn(view, view.t_us - ERROR_US * view.pace, view.t_us);
  const status = replies.findLast(
    ({ src, type, fields }) => src === id && type === "Reply" && fields.status !== "ok",
  )?.fields.status;
  return status && (status === "refused" ? "dropped" : "error");
}

/** The hedged requests of the last ten seconds, in percent of the clients' requests. */
function extra(view) {
  const sent = messagesIn(view, view.t_us - 10_000_000, view.t_us);
  const count = (src) => sent.filter((one) => one.src === src && one.type === "Request").length;
  return count("people") ? Math.max(0, 100 * (count("lb") / count("people") - 1)) : null;
}

function describe(view) {
  const { nodes } = view.state;
  const servers = Object.values(nodes).filter(({ id }) => /^s\d+$/.test(id));
  const sent = messagesIn(view, view.t_us - BUSY_SPAN_US, view.t_us).filter(
    ({ src, type }) => src === "lb" && type === "Request",
  );
  const rows = servers.map(({ id, status, state }, i) => {
    const conditions = [
      status === "down" && "stopped",
      state.failing && "broken",
      state.slower > 1 && `${state.slower}× slower`,
      nodes.lb.state.dropped?.split(/,? /).includes(id) && "ejected",
      lastError(view, id) === "dropped" && "dropping requests",
    ];
    return [
      `Server ${i + 1}`,
      conditions.filter(Boolean).join(" and ") || "healthy",
      `${sent.filter(({ dst }) => dst === id).length} of ${sent.length}`,
      `${Math.round(100 * utilisation(view, id))} %`,
      `${status === "down" ? 0 : (state.waiting ?? 0)} of ${view.settings.queue_max}`,
    ];
  });
  const troubles = rows
    .filter(([, state]) => state !== "healthy")
    .map(([name, state]) => `${name} is ${state}.`);
  const columns = ["Server", "State", "Recent requests", "Utilisation", "Queue"];
  return {
    summary: troubles.join(" ") || "All servers are healthy.",
    parts: [{ title: "Behind the load balancer", columns, rows }],
  };
}

export default definePicture(draw, { extra }, describe);
