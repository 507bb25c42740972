"""Every experiment replays the same requests in rounds, so that the reader can compare settings.

A round begins by resetting all nodes. Messages carry its number, and those of an earlier round are
ignored. Nothing uses chance, so a result depends on neither the seed nor the reader's pace.
"""

from typing import Any, ClassVar

import msgspec

from labs.engine.network import LinkSpec
from labs.engine.node import Context, Message
from labs.engine.tunable import Tunable

CUSTOMERS = "customers"  # the id of the node that runs the experiment
SECOND_US = 1_000_000
OLD_PRICE, NEW_PRICE = 80, 60
NEARBY = LinkSpec(latency_us=10)


class RoundMessage(Message, frozen=True):
    round: int


class RoundNode(Tunable):
    """Its snapshot is its whole memory, so no value there may be changed in place."""

    class Disk(Tunable.Disk):
        round: int = 0

    def begin_round(self, number: int, ctx: Context) -> None:
        self.disk.round, self.memory = number, self.Memory()
        self.on_round(ctx)

    def on_round(self, ctx: Context) -> None:
        """A round has begun, and the memory is fresh."""

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.round > self.disk.round:  # it began while this node was stopped
            self.begin_round(body.round, ctx)
        if body.round == self.disk.round:
            self.on_round_message(src, body, ctx)

    def on_round_message(self, src: str, body: Any, ctx: Context) -> None:
        raise NotImplementedError

    def snapshot(self) -> dict[str, Any]:
        return msgspec.structs.asdict(self.memory)


class Experiment(RoundNode):
    """Sends the customers' requests, and scores the answers that they get."""

    kind = "client"
    limits: ClassVar[dict[str, int]]  # the goal: no score may be above its limit

    class Disk(RoundNode.Disk):
        before: tuple[tuple[str, int], ...] = ()  # the scores of the last finished round
        final: tuple[tuple[str, int], ...] = ()  # as counted at its end, before a choice changed

    class Memory(msgspec.Struct):
        began_us: int = 0
        is_over: bool = False
        pending: tuple[tuple[int, int], ...] = ()  # each open request with its operation

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("measure", SECOND_US)

    def begin_round(self, number: int, ctx: Context) -> None:
        if self.memory.is_over:
            self.disk.before = self.disk.final
        for request, _ in self.memory.pending:
            self.close_request(request, "info", ctx)
        super().begin_round(number, ctx)
        self.memory.began_us = ctx.monotonic_us

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "measure":
            ctx.measure("open_requests", len(self.memory.pending))
            ctx.set_timer("measure", SECOND_US)
        else:
            self.take_step(ctx)

    def take_step(self, ctx: Context) -> None:
        """The timer `step` is due."""
        raise NotImplementedError

    def count_scores(self) -> dict[str, int]:
        raise NotImplementedError

    def measure_elapsed_ms(self, ctx: Context) -> int:
        return int(ctx.monotonic_us - self.memory.began_us) // 1000

    def open_request(self, request: int, verb: str, key: str, ctx: Context) -> None:
        self.memory.pending += ((request, ctx.invoke(verb, key, None)),)

    def close_request(self, request: int, outcome: str, ctx: Context) -> None:
        pending = dict(self.memory.pending)
        if request in pending:
            ctx.complete(pending.pop(request), outcome)
        self.memory.pending = tuple(pending.items())

    def end_round(self, ctx: Context, *, counts: bool = True) -> None:
        """A round `counts` for the goal only if it had the fault that the goal is about."""
        self.memory.is_over = True
        scores = self.count_scores()
        self.disk.final = tuple(scores.items())
        ctx.note("round_ended", **scores)
        if counts and all(scores[name] <= limit for name, limit in self.limits.items()):
            ctx.note("goal_met")

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "pending": len(self.memory.pending),
            "round": self.disk.round,
            "scores": self.count_scores(),
            "before": dict(self.disk.before),
        }


def replace_at(items: tuple[Any, ...], index: int, item: Any) -> tuple[Any, ...]:
    return (*items[:index], item, *items[index + 1 :])
