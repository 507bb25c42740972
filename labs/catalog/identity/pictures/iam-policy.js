// A role's policy, and below it each call that was made with the role and the decision on it.
import { definePicture, LABEL, NOTE, rect, SMALL, text } from "/static/player/drawing.js";

const [ROW, STATEMENTS] = [18, 3];
const CALLERS = {
  lambda: "The function needs",
  thief: "Mallory tries, with the function's credentials",
};

function draw(scene, view) {
  const { policy, decisions } = view.state.nodes.cloud.state;
  const span = Math.min(view.width - 4, 520);
  const left = (view.width - span) / 2;
  const code = { ...LABEL, mono: !view.narrow };
  const row = (y, x, action, resource) => {
    text(scene, left + x, y, action, code);
    text(scene, left + x + (view.narrow ? 107 : 130), y, resource, code);
  };
  text(scene, left, 8, "The statements of the role's policy", { ...LABEL, strong: true });
  rect(scene, { x: left, y: 18, width: span, height: STATEMENTS * ROW + 4 }, { tone: "highlight" });
  for (const [i, { effect, action, resource }] of policy.entries()) {
    const y = 20 + (i + 0.5) * ROW;
    text(scene, left + 8, y, `${i + 1}. ${effect}`, { ...LABEL, strong: true });
    row(y, 80, action, resource);
  }
  if (policy.length < STATEMENTS)
    text(scene, left + 8, 20 + (STATEMENTS - 0.5) * ROW, `${STATEMENTS}. Deny nothing`, NOTE);
  let y = 16 + STATEMENTS * ROW;
  for (const [caller, heading] of Object.entries(CALLERS)) {
    y += ROW + 2;
    text(scene, left, y, heading, { ...LABEL, strong: true });
    for (const call of decisions.filter((row) => row.caller === caller)) {
      const { action, resource, result: decision, statement: by } = call;
      y += ROW;
      const isAllowed = decision === "allowed";
      const isRight = isAllowed === (caller === "lambda");
      const tone = decision ? (isRight ? "ok" : "bad") : "muted";
      const area = { x: left, y: y - ROW / 2 + 1, width: span, height: ROW - 2 };
      rect(scene, area, { tone, fill: "tint", radius: 3 });
      row(y, 4, action, resource);
      const cause = view.narrow ? `(no. ${by})` : `by statement ${by}`;
      const words = by ? `${isAllowed ? "allowed" : "denied"} ${cause}` : decision;
      const said = decision ? `${isRight ? "✓" : "⚠"} ${words}` : "asking";
      text(scene, left + span - 4, y, said, { ...SMALL, anchor: "end", strong: true, tone });
    }
  }
  return y + ROW / 2 + 2;
}

export default definePicture(draw);
