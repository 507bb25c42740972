// What the servers' events say: which writes are ordered, and what each person sees.

export const SERVERS = ["A", "B", "C"];
export const PEOPLE = { A: "Ana", B: "Ben", C: "Carla" };

/** Whether the event `later` knows of `earlier`, or is that event. */
export const knows = (later, earlier) =>
  earlier.vector.every((count, index) => count <= later.vector[index]);

export const formatVector = ({ vector }) => `(${vector.join(",")})`;

/** `field` is "events" or "last_try". Everything is in the order of real time. */
export function readHistory({ state }, field = "events") {
  const events = SERVERS.flatMap((server) =>
    state.nodes[server].state[field].map(({ at_us, name, vector, lamport, cause, title }) => {
      return { at_us, name, vector, lamport, cause, title, server };
    }),
  ).sort((a, b) => a.at_us - b.at_us || a.lamport - b.lamport);
  const writes = events.filter(({ title }) => title);
  const conflicts = writes.flatMap((later, index) =>
    writes
      .slice(0, index)
      .filter((earlier) => !knows(later, earlier))
      .map((earlier) => [earlier, later]),
  );
  return { events, writes, conflicts, messages: events.filter(({ cause }) => cause).length };
}

/** The newest write, after the latest one that it missed, or else after the one before it. */
export function choosePair({ writes, conflicts }) {
  const newest = writes.at(-1);
  const conflict = conflicts.findLast(([, later]) => later === newest);
  return { pair: conflict ?? writes.slice(-2), isConcurrent: Boolean(conflict) };
}

/** A title is final once everybody has written, and it has replaced all other titles. */
export function readScreen({ state }, { writes }, server) {
  const titles = state.nodes[server].state.title.split(" or ").filter(Boolean);
  const newest = writes.at(-1);
  const isFinal =
    SERVERS.every((id) => writes.some((write) => write.server === id)) &&
    writes.every((write) => knows(newest, write)) &&
    titles.join() === newest.title;
  return { titles, isFinal };
}

export function describeTry({ messages, conflicts }) {
  const count = (number, thing) => `${number} ${thing}${number === 1 ? "" : "s"}`;
  return `${count(messages, "message")}, ${count(conflicts.length, "concurrent pair")}`;
}
