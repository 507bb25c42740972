// The menu of actions and the list of keys.

import { el } from "../dom.js";
import { groupBy } from "../state/lists.js";
import { hasTarget } from "../widgets/actions.js";
import { keyList } from "./keys.js";

const ALONE = new Set(["message", "timer"]); // these are chosen where they are seen
const PLACES = { node: "a node", nodes: "a node", link: "a link", none: "everywhere" };

export function actionMenu(all, state, acting, showPending) {
  const offered = all.filter((one) => isForMenu(one) && (!state || hasTarget(state, one)));
  const findObstacle = ({ name }) => acting.findObstacle({ action: name });
  const usable = offered.filter((action) => !findObstacle(action));
  const groups = groupBy(
    usable.toSorted((a, b) => a.fault - b.fault),
    groupOf,
  );
  const lists = [...groups].map(([title, actions]) =>
    list(title, ...actions.map((action) => item(action, () => acting.choose(action, {})))),
  );
  const pending = {
    title: "Pending messages and timers",
    help: "Deliver, drop, duplicate or delay a single message, or fire a timer.",
    key: "t",
  };
  if (all.some((action) => ALONE.has(action.target)))
    lists.push(list("One by one", item(pending, showPending)));
  const disabled = offered
    .filter(findObstacle)
    .flatMap((action) => [
      item({ title: action.title }, null),
      acting.explain(findObstacle(action)),
    ]);
  if (disabled.length) lists.push(list("Not available now", ...disabled));
  return lists;
}

export function keyHelp(lab) {
  const rows = keyList(lab).map(([keys, words]) =>
    el(
      "div",
      {},
      el("dt", {}, ...keys.split(" ").map((key) => (key === "–" ? key : el("kbd", {}, key)))),
      el("dd", {}, words),
    ),
  );
  return el("dl", { class: "keys", tabindex: 0 }, ...rows);
}

function list(title, ...items) {
  return el("div", { class: "action-list" }, el("h4", {}, title), ...items);
}

function item({ title, help, key }, onclick) {
  return el(
    "button",
    { type: "button", class: "menu-item", onclick, disabled: !onclick },
    el("span", {}, el("b", {}, title), el("small", {}, help)),
    key ? el("kbd", { "aria-hidden": "true" }, key) : null,
  );
}

/** No form can ask for a document. */
function isForMenu({ target, args }) {
  return !ALONE.has(target) && args.every(({ type }) => type !== "document");
}

function groupOf(action) {
  if (action.fault) return `Break something: ${PLACES[action.target]}`;
  return action.name.startsWith("set_") ? "Change a setting" : "Ask the cluster";
}
