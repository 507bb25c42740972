// A waterfall of the requests that one page needs, and the real bytes of the first exchange.
import {
  CAPTION,
  CODE,
  definePicture,
  NOTE,
  rect,
  SMALL,
  text,
  timeAxis,
  widthOf,
} from "/static/player/drawing.js";

const [LEFT, TOP, ROW, ROWS, LINES] = [120, 20, 20, 7, 4];

function draw(scene, view) {
  const { width, t_us, settings } = view;
  const { began_us, exchanges } = view.state.nodes.browser.state;
  const right = width - 56;
  const span_ms = 3 * settings.rtt_ms;
  const xOf = (at_us) => LEFT + (right - LEFT) * Math.min(1, (at_us - began_us) / 1000 / span_ms);
  const floor = TOP + ROWS * ROW;
  timeAxis(scene, { left: LEFT, right, top: TOP, floor }, span_ms);
  text(scene, 0, 8, "Request", NOTE);
  text(scene, width, 8, "Response size", { ...CAPTION, anchor: "end" });
  for (const [i, { line, sent_us, done_us, response }] of exchanges.entries()) {
    const y = TOP + (i + 0.5) * ROW;
    const area = { x: xOf(sent_us), y: y - 6, width: xOf(done_us ?? t_us) - xOf(sent_us) };
    text(scene, 0, y, line, CODE);
    const fill = done_us ? "solid" : "soft";
    rect(scene, { ...area, height: 12 }, { tone: "info", fill, radius: 2 });
    if (done_us) text(scene, width, y, `${response.length / 2} B`, { ...SMALL, anchor: "end" });
  }

  const { line = "", request = "", response = "" } = exchanges[0] ?? {};
  const isBinary = line.endsWith("()");
  const columns = 3 * Math.floor((width - 16) / widthOf("000", CODE));
  const box = (y, title, hex, lines) => {
    const bytes = hex.match(/../g) ?? [];
    const rows = wrapped(bytes.map(isBinary ? (one) => `${one} ` : letter).join(""), columns);
    text(scene, 0, y, rows.length > lines ? `${title}, shortened` : title, NOTE);
    rect(scene, { x: 0, y: y + 9, width, height: 16 * lines + 6 }, { tone: "wire", fill: "tint" });
    for (const [i, row] of rows.slice(0, lines).entries())
      text(scene, 8, y + 20 + 16 * i, row, CODE);
  };
  const format = isBinary ? "Protocol Buffers, in hex" : "JSON";
  const asked = view.narrow ? 2 : 1;
  const remark = isBinary ? " (gRPC's prefix for an empty message)" : "";
  box(floor + 32, `Request body: ${request.length / 2} B${remark}`, request, asked);
  const y = floor + 60 + 16 * asked;
  box(y, `First response (${format})`, response, LINES);
  return y + 16 * LINES + 16;
}

/** Lines of at most `columns` characters, which end after a comma or a space where they can. */
function wrapped(words, columns) {
  const upTo = `.{1,${columns}}`;
  return words.match(new RegExp(`${upTo}$|.{1,${columns - 1}}[, ]|${upTo}`, "g")) ?? [];
}

function letter(hex) {
  return String.fromCharCode(Number.parseInt(hex, 16));
}

function describe({ state }) {
  const { began_us, exchanges } = state.nodes.browser.state;
  const since = (at_us) => `${Math.round((at_us - began_us) / 1000)} ms`;
  const rows = exchanges.map(({ line, sent_us, done_us, response }) =>
    done_us
      ? [line, since(sent_us), since(done_us), `${response.length / 2} bytes`]
      : [line, since(sent_us), "not yet", "none yet"],
  );
  const rounds = new Set(rows.map(([, sent]) => sent)).size;
  const format = exchanges[0]?.line.endsWith("()") ? "Protocol Buffers" : "JSON";
  return {
    summary: `Requests: ${rows.length}. Round trips: ${rounds}. The responses are ${format}.`,
    parts: [{ title: "Requests", columns: ["Request", "Sent", "Answered", "Response"], rows }],
  };
}

export default definePicture(draw, {}, describe);
