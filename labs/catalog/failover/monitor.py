"""The monitor checks both databases and fails over: detect, fence, promote, re-route.

Each check extends the primary's lease. The lease counts from the last check that was answered, and
lasts one interval longer than detection takes. Misses below the threshold therefore never stop the
primary, and fencing means waiting for that one interval. All clocks agree in this lab.
"""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.failover import messages as m
from labs.catalog.failover.database import FIRST_LEASE_US, other
from labs.engine.node import Context
from labs.engine.tunable import Tunable

TIMEOUT_US = 300_000
RESULTS_KEPT = 12


class Tally(NamedTuple):
    threshold: int
    used_ms: int
    failovers: int


class Monitor(Tunable):
    class Disk(Tunable.Disk):
        primary: str = m.DATABASES[0]
        epoch: int = 1
        lease_us: int = FIRST_LEASE_US  # the latest end of any lease that it has granted
        address: str = m.DATABASES[0]  # what clients are told
        announced: int = 1  # the epoch of that address

    class Memory(msgspec.Struct):
        number: int = 0
        sent_us: int = 0
        pending: tuple[str, ...] = ()
        answered_us: dict[str, int] = {}  # when the last check that it answered was sent
        misses: dict[str, int] = {}
        results: tuple[bool, ...] = ()  # of the primary's checks
        fencing: bool = False
        # the latest failover: its primary's last answer, and the end of each step so far
        steps_us: tuple[int, ...] = ()
        # for each threshold, how long it was in use and how many failovers it began
        used_ms: dict[int, int] = {}
        failovers: dict[int, int] = {}

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.memory.answered_us = dict.fromkeys(m.DATABASES, ctx.now_us)
        self.memory.misses = dict.fromkeys(m.DATABASES, 0)
        ctx.set_timer("check", ctx.random(1, 30) * 10_000)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        if isinstance(body, m.Lookup):
            ctx.send(src, m.Address(disk.address))
            return
        if body.number == memory.number and src in memory.pending:
            memory.answered_us[src] = memory.sent_us
            self.record(src, True)
        if body.serves == disk.epoch > disk.announced and not memory.fencing:
            self.reroute(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "check":
            self.check(ctx)
        elif timer == "timeout":
            self.on_timeout(ctx)
        else:
            self.promote(ctx)

    def check(self, ctx: Context) -> None:
        memory = self.memory
        memory.number, memory.sent_us, memory.pending = memory.number + 1, ctx.now_us, m.DATABASES
        threshold = self.setting("threshold")
        memory.used_ms[threshold] = memory.used_ms.get(threshold, 0) + self.setting("interval_ms")
        self.probe(memory.number, ctx)
        ctx.set_timer("timeout", TIMEOUT_US)
        ctx.set_timer("check", self.setting("interval_ms") * 1000)

    def probe(self, number: int, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        if not memory.fencing:
            lasts_us = (self.setting("threshold") + 1) * self.setting("interval_ms") * 1000
            ends_us = memory.answered_us[disk.primary] + lasts_us + TIMEOUT_US
            disk.lease_us = max(disk.lease_us, ends_us)
            ctx.sync()
        for database in m.DATABASES:
            ctx.send(database, m.Probe(number, disk.primary, disk.epoch, disk.lease_us))

    def record(self, database: str, passed: bool) -> None:
        memory = self.memory
        memory.pending = tuple(one for one in memory.pending if one != database)
        memory.misses[database] = 0 if passed else memory.misses[database] + 1
        if database == self.disk.primary:
            memory.results = (*memory.results, passed)[-RESULTS_KEPT:]

    def on_timeout(self, ctx: Context) -> None:
        memory, primary = self.memory, self.disk.primary
        for database in memory.pending:
            self.record(database, False)
        misses = memory.misses[primary]
        if misses >= self.setting("threshold") > memory.misses[other(primary)]:
            self.fence(misses, ctx)

    def fence(self, misses: int, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        if memory.fencing:
            return
        ctx.note("detected", primary=disk.primary, misses=misses)
        threshold = self.setting("threshold")
        memory.failovers[threshold] = memory.failovers.get(threshold, 0) + 1
        memory.fencing, memory.steps_us = True, (memory.answered_us[disk.primary], ctx.now_us)
        ctx.set_timer("fence", disk.lease_us - ctx.now_us if self.setting("fencing") else 0)

    def promote(self, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        disk.primary, disk.epoch = other(disk.primary), disk.epoch + 1
        memory.fencing, memory.steps_us = False, (*memory.steps_us, ctx.now_us)
        self.probe(0, ctx)

    def reroute(self, ctx: Context) -> None:
        disk = self.disk
        disk.address, disk.announced = disk.primary, disk.epoch
        ctx.sync()
        if self.memory.steps_us:
            self.memory.steps_us += (ctx.now_us,)
        ctx.note("promoted", primary=disk.primary)
        if self.setting("routing") == "virtual IP":
            for client in m.CLIENTS:
                ctx.send(client, m.Address(disk.address))

    def snapshot(self) -> dict[str, Any]:
        primary = self.disk.primary
        return {
            "role": "monitor",
            "says": f"watches {primary}",
            "primary": primary,
            "misses": self.memory.misses.get(primary, 0),
            "results": self.memory.results,
            "steps_us": self.memory.steps_us,
            "tally": tuple(
                Tally(threshold, used_ms, self.memory.failovers.get(threshold, 0))
                for threshold, used_ms in sorted(self.memory.used_ms.items())
            ),
        } | {
            name: self.setting(name) for name in ("interval_ms", "threshold", "fencing", "routing")
        }
