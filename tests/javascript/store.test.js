// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { Store } from "../../static/player/run/store.js";

/**
 * Chunk n spans [10(n-1), 10n) and holds one event, in its middle.
 * @param {number} index
 */
function makeChunk(index, revision = 0) {
  const from_us = (index - 1) * 10;
  const events = [["note", index, from_us + 5, "n1", "x", {}]];
  return { kind: "chunk", revision, index, from_us, to_us: index * 10, keyframe: {}, events };
}

/** @param {number} count */
function fillStore(count, revision = 0) {
  const store = new Store({ keep: 4 });
  for (let index = 1; index <= count; index++) store.add(makeChunk(index, revision));
  return store;
}

const REWIND = { revision: 1, index: 2, from_us: 10 };

test("a chunk is taken once, and a gap is noticed", () => {
  const store = fillStore(0);
  const results = [1, 1, 2, 4].map((index) => store.add(makeChunk(index)));
  assert.deepEqual(results, ["new", "duplicate", "new", "gap"]);
  assert.deepEqual(store.cursor(), { revision: 0, index: 2 });
});

test("after a rewind, old chunks are refused and new ones are taken", () => {
  const store = fillStore(3);
  store.rewind(REWIND);
  assert.deepEqual([store.cursor(), store.until_us], [{ revision: 1, index: 1 }, 10]);
  const results = [makeChunk(2), makeChunk(2, 1), makeChunk(3, 1)].map((one) => store.add(one));
  assert.deepEqual(results, ["stale", "new", "new"]);
  assert.deepEqual([store.byIndex(1).revision, store.byIndex(3).revision], [0, 1]);
});

test("a rewind takes the marks of the old chunks off the timeline", () => {
  const markOf = (/** @type {{ t_us: number }} */ event) => event.t_us;
  const store = Object.assign(new Store(), { markOf });
  for (const index of [1, 2, 3]) store.add(makeChunk(index));
  assert.deepEqual(store.allMarks(), [5, 15, 25]);
  store.rewind(REWIND);
  assert.deepEqual(store.allMarks(), [5]);
});

test("a rewind that arrives twice loses nothing", () => {
  const store = fillStore(2);
  store.rewind(REWIND);
  store.add(makeChunk(2, 1));
  store.rewind(REWIND);
  assert.equal(store.readyUntil(5), 20);
});

test("a newer revision without a rewind makes the older one stale", () => {
  const store = fillStore(2);
  assert.deepEqual([store.add(makeChunk(3, 2)), store.add(makeChunk(4, 0))], ["new", "stale"]);
  assert.deepEqual(store.cursor(), { revision: 2, index: 3 });
});

test("distant chunks are evicted, and come back when they are sought", () => {
  const store = fillStore(9);
  store.evict(85);
  assert.deepEqual([store.order, store.at(5)], [[6, 7, 8, 9], null]);
  store.sought.push(5);
  assert.equal(store.add(makeChunk(1)), "new");
  assert.deepEqual([store.at(5)?.index, store.cursor()?.index], [1, 9]);
});

test("a sought chunk of a newer revision does not move the cursor", () => {
  const store = fillStore(9);
  store.evict(85);
  store.add(makeChunk(2, 5));
  assert.deepEqual(store.cursor(), { revision: 0, index: 9 });
});

test("a time is found at both edges of a chunk", () => {
  const store = fillStore(2);
  const found = [0, 9, 10, 19, 20].map((t_us) => store.at(t_us)?.index ?? null);
  assert.deepEqual(found, [1, 1, 2, 2, null]);
});

test("stepping finds the events around a moment across chunks", () => {
  const store = fillStore(2);
  const next = [0, 5, 15].map((t_us) => store.neighbour(t_us, 1));
  const previous = [5, 15, 16].map((t_us) => store.neighbour(t_us, -1));
  assert.deepEqual(next, [5, 15, null]);
  assert.deepEqual(previous, [null, 5, 15]);
});

test("a branch keeps the chunks that end before it", () => {
  const store = fillStore(3, 4);
  store.branchAt(25, 2);
  assert.deepEqual([store.order, store.cursor()], [[1, 2], { revision: 2, index: 2 }]);
  assert.deepEqual([store.add(makeChunk(3, 1)), store.add(makeChunk(3, 2))], ["stale", "new"]);
  assert.equal(store.until_us, 30);
});
