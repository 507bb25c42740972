"""A server with a rate limiter in front of its queue.

A gateway either counts requests itself (`labs.parts.rate_limits.limiter`) or asks a counter that
several gateways share. The counter is also a `Gateway`, with its own queue and workers, so a shared
count takes time and can fail. If the counter does not answer, the rules say whether the gateway
fails open or closed.

A request becomes a job when it arrives, and `decided` then refuses it, admits it to the queue, or
keeps it in `held` until a leaky bucket lets it out. The counts are in memory, so a crash resets
them.
"""

from heapq import heappop, heappush
from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.messages import LIMITED, OK, Request
from labs.parts.rate_limits.comparison import Comparison
from labs.parts.rate_limits.keys import EVERYBODY, derive_limit_key, parse_network
from labs.parts.rate_limits.limiter import (
    CONCURRENCY,
    NO,
    Count,
    Limit,
    admit,
    compute_window_max,
    count_used,
    release,
)
from labs.parts.servers.server import Job, Server, ServerConfig
from labs.parts.switches import rules_off

COUNT = "count"  # the kind of request that a counter answers
LEVEL_US = 250_000  # how often the counts are told
SHOWN_MAX = 24  # counts, the fullest first


class Rules(msgspec.Struct, frozen=True, kw_only=True):
    """`by`: who is counted together. `guests_share`: all guests are one user. `blocked`: networks.
    `compare`: rules that are tried on the same requests and stop nobody.
    """

    limit: Limit = Limit()
    by: str = EVERYBODY
    guests_share: bool = True
    shared: bool = True  # with a counter, where the gateway has one to ask
    open_without_counter: bool = True
    blocked: tuple[str, ...] = ()
    compare: tuple[str, ...] = ()


class GatewayConfig(ServerConfig, frozen=True, kw_only=True):
    rules: Rules


