// @ts-check
// Chooses and names the moments of a figure among the marks of its run. See `Figure.moments`.
import { labelOf, withLabels, withNames } from "../text/labels.js";
import { fill } from "../text/values.js";
import { isOptionOf } from "./controls.js";

/** @import { Fields } from "./types.js" */
/**
 * @typedef {object} NamedMoment
 * @property {number} t_us
 * @property {string} kind
 * @property {string} name Tells repeats apart. It is empty for a mark that the figure leaves out.
 * @property {string} label The name if an author wrote it, or else empty.
 * @property {string} text
 * @property {string} [slider]
 * @property {boolean} isCommand
 * @property {boolean} [isInConsole] The console's log announces it already.
 */

const BURST_US = 2_000_000; // of watching: repeats that are closer than this are one moment
const LABEL_LETTERS = 22; // a longer label does without the name of its control
const REPEATS_MAX = 3; // between two commands, after which an event is routine

/**
 * @param {Fields[]} marks In the order of time.
 * @param {{figure: Fields, lab: Fields, pace: number}} context
 * @returns {NamedMoment[]}
 */
export function listMoments(marks, { figure, lab, pace }) {
  /** @type {NamedMoment[]} */
  const moments = [];
  const repeats = new Map(); // name -> {count, t_us}
  for (const mark of marks) {
    const moment = nameMoment(mark, figure, lab);
    if (!moment.name) continue;
    const burst_us = mark.t_us - BURST_US * pace;
    const last = moments.at(-1);
    if (mark.action) {
      repeats.clear();
      if (moment.slider && last?.slider === moment.slider && last.t_us > burst_us) moments.pop();
      moments.push(moment);
      continue;
    }
    const { count, t_us } = repeats.get(moment.name) ?? { count: 0, t_us: -Infinity };
    // one read can violate several guarantees
    const isEcho = mark.checker && last?.kind === mark.kind && last?.t_us === mark.t_us;
    const isNews = t_us <= burst_us && count < REPEATS_MAX && !isEcho;
    repeats.set(moment.name, { count: count + Number(isNews), t_us: mark.t_us });
    if (!isNews) continue;
    // a label that names its node gives each peer a moment of its own
    if (!moment.name.includes(mark.fields?.node)) moment.text += mentionPeers(mark, marks, lab);
    moments.push(moment);
  }
  return moments;
}

/**
 * Names the other nodes that did the same at the same instant, as in a split vote.
 * @param {Fields} mark
 * @param {Fields[]} marks
 * @param {Fields} lab
 */
function mentionPeers({ t_us, text, fields }, marks, lab) {
  if (!text?.startsWith(`${fields?.node} `)) return "";
  const predicate = text.slice(fields.node.length);
  const twins = marks.filter(
    (other) => other.t_us === t_us && other.text === `${other.fields?.node}${predicate}`,
  );
  const peers = new Set(twins.map((twin) => twin.fields.node));
  peers.delete(fields.node);
  return peers.size ? withNames(lab, ` The same goes for ${[...peers].join(", ")}.`) : "";
}

/**
 * @param {Fields} mark
 * @param {Fields} figure
 * @param {Fields} lab
 * @returns {NamedMoment}
 */
function nameMoment(mark, figure, lab) {
  const template = figure.moments?.[mark.action ?? mark.name ?? mark.checker];
  /** @param {Fields} option */
  const fits = (option) => isOptionOf(option, mark);
  const control = figure.controls.find((/** @type {Fields} */ { options }) => options.some(fits));
  const option = nameOption(control, control?.options.find(fits));
  const usual = { ...nameMark(mark, lab), ...option };
  let name = isRelevant(mark, figure, lab) ? (usual.label ?? usual.text) : "";
  if (template !== undefined) name = fill(template, mark.args ?? mark.fields ?? {});
  const isWritten = template || option.label || hasOwnLabel(mark);
  return {
    t_us: mark.t_us,
    kind: mark.kind,
    name: withNames(lab, name),
    label: isWritten ? withNames(lab, name) : "",
    text: addOutcome(usual.text || name, template, mark).replace(/[^.?!]$/, "$&."),
    slider: control?.kind === "slider" ? control.name : undefined,
    isCommand: Boolean(mark.action),
    isInConsole: mark.action === "console" && !mark.text?.startsWith("Nothing done"),
  };
}

/**
 * "The round is over" says less than its label, "3 lost", so a listener gets both.
 * @param {string} text
 * @param {string | undefined} template
 * @param {Fields} mark
 */
function addOutcome(text, template, { kind, fields = {} }) {
  if (kind !== "note" || !template?.includes("{") || /\d/.test(text)) return text;
  const label = fill(template, fields);
  return /(?<![\w-])\d/.test(label) ? `${text.replace(/\.$/, "")}: ${label}` : text;
}

/**
 * The label of a command is assembled from its action and its nodes, as in "set stock n1".
 * @param {Fields} mark
 */
function hasOwnLabel({ action, label }) {
  return !action && Boolean(label) && label !== "fault";
}

/**
 * A run also reports the goals and the checks that other figures of its lab are about.
 * @param {Fields} mark
 * @param {Fields} figure
 * @param {Fields} lab
 */
function isRelevant(mark, figure, lab) {
  if (mark.kind === "goal") return mark.challenge === figure.challenge?.name;
  if (mark.kind === "note") return !Object.keys(figure.moments ?? {}).length;
  const checker = lab.checkers.find((/** @type {Fields} */ { name }) => name === mark.checker);
  return checker?.safety !== false && mark.action !== "keep_alive";
}

/**
 * @param {Fields} mark
 * @param {Fields} lab
 */
function nameMark({ action, name, label, text }, lab) {
  if (action) return { label, text: withNames(lab, withLabels(lab, text ?? "")) };
  return { label: label === "fault" ? labelOf(lab, name) : label, text };
}

/**
 * The reader knows a command by its control, whereas the engine's sentence has the ids of nodes.
 * @param {Fields | undefined} control
 * @param {Fields} option
 * @returns {{label?: string, text?: string}}
 */
function nameOption(control, option) {
  if (control?.kind === "buttons") return { label: option.label };
  if (!control || !["slider", "choice", "toggle"].includes(control.kind)) return {};
  const text = `${control.label}: ${option.label}`;
  const isLong = text.length > LABEL_LETTERS && option.label.length > "Off".length;
  return { label: isLong ? option.label : text, text };
}
