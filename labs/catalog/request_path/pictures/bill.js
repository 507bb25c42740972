// A lesson may show the number `bill` beside any figure of this lab.

/** What a month would cost if it were like the last seconds. */
export function bill({ state }) {
  const running = Object.values(state.nodes).filter(({ status }) => status !== "down");
  return running.reduce((sum, node) => sum + (node.state.cost ?? 0), 0);
}
