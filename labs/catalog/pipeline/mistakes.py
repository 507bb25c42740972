"""Feedback for the likely wrong predictions about orders in a broker."""

from collections import Counter
from collections.abc import Collection, Sequence

from labs.catalog.pipeline.cluster import settings_of
from labs.catalog.pipeline.config import LOG
from labs.catalog.pipeline.labels import NAMES
from labs.catalog.pipeline.messages import Event
from labs.engine.measures import Mistakes, Moment, listed
from labs.engine.process import UP


def explain_charged(moment: Moment, orders: Sequence[Event]) -> Mistakes:
    settings, charges = settings_of(moment.simulation), moment.notes("charged")
    total = sum(charge.fields["euros"] for charge in charges)
    counts = Counter(charge.fields["id"] for charge in charges)
    crashed = {note.fields["id"] for note in moment.notes("crashed")}
    for order in orders:
        if order.id not in crashed:
            continue
        more, less = total + order.euros, total - order.euros
        if counts[order.id] > 1:
            yield (
                less,
                f"Order #{order.id} is charged but not acknowledged, so it comes again, and the "
                "bank does not skip duplicates.",
            )
        elif not settings.ack_after_work:
            yield (
                more,
                f"Order #{order.id} is acknowledged before the crash, so the broker never "
                "delivers it again.",
            )
            if counts[order.id]:
                yield (
                    less,
                    f"Order #{order.id} is charged before the crash, which does not undo the "
                    "charge.",
                )
        elif counts[order.id]:
            yield (
                less,
                f"The crash does not lose order #{order.id}, because the broker redelivers what "
                "is not acknowledged.",
            )
            reason = (
                "the bank skips duplicates"
                if settings.idempotent
                else "the first attempt never reached the bank"
            )
            yield more, f"Order #{order.id} is delivered twice, but {reason}."


def explain_stuck(moment: Moment, orders: Sequence[Event], stuck: Collection[Event]) -> Mistakes:
    settings = settings_of(moment.simulation)
    if settings.transport != LOG or not settings.by_key:
        return
    stuck_ids = {order.id for order in stuck}
    blocked: set[int] = set()
    for order in orders:
        row, partition = f"#{order.id}", order.customer % settings.partitions
        if order.id not in stuck_ids:
            yield (
                row,
                f"Order {row} is in partition {partition}, where nothing ahead of it is stuck. A "
                "poison message blocks only what follows it in its own partition.",
            )
        elif order.format > 1:
            blocked.add(partition)
            yield row, f"Order {row} is a poison message, so no retry can charge it."
        elif partition in blocked:
            yield (
                row,
                f"Order {row} is in partition {partition}, behind a message that the consumer "
                "cannot get past.",
            )


def explain_dead(orders: Sequence[Event], dead: Collection[Event]) -> Mistakes:
    dead_ids = {order.id for order in dead}
    customers: set[int] = set()
    for order in orders:
        row, follows_dead = f"#{order.id}", order.customer in customers
        if order.id in dead_ids:
            customers.add(order.customer)
            reason = (
                "follows a dead letter of the same customer, and must not overtake it"
                if follows_dead
                else "fails on every attempt, so the broker gives up on it"
            )
        elif follows_dead:
            reason = (
                "follows a dead letter of the same customer, but this broker does not hold later "
                "events"
            )
        else:
            reason = "follows no dead letter of its own customer, so nothing holds it back"
        yield row, f"Order {row} {reason}."


def explain_reader(moment: Moment, consumers: Sequence[str]) -> Mistakes:
    running = [
        consumer for consumer in consumers if moment.simulation.processes[consumer].status == UP
    ]
    partitions = range(settings_of(moment.simulation).partitions)
    for consumer in consumers:
        if consumer not in running:
            feedback = (
                "That consumer has stopped, so the broker has given its partitions to the others."
            )
        elif own := partitions[running.index(consumer) :: len(running)]:
            names = listed([f"partition {partition}" for partition in own])
            feedback = (
                f"That consumer reads {names}, because only running consumers count. Work out the "
                "last order's partition from its customer's number."
            )
        else:
            feedback = (
                "That consumer is idle, because there are more running consumers than partitions."
            )
        yield NAMES[consumer], feedback
