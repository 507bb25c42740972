"""An order that shows a history to be linearizable, without the read that rules it out, if any."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property, partial
from itertools import permutations
from typing import Any

from msgspec.structs import replace

from labs.engine.definition import Lab
from labs.engine.diagrams import Timeline
from labs.engine.histories import Operation, check_history
from labs.engine.measures import Table
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Verdict, pick, shuffle
from labs.engine.rng import Rng

PEOPLE = ("Ana", "Ben", "Cleo", "Dev", "Eva", "Finn")
VALUES = (1, 2, 3)


def is_linearizable(history: Sequence[Operation]) -> bool:
    return check_history(history, "register").kind == "linearizable"


def is_legal(order: Sequence[Operation]) -> bool:
    """Whether a register gives these results when the operations run one after the other."""
    return is_linearizable(
        [replace(one, invoked=2 * n, completed=2 * n + 1) for n, one in enumerate(order)]
    )


def precedes(first: Operation, second: Operation) -> bool:
    return first.completed is not None and first.completed < second.invoked


def describe(operation: Operation) -> str:
    return f"{operation.process} {operation.f}s {operation.value}"


class Linearize(Puzzle):
    name = "linearize"
    title = "Order a history so that it is linearizable"
    is_limited = False  # a limit would tell whether a read must be left out

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        calls = [("write", value) for value in VALUES]
        calls += [("read", pick(rng, VALUES)) for _ in VALUES]
        starts = [10 * n for n in range(len(calls))]
        ends = [start + 10 * rng.between(0, 3) + n + 1 for n, start in enumerate(starts)]
        rank = {time: n for n, time in enumerate(sorted(starts + ends))}
        rows = zip([calls[0], *shuffle(rng, calls[1:])], starts, ends, strict=True)
        return {"history": [(*call, rank[start], rank[end]) for call, start, end in rows]}

    def identify(self) -> Any:
        """Times matter only through what precedes what, and values are only names."""
        history = self.history
        before = [sum(precedes(other, one) for other in history) for one in history]
        after = [sum(precedes(one, other) for other in history) for one in history]
        rows = list(zip(history, before, after, strict=True))
        return min(
            sorted((one.f, values.index(one.value), *counts) for one, *counts in rows)
            for values in permutations(VALUES)
        )

    def set_up(self) -> None:
        self.history = [
            Operation(process=who, f=f, value=value, type="ok", invoked=start, completed=end)
            for who, (f, value, start, end) in zip(PEOPLE, self.case["history"], strict=True)
        ]
        self.order: list[Operation] = []

    def pose(self) -> Brief:
        table = Table(
            title="The history of one register",
            columns=("Operation", "Begins", "Returns"),
            rows=tuple((describe(o), f"{o.invoked} s", f"{o.completed} s") for o in self.history),
            diagram=Timeline(at=1, until=2),
        )
        rules = (
            "The register is empty at first.",
            "If no order works for all six operations, leave out one read and order the rest.",
        )
        return Brief("Put the operations in an order that is linearizable.", rules, [table])

    def list_moves(self) -> Iterator[Move]:
        for one in self.history:
            yield Move(str(one.process), f"{one.f}s {one.value}", partial(self.place, one))

    def place(self, operation: Operation) -> str:
        if operation in self.order:
            raise Impossible("An operation takes effect only once.")
        self.order.append(operation)
        written = [one.value for one in self.order if one.f == "write"]
        return f"The register holds {written[-1] if written else 'nothing'}."

    @cached_property
    def is_whole(self) -> bool:
        return is_linearizable(self.history)

    def judge(self) -> Verdict:
        order = self.order
        omitted = [one for one in self.history if one not in order]
        if [one.f for one in omitted] not in ([], ["read"]):
            return Verdict(False, "The order needs every write, and may lack at most one read.")
        for position, one in enumerate(order):
            if late := next((other for other in order[:position] if precedes(one, other)), None):
                text = f"“{describe(one)}” returned before “{describe(late)}” began."
                return Verdict(False, f"{text} Your order reverses them.")
        for count, one in enumerate(order, 1):
            if one.f == "read" and not is_legal(order[:count]):
                return Verdict(False, f"In step {count}, {one.process} cannot read {one.value}.")
        if not omitted:
            return Verdict(True, "The order respects real time, and explains every read.")
        if self.is_whole:
            return Verdict(False, "These five fit, but there is also an order for all six.")
        return Verdict(True, f"The history is linearizable once “{describe(omitted[0])}” is gone.")

    def propose(self) -> Iterator[list[str]]:
        """Nothing if it would be enough to sort the operations by either of their ends."""
        reads = [one for one in self.history if one.f == "read"]
        parts = [[one for one in self.history if one != read] for read in reads]
        parts = [self.history] if self.is_whole else list(filter(is_linearizable, parts))
        by_end = [sorted(part, key=lambda one: one.completed or 0) for part in parts]
        if parts and not any(map(is_legal, parts + by_end)):
            yield from (list(map(describe, order)) for order in list_orders(parts[0]))


def list_orders(history: Sequence[Operation]) -> Iterator[list[Operation]]:
    """Those that respect real time."""
    if not history:
        yield []
    for first in history:
        if not any(precedes(other, first) for other in history):
            for rest in list_orders([one for one in history if one != first]):
                yield [first, *rest]
