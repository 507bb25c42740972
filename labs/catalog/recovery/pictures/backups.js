// The databases, a week of backups with what each builds on, and the damage of the latest disaster.
import {
  around,
  CAPTION,
  cross,
  definePicture,
  HEADING,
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
  damage,
  database,
  dayOf,
  isNightly,
  NUMBERS,
  nowOf,
} from "./disaster.js";

const KINDS = { full: "full", incremental: "incr.", differential: "diff.", snapshot: "disk" };
const CHANGE = () => ({ r: 4, leg: 0 });

function draw(scene, view) {
  const { nodes } = view.state;
  const { left, span } = columnOf(view);
  const width = Math.min(170, span / 2 - 30);
  const [primary, replica] = [left, left + span - width].map((x) => ({
    x,
    y: 48,
    width,
    height: 62,
  }));
  const customers = around({ x: side(primary, "top").x, y: 14 }, 96, 24);
  server(scene, view, customers, { title: "Customers", icon: "person", tone: "plain", radius: 12 });
  link(scene, view, ["customers", side(customers, "bottom")], ["primary", side(primary, "top")], {
    look: (kind) => kind === "Order" && { r: 4 },
  });
  text(scene, left + span, 12, clock(nowOf(view)), { anchor: "end", strong: true });
  database(scene, view, primary, nodes.primary, "Primary");
  database(scene, view, replica, nodes.replica, "Replica");
  link(scene, view, ["primary", side(primary, "right")], ["replica", side(replica, "left")], {
    look: CHANGE,
  });
  const store = { x: left, y: 122, width: span, height: 130 };
  const foot = side(primary, "bottom");
  link(scene, view, ["primary", foot], ["backups", { x: foot.x, y: store.y }], { look: CHANGE });
  backups(scene, view, store, activeOf(view).state);
  damage(scene, view, { x: left, y: 260, width: span });
  return 330;
}

function backups(scene, view, area, { applied, reading_min, step }) {
  const all = view.state.nodes.backups.state.backups;
  const width = (area.width - 8) / view.constants.backups_kept;
  const middleOf = (i) => area.x + 4 + (i + 0.5) * width;
  const top = area.y + 50;
  rect(scene, area, { radius: 8 });
  const title = view.narrow ? "Past nights (GB)" : "Backups of the past nights";
  text(scene, area.x + 8, area.y + 14, title, HEADING);
  const arrows = view.narrow
    ? "an arrow means “builds on”"
    : "each backup builds on the one it points to";
  text(scene, area.x + area.width - 8, area.y + 14, arrows, { ...CAPTION, anchor: "end" });
  for (const [i, { at_min, kind, gb, corrupt, base_min }] of all.entries()) {
    const x = middleOf(i);
    const isRead = step === "reading" && at_min === reading_min;
    const tone = isRead ? "warn" : applied.includes(at_min) ? "ok" : corrupt ? "bad" : "empty";
    const base = all.findIndex((backup) => backup.at_min === base_min);
    if (base >= 0) {
      const [to, rise] = [middleOf(base) + 4, 16 + 3 * (i - base)];
      const arc = `M${x - 4} ${top}C${x - 4} ${top - rise} ${to} ${top - rise} ${to} ${top}`;
      path(scene, `${arc}m-3 -6l3 6l5 -5`, {
        tone: tone === "ok" ? tone : "muted",
        layer: "shapes",
      });
    }
    rect(
      scene,
      { x: x - width / 2 + 1, y: top, width: width - 2, height: 54 },
      { tone, radius: 4, thick: isRead },
    );
    text(scene, x, top + 11, isNightly(view, at_min) ? dayOf(at_min) : "New", {
      ...SMALL,
      strong: true,
    });
    text(scene, x, top + 27, KINDS[kind], SMALL);
    text(scene, x, top + 43, view.narrow ? gb : `${gb} GB`, CAPTION);
    const flaw = gb ? "corrupt" : "empty";
    const mark = isRead ? "reading" : tone === "ok" ? "✓ used" : corrupt ? flaw : "";
    if (!view.narrow) text(scene, x, top + 66, mark, { ...SMALL, tone });
    else if (corrupt) cross(scene, { x, y: top + 66 }, { r: 4 });
    else if (tone === "ok") text(scene, x, top + 66, "✓", { ...SMALL, tone });
  }
}

function describe(view) {
  const { applied } = activeOf(view).state;
  const all = view.state.nodes.backups.state.backups;
  const sentences = all.map(({ at_min, kind, corrupt, base_min }) => {
    const hasBase = all.some((backup) => backup.at_min === base_min);
    const facts = [
      kind,
      hasBase && `builds on ${dayOf(base_min)}`,
      corrupt && "unusable",
      applied.includes(at_min) && "used",
    ];
    return `${dayOf(at_min)}: ${facts.filter(Boolean).join(", ")}.`;
  });
  return { summary: `The backups, oldest first. ${sentences.join(" ")}` };
}

export default definePicture(draw, NUMBERS, describe);
