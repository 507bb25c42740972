"""A burst of orders, and then a lasting overload. The shop's buffer has a size of its own."""

from typing import Any

from labs.catalog.pipeline.config import BROKER, PEOPLE, SHOP, Settings
from labs.catalog.pipeline.messages import ORDER, REGULARS
from labs.catalog.pipeline.people import People
from labs.catalog.pipeline.shop import PublishingShop
from labs.catalog.pipeline.work_queue import QueueBroker
from labs.engine.node import Context, Node

TOPIC = "burst"
BURST = 8
PLACES_MAX = 12  # that the figure offers, in the buffer and in the queue
PROMISE_S = 12
LATEST_KEPT = 8
BURST_AT_US, OVERLOAD_AT_US = 300_000, 1_500_000


class BurstCustomers(People):
    class Memory(People.Memory):
        burst: dict[int, str] = {}  # request -> outcome, which is empty at first
        latest: tuple[str, ...] = ()  # outcomes of later orders

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("order", OVERLOAD_AT_US)
        if not self.memory.burst:
            ctx.set_timer("burst", BURST_AT_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "burst":
            self.memory.burst = {self.ask(i % REGULARS, ORDER, 40, ctx): "" for i in range(BURST)}
        else:
            super().on_timer(timer, ctx)

    def finish(self, trace: int, outcome: str, ctx: Context) -> None:
        memory = self.memory
        if trace in memory.burst:
            memory.burst[trace] = outcome
        else:
            memory.latest = (*memory.latest, outcome)[-LATEST_KEPT:]
        super().finish(trace, outcome, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {"burst": tuple(memory.burst.values()), "latest": memory.latest}


class BufferedShop(PublishingShop):
    resend_us = 300_000  # so that a free place in the queue is soon filled

    def __init__(self, settings: Settings, buffer: int) -> None:
        super().__init__(settings)
        self.buffer = buffer

    @property
    def outbox_size(self) -> int:
        return self.buffer


class TimedBroker(QueueBroker):
    class Memory(QueueBroker.Memory):
        longest_us: int = 0  # that any order has waited so far

    memory: Memory

    def on_timer(self, timer: str, ctx: Context) -> None:
        super().on_timer(timer, ctx)
        self.memory.longest_us = max(self.memory.longest_us, self.memory.oldest_us)

    def snapshot(self) -> dict[str, Any]:
        shown = {"longest_us": self.memory.longest_us, "stored": self.disk.last_id}
        return super().snapshot() | shown


def build_nodes(settings: Settings, buffer: int) -> dict[str, Node]:
    """Return the nodes that differ from those of the everyday shop."""
    return {
        SHOP: BufferedShop(settings, buffer),
        BROKER: TimedBroker(settings),
        PEOPLE: BurstCustomers(settings),
    }


CONSTANTS = {"size": BURST, "places": PLACES_MAX, "promise_s": PROMISE_S, "latest": LATEST_KEPT}
