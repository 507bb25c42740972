// GitLab's two databases on 31 January 2017, and the four backups that its postmortem lists. Whether
// one of them works shows only when the reader tries it.
import {
  arrow,
  CAPTION,
  circle,
  clamp,
  commandsSoFar,
  definePicture,
  LABEL,
  link,
  NOTE,
  offerTap,
  path,
  rect,
  SMALL,
  side,
  text,
  widthOf,
} from "/static/player/drawing.js";
import { clock, columnOf, DAY, database, NUMBERS, nowOf, timeOf } from "./disaster.js";

function draw(scene, view) {
  const { primary, replica, backups } = view.state.nodes;
  const { left, span } = columnOf(view);
  const width = Math.min(200, span / 2 - 14);
  const [first, second] = [left, left + span - width].map((x) => ({ x, y: 24, width, height: 62 }));
  const { archived_min } = backups.state;
  const log = archived_min
    ? "The log of changes is archived"
    : "The log of changes is not archived";
  text(scene, left, 10, log, NOTE);
  text(scene, left + span, 10, `${clock(nowOf(view))} UTC`, { anchor: "end", strong: true });
  const wiped = (at_min) => ({ has: "has data", lacks: `wiped ${clock(at_min)}` });
  database(scene, view, first, primary, "Primary", wiped(primary.state.incident_min));
  database(scene, view, second, replica, "Replica", wiped(replica.state.emptied_min));
  link(scene, view, ["primary", side(first, "right")], ["replica", side(second, "left")], {
    look: () => replica.status === "up" && { r: 4, leg: 0 },
  });
  timeline(scene, view, { x: left, y: 96, width: span });
  return 278;
}

/** Tuesday and Wednesday. A snapshot's arrow spans the changes that it lacks, solid if archived. */
function timeline(scene, view, { x, y, width }) {
  const { incident_min, back_min, lost_min } = view.state.nodes.primary.state;
  const { archived_min } = view.state.nodes.backups.state;
  const from_min = DAY * Math.floor(view.constants.snapshots_min[0] / DAY);
  const xOf = (minute) => x + width * clamp((minute - from_min) / (2 * DAY));
  const [now_min, top] = [nowOf(view), y + 142];
  const wipe = xOf(incident_min || now_min);
  for (const [i, [name, at_min, tone, words, source]] of sourcesOf(view).entries()) {
    const middle = y + 8 + 34 * i;
    text(scene, x, middle, name, { ...LABEL, strong: true });
    const style = { ...LABEL, tone: tone === "plain" ? "muted" : tone };
    text(scene, x + width / 2 + 6, middle + (at_min ? 15 : 0), words, style);
    if (source)
      offerTap(scene, view, `source ${i}`, {
        area: { x, y: middle - 9, width, height: 32 },
        label: `Restore from ${name}`,
        action: "restore_from",
        args: { source },
      });
    if (!at_min) continue;
    const taken = { x: xOf(at_min), y: middle + 15 };
    arrow(scene, taken, { ...taken, x: wipe }, { tone: style.tone, dashed: !archived_min });
    circle(scene, taken, 6, { tone: tone === "plain" ? "info" : tone, fill: "solid" });
  }
  if (incident_min) path(scene, `M${wipe} ${y + 84}V${top}`, { tone: "bad", thick: true });
  const band = (start_min, end_min, tone, words = "") => {
    const area = { x: xOf(start_min), y: top, width: xOf(end_min) - xOf(start_min), height: 20 };
    rect(scene, area, { tone, fill: "solid", radius: 0 });
    const fitting = [words, words.split(" ").at(-1)].find(
      (one) => widthOf(one, SMALL) < area.width,
    );
    text(scene, area.x + area.width / 2, top + 10, fitting ?? "", { ...SMALL, tone: "inverse" });
  };
  band(from_min, Infinity, "track");
  const kept_min = incident_min ? incident_min - (back_min ? lost_min : 0) : now_min;
  band(from_min, now_min, "ok");
  band(from_min, kept_min, "ok", "data kept");
  if (incident_min) {
    band(incident_min, back_min || now_min, "warn");
    const end = Math.min(xOf(back_min || now_min) + 4, x + width - 58);
    text(scene, end, top + 10, "site down", { ...LABEL, strong: true });
  }
  if (back_min) band(incident_min - lost_min, incident_min, "bad", "data lost");
  for (const [i, anchor] of ["start", "middle", "end"].entries())
    text(scene, x + (i * width) / 2, top + 30, clock(from_min + i * DAY), { ...CAPTION, anchor });
}

/** Each backup's name, its minute, the tone and words of its state, and its source. */
function sourcesOf(view) {
  const { applied, reading_min, step, incident_min } = view.state.nodes.primary.state;
  const { backups } = view.state.nodes.backups.state;
  const { sources, snapshots_min } = view.constants;
  const [nightly_source, daily_source, manual_source] = sources;
  const [daily_min, manual_min] = snapshots_min;
  const isTried = commandsSoFar(view).some(({ args }) => args?.source === nightly_source);
  const isEmpty = !backups.some(
    ({ at_min, kind, gb }) => at_min < incident_min && kind !== "snapshot" && gb,
  );
  const snapshot = (at_min) => {
    if (step === "reading" && reading_min === at_min) return ["warn", "copying from slow disks"];
    if (applied.includes(at_min)) return ["ok", "✓ restored"];
    return ["plain", backups.some((backup) => backup.at_min === at_min) ? "not tried" : "expired"];
  };
  const dump = isTried && isEmpty ? ["bad", "✗ the bucket is empty"] : ["plain", "not tried"];
  return [
    ["pg_dump, daily to S3", null, ...dump, nightly_source],
    ["Azure disk snapshots", null, "bad", "✗ never enabled"],
    [`Daily snapshot, ${timeOf(daily_min)}`, daily_min, ...snapshot(daily_min), daily_source],
    [`Manual snapshot, ${timeOf(manual_min)}`, manual_min, ...snapshot(manual_min), manual_source],
  ];
}

function describe(view) {
  const { primary, backups } = view.state.nodes;
  const { incident_min, back_min, lost_min } = primary.state;
  const rows = sourcesOf(view).map(([name, , , words]) => [name, words]);
  const outcome = back_min
    ? `The site has been back since ${clock(back_min)}, and lost ${lost_min} minutes of data.`
    : `The primary was wiped on ${clock(incident_min)}, and the site is down.`;
  const log = `The log of changes is ${backups.state.archived_min ? "" : "not "}archived.`;
  return {
    summary: `It is ${clock(nowOf(view))}. ${incident_min ? outcome : "The site is up."} ${log}`,
    parts: [{ title: "Backups", columns: ["Source", "State"], rows }],
  };
}

export default definePicture(draw, NUMBERS, describe);
