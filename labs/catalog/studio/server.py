"""The base class of every node in the studio: one server of a component.

It extends the server of `labs.parts`, which has the queue, the workers, timeouts and retries. What
it adds is routing by a drawing that can be edited during the run, health checks, and metering.

A request names a task. The server does its own work for that task, and then calls other components
for each of the task's steps in turn. Steps and routes are computed from the design beforehand
(`wiring`, `routing`), so a node never reads the drawing. An edit gives it a new configuration.

Every server balances its own calls, so a load balancer is just a server with almost no work. For
each step it takes the best wire that leads to a healthy server, and
`labs.parts.balancing.algorithms` picks one of those. A server is healthy if it answered the last
health check, which goes out twice a second. A retry prefers another server, and takes another wire
if all servers on its own have just failed.

The meter is on disk, so that a crash does not erase the bill.
"""

from functools import cached_property
from typing import Any

import msgspec

from labs.catalog.studio import design
from labs.catalog.studio.brief import HOURS, RATE_PER_S_MAX, Brief, Crowd, RequestKind
from labs.catalog.studio.meter import LOOKS_PER_S, Meter, daily, month_bill
from labs.catalog.studio.palette import PROXIES
from labs.engine.node import Context
from labs.engine.rng import seed_of
from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend
from labs.parts.calls.rpc_client import FOREVER_US, GIVE_UP, TRY_AGAIN, Call, Pending, Target
from labs.parts.messages import FAILED, Probe, ProbeReply, Reply, Request
from labs.parts.pricing import GATEWAY_MACHINES, Price
from labs.parts.rate_limits.limiter import Limit
from labs.parts.servers.server import LOOK_US, NO_JOB, Job, Server, ServerConfig

OF = " of "  # a key names an item and a user: "k7 of u123"
MISS = "cache miss"  # the reply to a lookup that found nothing
STORE = "store: "  # before the name of a task, asks a cache to keep its answer
STALE = "stale answer"  # older than the brief allows, which only its user can tell


class Route(msgspec.Struct, frozen=True, kw_only=True):
    """What belongs to the call with the same index. `spare`: servers that are off at first."""

    name: str
    wire: str = ""  # its id; the replicas of a shard ask each other without one
    checked: bool = False
    shards: int = 0
    replica_reads: bool = False
    spare: tuple[str, ...] = ()
    round_trip_us: int = 0


class Diagnostics(msgspec.Struct):
    """What points to the cause of a missed scenario, since the server started. Changed in place."""

    longest_wait_us: int = 0
    longest_work_us: int = 0
    cold_starts: int = 0
    dropped: dict[str, int] = {}  # by reason
    timeouts: dict[int, int] = {}  # attempts, by the index of their call
    unsent: dict[int, int] = {}  # calls that a breaker or a bulkhead refused, likewise


class StudioServerConfig(ServerConfig, frozen=True, kw_only=True, dict=True):
    """The dicts are by the name of a task. `ways` has indexes of calls in tiers, the best first.
    `group`: the servers of its shard or fleet, without the `witnesses` that vote in that shard.
    """

    id: str
    component: design.Component
    brief: Brief
    region: str
    zone: str
    price: Price
    kinds: dict[str, RequestKind]
    steps: dict[str, tuple[str, ...]]
    ways: dict[str, tuple[tuple[int, ...], ...]]
    routes: tuple[Route, ...]
    ttls_us: dict[str, int]
    people: tuple[str, ...]
    group: tuple[str, ...] = ()
    witnesses: tuple[str, ...] = ()
    deduplicates: bool = False  # the clients send one idempotency key for each operation
    ttl_us: int = 0  # of the name that people look up
    keys_max: int = 0
    lookups: dict[str, int] = {}  # the call to a cache that is asked first (cache-aside)
    relayed: dict[str, str] = {}  # the jobs that a write takes to the outbox

    # What follows from these fields, and is needed for each request.

    @cached_property
    def crowd(self) -> Crowd:
        return next(one for one in self.brief.users if one.region == self.region)

    @cached_property
    def load_ppm_max(self) -> int:
        """Of the peak, so that all users together stay within `RATE_PER_S_MAX`."""
        return RATE_PER_S_MAX * 10**6 // sum(one.peak_per_s for one in self.brief.users)

    @cached_property
    def mix(self) -> tuple[RequestKind, ...]:
        """One cycle in which the kinds take turns by their shares, so that a short scenario has the
        mix of the brief.
        """
        kinds = self.brief.requests
        names, shares = [kind.name for kind in kinds], [kind.share for kind in kinds]
        turns = range(sum(shares))
        return tuple(self.kinds[algorithms.pick_weighted(names, shares, turn)] for turn in turns)

    @cached_property
    def limit(self) -> Limit:
        component = self.component
        return Limit(
            rule=component["rule"], requests=component["requests"], burst=component["burst"]
        )

    @cached_property
    def voters(self) -> tuple[str, ...]:
        """Of its shard, without itself."""
        return tuple(id for id in (*self.group, *self.witnesses) if id != self.id)


