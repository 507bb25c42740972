"""A node as the engine runs it, and the difference between two of its snapshots.

A `Process` is to a node what the operating system is to a program. It holds the node's clocks,
timers and random generator, so that node code contains only the protocol and faults need no help
from it. A paused process collects its inputs in `inbox`. Messages sent after a `sync()` wait in
`outbox` until the disk is done, and `synced` is the disk that a power loss would leave.
"""

from collections.abc import Mapping
from copy import copy
from typing import Any

from labs.engine.node import Context, Node
from labs.engine.rng import Rng, seed_of

UP, DOWN, PAUSED = "up", "down", "paused"


class Process:
    __slots__ = (
        "context",
        "drift_from_us",
        "drift_ppm",
        "gained_us",
        "id",
        "inbox",
        "node",
        "outbox",
        "retimed",
        "rng",
        "scheduled",
        "skew_us",
        "snapshot",
        "state_seq",
        "status",
        "sync_due_us",
        "synced",
        "syncs",
        "timers",
        "told",
    )

    def __init__(self, id: str, node: Node, seed: int) -> None:
        self.id = id
        self.node = node
        self.context: Context
        self.status = UP
        self.rng = Rng(seed_of(seed, "node", id))
        self.skew_us = 0  # of the wall clock
        self.gained_us = 0  # by drift so far, of both clocks
        self.drift_ppm = 0
        self.drift_from_us = 0  # true time since which the drift counts
        self.timers: dict[str, int] = {}  # name -> deadline, in true time
        self.scheduled: dict[str, int] = {}  # name -> time of its one live queue entry
        # name -> (set at, deadline) of its newest timer event
        self.told: dict[str, tuple[int, int]] = {}
        self.retimed: list[str] = []  # timers touched since the last one; empty between handlers
        # what came while paused: ("message", MessageEvent) or ("timer", name)
        self.inbox: list[tuple[str, Any]] = []
        # what waits for the disk: leaves at, dst, body
        self.outbox: list[tuple[int, str, Any]] = []
        self.sync_due_us = 0
        # syncs under way: done at, the disk as it was when asked
        self.syncs: list[tuple[int, Any]] = []
        self.synced: Any = copy(node.disk)  # what a power loss leaves
        self.snapshot: dict[str, Any] = {}
        self.state_seq = 0  # the newest event that told this node's state

    def monotonic_us(self, t_us: int) -> int:
        """The node's monotonic clock at true time `t_us`. It drifts, but nobody sets it."""
        return t_us + self.gained_us + (t_us - self.drift_from_us) * self.drift_ppm // 1_000_000

    def clock_us(self, t_us: int) -> int:
        """What the node's wall clock shows at true time `t_us`."""
        return self.monotonic_us(t_us) + self.skew_us

    def set_drift(self, drift_ppm: int, t_us: int) -> None:
        """From now on both clocks run fast by so much; what they gained so far stays. Timers
        already set keep their true deadline.
        """
        self.gained_us = self.monotonic_us(t_us) - t_us
        self.drift_ppm, self.drift_from_us = drift_ppm, t_us

    def forget(self) -> None:
        """What a crash takes: memory, timers, everything that waited."""
        self.node.memory = self.node.Memory()
        self.timers, self.scheduled, self.told, self.retimed = {}, {}, {}, []
        self.inbox, self.outbox, self.syncs = [], [], []
        self.sync_due_us = 0


def difference(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, Any]:
    """The fields of `new` that differ; a list that only changed from some place on is given as a
    splice.
    """
    changed: dict[str, Any] = {}
    for name, value in new.items():
        before = old.get(name)
        if before is value or before == value:
            continue
        changed[name] = (
            splice(before, value)
            if isinstance(value, tuple) and isinstance(before, tuple) and before
            else value
        )
    return changed


def splice(old: tuple[Any, ...], new: tuple[Any, ...]) -> Any:
    if new[: len(old)] == old and old:
        return {"at": len(old), "drop": 0, "items": new[len(old) :]}
    same = 0
    for a, b in zip(old, new, strict=False):
        if a != b:
            break
        same += 1
    return {"at": same, "drop": len(old) - same, "items": new[same:]} if same else new
