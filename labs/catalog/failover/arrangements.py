"""The same servers as active-passive, active-active or N+1. None of them breaks by itself.

A passive server gets no requests, and needs `TAKEOVER_US` before it can replace the active one.
"""

from typing import Any

import msgspec

from labs.catalog.failover import messages as m
from labs.catalog.failover.pool import WORK_US, Balancer, Visitors
from labs.engine.node import Context
from labs.engine.tunable import Tunable

TAKEOVER_US = 2_000_000
SERVERS = m.SERVERS[:3]
RENTED = {"active-passive": 2, "active-active": 2, "n-plus-1": 3}


class SteadyServer(Tunable):
    """It refuses a request if another one is already waiting."""

    class Memory(msgspec.Struct):
        free_us: int = 0

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Probe):
            ctx.send(src, m.Healthy(body.number))
            return
        has_room = self.memory.free_us - ctx.now_us <= WORK_US
        if has_room:
            self.memory.free_us = max(self.memory.free_us, ctx.now_us) + WORK_US
        ctx.send(src, m.Response(body.id, has_room))

    def snapshot(self) -> dict[str, Any]:
        return {"role": "active", "says": ""}


class ArrangingBalancer(Balancer):
    class Memory(Balancer.Memory):
        healthy: tuple[str, ...] = m.SERVERS[:1]
        active: str = m.SERVERS[0]  # in active-passive
        successor: str = ""  # while it takes over

    memory: Memory

    def rented(self) -> tuple[str, ...]:
        return m.SERVERS[: RENTED[self.setting("arrangement")]]

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if timer == "takeover":
            memory.active, memory.successor = memory.successor, ""
            ctx.note("promoted", primary=memory.active)
            return
        usable = [one for one in memory.answered if one in self.rented()]
        if self.setting("arrangement") == "active-passive":
            if usable and memory.active not in usable and not memory.successor:
                memory.successor = usable[0]
                ctx.set_timer("takeover", TAKEOVER_US)
            usable = [one for one in usable if one == memory.active]
        staying = [one for one in memory.healthy if one in usable]
        memory.healthy = (*(one for one in usable if one not in staying), *staying)
        self.on_start(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name == "arrangement":
            self.memory.successor = ""
            ctx.cancel_timer("takeover")

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "balancer",
            "says": f"{len(self.memory.healthy)} serving",
            "serving": tuple(sorted(self.memory.healthy)),
            "rented": self.rented(),
            "successor": self.memory.successor,
            "load_per_s": self.setting("load_per_s"),
        }


class AdjustableVisitors(Visitors):
    def gap_us(self, ctx: Context) -> int:
        return 1_000_000 // int(self.setting("load_per_s"))
