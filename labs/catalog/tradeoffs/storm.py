"""The database stalls briefly while customers keep arriving, and they retry when they time out.

It cannot tell that a caller has given up, so it works through abandoned queries like any others.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import (
    CUSTOMERS,
    NEARBY,
    Experiment,
    RoundMessage,
    RoundNode,
    replace_at,
)
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.parts.calls.backoff import EXPONENTIAL, compute_pause_us

DATABASE = "database"
SHOPPERS = 24
GAP_MS = 500  # between two arrivals; timeouts and pauses are multiples of it
TIMEOUT_MS = 1000
SERVICE_US = 200_000
STALL_US = 3_000_000
QUEUE_MAX = 36
PAUSE_US_MAX = 10_000_000


class Query(RoundMessage, frozen=True):
    shopper: int
    attempt: int


class Rows(RoundMessage, frozen=True):
    shopper: int
    attempt: int


class Queued(NamedTuple):
    shopper: int
    attempt: int


class Shopper(NamedTuple):
    phase: str  # waiting, pausing, served or failed
    attempt: int
    since_ms: int  # when this phase began
    until_ms: int = 0


class Database(RoundNode):
    class Memory(msgspec.Struct):
        queue: tuple[Queued, ...] = ()  # it works on the first
        is_stalled: bool = False
        served_us: int = 0
        lengths: tuple[int, ...] = ()  # of the queue, as each new customer found it

    memory: Memory

    def on_round(self, ctx: Context) -> None:
        self.memory.is_stalled = True
        ctx.set_timer("work", STALL_US)

    def on_round_message(self, src: str, body: Query, ctx: Context) -> None:
        memory = self.memory
        if body.attempt == 1:
            memory.lengths += (len(memory.queue),)
        if not memory.queue and not memory.is_stalled:
            ctx.set_timer("work", SERVICE_US)
        memory.queue = (*memory.queue, Queued(body.shopper, body.attempt))[:QUEUE_MAX]

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if memory.is_stalled:
            memory.is_stalled = False
            ctx.note("stall_ended")
        else:
            ctx.send(CUSTOMERS, Rows(self.disk.round, *memory.queue[0]))
            memory.queue, memory.served_us = memory.queue[1:], ctx.monotonic_us
        if memory.queue:
            ctx.set_timer("work", SERVICE_US)


class StormExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"errors": 0, "slowest": 6000}

    class Memory(Experiment.Memory):
        shoppers: tuple[Shopper, ...] = ()
        wasted: int = 0  # answers for which nobody was waiting

    memory: Memory

    def on_round(self, ctx: Context) -> None:
        ctx.set_timer("step", 1)

    def take_step(self, ctx: Context) -> None:
        memory, now_ms = self.memory, self.measure_elapsed_ms(ctx)
        if len(memory.shoppers) < SHOPPERS:
            self.open_request(len(memory.shoppers), "read", "page", ctx)
            memory.shoppers += (Shopper("pausing", 0, now_ms, now_ms),)
        memory.shoppers = tuple(
            self.advance(index, shopper, ctx) for index, shopper in enumerate(memory.shoppers)
        )
        if memory.pending:
            ctx.set_timer("step", GAP_MS * 1000)
        else:
            self.end_round(ctx)

    def advance(self, index: int, shopper: Shopper, ctx: Context) -> Shopper:
        now_ms, attempt = self.measure_elapsed_ms(ctx), shopper.attempt
        if shopper.phase == "waiting" and now_ms >= shopper.until_ms:
            if attempt > self.setting("retries"):
                self.close_request(index, "fail", ctx)
                return Shopper("failed", attempt, now_ms)
            base_us = self.setting("backoff_s") * 1_000_000
            pause_us = compute_pause_us(EXPONENTIAL, base_us, PAUSE_US_MAX, attempt, ctx)
            shopper = Shopper("pausing", attempt, now_ms, now_ms + pause_us // 1000)
        if shopper.phase == "pausing" and now_ms >= shopper.until_ms:
            ctx.send(DATABASE, Query(self.disk.round, index, attempt + 1))
            return Shopper("waiting", attempt + 1, now_ms, now_ms + TIMEOUT_MS)
        return shopper

    def on_round_message(self, src: str, body: Rows, ctx: Context) -> None:
        memory = self.memory
        shopper = memory.shoppers[body.shopper]
        if (shopper.phase, shopper.attempt) == ("waiting", body.attempt):
            served = Shopper("served", body.attempt, self.measure_elapsed_ms(ctx))
            memory.shoppers = replace_at(memory.shoppers, body.shopper, served)
            self.close_request(body.shopper, "ok", ctx)
        elif not memory.is_over:
            memory.wasted += 1

    def count_scores(self) -> dict[str, int]:
        shoppers = self.memory.shoppers
        waits_ms = (shopper.since_ms - index * GAP_MS for index, shopper in enumerate(shoppers))
        return {
            "errors": sum(shopper.phase == "failed" for shopper in shoppers),
            "wasted": self.memory.wasted,
            "slowest": max(waits_ms, default=0),
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    return Setup(
        nodes={DATABASE: Database(parameters), CUSTOMERS: StormExperiment(parameters)}, link=NEARBY
    )
