"""What transactions guarantee. A guarantee about nodes that a story does not have always holds."""

import re
from collections.abc import Iterable
from typing import Any

import msgspec

from labs.catalog.transactions.database import Database
from labs.catalog.transactions.manual_saga import ManualSaga
from labs.catalog.transactions.program import Program
from labs.catalog.transactions.saga import CANCELLED, COMPLETED, SagaCoordinator
from labs.catalog.transactions.server import COMMITTED, Server
from labs.catalog.transactions.service import SERVICES, Service
from labs.catalog.transactions.shard import Shard
from labs.catalog.transactions.shop import Shop
from labs.catalog.transactions.stories import ACCOUNTS, BALANCE, STORIES
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.histories import Operation, Verdict, serializability
from labs.engine.histories.transactions import TXN
from labs.engine.measures import listed
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes

TRANSACTIONS_MAX = 8  # that are checked together
DOUBT_LATENCIES, ROUND_LATENCIES = 20, 80


def shop_of(simulation: Simulation) -> Shop:
    return find_nodes(simulation, Shop)["shop"]


def blame(text: str, nodes: Iterable[str], simulation: Simulation) -> Violation:
    ids = list(nodes)
    return Violation(text, ids, [simulation.processes[id].state_seq for id in ids])


def for_beginners(verdict: Verdict) -> str:
    """The verdict without its table and its abbreviations. The check of the history has both."""
    first, *reasons = verdict.text.partition("\n\n")[0].splitlines()
    text = f"{first.partition(':')[0]}: {' '.join(reasons)}" if reasons else first
    return re.sub(r" \(.*?\)|round \d+, ", "", text)


class SerialOrder(Invariant):
    name = "serial-order"
    title = "Serializability"
    failure = "The transactions are not serializable"
    text = "the transactions in the database read what they would read one after another"
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        last: list[Operation] = []

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: Any, value: Any, simulation: Simulation
    ) -> Violation | None:
        if invoked.f != TXN or self.violated:
            return None
        one = Operation(
            process=invoked.process,
            f=TXN,
            key=invoked.key,
            value=value,
            type=outcome,
            invoked=invoked.seq,
            completed=simulation.seq,
        )
        self.state.last = [*self.state.last, one][-TRANSACTIONS_MAX:]
        # This one stands for all writers that are still open, or no longer in the list.
        others = Operation(process="", f=TXN, invoked=0)
        verdict = serializability.check([others, *self.state.last])
        if verdict.outcome != "violated":
            return None
        return Violation(
            for_beginners(verdict),
            sorted({str(one.process) for one in verdict.operations}),
            verdict.evidence,
        )


class OfDisks(Invariant):
    """Looks at the disks of several nodes together, at regular times."""

    watches = frozenset()
    every_us = 250_000


class Money(OfDisks):
    name = "money-adds-up"
    title = "The money adds up"
    failure = "Money was lost or created"
    text = "Ben pays and Ana receives, or neither happens"

    def tick(self, simulation: Simulation) -> Violation | None:
        shards, held = find_nodes(simulation, Shard), {}
        for id, shard in shards.items():
            if shard.disk.balance != (due := BALANCE + shard.disk.booked):
                text = (
                    f"The committed payments leave {due} euros, but {id} has {shard.disk.balance}."
                )
                return blame(text, [id], simulation)
        if not any(shard.disk.prepared for shard in shards.values()):
            held = {id: shard.disk.balance for id, shard in shards.items()}
        for id, database in find_nodes(simulation, Database).items():
            story = STORIES.get(database.disk.start.story)
            if story and story.rows == ACCOUNTS and not database.memory.open:
                held[id] = database.total()
        if not held or (total := sum(held.values())) == 2 * BALANCE:
            return None
        return blame(f"Ana and Ben have {total} euros, not {2 * BALANCE}.", held, simulation)


class Durable(OfDisks):
    name = "durable"
    title = "Durability"
    failure = "A committed transaction is gone"
    text = "a commit that the database has acknowledged survives a crash"

    def tick(self, simulation: Simulation) -> Violation | None:
        for who, program in find_nodes(simulation, Program).items():
            disk, done = simulation.processes["database"].node.disk, program.disk.done
            if not done or done.round < disk.start.round or done.transaction in disk.committed:
                continue
            if program.statement().verb == "commit":
                text = (
                    f"{who} was told that {done.transaction} is {COMMITTED}, but it is not on disk."
                )
                return blame(text, [who, "database"], simulation)
        return None


