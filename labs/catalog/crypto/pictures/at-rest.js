// The customers' addresses as they lie on the database's drive, and what a thief gets of them.
import {
  around,
  arrow,
  CODE,
  definePicture,
  LABEL,
  link,
  NOTE,
  rect,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";

const COLUMNS = { Customer: 0.02, "On the drive": 0.21, "Data key": 0.48, "Mallory has": 0.72 };
const [TOP, ROW] = [164, 21];
const STOLEN = { drive: "the drive", dump: "an SQL dump", credentials: "the app's access" };
const METHODS = {
  none: "The addresses are stored as plaintext",
  disk: "The database encrypts its whole drive with one key",
  envelope: "The app encrypts each record with its own data key",
};

/** Requests are filled and answers hollow. A call to the KMS follows the database's answer. */
function look(tone) {
  const legs = { Selected: 0, NewKey: 0, DataKey: 2, Denied: 2, ReEncrypted: 2 };
  return (kind) =>
    kind in legs
      ? { tone: kind === "Denied" ? "bad" : tone, fill: "soft", r: 5, leg: legs[kind] }
      : { tone, r: 5, leg: /cryptKey$/.test(kind) ? 1 : -1 };
}

function machines(scene, view, left, span) {
  const { app, database, KMS, Mallory } = view.state.nodes;
  const { at_rest } = settingsOf(app);
  const { stole } = Mallory.state;
  const width = view.narrow ? 104 : 132;
  const [keys, middle, store] = [0, 0.5, 1].map((part) =>
    around({ x: left + width / 2 + part * (span - width), y: 44 }, width, 48),
  );
  const thief = around({ x: left + span / 2, y: 110 }, 156, 44);
  const isEnvelope = at_rest === "envelope";
  text(scene, left, 8, METHODS[at_rest], { ...LABEL, strong: true });
  server(scene, view, keys, {
    node: KMS,
    title: "Key service",
    tone: isEnvelope ? "token" : "muted",
    lines: [isEnvelope ? `master key v${KMS.state.master_key}` : "not used"],
  });
  const read = app.state.last_read;
  server(scene, view, middle, { node: app, title: "App", lines: [read ? `reads ${read}` : ""] });
  server(scene, view, store, {
    node: database,
    title: "Database",
    tone: "plain",
    lines: [at_rest === "disk" ? "holds disk key" : "holds no key"],
  });
  server(scene, view, thief, {
    node: Mallory,
    title: "Mallory",
    tone: "accent",
    lines: [stole ? `stole ${STOLEN[stole]}` : "has stolen nothing yet"],
  });
  const [own, hers] = [{ look: look("info") }, { look: look("accent"), tone: "accent" }];
  link(scene, view, ["app", side(middle, "right")], ["database", side(store, "left")], own);
  link(scene, view, ["app", side(middle, "left")], ["KMS", side(keys, "right")], {
    ...own,
    dashed: !isEnvelope,
  });
  const [from, to] = [side(store, "bottom"), side(thief, "right")];
  if (stole === "credentials") {
    link(scene, view, ["Mallory", to], ["database", from], hers);
    if (isEnvelope)
      link(scene, view, ["Mallory", side(thief, "left")], ["KMS", side(keys, "bottom")], hers);
  } else if (stole) arrow(scene, from, to, { tone: "accent", dashed: true });
}

function outcomeOf({ stole, haul, is_denied }, customers) {
  const read = haul.filter((row) => row.is_plain).length;
  if (is_denied) return ["The key service refuses her", { tone: "ok", words: "✓ stopped" }];
  if (read)
    return [`She reads ${read} of ${customers} addresses`, { tone: "bad", words: "✗ exposed" }];
  if (haul.length) return ["She has only ciphertext", { tone: "ok", words: "✓ attack failed" }];
  return [stole ? "She has no record yet" : "No theft yet", { tone: "muted", words: "" }];
}

function draw(scene, view) {
  const { database, Mallory } = view.state.nodes;
  const span = Math.min(view.width - 4, 540);
  const left = (view.width - span) / 2;
  const { customers } = view.constants;
  machines(scene, view, left, span);
  const xs = Object.values(COLUMNS).map((part) => left + part * span);
  for (const [i, name] of Object.keys(COLUMNS).entries()) text(scene, xs[i], TOP - 11, name, NOTE);
  for (const [i, { user, stored, key }] of database.state.drive.entries()) {
    const { value: has, is_plain: isPlain } =
      Mallory.state.haul.find((row) => row.user === user) ?? {};
    const area = { x: left, y: TOP + i * ROW, width: span, height: ROW - 2 };
    const y = area.y + area.height / 2;
    rect(scene, area, { tone: isPlain ? "bad" : "wire", fill: "tint", radius: 3 });
    text(scene, xs[0], y, user, LABEL);
    text(scene, xs[1], y, stored, CODE);
    text(scene, xs[2], y, key || "none", { ...LABEL, mono: !!key, tone: key ? "token" : "muted" });
    const style = isPlain
      ? { tone: "bad", strong: true }
      : has
        ? { mono: true }
        : { tone: "muted" };
    text(scene, xs[3], y, isPlain ? `✗ ${has}` : (has ?? "nothing"), { ...LABEL, ...style });
  }
  const strip = { x: left, y: TOP + customers * ROW + 3, width: span, height: 26 };
  verdictStrip(scene, strip, ...outcomeOf(Mallory.state, customers));
  return strip.y + strip.height + 2;
}

export default definePicture(draw);
