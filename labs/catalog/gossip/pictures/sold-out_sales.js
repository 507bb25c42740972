// Who has heard of the latest sale, and what each rumour has cost.
import { keepTries } from "/static/player/drawing.js";

const readSales = (view) => view.state.nodes[view.constants.owner].state.heard;

export const isSpreading = ({ state }) =>
  state.flight.some(({ type }) => type === "Rumour") ||
  Object.values(state.nodes).some((node) => node.status !== "down" && node.state.telling);

/** `heard` says how a node learned of the latest sale, if it has. */
export function listReplicas(view) {
  const latest = readSales(view).at(-1);
  return Object.values(view.state.nodes).map(({ id, status, state }) => {
    const heard = state.heard.find(({ sale }) => sale === latest?.sale);
    const isDown = status === "down";
    const isTelling = Boolean(state.telling) && !isDown;
    return { id, heard, isDown, isTelling, isStale: Boolean(latest) && !heard };
  });
}

/** The run's latest sales, with what their rumours alone achieved. */
export function listSales(view) {
  const nodes = Object.values(view.state.nodes);
  const all = nodes.flatMap(({ state }) => state.heard).filter(({ is_repair }) => !is_repair);
  return readSales(view).map(({ sale, tick, fan_out, rounds }, index, sales) => {
    const told = all.filter((heard) => heard.sale === sale);
    return {
      sale,
      tick,
      label: `${fan_out} × ${rounds}`,
      reached: told.length,
      missed: nodes.length - told.length,
      sent: told.reduce((sum, { sent }) => sum + sent, 0),
      took: Math.max(...told.map((heard) => heard.tick)) - tick,
      isOver: index < sales.length - 1 || !isSpreading(view),
    };
  });
}

/** Also those of earlier runs, the oldest first. */
export function listTries(view) {
  const sales = listSales(view);
  const finished = sales.filter(({ isOver }) => isOver);
  const identify = ({ sale, tick, label }) => `${sale} ${tick} ${label}`;
  return [...keepTries(view, "sales", finished, identify), ...sales.slice(finished.length)];
}

/** Ben is served by a stale replica if one is running. */
export function describeBen(view) {
  if (!readSales(view).length) return { tone: "plain", outcome: "One jacket is left" };
  const stale = listReplicas(view).find(({ isStale, isDown }) => isStale && !isDown);
  if (!stale) return { tone: "ok", outcome: "I see that it's sold out" };
  if (isSpreading(view)) return { tone: "warn", outcome: "Is the jacket still there?" };
  return { tone: "bad", outcome: `${stale.id} offers me a sold jacket`, at: stale.id };
}

/** A guide judges a rumour when it has ended, so until then these numbers have no value. */
const afterRumour = (count) => (view) => (listSales(view).at(-1)?.isOver ? count(view) : null);

export const NUMBERS = {
  stale: afterRumour((view) => listReplicas(view).filter(({ isStale }) => isStale).length),
  // Once anti-entropy has helped, the rumour's messages are no longer the whole cost.
  sent: afterRumour((view) =>
    listReplicas(view).some(({ heard }) => heard?.is_repair) ? null : listSales(view).at(-1).sent,
  ),
  stopped: (view) => listReplicas(view).filter(({ isDown }) => isDown).length,
};
