// A long page with the images that are sent for it, and the part of the bill that those bytes cause.
import {
  around,
  CAPTION,
  centre,
  circle,
  definePicture,
  gauge,
  grid,
  HEADING,
  LABEL,
  path,
  rect,
  SMALL,
  server,
  side,
  text,
  traffic,
  wire,
} from "/static/player/drawing.js";

const IMAGES = 8;
const BILL_MAX = 8000;

function draw(scene, view) {
  const { width, narrow } = view;
  const { images, text_kb } = page(view);
  const sheet = { x: narrow ? 6 : width * 0.08, y: 26, width: 140, height: 266 };
  rect(scene, sheet, { tone: "wire", radius: 3 });
  text(scene, centre(sheet).x, sheet.y + 14, `Text: ${text_kb} kB`, SMALL);
  const cells = grid({ x: sheet.x + 4, y: 52, width: 132, height: 236 }, IMAGES, 2, 8);
  for (const [i, cell] of cells.entries()) image(scene, cell, i < images);
  const screen = { x: sheet.x - 4, y: 22, width: 148, height: 89 };
  rect(scene, screen, { tone: "accent", fill: "none", thick: true });
  text(scene, centre(sheet).x, 9, "On the screen", { strong: true, tone: "accent" });

  const servers = around({ x: width - 46, y: 66 }, 88, 50);
  const way = wire(scene, side(servers, "left"), side(screen, "right"));
  const r = Math.sqrt(weight(view)) / 1.8;
  for (const place of view.constants.continents)
    traffic(
      scene,
      view,
      way,
      `people-${place}`,
      "balancer-na",
      (_, { kind }) => kind === "page" && { tone: "highlight", r, leg: 0 },
    );
  text(
    scene,
    way(0.5).x,
    way(0.5).y + 28,
    narrow ? "pages" : "pages, sized by their bytes",
    CAPTION,
  );
  server(scene, view, servers, {
    title: "Servers",
    icon: "server",
    lines: [`${pagesPerSecond(view)} pages/s`],
  });

  const x = sheet.x + sheet.width + (narrow ? 20 : 60);
  text(scene, x, 140, "The monthly bill", HEADING);
  for (const [i, [name, dollars]] of [
    ["Data transfer", transferDollars(view)],
    ["Servers", rentDollars(view)],
  ].entries()) {
    const y = 168 + 52 * i;
    text(scene, x, y, `${name}: $${dollars.toLocaleString("en")}`, LABEL);
    gauge(scene, { x, y: y + 11, width: width - x - 2, height: 18 }, dollars / BILL_MAX, {
      tone: i ? "info" : "highlight",
    });
  }
  return 296;
}

function image(scene, cell, isSent) {
  const { x, y } = centre(cell);
  rect(scene, cell, { tone: isSent ? "highlight" : "empty", dashed: !isSent, radius: 3 });
  if (!isSent) return text(scene, x, y, "not sent", CAPTION);
  const look = { tone: "highlight", fill: "solid", layer: "shapes" };
  path(scene, `M${x - 22} ${y + 18}l14 -22l10 13l7 -8l13 17z`, look);
  return circle(scene, { x: x + 14, y: y - 12 }, 5, look);
}

function page({ state, constants }) {
  const off = state.nodes["dns-na"].state.rules_off;
  return {
    images: off.includes("lazy_loading") ? IMAGES : IMAGES / constants.images_per_visible,
    text_kb: off.includes("compression") ? constants.text_kb : constants.compressed_kb,
  };
}

function weight(moment) {
  const { images, text_kb } = page(moment);
  return text_kb + (moment.settings.images_kb * images) / IMAGES;
}

function pagesPerSecond({ constants, settings, show }) {
  return show.pages_per_s ?? constants.continents.length * settings.rate_per_s;
}

/** At the mean rate, because chance moves the bill of a few seconds as much as compression does. */
function transferDollars(view, page_kb = weight(view)) {
  return Math.round(page_kb * pagesPerSecond(view) * view.constants.kb_per_s_dollars);
}

/** From the prices, because a node's own `cost` starts at 0 and includes the bytes that it sent. */
function rentDollars({ state, constants }) {
  const rentOf = ({ id, state: { cost, role } }) => {
    if (cost === undefined || role.startsWith("no ") || /^(dns|cdn)/.test(id)) return 0;
    return id.startsWith("balancer") ? constants.balancer_dollars : constants.server_dollars;
  };
  return Object.values(state.nodes).reduce((sum, node) => sum + rentOf(node), 0);
}

export function estimateBill(view, page_kb) {
  return transferDollars(view, page_kb) + rentDollars(view);
}

export default definePicture(draw, { weight, bill: (view) => estimateBill(view, weight(view)) });
