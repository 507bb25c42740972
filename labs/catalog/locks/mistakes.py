"""Feedback for the likely wrong predictions about races, leases and deadlocks."""

from collections.abc import Sequence

from labs.catalog.locks.cluster import store_of
from labs.catalog.locks.shop import FIRST_LOCK_SERVER
from labs.engine.events import MessageEvent, NodeEvent, NoteEvent
from labs.engine.measures import NONE, Mistakes, Moment
from labs.engine.process import UP


def explain_buyers(moment: Moment, buyers: int) -> Mistakes:
    if store_of(moment.simulation).follows("locking"):
        return
    for count in range(1, buyers):
        yield (
            count,
            "A read reserves nothing, so every read that arrives before the first write still "
            "finds the jacket.",
        )
    for count in range(buyers + 1, moment.simulation.parameters["workers"] + 1):
        yield (
            count,
            "A worker whose read arrives after the first write finds 0 left, and sells nothing.",
        )


def explain_buyer(moment: Moment, options: Sequence[str]) -> Mistakes:
    yield (
        NONE,
        "The store knows nothing of leases, and accepts a write unless it has seen a higher token.",
    )
    for note in moment.notes("fenced"):
        worker, token = note.fields["worker"], note.fields["token"]
        yield (
            worker,
            f"The store has already seen a higher token when {worker} comes with token {token}. "
            "Reads carry tokens too.",
        )
    for worker in options:
        yield (
            worker,
            f"{worker} does not send the first write that the store accepts. A token stays valid "
            "until the store has seen a higher one.",
        )


def explain_lease_end(moment: Moment, expiry: NoteEvent, lease_ms: int) -> Mistakes:
    for event in moment.events:
        if isinstance(event, NodeEvent) and event.status != UP:
            yield (
                event.t_us // 1000,
                "The lock server does not see the crash, so it waits for the lease to expire.",
            )
            yield (
                event.t_us // 1000 + lease_ms,
                "That counts the lease from the crash, which the lock server does not see.",
            )
        elif (
            isinstance(event, MessageEvent)
            and (event.dst, event.fate) == (FIRST_LOCK_SERVER, "delivered")
            and event.arrives_us < expiry.t_us
        ):
            end_ms = event.arrives_us // 1000 + lease_ms
            if event.src != expiry.fields["worker"]:
                yield (
                    end_ms,
                    f"That counts from a request of {event.src}, but only the holder renews a "
                    "lease.",
                )
            elif end_ms < expiry.t_us // 1000:
                yield (
                    end_ms,
                    "That counts from an earlier request of the holder, but each renewal "
                    "restarts the lease.",
                )
    yield lease_ms, "That is the length of the lease. Find the moment from which it counts."


def explain_deadlock() -> Mistakes:
    yield (
        "yes",
        "Opposite lock orders only make a deadlock possible. Does each hold one lock when the "
        "other asks for it?",
    )
    yield (
        "no",
        "A worker keeps its first lock while it waits. Work out who holds B when Ana asks for it.",
    )
