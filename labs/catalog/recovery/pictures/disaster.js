// What the pictures of the recovery lab share: the shop's clock, a database, and the damage that the
// latest disaster has done.
import {
  CAPTION,
  gauge,
  LABEL,
  path,
  rect,
  remaining,
  SMALL,
  server,
  text,
} from "/static/player/drawing.js";

export const DAY = 24 * 60;
const DAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"];
const STEPS = {
  starting: "starts servers",
  fetching: "asks for backups",
  reading: "reads backups",
  replaying: "replays the log",
};

export const dayOf = (minute) => DAYS[Math.floor(minute / DAY) % 7];
export const isNightly = ({ constants }, minute) => minute % DAY === constants.backup_at_min;
export const nowOf = ({ state, t_us, constants }) =>
  state.nodes.backups.state.start_min + Math.floor(t_us / constants.minute_us);
export const hasBurned = ({ state }) => state.nodes.standby.state.active;
export const activeOf = (moment) => moment.state.nodes[hasBurned(moment) ? "standby" : "primary"];

export const clock = (minute) => `${dayOf(minute)} ${timeOf(minute)}`;

export function timeOf(minute) {
  return `${Math.floor((minute % DAY) / 60)}:${String(minute % 60).padStart(2, "0")}`;
}

export function duration(minutes) {
  if (minutes === null) return "–";
  return minutes < 120 ? `${minutes} min` : `${Number((minutes / 60).toFixed(1))} h`;
}

/** Minutes of lost data, unknown until the shop is back or all is lost, and minutes of downtime. */
export function damageOf(moment) {
  const { incident_min, back_min, lost_min } = activeOf(moment).state;
  if (!incident_min) return { lost: null, down: null };
  const lost = back_min || lost_min ? lost_min : null;
  return { lost, down: (back_min || nowOf(moment)) - incident_min };
}

/** The middle of the picture, at most 600 px wide. */
export function columnOf({ width }) {
  const span = Math.min(width - 4, 600);
  return { left: (width - span) / 2, span };
}

/** A building, with its name at the top. */
export function site(scene, area, name) {
  rect(scene, area, { tone: "wire", fill: "soft", radius: 10, layer: "back" });
  text(scene, area.x + 8, area.y + 13, name, { ...LABEL, strong: true });
}

/** `has` replaces the number of its orders, and `lacks` what is said while it has none. */
export function database(scene, view, box, node, title, { has, lacks } = {}) {
  const { role, orders, step, active } = node.state;
  if (node.id !== "standby" && hasBurned(view)) {
    server(scene, view, box, { title, tone: "bad", dashed: true, lines: ["✗ burned"] });
    return;
  }
  const stored = has ?? `${orders.toLocaleString("en")} orders`;
  const isUnused = node.id === "standby" && !active;
  const [tone, ...lines] = {
    ok: ["info", "running", stored],
    restoring: ["warn", STEPS[step], orders ? stored : "no data yet"],
    dropped: ["bad", "running", "✗ table dropped"],
    empty: isUnused
      ? ["empty", "not rented yet", "for use after a fire"]
      : ["bad", "✗ no data", lacks ?? ""],
  }[role];
  server(scene, view, box, { node, title, tone, lines });
  if (step && node.status === "up") {
    const bar = { x: box.x + 8, y: box.y + box.height - 6, width: box.width - 16, height: 4 };
    gauge(scene, bar, 1 - (remaining(view, node.id, "work") ?? 1), { tone: "warn" });
  }
}