class Gateway(Server):
    """Timers besides those of its base: `leak`, for the next request that a leaky bucket holds
    back, and `level`.
    """

    config: GatewayConfig

    class Disk(Server.Disk):
        rules: Rules | None = None  # None: as configured

    class Memory(Server.Memory):
        counts: dict[str, Count] = {}
        held: list[tuple[int, int]] = []  # a heap: when a job may pass, and its id
        # when this server let somebody pass, and who it was; the last quarter of a second or more
        passes: list[tuple[int, str]] = []
        passed: int = 0
        passed_before: int = 0  # at the last look
        comparison: Comparison = msgspec.field(default_factory=Comparison)
        levels: tuple[tuple[str, int], ...] = ()  # whose count, and how many requests are in it
        counted: int = 0

    disk: Disk
    memory: Memory

    def rules(self) -> Rules:
        return self.disk.rules or self.config.rules

    def change_rules(self, rules: Rules, ctx: Context) -> None:
        """Apply new rules, and reset the counts."""
        memory = self.memory
        self.disk.rules = rules
        memory.counts, memory.comparison, memory.passes = {}, Comparison(), []
        ctx.sync()

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        # just before the engine closes a window of its metrics, so that the numbers are in it
        ctx.set_timer("level", LEVEL_US - 1)

    # Message handlers

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if request.kind == COUNT:
            super().on_request(src, request, ctx)
            return
        memory, rules = self.memory, self.rules()
        memory.arrived += 1
        ctx.measure("came", 1)
        if rules.blocked and parse_network(request.key) in rules.blocked:
            self.refuse(src, request, "address blocked", ctx)
            return
        id = memory.arrived
        memory.jobs[id] = Job(src, request, ctx.monotonic_us)
        who = derive_limit_key(request.key, rules.by, rules.guests_share)
        if rules.compare:
            memory.comparison.request(rules.compare, rules.limit, who, ctx)
        counter = self.counter(rules)
        if counter == NO:
            self.decided(id, self.count(who, ctx), "over the limit", ctx)
        else:
            asked = Request(request.trace, 0, 0, COUNT, who)
            self.ask(id, counter, asked, ctx.monotonic_us + (request.left_us or FOREVER_US), ctx)

    def counter(self, rules: Rules) -> int:
        """Return the index of the call to the shared counter, or NO if this server counts alone.
        Concurrency is always counted locally, since a shared counter would have to hear of every
        response.
        """
        if not rules.shared or rules.limit.rule == CONCURRENCY:
            return NO
        return next((place for place, call in enumerate(self.calls()) if COUNT in call.kinds), NO)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        if COUNT not in self.calls()[call].kinds:
            super().answered(job, call, status, why, ctx)
        elif status == OK:
            self.decided(job, int(why.split()[1]) if why else 0, "", ctx)
        elif status == LIMITED:
            self.decided(job, NO, "over the limit", ctx)
        elif self.rules().open_without_counter:
            request = self.memory.jobs[job].request
            rules = self.rules()
            self.passes(derive_limit_key(request.key, rules.by, rules.guests_share), 0, ctx)
            self.decided(job, 0, "", ctx)
        else:
            self.decided(job, NO, "no counter", ctx)

    # The rule

    def count(self, who: str, ctx: Context) -> int:
        """Count a request, and return how long it must wait, or NO."""
        count = self.memory.counts.get(who)
        if count is None:
            count = self.memory.counts[who] = Count()
        wait_us = admit(self.rules().limit, count, ctx.monotonic_us)
        if wait_us != NO:
            self.passes(who, wait_us, ctx)
        return wait_us

    def passes(self, who: str, wait_us: int, ctx: Context) -> None:
        self.memory.passes.append((ctx.monotonic_us + wait_us, who))
        self.memory.passed += 1

    def decided(self, id: int, wait_us: int, reason: str, ctx: Context) -> None:
        memory = self.memory
        if wait_us == NO:
            job = memory.jobs.pop(id)
            self.refuse(job.src, job.request, reason, ctx)
        elif wait_us:
            heappush(memory.held, (ctx.monotonic_us + wait_us, id))
            if memory.held[0][1] == id:
                ctx.set_timer("leak", wait_us)
        else:
            self.let_in(id, ctx)

    def let_in(self, id: int, ctx: Context) -> None:
        memory = self.memory
        job = memory.jobs[id]
        ctx.measure("passed", 1)
        if len(memory.station.queue) < self.config.queue_max:
            self.enter(id, job, ctx.monotonic_us, ctx)
            return
        del memory.jobs[id]
        self.ended(job.request)
        self.refuse(job.src, job.request, "queue full", ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "leak":
            self.leak(ctx)
        elif timer == "level":
            self.tell_levels(ctx)
        else:
            super().on_timer(timer, ctx)

    def leak(self, ctx: Context) -> None:
        held, now_us = self.memory.held, ctx.monotonic_us
        while held and held[0][0] <= now_us:
            self.let_in(heappop(held)[1], ctx)
        if held:
            ctx.set_timer("leak", held[0][0] - now_us)

    def worked(self, worker: str, ctx: Context) -> None:
        """Finish a job. A counter replies only when the request may pass."""
        job = self.memory.jobs[self.memory.station.busy[worker]]
        if job.request.kind == COUNT:
            wait_us = self.count(job.request.key, ctx)
            if wait_us == NO:
                job.status = LIMITED
            elif wait_us:
                job.why = f"in {wait_us} µs"
        super().worked(worker, ctx)

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        self.ended(job.request)
        super().finish(id, job, ctx)

    def ended(self, request: Request) -> None:
        rules = self.rules()
        if rules.limit.rule == CONCURRENCY:
            who = derive_limit_key(request.key, rules.by, rules.guests_share)
            if count := self.memory.counts.get(who):
                release(rules.limit, count)

    # What is shown

    def tell_levels(self, ctx: Context) -> None:
        """Report how full the counts are, and forget the empty ones."""
        memory, limit, now_us = self.memory, self.rules().limit, ctx.monotonic_us
        memory.comparison.tell(limit, ctx)
        levels = [(who, count_used(limit, count, now_us)) for who, count in memory.counts.items()]
        for who, level in levels:
            if not level:
                del memory.counts[who]
        levels = sorted((level for level in levels if level[1]), key=lambda level: -level[1])
        memory.counted = len(levels)
        memory.levels = tuple(levels[:SHOWN_MAX])
        del memory.passes[: len(memory.passes) - (memory.passed - memory.passed_before)]
        memory.passed_before = memory.passed
        ctx.set_timer("level", LEVEL_US)

    def snapshot(self) -> dict[str, Any]:
        memory, limit = self.memory, self.rules().limit
        return super().snapshot() | {
            "rule": limit.rule,
            "levels": memory.levels,
            "counted": memory.counted,
            "level": memory.levels[0][1] if memory.levels else 0,
            "room": limit.capacity,
            "window_max": compute_window_max(limit),
            **rules_off(shared=self.rules().shared, guests_share=self.rules().guests_share),
        }
