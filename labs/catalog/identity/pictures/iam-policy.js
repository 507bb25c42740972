// Each call that is made with the role has a gate before its file, and the policy opens or shuts it.
import {
  between,
  chooseFont,
  circle,
  definePicture,
  drawGate,
  drawIcon,
  drawTag,
  inFlight,
  path,
  text,
} from "/static/player/drawing.js";

const CALLERS = {
  lambda: { title: "The function", icon: "server", tone: "info" },
  thief: { title: "Mallory, with its key", icon: "attacker", tone: "accent" },
};
const VERBS = { GetObject: "Get", PutObject: "Put", DeleteObject: "Delete", ListBucket: "List" };

function drawPolicy(scene, view, policy, row) {
  for (let i = 0; i < 3; i++) {
    const { effect, action, resource } = policy[i] ?? {};
    const tag = effect
      ? {
          icon: effect === "Allow" ? "key" : "lock",
          text: `${i + 1}. ${effect} ${action} on ${resource}`,
          tone: effect === "Allow" ? "token" : "warn",
        }
      : { text: `${i + 1}. No explicit deny`, tone: "muted", dashed: true };
    drawTag(scene, view, { x: view.width / 2, y: (i + 0.5) * row }, tag);
  }
  return 3 * row + 6;
}

function describeDecision({ result, statement }) {
  if (!result) return "";
  if (!statement) return "no match";
  return `${result === "allowed" ? "allowed" : "denied"} by ${statement}`;
}

/** The caller's line ends at a shut gate, and goes on to the file behind an open one. */
function drawCall(scene, view, call, y, row) {
  const { caller, action, resource, result } = call;
  const { tone } = CALLERS[caller];
  const font = chooseFont(view);
  const isAllowed = result === "allowed";
  const verdict = isAllowed === (caller === "lambda") ? "ok" : "bad";
  const [left, right] = view.narrow ? [132, 106] : [170, 130];
  const [from, file] = [left, view.width - right].map((x) => ({ x, y }));
  const gate = between(from, file, 0.45);
  const words = `${VERBS[action.slice(3)]} ${resource.replace("shop-", "")}`;
  text(scene, 2, y, words, { ...font, anchor: "start" });
  path(scene, [from, file], { tone: "empty" });
  path(scene, [from, isAllowed ? file : gate], { tone, thick: true });
  const hop = inFlight(view).find(
    ({ src, fields }) => src === caller && fields.action === action && fields.resource === resource,
  );
  if (hop) circle(scene, between(from, gate, hop.part), 5, { tone, fill: "solid", layer: "marks" });
  const blocked = result === "explicit deny" && "warn";
  drawGate(scene, gate, row / 2 - 2, { isOff: isAllowed, blocked });
  drawIcon(scene, file, "file", row - 6, isAllowed ? verdict : "plain");
  if (!result) return;
  const said = `${verdict === "ok" ? "✓" : "✕"} ${describeDecision(call)}`;
  text(scene, file.x + 15, y, said, { ...font, anchor: "start", tone: verdict });
}

function draw(scene, view) {
  const { policy, decisions } = view.state.nodes.cloud.state;
  const row = view.narrow ? 23 : 30;
  let y = drawPolicy(scene, view, policy, row) - 4;
  for (const [id, { title, icon, tone }] of Object.entries(CALLERS)) {
    drawIcon(scene, { x: 11, y: y + row / 2 }, icon, row - 5, tone);
    text(scene, 28, y + row / 2, title, { ...chooseFont(view), anchor: "start", strong: true });
    for (const call of decisions.filter(({ caller }) => caller === id)) {
      y += row;
      drawCall(scene, view, call, y + row / 2, row);
    }
    y += row;
  }
  return y;
}

function countDenied({ state }) {
  const own = state.nodes.cloud.state.decisions.filter(({ caller }) => caller === "lambda");
  if (own.some(({ result }) => !result)) return null;
  return own.filter(({ result }) => result !== "allowed").length;
}

function describe({ state }) {
  const { policy, decisions } = state.nodes.cloud.state;
  const items = policy.map(
    ({ effect, action, resource }, i) => `${i + 1}. ${effect} ${action} on ${resource}`,
  );
  const rows = decisions.map(({ caller, action, resource, result, statement }) => [
    CALLERS[caller].title,
    `${action} on ${resource}`,
    result || "not tried yet",
    statement || "none",
  ]);
  return {
    summary: `The policy allows ${decisions.filter(({ result }) => result === "allowed").length} of ${decisions.length} calls.`,
    parts: [
      { title: "The policy", items },
      { title: "Calls", columns: ["Caller", "Call", "Result", "Statement"], rows },
    ],
  };
}

export default definePicture(draw, { denied: countDenied }, describe);
