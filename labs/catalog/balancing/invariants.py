"""What users may expect under every rule, and what no rule should let happen."""

from typing import Any

import msgspec

from labs.catalog.balancing.lanes import balancers
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.objectives.invariants import Accounted, Recent, find_evidence
from labs.parts.servers.server import Server

OBJECTIVE_MS = 500
LATE_PERCENT = 2
SPAN_S = 5
LONG_QUEUE = 10
IDLE_PERCENT = 75  # less busy than this: idle for a quarter of the time
LOOKS = 4  # in a row, two a second


class Served(Invariant):
    name = "served"
    title = "Users are served in time"
    failure = "Too many users are not served in time"
    text = (
        f"under every algorithm, {100 - LATE_PERCENT} % of the requests of any {SPAN_S} seconds "
        f"are answered within {OBJECTIVE_MS} ms"
    )
    watches = frozenset()
    operations = True

    class State(msgspec.Struct):
        by_rule: dict[str, Recent] = {}

    state: State

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        rule, now_us = invoked.value or "", simulation.now_us
        is_late = outcome != "ok" or now_us - invoked.t_us > OBJECTIVE_MS * 1000
        recent = self.state.by_rule.setdefault(rule, Recent())
        ended, late = recent.add(now_us, SPAN_S, is_late)
        if not is_late or recent.second < SPAN_S or late * 100 <= ended * LATE_PERCENT:
            return None
        text = (
            f"{late} of {ended} requests of the last {SPAN_S} seconds failed or took "
            f"longer than {OBJECTIVE_MS} ms{f' under {rule}' if rule else ''}."
        )
        return Violation(text, [], find_evidence(invoked))


class NoIdle(Invariant):
    """A server that drains or fails has a reason to be idle."""

    name = "no-idle"
    title = "No server is idle while another has a queue"
    failure = "A server is idle while requests wait at another"
    text = (
        f"while {LONG_QUEUE} or more requests wait at one server for two seconds, no other server "
        "of its algorithm is idle for more than a quarter of that time"
    )
    watches = frozenset()
    every_us = 500_000

    class State(msgspec.Struct):
        looks: dict[str, int] = {}  # balancer -> so often in a row

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        for id, balancer in balancers(simulation):
            longest, waiting, idle, busy_percent = "", 0, "", 100
            for server in balancer.calls()[0].servers:
                process = simulation.processes[server]
                box = process.node
                assert isinstance(box, Server)
                queue, busy = len(box.memory.station.queue), box.memory.told[2]
                if queue > waiting:
                    longest, waiting = server, queue
                can_work = process.status == UP and not box.disk.failing_percent
                if can_work and busy < busy_percent and server not in balancer.disk.draining:
                    idle, busy_percent = server, busy
            is_waste = waiting >= LONG_QUEUE and busy_percent < IDLE_PERCENT
            self.state.looks[id] = self.state.looks.get(id, 0) + 1 if is_waste else 0
            if self.state.looks[id] >= LOOKS:
                text = (
                    f"{waiting} requests wait at {longest}, while {idle} is at only "
                    f"{busy_percent} % utilisation."
                )
                evidence = [simulation.processes[one].state_seq for one in (longest, idle)]
                return Violation(text, [longest, idle], evidence)
        return None


INVARIANTS = (Served, NoIdle, Accounted)
