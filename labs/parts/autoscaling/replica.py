"""A place where one replica of a service can run.

The places are there from the beginning. One without a replica is off and costs nothing. A replica
begins cold: its machine must load and start the program before it answers anything. One that is
told to stop gets nothing new and finishes what it has.
"""

from typing import Any, ClassVar

import msgspec

from labs.engine.node import Context
from labs.parts.messages import FAILED, Request
from labs.parts.servers.server import Job, Server, ServerConfig

OFF, STARTING, RUNNING, STOPPING = "off", "starting", "running", "stopping"
PHASES = (OFF, STARTING, RUNNING, STOPPING)


class Order(msgspec.Struct, frozen=True, array_like=True, tag="Order"):
    """Run this version; 0: stop. An order that is not newer than the last one changes nothing."""

    trace: ClassVar[int] = 1
    number: int
    version: int


class Ask(msgspec.Struct, frozen=True, array_like=True, tag="Ask"):
    trace: ClassVar[int] = 0


class Report(msgspec.Struct, frozen=True, array_like=True, tag="Report"):
    """`order`: the number of the last one. `works`: a probe of the program was answered correctly.
    The last three are the signals of the autoscaler.
    """

    trace: ClassVar[int] = 0
    order: int
    version: int
    phase: str
    works: bool
    busy_percent: int
    requests_per_s: int
    waiting: int


class Endpoints(msgspec.Struct, frozen=True, array_like=True, tag="Endpoints"):
    """Who gets requests from now on."""

    trace: ClassVar[int] = 0
    servers: tuple[str, ...]


MESSAGES: dict[type, dict[str, Any]] = {
    Order: {"tone": "append", "shape": "box", "text": "run version {version} (0: stop)"},
    Ask: {"tone": "vote", "shape": "dot", "text": "status probe"},
    Report: {"tone": "vote", "shape": "ring", "text": "{phase}, {busy_percent} % utilised"},
    Endpoints: {"tone": "append", "shape": "dot", "text": "these are ready: {servers}"},
}


class ReplicaConfig(ServerConfig, frozen=True, kw_only=True):
    """`version` runs from the beginning; 0: none. `broken` is one whose every request fails."""

    version: int = 0
    broken: int = 0
    start_us: int = 3_000_000


class Replica(Server):
    """Timer besides those of its base: `started`."""

    config: ReplicaConfig

    class Memory(Server.Memory):
        phase: str = OFF
        version: int = 0
        order: int = 0

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if self.config.version and not ctx.monotonic_us:
            self.memory.version, self.memory.phase = self.config.version, RUNNING

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Ask:
            ctx.send(src, self.report())
        elif type(body) is Order:
            self.on_order(body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_order(self, order: Order, ctx: Context) -> None:
        memory = self.memory
        if order.number <= memory.order:
            return
        memory.order = order.number
        if order.version:
            memory.version, memory.phase = order.version, STARTING
            ctx.set_timer("started", self.config.start_us)
        elif memory.phase == STARTING:
            self.off(ctx)
        elif memory.phase == RUNNING:
            memory.phase = STOPPING

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if self.memory.phase in (RUNNING, STOPPING):
            super().on_request(src, request, ctx)
        else:
            self.memory.arrived += 1
            self.refuse(src, request, f"{self.memory.phase}", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "started":
            self.memory.phase = RUNNING
            ctx.note("started", version=self.memory.version)
        else:
            super().on_timer(timer, ctx)

    def off(self, ctx: Context) -> None:
        """Stop the replica. The next one starts healthy, even if this one was slow or failing."""
        self.memory.phase, self.memory.version = OFF, 0
        self.disk.slower_percent, self.disk.failing_percent = 100, 0
        ctx.cancel_timer("started")
        ctx.sync()

    def works(self) -> bool:
        is_well = self.disk.failing_percent < 50 and self.memory.version != self.config.broken
        return self.memory.phase == RUNNING and is_well

    def worked(self, worker: str, ctx: Context) -> None:
        if self.memory.version != self.config.broken:
            super().worked(worker, ctx)
            return
        id = self.memory.station.busy[worker]
        job: Job = self.memory.jobs[id]
        job.status, job.why = FAILED, f"error at {ctx.me}"
        self.drop("error")
        self.finish(id, job, ctx)

    def look(self, ctx: Context) -> None:
        super().look(ctx)
        if self.memory.phase == STOPPING and not self.memory.jobs:
            self.off(ctx)

    def report(self) -> Report:
        memory = self.memory
        rate_per_s, _, busy_percent, waiting, _ = memory.told
        return Report(
            memory.order, memory.version, memory.phase, self.works(),
            busy_percent, rate_per_s, waiting,
        )  # fmt: skip

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        shown = super().snapshot()
        says = shown["dropped"] or (f"v{memory.version}" if memory.version else "")
        return shown | {"role": memory.phase, "says": says}
