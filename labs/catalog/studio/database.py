"""One replica of a database shard, with leader-based replication and failover.

The leader takes all writes, and all reads that must be up to date. The other replicas answer reads
that may be stale, and forward the rest to the leader.

The leader sends its log twice a second, which also serves as its heartbeat. With synchronous
replication it sends each write at once, and acknowledges it when one follower has it. If no
follower answers for a second, the leader continues alone, so it prefers availability to durability.

Followers that miss the heartbeat take over with a higher term. Their timeouts are staggered, so
they need no vote. Every replica adopts the log of the highest term, which loses any write that only
the old leader had. `majority` has the failover that avoids this. With failover by operator, only
the first replica ever leads, because nobody would promote another within the seconds of a run.

A stalled follower still receives the log but does not apply it, so its answers grow older.

The log holds no data. It counts writes by the leader that took them, because that is enough to tell
how many acknowledged writes a failover lost. If the brief forbids duplicates, it also lists the
recent operations, so an idempotency key is replicated and lost together with its write. The same
holds for the rows of the `outbox`.
"""

from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.effects import Effects
from labs.catalog.studio.meter import daily
from labs.catalog.studio.outbox import Row, list_rows
from labs.catalog.studio.palette import OPERATOR
from labs.catalog.studio.server import STALE, StudioServer, StudioServerConfig
from labs.engine.node import Context
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.messages import DEGRADED, OK, Reply, Request
from labs.parts.servers.server import LOOK_US, Job

SILENCE_US = 1_000_000


class Log(msgspec.Struct, frozen=True, array_like=True):
    """Of its `size_bytes`, `billed_bytes` were written in the time of `looks`."""

    writes: dict[str, int] = {}
    size_bytes: int = 0
    billed_bytes: int = 0
    looks: int = 0
    effects: Effects = Effects()
    outbox: tuple[Row, ...] = ()

    @property
    def length(self) -> int:
        return sum(self.writes.values())


class Replicate(msgspec.Struct, frozen=True, array_like=True, tag="Replicate"):
    trace: int
    term: int
    log: Log


class Replicated(msgspec.Struct, frozen=True, array_like=True, tag="Replicated"):
    trace: int
    length: int


