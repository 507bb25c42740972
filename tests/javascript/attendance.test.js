// @ts-check
// A phone follows a presenter who turns slides faster than they load.
import assert from "node:assert/strict";
import { mock, test } from "node:test";

const reload = mock.fn();
const ignore = () => {};
Object.assign(globalThis, {
  window: globalThis,
  location: { origin: "http://site", reload },
  addEventListener: ignore,
  document: { addEventListener: ignore },
  HTMLElement: class {},
  WebSocket: class extends EventTarget {
    send = ignore;
  },
});
mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
const { Attendance } = await import("../../static/js/lecture/attendance.js");

/** @param {string} id @returns {any} */
const makeSlide = (id) =>
  Object.assign(new EventTarget(), { dataset: { id, socket: "/ws" }, querySelector: () => null });

/** @param {InstanceType<typeof Attendance>} phone @param {string} lecture */
function present(phone, lecture) {
  phone.receive({ kind: "cue", lecture });
  mock.timers.tick(1000);
}

test("a slide that arrives after the presenter has left it is replaced too", () => {
  const refresh = mock.fn();
  const phone = new Attendance(makeSlide("1"), refresh);
  present(phone, "2");
  present(phone, "3");
  refresh.mock.resetCalls();
  phone.turnTo(makeSlide("2"), false);
  mock.timers.tick(1000);
  assert.deepEqual([phone.isBehind, refresh.mock.callCount()], [true, 1]);
  phone.connection.status = "live";
  assert.match(phone.describe(phone.together_ms + 3000).text, /Catching up/);
  phone.turnTo(makeSlide("3"), false);
  mock.timers.tick(1000);
  assert.deepEqual([phone.isBehind, refresh.mock.callCount()], [false, 1]);
});

test("repeated cues do not interrupt a slow reload", () => {
  /** @type {InstanceType<typeof Attendance>} */
  const phone = new Attendance(makeSlide("1"), () => phone.reload());
  for (const lecture of ["2", "2", "3"]) present(phone, lecture);
  assert.equal(reload.mock.callCount(), 1);
});
