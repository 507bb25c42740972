// @ts-check
// The facts that the election with a stale log draws, quotes and describes.
import { roleOf } from "/static/player/drawing.js";
import { countQuorum, describeLog, listServers, readCustomer, readLog } from "./bank-model.js";

/** @import { Fields, Node, Tone, View } from "/static/player/figure/types.js" */

/** @type {Record<string, {word: string, reason: string[], tone: Tone}>} */
const ANSWERS = {
  own: { word: "✓ Me", reason: ["vote", "for me!"], tone: "ok" },
  yes: { word: "✓ Yes", reason: ["your log", "will do"], tone: "ok" },
  blind: { word: "✓ Yes", reason: ["I did not", "check"], tone: "ok" },
  stale: { word: "✕ No", reason: ["your log", "is stale"], tone: "bad" },
  late: { word: "✕ No", reason: ["that term", "is taken"], tone: "bad" },
};

/**
 * The elections that the reader has started, the latest first.
 * @param {View} view
 */
export function listCampaigns(view) {
  /** @type {Fields[]} */
  const campaigns = listServers(view).flatMap(({ id, state }) =>
    state.campaigns.map((/** @type {Fields} */ { began_us, term, votes }) => {
      const hasWon = votes >= countQuorum(view);
      const isOver = view.t_us > began_us + 2500 * view.settings.latency_ms;
      const result = `${id} ${hasWon ? "won" : "lost"} with ${votes}`;
      return { id, began_us, term, votes, hasWon, isOver, result };
    }),
  );
  return campaigns.sort((a, b) => b.began_us - a.began_us);
}

/**
 * The server's answer in the latest election, if it has given one.
 * @param {View} view
 * @param {Node} server
 */
export function readAnswer(view, server) {
  const [campaign] = listCampaigns(view);
  if (campaign?.id === server.id) return ANSWERS.own;
  const { term, candidate, answer, compared, theirs, own } = server.state.ballot;
  if (term !== campaign?.term || candidate !== campaign.id) return undefined;
  if (answer === "yes" && !view.settings.log_check) return ANSWERS.blind;
  if (answer === "late" || !compared) return ANSWERS[answer];
  const sign = "<=>"[Math.sign(theirs - own) + 1];
  return { ...ANSWERS[answer], reason: [`last ${compared}`, `${theirs} ${sign} my ${own}`] };
}

/** @param {View} view */
export function summarise(view) {
  const [campaign] = listCampaigns(view);
  if (!campaign) return `A new leader needs ${countQuorum(view)} votes`;
  if (!campaign.isOver) return `${campaign.id} asks for votes`;
  return `${campaign.result} of ${view.settings.nodes} votes`;
}

/** @param {View} view */
export function countVotes(view) {
  const [campaign] = listCampaigns(view);
  return campaign?.id === "n5" && campaign.isOver ? campaign.votes : null;
}

/** @param {View} view */
export function countErased(view) {
  return listServers(view).filter(hasLostAna).length;
}

/** @param {Node} server */
export const hasLostAna = ({ state }) => state.overwritten.startsWith("Ana");

/**
 * @param {View} view
 * @returns {ReturnType<typeof readCustomer>}
 */
export function readAna(view) {
  const ana = readCustomer(view, "Ana");
  const holders = listServers(view).filter((server) =>
    readLog(server).some(({ client }) => client === "Ana"),
  );
  if (ana.tone !== "ok") return ana;
  if (holders.length < countQuorum(view))
    return { ...ana, outcome: "paid, but her €40 is gone", tone: "bad" };
  return { ...ana, outcome: `${ana.outcome}, in ${holders.length} logs` };
}

/** @param {View} view */
export function describe(view) {
  const rows = listServers(view).map((server) => {
    const answer = readAnswer(view, server);
    const vote = answer ? `${answer.word}: ${answer.reason.join(" ")}` : "none";
    return [server.id, roleOf(server).word, describeLog(server), vote];
  });
  const campaigns = listCampaigns(view).filter(({ isOver }) => isOver);
  return {
    summary: `${summarise(view)}. Ana: ${readAna(view).outcome}.`,
    parts: [
      { title: "Servers", columns: ["Server", "Role", "Log", "Vote"], rows },
      { title: "Elections", items: campaigns.map(({ term, result }) => `Term ${term}: ${result}`) },
    ],
  };
}
