"""Feedback for the likely wrong predictions about projections and windows."""

from collections.abc import Sequence

from labs.catalog.streams.audit import logged
from labs.catalog.streams.ledger import Ledger
from labs.catalog.streams.messages import ACCOUNTS, PURCHASE
from labs.catalog.streams.stream import Arrival
from labs.engine.measures import Mistakes, Moment


def explain_balance(moment: Moment, saved: Ledger, current: Ledger, overlap: int) -> Mistakes:
    """The table of events begins `overlap` events before the snapshot."""
    before, now, log = saved.balances[0], current.balances[0], logged(moment.simulation)
    yield before, "That is the snapshot's balance, without the events that came after it."
    yield (
        now - before,
        "That is the change since the snapshot, without the balance that it starts from.",
    )
    fees = sum(
        event.fee
        for event in log[saved.position : current.position]
        if event.account == ACCOUNTS[0]
    )
    yield now + fees, "That leaves out the fees."
    repeated = 0
    for event in reversed(log[max(0, saved.position - overlap) : saved.position]):
        if event.account == ACCOUNTS[0]:
            repeated += -event.amount - event.fee if event.kind == PURCHASE else event.amount
            yield now + repeated, "That applies an event again which the snapshot already contains."


def explain_watermark(arrivals: Sequence[Arrival], newest_ms: int, allowance_ms: int) -> Mistakes:
    yield newest_ms / 1000, "That is the newest event time, but the watermark stays behind it."
    yield (
        (newest_ms + allowance_ms) / 1000,
        "That adds the allowance, but the watermark stays behind to wait for delayed events.",
    )
    for _, happened_ms, _ in arrivals:
        yield (
            (happened_ms - allowance_ms) / 1000,
            "That counts from an older event. The watermark follows the greatest event time, "
            "whatever arrived last.",
        )


def explain_late(arrivals: Sequence[Arrival], late: int) -> Mistakes:
    for count in range(late):
        yield (
            count,
            "A window closes for good once the watermark reaches its end. Update the watermark "
            "after each arrival.",
        )
    for count in range(late + 1, len(arrivals) + 1):
        yield (
            count,
            "A payment that arrives out of order, or behind the watermark, still counts while "
            "its window is open.",
        )


def explain_first_result(counted: int, dropped: int) -> Mistakes:
    for count in range(counted):
        yield (
            count,
            "The window stays open until the watermark reaches its end, even if newer payments "
            "have arrived.",
        )
    for count in range(counted + 1, counted + dropped + 1):
        yield (
            count,
            "A payment that happened within the window is dropped if it arrives after the window "
            "has closed.",
        )
    yield (
        counted + dropped + 1,
        "Fewer payments than that happened within the window. The one that closes it belongs to "
        "a later window.",
    )
