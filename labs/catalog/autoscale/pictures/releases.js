// @ts-check
// The error budget falls through a month, above a calendar of its releases and a card for each.
import {
  around,
  CAPTION,
  centre,
  clamp,
  cross,
  definePicture,
  describeScores,
  divideArea,
  drawIcon,
  drawPerson,
  drawScores,
  drawStart,
  LABEL,
  layOutBoard,
  makeNumbers,
  NAMES,
  NOTE,
  offerTap,
  path,
  readRound,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";

/** @import { Area, DrawingView, Scene, Tone, View } from "/static/player/figure/types.js" */
/** @typedef {ReturnType<typeof listReleases>[number]} Release */

const SCORES = [
  { name: "lost", label: "Failed orders" },
  { name: "unshipped", label: "Releases held back" },
];
const NARROW = { chart: 118, card: 58 };
const WIDE = { chart: 150, card: 62 };
const [TOP, CALENDAR] = [50, 44];
const OVERDRAFT_MAX = 10; // failed orders beyond the budget for which the chart has room

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/**
 * Each release where it has begun, or else where the plan puts it.
 * @param {View} view
 */
function listReleases(view) {
  const { choices, launches, costs, is_frozen, failed_by_day } = readRound(view);
  const { days, release_days, canary_days } = view.constants.releases;
  /** @type {string[]} */
  const names = view.constants.releases.names;
  let next = 0;
  return names.map((name, index) => {
    const hasCanary = choices.canaries.includes(name);
    const day = launches[index]?.day ?? next;
    const everywhere = day + (hasCanary ? canary_days : 0);
    next = everywhere + release_days;
    const hasBegun = index < launches.length;
    const obstacle = next > days ? "no time left" : is_frozen && !hasBegun ? "frozen" : "";
    /** @type {number | undefined} */
    const cost = hasBegun
      ? sum(failed_by_day.slice(day, next))
      : costs[hasCanary ? `${name} canary` : name];
    return { name, hasCanary, day, everywhere, end: next, hasBegun, obstacle, cost };
  });
}

/** @param {Release} release */
function describeCost({ obstacle, cost, hasBegun }) {
  if (obstacle) return obstacle;
  if (cost === undefined) return "not tried";
  return hasBegun ? `${cost} failed` : `before: ${cost}`;
}

/**
 * A customer of the newest release, or one who waits for a release that was held back.
 * @param {View} view
 * @returns {{name: string, outcome: string, tone: "ok" | "bad" | "warn" | "plain"}}
 */
function describeCustomer(view) {
  const { failed_by_day, is_over } = readRound(view);
  const releases = listReleases(view);
  const missing = releases.find(({ hasBegun }) => !hasBegun);
  if (is_over && missing)
    return { name: NAMES[0], outcome: `still waits for ${missing.name}`, tone: "warn" };
  const index = releases.findLastIndex(({ hasBegun }) => hasBegun);
  const name = NAMES[Math.max(0, index)];
  if (sum(failed_by_day.slice(-2)))
    return { name, outcome: `error in ${releases[index].name}`, tone: "bad" };
  return { name, outcome: "order confirmed", tone: "ok" };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const size = view.narrow ? NARROW : WIDE;
  const cards = TOP + size.chart + CALENDAR + 26;
  const board = layOutBoard(view, cards + 2 * size.card + 8);
  const across = { x: 1, width: board.width - 2 };
  drawBudget(scene, view, { ...across, y: 0, height: TOP - 8 });
  const chart = { x: 24, y: TOP, width: board.width - 26, height: size.chart };
  drawChart(scene, view, chart);
  drawCalendar(scene, view, { ...chart, y: TOP + size.chart + 2, height: CALENDAR - 4 });
  const cells = divideArea({ ...across, y: cards, height: 2 * size.card + 6 }, 3, 2, 6);
  for (const [index, release] of listReleases(view).entries())
    drawCard(scene, view, cells[index], release, index);
  const person = { x: 1, y: board.controls - 17, width: board.width - 92, height: 34 };
  drawPerson(scene, person, describeCustomer(view));
  drawStart(scene, view, board, "Run", "Run");
  drawScores(scene, view, board, SCORES);
  return board.height;
}

/**
 * One customer for each order that may fail.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawBudget(scene, view, area) {
  const { budget, slo_percent, days, orders_per_day } = view.constants.releases;
  const rule = `SLO ${slo_percent} %: ${budget} of ${days * orders_per_day} orders may fail`;
  text(scene, area.x, area.y + 9, rule, { anchor: "start", strong: true });
  const row = divideArea({ ...area, y: area.y + 22, height: 18 }, budget, 1, 0);
  for (const [index, cell] of row.entries()) {
    if (budget - index <= readRound(view).scores.lost) cross(scene, centre(cell), { r: 3.5 });
    else drawIcon(scene, centre(cell), "person", Math.min(cell.width + 2, 18), "ok");
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawChart(scene, view, area) {
  const { budget, days } = view.constants.releases;
  const { failed_by_day, failed_before, is_frozen } = readRound(view);
  /** @type {(day: number, lost: number) => {x: number, y: number}} */
  const locate = (day, lost) => ({
    x: area.x + (area.width * day) / days,
    y: area.y + area.height * clamp(lost / (budget + OVERDRAFT_MAX)),
  });
  /** @param {number[]} failed */
  const trace = (failed) => [0, ...failed].map((_, day) => locate(day, sum(failed.slice(0, day))));
  const zero = locate(0, budget).y;
  const overdraft = { ...area, y: zero, height: area.y + area.height - zero };
  rect(
    scene,
    { ...area, height: zero - area.y },
    { tone: "track", fill: "tint", layer: "back", radius: 0 },
  );
  rect(scene, overdraft, { tone: "bad", fill: "tint", layer: "back", radius: 0 });
  text(scene, area.x - 5, area.y + 4, budget, { ...CAPTION, anchor: "end" });
  text(scene, area.x - 5, zero, 0, { ...CAPTION, anchor: "end" });
  text(scene, area.x + 5, zero - 11, "Budget left", NOTE);
  const freeze = { ...LABEL, tone: /** @type {Tone} */ ("bad"), strong: is_frozen };
  text(scene, area.x + 5, centre(overdraft).y, "Release freeze", freeze);
  if (failed_before.length) {
    const earlier = trace(failed_before);
    path(scene, earlier, { tone: "muted", dashed: true, layer: "shapes" });
    const end = earlier[days];
    text(scene, end.x - 3, end.y - 8, "before", { ...CAPTION, anchor: "end" });
  }
  if (!readRound(view).round) {
    const steady = [locate(0, 0), locate(days, budget)];
    path(scene, [...steady, locate(0, budget)], { tone: "ok", fill: "tint" });
    const words = "Burn rate 1 lasts the month";
    text(scene, area.x + area.width - 5, area.y + 11, words, { ...CAPTION, anchor: "end" });
  }
  const line = trace(failed_by_day);
  const floor = line.map(({ x }) => ({ x, y: zero })).toReversed();
  const left = line.map(({ x, y }) => ({ x, y: Math.min(y, zero) }));
  path(scene, [...left, ...floor], { tone: "ok", fill: "tint" });
  path(scene, line, { tone: "ok", thick: true, layer: "shapes" });
  for (const [day, failed] of failed_by_day.entries())
    if (failed)
      path(scene, line.slice(day, day + 2), { tone: "bad", heavy: true, layer: "shapes" });
  const worst = Math.max(0, ...failed_by_day.slice(-3));
  if (!worst) return;
  // The budget allows as many failures as this in a day.
  const rate = `Burn rate ${worst / (budget / days)}`;
  text(scene, area.x + area.width - 5, area.y + 11, rate, {
    strong: true,
    anchor: "end",
    tone: "bad",
  });
}

