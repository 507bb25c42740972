"""Orders that clients see from outside: a transaction committed before another began, anywhere
(`realtime`) or in the same process (`process`).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from labs.engine.histories.cycles import Dependency, Kind
from labs.engine.histories.history import Operation

ORDERS: Final[tuple[Kind, ...]] = ("process", "realtime")


def precedes(first: Operation, second: Operation, order: Kind) -> bool:
    related = order == "realtime" or first.process == second.process
    return related and first.completed is not None and first.completed < second.invoked


def successions(
    transactions: Sequence[Operation], numbers: Iterable[int], order: Kind
) -> Iterator[tuple[int, int]]:
    """The pairs of these transactions that follow each other directly. All others follow from
    them, so their number grows with the length of the history times its concurrency.
    """
    moments = sorted(
        (position, number)
        for number in numbers
        for position in (transactions[number].invoked, transactions[number].completed)
        if position is not None
    )
    frontiers: dict[int | str, list[int]] = defaultdict(list)
    for position, number in moments:
        one = transactions[number]
        latest = frontiers[one.process if order == "process" else ""]
        if position == one.invoked:
            yield from ((earlier, number) for earlier in latest)
        else:
            latest[:] = [n for n in latest if not precedes(transactions[n], one, order)]
            latest.append(number)


def order_in(cycle: list[Dependency]) -> Kind | None:
    return next((edge.kind for edge in cycle if edge.kind in ORDERS), None)


def shortened(transactions: Sequence[Operation], cycle: list[Dependency]) -> list[Dependency]:
    """A cycle that uses an order skips all that this order lets it skip. Its first edge stays."""
    order = order_in(cycle)
    if order is None:
        return cycle
    short, at = cycle[:1], 1
    while at < len(cycle):
        edge = cycle[at]
        for far in range(len(cycle) - 1, at, -1):
            if precedes(transactions[edge.tail], transactions[cycle[far].head], order):
                edge, at = Dependency(edge.tail, cycle[far].head, order, ""), far
                break
        short.append(edge)
        at += 1
    return short
