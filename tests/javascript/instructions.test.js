// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  joinInstructions,
  phraseDrag,
  phraseLabel,
} from "../../static/js/editor/recorder/instructions.js";

const join = (/** @type {string[]} */ ...all) =>
  joinInstructions(all.map((words) => ({ words, action: "same" })));

test("a label is an instruction, or is quoted", () => {
  assert.equal(phraseLabel("→ Join the islands ←"), "Join the islands");
  assert.equal(phraseLabel("Stop: n5"), "Stop n5");
  assert.equal(phraseLabel("Elevation of privilege"), "Choose “Elevation of privilege”");
});

test("a drag names the thing and its destination", () => {
  assert.equal(phraseDrag("n5", "Move to Ben’s island"), "Move n5 to Ben’s island");
  assert.equal(phraseDrag("Reload 6", "Ask s1"), "Drag “Reload 6” to ask s1");
  assert.equal(phraseDrag("Max", "Shard 2"), "Drag “Max” to “Shard 2”");
});

test("repeats are joined", () => {
  assert.equal(join("Let Ana pay", "Let Ben pay"), "Let Ana and Ben pay.");
  assert.equal(join("Stop the leader", "Stop n2", "Stop n3"), "Stop the leader, n2 and n3.");
  assert.equal(join("Press “Write x=42”", "Press “Write x=42”"), "Press “Write x=42” twice.");
  assert.equal(join(...Array(7).fill("Let Ana pay")), "Let Ana pay 7 times.");
});

test("joining changes neither the number of acts nor their meaning", () => {
  const [ana, ben] = ["Let Ana pay", "Let Ben pay"];
  assert.equal(join(ana, ben, ana), "Let Ana and Ben pay. Let Ana pay.");
  assert.equal(join(ana, ben, ben), "Let Ana and Ben pay. Let Ben pay.");
  assert.equal(join(ana, ana, ben), "Let Ana pay twice. Let Ben pay.");
  assert.equal(join("Stop n1", "Start n1"), "Stop n1. Start n1.");
  assert.equal(join("Move n1 to A", "Move n1 to B"), "Move n1 to A. Move n1 to B.");
});
