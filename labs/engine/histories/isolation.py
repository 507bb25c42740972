"""Isolation levels below and above serializability, under the names that Elle gives them.

The serializable levels are decided exactly, as far as the budget goes. The weaker levels look only
at dependencies that are certain, so they do not try the orders of blind writes.

Sources: those of `serializability`; Cerone and Gotsman, "Analysing Snapshot Isolation", PODC 2016.
"""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Final, NamedTuple

import msgspec

from labs.engine.histories import serializability as serial
from labs.engine.histories.budget import Budget
from labs.engine.histories.cycles import Dependency, Kind, find_cycle
from labs.engine.histories.dependencies import Versions
from labs.engine.histories.history import HistoryError, Operation
from labs.engine.histories.order import Meter
from labs.engine.histories.precedence import successions
from labs.engine.histories.verdict import Verdict


def among(kinds: tuple[Kind, ...], versions: Versions, edges: list[Dependency]) -> Verdict | None:
    return serial.refute(versions, [edge for edge in edges if edge.kind in kinds])


def snapshots(versions: Versions, edges: list[Dependency]) -> Verdict | None:
    """Every cycle must have two anti-dependencies in a row. Transaction n is split into its start
    2n and its commit 2n + 1, and the cycles of that graph are the forbidden ones.
    """
    if verdict := among(("ww", "wr"), versions, edges):
        return verdict
    if cycle := serial.lost_update(versions):
        return serial.of_cycle(versions, "G-single", "Lost update", cycle, "")
    missed: tuple[Kind, ...] = ("rw", "predicate rw")
    edges = edges + serial.before_blind_writes(versions)
    split = {}
    for edge in edges:
        anti = edge.kind in missed
        split[edge._replace(tail=2 * edge.tail + (not anti), head=2 * edge.head + anti)] = edge
    inside = [Dependency(2 * n, 2 * n + 1, "ww", "") for n in sorted(versions.committed)]
    kinds: tuple[Kind, ...] = ("ww", "wr", *missed)
    found = find_cycle([*split, *inside], kinds, kinds, versions.meter)
    cycle = [split[edge] for edge in found if edge in split]
    if sum(edge.kind in missed for edge in cycle) > 1:
        return serial.of_cycle(versions, "G-nonadjacent", "Long fork", cycle, "")
    return serial.refute(versions, cycle)


def in_order(order: Kind, versions: Versions, edges: list[Dependency]) -> Verdict | None:
    """The serial order must also follow real time, or each process. This settles the order of
    most blind writes before the search begins.
    """
    if verdict := serial.refute(versions, edges):
        return verdict
    for one in versions.transactions:
        if one.completed == one.invoked:
            raise HistoryError(one.invoked, "this level needs the invoke of every transaction")
    pairs = successions(versions.transactions, versions.committed, order)
    edges = edges + [Dependency(earlier, later, order, "") for earlier, later in pairs]
    for heads in versions.blind.values():
        written = {head.writer: head for head in heads if head.writer is not None}
        for earlier, later in successions(versions.transactions, written, order):
            edges += serial.last_after(written[earlier]).before(written[later])
    return serial.refute_every_order(versions, edges)


class Level(NamedTuple):
    refute: Callable[[Versions, list[Dependency]], Verdict | None]
    allowed: tuple[str, ...] = ()  # patterns of bad reads


LEVELS: Final = {
    "read-uncommitted": Level(partial(among, ("ww",)), ("internal", "G1a", "G1b")),
    "read-committed": Level(partial(among, ("ww", "wr")), ("internal",)),
    "snapshot-isolation": Level(snapshots),
    "serializable": Level(serial.refute_every_order),
    "strong-session-serializable": Level(partial(in_order, "process")),
    "strict-serializable": Level(partial(in_order, "realtime")),
}


def checker(level: str) -> Callable[[Iterable[Operation], Budget | None], Verdict]:
    return lambda transactions, budget: check(transactions, level, budget)


def check(transactions: Iterable[Operation], level: str, budget: Budget | None = None) -> Verdict:
    """`level` is a key of `LEVELS`. Raises HistoryError for operations that are no transactions."""
    refute, allowed = LEVELS[level]
    verdict = serial.judge(Versions(transactions, Meter(budget or Budget()), allowed), refute)
    return msgspec.structs.replace(verdict, kind=verdict.kind.replace(serial.NAME, level))
