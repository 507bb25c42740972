"""Plays a night, and measures the metrics of each component minute by minute.

A student's shop has objectives, so there a late answer counts as an error of the users. So does a
job that is stuck in a queue, because its user was told that it would be done.
"""

from collections import Counter, defaultdict
from typing import Any

from labs.catalog.studio import LAB, board
from labs.catalog.studio.cache import CacheServer
from labs.catalog.studio.database import Database
from labs.catalog.studio.scenarios import nodes
from labs.catalog.studio.server import MISS, STORE, StudioServer
from labs.catalog.studio.stores import Queue
from labs.engine import limits
from labs.engine.errors import ParameterError
from labs.engine.event_queue import CHAOS
from labs.engine.metrics import percentile
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.messages import DEGRADED, OK, Reply, Request
from labs.studio.incidents.files import USERS, Command, Plan, ShopNight
from labs.studio.scenario_run import STEPS_MAX

type Series = dict[str, list[int]]
LATE, STUCK = "a late answer", "a job that waited too long"  # reasons for a failure
STUCK_MINUTES = 5


class Night(Simulation):
    """`counts` and `took_ms` are of the current minute. `signals` has each component's series,
    and `failures` has the reasons of the users' failures in each minute.
    """

    def __init__(self, variant: Plan) -> None:
        self.late_ms = variant.brief.objectives.p99_ms if isinstance(variant, ShopNight) else None
        self.counts: Counter[tuple[str, str]] = Counter()
        self.took_ms: dict[str, list[int]] = defaultdict(list)
        self.sent_us: dict[tuple[str, int, int], int] = {}
        self.signals: dict[str, Series] = {box.id: {} for box in variant.design.boxes}
        self.failures: list[Counter[str]] = []
        parameters = board.parameters(variant.design, variant.brief)
        super().__init__(LAB, parameters, variant.seed, record=False)

    def play(self, commands: list[Command], minutes: int) -> None:
        """Raises ParameterError for a night with too many messages."""
        self.metrics_us = limits.RUN_US_MAX
        self.start()
        for minute, action, args in commands:
            self.push(minute * 10**6, CHAOS, self.applied, [action, args])
        for minute in range(minutes):
            self.failures.append(Counter())
            self.run_until((minute + 1) * 10**6)
            if self.halted or self.order > STEPS_MAX:
                raise ParameterError("The night was stopped, because it had too many messages.")
            self.close_minute(minute)

    def send(self, src: str, dst: str, body: Any) -> None:
        if type(body) is Request:
            self.counts[get_component(dst), "requests"] += 1
            self.counts[get_component(dst), "stores"] += body.kind.startswith(STORE)
            self.counts[get_component(src), "calls"] += body.attempt == 1
            self.sent_us[src, body.id, body.attempt] = self.now_us
        elif type(body) is Reply:
            sent_us = self.sent_us.pop((dst, body.id, body.attempt), self.now_us)
            self._count_answer(get_component(src), sent_us, body.status in (OK, DEGRADED))
            self.counts[get_component(src), "misses"] += body.why == MISS
        super().send(src, dst, body)

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        reason = self.find_failure(operation, outcome, value)
        self.counts[USERS, "requests"] += 1
        self._count_answer(USERS, self.operations[operation].t_us, not reason)
        if reason:
            self.failures[-1][reason] += 1
        super().complete(operation, outcome, value)

    def find_failure(self, operation: int, outcome: Any, value: Any) -> str:
        """The reason why a request that ends now counts as an error, or "" if it does not."""
        if outcome != "ok":
            return str(value)
        took_ms = (self.now_us - self.operations[operation].t_us) // 1000
        return LATE if self.late_ms and took_ms > self.late_ms else ""

    def count_stuck_jobs(self) -> int:
        """Each is counted once, in the minute in which its wait becomes too long."""
        waits = (wait for queue in nodes(self, Queue) for wait in self._list_waits(queue))
        return sum(wait == STUCK_MINUTES for wait in waits) if self.late_ms else 0

    def _list_waits(self, queue: Queue) -> list[int]:
        """For how many whole minutes each job has been in the queue."""
        return [
            (self.now_us - job.due_us) // 10**6 + queue.config.kinds[job.request.kind].later_s
            for job in queue.disk.backlog.values()
        ]

    def _count_answer(self, id: str, began_us: int, is_ok: bool) -> None:
        self.took_ms[id].append((self.now_us - began_us) // 1000)
        self.counts[id, "errors"] += not is_ok

    def close_minute(self, minute: int) -> None:
        if stuck := self.count_stuck_jobs():
            self.counts[USERS, "errors"] += stuck
            self.failures[-1][STUCK] += stuck
        servers = defaultdict(list)
        for server in nodes(self, StudioServer):
            servers[server.config.component.id].append(server)
        for id, series in self.signals.items():
            measured = self._measure(id, servers[id])
            for signal in {**series, **measured}:  # a database can gain or lose its followers
                series.setdefault(signal, [0] * minute).append(measured.get(signal, 0))
        self.counts.clear()
        self.took_ms.clear()

    def is_running(self, machine: str) -> bool:
        return machine in self.processes and self.processes[machine].status == UP

    def _measure(self, id: str, servers: list[StudioServer]) -> dict[str, int]:
        took_ms, requests, first = sorted(self.took_ms[id]), self.counts[id, "requests"], servers[0]
        signals = {
            "requests": requests,
            "errors": min(100, 100 * self.counts[id, "errors"] // max(1, len(took_ms))),
            "latency": percentile(took_ms or [0], 99),
        }
        up = [
            server for server in servers if self.is_running(server.config.id) and is_machine(server)
        ]
        if first.config.zone:  # nobody can see inside a provider
            signals["cpu"] = sum(server.memory.told[2] for server in up) // max(1, len(up))
            signals["queue"] = sum(len(server.memory.station.queue) for server in up)
            signals["machines"] = len(up)
        if isinstance(first, CacheServer):
            lookups = requests - self.counts[id, "stores"]
            hits = max(0, lookups - self.counts[id, "calls"] - self.counts[id, "misses"])
            signals["hits"] = 100 * hits // max(1, lookups) if up or not first.config.zone else 0
        if isinstance(first, Queue):
            waits = self._list_waits(first)
            signals |= {"queue": len(waits), "age": max(waits, default=0)}
        if isinstance(first, Database) and first.others():
            replicas = (server for server in servers if isinstance(server, Database))
            signals["lag"] = (
                max(replica.measure_lag_us(self.now_us) for replica in replicas) // 10**6
            )
        return signals


def is_machine(server: StudioServer) -> bool:
    """Whether its owner rents it as a machine. The spare ones of a fleet do not exist yet."""
    return bool(server.config.zone) and server.is_rented()


def get_component(machine: str) -> str:
    return machine.partition(".")[0]
