// @ts-check
// Wraps H.264 frames in an MP4 file (ISO/IEC 14496-12 and -15). This is the simplest form of it:
// one video track at a constant frame rate, in one chunk, with the frames in the order of display.
// The index comes before the frames, so that a player can begin before it has read the whole file.

/**
 * @typedef {object} Track
 * @property {number} width
 * @property {number} height
 * @property {number} framesPerSecond
 * @property {Uint8Array} description The encoder's AVCDecoderConfigurationRecord.
 * @property {{data: Uint8Array<ArrayBuffer>, isKey: boolean}[]} frames
 */

const FRAME_TICKS = 512;
const ONE = 0x10000; // in 16.16 fixed point
const IDENTITY = write32(ONE, 0, 0, 0, ONE, 0, 0, 0, 0x40000000);
const UNKNOWN_LANGUAGE = 0x55c4;
const BT_709 = 1; // as the primaries, the transfer function and the matrix
const LIMITED_RANGE = 0;

/** @param {Track} track */
export function writeMp4(track) {
  const type = box("ftyp", letters("isom"), write32(512), letters("isomiso2avc1mp41"));
  const start = type.length + describeMovie(track, 0).length + 8;
  const data = track.frames.map((frame) => frame.data);
  const size = data.reduce((sum, { length }) => sum + length, 8);
  const head = [type, describeMovie(track, start), write32(size), letters("mdat")].flat();
  return new Blob([Uint8Array.from(head), ...data], { type: "video/mp4" });
}

/**
 * Most boxes begin with a word for their version and flags, and some then with two dates.
 * @param {Track} track
 * @param {number} start Where the first frame lies in the file.
 */
function describeMovie(track, start) {
  const { width, height, frames, framesPerSecond } = track;
  const [scale, duration] = [framesPerSecond * FRAME_TICKS, frames.length * FRAME_TICKS];
  const times = write32(0, 0, 0, scale, duration);
  const enabledTrack = write32(3, 0, 0, 1, 0, duration);
  const media = box(
    "mdia",
    box("mdhd", times, write16(UNKNOWN_LANGUAGE, 0)),
    box("hdlr", zeros(8), letters("vide"), zeros(12), letters("Figure\0")),
    box(
      "minf",
      box("vmhd", write32(1), zeros(8)),
      box("dinf", box("dref", write32(0, 1), box("url ", write32(1)))),
      indexFrames(track, start),
    ),
  );
  return box(
    "moov",
    box("mvhd", times, write32(ONE), write16(0x100), zeros(10), IDENTITY, zeros(24), write32(2)),
    box(
      "trak",
      box("tkhd", enabledTrack, zeros(16), IDENTITY, write32(width * ONE, height * ONE)),
      media,
    ),
  );
}

/**
 * @param {Track} track
 * @param {number} start
 */
function indexFrames(track, start) {
  const { frames } = track;
  const keys = frames.flatMap(({ isKey }, index) => (isKey ? [index + 1] : []));
  return box(
    "stbl",
    box("stsd", write32(0, 1), describeCodec(track)),
    box("stts", write32(0, 1, frames.length, FRAME_TICKS)),
    box("stss", write32(0, keys.length, ...keys)),
    box("stsc", write32(0, 1, 1, frames.length, 1)),
    box("stsz", write32(0, 0, frames.length, ...frames.map(({ data }) => data.length))),
    box("stco", write32(0, 1, start)),
  );
}

/** @param {Track} track */
function describeCodec({ width, height, description }) {
  const [dotsPerInch, depth] = [72 * ONE, 24];
  return box(
    "avc1",
    [...zeros(6), ...write16(1), ...zeros(16)],
    write16(width, height),
    write32(dotsPerInch, dotsPerInch, 0),
    [...write16(1), ...zeros(32), ...write16(depth, 0xffff)],
    box("avcC", [...description]),
    box("colr", letters("nclx"), write16(BT_709, BT_709, BT_709), [LIMITED_RANGE]),
  );
}

/**
 * @param {string} type
 * @param {...number[]} parts
 */
function box(type, ...parts) {
  const body = parts.flat();
  return [...write32(body.length + 8), ...letters(type), ...body];
}

/** @param {...number} values */
function write32(...values) {
  return values.flatMap((value) => write16(value >>> 16, value & 0xffff));
}

/** @param {...number} values */
function write16(...values) {
  return values.flatMap((value) => [value >> 8, value & 0xff]);
}

/** @param {string} text */
function letters(text) {
  return [...text].map((letter) => letter.charCodeAt(0));
}

/** @param {number} count */
function zeros(count) {
  return Array(count).fill(0);
}
