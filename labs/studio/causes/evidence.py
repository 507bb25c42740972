"""What the servers of a failed run recorded, by component and by wire."""

from labs.catalog.studio import scenarios
from labs.catalog.studio.design import Component, Design, Wire
from labs.catalog.studio.harm import Harm
from labs.catalog.studio.server import Diagnostics, StudioServer
from labs.catalog.studio.stats import ScenarioStats
from labs.catalog.studio.wiring import Wiring
from labs.studio.verdict import ScenarioResult

SHED = ("queue full", "no free thread")  # why an overloaded server refuses a request
LOST_BY = {"crash": "id", "dead-zone": "zone", "dead-region": "region"}
WAIT_MS_MAX = 500  # a longer wait in a queue is overload, whatever the scenario allows
BUSY_PERCENT = 70  # above it, queues grow quickly


class Evidence:
    """`components` are those that requests reach and `wires` lead out of them, the furthest from
    the users first. `stopped`: the ids of the servers that an incident stopped. `peaks`: the
    highest utilisation of each component, by its id.
    """

    def __init__(
        self,
        design: Design,
        servers: list[StudioServer],
        stats: ScenarioStats,
        result: ScenarioResult,
        harm: Harm,
        peaks: dict[str, int],
    ) -> None:
        self.design, self.stats, self.result, self.harm = design, stats, result, harm
        self.peaks = peaks
        wiring = self.wiring = Wiring(design, servers[0].config.brief)
        self.servers: dict[str, list[StudioServer]] = {id: [] for id in wiring.components}
        for server in servers:
            if server.config.role != "autoscaler":
                self.servers[server.config.component.id].append(server)
        visits = wiring.visits() + wiring.list_lookups()
        reached = {component.id: component for component, _ in visits}.values()
        self.components = sorted(reached, key=lambda one: len(wiring.downstream(one.id)))
        self.wires = [wire for component in self.components for wire in wiring.out[component.id]]
        self.limit_ms = stats.objectives.p99_ms
        self.configs = [server.config for server in servers]
        self.stopped = self._stopped()

    def _stopped(self) -> set[str]:
        configs, ids = self.configs, set()
        for incident in self.stats.scenario.incidents:
            victim = scenarios.pick_victim(incident, configs, self.result.turn)
            if victim and (field := LOST_BY.get(incident.what)):
                hit = (one for one in configs if getattr(one, field) == victim)
                ids |= {one.id for one in hit if field == "id" or scenarios.is_regional(one)}
        return ids

    def happens(self, what: str) -> bool:
        return any(incident.what == what for incident in self.stats.scenario.incidents)

    def of_type(self, *parts: str) -> list[Component]:
        return [one for one in self.components if one.part in parts or one.role in parts]

    def ends(self, wire: Wire) -> tuple[Component, Component]:
        return self.wiring.components[wire.source], self.wiring.components[wire.target]

    def name(self, wire: Wire) -> str:
        return "the wire from {} to {}".format(*(component.title for component in self.ends(wire)))

    def counted(self, wire: Wire, counter: str) -> int:
        """`counter`: a field of `Diagnostics` that counts by call."""
        return sum(
            count
            for server in self.servers[wire.source]
            for index, count in getattr(server.memory.diagnostics, counter).items()
            if server.config.routes[index].wire == wire.id
        )

    def count_harmful_timeouts(self, wire: Wire) -> int:
        """During an incident, a call to a provider that falls back harms nobody."""
        falls_back = wire["fallback"] and self.ends(wire)[1].role == "provider"
        return 0 if falls_back and self.stats.scenario.incidents else self.counted(wire, "timeouts")

    def diagnostics(self, component: Component) -> list[Diagnostics]:
        return [server.memory.diagnostics for server in self.servers[component.id]]

    def longest_wait_ms(self, component: Component) -> int:
        return max(one.longest_wait_us for one in self.diagnostics(component)) // 1000

    def longest_work_ms(self, component: Component) -> int:
        return max(one.longest_work_us for one in self.diagnostics(component)) // 1000

    def shed(self, component: Component) -> int:
        drops = (one.dropped for one in self.diagnostics(component))
        return sum(dropped.get(reason, 0) for dropped in drops for reason in SHED)

    def is_queued(self, component: Component) -> bool:
        """Whether only a queue asks it, so that no person waits for it."""
        callers = [self.ends(wire)[0] for wire in self.wires if wire.target == component.id]
        return bool(callers) and all(one.role == "queue" or self.is_queued(one) for one in callers)

    def is_overloaded(self, component: Component) -> bool:
        waited_ms = 0 if self.is_queued(component) else self.longest_wait_ms(component)
        return bool(self.shed(component)) or waited_ms > min(self.limit_ms // 2, WAIT_MS_MAX)

    def list_busy(self) -> list[Component]:
        """The busiest first."""
        busy = (one for one in self.components if self.peaks[one.id] >= BUSY_PERCENT)
        return sorted(busy, key=lambda one: -self.peaks[one.id])

    def holds_up(self, component: Component, caller: Component) -> bool:
        """Whether a caller ran out of threads while it waited here. Its threads limit the queue."""
        return bool(self.shed(caller)) and self.longest_wait_ms(component) > WAIT_MS_MAX // 2

    def has_stopped(self, component: Component) -> bool:
        """Whether any of its servers has."""
        return any(server.config.id in self.stopped for server in self.servers[component.id])

    def is_lost(self, component: Component) -> bool:
        """Whether all its servers have stopped, or all replicas of one of its shards."""
        groups = (one.config.group for one in self.servers[component.id])
        return any(self.stopped.issuperset(group) for group in groups)

    def short_timeout_ms(self) -> int:
        """One that leaves time for further attempts."""
        return max(10, min(500, self.limit_ms // 4))
