// What the pictures of a rate limiter share: its decisions, their timeline, and a bucket of tokens.
import {
  circle,
  cross,
  messagesIn,
  NOTE,
  path,
  SMALL,
  text,
  widthOf,
} from "/static/player/drawing.js";

export const RECENT_US = 5_000_000;
const PITCH = 10; // between two marks of the timeline

/** The requests that reach the gateway in this time: {t_us, src, passed}. */
export function decisions(view, from_us, to_us) {
  const messages = messagesIn(view, from_us, to_us);
  const refused = new Set(messages.filter(isRefusal).map(({ fields }) => fields.trace));
  return messages
    .filter(
      ({ dst, type, arrives_us }) => dst === "gateway" && type === "Request" && arrives_us <= to_us,
    )
    .map(({ src, fields, arrives_us }) => ({
      t_us: arrives_us,
      src,
      passed: !refused.has(fields.trace),
    }))
    .sort((a, b) => a.t_us - b.t_us);
}

export function isRefusal({ src, type, fields }) {
  return src === "gateway" && type === "Reply" && fields.why.startsWith("over the limit");
}

/** A figure's number: how many recent requests passed, or how many did not. */
export function counter(passed) {
  return (view) =>
    decisions(view, view.t_us - RECENT_US, view.t_us).filter((one) => one.passed === passed).length;
}

export function mark(scene, point, passed, style = {}) {
  if (passed) circle(scene, point, 4.5, { tone: "info", fill: "solid", ...style });
  else cross(scene, point, { r: 3, thick: false, ...style });
}

/** Stacks the requests of each `bin_us` on the area's floor. A full stack spills to the right. */
export function timeline(scene, area, requests, xOf, bin_us) {
  const floor = area.y + area.height;
  const heights = new Map();
  path(scene, `M${area.x} ${floor}h${area.width}`, { tone: "wire" });
  for (const { t_us, passed } of requests) {
    let bin = Math.floor(t_us / bin_us);
    while (heights.get(bin) >= Math.floor(area.height / PITCH)) bin += 1;
    heights.set(bin, (heights.get(bin) ?? 0) + 1);
    const point = { x: xOf((bin + 0.5) * bin_us), y: floor + 3 - heights.get(bin) * PITCH };
    if (point.x > area.x + 4 && point.x < area.x + area.width) mark(scene, point, passed);
  }
}

export function timelineLegend(scene, x, y) {
  let at = x;
  for (const words of ["passed", "refused (429)"]) {
    mark(scene, { x: at + 5, y }, words === "passed");
    text(scene, at + 15, y, words, NOTE);
    at += 29 + widthOf(words, SMALL);
  }
}

/** The tokens, with their fraction, in a bucket that will be full again at `full_us`. */
export function tokensAt({ state, t_us }, full_us = 0) {
  const { room, token_us } = state.nodes.gateway.state;
  return Math.max(0, room - Math.max(0, full_us - t_us) / token_us);
}

/** An open bucket with a place for each token, `columns` of them in a row. */
export function bucket(scene, { x, y, width, height }, tokens, capacity, columns) {
  const slope = width / 14;
  const outline = `M${x} ${y}l${slope} ${height}h${width - 2 * slope}l${slope} ${-height}`;
  path(scene, outline, { tone: "plain", fill: "soft", thick: width > 60, layer: "shapes" });
  const pitch = (width - 2 * slope - 4) / columns;
  for (let i = 0; i < capacity; i++) {
    const place = {
      x: x + slope + 2 + ((i % columns) + 0.5) * pitch,
      y: y + height - 2 - (Math.floor(i / columns) + 0.5) * pitch,
    };
    const style = i + 1 <= tokens ? { tone: "token", fill: "solid" } : { tone: "empty" };
    circle(scene, place, pitch * 0.42, style);
  }
}
