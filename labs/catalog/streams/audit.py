"""The true numbers of a run, for checkers, goals and measures. No code of the readers is used."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence

from labs.catalog.streams.ledger import Ledger
from labs.catalog.streams.messages import ACCOUNTS, LOG, PURCHASE, Payment
from labs.catalog.streams.windows import Window
from labs.engine.simulation import Simulation


def logged(simulation: Simulation) -> tuple[Payment, ...]:
    events: tuple[Payment, ...] = simulation.processes[LOG].node.disk.events
    return events


def unsent(simulation: Simulation) -> list[Payment]:
    """What the phones still hold. The log may have some of it already."""
    return [one.payment for id in ACCOUNTS for one in simulation.processes[id].node.disk.outbox]


def true_ledger(simulation: Simulation, position: int) -> Ledger:
    totals = dict.fromkeys(ACCOUNTS, 0)
    for one in logged(simulation)[:position]:
        totals[one.account] += -one.amount - one.fee if one.kind == PURCHASE else one.amount
    return Ledger(position, tuple(totals.values()))


def true_counts(
    windows: Sequence[Window], payments: Iterable[Payment]
) -> Iterator[tuple[Window, int]]:
    """Each window with the number of these payments that happened in it."""
    from_ms = min((window.start_ms for window in windows), default=0)
    recent = [one for one in payments if one.happened_ms >= from_ms]
    times = {
        account: sorted(one.happened_ms for one in recent if account in ("", one.account))
        for account in {window.account for window in windows}
    }
    for window in windows:
        own = times[window.account]
        yield window, bisect_left(own, window.end_ms) - bisect_left(own, window.start_ms)
