"""Serializability: the committed transactions have an order in which, run one after another, each
reads what it did read. This order need not follow real time or the order within a process.

A history is serializable if it has no bad read (`dependencies`), and its versions have an order in
which the dependencies form no cycle. The verdict names the first phenomenon of `PHENOMENA` that it
finds. Where blind writes leave the order of versions open, the orders are searched. That problem is
NP-complete (Papadimitriou, 1979), so the budget may run out. Without blind writes, a history that
holds takes about linear time in its size and its dependencies.

Sources: Adya, Liskov and O'Neil, "Generalized Isolation Level Definitions", ICDE 2000; Adya, "Weak
Consistency", MIT 1999, for G-single.
"""

from collections.abc import Callable, Iterable
from itertools import pairwise
from typing import Final

from labs.engine.histories.blind_writes import can_be_ordered
from labs.engine.histories.budget import Budget
from labs.engine.histories.cycles import (
    Dependency,
    Kind,
    find_cycle,
    serial_order,
)
from labs.engine.histories.dependencies import BadRead, Version, Versions
from labs.engine.histories.history import Operation
from labs.engine.histories.order import Meter, Spent
from labs.engine.histories.precedence import ORDERS, order_in, shortened
from labs.engine.histories.transactions import check_steps
from labs.engine.histories.verdict import SHOWN_MAX, Verdict, shown, unknown

NAME: Final = "serializable"
PHENOMENA: Final = {
    "garbage-read": "A value from nowhere",
    "internal": "A transaction contradicts itself",
    "duplicate-elements": "An append took effect twice",
    "incompatible-order": "Lists that fit no order",
    "G1a": "Aborted read",
    "G1b": "Intermediate read",
    "G0": "Write cycle",
    "G1c": "Circular information flow",
    "G-single": "Read skew",
    "G2-item": "Write skew",
    "G2": "Phantom",
}
# phenomenon -> the kinds of one edge of its cycle, and of all other edges
CYCLES: Final[dict[str, tuple[tuple[Kind, ...], tuple[Kind, ...]]]] = {
    "G0": (("ww",), ("ww",)),
    "G1c": (("wr",), ("ww", "wr")),
    "G-single": (("rw", "predicate rw"), ("ww", "wr")),
    "G2-item": (("rw",), ("ww", "wr", "rw")),
    "G2": (("predicate rw",), ("ww", "wr", "rw", "predicate rw")),
}
REASONS: Final = {
    "ww": "{tail} wrote {key}, and {head} wrote a later version",
    "wr": "{tail} wrote {key}, and {head} read that",
    "rw": "{tail} read {key} and did not see the write of {head}",
    "predicate rw": "{tail} searched and did not find {key}, which {head} added",
    "process": "{tail} ended before the same process began {head}",
    "realtime": "{tail} ended before {head} began",
}


def check(transactions: Iterable[Operation], budget: Budget | None = None) -> Verdict:
    """Raises HistoryError for operations that are no transactions (see `transactions`)."""
    return judge(Versions(transactions, Meter(budget or Budget())), refute_every_order)


def judge(
    versions: Versions, refutation: Callable[[Versions, list[Dependency]], Verdict | None]
) -> Verdict:
    if not versions.transactions:
        return unknown("There was nothing to judge: the history has no transactions")
    for one in versions.transactions:
        check_steps(one.invoked, one.f, one.value)
    try:
        verdict = refutation(versions, versions.infer())
    except BadRead as bad:
        text = f"{PHENOMENA[bad.pattern]} ({bad.pattern}): {bad.text}"
        return violated(versions, bad.pattern, text, bad.culprits)
    except Spent:
        return unknown("The budget ran out before an order or a cycle was found.")
    if verdict is None and versions.unclear:
        return unknown(f"Not every read tells what it saw: {versions.unclear}.")
    return verdict or Verdict(kind=NAME, text="")


