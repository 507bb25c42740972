"""The application server of Ana or Ben. It sends one query at a time until it is answered, and runs
the whole program again if the database aborts the transaction.
"""

from typing import Any

import msgspec

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import COMMITTED, Server
from labs.catalog.transactions.stories import BEN, Statement, history_of, statements
from labs.engine.histories.transactions import TXN
from labs.engine.node import Context


class Program(Server):
    ROLE = "program"

    class Disk(msgspec.Struct):
        start: m.Start = m.Start(0, "", "")
        tries: int = 0
        conflicts: int = 0
        operation: int = 0  # 0: no transaction is open
        queries: int = 0  # that were answered in this try
        boot: int = 0
        results: m.Results = ()
        done: m.Done | None = None

    disk: Disk

    @property
    def transaction(self) -> str:
        name = f"{self.config.name}-{self.disk.start.round}"
        return name if self.disk.tries == 1 else f"{name} try {self.disk.tries}"

    def statement(self) -> Statement:
        return statements(self.disk.start.story, self.config.name, self.disk.results)[-1]

    def on_start(self, ctx: Context) -> None:
        if self.disk.start.round:
            self.on_due("query", ctx)

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Start):
            self.on_round(body, ctx)
        elif isinstance(body, m.Turn):
            self.on_turn(body, ctx)
        elif self.disk.operation:
            self.on_answer(body, ctx)
        ctx.sync()

    def on_round(self, start: m.Start, ctx: Context) -> None:
        if start.round > self.disk.start.round:
            if self.disk.operation:
                self.end("info", ctx)
            self.disk = self.Disk(start)
            if self.config.by_hand:
                ctx.cancel_timer("query")
            else:
                ctx.set_timer("query", start.gap_us if ctx.me == BEN else 0)
        elif self.disk.done:
            ctx.send("shop", self.disk.done)

    def on_turn(self, turn: m.Turn, ctx: Context) -> None:
        if turn.round != self.disk.start.round:
            return
        if turn.may_commit or self.statement().verb != "commit":
            self.on_due("query", ctx)

    def on_answer(self, answer: m.Answer, ctx: Context) -> None:
        disk = self.disk
        if (answer.transaction, answer.number) != (self.transaction, disk.queries):
            return
        if answer.status == "ok":
            disk.results += (answer.rows,)
            disk.queries, disk.boot = disk.queries + 1, answer.boot
            self.after_answer(ctx)
            return
        self.end("ok" if answer.status == COMMITTED else "fail", ctx)
        if answer.status in ("conflict", "forgotten"):
            disk.conflicts += answer.status == "conflict"
            self.begin(ctx)
            self.after_answer(ctx)
            return
        result = self.statement().result
        disk.done = m.Done(disk.start.round, result, disk.conflicts, self.transaction, disk.results)
        ctx.cancel_timer("query")
        ctx.send("shop", disk.done)

    def after_answer(self, ctx: Context) -> None:
        if self.config.by_hand:
            ctx.cancel_timer("query")
        else:
            self.proceed(ctx)

    def on_due(self, timer: str, ctx: Context) -> None:
        if self.disk.done:
            return
        if not self.disk.operation:
            self.begin(ctx)
        elif self.statement().verb == "wait":
            self.disk.results += ((),)
        self.proceed(ctx)
        ctx.sync()

    def begin(self, ctx: Context) -> None:
        self.disk = self.Disk(self.disk.start, self.disk.tries + 1, self.disk.conflicts)
        self.disk.operation = ctx.invoke(TXN, self.transaction, None)

    def proceed(self, ctx: Context) -> None:
        disk, (verb, key, value, _) = self.disk, self.statement()
        if verb == "wait":
            ctx.set_timer("query", 2 * value * self.config.latency_us)
            return
        query = m.Query(disk.start, self.transaction, disk.queries, disk.boot, verb, key, value)
        ctx.send("database", query)
        ctx.set_timer("query", self.config.retry_us)

    def end(self, outcome: str, ctx: Context) -> None:
        disk = self.disk
        steps = history_of(disk.start, ctx.me, self.transaction, disk.results)
        ctx.complete(disk.operation, outcome, steps)
        disk.operation = 0

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        says, step = disk.done.result if disk.done else "idle", ""
        if disk.start.round and not disk.done:
            verb, key, value, _ = self.statement()
            step = f"write {key} = {value}" if verb == "write" else f"{verb} {key}".strip()
        if disk.operation:
            says = step.removeprefix("write ")
        return self.shown(says, round=disk.start.round, next=step)
