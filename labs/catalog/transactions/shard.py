"""A participant of two-phase commit, with one account.

A shard that votes yes has the change on disk and keeps the row locked. From then on it may not
decide alone. It asks the coordinator and the other shard until one of them knows the outcome. A
shard that is asked before it has voted aborts, and can therefore answer.

Source: Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems",
1987.
"""

from typing import Any

import msgspec

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import ABORTED, COMMITTED, DataRow, Server
from labs.catalog.transactions.stories import ANA, BALANCE, BEN
from labs.engine.node import Context

OWNERS = {"shard-1": BEN, "shard-2": ANA}
OUTCOMES_MAX = 32


class PreparedTransaction(msgspec.Struct, frozen=True, array_like=True):
    round: int
    change: int
    balance: int  # after the commit


class Shard(Server):
    ROLE = "shard"

    class Disk(msgspec.Struct):
        balance: int = BALANCE
        booked: int = 0  # the sum of all committed changes
        prepared: tuple[PreparedTransaction, ...] = ()  # one at most, because of the lock
        outcomes: tuple[tuple[int, str], ...] = ()  # of the newest rounds, in their order

    class Memory(Server.Memory):
        in_doubt: bool = False  # the decision is overdue

    disk: Disk
    memory: Memory

    def promise(self, round: int) -> PreparedTransaction | None:
        return next((one for one in self.disk.prepared if one.round == round), None)

    def outcome(self, round: int) -> str:
        return dict(self.disk.outcomes).get(round, "")

    def is_new(self, round: int) -> bool:
        """A round that is older than all that are remembered may have been forgotten."""
        outcomes = self.disk.outcomes
        too_old = len(outcomes) == OUTCOMES_MAX and round < outcomes[0][0]
        return not (too_old or self.promise(round) or self.outcome(round))

    def on_start(self, ctx: Context) -> None:
        self.on_due("inquiry", ctx)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case m.Prepare():
                if self.is_new(body.round):
                    self.prepare(body, ctx)
                ctx.send(src, m.Vote(body.round, self.promise(body.round) is not None))
            case m.Decision():
                self.on_decision(src, body, ctx)
            case m.Inquiry():
                if self.is_new(body.round):
                    self.settle(body.round, ABORTED, ctx)
                if outcome := self.outcome(body.round):
                    ctx.send(src, m.Decision(body.round, outcome))

    def prepare(self, body: m.Prepare, ctx: Context) -> None:
        balance = self.disk.balance + body.change
        locked = self.disk.prepared and self.follows("lock_rows")
        if locked or balance < 0:
            self.settle(body.round, ABORTED, ctx)
            why = "the row is locked" if locked else "the account has too little money"
            ctx.note("voted_no", round=body.round, why=why)
            return
        self.disk.prepared += (PreparedTransaction(body.round, body.change, balance),)
        if self.follows("sync_vote"):
            ctx.sync()
        ctx.note("prepared", round=body.round)
        ctx.set_timer("inquiry", self.config.retry_us)

    def on_decision(self, src: str, body: m.Decision, ctx: Context) -> None:
        if self.promise(body.round) and self.memory.in_doubt:
            ctx.note("freed", round=body.round, outcome=body.outcome, by=src)
        if self.promise(body.round) or self.is_new(body.round):
            self.settle(body.round, body.outcome, ctx)
        if body.outcome == COMMITTED and src not in OWNERS:
            ctx.send(src, m.Ack(body.round))

    def settle(self, round: int, outcome: str, ctx: Context) -> None:
        disk, promise = self.disk, self.promise(round)
        if promise and outcome == COMMITTED:
            disk.balance, disk.booked = promise.balance, disk.booked + promise.change
        disk.prepared = tuple(one for one in disk.prepared if one is not promise)
        disk.outcomes = tuple(sorted((*disk.outcomes, (round, outcome))))[-OUTCOMES_MAX:]
        ctx.sync()
        if not disk.prepared:
            self.memory.in_doubt = False
            ctx.cancel_timer("inquiry")

    def on_due(self, timer: str, ctx: Context) -> None:
        for promise in self.disk.prepared:
            if self.follows("wait_in_doubt"):
                self.inquire(promise.round, ctx)
            else:
                ctx.note("gave_up", round=promise.round)
                self.settle(promise.round, ABORTED, ctx)

    def inquire(self, round: int, ctx: Context) -> None:
        self.memory.in_doubt = True
        ctx.note("in_doubt", round=round)
        for peer in ctx.peers if self.follows("ask_other_shard") else ("coordinator",):
            ctx.send(peer, m.Inquiry(round))
        ctx.set_timer("inquiry", self.config.retry_us)

    def snapshot(self) -> dict[str, Any]:
        disk, owner = self.disk, OWNERS[self.config.name]
        rows = (
            DataRow(f"account {owner}", disk.balance, "locked" if disk.prepared else "free"),
            *(
                DataRow(f"payment {round}", outcome, "final")
                for round, outcome in disk.outcomes[-2:]
            ),
            *(
                DataRow(f"payment {one.round}", f"{one.change:+}", "prepared")
                for one in disk.prepared
            ),
        )
        role = "doubt" if self.memory.in_doubt else "prepared" if disk.prepared else self.ROLE
        return self.shown(f"{owner} has {disk.balance}", rows=rows, role=role)
