// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { choosePollInterval } from "../../static/js/quiz/poll_interval.js";

const calm = { left_ms: 3_600_000, hasSocket: true, hasFailed: false };

test("an hour with a socket takes fewer than sixty polls", () => {
  let polls = 0;
  for (let { left_ms } = calm; left_ms > 0; polls++)
    left_ms -= choosePollInterval({ ...calm, left_ms });
  assert.ok(polls < 60);
  assert.equal(choosePollInterval({ ...calm, left_ms: Infinity }), 90_000);
});

test("the poll is faster without a socket, near the deadline and after a failure", () => {
  assert.equal(choosePollInterval({ ...calm, hasSocket: false }), 10_000);
  assert.equal(choosePollInterval({ ...calm, left_ms: 150_000 }), 30_000);
  assert.equal(choosePollInterval({ ...calm, left_ms: 60_000 }), 10_000);
  assert.equal(choosePollInterval({ ...calm, left_ms: 0 }), 5000);
  assert.equal(choosePollInterval({ ...calm, hasFailed: true }), 5000);
});