class OneOutcome(OfDisks):
    name = "one-outcome"
    title = "Atomic commit"
    failure = "A payment has two outcomes"
    text = "both shards and the shop learn the same outcome of a payment"

    def tick(self, simulation: Simulation) -> Violation | None:
        first = {
            one.round: ("shop", one.result) for one in shop_of(simulation).memory.told.values()
        }
        for id, shard in find_nodes(simulation, Shard).items():
            for round, outcome in shard.disk.outcomes:
                other, known = first.setdefault(round, (id, outcome))
                if known != outcome:
                    text = f"Payment {round} is {known} for {other} and {outcome} for {id}."
                    return blame(text, [other, id], simulation)
        return None


class Deadline(OfDisks):
    class State(msgspec.Struct):
        since_us: dict[str, int] = {}

    state: State

    def overdue(self, waits: Iterable[str], limit_us: int, now_us: int) -> str | None:
        """The first of these that was named without a break for so long."""
        since = self.state.since_us = {one: self.state.since_us.get(one, now_us) for one in waits}
        return next((one for one in since if now_us - since[one] >= limit_us), None)


class ShortLocks(Deadline):
    """Two-phase commit cannot keep this guarantee while its coordinator is gone."""

    name = "short-locks"
    title = "Locks are short"
    failure = "A row stays locked"
    text = "a shard that voted yes learns the outcome within ten round trips"

    def tick(self, simulation: Simulation) -> Violation | None:
        waits = {
            f"{id} has waited for the outcome of payment {promise.round}": id
            for id, shard in find_nodes(simulation, Shard).items()
            for promise in shard.disk.prepared
        }
        limit_us = DOUBT_LATENCIES * shop_of(simulation).config.latency_us
        if late := self.overdue(waits, limit_us, simulation.now_us):
            return blame(f"{late} for {limit_us / 1e6:g} s.", [waits[late]], simulation)
        return None


class RoundsEnd(Deadline):
    name = "rounds-end"
    title = "Work comes to an end"
    failure = "A round never ends"
    text = "while all servers and links work, every round ends"
    every_us = 1_000_000

    def tick(self, simulation: Simulation) -> Violation | None:
        shop = shop_of(simulation)
        healthy = not simulation.network.conditions() and all(
            simulation.processes[id].status == UP
            and not (server.memory.hangs or server.config.by_hand)
            for id, server in find_nodes(simulation, Server).items()
        )
        waits = [f"Round {shop.memory.start.round}"] if healthy and shop.memory.waits_for else []
        limit_us = ROUND_LATENCIES * shop.config.latency_us + shop.memory.start.gap_us
        if late := self.overdue(waits, limit_us, simulation.now_us):
            text = f"{late} has not ended after {limit_us / 1e6:g} s without a fault."
            return blame(text, shop.memory.waits_for, simulation)
        return None


class StepsOnce(OfDisks):
    name = "steps-once"
    title = "Idempotent steps"
    failure = "A step took effect twice"
    text = "a service does a step of an order once at most, and compensates only what it did"

    def tick(self, simulation: Simulation) -> Violation | None:
        for id, service in find_nodes(simulation, Service).items():
            for entry in service.disk.ledger:
                if not entry.undone <= entry.done <= 1:
                    text = f"Order {entry.round} was {listed(service.facts(entry))}."
                    return blame(text, [id], simulation)
        return None


class WholeOrders(OfDisks):
    name = "whole-orders"
    title = "Completed or compensated"
    failure = "An order is left half done"
    text = "an order ends with all of its steps in effect, or with none"

    def tick(self, simulation: Simulation) -> Violation | None:
        coordinator = find_nodes(simulation, SagaCoordinator).get("coordinator")
        if coordinator is None:
            return None
        states = {order.round: order.state for order in coordinator.disk.orders}
        effects: dict[int, list[str]] = {round: [] for round in states}
        oldest = min(states, default=0)
        for id, service in find_nodes(simulation, Service).items():
            for entry in service.disk.ledger:
                if entry.done > entry.undone and entry.round >= oldest:
                    effects.setdefault(entry.round, []).append(id)
        for round, ids in effects.items():
            state = states.get(round, "forgotten")
            due = {COMPLETED: len(SERVICES), CANCELLED: 0, "forgotten": 0}
            if isinstance(coordinator, ManualSaga) and state not in due:
                continue  # a student may compensate in any order
            if tuple(ids) != SERVICES[: due.get(state, len(ids))]:
                how = state if state in due else f"at the step {state}"
                text = f"Order {round} is {how}, with steps in effect at {listed(ids)}."
                return blame(text, ["coordinator", *ids], simulation)
        return None


INVARIANTS = (
    SerialOrder,
    Money,
    Durable,
    OneOutcome,
    ShortLocks,
    WholeOrders,
    StepsOnce,
    RoundsEnd,
)
