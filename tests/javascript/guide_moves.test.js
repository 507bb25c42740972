// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { termsOf } from "../../static/js/guide/conditions.js";
import { isAskedFor, missesSubject } from "../../static/js/guide/moves.js";
import { Progress } from "../../static/js/guide/progress.js";
import { NO_NEEDS, Staging } from "../../static/player/figure/staging.js";

const topology = { role: "role", roles: { leader: {}, follower: {} } };
const lab = { actions: [{ name: "crash" }, { name: "heal" }], topology };
const nodes = { n1: { state: { role: "leader" } }, n2: { state: { role: "follower" } } };
const MOVES = {
  n1: { action: "crash", args: { node: "n1" } },
  n2: { action: "crash", args: { node: "n2" } },
  heal: { action: "heal" },
  speed: { control: { name: "speed" }, action: "set_speed" },
};

/** @param {string} see @param {object} changes */
function listAccepted(see, changes) {
  const progress = new Progress(termsOf(see, lab, {}), lab);
  const needs = { ...NO_NEEDS, isComplete: true, ...changes };
  return Object.entries(MOVES).flatMap(([name, move]) =>
    isAskedFor(move, needs, progress, { lab, state: { nodes } }) ? name : [],
  );
}

const crashing = (/** @type {string} */ node) => ({ moves: [{ action: "crash", args: { node } }] });

test("a need or a link narrows a term to a node or a role", () => {
  assert.deepEqual(listAccepted("crash", {}), ["n1", "n2"]);
  assert.deepEqual(listAccepted("crash", crashing("leader")), ["n1"]);
  assert.deepEqual(listAccepted("crash", crashing("any-follower")), ["n2"]);
  assert.deepEqual(listAccepted("crash", crashing("n2")), ["n2"]);
});

test("a need asks for a move that the terms do not wait for", () => {
  assert.deepEqual(listAccepted("1s", {}), []);
  assert.deepEqual(listAccepted("1s", { ...crashing("n1"), controls: ["speed"] }), ["n1", "speed"]);
});

test("a guide that declares nothing refuses only what contradicts its terms", () => {
  assert.deepEqual(listAccepted("crash(n1)", { isComplete: false }), ["n1", "heal", "speed"]);
});

test("a guide that declares nothing shows every part", () => {
  const listShown = (/** @type {boolean} */ isComplete) => {
    const staging = new Staging([{ ...NO_NEEDS, isComplete }]);
    const number = staging.showsNumber({ name: "p99", label: "p99" });
    return [number, staging.showsPart("Chart", []), staging.usesScrubber];
  };
  assert.deepEqual(listShown(false), [true, true, true]);
  assert.deepEqual(listShown(true), [false, false, false]);
});

test("an action counts only for the subject that the option names", () => {
  /** @param {object} args @param {object[]} moves */
  const misses = (args, ...moves) =>
    missesSubject({ action: "cut", args }, /** @type {any} */ ({ moves }), {
      lab,
      state: { nodes },
    });
  const follower = { action: "cut", args: { nodes: "follower" } };
  assert.ok(misses({ nodes: ["n1"] }, follower));
  assert.ok(!misses({ nodes: ["n2"] }, follower));
  assert.ok(!misses({ node: ["n1"] }, { action: "cut", args: { node: "leader" } }));
  assert.ok(misses({ service: "payment" }, { action: "cut", args: { service: "mail" } }));
  assert.ok(!misses({ nodes: ["n1"] }));
  assert.ok(!misses({ nodes: ["n1"] }, { action: "cut", args: { nodes: ["leader"] } }));
  assert.ok(!misses({ a: ["n1"] }, { action: "cut", args: { a: "leader" } }));
});
