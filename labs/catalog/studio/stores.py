"""Stores that are rented as a service: for files, for payments, and for jobs."""

import msgspec

from labs.catalog.studio.effects import Effects
from labs.catalog.studio.server import StudioServer
from labs.engine.node import Context
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.messages import FAILED, Request
from labs.parts.servers.server import Job


class ObjectStore(StudioServer):
    def serve(self, id: int, job: Job, ctx: Context) -> None:
        kind = self.config.kinds[job.request.kind]
        self.count("writes", kind.writes)
        self.count("written_bytes", kind.stored_bytes)
        self.finish(id, job, ctx)


class PaymentProvider(StudioServer):
    """It charges for every write that it finishes, even if the caller has given up by then."""

    class Disk(StudioServer.Disk):
        charges: Effects = Effects()

    disk: Disk

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        request, charges = job.request, self.disk.charges
        is_known = self.config.deduplicates and request.trace in charges.recent
        if self.config.kinds[request.kind].writes and not is_known:
            self.disk.charges = charges.add(request.trace)
        self.finish(id, job, ctx)


class QueuedJob(msgspec.Struct, frozen=True, array_like=True):
    request: Request
    due_us: int


class Queue(StudioServer):
    """A job stays on disk until a worker has done it, so it is done at least once. Its number is
    negative, which tells it from the requests that bring jobs.
    """

    class Disk(StudioServer.Disk):
        backlog: dict[int, QueuedJob] = {}
        last: int = 0

    class Memory(StudioServer.Memory):
        out: dict[int, bool] = {}  # False: it failed, and keeps its place until the next look

    disk: Disk
    memory: Memory

    def serve(self, id: int, job: Job, ctx: Context) -> None:
        disk = self.disk
        if len(disk.backlog) >= self.config.component["jobs_max"]:
            self.fail(id, "queue full", ctx)
            return
        due_us = ctx.monotonic_us + self.config.kinds[job.request.kind].later_s * 10**6
        disk.last -= 1
        disk.backlog = disk.backlog | {disk.last: QueuedJob(job.request, due_us)}
        self.finish(id, job, ctx)
        self.hand_out(ctx)

    def hand_out(self, ctx: Context) -> None:
        out, at_once = self.memory.out, self.config.component["at_once"]
        for number, entry in self.disk.backlog.items():
            if len(out) >= at_once:
                return
            if number not in out:
                out[number] = True
                self.pass_on(number, entry.request, FOREVER_US, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        if status == FAILED:
            self.memory.out[job] = False
            return
        backlog = self.disk.backlog = self.disk.backlog.copy()
        self.count("late", backlog.pop(job).due_us < ctx.monotonic_us)
        del self.memory.out[job]
        self.hand_out(ctx)

    def fail(self, id: int, reason: str, ctx: Context) -> None:
        if id > 0:
            super().fail(id, reason, ctx)
        else:
            self.memory.out[id] = False
            self.drop(reason)

    def busy_percent(self) -> int:
        return int(100 * len(self.memory.out) // self.config.component["at_once"])

    def look(self, ctx: Context) -> None:
        memory = self.memory
        memory.queue_most = len(self.disk.backlog)
        super().look(ctx)
        memory.out = {number: True for number in memory.out if memory.out[number]}
        self.hand_out(ctx)

    def late(self, now_us: int) -> int:
        """Jobs that were not done in time."""
        waiting = sum(entry.due_us < now_us for entry in self.disk.backlog.values())
        return self.disk.meter.late + self.memory.counts.get("late", 0) + waiting
