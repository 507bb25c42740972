// @ts-check
// A shard of balances on one of two servers, the member who pays into it, and the plan of its move.
import {
  around,
  arrow,
  between,
  CAPTION,
  centre,
  chooseFont,
  circle,
  commandsSoFar,
  definePicture,
  dragOnto,
  drawIcon,
  drawPerson,
  messagesIn,
  path,
  rect,
  text,
} from "/static/player/drawing.js";
import {
  describe,
  describePayer,
  isComparable,
  measureLost,
  measureRefused,
  readAccounts,
  readMove,
  SERVERS,
} from "./handover-model.js";
import { drawPlan } from "./handover-plan.js";

/** @import { Area, DrawingView, Scene, Tone } from "/static/player/figure/types.js" */

const WIDE = { margin: 20, top: 66, row: 24, share: 0.36, padding: 12 };
const NARROW = { margin: 1, top: 62, row: 21, share: 0.47, padding: 5 };
const TITLE = 28; // the height of a server's name, and of the shard's grip
const FLASH_US = 600_000; // for which a payment marks its row
const COIN_US = 300_000;

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 */
function draw(scene, view) {
  const { margin, top, row, share, padding } = view.narrow ? NARROW : WIDE;
  const { owner, other, isMoving, awaitsHand } = readMove(view);
  const width = view.width * share;
  const height = 2 * TITLE + view.constants.payers.length * row + padding + 4;
  const [source, target] = [owner, other].map((id) => {
    const box = { x: id === "s1" ? margin : view.width - margin - width, y: top, width, height };
    const { x } = centre(box);
    rect(scene, box, {
      tone: id === owner ? "info" : "wire",
      fill: "tint",
      radius: 14,
      layer: "back",
    });
    drawIcon(scene, { x: x - 34, y: top + 14 }, "server", 17);
    text(scene, x + 10, top + 14, SERVERS[id], { strong: true });
    return {
      x: box.x + padding,
      y: top + TITLE,
      width: width - 2 * padding,
      height: height - TITLE - padding,
    };
  });
  drawPayer(scene, view, centre(source).x, top);
  drawCopy(scene, view, target);
  if (isMoving) {
    drawShard(scene, view, source);
    drawTransfers(scene, view, source, target);
    if (awaitsHand) offerSteps(scene, view, source, target);
  } else {
    const zone = {
      key: other,
      label: `Move to ${SERVERS[other]}`,
      area: { x: target.x - padding, y: top, width, height },
      action: "move_shard",
    };
    const { area } = dragOnto(scene, view, "shard", {
      area: source,
      label: "Shard",
      zones: [zone],
    });
    scene.lift(() => drawShard(scene, view, area));
    const [from, to] = [0.4, 0.6].map((part) => between(centre(source), centre(target), part));
    if (!view.narrow) arrow(scene, from, to, { tone: "wire", dashed: true });
  }
  return drawPlan(scene, view, top + height + (view.narrow ? 6 : 14));
}

/**
 * In a move by hand, the reader carries the changes across, and at last the payments.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} source
 * @param {Area} target
 */
function offerSteps(scene, view, source, target) {
  const stale = readAccounts(view).filter(({ balance, copy }) => balance !== copy).length;
  const changes = `${stale} ${stale === 1 ? "change" : "changes"}`;
  const landing = { ...target, y: 0, height: target.y + target.height };
  const steps = [
    { step: "replay", label: changes, verb: "Copy", y: source.y + 13 },
    { step: "cut-over", label: "Payments", verb: "Cut over", y: 51 },
  ];
  for (const { step, label, verb, y } of steps.slice(stale ? 0 : 1)) {
    const zone = {
      key: step,
      label: `${verb} to ${SERVERS[readMove(view).other]}`,
      area: landing,
      action: "step_by_hand",
      args: { step },
    };
    const home = around({ x: centre(source).x, y }, 124, 28);
    const { area } = dragOnto(scene, view, step, { area: home, label, zones: [zone] });
    scene.lift(() => {
      rect(scene, area, { tone: "ink", fill: "solid", radius: 14 });
      const words = scene.isExported ? label : `◂ ${label} ▸`;
      text(scene, centre(area).x, centre(area).y, words, { tone: "inverse" });
    });
  }
}

/**
 * The payments' pipe leads to the shard's owner, and is locked while writes are paused.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {number} x
 * @param {number} y
 */
function drawPayer(scene, view, x, y) {
  const { isPaused } = readMove(view);
  const middle = view.width / 2;
  drawPerson(scene, around({ x: middle, y: 19 }, 280, 36), describePayer(view));
  const [from, to] = [
    { x: middle, y: 49 },
    { x, y: 49 },
  ];
  const tone = isPaused ? "warn" : "ok";
  path(scene, [{ x: middle, y: 36 }, from, to], { tone, thick: true, dashed: isPaused });
  arrow(scene, to, { x, y }, { tone, thick: true });
  if (isPaused) drawIcon(scene, between(from, to, 0.5), "lock", 22, tone);
  for (const { t_us } of view.reduced ? [] : listWrites(view, COIN_US))
    circle(scene, between(from, to, (view.t_us - t_us) / COIN_US), 6, { tone, fill: "solid" });
}

