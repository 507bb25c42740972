// A review on its way from the database into Alice's page, and what her browser does with it.
import {
  definePicture,
  LABEL,
  rect,
  SMALL,
  settingsOf,
  text,
  verdictStrip,
} from "/static/player/drawing.js";
import { VERDICTS } from "./exchange.js";
import { codeRows, shopRoute } from "./shop-route.js";

const ENCODINGS = {
  raw: ["shows it", "as it is"],
  blocklist: ["strips", "<script>"],
  escaped: ["escapes", "the text"],
};

function browser(scene, area, page) {
  const ran = page?.loot.length > 0;
  const [x, right] = [area.x + 8, area.x + area.width - 8];
  rect(scene, area, { tone: ran ? "bad" : "info", radius: 8 });
  text(scene, x, area.y + 14, "Alice's browser shows", { ...LABEL, strong: true });
  const seen = page ? `${page.author} wrote: ${page.text || "(no text)"}` : "Loading the page";
  text(scene, x, area.y + 35, seen, { anchor: "start" });
  if (!page) return;
  const [fate, tone] = ran
    ? ["✗ runs steal()", "bad"]
    : [
        page.has_script ? "✓ CSP blocks steal()" : "no script found",
        page.has_script ? "ok" : "muted",
      ];
  text(scene, right, area.y + 14, fate, { ...SMALL, anchor: "end", strong: true, tone });
}

function outcomeOf(page) {
  if (!page) return ["No response yet", VERDICTS.waiting];
  if (page.author !== "Mallory")
    return ["Alice reads the latest review", { words: "no attack yet", tone: "muted" }];
  return page.loot.length
    ? [`Stolen: ${page.loot.join(" and ")}`, VERDICTS.breached]
    : ["Mallory gets nothing", VERDICTS.foiled];
}

function draw(scene, view) {
  const { state } = view;
  const span = Math.min(view.width - 4, 560);
  const left = (view.width - span) / 2;
  const { encoding, page_headers } = settingsOf(state.nodes.gateway);
  const { author, text: stored } = state.nodes.database.state.review;
  const lines = { orders: ENCODINGS[encoding], database: ["review by", author] };
  shopRoute(scene, view, { left, span, lines });
  const page = state.nodes.Alice.state.shown;
  const hidden = ["httponly", "both"].includes(page_headers);
  codeRows(scene, { x: left, y: 111, indent: 84 }, [
    ["In the DB", stored],
    ["In the HTML", page ? page.html || "(nothing is left)" : ""],
    ["CSP header", page ? page.policy || "(none, so any script may run)" : ""],
    [
      "Cookie",
      hidden ? "HttpOnly, so scripts cannot read it" : "(no HttpOnly, so scripts can read it)",
    ],
  ]);
  browser(scene, { x: left, y: 182, width: span, height: 50 }, page);
  verdictStrip(scene, { x: left, y: 238, width: span, height: 26 }, ...outcomeOf(page));
  return 266;
}

export default definePicture(draw);
