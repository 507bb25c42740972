// Buttons for what can be done to a thing at this moment.

import { el } from "../../dom.js";
import { complete, offered } from "../../widgets/actions.js";

const MORE_MIN = 2; // this many actions without a key are shown; more are folded away

export function actions(thing, state, tools) {
  return buttons(offered(tools.lab, state, thing), tools);
}

export function buttons(offers, tools) {
  if (tools.whyNot) return el("p", { class: "hint" }, tools.whyNot);
  const [first, more] = [
    offers.filter(({ action }) => action.key),
    offers.filter(({ action }) => !action.key),
  ];
  const [shown, folded] = first.length && more.length > MORE_MIN ? [first, more] : [offers, []];
  const row = (some) =>
    el("div", { class: "buttons" }, ...some.map((offer) => actionButton(offer, tools)));
  return el(
    "div",
    { class: "actions" },
    row(shown),
    folded.length
      ? el("details", {}, el("summary", {}, `${folded.length} more`), row(folded))
      : null,
  );
}

export function actionButton({ action, args, title = action.title }, tools) {
  const key = action.key ? el("kbd", { "aria-hidden": "true" }, action.key) : null;
  const obstacle = tools.findObstacle(action, args);
  return el(
    "button",
    {
      type: "button",
      title: obstacle?.reason ?? action.help,
      "aria-disabled": obstacle && "true",
      "data-action": action.name,
      onclick: () => tools.choose(action, args),
    },
    complete(action, args) ? title : `${title}…`,
    key,
  );
}
