// What each browser of a race has received, and how late its images are.

export const PRODUCTS = ["shirt", "book", "umbrella"];
export const PACKETS = [1, 2, 3, 4, 5, 6, 7, 8, 9];
export const imageOf = (packet) => (packet - 1) % PRODUCTS.length;
export const numberPacket = ({ stream, offset }) => offset * PRODUCTS.length + stream + 1;

const BY_IMAGE = PRODUCTS.map((_, image) => PACKETS.filter((packet) => imageOf(packet) === image));
// Each queue lists the packets that its transport delivers in order.
const VERSIONS = [
  { version: 1, title: "HTTP/1.1", way: "image by image", queues: [BY_IMAGE.flat()] },
  { version: 2, title: "HTTP/2", way: "one TCP queue", queues: [PACKETS] },
  { version: 3, title: "HTTP/3", way: "a queue per image", queues: BY_IMAGE },
];

const toMs = (span_us) => Math.round(span_us / 1000);
export const count = (number, thing) => `${number} ${thing}${number === 1 ? "" : "s"}`;

export function readLanes({ state, t_us }) {
  return VERSIONS.map((lane) => {
    const browser = state.nodes[`browser${lane.version}`].state;
    const server = state.nodes[`server${lane.version}`].state;
    const { began_us, usual_us, downloads, lost, load, waited, last_try } = browser;
    const since = (at_us) => toMs((at_us ?? t_us) - began_us);
    const findDelay = (ms, image) => Math.max(0, ms - toMs(usual_us[image] ?? Infinity));
    const images = PRODUCTS.map((product, image) => {
      const { marks = "---", asked_us = null, done_us = null } = downloads[image] ?? {};
      const end_ms = since(done_us);
      const asked_ms = asked_us === null ? null : since(asked_us);
      const late_ms = findDelay(end_ms, image);
      return { product, marks, asked_ms, end_ms, late_ms, isDone: done_us !== null };
    });
    const last_ms = last_try?.times_us.map(toMs);
    return {
      ...lane,
      lost,
      load,
      waited,
      images,
      hasLost: server.load === load && server.has_lost,
      hasTimedOut: server.load === load && server.has_timed_out,
      handshakes: browser.handshakes.map(({ protocol, done_us }) => [protocol, since(done_us)]),
      isDone: images.every(({ isDone }) => isDone),
      end_ms: Math.max(...images.map(({ end_ms }) => end_ms)),
      late: images.filter(({ late_ms }) => late_ms).length,
      last: last_try && {
        lost: last_try.lost,
        end_ms: Math.max(...last_ms),
        late: last_ms.filter(findDelay).length,
      },
    };
  });
}

/** "-" if the packet is missing, "h" if it is held behind a gap, and "d" once it is delivered. */
export const markOf = ({ images }, packet) =>
  images[imageOf(packet)].marks[Math.floor((packet - 1) / PRODUCTS.length)];

/** What the loss does to a lane, as words and a tone. */
export function explain({ hasLost, hasTimedOut, waited, isDone }) {
  if (!hasLost) return ["", "muted"];
  if (hasTimedOut) return ["resent after a 1 s timeout", "bad"];
  if (!waited.length) return ["no packet behind the gap", "muted"];
  return [`${count(waited.length, "packet")} ${isDone ? "had to wait" : "waiting"}`, "warn"];
}

export function describeLastTry({ last }) {
  if (!last) return "";
  if (!last.lost) return `Last try, no loss: ${last.end_ms} ms`;
  return `Last try, packet ${last.lost}: ${last.end_ms} ms, ${count(last.late, "image")} late`;
}
