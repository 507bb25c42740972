"""An order that shows a history to be linearizable, without the read that rules it out, if any."""

from collections.abc import Iterator, Sequence
from functools import cached_property, partial
from itertools import permutations
from typing import Any

from msgspec.structs import replace

from labs.engine.definition import Lab
from labs.engine.diagrams import Timeline
from labs.engine.histories import Operation, check_history
from labs.engine.measures import Table, listed
from labs.engine.puzzles import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Verdict,
    pick,
    shuffle,
)
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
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


def find_last_write(order: Sequence[Operation]) -> Operation | None:
    return next((one for one in reversed(order) if one.f == "write"), None)


def locate(time_s: float) -> float:
    return 114 + 21.4 * time_s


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
        write = find_last_write(self.order)
        text = f"The register holds {write.value if write else 'nothing'}."
        if late := next((other for other in self.order if precedes(operation, other)), None):
            return f"{text} But {operation.process} returned before {late.process} began."
        return text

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

    def explain_answer(self) -> Explanation:
        order, reasons = self.order, []
        for step, one in enumerate(order, 1):
            if late := next((other for other in order[:step] if precedes(one, other)), None):
                text = (
                    f"{one.process} returned at {one.completed} s, and {late.process} began at "
                    f"{late.invoked} s. They do not overlap, so step {step} comes too late."
                )
                return Explanation(text, step, [describe(one), describe(late)])
        for step, one in enumerate(order, 1):
            if one.f == "read":
                write = find_last_write(order[:step])
                source = f"{write.process}'s write of {write.value}" if write else "no write"
                reasons.append(f"{one.process}'s read of {one.value} follows {source}.")
                if not write or write.value != one.value:
                    return Explanation(reasons[-1], step, [describe(one)])
        if omitted := [describe(one) for one in self.history if one not in order]:
            reasons.append(f"The order leaves out {listed([f'“{text}”' for text in omitted])}.")
        return Explanation(" ".join(reasons), 0, omitted)

    def draw_scene(self) -> Scene:
        scene = Scene(288, "Tap the operations in the order in which they take effect.")
        for row, one in enumerate(self.history):
            y, text = 40 * row, describe(one)
            alt = f"{text}, from {one.invoked} s to {one.completed} s"
            scene.add_box(Rect(0, y, WIDTH, 38), name=text, alt=alt)
            scene.add_button(Rect(2, y + 2, 98, 34), text, move=text)
        for second in range(2 * len(self.history)):
            scene.add_line((locate(second), 0), (locate(second), 242), tone="faint")
            scene.add_label(Rect.around((locate(second), 250), 20, 14), str(second))
        scene.add_label(Rect(40, 243, 60, 14), "seconds")
        for row, one in enumerate(self.history):
            ends = ((locate(second or 0), 40 * row + 19) for second in (one.invoked, one.completed))
            scene.add_line(*ends, kind="band", tone=str(one.value))
        self.draw_instants(scene)
        write = find_last_write(self.order)
        text = f"The register holds {write.value if write else 'nothing'}"
        scene.add_box(Rect(90, 262, 180, 26), text, tone=str(write.value) if write else "idle")
        return scene

    def draw_instants(self, scene: Scene) -> None:
        """Each operation takes effect as early as the order allows, which may be past its bar."""
        instant_s, points = 0.0, []
        for one in self.order:
            instant_s = max(instant_s, one.invoked) + 0.15
            points.append((locate(instant_s), 40 * self.history.index(one) + 19))
        if len(points) > 1:
            scene.add_line(*points)
        for step, (one, point) in enumerate(zip(self.order, points, strict=True), 1):
            write = find_last_write(self.order[:step])
            is_late = any(precedes(one, other) for other in self.order[:step])
            fits = write and write.value == one.value and not is_late
            mark, tone, words = ("✓", "good", "fits") if fits else ("✗", "bad", "does not fit")
            scene.add_box(Rect.around(point, 18, 18), mark, tone=tone, alt=f"Step {step} {words}")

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
