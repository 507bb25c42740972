"""The search for an order of blind writes in which the dependencies have no cycle."""

from collections.abc import Iterator
from itertools import pairwise

from labs.engine.histories.cycles import Dependency, by_tail, closes_cycle, serial_order
from labs.engine.histories.dependencies import Version, Versions
from labs.engine.histories.order import Meter

Chain = tuple[Version, Version]  # a blind write, and the last version that is built on it
Conflict = tuple[list[Dependency], list[Dependency]]  # what follows from each order of two chains


def can_be_ordered(versions: Versions, keys: list[list[Chain]], known: list[Dependency]) -> bool:
    """Takes a serial order. Where two chains of a key overlap in it, tries both orders of them."""
    choices: list[list[Dependency]] = [[]]
    while choices:
        chosen = choices.pop()
        places = serial_order(len(versions.transactions), known + chosen, versions.meter)
        if places is None:
            continue
        conflicts = list(overlapping(keys, places))
        if not conflicts:
            return True
        if certain := forced(conflicts, known + chosen, places, versions.meter):
            choices.append(chosen + certain)
        else:
            choices += (chosen + way for way in conflicts[0][::-1])
    return False


def overlapping(keys: list[list[Chain]], places: dict[int, int]) -> Iterator[Conflict]:
    for chains in keys:
        for a, b in pairwise(sorted(chains, key=lambda chain: places[chain[0].writer or 0])):
            if any(places[edge.tail] > places[edge.head] for edge in a[1].before(b[0])):
                yield list(a[1].before(b[0])), list(b[1].before(a[0]))


def forced(
    conflicts: list[Conflict], edges: list[Dependency], places: dict[int, int], meter: Meter
) -> list[Dependency]:
    """Settles at once all conflicts in which one of the two orders would close a cycle."""
    leaving, certain = by_tail(edges), []
    for one, other in conflicts:
        if closes_cycle(one, leaving, places, meter):
            certain += other
        elif closes_cycle(other, leaving, places, meter):
            certain += one
    return certain
