// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { resendUntilReply } from "../../static/js/resend.js";

/**
 * A site that replies only when the test tells it to.
 * @param {import("node:test").TestContext} t
 */
function start(t, random = 0.5, isWanted = () => true) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.mock.method(Math, "random", () => random);
  /** @type {{signal?: AbortSignal, resolve: (reply: string) => void}[]} */
  const sent = [];
  /** @param {AbortSignal} [signal] */
  const send = (signal) =>
    new Promise((resolve, reject) => {
      sent.push({ signal, resolve });
      signal?.addEventListener("abort", reject);
    });
  /** @param {number} ms */
  const pass = async (ms) => {
    t.mock.timers.tick(ms);
    await new Promise(setImmediate);
    return sent.length;
  };
  return { sent, pass, reply: resendUntilReply(send, isWanted) };
}

test("a copy replaces the one before, and the first request stays open", async (t) => {
  const { sent, pass, reply } = start(t);
  assert.deepEqual([await pass(4999), await pass(1), await pass(10_000)], [1, 2, 3]);
  assert.deepEqual(
    sent.map(({ signal }) => signal?.aborted),
    [undefined, true, false],
  );
  sent[0].resolve("first");
  assert.equal(await reply, "first");
  assert.deepEqual([await pass(600_000), sent[2].signal?.aborted], [3, true]);
});

test("the reply to a copy ends the wait, and its time has jitter", async (t) => {
  const { sent, pass, reply } = start(t, 0);
  assert.equal(await pass(3750), 2);
  sent[1].resolve("copy");
  assert.equal(await reply, "copy");
});

test("a save that a later one has overtaken is not sent again", async (t) => {
  const { pass } = start(t, 0.5, () => false);
  assert.deepEqual([await pass(5000), await pass(10_000)], [1, 1]);
});
