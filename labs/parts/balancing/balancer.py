"""A load balancer node, which passes each request on to one of its servers.

- Layer 7 chooses a server for each request. Layer 4 chooses one for each connection, and all
  requests of the connection go there. A request of the kind `OPEN` is the first of a connection.
- A hedged request goes to a server that does not work on it yet.
- A server that drains gets nothing new and finishes what it has.
- A server that comes back gets a growing share at first (slow start).
- Where fewer than half of the servers pass their checks, the checks are probably wrong, and all
  servers get requests again: the "panic threshold" of Envoy.
- Several balancers tell each other their counts now and then. `counts_us` is how old the counts
  become before they are renewed (Mitzenmacher, "How Useful Is Old Information?", IEEE TPDS 2000).
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend
from labs.parts.balancing.health_checks import Checks, HealthChecker
from labs.parts.calls.rpc_client import FOREVER_US, Call, Pending, Target
from labs.parts.messages import FAILED, REFUSED, Reply, Request
from labs.parts.switches import rules_off

OPEN = "open"
LOOK_US = 500_000
EXTRA_PERCENT = "extra_percent"  # the metric: retries and hedged requests, for 100 that arrive


class BalancerConfig(msgspec.Struct, frozen=True, kw_only=True):
    role: str = "balancer"  # "": it is called by its rule
    call: Call
    checks: Checks = Checks()
    layer: int = 7
    slow_start_us: int = 0
    counts_us: int = 0  # 0: the counts are always right
    panics: bool = True


class Asked(msgspec.Struct, array_like=True):
    """Whose request it is, and what its reply must carry."""

    src: str
    trace: int
    id: int
    attempt: int


class Balancer(HealthChecker):
    """Timers besides those of its base: `look`, and `counts`."""

    config: BalancerConfig

    class Disk(msgspec.Struct):
        """What a student changed."""

        calls: tuple[Call, ...] | None = None
        checks: Checks | None = None
        draining: tuple[str, ...] = ()

    class Memory(HealthChecker.Memory):
        jobs: dict[int, Asked] = {}
        counts: dict[str, Backend] = {}  # as they were told last, where they are old
        connections: dict[str, str] = {}  # of layer 4: client -> server
        emptied: tuple[str, ...] = ()  # those that drain and have nothing left
        arrived: int = 0
        served: int = 0
        refused: int = 0
        failed: int = 0
        retries: int = 0  # hedged requests too
        told: tuple[int, str] = (0, "")  # requests a second, and drops or who is left out
        before: tuple[int, int] = (0, 0)  # arrived and sent again at the last look

    disk: Disk
    memory: Memory

    def __init__(self, config: BalancerConfig) -> None:
        super().__init__(config)
        self._calls = (config.call,)

    def calls(self) -> tuple[Call, ...]:
        return self._calls if self.disk.calls is None else self.disk.calls

    def checks(self) -> Checks:
        return self.config.checks if self.disk.checks is None else self.disk.checks

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        ctx.set_timer("look", LOOK_US)
        self.tell_counts(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Request:
            self.on_request(src, body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        memory.arrived += 1
        if not self.open_to(now_us):
            memory.refused += 1
            self.drop("no route")
            why = f"{ctx.me} has no server left"
            ctx.send(src, Reply(request.trace, request.id, request.attempt, REFUSED, why))
            return
        job = memory.arrived
        memory.jobs[job] = Asked(src, request.trace, request.id, request.attempt)
        self.ask(job, 0, request, now_us + (request.left_us or FOREVER_US), ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory = self.memory
        asked = memory.jobs.pop(job)
        if status == FAILED:
            memory.failed += 1
        else:
            memory.served += 1
        ctx.send(asked.src, Reply(asked.trace, asked.id, asked.attempt, status, why))
        if self.disk.draining:
            self.tell_emptied(ctx)

    def tell_emptied(self, ctx: Context) -> None:
        """Note once for each draining server that it has no requests left."""
        memory, draining = self.memory, self.disk.draining
        memory.emptied = tuple(server for server in memory.emptied if server in draining)
        for server in draining:
            is_busy = memory.targets[0].backends[server].under_way > 0
            if server in memory.emptied or is_busy or server in memory.connections.values():
                continue
            memory.emptied = (*memory.emptied, server)
            ctx.note("emptied", server=server)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "look":
            self.look(ctx)
        elif timer == "counts":
            self.tell_counts(ctx)
        else:
            super().on_timer(timer, ctx)

    # Who gets it

    def open_to(self, now_us: int) -> list[str]:
        """Return the servers that may get new requests."""
        draining, backends = self.disk.draining, self.memory.targets[0].backends
        wanted = [name for name in backends if name not in draining]
        well = [name for name in wanted if backends[name].is_well(now_us)]
        return wanted if self.config.panics and 2 * len(well) < len(wanted) else well

    def route(self, call: Call, target: Target, pending: Pending, now_us: int, ctx: Context) -> str:
        self.memory.retries += bool(pending.sent)
        candidates = self.open_to(now_us) or list(target.backends)
        if self.config.layer == 4:
            return self.connect(call, target, pending, candidates, now_us, ctx)
        for server, sent_us in pending.sent:
            if server:
                # Its answer may never count, so this is all that the rule learns of its speed.
                slow = target.backends[server]
                slow.recent_us = max(slow.recent_us, now_us - sent_us)
                candidates = [name for name in candidates if name != server] or candidates
        return self.choose(call, target, pending.request.key, candidates, now_us, ctx)

    def connect(
        self,
        call: Call,
        target: Target,
        pending: Pending,
        candidates: list[str],
        now_us: int,
        ctx: Context,
    ) -> str:
        """Return the server of this client's connection. A draining server keeps its connections,
        while one that is out of rotation loses them.
        """
        connections, client = self.memory.connections, pending.request.key
        server = connections.get(client)
        if (
            server is None
            or pending.request.kind == OPEN
            or (server not in candidates and server not in self.disk.draining)
        ):
            connections.pop(client, None)
            server = self.choose(call, target, client, candidates, now_us, ctx)
            connections[client] = server
        return server

    def choose(
        self,
        call: Call,
        target: Target,
        key: str,
        candidates: list[str],
        now_us: int,
        ctx: Context,
    ) -> str:
        target.turn += 1
        if self.config.slow_start_us:
            candidates = self.warm(target, candidates, now_us, ctx) or candidates
        weights = [1] * len(candidates)
        if call.weights:
            weights = [call.weights[call.servers.index(name)] for name in candidates]
        known = self.known(target)
        return algorithms.pick(call.rule, known, candidates, weights, target.turn, key, ctx)

    def warm(self, target: Target, candidates: list[str], now_us: int, ctx: Context) -> list[str]:
        """Apply slow start: a server that came back recently is a candidate in a share of the
        choices, which grows with the time since its return.
        """
        span_us, backends = self.config.slow_start_us, target.backends
        return [
            name
            for name in candidates
            if not (back_us := max(backends[name].back_us, backends[name].out_until_us))
            or now_us - back_us >= span_us
            or ctx.random(1, span_us) <= now_us - back_us
        ]

    def known(self, target: Target) -> dict[str, Backend]:
        """Return what the algorithm knows about the servers. At layer 4 it counts connections."""
        memory = self.memory
        if self.config.layer == 4:
            servers = list(memory.connections.values())
            return {
                name: Backend(servers.count(name), backend.recent_us)
                for name, backend in target.backends.items()
            }
        return memory.counts or target.backends

    def tell_counts(self, ctx: Context) -> None:
        if self.config.counts_us:
            self.memory.counts = {
                name: Backend(backend.under_way, backend.recent_us)
                for name, backend in self.memory.targets[0].backends.items()
            }
            ctx.set_timer("counts", self.config.counts_us)

    # What is shown

    def look(self, ctx: Context) -> None:
        memory = self.memory
        backends, open_to = memory.targets[0].backends, self.open_to(ctx.monotonic_us)
        out = [name for name in backends if name not in open_to]
        arrived, again = memory.arrived - memory.before[0], memory.retries - memory.before[1]
        ctx.share(EXTRA_PERCENT, again, arrived)
        memory.told = (
            arrived * 1_000_000 // LOOK_US,
            self.take_dropped() or (f"without {', '.join(out)}" if out else ""),
        )
        memory.before = (memory.arrived, memory.retries)
        ctx.set_timer("look", LOOK_US)

    def snapshot(self) -> dict[str, Any]:
        rate_per_s, out = self.memory.told
        return {
            "role": self.config.role or self.calls()[0].rule,
            "rule": self.calls()[0].rule,
            "rate_per_s": rate_per_s,
            "dropped": out,
            **rules_off(
                ejection=self.calls()[0].policy.eject_failures,
                panic=self.config.panics,
                slow_start=self.config.slow_start_us,
            ),
        }
