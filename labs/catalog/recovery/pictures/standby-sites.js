// The first site and the second, with what is kept ready there. Below them, the lost data and the
// downtime of a fire stand beside their objectives.
import {
  around,
  CAPTION,
  clamp,
  definePicture,
  link,
  path,
  rect,
  SMALL,
  server,
  side,
  text,
} from "/static/player/drawing.js";
import {
  activeOf,
  clock,
  columnOf,
  DAY,
  damageOf,
  database,
  duration,
  hasBurned,
  NUMBERS,
  nowOf,
  site,
} from "./disaster.js";

const TICKS = [
  [5, "5 min"],
  [60, "1 h"],
  [DAY, "1 day"],
];

function draw(scene, view) {
  const { nodes } = view.state;
  const { left, span } = columnOf(view);
  const { standby } = nodes.standby.state;
  const width = Math.min(230, span / 2 - 8);
  const areas = [left, left + span - width].map((x) => ({ x, y: 50, width, height: 140 }));
  const [first, second] = areas.map(({ x }) => ({
    x: x + 12,
    y: 78,
    width: width - 24,
    height: 62,
  }));
  const customers = around({ x: view.width / 2, y: 14 }, 96, 24);
  const serving = areas[Number(hasBurned(view))];
  server(scene, view, customers, { title: "Customers", tone: "plain", radius: 12 });
  link(
    scene,
    view,
    ["customers", side(customers, "bottom")],
    [activeOf(view).id, side(serving, "top")],
    {
      bend: "y",
      look: (kind) => kind === "Order" && { r: 4 },
    },
  );
  text(scene, left + span, 12, clock(nowOf(view)), { anchor: "end", strong: true });
  site(scene, areas[0], "First site");
  site(scene, areas[1], `Second site: ${standby}`);
  database(scene, view, first, nodes.primary, "Database");
  database(scene, view, second, nodes.standby, "Database");
  if (standby !== "cold")
    link(scene, view, ["primary", side(first, "right")], ["standby", side(second, "left")], {
      look: () => ({ r: 4, leg: 0 }),
    });
  const sent = {
    cold: "nightly backups only",
    warm: `the log, every ${view.constants.ship_every_min} min`,
    hot: "every change, at once",
  };
  const price = view.show.sites.ready[standby].toLocaleString("en");
  const [here, there] = areas.map((area) => side(area, "top").x);
  text(scene, here, 156, "sends the second site", CAPTION);
  text(scene, here, 174, sent[standby], SMALL);
  text(scene, there, 156, "standing ready costs", CAPTION);
  text(scene, there, 174, `${price} € a year`, SMALL);
  objectives(scene, view, { x: left, y: 204, width: span });
  return 300;
}

/** Lost data reaches back from the fire, and downtime forwards. Minutes and days must both show. */
function objectives(scene, view, { x, y, width }) {
  const { lost, down } = damageOf(view);
  const fire = x + width / 2;
  const isOver = activeOf(view).state.back_min > 0;
  const sides = [
    [-1, "Data lost", lost, "RPO", view.settings.rpo_min],
    [1, "Downtime", down, "RTO", view.settings.rto_min],
  ];
  rect(scene, { x, y: y + 36, width, height: 22 }, { tone: "track", fill: "solid", radius: 2 });
  for (const [way, name, minutes, objective, limit] of sides) {
    const xOf = (span_min) =>
      fire + ((way * width) / 2) * clamp(Math.log1p(span_min) / Math.log1p(3 * DAY));
    const [tone, mark] =
      limit && minutes > limit ? ["bad", " ✗"] : isOver ? ["ok", " ✓"] : ["warn", ""];
    text(scene, fire + (way * width) / 4, y + 4, `${name}: ${duration(minutes)}${mark}`, {
      strong: true,
      tone: mark ? tone : undefined,
    });
    const end = xOf(minutes ?? 0);
    const bar = { x: Math.min(fire, end), y: y + 36, width: Math.abs(end - fire), height: 22 };
    rect(scene, bar, { tone, fill: "solid", radius: 0 });
    for (const [span_min, words] of TICKS) text(scene, xOf(span_min), y + 70, words, CAPTION);
    if (!limit) continue;
    path(scene, `M${xOf(limit)} ${y + 30}v30`, { layer: "shapes", thick: true });
    const words = `${objective} ${duration(limit)}`;
    text(scene, xOf(limit), y + 22, words, SMALL);
  }
  path(scene, `M${fire} ${y + 32}v30`, { tone: "bad", layer: "shapes", thick: true });
  text(scene, fire, y + 70, "fire", { ...SMALL, tone: "bad", strong: true });
  text(scene, fire, y + 86, "time before and after the fire, on a logarithmic scale", CAPTION);
}

export default definePicture(draw, NUMBERS);