/** A bar for the lost data and one for the downtime, above an axis of hours, in 70 px of height. */
export function damage(scene, view, { x, y, width }) {
  const { incident_min, back_min } = activeOf(view).state;
  const { rpo_min, rto_min } = view.settings;
  const { lost, down } = damageOf(view);
  const longest = Math.max(lost ?? 0, down ?? 0, rpo_min, rto_min, DAY);
  const tick = 6 * 60 * 2 ** Math.ceil(Math.log2(longest / (5 * 6 * 60)));
  const ticks = Math.ceil(longest / tick);
  const xOf = (minutes) => x + (width * minutes) / (ticks * tick);
  const since = incident_min && !back_min && !rto_min ? `, since ${clock(incident_min)}` : "";
  const rows = [
    ["Data lost", lost, "RPO", rpo_min],
    ["Downtime", down, "RTO", rto_min],
  ];
  for (const [i, [name, minutes, objective, limit]] of rows.entries()) {
    const top = y + 27 * i;
    const misses = limit > 0 && minutes > limit;
    const tone = misses ? "bad" : limit && back_min ? "ok" : "warn";
    const bar = { x, y: top + 14, width, height: 9 };
    const value = minutes !== null ? duration(minutes) : incident_min ? "not known yet" : "none";
    text(scene, x, top + 5, `${name}: ${value}${i ? since : ""}`, { ...LABEL, strong: true });
    rect(scene, bar, { tone: "track", fill: "solid", radius: 2 });
    const length = minutes ? Math.max(3, xOf(minutes) - x) : 0;
    rect(scene, { ...bar, width: length }, { tone, fill: "solid", radius: 2 });
    if (!limit) continue;
    const mark = misses ? "✗ " : back_min ? "✓ " : "";
    const style = { ...SMALL, anchor: "end", tone: mark ? tone : "muted" };
    text(
      scene,
      x + width,
      top + 5,
      `${mark}at most ${duration(limit)} allowed (${objective})`,
      style,
    );
    path(scene, `M${xOf(limit)} ${top + 12}v13`, { layer: "shapes", thick: true });
  }
  for (let i = 0; i <= ticks; i++) {
    const anchor = i === 0 ? "start" : i === ticks ? "end" : "middle";
    path(scene, `M${xOf(i * tick)} ${y + 50}v4`, { tone: "muted" });
    text(scene, xOf(i * tick), y + 62, `${(i * tick) / 60} h`, { ...CAPTION, anchor });
  }
}

const hours = (minutes) => (minutes === null ? null : minutes / 60);

/** How the second site is equipped, and its yearly price. `ship_min` is null without a log. */
export function siteOf({ state, settings, constants, show }) {
  const { standby } = state.nodes.standby.state;
  const running = standby === "warm" ? settings.running : constants.running[standby];
  const ship_min = { cold: null, warm: settings.ship_min, hot: 0 }[standby];
  const { backups, server: each, shipping } = show.sites;
  const [, link = 0] = Object.entries(shipping).findLast(([min]) => min <= (ship_min ?? -1)) ?? [];
  return { running, ship_min, price: backups + running * each + link };
}

/** While the table is gone, these are all the orders that the archived log has counted. */
function countLostOrders(moment) {
  const { back_min, lost_orders, orders } = activeOf(moment).state;
  if (back_min || lost_orders) return lost_orders;
  const { log } = moment.state.nodes.backups.state;
  const newest = log.findLast(({ statement }) => statement.startsWith("INSERT"));
  return newest ? Number(newest.statement.split(" ").at(-1)) - orders : null;
}

/** A lesson may show any of them beside any of the lab's pictures. */
export const NUMBERS = {
  lost: (moment) => hours(damageOf(moment).lost),
  down: (moment) => hours(damageOf(moment).down),
  lost_minutes: (moment) => damageOf(moment).lost,
  down_minutes: (moment) => damageOf(moment).down,
  orders_lost: (moment) => (activeOf(moment).state.incident_min ? countLostOrders(moment) : null),
  stored: ({ state: { nodes } }) =>
    Math.max(nodes.primary.state.orders, nodes.replica.state.orders),
  copies: (moment) =>
    moment.state.nodes.backups.state.places.length + (activeOf(moment).state.orders > 0),
  /** Of an ordinary week, because a restore adds a backup and shifts those that follow. */
  storage({ settings, show }) {
    const { strategy, size_gb } = settings;
    const changed = show.changed_percent / 100;
    const shareOn = (day) =>
      ({ incremental: changed, differential: day * changed, full: 1 })[strategy];
    const copies = DAYS.reduce((sum, _, day) => sum + (day ? shareOn(day) : 1), 0);
    return copies * size_gb * show.gb_dollars;
  },
  nines(moment) {
    const { down } = damageOf(moment);
    return down === null ? null : 100 * (1 - down / (365 * DAY));
  },
  cost(moment) {
    const { downtime_hour, fire_every_years } = moment.show.sites;
    const fire = (hours(damageOf(moment).down ?? 0) * downtime_hour) / fire_every_years;
    return siteOf(moment).price + fire;
  },
};
