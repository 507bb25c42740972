// Pages of several origins in Alice's browser, and what the browser does with one page's request.
// `show.pages` lists the pages, and `show.forms` puts the story in terms of a forged form.
import {
  definePicture,
  HEADING,
  LABEL,
  link,
  rect,
  SMALL,
  server,
  settingsOf,
  side,
  text,
  verdictStrip,
} from "/static/player/drawing.js";
import { askedExchange, byCaller, shownExchange, VERDICTS } from "./exchange.js";
import { codeRows } from "./shop-route.js";

const PAGES = { shop: "Shop", blog: "Blog", fans: "Fan page" };
const POLICIES = {
  none: ["sends no", "Allow-Origin"],
  wildcard: ["answers * to", "any origin"],
  reflect: ["echoes back", "any origin"],
  allowlist: ["allows only", "shop.example"],
};
const [TAB, ROW] = [26, 20];
const FIRST_READ = { page: "shop", request: "GET /orders/1041", verdict: "waiting" };
const UNSENT_FORM = { page: "fans", request: "POST /delivery to=Mallory", verdict: "waiting" };

const hostOf = (origin) => origin.replace("https://", "");

function stepsOf(shown, { show, state, constants }) {
  const request = [show.forms ? "Hidden form" : "Request", shown.request];
  if (shown === UNSENT_FORM) {
    const isLax = settingsOf(state.nodes.gateway).csrf === "lax";
    return [request, ["Cookie", isLax ? "added only on the same site" : "added to every request"]];
  }
  if (shown.verdict === "waiting") return [request];
  const origin = ["Origin", constants.pages[shown.page]];
  if (shown.preflight === "failed")
    return [
      ["Preflight", "OPTIONS /delivery"],
      origin,
      ["Allow-Origin", shown.allowed || "(no header)"],
      ["Request", "never sent"],
    ];
  const cookie = ["Cookie", shown.cookie ? "added by the browser" : "left out: another site"];
  const response = ["Response", `${shown.status}: ${shown.text}`];
  if (show.forms) return [request, cookie, response];
  const asked = shown.preflight ? ["Preflight", "OPTIONS passed"] : cookie;
  return [asked, request, origin, ["Allow-Origin", shown.allowed || "(no header)"], response];
}

function resultOf(shown, { show, state, constants }) {
  if (show.forms) {
    const to = new Map(state.nodes.database.state.records).get(constants.delivery);
    return `Alice's tickets go to ${to}`;
  }
  if (shown.verdict === "waiting") return "No response yet";
  if (shown.preflight === "failed") return "The browser stops at the preflight";
  if (!shown.readable) return "The browser hides the response";
  return `The ${shown.page === "shop" ? "shop's page" : PAGES[shown.page].toLowerCase()} reads the response`;
}

function draw(scene, view) {
  const { state, show, narrow, constants } = view;
  const span = Math.min(view.width - 4, 540);
  const left = (view.width - span) / 2;
  const shown = show.forms
    ? (askedExchange(state, ["Alice"]) ?? UNSENT_FORM)
    : (shownExchange(state, ["Alice"]) ?? FIRST_READ);
  const browser = {
    x: left,
    y: 2,
    width: narrow ? 206 : 250,
    height: 32 + show.pages.length * TAB,
  };
  const width = narrow ? 116 : 150;
  const policy = show.forms ? [] : POLICIES[settingsOf(state.nodes.gateway).cors];
  const height = 48 + 16 * policy.length;
  const api = { x: left + span - width, y: 2 + (browser.height - height) / 2, width, height };
  link(scene, view, ["Alice", side(browser, "right")], ["gateway", side(api, "left")], {
    look: byCaller(view),
  });
  rect(scene, browser, { radius: 8 });
  text(scene, left + 10, 17, "Alice's browser", HEADING);
  for (const [i, page] of show.pages.entries()) {
    const tab = { x: left + 6, y: 30 + i * TAB, width: browser.width - 12, height: TAB - 4 };
    const [active, y] = [page === shown.page, tab.y + tab.height / 2];
    const tone = page === "shop" ? "info" : "accent";
    rect(scene, tab, active ? { tone, thick: true } : { tone: "wire", fill: "tint" });
    text(scene, tab.x + 6, y, PAGES[page], { ...LABEL, strong: true, tone });
    text(scene, tab.x + tab.width - 6, y, hostOf(constants.pages[page]), {
      ...SMALL,
      anchor: "end",
    });
  }
  server(scene, view, api, {
    node: state.nodes.gateway,
    title: "Shop's API",
    tone: "plain",
    lines: [hostOf(constants.api), ...policy.map((words) => ({ text: words, strong: true }))],
  });
  const top = browser.height + 20;
  codeRows(scene, { x: left, y: top, indent: 90 }, stepsOf(shown, view));
  const strip = { x: left, y: top + (show.forms ? 3 : 5) * ROW - 5, width: span, height: 26 };
  verdictStrip(scene, strip, resultOf(shown, view), VERDICTS[shown.verdict]);
  return strip.y + strip.height + 2;
}

export default definePicture(draw);
