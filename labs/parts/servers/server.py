"""A server with a bounded queue and a pool of workers. Gateways, services, caches and databases
are all servers, with different settings or as subclasses.

Each accepted request becomes a `Job`, which goes through these steps:

1. `on_request` gives it to an idle worker, queues it, or refuses it because the queue is full.
2. `begin` draws its service time and sets a timer with the worker's name.
3. `worked` runs when that timer expires. The job may fail here.
4. `go_on` makes its calls to other servers, one stage at a time, and `answered` collects them.
5. `finish` sends the reply, and `free` gives the worker the next job.

With `holds`, the worker stays occupied during step 4, as a thread or a connection does. This is how
a slow dependency exhausts its callers. Without it, the worker takes the next job meanwhile.

At all times, arrived = served + refused + failed + in progress. `look` publishes the load twice a
second, so the snapshot does not change with every request. Utilisation is the number of occupied
workers integrated over time, so it obeys the utilisation law (throughput x holding time / workers)
even when one request lasts for many of these windows.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.calls.rpc_client import AMPLIFICATION, FOREVER_US, Call, RpcClient
from labs.parts.messages import (
    DEGRADED,
    FAILED,
    OK,
    REFUSED,
    Probe,
    ProbeReply,
    Reply,
    Request,
)
from labs.parts.servers import service_time, station
from labs.parts.servers.station import Station

# stage by stage: the places of the calls, and whether every request needs all of them
type Stages = list[tuple[list[int], bool]]
LOOK_US = 500_000  # how often a server tells its load
NO_JOB = 0  # of a call that nobody waits for
COLD_TIMES = 4  # a program without its caches and connections


class ServerConfig(msgspec.Struct, frozen=True, kw_only=True):
    """`service_us` is the mean time of a worker at a request; `by_kind` is for kinds that take
    another.
    """

    role: str
    workers: tuple[str, ...]
    queue_max: int = 100
    service_us: int = 1_000
    by_kind: dict[str, int] = {}
    shape: str = service_time.EXPONENTIAL
    order: str = station.FIRST_COME
    holds: bool = True
    drops_late: bool = False  # what its caller has given up is not begun
    failing_percent: int = 0  # of its requests, on an ordinary day
    counted: bool = False  # measures how many requests come here for each one of people
    cold_us: int = 0  # so long after a restart its work takes `COLD_TIMES` as long
    calls: tuple[Call, ...] = ()


class Job(msgspec.Struct, gc=False):
    """A request in this server. Changed in place."""

    src: str
    request: Request
    came_us: int
    waited_us: int = 0
    worker: str = ""  # "" while it waits for one, or has let it go
    stage: int = 0  # of the next calls
    open: int = 0  # calls of this stage without an answer
    status: str = OK
    why: str = ""


class Server(RpcClient):
    """Timers besides those of its base: one for each worker, `look`, and `well` at the end of what
    a student did to it for a while.
    """

    config: ServerConfig

    class Disk(msgspec.Struct):
        """What a student changed; it survives a crash."""

        calls: tuple[Call, ...] | None = None  # None: as configured
        slower_percent: int = 100
        failing_percent: int = 0
        well_us: int = 0  # when both end by themselves; 0: never
        queue_max: int | None = None

    class Memory(RpcClient.Memory):
        jobs: dict[int, Job] = {}
        station: Station[int] = msgspec.field(default_factory=Station)
        arrived: int = 0
        served: int = 0
        refused: int = 0
        failed: int = 0
        busy_us: int = 0  # worker time from `looked_us` to `counted_us`
        counted_us: int = 0
        looked_us: int = 0
        queue_most: int = 0
        told: tuple[int, int, int, int, str] = (0, 0, 0, 0, "")
        before: tuple[int, int] = (0, 0)  # arrived and served at the last look
        cold_until_us: int = 0

    disk: Disk
    memory: Memory

    def __init__(self, config: ServerConfig) -> None:
        super().__init__(config)
        self._planned: tuple[Call, ...] | None = None
        self._stages: dict[str, Stages] = {}
        self._afterwards: dict[str, list[int]] = {}  # kind -> places of its `later` calls, if any

    def calls(self) -> tuple[Call, ...]:
        return self.config.calls if self.disk.calls is None else self.disk.calls

    def workers(self) -> tuple[str, ...]:
        return self.config.workers

    def queue_max(self) -> int:
        return self.config.queue_max if self.disk.queue_max is None else self.disk.queue_max

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.counted_us = self.memory.looked_us = ctx.monotonic_us
        if ctx.monotonic_us:  # at the beginning of a run all is warm
            self.memory.cold_until_us = ctx.monotonic_us + self.config.cold_us
        ctx.set_timer("look", LOOK_US)
        if self.disk.well_us:
            ctx.set_timer("well", self.disk.well_us - ctx.monotonic_us)

    # Message handlers

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Reply:
            self.on_reply(body, ctx)
        elif type(body) is Request:
            self.on_request(src, body, ctx)
        elif isinstance(body, Probe):
            ctx.send(src, ProbeReply(True, body.number))

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        memory.arrived = id = memory.arrived + 1
        if worker := memory.station.find_idle_worker(self.workers()):
            memory.jobs[id] = job = Job(src, request, now_us)
            self.begin(id, job, worker, now_us, ctx)
        elif len(memory.station.queue) < self.queue_max():
            memory.jobs[id] = Job(src, request, now_us)
            self.enqueue(id)
        else:
            self.refuse(src, request, "queue full", ctx)

    def refuse(self, src: str, request: Request, reason: str, ctx: Context) -> None:
        memory = self.memory
        memory.refused += 1
        self.drop(reason)
        why = f"{reason} at {ctx.me}"
        ctx.send(src, Reply(request.trace, request.id, request.attempt, REFUSED, why))

    def enter(self, id: int, job: Job, now_us: int, ctx: Context) -> None:
        """Give a job to a worker, or queue it."""
        worker = self.memory.station.find_idle_worker(self.workers())
        if worker:
            self.begin(id, job, worker, now_us, ctx)
        else:
            self.enqueue(id)

    def enqueue(self, id: int) -> None:
        queue, jobs = self.memory.station.queue, self.memory.jobs
        queue.append(id)
        if self.config.order == station.BY_PRIORITY:
            queue.sort(key=lambda waiting: (-jobs[waiting].request.priority, waiting))
        if len(queue) > self.memory.queue_most:
            self.memory.queue_most = len(queue)

    # Work

    def begin(self, id: int, job: Job, worker: str, now_us: int, ctx: Context) -> None:
        """Start a worker on a job."""
        memory = self.memory
        job.waited_us = now_us - job.came_us
        job.worker = worker
        self.count_busy(now_us)
        memory.station.busy[worker] = id
        took_us = self.takes_us(job.request, ctx)
        if memory.cold_until_us > now_us:
            took_us *= COLD_TIMES
        ctx.set_timer(worker, took_us)

    def takes_us(self, request: Request, ctx: Context) -> int:
        """Return the service time of a job that starts now."""
        config = self.config
        work = request.work_permille or service_time.DRAWS[config.shape](ctx)
        mean_us = config.service_us
        if config.by_kind:
            mean_us = config.by_kind.get(request.kind, mean_us)
        return mean_us * work * self.disk.slower_percent // 100_000

    def free(self, worker: str, ctx: Context) -> None:
        """Release a worker, which takes the next job if there is one."""
        memory, now_us = self.memory, ctx.monotonic_us
        self.count_busy(now_us)
        del memory.station.busy[worker]
        config = self.config
        while memory.station.queue:
            id = memory.station.next(config.order)
            job = memory.jobs[id]
            left_us = job.request.left_us
            if config.drops_late and left_us and now_us - job.came_us >= left_us:
                job.status, job.why = FAILED, f"too late at {ctx.me}"
                self.drop("too late")
                self.finish(id, job, ctx)
                continue
            self.begin(id, job, worker, now_us, ctx)
            return

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer in self.memory.station.busy:
            self.worked(timer, ctx)
        elif timer == "due":
            self.on_due(ctx)
        elif timer == "look":
            self.close_window(ctx.monotonic_us)
            self.look(ctx)
        elif timer == "well":
            self.disk.slower_percent, self.disk.failing_percent, self.disk.well_us = 100, 0, 0
            ctx.sync()
            ctx.note("well_again")

    def worked(self, worker: str, ctx: Context) -> None:
        """Continue a job after the worker has done its own part."""
        memory = self.memory
        id = memory.station.busy[worker]
        job = memory.jobs[id]
        usual, caused = self.config.failing_percent, self.disk.failing_percent
        if (usual or caused) and ctx.random(1, 100) <= max(usual, caused):
            job.status, job.why = FAILED, f"error at {ctx.me}"
            self.drop("error")
            self.finish(id, job, ctx)
        elif not memory.targets:
            self.finish(id, job, ctx)
        else:
            if not self.config.holds:
                job.worker = ""
                self.free(worker, ctx)
            self.go_on(id, job, ctx)

    # Calls to other servers

    def go_on(self, id: int, job: Job, ctx: Context) -> None:
        """Make the calls of the next stage that this request needs, or answer it."""
        request = job.request
        if request.kind not in self._stages or self._planned is not self.disk.calls:
            self.plan(request.kind)
        stages = self._stages[request.kind]
        while (stage := job.stage) < len(stages):
            needed, certain = stages[stage]
            if not certain:
                needed = self.draw_needed(needed, ctx)
            job.stage = stage + 1
            if needed:
                job.open = len(needed)
                until_us = job.came_us + (request.left_us or FOREVER_US)
                for place in needed:
                    self.ask(id, place, request, until_us, ctx)
                return
        self.finish(id, job, ctx)
        if self._afterwards:
            for place in self.draw_needed(self._afterwards.get(request.kind, []), ctx):
                self.ask(NO_JOB, place, request, FOREVER_US, ctx)

    def draw_needed(self, places: list[int], ctx: Context) -> list[int]:
        calls = self.calls()
        return [
            place
            for place in places
            if calls[place].percent == 100 or ctx.random(1, 100) <= calls[place].percent
        ]

    def plan(self, kind: str) -> Stages:
        """Return the calls for this kind of request, which are cached until `calls()` changes."""
        calls = self.calls()
        if self._planned is not self.disk.calls:
            self._planned, self._stages, self._afterwards = self.disk.calls, {}, {}
        needed = {p: call for p, call in enumerate(calls) if not call.kinds or kind in call.kinds}
        if later := [place for place, call in needed.items() if call.later]:
            self._afterwards[kind] = later
        stages = self._stages[kind] = []
        for stage in sorted({call.stage for call in calls}):
            places = [p for p, call in needed.items() if call.stage == stage and not call.later]
            stages.append((places, all(calls[place].percent == 100 for place in places)))
        return stages

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        if job == NO_JOB:
            return
        found = self.memory.jobs[job]
        found.open -= 1
        if status != OK:
            if status != DEGRADED and not self.calls()[call].optional:
                found.status, found.why = FAILED, why
            elif found.status == OK:
                found.status, found.why = DEGRADED, why
        if found.open:
            return
        if found.status == FAILED:
            self.finish(job, found, ctx)
        else:
            self.go_on(job, found, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        memory, request = self.memory, job.request
        del memory.jobs[id]
        if job.status == FAILED:
            memory.failed += 1
        else:
            memory.served += 1
        ctx.send(
            job.src,
            Reply(request.trace, request.id, request.attempt, job.status, job.why, job.waited_us),
        )
        if job.worker:
            self.free(job.worker, ctx)

    # What is shown

    def count_busy(self, now_us: int) -> None:
        """Bring `busy_us` up to date. Call it before a worker is taken or released."""
        memory = self.memory
        if busy := memory.station.busy:
            memory.busy_us += (now_us - memory.counted_us) * len(busy)
        memory.counted_us = now_us

    def close_window(self, now_us: int) -> None:
        """Scale `busy_us` to `LOOK_US`, because a look comes late after a pause."""
        memory = self.memory
        self.count_busy(now_us)
        memory.busy_us = memory.busy_us * LOOK_US // max(LOOK_US, now_us - memory.looked_us)
        memory.looked_us = now_us

    def taken_us(self) -> int:
        """Return how long workers were occupied since the last look, including waits for other
        servers.
        """
        return self.memory.busy_us

    def look(self, ctx: Context) -> None:
        """Report the server's load since the last look. This runs twice a second."""
        memory = self.memory
        arrived, served = memory.before
        memory.told = (
            (memory.arrived - arrived) * 1_000_000 // LOOK_US,
            (memory.served - served) * 1_000_000 // LOOK_US,
            min(100, self.taken_us() * 100 // (LOOK_US * len(self.workers()))),
            memory.queue_most,
            self.take_dropped(),
        )
        if self.config.counted:
            ctx.share(AMPLIFICATION, memory.arrived - arrived, 0)
        memory.before = (memory.arrived, memory.served)
        memory.busy_us, memory.queue_most = 0, len(memory.station.queue)
        ctx.set_timer("look", LOOK_US)

    def snapshot(self) -> dict[str, Any]:
        rate_per_s, served_per_s, busy_percent, queue, dropped = self.memory.told
        return {
            "role": self.config.role,
            "rate_per_s": rate_per_s,
            "served_per_s": served_per_s,
            "busy_percent": busy_percent,
            "queue": queue,
            "dropped": dropped,
            "breaker": self.breaker(),
        }
