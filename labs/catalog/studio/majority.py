"""A database shard that elects its leader and commits its writes by majority, and its witness.

Every replica and every witness has one vote. The rules keep a shard from having two leaders, and
from losing a write that it acknowledged:

- The leader acknowledges a write once a majority has it.
- The leader holds a lease, which ends a second after the last heartbeat that a majority answered.
  It then steps down. Nobody votes for a second after hearing from a leader, so the lease is over
  before a successor can win.
- A voter has one vote in each term, and gives it only to a log that is as new as its own.
- A candidate casts its own vote last, so a minority does not raise its term again and again.

A witness stores no data. The leader tells it the length of the log only while the replicas in
contact are no majority by themselves. It then refuses to vote for a replica that lacks those
writes, so the shard stops if the only replica that has them is lost.

Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014). Here a
follower adopts the leader's whole log, so the term of a log is that of the leader that sent it.
"""

from typing import Any, ClassVar

import msgspec

from labs.catalog.studio.database import SILENCE_US, Database, Log
from labs.catalog.studio.server import StudioServerConfig
from labs.engine.node import Context
from labs.parts.servers.server import LOOK_US

NO_MAJORITY = "no majority"
CAMPAIGN_US = LOOK_US // 2  # a candidate asks again so often


class Append(msgspec.Struct, frozen=True, array_like=True, tag="Append"):
    """Without a log it is only a heartbeat. `sent_us` comes back with the reply."""

    trace: int
    term: int
    log: Log | None
    sent_us: int


class Appended(msgspec.Struct, frozen=True, array_like=True, tag="Appended"):
    trace: int
    term: int
    length: int
    sent_us: int


class RequestVote(msgspec.Struct, frozen=True, array_like=True, tag="RequestVote"):
    trace: ClassVar[int] = 0
    term: int
    log_term: int
    length: int
    sent_us: int


class Vote(msgspec.Struct, frozen=True, array_like=True, tag="Vote"):
    trace: ClassVar[int] = 0
    term: int
    granted: bool
    sent_us: int


