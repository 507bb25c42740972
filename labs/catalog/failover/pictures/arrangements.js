// A load balancer above its servers, each with its role and the share of its capacity that it is sent.
import {
  around,
  definePicture,
  link,
  NOTE,
  remaining,
  server,
  side,
  text,
} from "/static/player/drawing.js";

const capacityOf = ({ constants }) => 1e6 / constants.work_us; // requests per second

function lookOf(view, id) {
  const { serving, rented, successor, load_per_s } = view.state.nodes.balancer.state;
  if (!rented.includes(id)) return { tone: "empty", dashed: true, lines: ["not rented"] };
  const node = view.state.nodes[id];
  if (id === successor) {
    const level = 1 - (remaining(view, "balancer", "takeover") ?? 1);
    return { node, tone: "warn", lines: ["passive", "taking over"], level };
  }
  if (!serving.includes(id))
    return { node, tone: "plain", lines: ["passive", "no requests"], level: 0 };
  const level = load_per_s / serving.length / capacityOf(view);
  const lines = [level > 1 ? "✗ overloaded" : "active", `${Math.round(100 * level)} % utilised`];
  return { node, tone: level > 1 ? "bad" : "info", lines, level };
}

function draw(scene, view) {
  const { rented, load_per_s } = view.state.nodes.balancer.state;
  const span = Math.min(view.width - 4, 540);
  const left = (view.width - span) / 2;
  const balancer = around({ x: view.width / 2, y: 26 }, 150, 48);
  server(scene, view, balancer, {
    title: "Load balancer",
    icon: "server",
    tone: "accent",
    lines: [`${load_per_s} requests/s`],
  });
  for (const [i, id] of view.constants.compared.entries()) {
    const box = around(
      { x: left + ((i + 0.5) * span) / 3, y: 160 },
      Math.min(150, span / 3 - 8),
      84,
    );
    if (rented.includes(id))
      link(scene, view, ["balancer", side(balancer, "bottom")], [id, side(box, "top")], {
        bend: "y",
        look: (kind, { ok }) =>
          kind === "Request" ? { r: 5 } : ok === false && { r: 5, tone: "bad", leg: 0 },
      });
    server(scene, view, box, { title: `Server ${i + 1}`, ...lookOf(view, id) });
  }
  const capacity = `A server handles ${capacityOf(view)} requests/s.`;
  text(scene, left + 4, 220, capacity, NOTE);
  const spare = "N+1 is the N = 2 servers for peak load, plus a spare.";
  text(scene, left + 4, 238, spare, NOTE);
  return 250;
}

function describe(view) {
  const { load_per_s } = view.state.nodes.balancer.state;
  const items = view.constants.compared.map((id, i) => {
    const { node, lines } = lookOf(view, id);
    return `Server ${i + 1}: ${node?.status === "down" ? "stopped" : lines.join(", ")}`;
  });
  return {
    summary: `The load balancer gets ${load_per_s} requests per second, and a server handles ${capacityOf(view)}.`,
    parts: [{ title: "Servers", items }],
  };
}

export default definePicture(
  draw,
  {
    rented: ({ state }) => state.nodes.balancer.state.rented.length,
  },
  describe,
);
