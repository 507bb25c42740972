// What the names in a lab's code are called on the page: nothing is shown by its name in the code.

import { measured } from "./values.js";

/**
 * "disk sync" for `sync_us`, as it fits into a sentence: the lab's label, else the name's words.
 */
export function labelOf(lab, name) {
  const label = lab.labels?.[name];
  if (!label) return String(name).replace(/[_-]/g, " ");
  return /^[A-Z][a-z]/.test(label) ? label.charAt(0).toLowerCase() + label.slice(1) : label;
}

/** "Disk sync": the same where it stands alone. */
export function titleOf(lab, name) {
  const label = lab.labels?.[name] ?? labelOf(lab, name);
  return label.charAt(0).toUpperCase() + label.slice(1);
}

/** "Probe reply" for the message `ProbeReply`, unless the lab has a label for it. */
export function spellMessage(lab, name) {
  const words = name.replace(/\B[A-Z](?=[a-z])/g, (capital) => ` ${capital.toLowerCase()}`);
  return lab.labels?.[name] ?? words;
}

/** A value with its unit, or by the label of a choice: "LRU". */
export function valueLabel(lab, name, value) {
  return (typeof value === "string" && lab.labels?.[value]) || measured(name, value);
}

/** A text that the engine made with names of the code: "The rule single_flight is now off". */
export function withLabels(lab, text) {
  return text.replace(/\b[a-z]+(?:_[a-z]+)+\b/g, (name) => `“${titleOf(lab, name)}”`);
}

/**
 * Nodes and kinds of messages usually go by their own names, such as n1 and AppendEntries. A lab
 * gives a label to those that only its code would understand, such as `people-ap` or `EarlyAck`.
 * A node whose id is an ordinary word gets its name from the topology's `names`.
 */
export function withNames(lab, text) {
  const compound = /\b(?:[a-z]+(?:-[a-z]+)+|(?:[A-Z][a-z]+){2,})\b/g;
  const labelled = text.replace(compound, (name) => lab.labels?.[name] ?? name);
  return Object.entries(lab.topology?.names ?? {}).reduce(
    (named, [id, name]) => named.replace(new RegExp(`\\b${id}\\b`, "g"), name),
    labelled,
  );
}