class MajorityDatabase(Database):
    """Timers besides those of its base: `lease`."""

    without_leader = NO_MAJORITY

    class Disk(Database.Disk):
        voted_for: str = ""
        log_term: int = 0

    class Memory(Database.Memory):
        heard_us: int = 0  # from a leader, or from the candidate that got its vote
        rival_term: int = 0  # the highest term in which a voter has refused it
        contacts: dict[str, int] = {}  # by voter: when the last message that it answered was sent
        lengths: dict[str, int] = {}  # by voter: how much of this term's log it has

    disk: Disk
    memory: Memory

    def count_needed(self) -> int:
        """How many others make a majority with it."""
        return (len(self.config.voters) + 1) // 2

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.heard_us = ctx.monotonic_us
        if self.leads():
            self.renew_contacts(ctx)

    def on_reconfigure(self, old: StudioServerConfig, ctx: Context) -> None:
        """An edit changes the voters at once, and the leader gets time to reach the new ones."""
        super().on_reconfigure(old, ctx)
        if (old.group, old.witnesses) != (self.config.group, self.config.witnesses):
            self.memory.contacts = {}
            if self.leads():
                self.renew_contacts(ctx)

    def renew_contacts(self, ctx: Context) -> None:
        self.memory.contacts = dict.fromkeys(self.config.voters, ctx.monotonic_us)

    def measure_lag_us(self, now_us: int) -> int:
        silent_us = 0 if self.disk.leader else now_us - self.memory.heard_us
        return max(silent_us, super().measure_lag_us(now_us))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self.check_lease(ctx)
        if type(body) not in HANDLERS:
            super().on_message(src, body, ctx)
        elif src in self.config.voters:
            HANDLERS[type(body)](self, src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.check_lease(ctx)
        if timer == "elect":
            self.campaign(ctx)
        else:
            super().on_timer(timer, ctx)

    # Leading

    def measure_lease_us(self, now_us: int) -> int:
        """How long it may still lead."""
        sent_us = [now_us, *sorted(self.memory.contacts.values(), reverse=True)]
        needed = self.count_needed()
        return sent_us[needed] + SILENCE_US - now_us if needed < len(sent_us) else 0

    def check_lease(self, ctx: Context) -> None:
        if self.leads() and self.measure_lease_us(ctx.monotonic_us) <= 0:
            ctx.note("stepped_down")
            self.follow("", self.disk.term, ctx)

    def commit(self, trace: int, ctx: Context) -> None:
        self.replicate(trace, ctx)
        self.acknowledge_majority(ctx)

    def beat(self, ctx: Context) -> None:
        self.replicate(0, ctx)
        ctx.set_timer("lease", self.measure_lease_us(ctx.monotonic_us))

    def replicate(self, trace: int, ctx: Context) -> None:
        disk, now_us, contacts = self.disk, ctx.monotonic_us, self.memory.contacts
        heard = [id for id in self.others() if now_us - contacts.get(id, -SILENCE_US) < SILENCE_US]
        position = Log(disk.log.writes) if len(heard) < self.count_needed() else None
        for voter in self.config.voters:
            log = position if voter in self.config.witnesses else disk.log
            ctx.send(voter, Append(trace, disk.term, log, now_us))

    def on_appended(self, src: str, reply: Appended, ctx: Context) -> None:
        memory = self.memory
        if reply.term > self.disk.term:
            self.follow("", reply.term, ctx)
        elif reply.term == self.disk.term and self.leads():
            memory.contacts[src] = max(reply.sent_us, memory.contacts.get(src, 0))
            memory.lengths[src] = max(reply.length, memory.lengths.get(src, 0))
            self.acknowledge_majority(ctx)

    def acknowledge_majority(self, ctx: Context) -> None:
        others = (self.memory.lengths.get(id, 0) for id in self.config.voters)
        lengths = [self.disk.log.length, *sorted(others, reverse=True)]
        self.acknowledge(lengths[self.count_needed()], ctx)

    # Following

    def follow(self, leader: str, term: int, ctx: Context) -> None:
        """`leader` is "" if it knows none."""
        disk, memory = self.disk, self.memory
        if term > disk.term:
            disk.term, disk.voted_for = term, ""
        disk.leader, memory.contacts, memory.lengths = leader, {}, {}
        self.fail_waiting(ctx)
        self.await_leader(ctx)

    def on_append(self, src: str, append: Append, ctx: Context) -> None:
        disk, length = self.disk, 0
        if append.term < disk.term:
            ctx.send(src, Appended(append.trace, disk.term, 0, -SILENCE_US))
            return
        self.memory.heard_us = ctx.monotonic_us
        self.follow(src, append.term, ctx)
        if append.log is not None:
            length = append.log.length
            if (append.term, length) >= (disk.log_term, disk.log.length):
                disk.log_term, disk.log = append.term, append.log
        ctx.send(src, Appended(append.trace, disk.term, length, append.sent_us))

    # Elections

    def campaign(self, ctx: Context) -> None:
        disk = self.disk
        if self.memory.rival_term > disk.term:  # it has lost this term, and waits for the next
            self.follow("", self.memory.rival_term, ctx)
            return
        disk.leader = ""
        ctx.set_timer("elect", CAMPAIGN_US)
        request = RequestVote(disk.term + 1, disk.log_term, disk.log.length, ctx.monotonic_us)
        for voter in self.config.voters:
            ctx.send(voter, request)
        self.count_votes(ctx)

    def on_request_vote(self, src: str, request: RequestVote, ctx: Context) -> None:
        disk, now_us = self.disk, ctx.monotonic_us
        is_free = not self.leads() and now_us - self.memory.heard_us >= SILENCE_US
        is_current = (request.log_term, request.length) >= (disk.log_term, disk.log.length)
        if is_free and is_current and request.term > disk.term:
            self.follow("", request.term, ctx)
            disk.voted_for = src
        if granted := (disk.term, disk.voted_for, disk.leader) == (request.term, src, ""):
            self.memory.heard_us = now_us
            self.await_leader(ctx)
        ctx.send(src, Vote(disk.term, granted, request.sent_us))

    def on_vote(self, src: str, vote: Vote, ctx: Context) -> None:
        disk = self.disk
        if disk.leader or vote.term <= disk.term or vote.sent_us < self.memory.heard_us:
            return  # the campaign that asked for it is over
        if vote.granted:
            self.memory.contacts[src] = vote.sent_us
            self.count_votes(ctx)
        else:  # the other votes may still be enough, so they get time to arrive
            self.memory.rival_term = max(vote.term, self.memory.rival_term)
            ctx.set_timer("elect", LOOK_US)

    def count_votes(self, ctx: Context) -> None:
        """The votes for a candidate are its first lease."""
        disk = self.disk
        if self.measure_lease_us(ctx.monotonic_us) > 0:
            disk.leader = disk.voted_for = ctx.me
            disk.log_term = disk.term = disk.term + 1
            ctx.cancel_timer("elect")
            ctx.note("took_over")
            self.beat(ctx)


HANDLERS: dict[type, Any] = {
    Append: MajorityDatabase.on_append,
    Appended: MajorityDatabase.on_appended,
    RequestVote: MajorityDatabase.on_request_vote,
    Vote: MajorityDatabase.on_vote,
}


class Witness(MajorityDatabase):
    """It votes, but it never stands for election, and nobody sends it a request."""

    def await_leader(self, ctx: Context) -> None:
        pass