def refute_every_order(versions: Versions, edges: list[Dependency]) -> Verdict | None:
    return refute(versions, edges) or order_blind_writes(versions, edges)


def refute(versions: Versions, edges: list[Dependency], remark: str = "") -> Verdict | None:
    """The first phenomenon among these edges; None if they have no cycle."""
    if serial_order(len(versions.transactions), edges, versions.meter) is not None:
        return None
    for pattern, (one, others) in CYCLES.items():
        if pattern == "G-single" and (cycle := lost_update(versions)):
            return of_cycle(versions, pattern, "Lost update", cycle, remark)
        if cycle := find_cycle(edges, one, others + ORDERS, versions.meter):
            return of_cycle(versions, pattern, PHENOMENA[pattern], cycle, remark)
    raise AssertionError("Every cycle is one of the phenomena.")


def lost_update(versions: Versions) -> list[Dependency]:
    """Two transactions read the same version, and both replace it. Both orders of their writes give
    the same kind of cycle, so the order of their ends is shown.
    """
    for version in versions.versions.values():
        writers = {later.writer for later in version.successors}
        rivals = [reader for reader in version.readers if reader in writers]
        if len(rivals) > 1:
            first, second = rivals[:2]
            return [
                Dependency(first, second, "ww", version.key),
                Dependency(second, first, version.readers[second], version.key),
            ]
    return []


def last_after(version: Version) -> Version:
    while version.successors:
        version = version.successors[0]  # a second one would be a lost update
    return version


def before_blind_writes(versions: Versions) -> list[Dependency]:
    """What is built on the first state of a key comes before all blind writes to it."""
    edges: list[Dependency] = []
    for key, heads in versions.blind.items():
        last = last_after(versions.initial(key))
        versions.meter.use(len(heads) * len(last.readers))
        edges += (edge for head in heads for edge in last.before(head))
    return edges


def order_blind_writes(versions: Versions, known: list[Dependency]) -> Verdict | None:
    if not versions.blind:
        return None
    known = known + before_blind_writes(versions)
    if verdict := refute(versions, known):
        return verdict
    keys = [[(head, last_after(head)) for head in heads] for heads in versions.blind.values()]
    # Most databases install versions in the order of the commits, so this is tried first.
    likely = [edge for chains in keys for a, b in pairwise(chains) for edge in a[1].before(b[0])]
    if can_be_ordered(versions, keys, known + likely) or can_be_ordered(versions, keys, known):
        return None
    remark = (
        " This takes blind writes in the order of their ends. All other orders have cycles too."
    )
    return refute(versions, known + likely, remark)


def of_cycle(
    versions: Versions, pattern: str, title: str, cycle: list[Dependency], remark: str
) -> Verdict:
    if order := order_in(cycle):
        cycle = shortened(versions.transactions, cycle)
        pattern, title = f"{pattern}-{order}", "Against the order that clients saw"
    named = tuple((versions.name(e.tail), versions.name(e.head), e.kind, e.key) for e in cycle)
    reasons = [
        f"{REASONS[kind].format(tail=tail, head=head, key=key)} ({kind})."
        for tail, head, kind, key in named[:SHOWN_MAX]
    ]
    way = " -> ".join(tail for tail, *_ in (*named, named[0]))
    first = f"{title} ({pattern}): each must come before the next in the cycle {way}.{remark}"
    text = "\n".join([first, *reasons])
    return violated(versions, pattern, text, [edge.tail for edge in cycle], named)


def violated(
    versions: Versions,
    pattern: str,
    text: str,
    culprits: Iterable[int],
    cycle: tuple[tuple[str, str, str, str], ...] = (),
) -> Verdict:
    found = sorted((versions.transactions[n] for n in set(culprits)), key=lambda one: one.invoked)
    return Verdict(
        kind=f"not {NAME}",
        pattern=pattern,
        operations=tuple(found),
        cycle=cycle,
        text=shown(text, found),
    )
