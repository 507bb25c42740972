// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { matches } from "../../static/js/live/filter.js";

const row = { groups: "writing needs", words: "Zoë Ångström zoe7 Tuesday" };

test("a search ignores accents, case and the order of words", () => {
  assert.ok(matches(row, "", " angstrom, ZOE"));
  assert.ok(!matches(row, "", "zoe monday"));
});

test("a row can be in two groups", () => {
  assert.ok(matches(row, "needs", "") && matches(row, "writing", "zo"));
  assert.ok(!matches(row, "waiting", "zo"));
});
