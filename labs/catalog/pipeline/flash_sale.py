"""A flash sale sends the same 36 events in every run, so pipelines can be compared by score."""

from typing import Any, NamedTuple

from labs.catalog.pipeline.config import BANK, PEOPLE, QUEUE, SHOP, Settings
from labs.catalog.pipeline.ledger import Bank
from labs.catalog.pipeline.messages import (
    ACCOUNT,
    NAMES,
    ORDER,
    REGULARS,
    Event,
    Processed,
    Request,
)
from labs.catalog.pipeline.people import People
from labs.catalog.pipeline.shop import PublishingShop
from labs.engine.node import Context, Node
from labs.parts.clients.rounds import announce_scores

TOPIC = "flash-sale"
ARRIVALS = tuple(map(int, "001122345345042531035142041325152304"))  # customers' numbers
NEWCOMERS = (0, 1, 2)  # whose first event creates an account, which is slow
GAP_US = 150_000
CONSUMER_DOLLARS, PARTITION_DOLLARS = 10, 1  # for one day
LIMITS = {"reordered": 0, "wait": 4, "refused": 12, "cost": 35}
PRESET = {
    "topic": TOPIC,
    "transport": QUEUE,
    "services": 1,
    "consumers": 2,
    "work_ms": 400,
    "linger_ms": 0,
    "commit_s": 0,
    "backpressure": False,
}


class SaleEvent(NamedTuple):
    id: int
    customer: int
    sequence: int


class SaleShop(PublishingShop):
    """Has a small outbox and retries often, so that backpressure soon reaches the customers."""

    outbox_size = 3
    resend_us = 250_000

    class Disk(PublishingShop.Disk):
        accepted: tuple[SaleEvent, ...] = ()

    disk: Disk

    def record(self, request: Request, ctx: Context) -> Event:
        event = super().record(request, ctx)
        if request.kind in (ACCOUNT, ORDER):
            self.disk.accepted += (SaleEvent(event.id, event.customer, event.sequence),)
        return event

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"accepted": self.disk.accepted}


class SaleBank(Bank):
    class Disk(Bank.Disk):
        accounts: tuple[int, ...] = tuple(n for n in range(REGULARS) if n not in NEWCOMERS)

    def act(self, event: Event, ctx: Context) -> None:
        super().act(event, ctx)
        ctx.send(PEOPLE, Processed(event.trace, event.id, event))


class SaleCustomers(People):
    class Memory(People.Memory):
        arrivals: dict[int, int] = {}  # request -> customer
        refused: tuple[int, ...] = ()  # the customer of each refused request
        processed: dict[int, Event] = {}  # by id, in the order of their effects
        overtakers: tuple[int, ...] = ()  # ids
        wait_us_max: int = 0
        is_over: bool = False

    memory: Memory

    def place_order(self, ctx: Context) -> None:
        memory = self.memory
        if len(memory.arrivals) == len(ARRIVALS):
            return
        customer = ARRIVALS[len(memory.arrivals)]
        accepted = [*memory.arrivals.values()].count(customer) - memory.refused.count(customer)
        kind, euros = (ACCOUNT, 0) if customer in NEWCOMERS and not accepted else (ORDER, 40)
        memory.arrivals[self.ask(customer, kind, euros, ctx)] = customer
        ctx.set_timer("order", GAP_US)

    def finish(self, trace: int, outcome: str, ctx: Context) -> None:
        super().finish(trace, outcome, ctx)
        if outcome != "ok" and trace in self.memory.arrivals:
            self.memory.refused += (self.memory.arrivals[trace],)
            self.end_if_complete(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, Processed):
            super().on_message(src, body, ctx)
        elif body.trace in self.memory.arrivals and body.id not in self.memory.processed:
            self.score_event(body.event, ctx)
            self.end_if_complete(ctx)

    def score_event(self, event: Event, ctx: Context) -> None:
        memory = self.memory
        done = {e.sequence for e in memory.processed.values() if e.customer == event.customer}
        if not done.issuperset(range(1, event.sequence)):
            memory.overtakers += (event.id,)
        memory.processed[event.id] = event
        memory.wait_us_max = max(memory.wait_us_max, ctx.now_us - event.happened_us)

    def end_if_complete(self, ctx: Context) -> None:
        memory = self.memory
        if len(memory.processed) + len(memory.refused) == len(ARRIVALS):
            memory.is_over = True
            announce_scores(self.count_scores(), LIMITS, ctx)

    def count_scores(self) -> dict[str, int]:
        memory, settings = self.memory, self.settings
        partitions = 0 if settings.transport == QUEUE else settings.partitions
        return {
            "reordered": len(memory.overtakers),
            "wait": round(memory.wait_us_max / 1_000_000),
            "refused": len(memory.refused),
            "cost": CONSUMER_DOLLARS * settings.consumers + PARTITION_DOLLARS * partitions,
        }

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "arrived": len(memory.arrivals),
            "refused": memory.refused,
            "processed": tuple(memory.processed),
            "overtakers": memory.overtakers,
            "is_over": memory.is_over,
            "scores": self.count_scores(),
            "before": {},  # a run has only one round
        }


def build_nodes(settings: Settings) -> dict[str, Node]:
    """Return the nodes that differ from those of the everyday shop."""
    return {SHOP: SaleShop(settings), BANK: SaleBank(settings), PEOPLE: SaleCustomers(settings)}


CONSTANTS = {
    "names": NAMES[:REGULARS],
    "arrivals": ARRIVALS,
    "outbox_size": SaleShop.outbox_size,
    "dollars": {"consumers": CONSUMER_DOLLARS, "partitions": PARTITION_DOLLARS},
}
