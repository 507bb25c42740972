"""The bank's Raft servers: a base that answers customers, and a subclass for each figure."""

from typing import Any, NamedTuple

from labs.catalog.raft.bank.customers import REMEMBERED, Appended, Inquiry, Overwritten
from labs.catalog.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    Entry,
    RequestVote,
    RequestVoteReply,
)
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.state import LEADER
from labs.engine.node import Context

OPENING_ENTRIES = 2  # the first no-op and the first customer's payment
DELIVERY_US = 30_000  # from the place where a message was held to its receiver
TAKEOVER_US = 175_000  # when the second leader of the stale log's scenario asks for votes


class Ballot(NamedTuple):
    term: int
    candidate: str
    answer: str  # yes, stale (the candidate's log) or late (its term)
    compared: str = ""  # what decided between the last entries: term or index
    theirs: int = 0
    own: int = 0


class Campaign(NamedTuple):
    began_us: int
    term: int
    votes: int


class BankServer(RaftNode):
    first_leader = 0  # its position among the servers

    class Memory(RaftNode.Memory):
        overwritten: Entry | None = None  # the last payment that this log lost
        overwritten_index: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if ctx.monotonic_us == 0 and ctx.me == self.config.servers[self.first_leader]:
            # Every seed gets the same first leader. With pre-vote, only a transfer is this quick.
            self.memory.transfer = True
            self.become_candidate(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Inquiry):
            self.on_inquiry(src, body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_inquiry(self, src: str, body: Inquiry, ctx: Context) -> None:
        """Terms never fall along a log, so no payment commits after an entry of a later term."""
        serial, value = self.memory.sessions.get(src, (0, None))
        if serial >= body.serial:
            ctx.send(src, ClientReply(body.serial, True, value, self.memory.leader_id))
        elif self.term_at(self.memory.commit_index) > body.term:
            ctx.send(src, Overwritten(body.serial))

    def append(self, entry: Entry, ctx: Context) -> None:
        super().append(entry, ctx)
        if entry.client:
            ctx.send(entry.client, Appended(entry.serial, entry.term))

    def store_entries(self, prev_log_index: int, entries: tuple[Entry, ...], ctx: Context) -> None:
        tail = self.disk.log[prev_log_index - self.disk.snapshot.last_included_index :]
        super().store_entries(prev_log_index, entries, ctx)
        for index, entry in enumerate(tail, prev_log_index + 1):
            if entry.client and self.term_at(index) != entry.term:
                self.memory.overwritten, self.memory.overwritten_index = entry, index

    def snapshot(self) -> dict[str, Any]:
        entry = self.memory.overwritten
        return super().snapshot() | {
            "overwritten": entry.command if entry else "",
            "overwritten_index": self.memory.overwritten_index,
        }


class RacingServer(BankServer):
    """Has an adjustable election timeout, and remembers the one that ran when a term ended."""

    class Disk(BankServer.Disk):
        timeout_us_min: int = 0  # 0: as configured

    class Memory(BankServer.Memory):
        timeout_us: int = 0
        raced_us: int = 0

    disk: Disk
    memory: Memory

    def draw_election_timeout(self, ctx: Context) -> int:
        least_us = self.disk.timeout_us_min
        self.memory.timeout_us = (
            ctx.random(least_us, 2 * least_us) if least_us else super().draw_election_timeout(ctx)
        )
        return self.memory.timeout_us

    def on_election_timeout(self, ctx: Context) -> None:
        self.memory.raced_us = self.memory.timeout_us
        super().on_election_timeout(ctx)

    def on_request_vote(self, src: str, body: RequestVote, ctx: Context) -> None:
        if body.term > self.disk.current_term > 0:
            self.memory.raced_us = 0 if self.memory.role == LEADER else self.memory.timeout_us
        super().on_request_vote(src, body, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"raced_ms": self.memory.raced_us // 1000}


class IslandServer(BankServer):
    class Disk(BankServer.Disk):
        island: str = "Ana"  # the customer who lives there

    disk: Disk

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"island": self.disk.island}


class UntimedServer(BankServer):
    """Only the action `campaign` starts an election, so the reader can take any time."""

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "election":
            self.restart_election_timer(ctx)
        else:
            super().on_timer(timer, ctx)


class HoldingServer(UntimedServer):
    """New payments and their acknowledgements wait for the reader, while heartbeats and elections
    pass. A newer message from the same sender replaces the one that waits.
    """

    class Memory(UntimedServer.Memory):
        held: dict[str, AppendEntries | AppendEntriesReply] = {}  # by sender
        lost: tuple[str, ...] = ()  # the senders whose message was dropped and not yet repeated

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.is_news(src, body):
            super().on_message(src, body, ctx)
            return
        memory = self.memory
        memory.held[src] = body
        if src in memory.lost:
            memory.lost = tuple(sender for sender in memory.lost if sender != src)
            ctx.note("resent", src=src)

    def is_news(self, src: str, body: Any) -> bool:
        match body:
            case AppendEntries():
                index, known = body.prev_log_index + len(body.entries), self.last_index
                entries = body.entries
            case AppendEntriesReply(success=True):
                index, known = body.match_index, self.memory.match_index.get(src, 0)
                entries = self.disk.log[: index - self.disk.snapshot.last_included_index]
            case _:
                return False
        is_payment = any(entry.client and entry.term == body.term for entry in entries[-1:])
        return is_payment and index > max(known, OPENING_ENTRIES)

    def on_request_vote(self, src: str, body: RequestVote, ctx: Context) -> None:
        self.lose_messages(ctx)
        super().on_request_vote(src, body, ctx)

    def on_election_timeout(self, ctx: Context) -> None:
        self.lose_messages(ctx)
        super().on_election_timeout(ctx)

    def lose_messages(self, ctx: Context) -> None:
        """What still waits when a term ends would only be rejected."""
        for src in self.memory.held:
            ctx.cancel_timer(f"deliver {src}")
        self.memory.held, self.memory.lost = {}, ()

    def release_message(self, src: str, ctx: Context) -> None:
        ctx.set_timer(f"deliver {src}", DELIVERY_US)

    def lose_message(self, src: str, ctx: Context) -> None:
        del self.memory.held[src]
        self.memory.lost = (*self.memory.lost, src)

    def postpone_heartbeat(self, ctx: Context) -> None:
        if self.memory.role == LEADER:
            ctx.set_timer("heartbeat", self.config.heartbeat_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        src = timer.removeprefix("deliver ")
        if src in self.memory.held:
            super().on_message(src, self.memory.held.pop(src), ctx)
        else:
            super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"held": tuple(self.memory.held), "lost": self.memory.lost}


class VotingServer(UntimedServer):
    """Records the reason for its last vote, and the results of its own campaigns.

    The last server leads term 1, and the first takes over in term 2, so that the scenario can leave
    the old leader with a log that is longer but less up to date.
    """

    first_leader = -1

    class Disk(UntimedServer.Disk):
        ballot: Ballot = Ballot(0, "", "")
        campaigns: tuple[Campaign, ...] = ()

    disk: Disk

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if ctx.monotonic_us == 0 and ctx.me == self.config.servers[0]:
            ctx.set_timer("take over", TAKEOVER_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "take over":
            self.become_candidate(ctx)
        else:
            super().on_timer(timer, ctx)

    def on_election_timeout(self, ctx: Context) -> None:
        campaign = Campaign(ctx.monotonic_us, self.disk.current_term + 1, votes=1)
        self.disk.campaigns = (*self.disk.campaigns, campaign)[-REMEMBERED:]
        super().on_election_timeout(ctx)

    def on_request_vote(self, src: str, body: RequestVote, ctx: Context) -> None:
        super().on_request_vote(src, body, ctx)
        if (self.disk.current_term, self.disk.voted_for) == (body.term, src):
            answer = "yes"
        elif self.log_is_up_to_date(body.last_log_index, body.last_log_term):
            answer = "late"
        else:
            answer = "stale"
            ctx.note("refused_vote", candidate=src)
        comparison = ("term", body.last_log_term, self.term_at(self.last_index))
        if body.last_log_term == self.term_at(self.last_index):
            comparison = ("index", body.last_log_index, self.last_index)
        self.disk.ballot = Ballot(body.term, src, answer, *comparison)

    def on_request_vote_reply(self, src: str, body: RequestVoteReply, ctx: Context) -> None:
        super().on_request_vote_reply(src, body, ctx)
        self.disk.campaigns = tuple(
            campaign._replace(votes=campaign.votes + 1)
            if body.vote_granted and campaign.term == body.term
            else campaign
            for campaign in self.disk.campaigns
        )

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"ballot": self.disk.ballot, "campaigns": self.disk.campaigns}
