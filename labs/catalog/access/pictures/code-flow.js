// The latest login at Prints as a sequence diagram, from what each party says that it has sent.
import {
  definePicture,
  drawOutcome,
  lifelines,
  progressOf,
  sequenceArrow,
} from "/static/player/drawing.js";

const TOP = 78;

function messagesOf({ nodes }) {
  const all = Object.values(nodes).flatMap(({ id: src, state }) =>
    (state.flow ?? []).map((sent) => ({ ...sent, src })),
  );
  const latest = Math.max(...all.map(({ flow }) => flow));
  return all.filter(({ flow }) => flow === latest).sort((a, b) => a.step - b.step);
}

function outcomeOf({ state: { nodes }, constants: { flow_steps } }, last, arrived) {
  const pending = (result) => [
    result,
    { words: `${last?.step ?? 0} of ${flow_steps}`, tone: "muted" },
  ];
  if (!last) return pending("Alice wants to log in at Prints");
  if (nodes.identity.status === "down")
    return ["Nobody can log in", { words: "✗ outage", tone: "warn" }];
  if (last.step < flow_steps || !arrived) return pending("Alice is logging in at Prints");
  const refused = last.words.startsWith("refused");
  if (last.dst === "Mallory")
    return refused
      ? ["Mallory gets no token", { words: "✓ attack failed", tone: "ok" }]
      : ["Mallory has Alice's token", { words: "✗ attack worked", tone: "bad" }];
  return refused
    ? ["Prints gets no token", { words: "✗ refused", tone: "bad" }]
    : ["Prints never saw a password", { words: "✓ logged in", tone: "ok" }];
}

function draw(scene, view) {
  const { state, narrow } = view;
  const { verifier } = state.nodes.Prints.state;
  const row = narrow ? 32 : 42;
  const bottom = TOP + (view.constants.flow_steps - 1) * row + 10;
  const parties = [
    {
      id: "Prints",
      title: "Prints",
      lines: [verifier ? `${narrow ? "secret" : "verifier"} ${verifier}` : "printing app"],
    },
    { id: "Alice", title: "Browser", lines: ["Alice's"] },
    {
      id: "identity",
      title: narrow ? "Server" : "Authorisation",
      lines: [narrow ? "at Photos" : "server"],
      tone: "highlight",
    },
    { id: "Mallory", title: "Mallory", lines: ["her app"], tone: "accent" },
  ];
  const xs = lifelines(scene, view, parties, bottom);
  const messages = messagesOf(state);
  let part = 1;
  for (const { flow, step, src, dst, words } of messages) {
    part = progressOf(view, ({ fields }) => fields.flow?.id === flow && fields.flow.step === step);
    const tone = [src, dst].includes("Mallory") ? "accent" : "info";
    const label = `${step}. ${narrow ? words : words.replace(/^cookie$/, "her login cookie")}`;
    sequenceArrow(scene, view, [xs[src], xs[dst]], TOP + (step - 1) * row, label, {
      tone,
      part,
    });
  }
  return drawOutcome(scene, view, bottom, ...outcomeOf(view, messages.at(-1), part === 1));
}

function describe(view) {
  const names = { Prints: "Prints", Alice: "Browser", identity: "Authorisation server" };
  const messages = messagesOf(view.state);
  const last = messages.at(-1);
  const hasArrived = !view.state.flight.some(({ fields }) => fields.flow?.id === last?.flow);
  const [result, verdict] = outcomeOf(view, last, hasArrived);
  const { verifier } = view.state.nodes.Prints.state;
  const secret = verifier ? ` Prints keeps the secret verifier ${verifier}.` : "";
  const items = messages.map(
    ({ step, src, dst, words }) =>
      `${step}. ${names[src] ?? src} to ${names[dst] ?? dst}: ${words}`,
  );
  return {
    summary: `${result} (${verdict.words}).${secret}`,
    parts: [{ title: "Messages of the latest login", items }],
  };
}

export default definePicture(draw, {}, describe);
