"""Dependencies between transactions as a graph: an order that respects them, or a cycle."""

from collections import Counter, defaultdict, deque
from collections.abc import Iterable
from heapq import heappop, heappush
from typing import Literal, NamedTuple

from labs.engine.histories.order import Meter

Kind = Literal["ww", "wr", "rw", "predicate rw", "process", "realtime"]


class Dependency(NamedTuple):
    """Transaction number `tail` must come before number `head`, because of `key` (in JSON)."""

    tail: int
    head: int
    kind: Kind
    key: str


def by_tail(edges: Iterable[Dependency]) -> dict[int, list[Dependency]]:
    leaving = defaultdict(list)
    for edge in edges:
        leaving[edge.tail].append(edge)
    return leaving


def serial_order(count: int, edges: list[Dependency], meter: Meter) -> dict[int, int] | None:
    """The place of each transaction, low numbers as early as possible. None if there is a cycle."""
    meter.use(count + len(edges))
    leaving, waits = by_tail(edges), Counter(edge.head for edge in edges)
    ready = [number for number in range(count) if not waits[number]]
    places: dict[int, int] = {}
    while ready:
        number = heappop(ready)
        places[number] = len(places)
        for edge in leaving[number]:
            waits[edge.head] -= 1
            if not waits[edge.head]:
                heappush(ready, edge.head)
    return places if len(places) == count else None


def closes_cycle(
    new: list[Dependency],
    leaving: dict[int, list[Dependency]],
    places: dict[int, int],
    meter: Meter,
) -> bool:
    """`new` are edges with the same head. `places` is a serial order of the graph without them,
    which keeps the search near these edges.
    """
    tails, seen = {edge.tail for edge in new}, {edge.head for edge in new}
    last, pending = max((places[tail] for tail in tails), default=0), list(seen)
    while pending:
        for edge in leaving[pending.pop()]:
            meter.use(1)
            if edge.head in tails:
                return True
            if edge.head not in seen and places[edge.head] < last:
                seen.add(edge.head)
                pending.append(edge.head)
    return False


def components(edges: list[Dependency]) -> dict[int, int]:
    """Transaction -> a name for its strongly connected component, by Kosaraju's algorithm."""
    leaving, seen, finished = by_tail(edges), set(), []
    stack = [(number, False) for number in leaving]
    while stack:
        number, done = stack.pop()
        if done:
            finished.append(number)
        elif number not in seen:
            seen.add(number)
            stack.append((number, True))
            stack.extend((edge.head, False) for edge in leaving[number])
    entering = by_tail(Dependency(head, tail, kind, key) for tail, head, kind, key in edges)
    found: dict[int, int] = {}
    pending = [(number, number) for number in finished]
    while pending:
        number, root = pending.pop()
        if number not in found:
            found[number] = root
            pending.extend((edge.head, root) for edge in entering[number])
    return found


def find_cycle(
    edges: list[Dependency], one: tuple[Kind, ...], others: tuple[Kind, ...], meter: Meter
) -> list[Dependency]:
    """A cycle of an edge of the kinds `one` and edges of the kinds `others`; empty if there is
    none. It is the shortest such cycle through its first edge.
    """
    meter.use(len(edges))
    edges = [edge for edge in edges if edge.kind in one or edge.kind in others]
    component = components(edges)
    edges = [edge for edge in edges if component[edge.tail] == component[edge.head]]
    leaving = by_tail(edge for edge in edges if edge.kind in others)
    for edge in edges:
        if edge.kind in one and (back := shortest_path(leaving, edge.head, edge.tail, meter)):
            return [edge, *back]
    return []


def shortest_path(
    leaving: dict[int, list[Dependency]], start: int, end: int, meter: Meter
) -> list[Dependency]:
    reached_by: dict[int, Dependency] = {}
    queue = deque([start])
    while queue and end not in reached_by:
        for edge in leaving[queue.popleft()]:
            meter.use(1)
            if edge.head != start and edge.head not in reached_by:
                reached_by[edge.head] = edge
                queue.append(edge.head)
    path = []
    while end in reached_by:
        path.append(reached_by[end])
        end = path[-1].tail
    return path[::-1]
