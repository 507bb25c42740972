// The keyboard: one table, read by the handler and by the help that lists it.

export const KEYS = [
  { keys: ["Space"], words: "Play or pause", run: ({ transport }) => transport.toggle() },
  { keys: ["ArrowRight"], words: "Next event", run: ({ transport }) => transport.step(1) },
  { keys: ["ArrowLeft"], words: "Previous event", run: ({ transport }) => transport.step(-1) },
  {
    keys: ["Shift+ArrowRight"],
    words: "One second forward (0.1 s in slow motion)",
    run: ({ transport }) => transport.nudge(1),
  },
  {
    keys: ["Shift+ArrowLeft"],
    words: "One second back",
    run: ({ transport }) => transport.nudge(-1),
  },
  {
    keys: ["]"],
    words: "Next event of the chosen type",
    run: ({ transport }) => transport.jumpMark(1),
  },
  {
    keys: ["["],
    words: "Previous event of the chosen type",
    run: ({ transport }) => transport.jumpMark(-1),
  },
  {
    keys: ["j"],
    words: "Choose the type: election, fault …",
    run: ({ transport }) => transport.nextKind(),
  },
  { keys: ["Home"], words: "To the start", run: ({ transport }) => transport.jump(0) },
  {
    keys: ["End"],
    words: "To the latest moment seen",
    run: ({ transport }) => transport.jumpToSeen(),
  },
  { keys: ["."], words: "Faster", run: ({ transport }) => transport.faster() },
  { keys: [","], words: "Slower", run: ({ transport }) => transport.slower() },
  {
    keys: ["1", "2", "3", "4", "5", "6", "7", "8", "9"],
    shown: "1 – 9",
    words: "Select a node",
    run: ({ selection }, key) => selection.number(Number(key)),
  },
  {
    keys: ["k"],
    words: "Next link of the selected node",
    run: ({ selection }) => selection.nextLink(),
  },
  {
    keys: ["K"],
    shown: "Shift k",
    words: "Previous link of the selected node",
    run: ({ selection }) => selection.nextLink(-1),
  },
  { keys: ["t"], words: "Pending messages and timers", run: ({ show }) => show.pending() },
  { keys: ["m"], words: "Next message in flight", run: ({ selection }) => selection.nextMessage() },
  {
    keys: ["f"],
    words: "Ask the cluster, or break something",
    run: ({ show }) => show.menu(),
  },
  {
    keys: ["b"],
    words: "Compare a new try with its earlier run",
    run: ({ show }) => show.comparison(),
  },
  { keys: ["?"], words: "This list", run: ({ show }) => show.help() },
  { keys: ["Escape"], words: "Close, or clear the selection", run: ({ show }) => show.less() },
];

/** Handles a keydown, and says whether it was meant for the player. A lab's own keys come first. */
export function handleKey(event, { lab, transport, selection, acting, show }) {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return false;
  if (isTyping(event) && event.key !== "Escape") return false;
  const name = nameOf(event);
  if (name === "Space" && event.target.closest?.("button, a, summary, [role=tab], [role=button]"))
    return false;
  const action = lab.actions.find((one) => one.key && one.key === name);
  const known = KEYS.find((one) => one.keys.includes(name));
  if (!action && !known) return false;
  event.preventDefault();
  if (action) acting.byKey(action, selection.thing);
  else known.run({ transport, selection, show }, name);
  return true;
}

function nameOf(event) {
  const key = event.key === " " ? "Space" : event.key;
  return event.shiftKey && key.startsWith("Arrow") ? `Shift+${key}` : key;
}

/** A figure's slider keeps the keys that move it. The timeline's slider leaves them to the table. */
function isTyping({ target, key }) {
  if (target.matches?.("input[type=range]"))
    return Boolean(target.closest(".free-play")) && /^(Arrow|Home|End)/.test(key);
  return Boolean(target.closest?.("input, select, textarea, [contenteditable]"));
}

const SHOWN = {
  ArrowRight: "→",
  ArrowLeft: "←",
  "Shift+ArrowRight": "Shift →",
  "Shift+ArrowLeft": "Shift ←",
  Escape: "Esc",
};

/** [[keys as shown, words]] for the help, the lab's actions last. */
export function keyList(lab) {
  const taken = new Set(lab.actions.map((action) => action.key));
  const own = KEYS.filter((one) => !one.keys.every((key) => taken.has(key))).map((one) => [
    one.shown ?? one.keys.map((key) => SHOWN[key] ?? key).join(" "),
    one.words,
  ]);
  const theirs = lab.actions
    .filter((action) => action.key)
    .map((action) => [action.key, `${action.title}${TARGETS[action.target] ?? ""}`]);
  return [...own, ...theirs];
}

const TARGETS = {
  node: " the selected node",
  nodes: " the selected node",
  link: ", the selected link",
};
