// The part of the set-up form that says where the nodes run, and by which clock.

import { el } from "../dom.js";
import { ask } from "../page/api.js";

const PROCESSES = "Each server is a process. A crash is SIGKILL, and a pause is SIGSTOP.";
const VIRTUAL = "The events are the same as in the simulator. You can go back and act differently.";
const UNREACHABLE = { why_not: "The server cannot be reached." };

/** {element, value()}. `url` tells whether the sandbox is ready; `host` is chosen at first. */
export function hostChoice(url, host = "simulator") {
  const real = el("input", { type: "checkbox", checked: host !== "simulator", disabled: true });
  const clock = el(
    "select",
    { "aria-label": "Clock" },
    el("option", { value: "processes" }, "In virtual time"),
    el("option", { value: "wall_clock", selected: host === "wall_clock" }, "In wall-clock time"),
  );
  const hint = el("p", { class: "hint", "aria-live": "polite", "aria-atomic": "true" });
  const label = el("label", { class: "box" }, real, "Run on real processes");
  const element = el("div", { class: "host-choice" }, label, clock, hint);
  const value = () => (real.checked ? clock.value : "simulator");
  const show = (offer) => {
    real.disabled = Boolean(offer.why_not);
    real.checked &&= !real.disabled;
    clock.hidden = !real.checked;
    hint.textContent = offer.why_not || explain(value(), offer);
    element.onchange = () => show(offer);
  };
  clock.hidden = !real.checked;
  ask(url).then((offer) => show(offer ?? UNREACHABLE));
  return { element, value };
}

function explain(host, { wall_clock_s }) {
  if (host === "simulator") return "";
  if (host === "processes") return `${PROCESSES} ${VIRTUAL}`;
  return (
    `${PROCESSES} The run lasts ${wall_clock_s} seconds and is recorded. It is different ` +
    "each time, and it counts for no challenge or grade. " +
    "Heavy traffic can overload the real machine."
  );
}
