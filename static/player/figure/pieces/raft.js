// What the pictures of Raft share: the roles, the marks of messages, and the election timeout.

const ROLES = {
  leader: { word: "leader", tone: "leader" },
  candidate: { word: "candidate", tone: "accent" },
  "pre-candidate": { word: "pre-vote", tone: "accent" },
  follower: { word: "follower", tone: "info" },
  spare: { word: "spare", tone: "info" },
  down: { word: "stopped", tone: "muted", dashed: true },
  paused: { word: "paused", tone: "warn", dashed: true },
};

export const HEARTBEAT = { tone: "leader", r: 4 };
export const VOTE_REQUEST = { tone: "accent", fill: "soft" };
export const VOTE = { tone: "accent" };

export function serversOf({ nodes }) {
  return Object.values(nodes).filter(({ kind }) => kind === "server");
}

export function roleOf({ id, status, state }) {
  const isSpare = state.role === "follower" && state.members?.length && !state.members.includes(id);
  return ROLES[status] ?? ROLES[isSpare ? "spare" : state.role] ?? ROLES.follower;
}

/** The marks of an election. Refusals and other answers are left out. */
export function electionMark(kind, { vote_granted }) {
  if (kind === "AppendEntries") return HEARTBEAT;
  if (kind === "RequestVote" || kind === "PreVote") return VOTE_REQUEST;
  return vote_granted && { ...VOTE, leg: 0 };
}

/** What is left of a server's election timeout, as a part of the longest one. */
export function timeoutLeft({ state, settings, t_us }, { id, status }) {
  const timer = status === "up" && state.timers?.[id]?.election;
  return timer ? (timer.due_us - t_us) / (1000 * settings.election_ms_max) : 0;
}

/** How many running servers believe that they lead. The first election is no failure. */
export function leaders({ state }) {
  const servers = serversOf(state);
  const count = servers.filter((node) => roleOf(node) === ROLES.leader).length;
  const isStarting = servers.every((node) => node.state.term <= 1 && lastIndex(node) === 0);
  return isStarting ? null : count;
}

export function lastIndex({ state }) {
  return state.log_first + state.log.length - 1;
}
