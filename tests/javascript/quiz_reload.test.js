// @ts-check
// An attempt's page is reloaded while its last answer is on its way to the site.
import assert from "node:assert/strict";
import { beforeEach, mock, test } from "node:test";

/** @param {Record<string, unknown>} globals */
function install(globals) {
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
}

function makeStorage() {
  /** @type {Record<string, string>} */
  const storage = Object.create({
    getItem: (/** @type {string} */ key) => storage[key] ?? null,
    setItem: (/** @type {string} */ key, /** @type {string} */ value) => {
      storage[key] = value;
    },
    removeItem: (/** @type {string} */ key) => delete storage[key],
  });
  return storage;
}

/** An element that takes whatever a page does with it. @returns {any} */
const makeElement = (own = {}) =>
  Object.assign(new EventTarget(), {
    ...{ dataset: {}, classList: { toggle() {} }, toggleAttribute() {}, replaceChildren() {} },
    ...{ querySelectorAll: () => [], focus() {}, remove() {} },
    ...own,
  });

const reload = mock.fn();
install({
  location: { pathname: "/attempts/1/", reload },
  history: { replaceState() {} },
  addEventListener() {},
  document: {
    createElement: () => makeElement(),
    querySelector: () => makeElement({ children: [makeElement(), makeElement()] }),
  },
  FormData: class extends URLSearchParams {
    /** @param {any} form */
    constructor({ field }) {
      super({ [field.name]: field.value });
    }
  },
});
const { Answers } = await import("../../static/js/quiz/answers.js");

/** What the site has of the only question. */
let stored = { value: "", rev: 0, event: "" };
/** The requests that have not reached the site yet. @type {(() => Promise<unknown>)[]} */
let travelling = [];

/** The rule of `academy/quizzes/attempts/sent.py`. @param {URLSearchParams} body */
function save(body) {
  const [value, rev, event, follows] = ["q1-value", "q1-rev", "event", "follows"].map(
    (name) => body.get(name) ?? "",
  );
  const isOwn = stored.event && follows.includes(stored.event);
  if (Number(rev) === stored.rev || isOwn) stored = { value, rev: stored.rev + 1, event };
  return { status: stored.value === value ? 200 : 409, rev: String(stored.rev) };
}

/** @param {string} _ @param {{body: URLSearchParams}} request */
const fetch = (_, { body }) =>
  new Promise((resolve) => {
    travelling.push(() => {
      const reply = { answers: { 1: save(body) } };
      resolve({ ok: true, status: 200, json: async () => reply });
      return new Promise(setImmediate);
    });
  });

async function deliver() {
  for (const arrive of travelling.splice(0)) await arrive();
}

/** Runs the script of a page that the site has rendered from this state. */
function load({ value, rev, event } = stored) {
  const field = { name: "q1-value", value };
  const said = makeElement({ replaceChildren: (words = "") => Object.assign(said, { words }) });
  /** @type {Record<string, unknown>} */
  const parts = {
    "[data-answer]": makeElement({ querySelectorAll: () => [field] }),
    "[data-rev]": { name: "q1-rev", value: String(rev), dataset: { event } },
    "[data-question-said]": said,
  };
  const article = makeElement({
    dataset: { slot: "1" },
    querySelector: (/** @type {string} */ selector) => parts[selector] ?? makeElement(),
  });
  const form = makeElement({
    field,
    dataset: { user: "1", attempt: "1" },
    elements: { namedItem: () => ({ value: "token" }) },
    cloneNode: () => ({ field, reset() {} }),
    querySelectorAll: () => [article],
  });
  const answers = new Answers(form, async () => {});
  answers.start();
  /** Types, and sends that at once, as a page does that is closed. @param {string} text */
  const type = (text) => {
    field.value = text;
    article.dispatchEvent(new Event("input"));
    answers.leave();
  };
  return { field, said, answers, type };
}

/** Lets the page save, and checks that it agrees with the site. */
async function expectSaved(/** @type {ReturnType<typeof load>} */ page, value = "150") {
  page.answers.flush();
  await deliver();
  assert.deepEqual([page.field.value, stored.value, page.said.words], [value, value, ""]);
}

mock.timers.enable({ apis: ["setTimeout"] });
beforeEach(() => {
  stored = { value: "", rev: 0, event: "" };
  travelling = [];
  reload.mock.resetCalls();
  install({ fetch, sessionStorage: makeStorage(), window: { localStorage: makeStorage() } });
});

test("an answer that arrives after the new page was rendered is in that page", async () => {
  load().type("150");
  const page = load();
  assert.equal(page.field.value, "150");
  page.type("1500");
  await expectSaved(page, "1500");
});

test("so is one that was typed after a save without a reply", async () => {
  const old = load();
  old.type("15");
  old.type("150");
  const [first] = travelling.splice(0);
  old.answers.receive = () => false; // the page is gone before the reply comes
  await first();
  await expectSaved(load());
});

test("an answer that was deleted again stays deleted", async () => {
  const old = load();
  old.type("150");
  old.type("");
  travelling.pop();
  await expectSaved(load(), "");
});

test("a page that is older than a confirmed save is fetched again, but only once", async () => {
  const rendered = stored;
  load().type("150");
  await deliver();
  load(rendered);
  assert.equal(reload.mock.callCount(), 1);
  load(rendered);
  assert.equal(reload.mock.callCount(), 1);
});

test("an answer is only offered in another tab, or if another tab has saved since", () => {
  load().type("150");
  const overtaken = load({ value: "75", rev: 1, event: "of another tab" });
  install({ sessionStorage: makeStorage() });
  const other = load();
  assert.deepEqual([overtaken.field.value, other.field.value], ["75", ""]);
  for (const { said } of [overtaken, other]) assert.match(said.words, /has not confirmed/);
});
