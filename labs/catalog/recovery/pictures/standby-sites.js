// The first site and the second, with what is kept ready there. Below them, the lost data and the
// downtime of a fire stand beside their objectives, with the customers who bear them.
import {
  around,
  CAPTION,
  centre,
  clamp,
  cross,
  definePicture,
  divideArea,
  drawIcon,
  link,
  NOTE,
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
  damageOf,
  database,
  duration,
  hasBurned,
  NUMBERS,
  nowOf,
  site,
  siteOf,
} from "./disaster.js";

const SPAN_MIN = 90; // of both bars
const [BARS, BAR_PITCH] = [216, 60];

function draw(scene, view) {
  const { nodes } = view.state;
  const { left, span } = columnOf(view);
  const { running, ship_min, price } = siteOf(view);
  const all = view.constants.running.hot;
  const width = Math.min(250, span / 2 - 8);
  const areas = [left, left + span - width].map((x) => ({ x, y: 42, width, height: 156 }));
  const [first, second] = areas.map(({ x }) => ({
    x: x + 8,
    y: 68,
    width: width - 16,
    height: 62,
  }));
  const customers = around({ x: view.width / 2, y: 14 }, 96, 24);
  const serving = areas[Number(hasBurned(view))];
  server(scene, view, customers, { title: "Customers", icon: "person", tone: "plain", radius: 12 });
  link(
    scene,
    view,
    ["customers", side(customers, "bottom")],
    [activeOf(view).id, side(serving, "top")],
    { bend: "y", look: (kind) => kind === "Order" && { r: 4 } },
  );
  text(scene, left + span, 12, clock(nowOf(view)), { anchor: "end", strong: true });
  site(scene, areas[0], "First site");
  site(scene, areas[1], `Second site: ${!running ? "cold" : running < all ? "warm" : "hot"}`);
  database(scene, view, first, nodes.primary, "Database");
  if (running || ship_min === null || hasBurned(view))
    database(scene, view, second, nodes.standby, "Database");
  else {
    const lines = ["not running", `${nodes.standby.state.orders.toLocaleString("en")} orders`];
    server(scene, view, second, { title: "Stored copy", tone: "muted", lines });
  }
  if (ship_min !== null)
    link(scene, view, ["primary", side(first, "right")], ["standby", side(second, "left")], {
      look: () => ({ r: 4, leg: 0 }),
    });
  const { step, back_min } = nodes.standby.state;
  const idle = step ? "warn" : "empty";
  drawServers(scene, first, all, () => (hasBurned(view) ? "bad" : "info"));
  drawServers(scene, second, all, (i) => (i < running || back_min ? "info" : idle));
  const [here, there] = areas.map((area) => side(area, "top").x);
  text(scene, here, 184, describeShipping(ship_min), SMALL);
  text(scene, there, 184, `${price.toLocaleString("en")} € a year`, SMALL);
  for (const [i, harm] of listHarms(view).entries())
    drawHarm(scene, view, { x: left, y: BARS + i * BAR_PITCH, width: span }, harm);
  return BARS + 2 * BAR_PITCH - 6;
}

function describeShipping(ship_min) {
  if (ship_min === null) return "ships nightly backups";
  return ship_min ? `ships log every ${ship_min} min` : "ships each change";
}

function drawServers(scene, { x, width }, count, toneOf) {
  for (const [i, cell] of divideArea({ x, y: 138, width, height: 32 }, count).entries()) {
    const size = Math.min(cell.width, cell.height);
    if (toneOf(i) === "bad") cross(scene, centre(cell), { r: size / 3 });
    else drawIcon(scene, centre(cell), "server", size, toneOf(i));
  }
}

/** The colours are those of GitLab's outage: red for lost data, and orange for downtime. */
function listHarms(view) {
  const { lost, down } = damageOf(view);
  const { rpo_min, rto_min } = view.settings;
  const refused = Math.floor(down / view.constants.order_every_min);
  return [
    {
      name: "Data lost",
      minutes: lost,
      objective: "RPO",
      limit: rpo_min,
      tone: "bad",
      people: activeOf(view).state.lost_orders,
      fate: "lost a paid order",
    },
    {
      name: "Downtime",
      minutes: down,
      objective: "RTO",
      limit: rto_min,
      tone: "warn",
      people: refused,
      fate: "could not order",
    },
  ];
}

function drawHarm(scene, view, { x, y, width }, harm) {
  const { name, minutes, objective, limit, tone, people, fate } = harm;
  const xOf = (span_min) => x + width * clamp(span_min / SPAN_MIN);
  const isOver = activeOf(view).state.back_min > 0;
  const misses = limit > 0 && minutes > limit;
  const mark = misses ? " ✗" : limit && isOver ? " ✓" : "";
  const look = { anchor: "start", strong: true, tone: misses ? "bad" : undefined };
  text(scene, x, y, `${name}: ${duration(minutes)}${mark}`, look);
  if (minutes !== null) text(scene, x + width, y, `${people} ${fate}`, { ...NOTE, anchor: "end" });
  const bar = { x, y: y + 11, width, height: 24 };
  rect(scene, bar, { tone: "track", fill: "tint", radius: 2 });
  if (minutes) rect(scene, { ...bar, width: xOf(minutes) - x }, { tone, radius: 2 });
  const gap_min = Math.min(view.constants.order_every_min, minutes / people);
  for (let i = 0; i < people && (i + 1) * gap_min <= SPAN_MIN; i++)
    drawIcon(scene, { x: xOf((i + 0.5) * gap_min), y: y + 23 }, "person", 18, tone);
  const end = minutes > SPAN_MIN ? "and more →" : `${SPAN_MIN} min`;
  if (limit < (3 * SPAN_MIN) / 4)
    text(scene, x + width, y + 44, end, { ...CAPTION, anchor: "end" });
  if (!limit || limit > SPAN_MIN) return;
  path(scene, `M${xOf(limit)} ${y + 9}v28`, { layer: "shapes", thick: true });
  const anchor = limit < SPAN_MIN / 2 ? "start" : "end";
  text(scene, xOf(limit), y + 44, `${objective} ${duration(limit)}`, { ...SMALL, anchor });
}

function describe(view) {
  const { running, ship_min, price } = siteOf(view);
  const items = listHarms(view).map(({ name, minutes, objective, limit, people, fate }) => {
    const harm = minutes === null ? "none known" : `${duration(minutes)}, and ${people} ${fate}`;
    return `${name}: ${harm} (${objective}: ${limit ? duration(limit) : "none"})`;
  });
  const first = hasBurned(view) ? "has burned down" : describeShipping(ship_min);
  return {
    summary: `The first site ${first}. The second keeps ${running} of ${view.constants.running.hot} servers running, for ${price} euros a year.`,
    parts: [{ title: "The fire", items }],
  };
}

export default definePicture(draw, NUMBERS, describe);
