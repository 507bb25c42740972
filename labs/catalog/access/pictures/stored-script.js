// A review on its way from Mallory into Alice's page, and what its script sends back to Mallory.
import {
  definePicture,
  drawButton,
  drawOutcome,
  drawRoad,
  inFlight,
  messagesIn,
  settingsOf,
  slideTag,
} from "/static/player/drawing.js";
import { askedExchange, followExchange, positionOf, VERDICTS } from "./exchange.js";
import { CALLERS } from "./shop-route.js";

const [STORED, SERVICE, POLICY, PAGE] = [1, 2, 3, 4];
const POSTING = { Mallory: 0, gateway: 0.33, orders: 0.67, database: STORED };
const READING = { database: STORED, orders: SERVICE, gateway: 2.5, Alice: POLICY };
const ENCODINGS = {
  raw: ["no change"],
  blocklist: ["strips", "<script>"],
  escaped: ["escapes", "the text"],
};
const WITH_OTHER_POLICY = { none: "csp", csp: "none", httponly: "both", both: "httponly" };
const RECENT_US = 10_000_000;

const describeText = (words, html) => [
  [{ text: words }],
  [{ text: html || "(nothing is left)", mono: true, tone: "accent" }],
];

/** The review that Mallory posted last, until the first response with it has reached Alice. */
function traceReview(view, post) {
  const review = post.request.split(" text=")[1];
  const { hop } = followExchange(view, post);
  if (hop && hop.type !== "Response")
    return { at: positionOf(hop, POSTING), cargo: describeText("Mallory's review", review) };
  if (view.t_us - post.at_us > RECENT_US) return null;
  const messages = messagesIn(view, post.at_us, view.t_us);
  const saved = messages.find(({ type, fields }) => type === "Review" && fields.text === review);
  const read = messages.find(
    ({ src, t_us, fields }) => src === "database" && fields.body && t_us >= saved?.arrives_us,
  );
  if (!read) return { at: STORED, cargo: describeText("Stored until Alice asks for it", review) };
  const reply = inFlight(view).find(({ fields }) => fields.id === read.fields.id);
  const words = reply?.src === "database" ? "Mallory's review" : "The HTML for Alice's page";
  return reply && { at: positionOf(reply, READING), cargo: describeText(words, reply.fields.body) };
}

function describeArrival({ author, html, text, has_script, loot }) {
  if (has_script && !loot.length)
    return { at: POLICY, blocked: "ok", cargo: describeText("The script may not run", html) };
  if (has_script) return { at: PAGE, cargo: describeText("The browser runs this script", html) };
  const cargo = describeText(`The browser shows ${author}'s text`, text);
  return { at: PAGE, cargo };
}

/** Alice's two secrets, of which those in the `loot` travel to Mallory. */
function drawSecrets(scene, view, road, loot, isHidden) {
  const hop = inFlight(view).find(({ type }) => type === "Loot");
  const isNew = view.state.nodes.Mallory.state.loot.length < loot.length;
  const secrets = { "Alice's address": "file", "her cookie": isHidden ? "lock" : "cookie" };
  for (const [i, [text, icon]] of Object.entries(secrets).entries()) {
    const isStolen = loot.includes(text);
    const part = isStolen && hop && isNew ? hop.part : Number(isStolen);
    const tag = { icon, text, tone: isStolen ? "bad" : "info" };
    slideTag(scene, view, road.bottom + (i + 0.5) * road.row, part, tag);
  }
}

/** Mallory's review on its way, or else the page in which Alice has got it. */
function readReview(view) {
  const { shown } = view.state.nodes.Alice.state;
  const post = askedExchange(view, ["Mallory"]);
  const moving = post?.request.includes(" text=") && traceReview(view, post);
  return { moving, page: !moving && shown?.author === "Mallory" && shown };
}

/** A button for each review that Mallory can post. */
function offerReviews(scene, view, top) {
  const reviews = Object.entries(view.constants.reviews);
  const columns = view.width < 600 ? 2 : reviews.length;
  const width = view.width / columns;
  for (const [i, [payload, html]] of reviews.entries()) {
    const [x, y] = [(i % columns) * width + 2, top + Math.floor(i / columns) * 42];
    drawButton(scene, view, `review ${payload}`, {
      area: { x, y, width: width - 4, height: 38 },
      label: html
        .replace("src=x ", "")
        .replace(/(=?)steal\(\).*/, "$1")
        .replace("=", ">"),
      action: "post_review",
      args: { payload },
    });
  }
  return top + (reviews.length / columns) * 42;
}

function drawReview(scene, view) {
  const { nodes } = view.state;
  const { encoding, page_headers } = settingsOf(nodes.gateway);
  const hasPolicy = ["csp", "both"].includes(page_headers);
  const isHidden = ["httponly", "both"].includes(page_headers);
  const { moving, page } = readReview(view);
  const stops = [
    CALLERS.Mallory,
    { title: view.narrow ? "DB" : "Database", icon: "database" },
    {
      title: "Service",
      lines: ENCODINGS[encoding],
      isOff: encoding === "raw",
      control: "encoding",
    },
    {
      title: "CSP",
      lines: hasPolicy ? ["no inline", "scripts"] : ["none"],
      isOff: !hasPolicy,
      control: "page_headers",
      next: WITH_OTHER_POLICY[page_headers],
    },
    {
      title: "Alice",
      icon: "page",
      tone: page?.loot?.length ? "bad" : "info",
      lines: isHidden ? ["HttpOnly", "cookie"] : [],
    },
  ];
  const idle = { at: 0, cargo: [[{ text: "Mallory's next review" }]] };
  const road = drawRoad(scene, view, stops, {
    tone: "accent",
    ...(moving || (page ? describeArrival(page) : idle)),
  });
  const y = road.bottom + 2 * road.row;
  drawSecrets(scene, view, road, page ? page.loot : [], isHidden);
  if (!page) {
    return drawOutcome(
      scene,
      view,
      y,
      moving ? "The review is under way" : "Alice reads Bob's review",
      VERDICTS.idle,
    );
  }
  return page.loot.length
    ? drawOutcome(scene, view, y, "Mallory's script runs", VERDICTS.breached)
    : drawOutcome(scene, view, y, "No script runs", VERDICTS.foiled);
}

function draw(scene, view) {
  return offerReviews(scene, view, drawReview(scene, view) + 6);
}

function describe({ state }) {
  const loot = state.nodes.Alice.state.shown?.loot ?? [];
  return {
    summary: `The page that Alice saw last sent Mallory ${loot.join(" and ") || "nothing"}.`,
  };
}

export default definePicture(
  draw,
  { taken: (view) => readReview(view).page.loot?.length },
  describe,
);