/**
 * @param {DrawingView} view
 * @param {number} span_us
 */
function listWrites(view, span_us) {
  return messagesIn(view, view.t_us - span_us, view.t_us).filter(
    ({ type, dst, fields }) => type === "Request" && dst === readMove(view).owner && fields.value,
  );
}

/**
 * @param {DrawingView} view
 * @param {Area} card
 * @param {number} index
 */
function locateRow({ narrow }, { x, y, width }, index) {
  const { row } = narrow ? NARROW : WIDE;
  return { x: x + 4, y: y + TITLE + 2 + index * row, width: width - 8, height: row - 2 };
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} area
 * @param {{name: string, euros?: number, remark?: string, tone?: Tone}} row
 */
function drawRow(scene, view, area, { name, euros, remark = "", tone }) {
  const { x, y } = centre(area);
  const font = chooseFont(view);
  if (remark) rect(scene, area, { tone, fill: "tint" });
  text(scene, area.x + 4, y, name, { ...font, anchor: "start" });
  text(scene, x - 2, y, remark, { ...font, tone, strong: true });
  if (euros !== undefined)
    text(scene, area.x + area.width - 4, y, `€${euros}`, {
      ...font,
      anchor: "end",
      strong: true,
    });
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} card
 */
function drawShard(scene, view, card) {
  const { isMoving, isPaused, awaitsHand } = readMove(view);
  const tone = isMoving ? (isPaused ? "warn" : "info") : "ink";
  const atRest = scene.isExported ? "Shard" : "◂ Shard ▸";
  const title = isMoving ? (isPaused ? "Writes paused" : "Taking writes") : atRest;
  rect(scene, card, { tone: "inverse", fill: "solid", radius: 10 });
  rect(scene, card, { tone, fill: "none", radius: 10 });
  rect(scene, { ...card, height: TITLE - 2 }, { tone, fill: "solid", radius: 10 });
  if (!awaitsHand) text(scene, centre(card).x, card.y + 13, title, { tone: "inverse" });
  const written = listWrites(view, FLASH_US).map(({ fields }) => fields.key);
  const amount = `€${view.constants.payment}`;
  for (const [index, { name, key, balance, isLost }] of readAccounts(view).entries()) {
    const isWritten = written.includes(key);
    const remark = isWritten ? `+${amount}` : isLost ? `${amount} lost` : "";
    drawRow(scene, view, locateRow(view, card, index), {
      name,
      euros: balance,
      remark,
      tone: isWritten ? "ok" : "bad",
    });
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} card
 */
function drawCopy(scene, view, card) {
  const { x, y } = centre(card);
  const { isMoving, awaitsHand } = readMove(view);
  rect(scene, card, { tone: isMoving ? "plain" : "wire", dashed: true, radius: 10 });
  const hasGhost = readAccounts(view).some((account) => isComparable(view, account));
  if (!isMoving && hasGhost && commandsSoFar(view).at(-1)?.action === "move_shard")
    return drawDeleted(scene, view, card);
  if (!isMoving)
    return text(scene, x, y, scene.isExported ? "Empty" : "Drag the shard here", {
      ...CAPTION,
      ...chooseFont(view),
    });
  text(scene, x, card.y + 14, awaitsHand ? "Copy" : "Copy in progress", { strong: true });
  for (const [index, { name, balance, copy }] of readAccounts(view).entries()) {
    const remark = copy === balance ? "" : "stale";
    if (copy !== undefined)
      drawRow(scene, view, locateRow(view, card, index), {
        name,
        euros: copy,
        remark,
        tone: "bad",
      });
  }
}

/**
 * The old server's last balances stay as a ghost, until they are outdated or the plan changes.
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} card
 */
function drawDeleted(scene, view, card) {
  const style = { ...CAPTION, ...chooseFont(view) };
  text(scene, centre(card).x, card.y + 14, "Old data, deleted", style);
  for (const [index, account] of readAccounts(view).entries()) {
    if (!isComparable(view, account)) continue;
    const { name, deleted, isLost } = account;
    const row = locateRow(view, card, index);
    const { y } = centre(row);
    text(scene, row.x + 4, y, name, { ...style, anchor: "start" });
    text(scene, row.x + row.width - 4, y, `€${deleted}`, {
      ...style,
      anchor: "end",
      tone: isLost ? "bad" : "muted",
      strong: isLost,
    });
  }
}

/**
 * @param {Scene} scene
 * @param {DrawingView} view
 * @param {Area} source
 * @param {Area} target
 */
function drawTransfers(scene, view, source, target) {
  if (view.reduced) return;
  const { accounts } = view.state.nodes.r1.state;
  for (const { fields, t_us } of view.state.flight.filter(({ type }) => type === "Transfer"))
    for (const [key] of fields.items) {
      const [from, to] = [source, target].map((card) => {
        const row = locateRow(view, card, accounts.indexOf(key));
        return { x: row.x + row.width - 20, y: centre(row).y };
      });
      const point = between(from, to, Math.min(1, (view.t_us - t_us) / view.constants.transfer_us));
      scene.lift(() => drawIcon(scene, point, "envelope", 26, "info"));
    }
}

export default definePicture(draw, { lost: measureLost, refused: measureRefused }, describe);