class Database(StudioServer):
    """It has a call for each other replica. Timers besides those of its base: `elect`."""

    without_leader = "no leader"  # why it refuses a request

    class Disk(StudioServer.Disk):
        leader: str = ""
        term: int = 0
        log: Log = Log()
        acknowledged: int = 0
        stalled_us: int = 0  # when it stopped applying the log; 0: it has not
        reigns: dict[int, tuple[int, int]] = {}  # by term: its first and last look as the leader

    class Memory(StudioServer.Memory):
        waiting: dict[int, int] = {}  # job -> length of the log with its write
        repeats: dict[int, bool] = {}  # the waiting jobs whose write was in the log already
        acked_us: int = 0
        committed: int = 0  # so much of the log may be relayed

    disk: Disk
    memory: Memory

    def others(self) -> list[str]:
        return [id for id in self.config.group if id != self.config.id]

    def leads(self) -> bool:
        return self.disk.leader == self.config.id

    def measure_lag_us(self, now_us: int) -> int:
        return now_us - self.disk.stalled_us if self.disk.stalled_us and not self.leads() else 0

    def on_start(self, ctx: Context) -> None:
        """After a restart it listens first, since another replica may have taken over."""
        super().on_start(ctx)
        self.disk.leader = "" if ctx.monotonic_us and self.others() else self.config.group[0]
        self.await_leader(ctx)

    def on_reconfigure(self, old: StudioServerConfig, ctx: Context) -> None:
        super().on_reconfigure(old, ctx)
        if old.group != self.config.group:
            self.memory.acked_us = ctx.monotonic_us

    def await_leader(self, ctx: Context) -> None:
        if not self.leads():
            successors = [id for id in self.config.group if id != self.disk.leader]
            ctx.set_timer("elect", SILENCE_US + successors.index(ctx.me) * LOOK_US)

    def is_healthy(self, ctx: Context) -> bool:
        return bool(self.disk.leader)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Replicate:
            self.on_replicate(src, body, ctx)
        elif type(body) is Replicated:
            self.memory.acked_us = ctx.monotonic_us
            self.acknowledge(body.length, ctx)
        elif type(body) is Reply and body.id < 0:
            self.on_relayed(body)
        else:
            super().on_message(src, body, ctx)

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if self.leads() or self.config.kinds[request.kind].stale_s:
            super().on_request(src, request, ctx)
            return
        memory, others, now_us = self.memory, self.others(), ctx.monotonic_us
        memory.arrived = id = memory.arrived + 1
        if self.disk.leader not in others or src in others:
            self.refuse(src, request, self.without_leader, ctx)
            return
        memory.jobs[id] = Job(src, request, now_us, open=1)
        until_us = now_us + (request.left_us or FOREVER_US)
        self.ask(id, others.index(self.disk.leader), request, until_us, ctx)

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        kind = self.config.kinds[job.request.kind]
        if not kind.writes:
            if self.measure_lag_us(ctx.monotonic_us) > kind.stale_s * 10**6:
                job.status, job.why = DEGRADED, STALE
            self.finish(id, job, ctx)
        elif self.leads():
            self.write(id, job.request, 0 if kind.file else kind.stored_bytes, ctx)
        else:
            self.fail(id, self.without_leader, ctx)

    def write(self, id: int, request: Request, size_bytes: int, ctx: Context) -> None:
        """A repeated write is acknowledged like the first, when the log is replicated."""
        log, trace = self.disk.log, request.trace
        if self.config.deduplicates and trace in log.effects.recent:
            self.memory.repeats[id] = True
        else:
            writes = log.writes | {ctx.me: log.writes.get(ctx.me, 0) + 1}
            outbox = log.outbox + list_rows(request, log.length + 1)
            log = replace(log, writes=writes, size_bytes=log.size_bytes + size_bytes, outbox=outbox)
            if self.config.brief.objectives.no_duplicates:
                log = replace(log, effects=log.effects.add(trace))
        self.disk.log, self.memory.waiting[id] = log, log.length
        self.commit(0 if log.effects.recent else trace, ctx)  # too large to record in a trace

    def commit(self, trace: int, ctx: Context) -> None:
        if self.config.component["synchronous"]:
            self.replicate(trace, ctx)
        if not self.config.component["synchronous"] or self.is_alone(ctx):
            self.acknowledge(self.disk.log.length, ctx)

    def is_alone(self, ctx: Context) -> bool:
        return len(self.config.group) == 1 or ctx.monotonic_us - self.memory.acked_us > SILENCE_US

    def acknowledge(self, length: int, ctx: Context) -> None:
        waiting, self.memory.committed = self.memory.waiting, length
        for id in [id for id in waiting if waiting[id] <= length]:
            del waiting[id]
            self.disk.acknowledged += not self.memory.repeats.pop(id, False)
            self.finish(id, self.memory.jobs[id], ctx)

    def fail_waiting(self, ctx: Context) -> None:
        while self.memory.waiting:
            self.fail(self.memory.waiting.popitem()[0], self.without_leader, ctx)
        self.memory.repeats.clear()
        self.memory.committed = 0

    def relay(self, ctx: Context) -> None:
        for row in self.disk.log.outbox:
            if row.position <= self.memory.committed:
                ctx.send(row.queue, row.job)

    def on_relayed(self, reply: Reply) -> None:
        if reply.status == OK and self.leads():
            log, sent = self.disk.log, (reply.id, reply.attempt)
            rest = tuple(row for row in log.outbox if (row.job.id, row.job.attempt) != sent)
            self.disk.log = replace(log, outbox=rest)

    def replicate(self, trace: int, ctx: Context) -> None:
        for other in self.others():
            ctx.send(other, Replicate(trace, self.disk.term, self.disk.log))

    def on_replicate(self, src: str, update: Replicate, ctx: Context) -> None:
        disk, group = self.disk, self.config.group
        if src not in group or update.term < disk.term:
            return
        if update.term == disk.term and disk.leader in group[: group.index(src)]:
            return  # of two leaders in one term, the first of the group stays
        if (src, update.term) != (disk.leader, disk.term) or update.log.length >= disk.log.length:
            disk.leader, disk.term, disk.log = src, update.term, update.log
        self.fail_waiting(ctx)
        self.await_leader(ctx)
        ctx.send(src, Replicated(update.trace, update.log.length))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "elect":
            super().on_timer(timer, ctx)
        elif self.config.component["failover"] == OPERATOR and ctx.me != self.config.group[0]:
            self.await_leader(ctx)
        else:
            self.disk.leader, self.disk.term = ctx.me, self.disk.term + 1
            self.memory.acked_us = ctx.monotonic_us
            ctx.note("took_over")
            self.replicate(0, ctx)

    def look(self, ctx: Context) -> None:
        if self.leads():
            disk, log, now_us = self.disk, self.disk.log, ctx.monotonic_us
            disk.log = replace(log, billed_bytes=log.size_bytes, looks=log.looks + 1)
            if self.config.brief.objectives.no_split_brain:
                since_us, _ = disk.reigns.get(disk.term, (now_us, now_us))
                disk.reigns = disk.reigns | {disk.term: (since_us, now_us)}
            self.beat(ctx)
            self.relay(ctx)
        super().look(ctx)

    def beat(self, ctx: Context) -> None:
        self.replicate(0, ctx)
        if self.is_alone(ctx):
            self.acknowledge(self.disk.log.length, ctx)

    def daily_bytes(self) -> int:
        return daily(self.disk.log.billed_bytes, self.disk.log.looks, self.config.brief)

    def snapshot(self) -> dict[str, Any]:
        is_follower = self.config.role == self.config.component.part and not self.leads()
        return super().snapshot() | ({"role": "replica"} if is_follower else {})
