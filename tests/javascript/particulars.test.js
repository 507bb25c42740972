// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { findParticulars, removeParticulars } from "../../static/js/editor/recorder/particulars.js";

test("servers and numbers can differ, unless the reader is told to choose them", () => {
  const text = "Without n1, n3 wins term 3, and the p99 is 1,952 ms. n3 stores x=42.";
  assert.deepEqual(findParticulars(text, "Stop n1. Press “Write x=42”."), ["n3", "3", "1,952"]);
  assert.deepEqual(findParticulars("Another of the 2*f+1 wins with n/2 + 1.", ""), []);
});

test("an event is offered as any run would have it", () => {
  const nodes = { n3: { kind: "server" } };
  assert.equal(removeParticulars("n3 leads term 3.", nodes), "A server leads a term.");
  assert.equal(removeParticulars("n3, n3 and n3 voted.", nodes), "Several servers voted.");
  assert.equal(removeParticulars("Ana waited 952 ms.", nodes), "Ana waited … ms.");
});