/**
 * A release is as high as its share of the pods, so a canary is a step before it.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 */
function drawCalendar(scene, view, area) {
  const { days, places } = view.constants.releases;
  const { failed_by_day, round, is_over } = readRound(view);
  const locate = (/** @type {number} */ day) => area.x + (area.width * Math.min(day, days)) / days;
  const [bottom, pod] = [area.y + area.height, area.height / places.length];
  text(scene, area.x - 5, area.y + 7, places.length, { ...CAPTION, anchor: "end" });
  text(scene, 1, bottom + 11, "Pods that run each release", NOTE);
  const today = round && !is_over ? `Day ${failed_by_day.length + 1} of ${days}` : `${days} days`;
  text(scene, area.x + area.width, bottom + 11, today, { ...CAPTION, anchor: "end" });
  for (const [index, release] of listReleases(view).entries()) {
    if (release.day >= days) continue;
    const [from, step, to] = [release.day, release.everywhere, release.end].map(locate);
    const outline = `M${from + 1} ${bottom}v${-pod}H${step + 1}V${area.y + 2}H${Math.max(step + 1, to - 1)}V${bottom}z`;
    const fill = release.hasBegun ? "soft" : "none";
    const dashed = Boolean(release.obstacle);
    path(scene, outline, { tone: chooseTone(release), fill, dashed, layer: "shapes" });
    if (to - step > 18)
      text(scene, (step + to) / 2, centre(area).y + 1, index + 1, { strong: true });
  }
  if (!round || is_over) return;
  path(scene, `M${locate(failed_by_day.length)} ${TOP}V${bottom}`, { tone: "wire" });
}

