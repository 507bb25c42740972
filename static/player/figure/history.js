// @ts-check
// What happened around a moment, for pictures and numbers.

import { chunksIn } from "../series.js";
import { decode, positionAt } from "../state/events.js";

/** @import { Fields, View } from "./types.js" */

const sorted = new WeakMap(); // chunk -> Map(kind -> its events)

/**
 * @param {{events: Fields[]}} chunk
 * @param {string} kind
 * @returns {Fields[]}
 */
function ofKind(chunk, kind) {
  if (!sorted.has(chunk)) sorted.set(chunk, new Map());
  const kinds = sorted.get(chunk);
  if (!kinds.has(kind))
    kinds.set(
      kind,
      chunk.events.filter((event) => event.kind === kind),
    );
  return kinds.get(kind);
}

/**
 * The loaded events of one kind in `(from_us, to_us]`.
 * @param {View["store"]} store
 * @param {string} kind
 * @param {number} from_us
 * @param {number} to_us
 * @returns {any[]} Events with the fields that schema.js lists.
 */
export function eventsIn(store, kind, from_us, to_us) {
  return chunksIn(store, from_us, to_us).flatMap((/** @type {any} */ chunk) => {
    const events = ofKind(chunk, kind);
    return events.slice(positionAt(events, from_us), positionAt(events, to_us));
  });
}

/**
 * The messages that were sent in `(from_us, to_us]`, each with its `type` and `fields`.
 * @param {View} view
 * @param {number} from_us
 * @param {number} to_us
 */
export function messagesIn(view, from_us, to_us) {
  return eventsIn(view.store, "message", from_us, to_us).map(view.namedMessage);
}

/**
 * The notes of this name within the last `span_us`.
 * @param {Pick<View, "store" | "t_us">} view
 * @param {string} name
 * @param {number} span_us
 * @returns {{t_us: number, node: string, name: string, fields: Fields}[]}
 */
export function recentNotes({ store, t_us }, name, span_us) {
  return eventsIn(store, "note", t_us - span_us, t_us).filter((note) => note.name === name);
}

/**
 * The clients' operations that ended within the last `span_us`, each with its `invoke` event.
 * @param {Pick<View, "store" | "t_us">} view
 * @param {number} span_us
 * @returns {Fields[]}
 */
export function recentOperations({ store, t_us }, span_us) {
  const from_us = t_us - span_us;
  const begun = new Map();
  const ended = [];
  for (const chunk of chunksIn(store, from_us, t_us)) {
    for (const one of (chunk.keyframe.operations ?? []).map(decode)) begun.set(one.operation, one);
    for (const event of ofKind(chunk, "operation")) {
      if (event.type === "invoke") begun.set(event.operation, event);
      else if (event.t_us > from_us && event.t_us <= t_us && begun.has(event.operation))
        ended.push({ ...event, invoke: begun.get(event.operation) });
    }
  }
  return ended;
}

/**
 * Like `recentOperations`, but only those with a name or a client in `only`, unless that is empty.
 * @param {Pick<View, "store" | "t_us">} view
 * @param {number} span_us
 * @param {string[]} only
 */
export function listOperations(view, span_us, only) {
  return recentOperations(view, span_us).filter(
    ({ invoke }) => !only.length || only.includes(invoke.f) || only.includes(invoke.process),
  );
}
