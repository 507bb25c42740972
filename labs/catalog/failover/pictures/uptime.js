// A load balancer with its servers, and below them a lane of outages for each and for the shop.
import {
  around,
  CAPTION,
  centre,
  clamp,
  commandsSoFar,
  definePicture,
  link,
  NOTE,
  rect,
  SMALL,
  server,
  side,
  text,
} from "/static/player/drawing.js";

const [SPAN_US_MIN, SPAN_US_MAX] = [5_000_000, 30_000_000];

const spanOf = ({ t_us }) => clamp(t_us, SPAN_US_MIN, SPAN_US_MAX);

/** Since when the server with this index has been rented without a break. */
function rentedSince(view, index) {
  const { needed } = view.constants;
  let since_us = index < needed + view.settings.spares ? 0 : null;
  for (const { action, args, t_us } of commandsSoFar(view))
    if (action === "set_spares") since_us = index < needed + args.value ? (since_us ?? t_us) : null;
  return since_us ?? 0;
}

function draw(scene, view) {
  const { nodes } = view.state;
  const { needed, servers } = view.constants;
  const count = needed + nodes.balancer.state.spares;
  const span = Math.min(view.width - 4, 600);
  const left = (view.width - span) / 2;
  const balancer = around({ x: view.width / 2, y: 18 }, 140, 32);
  const laneAt = (y) => ({ x: left + 66, y, width: span - 68, height: 15 });
  server(scene, view, balancer, { title: "Load balancer", icon: "server", tone: "accent" });
  for (const [i, id] of servers.entries()) {
    const box = around(
      { x: left + ((i + 0.5) * span) / 4, y: 102 },
      Math.min(120, span / 4 - 6),
      46,
    );
    const title = `Server ${i + 1}`;
    const { role, outages } = nodes[id].state;
    if (i >= count) {
      server(scene, view, box, { title, tone: "empty", dashed: true, lines: ["not rented"] });
      continue;
    }
    link(scene, view, ["balancer", side(balancer, "bottom")], [id, side(box, "top")], {
      bend: "y",
      look: (kind) => kind === "Request" && { r: 5 },
    });
    const [tone, word] = role === "broken" ? ["bad", "✗ broken"] : ["info", "working"];
    server(scene, view, box, { node: nodes[id], title, tone, lines: [word] });
    lane(scene, view, laneAt(140 + 21 * i), title, outages, rentedSince(view, i));
  }
  const shop = { ...laneAt(232), height: 24 };
  lane(scene, view, shop, "Shop", nodes.balancer.state.outages);
  text(scene, shop.x, 268, `${Math.round(spanOf(view) / 1e6)} s ago`, NOTE);
  text(scene, shop.x + shop.width, 268, "now", { ...CAPTION, anchor: "end" });
  text(scene, view.width / 2, 288, `The shop is down while under ${needed} servers work.`, CAPTION);
  const { mtbf_s, mttr_ms } = nodes.balancer.state;
  const share = ((100 * mtbf_s) / (mtbf_s + mttr_ms / 1000)).toFixed(1);
  const words = `A server averages ${mtbf_s} s up and ${mttr_ms / 1000} s down: ${share} % up.`;
  text(scene, view.width / 2, 305, words, CAPTION);
  return 315;
}

function lane(scene, view, area, title, outages, since_us = 0) {
  const { t_us } = view;
  const xOf = (at_us) =>
    area.x + area.width * clamp(1 - (t_us - Math.max(at_us, since_us)) / spanOf(view));
  const part = (from_us, to_us) => ({ ...area, x: xOf(from_us), width: xOf(to_us) - xOf(from_us) });
  const style = { size: "small", anchor: "end", strong: title === "Shop" };
  text(scene, area.x - 8, area.y + area.height / 2, title, style);
  rect(scene, area, { tone: "track", fill: "tint", radius: 2 });
  rect(scene, part(0, t_us), { tone: "ok", radius: 2 });
  for (const { from_us, to_us } of outages) {
    const outage = part(from_us, to_us || t_us);
    rect(scene, outage, { tone: "bad", fill: "solid", radius: 1 });
    const { x, y } = centre(outage);
    if (outage.width > 36) text(scene, x, y, "down", { ...SMALL, tone: "inverse" });
  }
}

/** The chance that at least `needed` of `count` independent servers are up. */
function atLeast(needed, count, up) {
  if (needed <= 0 || count === 0) return Number(needed <= 0);
  return up * atLeast(needed - 1, count - 1, up) + (1 - up) * atLeast(needed, count - 1, up);
}

function describe(view) {
  const { nodes } = view.state;
  const { needed, servers } = view.constants;
  const { spares, outages, mtbf_s, mttr_ms } = nodes.balancer.state;
  const countRecent = (all) =>
    all.filter(({ to_us }) => !to_us || to_us > view.t_us - spanOf(view)).length;
  const rows = servers.slice(0, needed + spares).map((id, i) => {
    const { role, outages: own } = nodes[id].state;
    return [`Server ${i + 1}`, role === "broken" ? "broken" : "working", countRecent(own)];
  });
  const isUp = rows.filter(([, state]) => state === "working").length >= needed;
  rows.push(["Shop", isUp ? "up" : "down", countRecent(outages)]);
  const rule = `The shop needs ${needed} working servers, and has rented ${needed + spares}.`;
  return {
    summary: `${rule} A server averages ${mtbf_s} s up and ${mttr_ms / 1000} s down.`,
    parts: [{ title: "Outages", columns: ["Part", "Now", "Recent outages"], rows }],
  };
}

export default definePicture(
  draw,
  {
    measured({ state }) {
      const { rounds, good_rounds } = state.nodes.balancer.state;
      return rounds ? (100 * good_rounds) / rounds : null;
    },
    cost({ state, constants, show }) {
      const { spares, mttr_ms } = state.nodes.balancer.state;
      const [, repairs = 0] = Object.entries(show.repairs).find(([ms]) => ms >= mttr_ms) ?? [];
      return (constants.needed + spares) * show.server + repairs;
    },
    expected({ state, constants: { needed } }) {
      const { spares, mtbf_s, mttr_ms } = state.nodes.balancer.state;
      return 100 * atLeast(needed, needed + spares, mtbf_s / (mtbf_s + mttr_ms / 1000));
    },
  },
  describe,
);
