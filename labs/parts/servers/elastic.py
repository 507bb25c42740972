"""A server whose number of workers can change during a run, and that says what this does.

- The more workers are at work at once, the longer each takes, as `scaling` says.
- It counts who is inside in two ways. One adds up how many there are, over the time; the other adds
  up how long each stayed. Little's law says that both give the same: the mean number inside is the
  rate times the mean time (Little, "A Proof for the Queuing Formula L = lambda W", Operations
  Research 1961).
- Once all its workers have been taken for two seconds, it tells how much it serves with so many of
  them. From three such numbers it fits the two costs of `scaling`.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.messages import FAILED, Request
from labs.parts.servers.scalability_law import Scaling, fit
from labs.parts.servers.server import LOOK_US, Job, Server, ServerConfig
from labs.parts.servers.station import name_workers

LAW_LOOKS = 10  # over so many Little's law is shown
FULL_LOOKS = 4  # so many in a row with every worker taken: that is all it can serve


class ElasticConfig(ServerConfig, frozen=True, kw_only=True):
    """`keeps_failed`: the worker of a request that failed never comes back, as a connection that
    nobody closes. `patient`: it waits for every answer, as a connection is taken until its query is
    done, although nobody may want the result any longer. `silent`: nobody watches this server.
    """

    scaling: Scaling = Scaling()
    keeps_failed: bool = False
    patient: bool = False
    silent: bool = False


class Look(msgspec.Struct, frozen=True, array_like=True):
    """What a server counted between two looks, as in its memory."""

    inside_us: int
    taken_us: int
    stayed_us: int
    held_us: int
    left: int


class Elastic(Server):
    config: ElasticConfig

    class Disk(Server.Disk):
        size: int = 0  # how many workers a student gave it; 0: as configured

    class Memory(Server.Memory):
        """The sums are since the last look, in microseconds."""

        working: int = 0  # workers that do not wait for another server
        inside_us: int = 0  # requests inside, over the time
        stayed_us: int = 0  # the times of those that left
        held_us: int = 0  # how long those that left had a worker
        left: int = 0
        lately: tuple[Look, ...] = ()
        full: int = 0  # looks in a row
        full_us: int = 0
        full_left: int = 0
        measured: dict[str, int] = {}  # workers -> tenths of a request a second

    disk: Disk
    memory: Memory

    def workers(self) -> tuple[str, ...]:
        return name_workers(self.disk.size) if self.disk.size else self.config.workers

    def resize(self, size: int, ctx: Context) -> None:
        """Change the number of workers. Surplus workers finish their current request."""
        memory, station = self.memory, self.memory.station
        self.count(ctx)
        self.disk.size = size
        ctx.sync()
        memory.full = 0
        while station.queue and (worker := station.find_idle_worker(self.workers())):
            id = station.next(self.config.order)
            self.begin(id, memory.jobs[id], worker, ctx.monotonic_us, ctx)

    # Work

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self.count(ctx)
        super().on_message(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.count(ctx)
        super().on_timer(timer, ctx)

    def count(self, ctx: Context) -> None:
        """Bring the totals up to date. Call it before anything changes."""
        memory, now_us = self.memory, ctx.monotonic_us
        memory.inside_us += (now_us - memory.counted_us) * len(memory.jobs)
        self.count_busy(now_us)

    def takes_us(self, request: Request, ctx: Context) -> int:
        self.memory.working = working = self.memory.working + 1
        alone_us = super().takes_us(request, ctx)
        return alone_us * self.config.scaling.longer_ppm(working) // 1_000_000

    def ask(self, job: int, call: int, request: Request, until_us: int, ctx: Context) -> None:
        until_us = FOREVER_US if self.config.patient else until_us
        super().ask(job, call, request, until_us, ctx)

    def worked(self, worker: str, ctx: Context) -> None:
        self.memory.working -= 1
        super().worked(worker, ctx)

    def free(self, worker: str, ctx: Context) -> None:
        busy = self.memory.station.busy
        if len(busy) > len(self.workers()):
            del busy[worker]
        else:
            super().free(worker, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        memory, stayed_us = self.memory, ctx.monotonic_us - job.came_us
        memory.stayed_us += stayed_us
        memory.held_us += stayed_us - job.waited_us
        memory.left += 1
        if job.status == FAILED and self.config.keeps_failed:
            job.worker = ""
        super().finish(id, job, ctx)

    # What is shown

    def look(self, ctx: Context) -> None:
        memory = self.memory
        look = Look(memory.inside_us, memory.busy_us, memory.stayed_us, memory.held_us, memory.left)
        memory.lately = (*memory.lately, look)[-LAW_LOOKS:]
        self.judge(ctx)
        memory.inside_us = memory.stayed_us = memory.held_us = memory.left = 0
        super().look(ctx)

    def judge(self, ctx: Context) -> None:
        """Report the server's capacity, once it has been saturated for long enough. It is derived
        from how long the workers were held, because a count is off by up to one request for each
        worker.
        """
        memory, workers = self.memory, len(self.workers())
        if memory.busy_us != LOOK_US * workers or not memory.left or self.config.silent:
            memory.full = 0
            return
        memory.full += 1
        if memory.full == 1:  # some of them had begun before
            memory.full_us = memory.full_left = 0
            return
        memory.full_us += memory.held_us
        memory.full_left += memory.left
        if memory.full != FULL_LOOKS:
            return
        tenths = workers * memory.full_left * 10_000_000 // memory.full_us
        memory.measured[str(workers)] = tenths
        ctx.note("full", workers=workers, per_s=(tenths + 5) // 10)
        law = fit({int(size): found for size, found in memory.measured.items()})
        if law is not None:
            ctx.note(
                "fitted",
                contention=f"{law.contention_ppm / 10_000:.1f} %",
                coherence=f"{law.coherence_ppm / 10_000:.2f} %",
                sizes=len(memory.measured),
            )

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        if self.config.silent:
            shown = dict.fromkeys(super().snapshot(), "")
            return shown | {"role": self.config.role, "workers": "", "inside": "", "by_law": ""}
        span_us = LOOK_US * max(1, len(memory.lately))
        return super().snapshot() | {
            "workers": len(self.workers()),
            "inside": sum(look.inside_us for look in memory.lately) * 10 // span_us,
            "by_law": sum(look.stayed_us for look in memory.lately) * 10 // span_us,
        }
