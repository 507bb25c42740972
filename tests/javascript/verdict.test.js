// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { Verdict } from "../../static/player/widgets/verdict.js";

test("a commit that a real server lost by chance does not hide the split brain", () => {
  const checkers = [
    { name: "durability", failure: "Lost commits" },
    { name: "primary", failure: "Split brain" },
  ];
  const checks = { durability: { holds: false }, primary: { holds: false } };
  const verdict = new Verdict({ checkers, real: {} }, { brief: true });
  const { text } = verdict.judge({ state: { checks }, marks: () => [] });
  assert.equal(text, "Violated: Lost commits. Split brain");
});

test("a visitor reads the same status as the owner, who has watched the recovery", () => {
  const checkers = [{ name: "overload", failure: "The database is overloaded", safety: false }];
  const answer = { kind: "operation", operation: 1, f: "read", t_us: 9e6 };
  const events = [
    { ...answer, type: "invoke" },
    { ...answer, type: "ok" },
  ];
  const chunk = { from_us: 8e6, to_us: 10e6, keyframe: {}, events };
  const moment = {
    store: { order: [5], byIndex: () => chunk, at: () => chunk },
    state: { checks: { overload: { holds: false } }, operations: {} },
    marks: () => [{ checker: "overload", t_us: 3e6 }],
    objective: { p99_ms: 1500, failures_percent: 1 },
    t_us: 9.5e6,
  };
  const [owner, visitor] = [new Verdict({ checkers }), new Verdict({ checkers })];
  owner.at({ ...moment, t_us: 4e6 }, "Overloaded");
  assert.deepEqual(owner.at(moment), visitor.at(moment));
  assert.match(String(visitor.at(moment)?.text), /^On target now. Seen at 3/);
});
