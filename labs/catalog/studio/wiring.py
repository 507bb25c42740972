"""Which wires a request can take.

A request passes boxes as a whole until it reaches a service. The service does its work, and sends
one task for each need that the brief names. A wire carries a task only if the task can get done
behind it, so no drawing can answer a write that reaches no store.
"""

from __future__ import annotations

from typing import NamedTuple

from labs.catalog.studio.brief import DATA, FILE, JOB, Brief, Kind
from labs.catalog.studio.design import Box, Design, Wire
from labs.catalog.studio.palette import ALL, COMPUTE, PARTS, READS, WRITES

SERVICES = (*COMPUTE, "workers")
ENDS = ("database", "objects", "provider")


class Task(NamedTuple):
    kind: Kind
    need: str = ""  # "": the whole request

    @property
    def name(self) -> str:
        return f"{self.need} for {self.kind.name}" if self.need else self.kind.name


class Wiring:
    """`out`: the wires in use, by their source. `unused`: id of a box or wire -> why it is not."""

    def __init__(self, design: Design, brief: Brief) -> None:
        self.brief = brief
        self.boxes: dict[str, Box] = {}
        self.unused: dict[str, str] = {}
        for box in design.boxes:
            if twin := next((one for one in self.boxes.values() if _is_same(one, box)), None):
                self.unused[box.id] = f"{box.title} stands for the same thing as {twin.title}."
            else:
                self.boxes[box.id] = box
        self.out: dict[str, list[Wire]] = {id: [] for id in self.boxes}
        self.copies: dict[str, Box] = {}  # a database -> the one whose replica it is
        for wire in design.wires:
            if flaw := self._flaw(wire):
                self.unused[wire.id] = flaw
                continue
            self.out[wire.source].append(wire)
            if self.boxes[wire.source].part == "database":
                self.copies[wire.target] = self.boxes[wire.source]
        self.tasks = [Task(kind, need) for kind in brief.requests for need in ("", *kind.needs())]
        self._ways: dict[tuple[str, str, bool], list[Wire]] = {}

    def _flaw(self, wire: Wire) -> str:
        source, target = self.boxes.get(wire.source), self.boxes.get(wire.target)
        if source is None or target is None:
            return "This wire does not join two boxes that are in use."
        if target.part not in PARTS[source.part].asks:
            known = ", ".join(PARTS[part].title for part in PARTS[source.part].asks)
            return f"{source.title} cannot ask {target.title}. It can ask: {known or 'nobody'}."
        if source.id in self.behind(target.id):
            return f"The wire from {source.title} to {target.title} closes a circle."
        for other in self.out[source.id]:
            if (other.target, other["carries"]) == (target.id, wire["carries"]):
                return f"{source.title} already has such a wire to {target.title}."
        if source.part == "database" and target.id in self.copies:
            return f"{target.title} is already a replica of {self.copies[target.id].title}."
        if source.part == "database" and source["shards"] != target["shards"]:
            return f"As a replica, {target.title} needs as many shards as {source.title}."
        return ""

    def behind(self, id: str) -> list[str]:
        """A box and all that its wires lead to, the nearest first."""
        found = [id]
        for one in found:
            found += {wire.target: None for wire in self.out[one] if wire.target not in found}
        return found

    def origin(self, database: Box) -> Box:
        """The database that leads at first: this one, unless it is a replica."""
        return self.origin(self.copies[database.id]) if database.id in self.copies else database

    def steps(self, box: Box, task: Task) -> tuple[Task, ...]:
        """What a box asks of others for a task. A service does a job if nobody else can."""
        if box.part in ENDS or (box.part in SERVICES and task.need == JOB):
            return ()
        if box.part not in SERVICES or task.need:
            return (task,)
        needed = (Task(task.kind, need) for need in task.kind.needs())
        return tuple(one for one in needed if one.need != JOB or self.ways(box, one))

    def ways(self, box: Box, task: Task, complete: bool = True) -> list[Wire]:
        """The wires behind which a task gets done. If not `complete`, it may fail at a service."""
        key = (box.id, task.name, complete)
        if key not in self._ways:
            self._ways[key] = [
                wire
                for wire in self.out[box.id]
                if carries(wire, task) and self.serves(self.boxes[wire.target], task, complete)
            ]
        return self._ways[key]

    def taken(self, box: Box, task: Task) -> list[Wire]:
        """The wires that a run uses. A request that must fail gets as far as a service."""
        return self.ways(box, task) or self.ways(box, task, complete=False)

    def serves(self, box: Box, task: Task, complete: bool = True) -> bool:
        if not complete and box.part in SERVICES and not task.need:
            return True
        steps = self.steps(box, task)
        complete = complete or box.part == "queue"  # it must not confirm what cannot get done
        return accepts(box, task) and all(self.ways(box, step, complete) for step in steps)

    def visits(self) -> list[tuple[Box, Task]]:
        """Every box that requests can reach, with each task that it gets."""
        people = [box for box in self.boxes.values() if box.part == "people"]
        found = [(box, task) for box in people for task in self.tasks if not task.need]
        seen = set()
        for box, task in found:
            for step in self.steps(box, task):
                for wire in self.taken(box, step):
                    if (wire.target, step.name) not in seen:
                        seen.add((wire.target, step.name))
                        found.append((self.boxes[wire.target], step))
        return found


def accepts(box: Box, task: Task) -> bool:
    """Whether a task is of the sort that a box can take."""
    kind, need = task
    match box.part:
        case "database":
            return need == DATA
        case "objects":
            return need == FILE or (kind.needs() == (FILE,) and not kind.work_ms)
        case "provider":
            return need in kind.providers and need == box["provider"]
        case "queue":
            return kind.may_wait(need)
    return True


def carries(wire: Wire, task: Task) -> bool:
    return wire["carries"] in (ALL, WRITES if task.kind.writes else READS, task.kind.name)


def kept_s(box: Box, task: Task) -> int:
    """How long a box may keep the answer to a task."""
    keeps = box.part == "cache" or (box.part == "cdn" and task.kind.public)
    return min(box["ttl_s"], task.kind.stale_s) if keeps else 0


def _is_same(one: Box, other: Box) -> bool:
    """There is one crowd, one name, and one contract with each provider."""
    if one.part == other.part == "provider":
        return bool(one["provider"] == other["provider"] != "none")
    return one.part == other.part and one.part in ("people", "dns")
