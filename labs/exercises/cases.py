"""A case is one run as data: a seed, faults and operations. With a source it gives the same events
each time. Any part of a case is a case too, in which every fault ends.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Literal

import msgspec
from msgspec.structs import replace

from labs.engine.rng import Rng

Script = tuple[tuple[int, str, dict[str, Any]], ...]  # (at_us, action, args)


def names(letter: str, count: int) -> tuple[str, ...]:
    return tuple(f"{letter}{number + 1}" for number in range(count))


class Call(msgspec.Struct, frozen=True):
    """An operation that a client begins at `at_us`, or as soon after as its last one has ended."""

    at_us: int
    client: str
    node: str  # or a service, or a selector that always names a node
    f: str
    key: str = ""
    value: Any = None  # JSON: lists, not tuples
    cue: str = ""  # with one, the strike of the same time says when it begins and at which node


class Trigger(msgspec.Struct, frozen=True, omit_defaults=True):
    """A fault begins when its node has sent so many of these. It ends when it would have anyway."""

    counts: Literal["steps", "types", "answers"]
    number: int
    lasts_us_max: int = 0  # once it has begun; 0 for no limit


class Fault(msgspec.Struct, frozen=True, omit_defaults=True):
    """An action of the lab that is undone after `lasts_us`; 0 for one that needs no undoing."""

    at_us: int
    lasts_us: int
    action: str
    args: dict[str, Any]
    trigger: Trigger | None = None

    @property
    def node(self) -> str:
        """The first that it names, if any."""
        return str(self.args.get("node") or self.args.get("nodes", [""])[0])

    @property
    def end_us(self) -> int:
        return self.at_us + self.lasts_us

    def script(self) -> Script:
        if self.trigger:
            return ((self.at_us, "await", {"fault": msgspec.to_builtins(self)}),)
        if self.action.endswith("_messages"):
            return ((self.at_us, self.action, self.args | {"until_us": self.end_us}),)
        begin = (self.at_us, self.action, self.args)
        if not self.lasts_us:
            return (begin,)
        if self.action.startswith("strike"):
            return begin, (self.at_us + self.lasts_us, "call_off", {})
        target = self.args.get("node")
        node = {"node": "all" if target == "leader" else target}  # the leader has changed by then
        undo: dict[str, tuple[str, dict[str, Any]]] = {
            "crash": ("restart", node),
            "ambush": ("restart", node),
            "pause": ("resume", node),
            "clock_drift": ("clock_drift", node | {"percent": 0}),
        }
        return begin, (self.at_us + self.lasts_us, *undo.get(self.action, ("heal", {})))


class Case(msgspec.Struct, frozen=True, kw_only=True):
    seed: int
    nodes: int
    calls: tuple[Call, ...] = ()
    faults: tuple[Fault, ...] = ()
    by_hand: Script = ()  # commands as a student gives them, which nothing undoes

    def script(self) -> Script:
        return (*(entry for fault in self.faults for entry in fault.script()), *self.by_hand)

    def moved(self, from_us: int, by_us: int) -> Case:
        """All that happens from this moment on happens later, or earlier if `by_us` is negative."""

        def when(at_us: int) -> int:
            return at_us + by_us if at_us >= from_us else at_us

        calls = tuple(replace(call, at_us=when(call.at_us)) for call in self.calls)
        faults = tuple(
            replace(
                one, at_us=(at := when(one.at_us)), lasts_us=when(one.at_us + one.lasts_us) - at
            )
            for one in self.faults
        )
        return replace(self, calls=calls, faults=faults)

    def renamed(self, new: dict[str, str]) -> Case:
        """With other nodes in its calls and faults."""
        calls = tuple(replace(call, node=_renamed(call.node, new)) for call in self.calls)
        faults = tuple(replace(fault, args=_renamed(fault.args, new)) for fault in self.faults)
        return replace(self, calls=calls, faults=faults)

    @property
    def moments_us(self) -> list[int]:
        """When something is asked or done, in the order of time."""
        asked = (call.at_us for call in self.calls)
        faults = (us for fault in self.faults for us in (fault.at_us, fault.end_us))
        return sorted({0, *asked, *faults, *(at_us for at_us, *_ in self.by_hand)})

    @property
    def last_us(self) -> int:
        return self.moments_us[-1]


def _renamed(value: Any, new: dict[str, str]) -> Any:
    if isinstance(value, dict):
        return {name: _renamed(one, new) for name, one in value.items()}
    if isinstance(value, list):
        return [_renamed(one, new) for one in value]
    return new.get(value, value)


@dataclass(frozen=True, slots=True, kw_only=True)
class Draw:
    """What a workload or a nemesis draws its part of a case from."""

    rng: Rng
    nodes: tuple[str, ...]
    clients: tuple[str, ...]
    operations: int
    busy_us: int  # all faults have ended by then

    def pick[T](self, choices: Sequence[T]) -> T:
        return choices[self.rng.between(0, len(choices) - 1)]

    def sample[T](self, choices: Sequence[T], count: int) -> list[T]:
        return sorted(choices, key=lambda _: self.rng.bits())[:count]

    def time_us(self, low_us: int, high_us: int) -> int:
        """In whole milliseconds, which are easier to read."""
        return self.rng.between(low_us // 1000, high_us // 1000) * 1000

    def slots(self, from_us: int = 100_000) -> list[tuple[int, str, str]]:
        """The time, the client and the node of each operation, in the order of time."""
        return sorted(
            (self.time_us(from_us, self.busy_us), self.pick(self.clients), self.pick(self.nodes))
            for _ in range(self.operations)
        )

    def finally_ask(self, f: str, after_us: int, key: str = "") -> list[Call]:
        """One operation at each node, so long after the busy time."""
        return [Call(self.busy_us + after_us, self.clients[0], id, f, key) for id in self.nodes]
