// What Ana and Ben did to their list, and what each sync made of it.
import { keepTries } from "/static/player/drawing.js";

export const POLICIES = { last: "Last write wins", names: "By name", tags: "By tag" };
const WORST_FIRST = ["lost", "undone", "blocked", "returned", "kept"];
const DONE = { add: "added", delete: "deleted", blocked: "added" };

export const readPolicy = ({ state, constants }) => state.nodes[constants.phones[0]].state.policy;

export const isSyncing = ({ state }) => state.flight.length > 0;

/** `verdicts` are those of the latest sync, until somebody edits again. */
export function listPhones(view) {
  const nodes = view.constants.phones.map((id) => view.state.nodes[id]);
  const isSettled = !isSyncing(view) && nodes.every(({ state }) => !state.deeds.length);
  return nodes.map(({ id, state }) => ({
    id,
    name: id[0].toUpperCase() + id.slice(1),
    items: state.items,
    deeds: state.deeds,
    version: state.version,
    history: state.verdicts,
    syncs: state.syncs,
    verdicts: isSettled ? state.verdicts.filter(({ sync }) => sync === state.syncs) : [],
  }));
}

/** One item on one phone: whether it is on the list, and the remark under its name. */
export function readItem(view, phone, item) {
  const policy = readPolicy(view);
  const stored = phone.items.find((one) => one.item === item);
  const deed = phone.deeds.find((one) => one.item === item);
  const fate = phone.verdicts.find((one) => one.item === item)?.fate;
  const isListed = Boolean(stored?.is_listed);
  const look = (tone, remark) => ({
    isListed,
    isStruck: !isListed && tone !== "plain",
    tone,
    remark,
  });
  if (policy === "tags") {
    const tags = listTags(view, item, stored, deed);
    const isNew = deed || tags.some(({ isRemoved }) => isRemoved);
    const tone = isNew ? (isListed ? "info" : "muted") : "plain";
    return { ...look(tone, nameTags(tags)), tags };
  }
  if (fate === "lost") return look("bad", "lost");
  if (fate === "undone") return look("bad", "came back");
  if (stored && !isListed) return look(deed?.verb === "blocked" ? "bad" : "muted", "tombstone");
  if (deed?.verb === "delete") return look("muted", "deleted");
  const tone = deed || fate === "returned" ? "info" : "plain";
  return look(tone, deed ? "added" : "");
}

/** The tags that a deletion has just removed, here or through the sync, and those that are left. */
function listTags(view, item, stored, deed) {
  const split = (one) => (one?.tags ? one.tags.split(", ") : []);
  const edits = [deed, ...listPhones(view).flatMap(({ verdicts }) => verdicts)];
  const removed = edits.filter((one) => one?.item === item && one.verb === "delete").flatMap(split);
  return [
    ...[...new Set(removed)].map((name) => ({ name, isRemoved: true })),
    ...split(stored).map((name) => ({ name, isRemoved: false })),
  ];
}

const nameTags = (tags) =>
  tags.map(({ name, isRemoved }) => `tag ${name}${isRemoved ? " removed" : ""}`).join(", ");

const findWorst = (verdicts) =>
  verdicts.toSorted((a, b) => WORST_FIRST.indexOf(a.fate) - WORST_FIRST.indexOf(b.fate))[0];

export function describePerson({ deeds, verdicts }) {
  const last = deeds.at(-1);
  if (last?.verb === "blocked") return { tone: "bad", outcome: `I can't add ${last.item} again` };
  if (deeds.length > 2) return { tone: "plain", outcome: `I made ${deeds.length} edits` };
  if (last) {
    const edits = deeds.map(({ verb, item }) => `${DONE[verb]} ${item}`);
    return { tone: "plain", outcome: `I ${edits.join(" and ")}` };
  }
  if (!verdicts.length) return { tone: "plain", outcome: "I have no new edits" };
  const { fate, item } = findWorst(verdicts);
  return {
    lost: { tone: "bad", outcome: `Where is my ${item}?` },
    undone: { tone: "bad", outcome: `I deleted ${item}, and it's back!` },
    blocked: { tone: "bad", outcome: `I can't add ${item} again` },
    returned: { tone: "ok", outcome: `So we need ${item} again` },
    kept: { tone: "ok", outcome: "All my edits are there" },
  }[fate];
}

function summarise(verdicts) {
  const { fate, item, name } = findWorst(verdicts);
  return {
    lost: { tone: "bad", result: `✕ ${name}'s ${item} was lost` },
    undone: { tone: "bad", result: `✕ deleted ${item} came back` },
    blocked: { tone: "bad", result: `✕ ${item} can't be added again` },
    returned: { tone: "ok", result: `✓ the new ${item} stayed` },
    kept: { tone: "ok", result: "✓ no edit was lost" },
  }[fate];
}

/** The syncs that carried an edit, also under earlier policies, the oldest first. */
export function listSyncs(view) {
  const phones = listPhones(view);
  const finished = Math.min(...phones.map(({ syncs }) => syncs));
  const verdicts = phones.flatMap(({ name, history }) => history.map((one) => ({ ...one, name })));
  const numbers = [...new Set(verdicts.map(({ sync }) => sync))].sort((a, b) => a - b);
  const syncs = numbers
    .filter((number) => number <= finished)
    .map((number) => ({
      number,
      policy: POLICIES[readPolicy(view)],
      ...summarise(verdicts.filter(({ sync }) => sync === number)),
    }));
  return keepTries(view, "syncs", syncs);
}

/** A number of the latest sync. It has no value while there are newer edits. */
export const countFate = (fate) => (view) => {
  const verdicts = listPhones(view).flatMap((phone) => phone.verdicts);
  return verdicts.length ? verdicts.filter((verdict) => verdict.fate === fate).length : null;
};
