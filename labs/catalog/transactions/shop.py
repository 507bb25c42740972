"""The shop plays a story again and again, one round at a time.

It sends `Start` to the nodes that take part, and repeats it until each has answered `Done`, so a
lost message or a restart only delays a round. After a database story it checks the results and
works out the dependencies between the committed transactions, in which a cycle shows that they
were not serializable. Then it pauses before the next round.
"""

from dataclasses import dataclass
from typing import Any

import msgspec

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import COMMITTED
from labs.catalog.transactions.stories import (
    ANA,
    BEN,
    STORIES,
    TWO_SHARDS,
    WRONG_ADDRESS,
    history_of,
    is_right,
    statements,
)
from labs.engine.histories import Budget, Operation, serializability
from labs.engine.histories.dependencies import BadRead, Versions
from labs.engine.histories.order import Meter
from labs.engine.histories.transactions import TXN
from labs.engine.node import Context, Node

FIRST_US = 100_000
BECAUSE = {
    "ww": "wrote first",
    "wr": "was read by",
    "rw": "read the old value",
    "predicate rw": "missed the new row",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopConfig:
    story: str
    level: str
    latency_us: int
    gap_us: int
    pause_us: int
    random: bool


type Edges = tuple[tuple[str, str, str], ...]  # from, to and label


class Shop(Node):
    kind = "client"

    class Memory(msgspec.Struct):
        start: m.Start = m.Start(0, "", "")
        waits_for: tuple[str, ...] = ()
        told: dict[str, m.Done] = {}
        operation: int = 0  # of a payment or an order; programs have their own
        paid: int = 0  # payments that are known to have committed
        dependencies: Edges = ()

    config: ShopConfig
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.memory.start = m.Start(0, self.config.story, self.config.level)
        ctx.set_timer("round", FIRST_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if self.memory.waits_for:
            self.ask(ctx)
        else:
            self.begin(self.memory.start.story, self.memory.start.level, ctx)

    def begin(self, story: str, level: str, ctx: Context) -> None:
        """The shop no longer waits for a round that is under way."""
        memory, config = self.memory, self.config
        round = memory.start.round + 1
        gap_us = ctx.random(0, 24) * config.latency_us // 3 if config.random else config.gap_us
        memory.start, memory.told = (
            m.Start(round, story, level, gap_us, self.basket(story, ctx)),
            {},
        )
        if story in STORIES:
            memory.waits_for = tuple(STORIES[story].programs)
            ctx.note("round_began", round=round, story=story, level=level)
        else:
            if memory.operation:
                ctx.complete(memory.operation, "info")
            memory.waits_for = ("coordinator",)
            what = "payment" if story == TWO_SHARDS else "order"
            memory.operation = ctx.invoke(what, str(round), None)
        self.ask(ctx)

    def basket(self, story: str, ctx: Context) -> m.Basket:
        """Ben pays twice, then Ana pays twice, so that the accounts do not run empty."""
        payer, good = (BEN, ANA)[self.memory.paid // 2 % 2], story != WRONG_ADDRESS
        if not self.config.random:
            return m.Basket(good_address=good, payer=payer)
        return m.Basket(
            5 * ctx.random(2, 32), ctx.random(1, 4), good and ctx.random(0, 2) == 0, payer
        )

    def ask(self, ctx: Context) -> None:
        for node in self.memory.waits_for:
            ctx.send(node, self.memory.start)
        ctx.set_timer("round", 18 * self.config.latency_us)

    def on_message(self, src: str, body: m.Done, ctx: Context) -> None:
        memory = self.memory
        if body.round != memory.start.round or src not in memory.waits_for:
            return
        memory.told[src] = body
        memory.waits_for = tuple(node for node in memory.waits_for if node != src)
        if memory.waits_for:
            return
        ctx.set_timer("round", self.config.pause_us)
        if memory.start.story in STORIES:
            self.judge(ctx)
        else:
            ctx.complete(memory.operation, "ok", body.result)
            memory.operation, memory.paid = 0, memory.paid + (body.result == COMMITTED)

    def judge(self, ctx: Context) -> None:
        start, told = self.memory.start, self.memory.told
        results = {who: done.result for who, done in told.items()}
        self.memory.dependencies = dependencies(start, told)
        ctx.note(
            "round_right" if is_right(start.story, results) else "round_wrong",
            story=start.story,
            level=start.level,
            results="; ".join(f"{who} {result}" for who, result in results.items()),
            conflicts=sum(done.conflicts for done in told.values()),
        )

    def snapshot(self) -> dict[str, Any]:
        start = self.memory.start
        says = start.level if start.story in STORIES else f"round {start.round}"
        return {"role": "shop", "says": says, "dependencies": self.memory.dependencies}


def dependencies(start: m.Start, told: dict[str, m.Done]) -> Edges:
    """Between the transactions that committed: their cycle if they have one, else all of them."""
    history = [
        Operation(
            process=who,
            f=TXN,
            key=done.transaction,
            value=history_of(start, who, done.transaction, done.results),
            type="ok",
            invoked=at,
        )
        for at, (who, done) in enumerate(told.items())
        if statements(start.story, who, done.results)[-1].verb == "commit"
    ]
    versions = Versions(history, Meter(Budget()))
    try:
        every = [
            (versions.name(e.tail), versions.name(e.head), e.kind, e.key) for e in versions.infer()
        ]
    except BadRead:
        return ()
    edges = serializability.check(history).cycle or every
    return tuple(dict.fromkeys((tail, head, BECAUSE[kind]) for tail, head, kind, _ in edges))
