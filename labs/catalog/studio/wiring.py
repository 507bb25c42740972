"""Which wires a request can take.

A request is forwarded as a whole until it reaches a service. The service does its work, and sends
one task for each need that the brief names. A wire carries a task only if the task can be completed
downstream, so no drawing can acknowledge a write that reaches no store.
"""

from typing import NamedTuple

from labs.catalog.studio.brief import DATA, FILE, JOB, Brief, RequestKind
from labs.catalog.studio.design import Component, Design, Wire
from labs.catalog.studio.palette import ALL, COMPONENT_TYPES, READS, WRITES, list_types
from labs.engine.regions import one_way_us

SERVICES = list_types("compute", "workers")
SINKS = list_types("database", "objects", "provider")


class Task(NamedTuple):
    kind: RequestKind
    need: str = ""  # "": the whole request

    @property
    def name(self) -> str:
        return f"{self.need} for {self.kind.name}" if self.need else self.kind.name


class Wiring:
    """`out`: the wires in use, by source. `unused`: why a component or wire is not, by its id."""

    def __init__(self, design: Design, brief: Brief) -> None:
        self.brief = brief
        self.components: dict[str, Component] = {}
        self.unused: dict[str, str] = {}
        for one in design.boxes:
            if twin := self._twin(one):
                self.unused[one.id] = f"{one.title} stands for the same thing as {twin.title}."
            else:
                self.components[one.id] = one
        self.out: dict[str, list[Wire]] = {id: [] for id in self.components}
        self.leaders: dict[str, Component] = {}  # a database -> the one whose replica it is
        for wire in design.wires:
            if flaw := self._flaw(wire):
                self.unused[wire.id] = flaw
                continue
            self.out[wire.source].append(wire)
            if self.components[wire.source].role == "database":
                self.leaders[wire.target] = self.components[wire.source]
        self.tasks = [Task(kind, need) for kind in brief.requests for need in ("", *kind.needs())]
        self._ways: dict[tuple[str, str, bool], list[Wire]] = {}

    def of_type(self, *types: str) -> list[Component]:
        """The components that have one of these types or roles."""
        return [one for one in self.components.values() if one.part in types or one.role in types]

    def _twin(self, new: Component) -> Component | None:
        """A design has one set of users, one DNS name, and one contract with each provider."""
        others = self.of_type(new.part)
        if new.role == "provider":
            others = [one for one in others if one["provider"] == new["provider"] != "none"]
        return others[0] if others and new.role in ("people", "dns", "provider") else None

    def _flaw(self, wire: Wire) -> str:
        source, target = self.components.get(wire.source), self.components.get(wire.target)
        if source is None or target is None:
            return "This wire does not join two components that are in use."
        if (source.role, target.role) == ("database", "queue"):
            return (
                f"{source.title} cannot call {target.title}. Connect the service to both. An "
                "outbox is a setting of the database, and its relay needs no wire."
            )
        if target.part not in source.type.asks:
            known = ", ".join(COMPONENT_TYPES[part].title for part in source.type.asks)
            return f"{source.title} cannot call {target.title}. It can call: {known or 'nobody'}."
        if source.id in self.downstream(target.id):
            return f"The wire from {source.title} to {target.title} creates a cycle."
        for other in self.out[source.id]:
            if (other.target, other["carries"]) == (target.id, wire["carries"]):
                return f"{source.title} already has such a wire to {target.title}."
        if source.role == "database" and target.id in self.leaders:
            return f"{target.title} is already a replica of {self.leaders[target.id].title}."
        if source.role == "database" and source["shards"] != target["shards"]:
            return f"As a replica, {target.title} needs as many shards as {source.title}."
        return ""

    def downstream(self, id: str) -> list[str]:
        """A component and all that its wires lead to, the nearest first."""
        found = [id]
        for one in found:
            found += {wire.target: None for wire in self.out[one] if wire.target not in found}
        return found

    def origin(self, database: Component) -> Component:
        """The database that leads at first: this one, unless it is a replica."""
        return self.origin(self.leaders[database.id]) if database.id in self.leaders else database

    def steps(self, component: Component, task: Task) -> tuple[Task, ...]:
        """What a component asks of others for a task. A service does a job if nobody else can."""
        if component.part in SINKS or (component.part in SERVICES and task.need == JOB):
            return ()
        if component.part not in SERVICES or task.need:
            return (task,)
        needed = (Task(task.kind, need) for need in task.kind.needs())
        return tuple(one for one in needed if one.need != JOB or self.ways(component, one))

    def ways(self, component: Component, task: Task, complete: bool = True) -> list[Wire]:
        """The wires behind which a task gets done. If not `complete`, it may fail at a service."""
        key = (component.id, task.name, complete)
        if key not in self._ways:
            self._ways[key] = [
                wire
                for wire in self.out[component.id]
                if carries(wire, task) and self.serves(self.components[wire.target], task, complete)
            ]
        return self._ways[key]

    def taken(self, component: Component, task: Task) -> list[Wire]:
        """The wires that a run uses. A request that must fail gets as far as a service."""
        return self.ways(component, task) or self.ways(component, task, complete=False)

    def serves(self, component: Component, task: Task, complete: bool = True) -> bool:
        if not complete and component.part in SERVICES and not task.need:
            return True
        steps = self.steps(component, task)
        complete = (
            complete or component.role == "queue"
        )  # it must not acknowledge what cannot get done
        return accepts(component, task) and all(self.ways(component, s, complete) for s in steps)

    def find_lookup(self, service: Component, task: Task) -> Wire | None:
        """The wire to a cache that stands beside the service's database (cache-aside)."""
        if service.part not in SERVICES or task.need != DATA or not self.ways(service, task):
            return None
        for wire in self.out[service.id]:
            cache = self.components[wire.target]
            is_aside = cache.role == "cache" and cache["aside"] and not self.ways(cache, task)
            if is_aside and carries(wire, task) and cache_ttl_s(cache, task):
                return wire
        return None

    def list_relayed(self, service: Component, kind: RequestKind) -> list[tuple[Task, Component]]:
        """The steps that a service leaves to its database's outbox, each with its nearest queue."""
        if not (self.brief.objectives.no_partial_writes and service.part in SERVICES):
            return []
        behind = (w.target for w in self.ways(service, Task(kind, DATA)) if DATA in kind.needs())
        stores = [self.components[id] for target in behind for id in self.downstream(target)]
        if not any(one.role == "database" and self.origin(one)["outbox"] for one in stores):
            return []
        relayed = []
        for step in (one for one in self.steps(service, Task(kind)) if one.need != DATA):
            targets = (self.components[wire.target] for wire in self.ways(service, step))
            if queues := [one for one in targets if one.role == "queue"]:
                nearest = min(queues, key=lambda one: one_way_us(service.region, one.region))
                relayed.append((step, nearest))
        return relayed

    def list_lookups(self) -> list[tuple[Component, Task]]:
        """Every cache that services use cache-aside, with each task that they look up there."""
        return [
            (self.components[wire.target], step)
            for service, task in self.visits()
            for step in self.steps(service, task)
            if (wire := self.find_lookup(service, step))
        ]

    def visits(self) -> list[tuple[Component, Task]]:
        """Every component that requests can reach, with each task that it gets."""
        people = self.of_type("people")
        found = [(component, task) for component in people for task in self.tasks if not task.need]
        seen = set()
        for component, task in found:
            for step in self.steps(component, task):
                for wire in self.taken(component, step):
                    if (wire.target, step.name) not in seen:
                        seen.add((wire.target, step.name))
                        found.append((self.components[wire.target], step))
        return found


def accepts(component: Component, task: Task) -> bool:
    """Whether a task is of the sort that a component can take."""
    kind, need = task
    match component.role:
        case "database":
            return need == DATA
        case "objects":
            return need == FILE or (kind.needs() == (FILE,) and not kind.work_ms)
        case "provider":
            return need in kind.providers and need == component["provider"]
        case "queue":
            return kind.may_wait(need)
    return True


def carries(wire: Wire, task: Task) -> bool:
    return wire["carries"] in (ALL, WRITES if task.kind.writes else READS, task.kind.name)


def cache_ttl_s(component: Component, task: Task) -> int:
    """How long a component may keep the answer to a task."""
    keeps = component.role == "cache" or (component.role == "cdn" and task.kind.public)
    return min(component["ttl_s"], task.kind.stale_s) if keeps else 0
