// @ts-check
// Everything that a lab's picture imports, as "/static/player/drawing.js". These names are stable,
// while the modules behind them may move. docs/extending/figures.md explains how to draw with them.
export { addCaption } from "./figure/captions.js";
export { eventsIn, messagesIn, recentNotes, recentOperations } from "./figure/history.js";
export { drawPowerButton } from "./figure/input/power.js";
export { sliceBetween } from "./figure/input/slice.js";
export {
  dragAlong,
  dragRound,
  dragRoundRing,
  drawDial,
  drawHandle,
  locateOnDial,
  locateOnRing,
} from "./figure/input/sliders.js";
export { drawButton, drawSwitch, offerTap } from "./figure/input/taps.js";
export { dragOnto } from "./figure/input/zones.js";
export { definePicture } from "./figure/picture.js";
export {
  describeScores,
  drawScores,
  drawStart,
  findLimits,
  formatDollars,
  formatSeconds,
  layOutBoard,
  makeNumbers,
  readRound,
} from "./figure/pieces/board.js";
export { commandsSoFar, lastArgs } from "./figure/pieces/commands.js";
export { drawCrown } from "./figure/pieces/crown.js";
export { chooseFont, drawIcon, drawTag } from "./figure/pieces/icons.js";
export { inFlight } from "./figure/pieces/in-flight.js";
export { ladder, secondsAxis, timeAxis } from "./figure/pieces/ladder.js";
export { mesh, ring } from "./figure/pieces/peers.js";
export { drawPerson } from "./figure/pieces/person.js";
export { plot } from "./figure/pieces/plot.js";
export {
  electionMark,
  HEARTBEAT,
  lastIndex,
  leaders,
  roleOf,
  serversOf,
  timeoutLeft,
  VOTE,
  VOTE_REQUEST,
} from "./figure/pieces/raft.js";
export {
  drawGate,
  drawOutcome,
  drawRequest,
  drawRoad,
  drawStop,
  slideTag,
} from "./figure/pieces/road.js";
export { divideArea, dragUnderCells, drawOutcomes, OUTCOME_TONES } from "./figure/pieces/rounds.js";
export { lifelines, progressOf, sequenceArrow } from "./figure/pieces/sequence.js";
export { settingsOf } from "./figure/pieces/settings.js";
export {
  drawDatabase,
  drawProduct,
  formatPrice,
  measureProgress,
  NAMES,
} from "./figure/pieces/shop.js";
export { remaining } from "./figure/pieces/timers.js";
export { drawGhost, drawTries, keepTries } from "./figure/pieces/tries.js";
export { verdictStrip } from "./figure/pieces/verdict-strip.js";
export { grid, overflows, waitingLine } from "./figure/pieces/worker-pool.js";
export { cells, gauge, legend, link, queue, server, traffic, wire } from "./figure/pieces.js";
export {
  around,
  arrow,
  between,
  centre,
  circle,
  clamp,
  classes,
  cross,
  edge,
  LINE,
  paragraph,
  path,
  rect,
  side,
  text,
  widthOf,
} from "./figure/shapes.js";
export { CAPTION, CODE, HEADING, LABEL, NOTE, SMALL } from "./figure/styles.js";
export { fieldAt, metricPoints, outcomesAt } from "./series.js";
