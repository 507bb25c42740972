// What a run measured, by box and by wire. A box has a node for each of its machines. Pure.
import { together } from "../player/cluster/asks.js";
import { groupBy, mean, sum } from "../player/state/lists.js";
import { say } from "../player/text/values.js";
import { countCustomers } from "./customers.js";
import { find, nameOf } from "./edits.js";
import { partOf } from "./parts.js";

export const HOT_PERCENT = 85;
const COMBINE = { sum, mean, max: (values) => Math.max(...values) };
const NO_MACHINE = ["spare", "autoscaler"];
const REPLICAS = ["database", "replica"];
// A run says this of any shard without a leader, also if no replica is left to be elected.
const ELECTION = "Customers are turned away until a majority elects a leader.";
const NUMBER = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

export function figure(value) {
  return (value < 100_000 ? NUMBER : SHORT).format(value);
}

export function boxIdOf(node) {
  return node.split(".")[0];
}

/**
 * {boxes: id -> reading, flows: "source target" -> {per_s, errors_per_s}, cost, dearest: id,
 * people: the state of one of their nodes, customers, harm: sentences}. `ended` counts the requests
 * of the last moments.
 */
export function readingsOf(palette, nodes, flows, ended = { ok: 0, failed: 0 }) {
  const present = Object.values(nodes).filter(({ state }) => state.box);
  const groups = [...groupBy(present, ({ state }) => state.box)];
  const boxes = new Map(groups.map(([id, own]) => [id, readingOf(palette, own)]));
  const paid = [...boxes].filter(([, { cost }]) => cost).sort(([, a], [, b]) => b.cost - a.cost);
  const crowds = present.map(({ state }) => state).filter(({ role }) => role === "people");
  const rates = together(flows, (...ends) => ends.map(boxIdOf));
  const { harm = "", harm_at = "" } = crowds.find((crowd) => crowd.harm) ?? {};
  for (const [id, reading] of boxes) reading.harms = harm_at.split(" ").includes(id);
  const hasReplica = present.some(
    ({ status, state }) => status === "up" && REPLICAS.includes(state.role),
  );
  return {
    boxes,
    customers: countCustomers(ended, crowds),
    harm: hasReplica ? harm : harm.replace(ELECTION, "").trim(),
    flows: new Map(rates.map((rate) => [`${rate.src} ${rate.dst}`, rate])),
    cost: sum(paid.map(([, { cost }]) => cost)),
    dearest: paid[0]?.[0],
    people: crowds.find(({ rehearsal }) => rehearsal) ?? crowds[0],
  };
}

/** id -> {dollars, dearest: its tag}. Those of the run, else of the verdict, else the rent. */
export function costsOf({ readings, verdict, prices = {}, page }) {
  if (page?.calm) return listPrices(verdict, prices);
  let dollars = Object.entries(prices).map(([id, { rent }]) => [id, rent]);
  if (verdict) dollars = verdict.boxes.map(({ id, cost_dollars }) => [id, cost_dollars]);
  if (readings) dollars = [...readings.boxes].map(([id, { cost }]) => [id, cost]);
  const first = readings ? readings.dearest : verdict?.boxes[0].id;
  const tag = (id) => (id === first ? `costs most${readings ? " now" : ""}` : "");
  return new Map(dollars.map(([id, one]) => [id, { dollars: one, dearest: tag(id) }]));
}

/** A calm board shows what the budget applies to, and so never the rate of a run. */
function listPrices(verdict, prices) {
  const costs = [...costsOf({ verdict, prices })];
  return new Map(costs.map(([id, { dollars }]) => [id, { dollars }]));
}

