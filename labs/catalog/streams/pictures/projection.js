// A log, written like lines of text, with the projection's position in it, and the balances that
// the projection has calculated. `show.snapshots` adds its snapshots and time travel.
import {
  CAPTION,
  commandsSoFar,
  definePicture,
  HEADING,
  legend,
  NOTE,
  path,
  recentNotes,
  rect,
  SMALL,
  server,
  text,
} from "/static/player/drawing.js";

const [COLUMNS, ROWS, ROW, TOP] = [10, 4, 41, 22];
const LOOK_BACK_US = 5_000_000; // for so long, the log scrolls back to the event of a time travel

function projectionOf(state) {
  const { status, state: fields } = state.nodes.totals;
  const named = (name) => (fields.states ?? []).filter((row) => row.name.startsWith(name));
  const [now] = status === "down" ? [] : named("Now");
  const [past] = status === "down" ? [] : named("Time travel");
  const events = state.nodes.log.state.entries ?? [];
  return { now, past, snapshots: named("Snapshot"), applied: now?.position ?? 0, events };
}

/** The state that the first events add up to. */
function sumOf(events, position) {
  const of = (who) =>
    events
      .slice(0, position)
      .reduce((sum, { account, euros }) => sum + (account === who ? euros : 0), 0);
  return { position, ana: of("Ana"), ben: of("Ben") };
}

function draw(scene, view) {
  const { state, width, show } = view;
  const { now, past, snapshots, applied, events } = projectionOf(state);
  const isFaulty = now?.name.includes("faulty");
  const restored = (recentNotes(view, "replay_began", 4_000_000).at(-1)?.fields.event ?? 1) - 1;
  const isLookingBack = commandsSoFar(view).some(
    ({ action, t_us }) => action === "look_back" && view.t_us - t_us < LOOK_BACK_US,
  );
  const followed = isLookingBack && past ? past.position : applied;
  const first = Math.max(0, Math.floor(followed / COLUMNS) - ROWS + 1) * COLUMNS;
  const pitch = (width - 12) / COLUMNS;
  const title = first ? `Log, from event ${first + 1}` : "Log of events, in euros";
  text(scene, 2, 9, title, HEADING);
  for (let i = 0; i < ROWS * COLUMNS; i++) {
    const [x, y] = [3 + (i % COLUMNS) * pitch, TOP + Math.floor(i / COLUMNS) * ROW];
    const area = { x, y, width: pitch - 2, height: ROW - 6 };
    const number = first + i + 1;
    const isRefund = !show.snapshots && events[number - 1]?.kind === "refund";
    const tone = number > applied ? "plain" : number <= restored ? "muted" : "info";
    const style = { tone: isRefund && tone === "info" ? "highlight" : tone, thick: isRefund };
    event(
      scene,
      area,
      events[number - 1],
      number === past?.position ? { tone: "accent", thick: true } : style,
    );
    if (snapshots.some(({ position }) => position === number)) diamond(scene, x + pitch + 1, y + 3);
    if (now && number === Math.max(1, applied))
      cursor(scene, applied ? x + pitch - 1 : x, y - 2, ROW - 2);
  }
  const y = TOP + ROWS * ROW + 8;
  key(scene, y, show.snapshots);
  const hint = scene.isExported ? "" : "drag the slider";
  const boxes = show.snapshots
    ? [
        ["Projection", now, "info", "in memory"],
        ["Snapshot", snapshots[0], "ok", "on disk"],
        ["Time travel", past, "accent", now ? hint : "unavailable"],
      ]
    : [
        [
          "Projection",
          now,
          missing(view) ? "bad" : "info",
          isFaulty ? "faulty code" : "fixed code",
        ],
        ["True balances", sumOf(events, applied), "plain", "sum of the events"],
      ];
  for (const [i, [name, ledger, tone, remark]] of boxes.entries()) {
    const size = width / boxes.length;
    const area = { x: i * size + 2, y: y + 16, width: size - 4, height: 80 };
    const { position, ana, ben } = ledger ?? {};
    const heading = {
      text: ledger && show.snapshots ? `after event ${position}` : remark,
      tone: "muted",
    };
    const lines = ledger ? [heading, `Ana: ${ana} €`, `Ben: ${ben} €`] : [heading];
    server(scene, view, area, {
      node: i ? undefined : state.nodes.totals,
      title: name,
      tone,
      lines,
    });
  }
  return y + 98;
}

function event(scene, area, entry, style) {
  rect(scene, area, { radius: 3, ...(entry ? style : { tone: "empty" }) });
  if (!entry) return;
  const { account, euros } = entry;
  const x = area.x + area.width / 2;
  text(scene, x, area.y + 10, account, CAPTION);
  text(scene, x, area.y + 25, `${euros < 0 ? "−" : "+"}${Math.abs(euros)}`, SMALL);
}

function cursor(scene, x, y, height) {
  rect(scene, { x: x - 2, y, width: 4, height }, { fill: "solid", radius: 1 });
}

function diamond(scene, x, y) {
  path(scene, `M${x} ${y - 7}l7 7-7 7-7-7z`, { tone: "ok", fill: "solid", layer: "shapes" });
}

function key(scene, y, hasSnapshots) {
  cursor(scene, 6, y - 7, 14);
  text(scene, 14, y, "projection's position", NOTE);
  if (hasSnapshots) diamond(scene, 168, y);
  else
    rect(
      scene,
      { x: 162, y: y - 6, width: 12, height: 12 },
      { tone: "highlight", thick: true, radius: 2 },
    );
  text(scene, 181, y, hasSnapshots ? "snapshot" : "refund", NOTE);
  legend(scene, 256, y, [{ text: "applied", tone: "info", fill: "soft", square: true }]);
}

function missing({ state }) {
  const { now, events, applied } = projectionOf(state);
  return now && applied <= events.length ? sumOf(events, applied).ana - now.ana : null;
}

export default definePicture(draw, {
  missing,
  past: ({ state }) => projectionOf(state).past?.ana,
  lag({ state }) {
    const { now, applied } = projectionOf(state);
    return now ? state.nodes.log.state.stored - applied : null;
  },
});
