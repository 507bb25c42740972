"""The balancer of a fleet: it asks only those replicas that the controller called ready last.

It also plays the same requests as functions (`labs.parts.autoscaling.serverless`), so that both can
be compared.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts import pricing
from labs.parts.autoscaling.replica import Endpoints
from labs.parts.autoscaling.serverless import Functions
from labs.parts.balancing.balancer import LOOK_US, Balancer, BalancerConfig
from labs.parts.messages import Request
from labs.parts.servers import service_time
from labs.parts.switches import rules_off

LOOKS = 10  # the bill of the functions is that of so many


class FleetBalancerConfig(BalancerConfig, frozen=True, kw_only=True):
    """`service_us`: the mean work of a request."""

    ready: tuple[str, ...] = ()  # at the beginning
    service_us: int
    functions: int = 0  # that wait at the beginning
    function_start_us: int = 300_000
    function_keep_us: int = 60_000_000


class FleetBalancer(Balancer):
    config: FleetBalancerConfig

    class Memory(Balancer.Memory):
        ready: tuple[str, ...] = ()
        functions: Functions | None = None
        lately: tuple[tuple[int, int], ...] = ((0, 0),)  # requests and time paid for, at each look

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        config, memory = self.config, self.memory
        memory.functions = Functions(config.function_start_us, config.function_keep_us)
        if not ctx.monotonic_us:  # at the beginning of a run all is warm
            memory.ready = config.ready
            memory.functions.free = [0] * config.functions

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is Endpoints:
            self.memory.ready = body.servers
        else:
            super().on_message(src, body, ctx)

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        """Give the replicas and the serverless functions the same work."""
        work = request.work_permille or max(1, service_time.draw_exponential_permille(ctx))
        functions = self.memory.functions
        assert functions is not None
        took_us = functions.serve(self.config.service_us * work // 1000, ctx.monotonic_us)
        ctx.measure("function_us", took_us)
        super().on_request(src, msgspec.structs.replace(request, work_permille=work), ctx)

    def open_to(self, now_us: int) -> list[str]:
        return list(self.memory.ready)

    def look(self, ctx: Context) -> None:
        super().look(ctx)
        memory = self.memory
        assert memory.functions is not None
        now = (memory.functions.requests, memory.functions.paid_us)
        memory.lately = (*memory.lately, now)[-LOOKS - 1 :]

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        (before, before_us), (requests, paid_us) = memory.lately[0], memory.lately[-1]
        span_us = LOOK_US * max(1, len(memory.lately) - 1)
        return super().snapshot() | {
            "says": "" if memory.ready else "no replica is ready",
            **rules_off(),  # the controller has the rules of a fleet
            "cold_starts": memory.functions.cold if memory.functions else 0,
            "functions_dollars": pricing.estimate_functions_dollars(
                requests - before, paid_us - before_us, span_us
            ),
        }
