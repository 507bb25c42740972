// One request on its way through the shop: who checks it, what the database is asked, and which rows
// or records it reaches. `show.topic` is orders, search or records.
import {
  CODE,
  definePicture,
  LABEL,
  NOTE,
  rect,
  SMALL,
  settingsOf,
  text,
  verdictStrip,
  widthOf,
} from "/static/player/drawing.js";
import { askedExchange, shownExchange, VERDICTS } from "./exchange.js";
import { codeRows, shopRoute } from "./shop-route.js";

const [LOGIN, NO_CHECK] = [["logged in?"], ["no check"]];
const [ROW, ROWS] = [20, 3];

/** What the gateway and the service check, in a word or two. */
function checksOf({ state, show }, shown) {
  const settings = settingsOf(state.nodes.gateway);
  if (show.topic === "search") {
    const words = {
      concatenated: ["pastes it", "into SQL"],
      filtered: ["rejects", "quotes"],
      parameterised: ["uses a", "parameter"],
    };
    return { gateway: LOGIN, orders: words[settings.queries] };
  }
  if (show.topic === "records") {
    const checks = [
      settings.validation === "on" && "schema",
      settings.webhooks !== "trusted" && "HMAC",
    ];
    return { gateway: LOGIN, orders: checks.some(Boolean) ? checks.filter(Boolean) : NO_CHECK };
  }
  const rule = {
    role: ["lets in any", "customer"],
    owner: ["lets in the", "owner"],
    deny: ["denies all"],
  }[settings.authorisation];
  if (settings.checked_at === "service") return { gateway: LOGIN, orders: rule };
  const isOldRoute = shown?.request.includes("/v1/");
  return { gateway: isOldRoute ? ["no rule", "for /v1"] : rule, orders: NO_CHECK };
}

/** The condition as the database got it, with the caller's own text marked. */
function statement(scene, x, y, room, { statement: where, request }) {
  const typed = request.split(" q=")[1];
  const [first, ...rest] = where.split(/ (?=AND concert)/);
  for (const [i, line] of [`WHERE ${first}`, rest.join(" ")].entries()) {
    const at = i && typed ? line.indexOf(`'${typed}'`) + 1 : 0;
    const [before, width] = [line.slice(0, at), typed ?? ""].map((part) => widthOf(part, CODE));
    if (at) {
      const marked = {
        x: x + before - 1,
        y: y + 8,
        width: Math.min(width, room - before),
        height: 18,
      };
      rect(scene, marked, { tone: "accent", fill: "tint", radius: 2 });
    }
    text(scene, x, y + 17 * i, line, { ...CODE, room });
  }
}

function rowsOf({ state, show, constants }, shown) {
  const { orders, records } = state.nodes.database.state;
  if (show.topic === "records")
    return records.slice(0, ROWS).map(([name, value]) => {
      const changed = value !== constants.records[name];
      return { cells: [name, "", value], mark: changed && ["tampered", "bad"] };
    });
  return orders.map(({ id, customer, concert }) => {
    const mark = customer === shown?.who ? ["returned", "ok"] : ["leaked", "bad"];
    return { cells: [id, customer, concert], mark: shown?.rows.includes(id) && mark };
  });
}

function draw(scene, view) {
  const span = Math.min(view.width - 4, 560);
  const left = (view.width - span) / 2;
  const isRecords = view.show.topic === "records";
  const exchange = view.show.topic === "orders" ? shownExchange : askedExchange;
  const shown = exchange(view.state, ["Alice", "Mallory"]);
  const [x, room] = [left + 62, span - 62];
  const lines = checksOf(view, shown);
  shopRoute(scene, view, { left, span, lines, stoppedBy: shown?.status >= 400 && shown.by });
  text(scene, left, 112, shown?.who ?? "Request", {
    ...LABEL,
    strong: true,
    tone: { Mallory: "accent", Alice: "info" }[shown?.who] ?? "muted",
  });
  text(scene, x, 112, shown?.request ?? "none yet", shown ? { ...CODE, room } : NOTE);
  const top = view.show.topic === "search" ? 164 : 147;
  if (isRecords) codeRows(scene, { x: left, y: 133, indent: 62 }, shown?.steps ?? []);
  else {
    text(scene, left, 133, "SQL", NOTE);
    if (view.show.topic === "search" && !shown?.request.includes(" q="))
      text(scene, x, 133, "appears here when somebody searches", NOTE);
    else if (shown?.statement) statement(scene, x, 133, room, shown);
    else text(scene, x, 133, shown?.status ? "no query was made" : "", NOTE);
  }
  text(scene, left, top + ROW / 2, isRecords ? "Records" : "Orders", NOTE);
  for (const [i, { cells, mark }] of rowsOf(view, shown).entries()) {
    const y = top + (i + 0.5) * ROW;
    const area = { x: x - 4, y: y - ROW / 2, width: room + 4, height: ROW - 2 };
    rect(scene, area, { tone: mark ? mark[1] : "wire", fill: "tint", radius: 3 });
    for (const [place, cell] of cells.entries())
      text(scene, x + [0, 46, isRecords ? 150 : 110][place], y, cell, LABEL);
    if (mark)
      text(scene, left + span - 6, y, mark[0], {
        ...SMALL,
        anchor: "end",
        strong: true,
        tone: mark[1],
      });
  }
  const strip = { x: left, y: top + ROWS * ROW + 4, width: span, height: 26 };
  const result = shown?.text ? `${shown.status || "Timeout"}: ${shown.text}` : "No response yet";
  verdictStrip(scene, strip, result, VERDICTS[shown?.verdict ?? "waiting"]);
  return strip.y + strip.height + 2;
}

export default definePicture(draw);
