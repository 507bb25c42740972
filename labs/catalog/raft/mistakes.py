"""Feedback for the likely wrong predictions about a Raft cluster."""

from collections.abc import Collection, Mapping, Sequence

from labs.catalog.raft.messages import AppendEntriesReply, Entry
from labs.engine.events import FaultEvent, MessageEvent
from labs.engine.measures import NONE, Mistakes, Moment, milliseconds
from labs.engine.process import PAUSED, UP

Logs = Mapping[str, Mapping[int, Entry]]


def explain_absent(moment: Moment) -> Mistakes:
    for server in moment.simulation.servers:
        status = moment.simulation.processes[server].status
        if status == PAUSED:
            yield (
                server,
                f"{server} is paused and sends no heartbeats, so nobody follows it, whatever it "
                "believes.",
            )
        elif status != UP:
            yield server, f"{server} has stopped, so it can neither ask for votes nor lead."


def explain_leader(moment: Moment, winner: str, timeout_us: int, logs: Logs) -> Mistakes:
    """`logs` are those at `timeout_us`, when the winner timed out."""
    yield from explain_absent(moment)
    yield NONE, "An election needs only a majority of the servers. Count those that still run."
    faults_us = [event.t_us for event in moment.events if isinstance(event, FaultEvent)]
    since_us = max((at_us for at_us in faults_us if at_us < timeout_us), default=0)
    timeouts = moment.notes("lost_patience", "election_started")
    earlier = {note.node for note in timeouts if since_us < note.t_us < timeout_us}
    ends = {
        server: max(((entry.term, index) for index, entry in log.items()), default=(0, 0))
        for server, log in logs.items()
    }
    for server, end in ends.items():
        if server not in earlier:
            yield (
                server,
                f"Another server that can win times out before {server} does, and asks for the "
                "votes first.",
            )
        elif end < ends[winner]:
            yield (
                server,
                f"{server} times out early, but a server whose log is more up to date refuses to "
                "vote for it.",
            )
        else:
            yield server, f"{server} times out early, but a majority must also agree to elect it."


def explain_no_leader(moment: Moment, running: Sequence[str]) -> Mistakes:
    yield from explain_absent(moment)
    for server in running:
        yield (
            server,
            f"Count the votes that {server} can get. It needs a majority of all members, "
            "including those that have stopped.",
        )


def explain_electable(
    moment: Moment, ends: Mapping[str, tuple[int, int]], winners: Collection[str]
) -> Mistakes:
    """`ends` are the last index and term of each running server."""
    yield from explain_absent(moment)
    for server, (index, term) in ends.items():
        if server in winners:
            reason = (
                "That is at least as up to date as the logs of a majority, counting its own, and "
                "it needs no more."
            )
        elif any(other_term > term for _, other_term in ends.values()):
            reason = (
                "A server whose last term is higher refuses its vote, however long this log is."
            )
        else:
            reason = (
                "With the same last term, a server with a longer log refuses its vote, and a "
                "stopped server gives none."
            )
        yield server, f"The log of {server} ends at index {index} in term {term}. {reason}"


def explain_takeover(moment: Moment, waited_us: int, took_us: int) -> Mistakes:
    parameters = moment.simulation.parameters
    waited_ms, took_ms, trip_ms = waited_us / 1000, took_us / 1000, 2 * parameters["latency_ms"]
    yield waited_ms, "That is when the election timeout expires, but the server has no votes yet."
    yield took_ms - waited_ms, "That is the election alone, which begins only after a timeout."
    if parameters["pre_vote"]:
        yield (
            took_ms - trip_ms,
            "That is one round trip short: pre-vote and the real vote each go out and come back.",
        )
    else:
        yield took_ms + trip_ms, "That includes a round trip for pre-vote, which is off."
    yield (
        took_ms - trip_ms / 2,
        "The request for votes has arrived by then, but the votes must still travel back.",
    )


def explain_term(moment: Moment, terms: Collection[int]) -> Mistakes:
    highest = max(terms)
    if moment.simulation.parameters["pre_vote"]:
        for timeouts in range(1, len(moment.notes("lost_patience")) + 1):
            yield (
                highest + timeouts,
                "With pre-vote, a timeout alone starts no term. Ask whether a majority can say "
                "yes.",
            )
    elif min(terms) < highest:
        yield min(terms), "Without pre-vote, a server needs nobody's answer to start a new term."
        yield (
            min(terms) + 1,
            "A candidate that gets no votes times out again, in a new term each time.",
        )
        yield (
            highest - min(terms),
            "That counts the timeouts, without the term that the server began in.",
        )
        yield highest + 1, "A wait that has not ended yet starts no new term."


def explain_commit_index(held: Sequence[int], needed: int) -> Mistakes:
    """`held` says how far each log reaches, longest first."""
    yield held[-1], "Every server has that entry, but the leader does not wait for all of them."
    for index in held:
        count = sum(other >= index for other in held)
        stored = f"Entry {index} is on {count} of the {len(held)} servers, counting the leader"
        if count < needed:
            yield index, f"{stored}, which is no majority of all members."
        else:
            yield index, f"{stored}, but a later entry is on a majority too."


def explain_entries_lost(logs: Logs, gone: Collection[tuple[int, int]]) -> Mistakes:
    entries = [(index, entry.term) for log in logs.values() for index, entry in log.items()]
    yield 0, "An entry is safe only once it is committed. Compare the terms at each index."
    yield (
        sum(entry in gone for entry in entries),
        "That counts an entry once for each server that holds it.",
    )
    lost_term = max(term for _, term in gone)
    yield (
        len({entry for entry in entries if entry[1] > lost_term}),
        "That is how many entries are of a higher term, but the newer leader never overwrites "
        "its own log.",
    )


def explain_commit_delay(
    moment: Moment, leader: str, index: int, appended_us: int, needed: int
) -> Mistakes:
    delays_us: dict[str, list[int]] = {}
    for event in moment.events:
        if isinstance(event, MessageEvent) and (event.dst, event.fate) == (leader, "delivered"):
            reply = event.body
            if (
                isinstance(reply, AppendEntriesReply)
                and reply.success
                and reply.match_index >= index
            ):
                delays_us.setdefault(event.src, []).append(event.arrives_us - appended_us)
    yield 0, "The leader's own log is not enough to commit an entry."
    for count, delay_us in enumerate(sorted(map(min, delays_us.values())), 1):
        if count != needed:
            share = "not yet a majority" if count < needed else "more than a majority needs"
            yield (
                float(milliseconds(delay_us)),
                f"By then {count + 1} servers are known to have the entry, counting the leader, "
                f"which is {share}.",
            )


def explain_repair(entries: str, snapshot: str) -> Mistakes:
    yield (
        entries,
        "The leader can send only entries that it still has. Compare where its log begins with "
        "where theirs end.",
    )
    yield (
        snapshot,
        "A leader sends its snapshot only if it has deleted an entry that the follower lacks.",
    )
