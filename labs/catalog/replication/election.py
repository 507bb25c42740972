"""Failover: a follower that hears no leader asks the others for their votes.

- The first server leads epoch 1. Every later leader has a higher epoch.
- A server votes once in an epoch, and only for a copy that is at least as new as its own.
- A trial comes first, so that a server that was cut off does not disturb a working leader.
- A message of an old epoch is refused (fencing).

The voting rules are Raft's: Ongaro and Ousterhout, "In Search of an Understandable Consensus
Algorithm", 2014, sections 5.1, 5.2 and 5.4.1.
"""

from typing import Any

from labs.catalog.replication.config import BEAT_US
from labs.catalog.replication.messages import AskVote, Fenced, Vote
from labs.catalog.replication.rows import Row, Version
from labs.catalog.replication.server import Server
from labs.engine.node import Context

SILENCE_US = 2_000_000  # a leader that was silent for so long may be replaced
TURN_US = 600_000  # each server waits so much longer than the one before it


class Voter(Server):
    class Disk(Server.Disk):
        epoch: int = 1
        voted_for: str = ""
        # The newest entries, never empty. An entry without a key begins an epoch.
        log: tuple[Row, ...] = (Row(""),)

    class Memory(Server.Memory):
        role: str = "follower"
        leader: str = ""
        heard_us: int = 0
        wanted: Vote | None = None  # the answer that a candidate counts
        votes: dict[str, bool] = {}

    disk: Disk
    memory: Memory

    @property
    def position(self) -> Version:
        return self.disk.log[-1].version

    def on_start(self, ctx: Context) -> None:
        first = self.config.servers[0] if ctx.monotonic_us == 0 else ""
        if first == ctx.me:
            self.lead(ctx)
        else:
            self.follow(first, ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case AskVote():
                self.on_ask_vote(src, body, ctx)
            case Vote() if body == self.memory.wanted:
                self.count_vote(src, body, ctx)
            case Fenced():
                self.meet_epoch(body.epoch, ctx)
            case _:
                super().on_message(src, body, ctx)

    def on_ask_vote(self, src: str, ask: AskVote, ctx: Context) -> None:
        disk = self.disk
        if ask.epoch < disk.epoch:
            ctx.send(src, Fenced(disk.epoch))
            return
        if not ask.trial:
            self.meet_epoch(ask.epoch, ctx)
        if "newest_copy" in self.config.rules and ask.position < self.position:
            return
        if ask.trial:
            silent = ctx.monotonic_us - self.memory.heard_us >= SILENCE_US
            if silent and self.memory.role != "leader":
                ctx.send(src, Vote(ask.epoch, trial=True))
        elif disk.voted_for in ("", src):
            disk.voted_for = src
            ctx.sync()
            ctx.send(src, Vote(ask.epoch, trial=False))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "election":
            super().on_timer(timer, ctx)
        elif self.memory.role != "leader":
            self.ask_votes(ctx, trial=True)

    def ask_votes(self, ctx: Context, trial: bool = False) -> None:
        memory, vote = self.memory, Vote(self.disk.epoch + 1, trial)
        if not trial:
            self.disk.epoch, self.disk.voted_for = vote.epoch, ctx.me
            ctx.sync()
        self.follow("", ctx)
        memory.role, memory.wanted, memory.votes = "candidate", vote, {}
        for peer in ctx.peers:
            ctx.send(peer, AskVote(vote.epoch, self.position, trial))
        self.count_vote(ctx.me, vote, ctx)

    def count_vote(self, voter: str, vote: Vote, ctx: Context) -> None:
        self.memory.votes[voter] = True
        if "majority_vote" in self.config.rules and len(self.memory.votes) < self.config.majority:
            return
        if vote.trial:
            self.ask_votes(ctx)
        else:
            ctx.note("took_over", epoch=vote.epoch)
            self.lead(ctx)

    def meet_epoch(self, epoch: int, ctx: Context) -> None:
        if epoch > self.disk.epoch:
            self.disk.epoch, self.disk.voted_for = epoch, ""
            ctx.sync()
            self.follow("", ctx)

    def accepts(self, leader: str, epoch: int, ctx: Context) -> bool:
        """Whether to take what this leader sends. If so, the server now follows it."""
        if epoch < self.disk.epoch and "fencing" in self.config.rules:
            ctx.note("fenced", leader=leader, epoch=epoch)
            ctx.send(leader, Fenced(self.disk.epoch))
            return False
        # Without a majority vote, two leaders can share an epoch. Then the later name stays.
        if self.memory.role == "leader" and (epoch, leader) < (self.disk.epoch, ctx.me):
            return False
        self.meet_epoch(epoch, ctx)
        self.follow(leader, ctx)
        self.memory.heard_us = ctx.monotonic_us
        return True

    def follow(self, leader: str, ctx: Context) -> None:
        memory = self.memory
        if memory.role == "leader":
            ctx.note("stepped_down", epoch=self.disk.epoch)
        memory.role, memory.leader, memory.wanted = "follower", leader, None
        ctx.cancel_timer("heartbeat")
        ctx.set_timer("election", SILENCE_US + self.config.rank * TURN_US + ctx.random(0, 200_000))

    def lead(self, ctx: Context) -> None:
        self.memory.role, self.memory.leader, self.memory.wanted = "leader", ctx.me, None
        ctx.cancel_timer("election")
        ctx.set_timer("heartbeat", BEAT_US)
