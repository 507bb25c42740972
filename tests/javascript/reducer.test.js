// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { reduce, settle } from "../../static/player/state/reducer.js";

/** @import { State } from "../../static/player/figure/types.js" */

const EMPTY = { seq: 0, nodes: {}, links: [], flight: [], timers: {} };

test("a list is spliced, and an unknown kind of event changes nothing", () => {
  const state = { ...EMPTY, nodes: { n1: { id: "n1", state: { log: [1, 2, 3] } } } };
  const changed = { log: { at: 1, drop: 2, items: [9] } };
  const spliced = reduce(state, { kind: "state", seq: 1, t_us: 1, node: "n1", changed });
  assert.deepEqual(spliced.nodes.n1.state.log, [1, 9]);
  assert.deepEqual(state.nodes.n1.state.log, [1, 2, 3]);
  const same = reduce(spliced, { kind: "from a later version", seq: 2, t_us: 2 });
  assert.equal(same.nodes, spliced.nodes);
  assert.equal(same.seq, 2);
});

test("a message is in flight until it arrives or is dropped", () => {
  const ping = { kind: "message", t_us: 0, src: "n1", dst: "n2", arrives_us: 100 };
  const two = [1, 2].map((seq) => ({ ...ping, seq })).reduce(reduce, EMPTY);
  const one = reduce(two, { kind: "message_dropped", seq: 3, t_us: 50, message: 1 });
  /** @type {State[]} */
  const states = [two, one, settle(one, 99), settle(one, 100)];
  const flights = states.map(({ flight }) => flight.map(({ seq }) => seq));
  assert.deepEqual(flights, [[1, 2], [2], [2], []]);
  assert.deepEqual(EMPTY.flight, [], "scrubbing back needs the earlier state unchanged");
});

test("a timer is gone when it is due or cancelled, or its node stops", () => {
  /** @type {(node: string, name: string, due_us: number | null) => object} */
  const timer = (node, name, due_us) => ({ kind: "timer", seq: 1, t_us: 10, node, name, due_us });
  /** @param {State} state */
  const listTimers = ({ timers }) =>
    Object.entries(timers ?? {})
      .map(([id, own]) => id + Object.keys(own).sort().join(""))
      .sort();
  let set = reduce(EMPTY, timer("n1", "a", 100));
  set = reduce(reduce(set, timer("n1", "b", 200)), timer("n2", "a", 300));
  assert.deepEqual(listTimers(set), ["n1ab", "n2a"]);
  assert.deepEqual(set.timers.n1.a, { set_us: 10, due_us: 100 });
  assert.equal(settle(set, 99).timers, set.timers);
  assert.deepEqual(listTimers(settle(set, 100)), ["n1b", "n2a"]);
  assert.deepEqual(listTimers(reduce(set, timer("n2", "a", null))), ["n1ab"]);
  const down = { kind: "node", seq: 2, t_us: 20, node: "n1", status: "down" };
  assert.deepEqual(listTimers(reduce(set, down)), ["n2a"]);
});