/** @type {(release: Release) => Tone} */
const chooseTone = ({ obstacle, hasCanary }) =>
  obstacle ? "muted" : hasCanary ? "accent" : "info";

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {Release} release
 * @param {number} index
 */
function drawCard(scene, view, area, release, index) {
  const { name, hasCanary, obstacle, cost, hasBegun } = release;
  const { x, y } = centre(area);
  const fill = hasBegun ? "soft" : "none";
  rect(scene, area, { tone: chooseTone(release), fill, dashed: Boolean(obstacle), radius: 8 });
  text(scene, x, y - 18, `${index + 1}. ${name}`, { strong: true });
  const isBad = obstacle || (hasBegun && cost);
  text(
    scene,
    x,
    y - 2,
    describeCost(release),
    isBad ? { ...SMALL, tone: "bad", strong: true } : CAPTION,
  );
  const pill = around({ x, y: y + 16 }, 80, 18);
  rect(scene, pill, { tone: "ink", fill: hasCanary ? "solid" : "none", radius: 9 });
  const tone = hasCanary ? "inverse" : undefined;
  text(scene, x, y + 16, `${hasCanary ? "✓" : "+"} canary`, { ...SMALL, strong: true, tone });
  offerTap(scene, view, `release ${name}`, {
    area,
    label: `${hasCanary ? "Remove the" : "Add a"} canary for ${name}`,
    action: "toggle_canary",
    args: { release: name },
  });
}

/** @param {View} view */
function describe(view) {
  const { failed_by_day, scores, is_frozen } = readRound(view);
  const { budget, days } = view.constants.releases;
  const spent = `After ${failed_by_day.length} of ${days} days, ${scores.lost} orders have failed, of a budget of ${budget}.`;
  const rows = listReleases(view).map((release) => [
    release.name,
    release.hasCanary ? "yes" : "no",
    `${release.day + 1} to ${release.end}`,
    describeCost(release),
  ]);
  return {
    summary: is_frozen ? `${spent} Releases are frozen.` : spent,
    parts: [
      { title: "Releases", columns: ["Release", "Canary", "Days", "Result"], rows },
      describeScores(view, SCORES),
    ],
  };
}

export default definePicture(
  draw,
  { ...makeNumbers(SCORES), canaries: (view) => readRound(view).scores.canaries },
  describe,
);