/** A machine that is down still costs rent. Its other numbers are out of date. */
function readingOf(palette, nodes) {
  const machines = nodes.filter(({ state }) => !NO_MACHINE.includes(state.role));
  const up = machines.filter(({ status }) => status === "up");
  const reading = {
    machines: machines.map(({ id, status }) => ({ id, status })),
    nodes: nodes.map(({ id, status, state: { role, busy_percent, slower, cut_off } }) => {
      return { id, status, role, busy_percent, slower, cut_off };
    }),
    down: machines.length - up.length,
    cutOff: up.filter(({ state }) => state.cut_off).length,
    flooded: up.some(({ state }) => state.flooded),
    slower: Math.max(1, ...up.map(({ state }) => state.slower ?? 1)),
    reasons: reasonsOf(up),
  };
  for (const { field, combine } of palette.readings) {
    const values = (field === "cost" ? nodes : up).map(({ state }) => state[field]);
    const numbers = values.filter(Number.isFinite);
    if (numbers.length) reading[field] = COMBINE[combine](numbers);
  }
  return reading;
}

/** Why requests were dropped, the most frequent reason first. A node says "12 queue full". */
function reasonsOf(nodes) {
  const counts = new Map();
  for (const { state } of nodes)
    for (const [, count, reason] of (state.dropped ?? "").matchAll(/(\d+) ([^,]+)/g))
      counts.set(reason, (counts.get(reason) ?? 0) + Number(count));
  return [...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a)).map(explainReason);
}

/** @param {string} reason */
function explainReason(reason) {
  return reason.replace(/^no route for data for \S+/, "no route to a database");
}

/** A part without machines of its own seldom has a load, and tells its requests then. */
export function loadOf({ busy_percent = 0, queue = 0, rate_per_s = 0, hit_percent }, { placed }) {
  const works = placed === "zones" || busy_percent > 0;
  const first = works ? `${figure(busy_percent)} % load` : `${figure(rate_per_s)}/s`;
  const hits = hit_percent !== undefined && `${figure(hit_percent)} % hits`;
  return [first, (works || queue) && `${figure(queue)} waiting`, hits].filter(Boolean);
}

/** The judge's "peak 97 %, queue 41", or "" for a component that was idle. */
export function describePeak(load, { role }) {
  const { peak_percent = 0, queue = 0 } = load ?? {};
  const peak = role !== "queue" && peak_percent && `peak ${peak_percent} %`;
  return [peak, queue && `queue ${figure(queue)}`].filter(Boolean).join(", ");
}

/** Whether trouble begins at this box. Others only pass on failures, or say where they were. */
export function isCause({ down, cutOff, harms, slower, reasons }) {
  return (
    down > 0 ||
    cutOff > 0 ||
    harms ||
    slower > 1 ||
    reasons.some((reason) => !reason.includes(" at "))
  );
}

/** Phrases for what is wrong with a box, the worst first. */
export function troublesOf({ machines, down, cutOff, flooded, slower, reasons, failed_per_s }) {
  const failing = failed_per_s ? `${figure(failed_per_s)}/s fail` : "fails";
  return [
    reasons.length ? `${failing}: ${reasons[0]}` : failed_per_s && `${failing} behind it`,
    down && (down === machines.length ? "down" : `${down} of ${machines.length} down`),
    cutOff && (cutOff === machines.length ? "cut off" : `${cutOff} of ${machines.length} cut off`),
    flooded && "bots among them",
    slower > 1 && (slower === 2 ? "half as fast" : `${slower} times slower`),
  ].filter(Boolean);
}

/** Why a box is there: what its part does, and whom it serves at this moment. */
export function purposeOf(palette, design, box, { rate_per_s, busy_percent }) {
  const [job] = partOf(palette, box).help.split(/(?<=\.) /);
  const wires = design.wires.filter(({ target }) => target === box.id);
  const askers = [...new Set(wires.map(({ source }) => nameOf(find(design, source))))];
  if (!wires.length && !rate_per_s) return `${job} No wire leads to it, so you pay for nothing.`;
  if (!wires.length) return job;
  const load = busy_percent ? `, at ${figure(busy_percent)} % load` : "";
  return `${job} It takes ${figure(rate_per_s ?? 0)} requests per second from ${say(askers)}${load}.`;
}
