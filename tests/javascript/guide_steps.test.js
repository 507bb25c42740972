// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { readGuide, writeGuide } from "../../static/js/editor/guide_steps.js";
import { termsOf } from "../../static/js/guide/conditions.js";
import { Progress } from "../../static/js/guide/progress.js";

/** @import { Fields } from "../../static/player/figure/types.js" */

const lab = { actions: [{ name: "crash" }, { name: "elect" }] };
const field = { source: "field", only: [], combine: "max", scale: 1 };
const figure = { controls: [], numbers: ["a", "b"].map((name) => ({ ...field, name, of: name })) };

/** @param {string} see @param {string[]} seen @param {Fields[]} [states] */
function countWaiting(see, seen, states = [{}]) {
  const progress = new Progress(termsOf(see, lab, figure), lab, seen);
  for (const state of states)
    progress.advance({ t_us: 0, state: { checks: {}, nodes: { n1: { state } } } }, {});
  return progress.waiting.length;
}

test("the order is free within a group, and fixed between groups", () => {
  const see = "crash(n2) & crash(n3) then elect";
  assert.equal(countWaiting(see, ["crash(n2)", "crash(n3)", "elect"]), 0);
  assert.equal(countWaiting(see, ["crash(n3)", "crash(n2)", "elect"]), 0);
  assert.equal(countWaiting(see, ["crash(n3)", "elect", "crash(n2)"]), 1);
  assert.equal(countWaiting("crash(n2) then crash(n3)", ["crash(n3)", "crash(n2)"]), 1);
});

test("the comparisons of a group must hold at the same moment", () => {
  const inTurn = [{ a: 1 }, { b: 1 }];
  assert.equal(countWaiting("a > 0 then b > 0", [], inTurn), 0);
  assert.equal(countWaiting("a > 0 & b > 0", [], inTurn), 2);
  assert.equal(countWaiting("a > 0 & b > 0", [], [{ a: 1, b: 1 }]), 0);
});

test("the editor's form keeps groups, comments and hints", () => {
  const body = "1. Go. {see: a > 0 & crash then 3s}\n\n   {if: b > 0} No.\n\n   {hint} Try.";
  assert.deepEqual(readGuide(body)[0].terms, ["a > 0", "& crash", "3s"]);
  assert.equal(writeGuide(readGuide(body)), body);
});

test("the editor's form keeps harmless moves, needs and other ways", () => {
  const body =
    '1. Go. {allow: crash, a} {needs: b, "Drop"} {see: 3s}\n\n   Done.\n\n   {or: elect} Done too.';
  assert.equal(readGuide(body)[0].options.allow, "crash, a");
  assert.equal(writeGuide(readGuide(body)), body);
});

test("options leave the texts of a step, and an untouched step keeps its source", () => {
  const body = "1. Go {goal} on. {see: 3s}\n\n   {hint} Try.\n\n   Done.\n\n2. Stop. {see: 1s}";
  const steps = readGuide(body);
  const { words, options, hint, result } = steps[0];
  assert.deepEqual([words, options, hint, result], ["Go on.", { goal: true }, "Try.", "Done."]);
  steps[1].options.hold = true;
  assert.equal(writeGuide(steps, body), body.replace("2. Stop.", "2. Stop. {hold}"));
});

/**
 * Plays a step with the control `rule`. Each frame has its values, and what happened just before.
 * @param {string} see
 * @param {[Fields, ...string[]][]} frames
 */
function isReached(see, ...frames) {
  const options = ["off", "on"].map((value) => ({ value, action: "set", parameters: { value } }));
  const controls = [{ name: "rule", options }];
  const progress = new Progress(termsOf(see, lab, { ...figure, controls }), lab);
  /** @type {Fields[]} */
  const marks = [];
  return frames.some(([{ rule = "on", ...state }, ...names], second) => {
    const t_us = second * 1e6;
    for (const name of names) {
      if (name.startsWith("crash")) marks.push({ action: "crash", t_us });
      if (name.startsWith("crash(")) progress.beginTry(name);
      progress.record([name]);
    }
    const world = { checks: {}, nodes: { n1: { state } } };
    return progress.follow(
      { t_us, state: world, settings: { value: rule }, marks: () => marks },
      {},
    );
  });
}

test("nothing counts that happened without the set-up", () => {
  assert.ok(!isReached("rule = on then lost", [{ rule: "off" }, "lost"], [{}]));
  const see = "rule = on & a = 1 then lost then lost";
  assert.ok(!isReached(see, [{ a: 0 }, "lost", "lost"], [{ a: 1 }]));
  assert.ok(!isReached(see, [{ a: 1 }], [{ a: 0 }, "crash"], [{ a: 0 }, "lost", "lost"]));
  assert.ok(isReached(see, [{ a: 1 }], [{ a: 1 }, "crash"], [{ a: 1 }, "lost", "lost"]));
});

test("a move can undo the last numbers, but not a stage on the way or one that passes", () => {
  assert.ok(!isReached("a > 0 then 2s", [{ a: 1 }], [{ a: 0 }, "crash"], [{ a: 0 }]));
  assert.ok(isReached("a > 0 then 2s", [{ a: 1 }], [{ a: 0 }], [{ a: 0 }]));
  assert.ok(isReached("a > 0 then drained", [{ a: 1 }], [{ a: 0 }, "crash", "drained"]));
  assert.ok(isReached("rule = on & a > 0 then a < 1", [{ a: 1 }], [{ a: 0 }, "crash"]));
});

test("another action on a server begins another try, unless the step wants both", () => {
  /** @type {[Fields, ...string[]][]} */
  const frames = [
    [{}, "crash(n1)", "lost"],
    [{}, "crash(n2)", "found"],
  ];
  assert.ok(!isReached("crash then lost then found", ...frames));
  assert.ok(isReached("crash then lost then crash then found", ...frames));
});