class StudioServer(Server):
    config: StudioServerConfig

    class Disk(Server.Disk):
        meter: Meter = Meter()
        queue_most: int = 0
        totals: dict[str, int] = {}
        cut_off: bool | None = None  # by a partition; None: it has never been

    class Memory(Server.Memory):
        counts: dict[str, int] = {}  # for the meter, since the last look
        silent: dict[str, bool] = {}  # servers that have not answered the last check yet
        diagnostics: Diagnostics = msgspec.field(default_factory=Diagnostics)

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.targets = [self.target(index, None) for index in range(len(self.calls()))]
        self.disk.totals = self.totals()

    def target(self, index: int, known: Target | None) -> Target:
        """What is known of the servers of a call. Those that have left may still have attempts."""
        route, target = self.config.routes[index], known or Target({})
        for server in self.calls()[index].servers:
            target.backends.setdefault(server, Backend(healthy=server not in route.spare))
            if not route.checked:
                target.backends[server].healthy = True
        return target

    def on_reconfigure(self, old: StudioServerConfig, ctx: Context) -> None:
        """Calls that are under way go on, unless their wire is gone."""
        memory = self.memory
        known = {route.name: one for route, one in zip(old.routes, memory.targets, strict=True)}
        indexes = {route.name: index for index, route in enumerate(self.config.routes)}
        memory.targets = [self.target(index, known.get(name)) for name, index in indexes.items()]
        for pending in memory.pending.values():
            pending.call = indexes.get(old.routes[pending.call].name, -1)
        for id in [id for id, pending in memory.pending.items() if pending.call < 0]:
            if (job := memory.pending.pop(id).job) != NO_JOB:
                self.fail(job, "wire removed", ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        kind = type(body)
        if kind is Request:
            self.on_request(src, body, ctx)
        elif kind is Reply:
            self.on_reply(body, ctx)
        elif kind is Probe:
            ctx.send(src, ProbeReply(self.is_healthy(ctx)))
        elif kind is ProbeReply:
            self.memory.silent.pop(src, None)
            self.mark(src, body.healthy)

    # Work

    def worked(self, worker: str, ctx: Context) -> None:
        memory, config, failing_percent = self.memory, self.config, self.disk.failing_percent
        id = memory.station.busy[worker]
        job, diagnostics = memory.jobs[id], memory.diagnostics
        worked_us = ctx.monotonic_us - job.came_us - job.waited_us
        if job.waited_us > diagnostics.longest_wait_us:
            diagnostics.longest_wait_us = job.waited_us
        if worked_us > diagnostics.longest_work_us:
            diagnostics.longest_work_us = worked_us
        if not config.holds:
            job.worker = ""
            self.free(worker, ctx)
        if failing_percent and ctx.random(1, 100) <= failing_percent:
            self.fail(id, "error", ctx)
        elif job.request.kind in config.steps:
            self.serve(id, job, ctx)
        else:
            self.fail(id, "no route", ctx)

    def free(self, worker: str, ctx: Context) -> None:
        station = self.memory.station
        if station.queue and worker in self.config.workers:
            super().free(worker, ctx)
        else:  # nothing waits, or the machine became smaller
            self.count_busy(ctx.monotonic_us)
            del station.busy[worker]

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        """What this type of server does with a task once its worker is done."""
        self.go_on(id, job, ctx)

    def go_on(self, id: int, job: Job, ctx: Context) -> None:
        request, stage = job.request, job.stage
        steps = self.config.steps.get(request.kind)
        if steps is None:
            self.fail(id, "no route", ctx)
        elif stage >= len(steps):
            self.finish(id, job, ctx)
        else:
            if (step := steps[stage]) != request.kind:
                key = request.key + self.config.relayed.get(step, "")
                request = msgspec.structs.replace(request, kind=step, key=key)
            job.stage, job.open = stage + 1, 1
            self.pass_on(id, request, job.came_us + (request.left_us or FOREVER_US), ctx)

    def fail(self, id: int, reason: str, ctx: Context) -> None:
        job = self.memory.jobs[id]
        job.status, job.why = FAILED, f"{reason} at {ctx.me}"
        self.drop(reason)
        self.finish(id, job, ctx)

    def drop(self, reason: str) -> None:
        _add_one(self.memory.diagnostics.dropped, reason)
        super().drop(reason)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        if job.status != FAILED and job.src in self.config.people:
            self.count("sent_bytes", self.config.kinds[job.request.kind].answer_bytes)
        super().finish(id, job, ctx)

    # Which wire, and which server

    def pass_on(self, id: int, request: Request, until_us: int, ctx: Context) -> None:
        if request.kind in self.config.ways:
            self.ask(id, self.choose(request.kind, ctx), request, until_us, ctx)
        else:
            self.fail(id, f"no route for {request.kind}", ctx)

    def choose(self, task: str, ctx: Context, failed: int | None = None) -> int:
        tiers = self.config.ways[task]
        if len(tiers) > 1 or len(tiers[0]) > 1:
            now_us = ctx.monotonic_us
            for tier in tiers:
                if healthy := [one for one in tier if one != failed and self.reaches(one, now_us)]:
                    return healthy[ctx.random(0, len(healthy) - 1)]
        return tiers[0][0] if failed is None else failed

    def _come_due(self, id: int, attempt: int, what: int, now_us: int, ctx: Context) -> None:
        pending = self.memory.pending[id]
        if what == TRY_AGAIN and not pending.is_under_way():
            task, backends = pending.request.kind, self.memory.targets[pending.call].backends
            if task in self.config.ways and all(one.failures for one in backends.values()):
                pending.call = self.choose(task, ctx, failed=pending.call)
        elif what == GIVE_UP and pending.sent[attempt - 1][0]:
            _add_one(self.memory.diagnostics.timeouts, pending.call)
        super()._come_due(id, attempt, what, now_us, ctx)

    def _over(self, id: int, why: str, ctx: Context) -> None:
        pending = self.memory.pending[id]
        if not pending.sent and pending.until_us > ctx.monotonic_us:
            _add_one(self.memory.diagnostics.unsent, pending.call)
        super()._over(id, why, ctx)

    def reaches(self, index: int, now_us: int) -> bool:
        backends = self.memory.targets[index].backends
        for server in self.calls()[index].servers:  # noqa: SIM110 - `any` takes twice as long
            if backends[server].is_well(now_us):
                return True
        return False

    def route(self, call: Call, target: Target, pending: Pending, now_us: int, ctx: Context) -> str:
        route, backends, servers = self.config.routes[pending.call], target.backends, call.servers
        item, _, user = pending.request.key.partition(OF)
        if route.shards:
            copies = len(servers) // route.shards
            servers = servers[seed_of(item) % route.shards * copies :][:copies]
        healthy = [server for server in servers if backends[server].is_well(now_us)] or [*servers]
        kind = self.config.kinds[pending.request.kind.removeprefix(STORE)]
        if route.shards and not (route.replica_reads and kind.stale_s):
            return healthy[0]
        if pending.sent:  # a retry or a hedge prefers another server
            asked = [server for server, _ in pending.sent]
            healthy = [
                one for one in healthy if one not in asked and not backends[one].failures
            ] or healthy
        target.turn += 1
        key = user if call.rule == algorithms.BY_ADDRESS else item
        return algorithms.pick(call.rule, backends, healthy, (), target.turn, key, ctx)

    # Health

    def is_healthy(self, ctx: Context) -> bool:
        """A proxy fails its own health check when it has no healthy backend."""
        if self.config.role not in PROXIES:
            return True
        return any(self.reaches(index, ctx.monotonic_us) for index in range(len(self.calls())))

    def mark(self, server: str, healthy: bool) -> None:
        for route, target in zip(self.config.routes, self.memory.targets, strict=True):
            if route.checked and server in target.backends:
                target.backends[server].healthy = healthy

    def check(self, ctx: Context) -> None:
        for server in self.memory.silent:
            self.mark(server, False)
        self.memory.silent = {
            server: True
            for route, call in zip(self.config.routes, self.calls(), strict=True)
            if route.checked
            for server in call.servers
        }
        for server in self.memory.silent:
            ctx.send(server, Probe())

    # What is shown

    def count(self, name: str, amount: int = 1) -> None:
        counts = self.memory.counts
        counts[name] = counts.get(name, 0) + amount

    def is_rented(self) -> bool:
        return True

    def busy_percent(self) -> int:
        return self.taken_us() * 100 // (LOOK_US * len(self.config.workers))

    def look(self, ctx: Context) -> None:
        memory, disk = self.memory, self.disk
        now = (memory.arrived, memory.refused + memory.failed)
        arrived, failed = now[0] - memory.before[0], now[1] - memory.before[1]
        busy, queue = min(100, self.busy_percent()), memory.queue_most
        disk.meter = disk.meter.plus(
            memory.counts
            | {"looks": 1, "rented_looks": self.is_rented(), "busy_percent": busy}
            | {"requests": arrived, "dropped": sum(memory.dropped.values())}
        )
        disk.queue_most, disk.totals = max(disk.queue_most, queue), self.totals()
        dropped = self.take_dropped()
        memory.told = (arrived * LOOKS_PER_S, failed * LOOKS_PER_S, busy, queue, dropped)
        memory.before, memory.counts = now, {}
        memory.busy_us, memory.queue_most = 0, len(memory.station.queue)
        self.check(ctx)
        ctx.set_timer("look", LOOK_US)

    def daily_bytes(self) -> int:
        """What is added to its data in a day."""
        return daily(self.disk.meter.written_bytes, self.disk.meter.looks, self.config.brief)

    def totals(self) -> dict[str, int]:
        config, brief, meter = self.config, self.config.brief, self.disk.meter
        if not meter.looks:
            meter = Meter(looks=1, rented_looks=self.is_rented())
        stored_bytes = self.daily_bytes() * brief.keep_days
        hours = HOURS * brief.scale * meter.rented_looks // meter.looks
        machines = GATEWAY_MACHINES if config.role == "gateway" else bool(config.zone)
        return {
            "cost": sum(month_bill(config.price, meter, stored_bytes, brief).values()),
            "stored_megabytes": stored_bytes // 10**6,
            "daily_megabytes": daily(meter.sent_bytes, meter.looks, brief) // 10**6,
            "daily_machine_hours": hours * machines,
        }

    def snapshot(self) -> dict[str, Any]:
        rate_per_s, failed_per_s, busy_percent, queue, dropped = self.memory.told
        config, cut_off = self.config, self.disk.cut_off
        return {
            "box": config.component.id,
            "role": config.role,
            "place": f"{config.region} {config.zone}".strip(),
            "rate_per_s": rate_per_s,
            "failed_per_s": failed_per_s,
            "busy_percent": busy_percent,
            "queue": queue,
            "dropped": dropped,
            "slower": self.disk.slower_percent // 100,
            "breaker": self.breaker(),
            **({} if cut_off is None else {"cut_off": cut_off}),
        } | (self.disk.totals or self.totals())


def _add_one(counts: dict[Any, int], key: str | int) -> None:
    counts[key] = counts.get(key, 0) + 1
