"""Failover drills: three faults that all look the same to the monitor, which hears only silence.

A drill first repairs what the previous one broke. Its fault then strikes at the worst moment, just
after a passed check and a DNS lookup, so that the same settings always give the same result. The
nodes are the lab's ordinary ones, which here also keep the latest result for each fault.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.catalog.failover import messages as m
from labs.catalog.failover.database import Client, Database, other
from labs.catalog.failover.monitor import Monitor
from labs.engine import faults
from labs.engine.node import Context, Node
from labs.engine.process import UP
from labs.engine.simulation import Simulation

PLUG, WIRE, STALL = "plug", "wire", "stall"
STALLED_CHECKS = 2
LOST_KEPT = 96
SETTLE_US = 600_000  # in which each client sends another order
DRILL_US_MAX = 12_000_000
# For each client, the time until its next order, and the part of the TTL that its cache has left.
PHASES = {"A": (50_000, 75), "B": (300_000, 100)}


class Drill(NamedTuple):
    fault: str
    steps_us: tuple[int, ...]  # when it began, and when each step of its failover ended
    ended_us: int = 0  # when both clients had the new address, or the primary answered again
    is_over: bool = False


class Lost(NamedTuple):
    fault: str
    number: int
    client: str


class Failed(NamedTuple):
    fault: str
    orders: int


class DrillMonitor(Monitor):
    class Memory(Monitor.Memory):
        drills: tuple[Drill, ...] = ()  # the newest is last
        told: tuple[str, ...] = ()  # the clients that were sent the new address

    memory: Memory

    @property
    def is_drilling(self) -> bool:
        return bool(self.memory.drills) and not self.memory.drills[-1].is_over

    def begin(self, fault: str, ctx: Context) -> None:
        memory = self.memory
        earlier = (drill for drill in memory.drills if drill.fault != fault)
        memory.drills = (*earlier, Drill(fault, (ctx.now_us,)))
        memory.told = memory.pending = memory.steps_us = ()
        memory.answered_us = dict.fromkeys(m.DATABASES, ctx.now_us)
        memory.misses = dict.fromkeys(m.DATABASES, 0)
        self.probe(0, ctx)
        ctx.set_timer("check", self.setting("interval_ms") * 1000)
        ctx.set_timer("drill", DRILL_US_MAX)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        was_silent = memory.misses[self.disk.primary] > 0
        super().on_message(src, body, ctx)
        if len(memory.steps_us) == 4 and self.setting("routing") == "virtual IP":
            memory.told = m.CLIENTS
        elif len(memory.steps_us) == 4 and src in m.CLIENTS and src not in memory.told:
            memory.told += (src,)
        is_back = was_silent and not memory.misses[self.disk.primary] and not memory.steps_us
        self.follow(is_back or len(memory.told) == len(m.CLIENTS), ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "drill":
            self.amend(is_over=True)
            ctx.note("drill_over")
        else:
            super().on_timer(timer, ctx)
            self.follow(False, ctx)

    def follow(self, has_ended: bool, ctx: Context) -> None:
        if not self.is_drilling or self.memory.drills[-1].ended_us:
            return
        if self.memory.steps_us:
            self.amend(steps_us=self.memory.steps_us)
        if has_ended:
            self.amend(ended_us=ctx.now_us)
            ctx.set_timer("drill", SETTLE_US)

    def amend(self, **changes: Any) -> None:
        *earlier, newest = self.memory.drills
        self.memory.drills = (*earlier, newest._replace(**changes))

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"drills": self.memory.drills}


class DrillDatabase(Database):
    class Disk(Database.Disk):
        fault: str = ""
        lost: tuple[Lost, ...] = ()  # accepted by its predecessor after its own promotion began

    class Memory(Database.Memory):
        stalled_checks: tuple[int, ...] = ()  # the numbers of those that it has yet to miss

    disk: Disk
    memory: Memory

    def begin(self, fault: str, primary: DrillDatabase, next_check: int, ctx: Context) -> None:
        disk = self.disk
        disk.fault, disk.lost = fault, tuple(one for one in disk.lost if one.fault != fault)
        count = STALLED_CHECKS if fault == STALL and self is primary else 0
        self.memory.stalled_checks = tuple(range(next_check, next_check + count))
        if self is not primary:
            disk.role, disk.epoch, disk.orders = m.STANDBY, primary.disk.epoch, primary.disk.orders
            self.memory.has_led = False
        ctx.sync()
        self.check_lease(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk = self.disk
        if isinstance(body, m.Probe) and body.number in self.memory.stalled_checks:
            self.memory.stalled_checks = self.memory.stalled_checks[1:]
            return
        if isinstance(body, m.Replicate) and body.epoch < disk.epoch and disk.role != m.STANDBY:
            disk.lost = (*disk.lost, Lost(disk.fault, *body.orders[-1]))[-LOST_KEPT:]
            ctx.sync()
        super().on_message(src, body, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "lost": self.disk.lost,
            "lease_us": self.memory.lease_us,
            "stalled_checks": len(self.memory.stalled_checks),
        }


class DrillClient(Client):
    class Memory(Client.Memory):
        failed: tuple[Failed, ...] = ()  # the newest drill's is last
        is_served: bool = True

    memory: Memory

    def begin(self, fault: str, primary: str, ctx: Context) -> None:
        memory = self.memory
        memory.failed = (*(one for one in memory.failed if one.fault != fault), Failed(fault, 0))
        memory.primary = primary
        send_us, ttl_percent = PHASES[ctx.me]
        ctx.set_timer("send", send_us)
        ctx.set_timer("ttl", self.setting("ttl_s") * 10_000 * ttl_percent)

    def finish(self, id: int, outcome: str, ctx: Context) -> bool:
        memory = self.memory
        if not super().finish(id, outcome, ctx):
            return False
        memory.is_served = outcome == "ok"
        if memory.failed and not memory.is_served:
            *earlier, (fault, orders) = memory.failed
            memory.failed = (*earlier, Failed(fault, orders + 1))
        return True

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {"failed": memory.failed, "is_served": memory.is_served}


def make_nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    nodes: dict[str, Node] = {id: DrillDatabase(parameters) for id in m.DATABASES}
    nodes[m.MONITOR] = DrillMonitor(parameters)
    return nodes | {id: DrillClient(parameters) for id in m.CLIENTS}


def run_drill(fault: str, simulation: Simulation, args: dict[str, Any]) -> str:
    processes = simulation.processes
    monitor = processes.get(m.MONITOR)
    if not monitor or not isinstance(monitor.node, DrillMonitor):
        return "Nothing happened, because this scenario has no drills"
    primary = processes[monitor.node.disk.primary]
    standby = processes[other(primary.id)]
    is_busy = monitor.node.is_drilling or monitor.node.memory.fencing
    is_running = all(processes[id].status == UP for id in (m.MONITOR, primary.id, *m.CLIENTS))
    if is_busy or not is_running or primary.node.disk.role != m.PRIMARY:
        return "Nothing happened, because the cluster has not recovered yet"

    faults.heal(simulation, {})
    faults.restart_all(simulation, {})
    faults.resume(simulation, {"node": [standby.id]})
    next_check = monitor.node.memory.number + 1
    for process in (standby, primary):
        assert isinstance(process.node, DrillDatabase)
        simulation.call(
            process, process.node.begin, fault, primary.node, next_check, process.context
        )
    for process in (processes[id] for id in m.CLIENTS):
        assert isinstance(process.node, DrillClient)
        simulation.call(process, process.node.begin, fault, primary.id, process.context)
    simulation.call(monitor, monitor.node.begin, fault, monitor.context)

    if fault == PLUG:
        return faults.crash(simulation, {"node": [primary.id]})
    if fault == WIRE:
        return faults.cut(simulation, {"a": [m.MONITOR], "b": [primary.id]})
    return f"{primary.id} is too busy to answer the next {STALLED_CHECKS} health checks"
