// What the pictures of the order pipeline share.
import { server } from "/static/player/drawing.js";

export function consumersOf(state) {
  return Object.values(state.nodes).filter(({ id }) => /^pay\d$/.test(id));
}

/** The broker names the group itself as the reader of a partition that no consumer has. */
export function consumerName(id) {
  return id === "payment" ? "nobody" : id.replace("pay", "Consumer ");
}

/** A consumer of payment, with the event that it is working on. */
export function consumer(scene, view, area, node, isStuck = false) {
  const { role } = node.state;
  // beside offsets, the number of an order would read as one of them
  const says = view.show.commits ? node.state.says?.replace(/ #\d+/, "'s order") : node.state.says;
  const isCrashed = role === "crashed";
  const waiting = isStuck
    ? { text: "waits to retry", tone: "bad" }
    : { text: "idle", tone: "muted" };
  server(scene, view, area, {
    node,
    title: consumerName(node.id),
    tone: isCrashed ? "bad" : says ? "info" : "plain",
    lines: [isCrashed ? { text: "crashed", tone: "bad" } : says || waiting],
  });
}

/** "Ana's order #3", as notes name an event, becomes "Ana #3", as the broker labels it. */
export function labelOf({ fields }) {
  return fields.what.replace(/'s \w+/, "");
}

/** The look of `traffic` for messages of one kind. */
export function only(wanted, style = {}) {
  return (kind) => kind === wanted && style;
}

export function describeConsumer({ id, status, state }) {
  const work = state.says ? `works on ${state.says}` : "is waiting";
  const trouble = { down: "is stopped", paused: "is paused" }[status];
  return `${consumerName(id)} ${trouble ?? (state.role === "crashed" ? "has crashed" : work)}.`;
}
