"""The users of one region, as a single node that sends their requests.

Arrivals are a Poisson process. Its rate depends on the hour of the day and on any spike, so the
next arrival is drawn again twice a second and whenever a scenario changes the load. That is exact
because the process is memoryless. Closed-loop users send nothing while they wait for an answer.

Users run no health checks, so only DNS can tell them that an address is dead. A large answer takes
further round trips (`labs.parts.clients.browsers`). A flood comes from a few users who ask for
items that no cache has, and who do not wait for the answers.
"""

from typing import Any

from labs.catalog.studio.brief import HOSTILE_USERS, HOURS, RequestKind
from labs.catalog.studio.meter import daily
from labs.catalog.studio.server import OF, STALE, StudioServer, StudioServerConfig
from labs.engine.node import Context
from labs.engine.workload import Popularity
from labs.parts.clients.browsers import RESOLVE, count_round_trips
from labs.parts.clients.users import Curve, interpolate_percent
from labs.parts.messages import DEGRADED, FAILED, Request
from labs.parts.servers import service_time

CLIENT_TIMEOUT_US = 5_000_000
USERS = 100_000
PARTIAL = "partial"  # the value of an answer that lacks something
LOOKUP = 0  # the job of asking for the name; no operation has this id


class LoadGenerator(StudioServer):
    """Timers: `look`, `due`, `arrive`, `flood`, `resolve`, and one for each download."""

    kind = "client"

    class Disk(StudioServer.Disk):
        usual_load: bool = True  # the run has had the load of ordinary days so far
        rehearsal: dict[str, str | int | bool] = {}  # what is shown of the last one
        harm: dict[str, str] = {}  # what is shown of the harm to all users

    class Memory(StudioServer.Memory):
        asked: dict[int, tuple[str, int]] = {}  # operation -> its kind, and when it began
        hour: int = 0
        peak_until_us: int = 0  # so long it is the busiest hour
        spike: Curve = ((0, 100),)
        flood: Curve = ((0, 0),)
        hostile_users: int = HOSTILE_USERS
        skews: dict[str, Popularity] = {}  # by kind, in place of the brief's popularity
        unresolved: bool = False
        reasons: dict[str, int] = {}  # of all failures
        # The users who are `overdue` by the brief's p99, and whether the site is `flooded`. Each
        # is shown from its first occurrence, so an untroubled run has the events it always had.
        symptoms: dict[str, int | bool] = {}

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.come(ctx)
        ctx.set_timer("resolve", self.config.ttl_us)

    def on_reconfigure(self, old: StudioServerConfig, ctx: Context) -> None:
        super().on_reconfigure(old, ctx)
        if old.ttl_us != self.config.ttl_us:
            self.memory.unresolved = False
            ctx.set_timer("resolve", 0)

    def choose(self, task: str, ctx: Context, failed: int | None = None) -> int:
        return super().choose(task, ctx)  # a retry goes to the address that they know

    def check(self, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        due_us = now_us - 1000 * self.config.brief.objectives.p99_ms
        found = {
            "overdue": sum(began_us < due_us for _, began_us in memory.asked.values()),
            "flooded": interpolate_percent(memory.flood, now_us) > 0,
        }
        memory.symptoms = {
            name: value for name, value in found.items() if value or name in memory.symptoms
        }
        self.come(ctx)

    def come(self, ctx: Context) -> None:
        """Draw the next arrivals anew, at the rate of this moment."""
        memory, now_us = self.memory, ctx.monotonic_us
        if now_us >= memory.peak_until_us:
            memory.hour = now_us // 10**6 % HOURS
        load = (
            interpolate_percent(memory.spike, now_us),
            100 + interpolate_percent(memory.flood, now_us),
        )
        if now_us < memory.peak_until_us or {*load, self.config.component["load_percent"]} != {100}:
            self.disk.usual_load = False
        self.expect("arrive", memory.spike, ctx)
        self.expect("flood", memory.flood, ctx)

    def expect(self, timer: str, curve: Curve, ctx: Context) -> None:
        config = self.config
        crowd = config.crowd
        ppm = crowd.percent(self.memory.hour) * config.component["load_percent"]
        ppm *= interpolate_percent(curve, ctx.monotonic_us)
        rate = crowd.peak_per_s * min(ppm, config.load_ppm_max)  # in millionths of a request/s
        if crowd.think_s and timer == "arrive":  # a closed user who waits does not ask
            rate -= len(self.memory.asked) * 10**6 // crowd.think_s
        if rate > 0:
            ctx.set_timer(timer, 10**9 * service_time.draw_exponential_permille(ctx) // rate)
        else:
            ctx.cancel_timer(timer)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "arrive":
            self.arrive(ctx)
            self.expect(timer, self.memory.spike, ctx)
        elif timer == "flood":
            self.expect(timer, self.memory.flood, ctx)
            self.attack(ctx)
        elif timer == "resolve":
            self.resolve(ctx)
        elif timer.startswith("download"):
            _, id, status = timer.split()
            self.served(int(id), status, ctx)
        else:
            super().on_timer(timer, ctx)

    def kind_at(self, turn: int) -> RequestKind:
        mix = self.config.mix
        return mix[turn % len(mix)]

    def arrive(self, ctx: Context) -> None:
        memory = self.memory
        memory.arrived += 1
        kind = self.kind_at(memory.arrived)
        usual = Popularity(kind="zipf" if kind.stale_s else "uniform", keys=kind.keys)
        item = memory.skews.get(kind.name, usual).draw(ctx)
        key = f"k{item}{OF}u{ctx.random(1, USERS)}"
        id = ctx.invoke(kind.name, key, None)
        memory.asked[id] = (kind.name, ctx.monotonic_us)
        if memory.unresolved:
            self.fail(id, "name not resolved", ctx)
        else:
            request = Request(id, 0, 0, kind.name, key, 0, int(kind.writes))
            self.pass_on(id, request, ctx.monotonic_us + CLIENT_TIMEOUT_US, ctx)

    def attack(self, ctx: Context) -> None:
        item = ctx.random(1, 10**9)
        kind, key = self.kind_at(item), f"x{item}{OF}bot{ctx.random(1, self.memory.hostile_users)}"
        if kind.name in self.config.ways:
            entry = self.calls()[self.choose(kind.name, ctx)].servers[0]
            ctx.send(entry, Request(0, 0, 1, kind.name, key, 0, int(kind.writes)))

    def resolve(self, ctx: Context) -> None:
        if self.config.ttl_us:
            request = Request(0, 0, 0, RESOLVE, "")
            self.pass_on(LOOKUP, request, ctx.monotonic_us + CLIENT_TIMEOUT_US, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory, config = self.memory, self.config
        if status == FAILED or why == STALE:
            self.fail(job, why, ctx)
        elif job == LOOKUP:
            memory.unresolved = False
            for entry in self.calls():
                self.mark(entry.servers[0], entry.servers[0] not in why.split())
            ctx.set_timer("resolve", config.ttl_us)
        else:
            kind, _ = memory.asked[job]
            if (trips := count_round_trips(config.kinds[kind].answer_bytes)) > 1:
                rest_us = (trips - 1) * config.routes[call].round_trip_us
                ctx.set_timer(f"download {job} {status}", rest_us)
            else:
                self.served(job, status, ctx)

    def served(self, id: int, status: str, ctx: Context) -> None:
        self.memory.served += 1
        self.end(id, "ok", PARTIAL if status == DEGRADED else None, ctx)

    def fail(self, id: int, reason: str, ctx: Context) -> None:
        memory = self.memory
        if id == LOOKUP:
            memory.unresolved = True
            ctx.set_timer("resolve", 10**6)
            return
        memory.failed += 1
        memory.reasons[reason] = memory.reasons.get(reason, 0) + 1
        self.drop(reason)
        self.end(id, "fail", reason, ctx)

    def end(self, id: int, outcome: str, reason: str | None, ctx: Context) -> None:
        _, began_us = self.memory.asked.pop(id)
        ctx.measure("answers_us" if outcome == "ok" else "failures_us", ctx.monotonic_us - began_us)
        ctx.complete(id, outcome, reason)
        if self.config.crowd.think_s:
            self.expect("arrive", self.memory.spike, ctx)

    def totals(self) -> dict[str, int]:
        meter = self.disk.meter
        return {"daily_requests": daily(meter.requests, meter.looks, self.config.brief)}

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "hour": memory.hour,
            "waiting": len(memory.asked),
            **memory.symptoms,
            "arrived": memory.arrived,
            "done": memory.served,
            "failed": memory.failed,
            "usual_load": self.disk.usual_load,
            **self.disk.rehearsal,
            **self.disk.harm,
        }
