// Frames of audio on their way from a speaker to a listener's ear.
import {
  around,
  CAPTION,
  cells,
  circle,
  commandsSoFar,
  cross,
  definePicture,
  drawPerson,
  inFlight,
  NOTE,
  offerTap,
  recentNotes,
  server,
  side,
  text,
  wire,
} from "/static/player/drawing.js";

const [ROAD, SLOTS] = [34, 10];
const BLOCKED_FRAMES_MAX = 7; // behind one gap
const FRAME = { tone: "info" };
const RETRANSMITTED = { tone: "accent", fill: "solid" };
const HELD = { tone: "warn", fill: "solid" };
const SILENT = { tone: "bad", text: "✕" };

const label = (frame) => String(frame % 100);

function draw(scene, view) {
  const { width, state } = view;
  const { speaker, listener } = state.nodes;
  const { held, buffered, played } = listener.state;
  const from = around({ x: 39, y: ROAD }, 74, 48);
  const to = around({ x: width - 39, y: ROAD }, 74, 48);
  server(scene, view, from, { node: speaker, title: "Speaker", lines: [speaker.state.says] });
  server(scene, view, to, { node: listener, title: "Listener", tone: "plain" });
  const isTcp = speaker.state.says === "TCP";
  network(scene, view, side(from, "right"), side(to, "left"), isTcp);

  const row = (y, title, items, slots) => {
    text(scene, 0, y, title, NOTE);
    const places = Array.from({ length: slots }, (_, i) => items[i] ?? null);
    const step = slots > SLOTS ? width / slots : Math.min(36, width / slots);
    cells(scene, { x: 0, y: y + 11, width: step * slots, height: 26 }, places);
  };
  const numbered = (frames, look) => frames.map((frame) => ({ ...look, text: label(frame) }));
  const holder = isTcp ? "Held back by TCP until the gap is filled" : "UDP holds nothing back";
  row(82, holder, numbered(held, HELD), SLOTS);
  row(138, "Jitter buffer: ready to be played", numbered(buffered, FRAME), SLOTS);
  const heard = played.map(({ frame, was_there }) =>
    was_there ? { tone: "ok", text: view.narrow ? "✓" : label(frame) } : SILENT,
  );
  const { frame_us, frames_kept } = view.constants;
  row(194, `What the listener heard, ${frame_us / 1000} ms per frame`, heard, frames_kept);
  drawPerson(scene, { x: 0, y: 244, width, height: 36 }, describeListener(view));
  return 282;
}

/** The frames that the reader's latest move silenced, if that was a loss and all were due by now. */
function countMissed(view) {
  const last = commandsSoFar(view).at(-1);
  if (last?.action !== "lose_packet") return null;
  const since_us = view.t_us - last.t_us;
  const delay_us = 1000 * view.state.nodes.listener.state.delay_ms;
  if (since_us < delay_us + BLOCKED_FRAMES_MAX * view.constants.frame_us) return null;
  return ["silence", "blocked"].flatMap((name) => recentNotes(view, name, since_us)).length;
}

function describeListener(view) {
  const name = "Ben";
  const missed = countMissed(view);
  if (missed === 0) return { name, outcome: "missed nothing", tone: "ok" };
  const silent = missed ?? view.state.nodes.listener.state.silent;
  if (!silent) return { name, outcome: "is listening" };
  const outcome = `missed ${(silent * view.constants.frame_us) / 1000} ms of the call`;
  return { name, outcome, tone: silent > 1 ? "bad" : "warn" };
}

/** Frames travel on the upper wire, and TCP's acknowledgements return on the lower one. */
function network(scene, view, from, to, isTcp) {
  wire(scene, from, to);
  const area = { x: from.x, y: from.y - 24, width: to.x - from.x, height: 64 };
  offerTap(scene, view, "network", { area, label: "Drop a packet", action: "lose_packet" });
  if (!scene.isExported)
    text(scene, (from.x + to.x) / 2, from.y + 32, "Tap to drop a packet", CAPTION);
  const below = ({ x, y }) => ({ x, y: y + 17 });
  const back = isTcp && wire(scene, below(to), below({ ...from, x: from.x + 40 }));
  if (isTcp) text(scene, from.x + 4, from.y + 18, "ACK", NOTE);
  const inside = (part) => ({ x: from.x + 14 + (to.x - from.x - 28) * part, y: from.y });
  const frames = [];
  for (const { type, fields, part } of inFlight({ ...view, reduced: false })) {
    if (type !== "AudioAck")
      frames.push({ frame: fields.frame, part, isAgain: fields.retransmitted });
    else if (back) circle(scene, back(part), 4, { tone: "wire", fill: "solid" });
  }
  for (const { frame, part, isAgain } of frames) {
    const point = { ...inside(part), y: from.y - (isAgain ? 23 : 0) };
    const look = isAgain ? RETRANSMITTED : FRAME;
    const words = isAgain ? `${label(frame)} again` : label(frame);
    cells(scene, around(point, isAgain ? 58 : 26, 20), [{ ...look, text: words }]);
  }
  const way_us = view.settings.rtt_ms * 500;
  for (const { t_us } of recentNotes(view, "packet_lost", way_us))
    cross(scene, inside((view.t_us - t_us) / way_us));
}

function describe(view) {
  const { speaker, listener } = view.state.nodes;
  const { held, buffered, played } = listener.state;
  const silent = played.filter(({ was_there }) => !was_there).length;
  const items = [
    `Held back until a gap is filled: ${held.length}`,
    `Ready in the jitter buffer: ${buffered.length}`,
    `Silent: ${silent} of the last ${played.length}`,
  ];
  return {
    summary: `The call uses ${speaker.state.says}. Ben ${describeListener(view).outcome}.`,
    parts: [{ title: `Frames of ${view.constants.frame_us / 1000} ms`, items }],
  };
}

export default definePicture(draw, { missed: countMissed }, describe);
