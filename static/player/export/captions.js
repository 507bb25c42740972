// @ts-check
// The words that stand in for a figure's controls, once the picture has left the page.
import { positionOf } from "../figure/controls.js";
import { listMoments } from "../figure/moments.js";
import { valueLabel } from "../text/labels.js";

/** @import { Fields } from "../figure/types.js" */

const SETTINGS = ["slider", "choice", "toggle"];
const NEW_RUN = "A new run, with another setting.";
const MOVE_US = 2_500_000; // of watching: how long a film names a move

/**
 * Where each control below the picture stands, and what else differs from the figure's set-up.
 * @param {Fields} figure
 * @param {Fields} scenario
 * @param {any} moment
 * @returns {{label: string, value: string}[]}
 */
export function listSettings(figure, scenario, moment) {
  const { lab } = moment;
  /** @type {any[]} */
  const controls = figure.controls.filter((/** @type {Fields} */ { kind }) =>
    SETTINGS.includes(kind),
  );
  const controlled = controls
    .flatMap(({ options }) => options)
    .flatMap(({ args, parameters }) => [...Object.values(args), ...Object.keys(parameters)]);
  const usual = { ...scenario.parameters, ...figure.parameters };
  const settings = { ...moment.settings, ...findSwitched(moment) };
  /** @type {Fields[]} */
  const parameters = lab.parameters;
  const changed = parameters.filter(
    ({ name, type, default: standard }) =>
      type !== "document" &&
      !controlled.includes(name) &&
      settings[name] !== (usual[name] ?? standard),
  );
  return [
    ...controls.flatMap((control) => {
      const option = control.options[positionOf(control, moment)];
      return option && !control.drawn ? [{ label: control.label, value: option.label }] : [];
    }),
    ...changed.map(({ name, label, type }) => ({
      label,
      value:
        type === "bool" ? (settings[name] ? "On" : "Off") : valueLabel(lab, name, settings[name]),
    })),
  ];
}

/**
 * The features that commands have turned on or off so far.
 * @param {{lab: Fields, marks: () => Fields[], t_us: number}} moment
 */
function findSwitched({ lab, marks, t_us }) {
  const commands = marks().filter((mark) => mark.args?.state && mark.t_us <= t_us);
  return Object.fromEntries(
    lab.switches.flatMap((/** @type {Fields} */ { name }) => {
      const last = commands.findLast(({ args }) => Object.values(args).includes(name));
      return last ? [[name, last.args.state !== "off"]] : [];
    }),
  );
}

/**
 * The command that has just taken effect, because a film shows no pointer and no buttons.
 * @param {Fields} figure
 * @param {Fields} moment
 */
export function describeMove(figure, { lab, marks, t_us, speed, isRestart }) {
  /** @type {Fields[]} */
  const commands = marks().filter((/** @type {Fields} */ mark) => mark.action);
  const recent = commands.filter((mark) => mark.t_us <= t_us && t_us < mark.t_us + MOVE_US * speed);
  const move = listMoments(recent, { figure, lab, pace: speed }).at(-1);
  return move?.text ?? (isRestart && t_us < MOVE_US * speed ? NEW_RUN : "");
}
