"""A batch job reads all of today's payments, sorts them by event time and counts them in windows.

It reports only windows whose data is complete: both phones have told the log that they hold nothing
older. Its results are therefore exact, and one phone in a tunnel delays them.
"""

from dataclasses import dataclass
from typing import Any

import msgspec
from msgspec.structs import astuple, replace

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import TODAY
from labs.catalog.streams.log import fetch
from labs.catalog.streams.windows import Window, Windowing, in_seconds, merge
from labs.engine.node import Context, Node

PAGE = 500
RESULTS_MAX = 80


@dataclass(frozen=True, slots=True, kw_only=True)
class BatchConfig:
    windowing: Windowing
    every_us: int
    complete_input: bool


class Batch(Node):
    class Disk(msgspec.Struct):
        results: tuple[Window, ...] = ()
        complete_ms: int = 0
        # from the end of the oldest window that was new in the last report
        waited_ms: int | None = None

    class Memory(msgspec.Struct):
        running: bool = False
        read: list[tuple[int, str]] = []  # event time, account

    config: BatchConfig
    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("schedule", self.config.every_us)

    def on_message(self, src: str, body: m.Events, ctx: Context) -> None:
        memory = self.memory
        if not memory.running or body.after != TODAY + len(memory.read):
            return
        memory.read += [(one.happened_ms, one.account) for one in body.payments]
        if TODAY + len(memory.read) < body.end:
            self.run_batch(ctx)
            return
        self.report(body.complete_ms if self.config.complete_input else ctx.now_us // 1000, ctx)
        ctx.cancel_timer("scan")
        self.memory = self.Memory()

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "schedule":
            ctx.set_timer("schedule", self.config.every_us)
        self.run_batch(ctx)

    def run_batch(self, ctx: Context) -> str:
        self.memory.running = True
        fetch("scan", TODAY + len(self.memory.read), PAGE, ctx)
        return "The batch job reads all of today's events"

    def count(self) -> list[Window]:
        ended: list[Window] = []
        current: list[Window] = []
        for at_ms, account in sorted(self.memory.read):
            ended += [one for one in current if one.end_ms <= at_ms]
            current = [one for one in current if one.end_ms > at_ms]
            for new in self.config.windowing.assign(account, at_ms):
                window, current = merge(current, new)
                current.append(window)
        return sorted(ended + current)

    def report(self, complete_ms: int, ctx: Context) -> None:
        disk, now_ms = self.disk, ctx.now_us // 1000
        new = [one for one in self.count() if disk.complete_ms < one.end_ms <= complete_ms]
        disk.results += tuple(replace(one, closed_ms=now_ms) for one in new)
        disk.results = disk.results[-RESULTS_MAX:]
        disk.complete_ms = max(disk.complete_ms, complete_ms)
        until = in_seconds(disk.complete_ms)
        if new:
            disk.waited_ms = now_ms - min(one.end_ms for one in new)
            ctx.note("batch_done", count=len(self.memory.read), until=until)
        else:
            ctx.note("batch_waits", until=until)
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return {
            "role": "scanning" if self.memory.running else "batch",
            "says": f"up to {in_seconds(disk.complete_ms)} s" if disk.results else "no result",
            "job": "batch",
            "waited_ms": disk.waited_ms,
            "results": tuple(map(astuple, disk.results)),
        }
