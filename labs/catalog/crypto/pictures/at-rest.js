// A record on its way from the drive to the app, through the two places where it may be decrypted.
// Mallory gets it as it is at the point where she steals it.
import {
  around,
  arrow,
  between,
  chooseFont,
  circle,
  definePicture,
  drawIcon,
  drawOutcome,
  drawRoad,
  drawTag,
  inFlight,
  path,
  rect,
  settingsOf,
  text,
} from "/static/player/drawing.js";
import { IDLE } from "./connection.js";

const THEFTS = { drive: 0, dump: 2, credentials: 4 }; // the stop from which she steals

const describeRecord = (words, isPlain, tone) => ({
  icon: isPlain ? "unlocked" : "lock",
  text: isPlain ? words : words.slice(0, 6),
  mono: !isPlain,
  tone,
});

function describeOutcome({ stole, haul, is_denied }, customers) {
  const read = haul.filter((row) => row.is_plain).length;
  if (is_denied) return ["The key service refuses her", { tone: "ok", words: "✓ stopped" }];
  if (read)
    return [`She reads ${read} of ${customers} addresses`, { tone: "bad", words: "✗ exposed" }];
  if (haul.length) return ["She has only ciphertext", { tone: "ok", words: "✓ attack failed" }];
  return [stole ? "She has no record yet" : "Nothing has been stolen", IDLE];
}

/** Alice's address above the drive, the database and the app. */
function drawRecord(scene, view, road, atRest) {
  const [row] = view.state.nodes.database.state.drive;
  if (!row) return;
  const { address } = view.constants;
  const forms = [row.stored, atRest === "disk" ? address : row.stored, address];
  for (const [i, form] of forms.entries()) {
    const tag = describeRecord(form, form === address, form === address ? "plain" : "token");
    drawTag(scene, view, { x: road.pointAt(2 * i).x, y: road.row / 2 + 6 }, tag);
  }
}

function offerThefts(scene, view, road) {
  const size = view.narrow ? 46 : 68;
  for (const [loot, stop] of Object.entries(THEFTS)) {
    const [area, action] = [around(road.pointAt(stop), size, size), `steal_${loot}`];
    rect(scene, area, { tone: "info", layer: "back", radius: 8 });
    const onclick = () => view.send(action, {});
    scene.target(action, area, { label: `Steal the ${loot}`, action, onclick });
  }
}

function drawThief(scene, view, road) {
  const { stole, haul } = view.state.nodes.Mallory.state;
  const size = view.narrow ? 32 : 48;
  const thief = { x: view.width / 2, y: road.bottom + size / 2 + 22 };
  if (stole) {
    const from = { x: road.pointAt(THEFTS[stole]).x, y: road.bottom - 26 };
    const to = {
      x: thief.x + Math.sign(from.x - thief.x) * size * 0.7,
      y: stole === "dump" ? thief.y - size / 2 - 3 : thief.y,
    };
    const corner = stole === "dump" ? from : { x: from.x, y: to.y };
    path(scene, [from, corner], { tone: "accent", thick: true });
    arrow(scene, corner, to, { tone: "accent", thick: true });
    for (const { part } of inFlight(view).filter(({ dst }) => dst === "Mallory"))
      circle(scene, between(corner, to, part), 6, {
        tone: "accent",
        fill: "solid",
        layer: "marks",
      });
  }
  drawIcon(scene, thief, "attacker", size, "accent");
  const top = thief.y + size / 2 + 11;
  text(scene, thief.x, top, "Mallory has", { ...chooseFont(view), strong: true });
  const { customers } = view.constants;
  const { drive } = view.state.nodes.database.state;
  const columns = view.narrow ? 2 : customers;
  for (let i = 0; i < customers; i++) {
    const { value, is_plain } = haul[i] ?? {};
    const tag = value
      ? describeRecord(value, is_plain, is_plain ? "bad" : "token")
      : { text: `${drive[i]?.user ?? "Record"}: safe`, tone: "empty", dashed: true };
    const x = thief.x + ((i % columns) - (columns - 1) / 2) * (view.narrow ? 100 : 120);
    drawTag(scene, view, { x, y: top + 8 + (Math.floor(i / columns) + 0.5) * road.row }, tag);
  }
  return top + 9 + Math.ceil(customers / columns) * road.row;
}

function draw(scene, view) {
  const { app, KMS, Mallory } = view.state.nodes;
  const { at_rest } = settingsOf(app);
  const [isDisk, isEnvelope] = [at_rest === "disk", at_rest === "envelope"];
  const isUnlocking = inFlight(view).some(({ type }) => type === "DataKey");
  const stops = [
    { title: "Drive", icon: "drive" },
    {
      title: "Disk key",
      isOff: !isDisk,
      lines: isDisk ? ["in the", "server"] : ["not used"],
      control: "at_rest",
      next: isDisk ? "none" : "disk",
    },
    { title: view.narrow ? "DB" : "Database", icon: "database" },
    {
      title: "Data key",
      isOff: !isEnvelope,
      control: "at_rest",
      next: isEnvelope ? "none" : "envelope",
      opening: Number(isUnlocking),
      blocked: isEnvelope && Mallory.state.is_denied && "ok",
      lines: isEnvelope ? ["key service,", `master v${KMS.state.master_key}`] : ["not used"],
    },
    { title: "App", icon: "server", tone: "info" },
  ];
  const road = drawRoad(scene, view, stops, null, { rows: 1 });
  drawRecord(scene, view, road, at_rest);
  offerThefts(scene, view, road);
  const bottom = drawThief(scene, view, road);
  return drawOutcome(
    scene,
    view,
    bottom,
    ...describeOutcome(Mallory.state, view.constants.customers),
  );
}

function countRead({ state }) {
  const { haul } = state.nodes.Mallory.state;
  return haul.length ? haul.filter((row) => row.is_plain).length : null;
}

export default definePicture(draw, { read: countRead });
