"""The coordinator of two-phase commit, with presumed abort.

A payment is committed at the moment when that decision is on the coordinator's disk. It stays there
until both shards have acknowledged it. A payment of which the coordinator knows nothing is aborted,
so an abort needs no record and no acknowledgement.

Source: Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database
Management System", 1986.
"""

from typing import Any

import msgspec

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import (
    ABORTED,
    AFTER,
    BEFORE,
    COMMITTED,
    HALFWAY,
    DataRow,
    Server,
)
from labs.catalog.transactions.shard import OWNERS
from labs.engine.node import Context


class Coordinator(Server):
    ROLE = "coordinator"

    class Disk(msgspec.Struct):
        begun: int = 0  # the newest round; none is begun twice
        committed: int = 0  # the newest that committed, for a shop that asks again
        unacknowledged: tuple[tuple[int, str], ...] = ()  # a committed round and a shard

    class Memory(Server.Memory):
        voters: dict[str, tuple[str, ...]] = {}  # undecided payment -> who has not voted yet

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        rounds = sorted({round for round, _ in self.disk.unacknowledged})
        if self.disk.begun:
            found = ", ".join(f"commit payment {round}" for round in rounds)
            ctx.note("recovered", found=found or "no commit that it still has to tell")
        for round in rounds:
            self.tell_commit(round, ctx)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        disk, undecided = self.disk, f"payment {body.round}" in self.memory.voters
        match body:
            case m.Start() if body.round > disk.begun:
                self.begin(body, ctx)
            case m.Start() if body.round == disk.begun and not undecided:
                outcome = COMMITTED if body.round == disk.committed else ABORTED
                ctx.send(src, m.Done(body.round, outcome))
            case m.Vote() if undecided:
                self.on_vote(src, body, ctx)
            case m.Inquiry() if not undecided:
                outcome = COMMITTED if (body.round, src) in disk.unacknowledged else ABORTED
                ctx.send(src, m.Decision(body.round, outcome))
            case m.Ack():
                told = (body.round, src)
                disk.unacknowledged = tuple(one for one in disk.unacknowledged if one != told)

    def begin(self, start: m.Start, ctx: Context) -> None:
        name, basket = f"payment {start.round}", start.basket
        self.disk.begun = start.round
        ctx.sync()
        if not self.memory.voters:
            self.memory.journal = ()
        self.memory.voters[name] = tuple(OWNERS)
        self.record(name, f"{basket.payer} wants to pay {basket.euros}", "both shards are asked")
        self.request_votes(start, ctx)

    def request_votes(self, start: m.Start, ctx: Context) -> None:
        for shard in OWNERS:
            self.request_vote(start, shard, ctx)
        ctx.set_timer(f"payment {start.round}", self.config.retry_us)

    def request_vote(self, start: m.Start, shard: str, ctx: Context) -> None:
        euros, pays = start.basket.euros, OWNERS[shard] == start.basket.payer
        ctx.send(shard, m.Prepare(start.round, -euros if pays else euros))

    def on_vote(self, src: str, vote: m.Vote, ctx: Context) -> None:
        name, voters = f"payment {vote.round}", self.memory.voters
        self.record(name, f"{src} votes", "yes" if vote.yes else "no")
        voters[name] = tuple(shard for shard in voters[name] if shard != src)
        if not vote.yes:
            self.abort(vote.round, f"{src} voted no", ctx)
        elif not voters[name] and not self.hangs_at(BEFORE, ctx):
            self.commit(vote.round, ctx)

    def decide(self, round: int, outcome: str, why: str, ctx: Context) -> None:
        del self.memory.voters[f"payment {round}"]
        self.record(f"payment {round}", why, outcome)
        ctx.note("decided", round=round, outcome=outcome, why=why)

    def abort(self, round: int, why: str, ctx: Context) -> None:
        self.decide(round, ABORTED, why, ctx)
        for shard in OWNERS:
            ctx.send(shard, m.Decision(round, ABORTED))
        ctx.send("shop", m.Done(round, ABORTED))

    def commit(self, round: int, ctx: Context) -> None:
        self.disk.committed = max(round, self.disk.committed)
        self.disk.unacknowledged += tuple((round, shard) for shard in OWNERS)
        if self.follows("sync_decision"):
            ctx.sync()
        self.decide(round, COMMITTED, "both shards voted yes", ctx)
        if not self.hangs_at(AFTER, ctx):
            self.tell_commit(round, ctx)
        if not self.memory.hangs:
            ctx.send("shop", m.Done(round, COMMITTED))

    def tell_commit(self, round: int, ctx: Context) -> None:
        for shard in OWNERS:
            if (round, shard) in self.disk.unacknowledged:
                ctx.send(shard, m.Decision(round, COMMITTED))
                ctx.set_timer(f"payment {round}", self.config.retry_us)
                if self.hangs_at(HALFWAY, ctx):
                    return

    def on_due(self, timer: str, ctx: Context) -> None:
        round = int(timer.removeprefix("payment "))
        if timer in self.memory.voters:
            self.abort(round, "a vote did not come in time", ctx)
        else:
            self.tell_commit(round, ctx)

    def snapshot(self) -> dict[str, Any]:
        rows = tuple(
            DataRow(f"payment {round}", COMMITTED, f"{shard} has not acknowledged")
            for round, shard in self.disk.unacknowledged
        )
        says = "undecided" if self.memory.voters else "decided: commit" if rows else "idle"
        return self.shown(says, rows=rows, journal=self.memory.journal)
