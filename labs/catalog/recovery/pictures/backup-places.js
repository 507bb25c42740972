// The copies of the data, as disks and tapes in the shop's building and in another one.
import {
  around,
  CAPTION,
  circle,
  cross,
  definePicture,
  path,
  rect,
  SMALL,
  text,
} from "/static/player/drawing.js";
import { columnOf, hasBurned, NUMBERS } from "./disaster.js";

const [EAVES, MIDDLE, FLOOR] = [62, 112, 200];

function listCopies(view) {
  const { primary, standby, backups } = view.state.nodes;
  const { places, destroyed } = backups.state;
  const isBurned = hasBurned(view);
  const gone = ["bad", isBurned ? "✗ burned" : "✗ failed"];
  const backup = (place) =>
    places.includes(place)
      ? ["ok", "✓ intact"]
      : destroyed.includes(place)
        ? gone
        : ["empty", "none"];
  const database = ({ state }, otherwise) =>
    state.step
      ? ["warn", state.step === "starting" ? "starting" : "restoring"]
      : state.orders
        ? ["info", "✓ in use"]
        : otherwise;
  return [
    [disk, "Database", isBurned ? gone : database(primary, gone)],
    [disk, "Backup", backup("disk")],
    [tape, "Backup", backup("tape")],
    [tape, "Backup", backup("offsite")],
    [disk, "Spare", isBurned ? database(standby, ["bad", "✗ no data"]) : ["empty", "unused"]],
  ];
}

function checkRule({ state }) {
  const { places, destroyed } = state.nodes.backups.state;
  const plan = [...places, ...destroyed];
  return [
    ["3 copies", 3, 1 + plan.length],
    ["2 media", 2, 1 + plan.some((one) => one !== "disk")],
    ["1 offsite", 1, Number(plan.includes("offsite"))],
  ];
}

function draw(scene, view) {
  const { left, span } = columnOf(view);
  const step = (span - 10) / 5;
  const xOf = (slot) => left + (slot + 0.5) * step + (slot > 2 ? 10 : 0);
  const isBurned = hasBurned(view);
  building(scene, left, 3 * step, "The shop", isBurned);
  building(scene, left + span - 2 * step, 2 * step, "Offsite", false);
  for (const [slot, [medium, title, [tone, words]]] of listCopies(view).entries()) {
    const at = { x: xOf(slot), y: MIDDLE };
    medium(scene, at, { tone, dashed: tone === "empty" || tone === "bad", layer: "shapes" });
    if (tone === "bad") cross(scene, at, { r: 16 });
    text(scene, at.x, MIDDLE + 40, title, { ...SMALL, strong: true });
    text(scene, at.x, MIDDLE + 56, medium === disk ? "on disk" : "on tape", CAPTION);
    text(scene, at.x, MIDDLE + 73, words, { ...SMALL, tone: tone === "empty" ? "muted" : tone });
  }
  for (const [i, [words, wanted, count]] of checkRule(view).entries()) {
    const x = left + ((i + 0.5) * span) / 3;
    const [tone, mark] = count >= wanted ? ["ok", "✓"] : ["warn", "✗"];
    text(scene, x, FLOOR + 20, `Rule: ${words}`, { ...SMALL, strong: true });
    text(scene, x, FLOOR + 37, `${mark} plan has ${count}`, { ...SMALL, tone });
  }
  const alarm = { tone: "bad", strong: true };
  if (!NUMBERS.copies(view))
    text(scene, left + span / 2, FLOOR + 59, "No copy is left, so the orders are lost.", alarm);
  return FLOOR + 70;
}

function building(scene, x, width, name, isBurned) {
  const outline = `M${x} ${FLOOR}V${EAVES}l${width / 2} -36l${width / 2} 36V${FLOOR}z`;
  path(scene, outline, { tone: isBurned ? "bad" : "wire", fill: "soft" });
  text(scene, x + width / 2, EAVES - 4, name, { strong: true });
  if (!isBurned) return;
  for (const part of [0.15, 0.32, 0.68, 0.85]) {
    const foot = `M${x + part * width} ${EAVES - 72 * Math.min(part, 1 - part)}`;
    path(scene, `${foot}c-18 -4 -8 -20 -2 -34c2 10 8 10 8 18l4 -6c6 12 2 20 -10 22z`, {
      tone: "bad",
      fill: "solid",
    });
  }
}

function disk(scene, { x, y }, style) {
  const [rim, back] = ["a23 8 0 0 0 46 0", "a23 8 0 0 0 -46 0"];
  path(scene, `M${x - 23} ${y - 18}v36${rim}v-36${back}z`, { ...style, fill: "soft" });
  for (const down of [-18, -6, 6]) path(scene, `M${x - 23} ${y + down}${rim}`, style);
}

function tape(scene, { x, y }, style) {
  rect(scene, around({ x, y }, 54, 38), { ...style, radius: 4 });
  for (const across of [-12, 12]) circle(scene, { x: x + across, y }, 8, style);
  path(scene, `M${x - 12} ${y + 8}h24`, style);
}

function describe(view) {
  const rows = listCopies(view).map(([medium, title, [, words]], slot) => [
    `${title} on ${medium === disk ? "disk" : "tape"}`,
    slot > 2 ? "Offsite" : "The shop",
    words,
  ]);
  const items = checkRule(view).map(([words, , count]) => `${words}: the plan has ${count}`);
  const fire = hasBurned(view) ? "The shop has burned. " : "";
  return {
    summary: `${fire}Copies that exist: ${NUMBERS.copies(view)}.`,
    parts: [
      { title: "Copies", columns: ["Copy", "Building", "State"], rows },
      { title: "The rule", items },
    ],
  };
}

export default definePicture(draw, NUMBERS, describe);
