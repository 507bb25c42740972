"""Compute: the servers of a service, a fleet with its autoscaler, and functions."""

from itertools import count
from typing import Any, ClassVar

import msgspec

from labs.catalog.studio.palette import THREADS_PER_CORE
from labs.catalog.studio.server import MISS, STORE, StudioServer
from labs.engine.node import Context
from labs.parts.autoscaling import autoscaler
from labs.parts.messages import OK, Request
from labs.parts.servers.server import NO_JOB, Job

START_US = 2_000_000  # of a machine of a fleet
DRAIN_US = 1_500_000  # a machine that is given back serves until its callers have noticed
COLD_START_US = 400_000
WARM_US = 10_000_000  # an idle instance of a function is kept so long


class DesiredState(msgspec.Struct, frozen=True, array_like=True, tag="DesiredState"):
    trace: ClassVar[int] = 0
    wanted: bool


class LoadReport(msgspec.Struct, frozen=True, array_like=True, tag="LoadReport"):
    trace: ClassVar[int] = 0
    wanted: bool
    ready: bool
    busy_percent: int


class Application(StudioServer):
    """The base of services and functions. With a cache beside its database, it looks there first,
    and stores what it had to read. A cache that fails counts as a miss.
    """

    class Memory(StudioServer.Memory):
        lookups: dict[int, tuple[Request, int]] = {}  # by job: the read, and its deadline

    memory: Memory

    def pass_on(self, id: int, request: Request, until_us: int, ctx: Context) -> None:
        cache = self.config.lookups.get(request.kind)
        if cache is not None and self.reaches(cache, ctx.monotonic_us):
            self.memory.lookups[id] = (request, until_us)
            self.ask(id, cache, request, until_us, ctx)
        else:
            super().pass_on(id, request, until_us, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        if job in self.memory.lookups:
            read, until_us = self.memory.lookups[job]
            cache = self.config.lookups.get(read.kind)
            if why == MISS or (call == cache and status != OK):
                super().pass_on(job, read, until_us, ctx)
                return
            del self.memory.lookups[job]
            if cache is not None and call != cache and status == OK:
                store = msgspec.structs.replace(read, kind=STORE + read.kind)
                self.ask(NO_JOB, cache, store, until_us, ctx)
        super().answered(job, call, status, why, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        self.memory.lookups.pop(id, None)
        super().finish(id, job, ctx)


class Service(Application):
    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if reason := self.refusal():
            self.memory.arrived += 1
            self.refuse(src, request, reason, ctx)
        else:
            super().on_request(src, request, ctx)

    def refusal(self) -> str:
        taken = len(self.memory.jobs) - len(self.memory.station.queue)
        return "no free thread" if taken >= THREADS_PER_CORE * len(self.config.workers) else ""


class FleetServer(Service):
    """Timers besides those of its base: `switch`, when it has started or is drained."""

    class Disk(StudioServer.Disk):
        wanted: bool = False

    class Memory(Application.Memory):
        serving: bool = False

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        if not ctx.monotonic_us:
            first = self.config.group[: self.config.component["machines"]]
            self.disk.wanted = self.memory.serving = ctx.me in first
        elif self.disk.wanted:
            ctx.set_timer("switch", START_US)
        super().on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is DesiredState:
            self.on_desired_state(src, body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_desired_state(self, src: str, desired: DesiredState, ctx: Context) -> None:
        if desired.wanted != self.disk.wanted:
            self.disk.wanted = desired.wanted
            ctx.set_timer("switch", START_US if desired.wanted else DRAIN_US)
        ctx.send(src, LoadReport(desired.wanted, self.is_healthy(ctx), self.memory.told[2]))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "switch":
            self.memory.serving = self.disk.wanted
        else:
            super().on_timer(timer, ctx)

    def refusal(self) -> str:
        return super().refusal() if self.memory.serving else "not started"

    def is_healthy(self, ctx: Context) -> bool:
        return self.disk.wanted and self.memory.serving

    def is_rented(self) -> bool:
        return self.disk.wanted or self.memory.serving

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | ({} if self.is_rented() else {"role": "spare"})


class Autoscaler(StudioServer):
    """Twice a second it applies the autoscaler, and replaces machines that are silent."""

    class Memory(StudioServer.Memory):
        loads: dict[str, LoadReport] = {}
        asked: list[autoscaler.Asked] = []
        wanted: int = 0

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is LoadReport:
            self.memory.loads[src] = body

    def look(self, ctx: Context) -> None:
        super().look(ctx)
        memory, loads = self.memory, self.memory.loads
        wanted = self.decide(ctx.monotonic_us)
        if memory.wanted not in (0, wanted):
            ctx.note("scaled", machines=wanted)
        memory.wanted, memory.loads = wanted, {}
        best = sorted(self.config.group, key=lambda id: -loads[id].wanted if id in loads else 1)
        for index, id in enumerate(best):
            ctx.send(id, DesiredState(index < wanted))

    def decide(self, now_us: int) -> int:
        memory, component = self.memory, self.config.component
        scaler = autoscaler.Scaler(
            busy_percent=component["busy_percent"],
            least=component["machines"],
            most=component["most"],
        )
        running = memory.wanted or scaler.least
        busy = [load.busy_percent for load in memory.loads.values() if load.ready]
        asked = autoscaler.recommend(scaler, running, len(busy), (sum(busy), 0, 0))
        recent = [one for one in memory.asked if now_us - one.at_us < component["window_s"] * 10**6]
        memory.asked = [*recent, autoscaler.Asked(now_us, asked)]
        return autoscaler.stabilise(running, memory.asked)


class Functions(Application):
    """Each worker is an instance. Those that the first second of a run needs are warm.

    Its work is slowed by the brief's `sample`, so it already stands for that many requests. Its
    wait for other components is paid once for each of them.
    """

    class Memory(Application.Memory):
        idle_us: list[int] = []  # since when each warm instance is idle, the newest last
        waits_from_us: dict[int, int] = {}  # by job

    memory: Memory

    def takes_us(self, request: Request, ctx: Context) -> int:
        idle_us, now_us = self.memory.idle_us, ctx.monotonic_us
        is_warm = now_us - idle_us.pop() < WARM_US if idle_us else now_us < 10**6
        self.memory.diagnostics.cold_starts += not is_warm
        return super().takes_us(request, ctx) + (0 if is_warm else COLD_START_US)

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        self.memory.waits_from_us[id] = ctx.monotonic_us
        super().serve(id, job, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        if job.worker:
            now_us = ctx.monotonic_us
            self.memory.idle_us.append(now_us)
            worked_until_us = self.memory.waits_from_us.pop(id, now_us)
            self.count("held_us", worked_until_us - job.came_us - job.waited_us)
            self.count("held_us", (now_us - worked_until_us) * self.config.brief.sample)
        super().finish(id, job, ctx)


class ReportingFunctions(Functions):
    """Also numbers its instances, and writes a note for each invocation."""

    class Memory(Functions.Memory):
        idle: list[int] = []  # the instances of `idle_us`
        busy: dict[str, int] = {}  # by worker

    memory: Memory

    def takes_us(self, request: Request, ctx: Context) -> int:
        memory = self.memory
        cold_starts = memory.diagnostics.cold_starts
        took_us = super().takes_us(request, ctx)
        cold_us = COLD_START_US * (memory.diagnostics.cold_starts - cold_starts)
        instance = memory.idle.pop() if memory.idle else 0
        if cold_us or not instance:
            instance = next(number for number in count(1) if number not in memory.busy.values())
        worker = next(one for one in memory.station.busy if one not in memory.busy)
        memory.busy[worker] = instance
        work_ms = (took_us - cold_us) // 1000
        ctx.note("invoked", instance=instance, cold_ms=cold_us // 1000, work_ms=work_ms)
        return took_us

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        if job.worker:
            self.memory.idle.append(self.memory.busy.pop(job.worker))
        super().finish(id, job, ctx)
