"""Active-active: stateless servers that break at random, behind a load balancer.

The load needs `NEEDED` servers. The balancer measures availability as an uptime monitor does: it
is the share of its rounds of health checks in which enough servers answered.
"""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.failover import messages as m
from labs.engine.node import Context
from labs.engine.rng import TAIL_PERMILLE
from labs.engine.tunable import Tunable
from labs.parts.clients.steady_client import SteadyClient

NEEDED = 2
WORK_US = 200_000  # so a server handles five of the eight requests per second
ROUND_US = 100_000
OUTAGES_KEPT = 16


class Outage(NamedTuple):
    from_us: int
    to_us: int  # 0 while it lasts


Outages = tuple[Outage, ...]


def logged(outages: Outages, is_up: bool, now_us: int) -> Outages:
    """The log of outages after an observation."""
    was_up = not outages or outages[-1].to_us > 0
    if was_up == is_up:
        return outages
    if is_up:
        return (*outages[:-1], Outage(outages[-1].from_us, now_us))
    return (*outages, Outage(now_us, 0))[-OUTAGES_KEPT:]


class WebServer(Tunable):
    class Memory(msgspec.Struct):
        broken: bool = False
        free_us: int = 0
        outages: Outages = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        """The time to the next failure is exponential."""
        ctx.set_timer("failure", self.setting("mtbf_s") * TAIL_PERMILLE[ctx.random(0, 63)] * 1000)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if self.memory.broken:
            return
        if isinstance(body, m.Probe):
            ctx.send(src, m.Healthy(body.number))
            return
        is_free = ctx.now_us >= self.memory.free_us
        if is_free:
            self.memory.free_us = ctx.now_us + WORK_US
        ctx.send(src, m.Response(body.id, is_free))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "failure":
            self.break_down(ctx)
            return
        self.memory.broken = False
        self.memory.outages = logged(self.memory.outages, True, ctx.now_us)
        self.on_start(ctx)

    def break_down(self, ctx: Context) -> None:
        self.memory.broken = True
        self.memory.outages = logged(self.memory.outages, False, ctx.now_us)
        ctx.cancel_timer("failure")
        ctx.set_timer("repair", self.setting("mttr_ms") * ctx.random(500, 1500))

    def snapshot(self) -> dict[str, Any]:
        role = "broken" if self.memory.broken else "active"
        return {"role": role, "says": "", "outages": self.memory.outages}


class Balancer(Tunable):
    class Memory(msgspec.Struct):
        number: int = 0
        answered: tuple[str, ...] = ()
        healthy: tuple[str, ...] = m.SERVERS[:NEEDED]  # the least recently used first
        rounds: int = 0  # since the settings last changed
        good_rounds: int = 0
        outages: Outages = ()

    memory: Memory

    def rented(self) -> tuple[str, ...]:
        return m.SERVERS[: NEEDED + self.setting("spares")]

    def on_start(self, ctx: Context) -> None:
        self.memory.number, self.memory.answered = self.memory.number + 1, ()
        for server in self.rented():
            ctx.send(server, m.Probe(self.memory.number))
        ctx.set_timer("check", ROUND_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, m.Healthy):
            memory.answered += (src,) if body.number == memory.number else ()
        elif isinstance(body, m.Response):
            ctx.send("clients", body)
        elif memory.healthy:
            ctx.send(memory.healthy[0], body)
            memory.healthy = (*memory.healthy[1:], memory.healthy[0])
        else:
            ctx.send(src, m.Response(body.id, False))

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        staying = [one for one in memory.healthy if one in memory.answered]
        joining = [one for one in memory.answered if one not in staying]
        is_up = len(memory.answered) >= NEEDED
        if is_up and len(staying) < len(memory.healthy):
            ctx.note("absorbed")
        if is_up != (len(memory.healthy) >= NEEDED):
            ctx.note("restored" if is_up else "outage")
        memory.healthy = (*joining, *staying)
        memory.rounds, memory.good_rounds = memory.rounds + 1, memory.good_rounds + is_up
        memory.outages = logged(memory.outages, is_up, ctx.now_us)
        self.on_start(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.memory.rounds = self.memory.good_rounds = 0

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "role": "balancer",
            "says": f"{len(memory.healthy)} healthy",
            "outages": memory.outages,
            "rounds": memory.rounds,
            "good_rounds": memory.good_rounds,
        } | {name: self.setting(name) for name in ("spares", "mtbf_s", "mttr_ms")}


class Visitors(SteadyClient):
    def gap_us(self, ctx: Context) -> int:
        return 125_000

    def ask(self, id: int, ctx: Context) -> None:
        ctx.send(m.BALANCER, m.Request(id))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self.finish(body.id, "ok" if body.ok else "fail", ctx)
