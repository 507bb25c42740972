"""What faults do to a cluster: processes that stop, pause and come back, links that get worse.

`labs/engine/faults.py` has the actions that students choose; they call these on the simulation.
"""

from abc import ABC, abstractmethod
from copy import copy
from typing import Any

from labs.engine.events import Event, LinksEvent, MessageEvent, NodeEvent
from labs.engine.network import Network
from labs.engine.process import DOWN, UP, Process


class Outages(ABC):
    """The part of a simulation that faults use."""

    __slots__ = ()

    flights: dict[int, MessageEvent]
    network: Network
    record: bool

    @abstractmethod
    def call(self, process: Process, handler: Any, *args: Any) -> None: ...

    @abstractmethod
    def drop(self, seq: int, reason: str) -> None: ...

    @abstractmethod
    def wake(self) -> None: ...

    @abstractmethod
    def emit(self, event: type[Event], *fields: Any) -> None: ...

    @abstractmethod
    def observe(self, process: Process) -> None: ...

    @abstractmethod
    def disk_done(self, process: Process) -> None: ...

    def set_status(self, process: Process, status: str) -> None:
        process.status = status
        self.wake()
        self.emit(NodeEvent, process.id, status)

    def crash(self, process: Process) -> None:
        """The process ends; what it wrote reached the operating system and stays."""
        self._down(process)

    def power_loss(self, process: Process) -> None:
        """The machine loses power: what was written since the last finished sync is gone too."""
        process.node.disk = copy(process.synced)
        self._down(process)

    def disk_loss(self, process: Process) -> None:
        """The machine comes back with an empty disk. Outside the fault model of most protocols."""
        process.node.disk = process.node.Disk()
        process.synced = copy(process.node.disk)
        self._down(process)

    def _down(self, process: Process) -> None:
        process.forget()
        self.set_status(process, DOWN)
        if self.record:
            self.observe(process)

    def restart(self, process: Process) -> None:
        self.set_status(process, UP)
        self.call(process, process.node.on_start, process.context)

    def resume(self, process: Process) -> None:
        """The process goes on: first what the disk finished, then what waited, in the order it
        came.
        """
        self.set_status(process, UP)
        self.disk_done(process)
        waiting, process.inbox = process.inbox, []
        for kind, what in waiting:
            if process.status != UP:
                break
            if kind == "message":
                self.call(process, process.node.on_message, what.src, what.body, process.context)
            else:
                self.call(process, process.node.on_timer, what, process.context)

    def worsen(self, pairs: list[tuple[str, str]], **condition: Any) -> None:
        """Bring directed links into a condition (fields of `Link`). What is in flight on a link
        that is cut is lost there and then.
        """
        for src, dst in pairs:
            self.network.links[src][dst].worsen(condition)
        if condition.get("cut"):
            gone = set(pairs)
            for seq in [
                seq for seq, event in self.flights.items() if (event.src, event.dst) in gone
            ]:
                self.drop(seq, "cut")
        self.wake()
        self.emit(LinksEvent, self.network.conditions())

    def mend(self, pairs: list[tuple[str, str]]) -> None:
        """Bring directed links back to how they are configured."""
        for src, dst in pairs:
            self.network.links[src][dst].mend()
        self.wake()
        self.emit(LinksEvent, self.network.conditions())
