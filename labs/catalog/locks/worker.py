"""A worker does the jobs of one customer: lock, read, work, write, release.

A job with two locks also works between taking the first and the second. A refused job begins
again from its first lock. A job is only in memory, so it is lost when the worker stops.
"""

from typing import Any

from labs.catalog.locks import messages as m
from labs.catalog.locks.lock_client import REPEAT_US, LockClient
from labs.catalog.locks.shop import PURCHASE, STORE, WORKERS, Job
from labs.engine.measures import listed
from labs.engine.node import Context

FIRST_US = 100_000  # the first worker begins within this time after the offer
OTHERS_US_MIN = 200_000


class Worker(LockClient):
    class Disk(LockClient.Disk):
        operation: int = 0  # of the job under way; 0: none

    class Memory(LockClient.Memory):
        request: m.Read | m.Write | None = None  # what the store has not answered yet
        seen: m.Value | None = None
        freeze_us: int = 0  # it will stand still for so long before its next write
        result: str = ""

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        if self.disk.operation:
            ctx.note("job_lost")
            self.finish("info", "job lost", ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, m.Offer) and body.serial != self.disk.serial:
            return
        match body:
            case m.Offer():
                self.on_offer(body, ctx)
            case m.Granted():
                self.on_granted(src, body, ctx)
            case m.Confirmed():
                self.on_confirmed(src, body, ctx)
            case m.Aborted() if self.memory.claim:
                self.back_off(ctx)
            case m.Value() if self.memory.phase == "reading":
                self.on_value(body, ctx)
            case m.Written() if self.memory.phase == "writing":
                self.on_written(body, ctx)
            case m.Refused() if self.memory.request:
                self.memory.request = None
                self.back_off(ctx)

    def on_offer(self, body: m.Offer, ctx: Context) -> None:
        if self.memory.phase == "idle":
            self.memory.phase, self.memory.result = "ready", ""
            span_us = (0, FIRST_US) if ctx.me == WORKERS[0] else (OTHERS_US_MIN, self.config.gap_us)
            ctx.set_timer("begin", ctx.random(*span_us))

    def on_value(self, body: m.Value, ctx: Context) -> None:
        self.memory.request, self.memory.seen = None, body
        ctx.cancel_timer("repeat")
        if self.config.jobs[ctx.me] == PURCHASE and body.values[0] <= 0:
            ctx.note("sold_out", jacket=body.jacket)
            self.finish("ok", "sold out", ctx)
            return
        ctx.note("read", values=listed([str(value) for value in body.values]))
        self.work(ctx)

    def on_written(self, body: m.Written, ctx: Context) -> None:
        job, seen = self.config.jobs[ctx.me], self.memory.seen
        assert seen is not None
        result = f"got jacket {seen.jacket}" if job == PURCHASE else f"sent {job.changes[1]} euros"
        self.finish("ok", result, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if timer == "begin":
            self.begin(ctx)
        elif timer == "work":
            self.go_on(ctx)
        elif timer == "wake":
            ctx.note("woke")
            self.write(ctx)
        elif timer == "renew" and memory.held and memory.phase != "frozen":
            self.renew(ctx)
        elif timer == "repeat" and memory.claim:
            self.still_waiting(memory.claim, ctx)
        elif timer == "repeat" and memory.request:
            self.ask_store(memory.request, ctx)

    def begin(self, ctx: Context) -> None:
        job = self.config.jobs[ctx.me]
        self.disk.operation = self.disk.operation or ctx.invoke(job.name, job.keys[0], None)
        self.disk.serial += 1
        ctx.sync()
        self.memory.seen = None
        if self.follows("locking"):
            self.memory.needs = self.order_keys(job)
        self.go_on(ctx)

    def order_keys(self, job: Job) -> tuple[str, ...]:
        return tuple(sorted(job.keys)) if self.follows("ordering") else job.keys

    def go_on(self, ctx: Context) -> None:
        memory = self.memory
        if len(memory.held) < len(memory.needs):
            self.acquire(memory.needs[len(memory.held)], ctx)
        elif memory.seen is None:
            self.read(ctx)
        elif memory.freeze_us:
            ctx.note("froze", seconds=memory.freeze_us // 1_000_000)
            ctx.set_timer("wake", memory.freeze_us)
            memory.phase, memory.freeze_us = "frozen", 0
        else:
            self.write(ctx)

    def locked(self, ctx: Context) -> None:
        if len(self.memory.held) < len(self.memory.needs):
            self.work(ctx)
        else:
            self.read(ctx)

    def work(self, ctx: Context) -> None:
        self.memory.phase = "working"
        ctx.set_timer("work", self.config.work_us)

    def read(self, ctx: Context) -> None:
        keys = self.config.jobs[ctx.me].keys
        self.memory.phase = "reading"
        self.ask_store(m.Read(self.disk.serial, keys, self.tokens(keys)), ctx)

    def write(self, ctx: Context) -> None:
        job, seen = self.config.jobs[ctx.me], self.memory.seen
        assert seen is not None
        values = tuple(old + change for old, change in zip(seen.values, job.changes, strict=True))
        serial, tokens = self.disk.serial, self.tokens(job.keys)
        self.memory.phase = "writing"
        self.ask_store(m.Write(serial, job.keys, tokens, values, seen.versions, seen.jacket), ctx)

    def tokens(self, keys: tuple[str, ...]) -> tuple[int, ...] | None:
        return tuple(self.memory.held[key] for key in keys) if self.memory.held else None

    def ask_store(self, request: m.Read | m.Write, ctx: Context) -> None:
        self.memory.request = request
        ctx.send(STORE, request)
        ctx.set_timer("repeat", REPEAT_US)

    def finish(self, outcome: str, result: str, ctx: Context) -> None:
        ctx.complete(self.disk.operation, outcome, result)
        self.disk.operation = 0
        ctx.sync()
        self.release(ctx)
        memory = self.memory
        memory.phase, memory.result, memory.request, memory.seen = "idle", result, None, None

    def says(self) -> str:
        memory = self.memory
        if memory.claim:
            return ", ".join([*(f"has {key}" for key in memory.held), f"wants {memory.claim.key}"])
        if len(memory.needs) > 1:
            return "has " + " and ".join(sorted(memory.held))
        words = [f"token {token}" for token in memory.held.values()]
        if memory.seen and memory.phase != "retrying":
            words.append("read " + ", ".join(map(str, memory.seen.values)))
        return ", ".join(words) or memory.result

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": self.memory.phase,
            "says": self.says(),
            "will_freeze": self.memory.freeze_us > 0,
        }
