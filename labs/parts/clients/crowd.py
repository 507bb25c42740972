"""People who compare balancers: each request goes to all of them at once, with the same work."""

from labs.engine.node import Context
from labs.parts.balancing.balancer import OPEN
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.clients.users import Users, UsersConfig
from labs.parts.messages import DEGRADED, OK, Request
from labs.parts.servers import service_time

REQUEST = "request"
OPEN_ONE_IN = 20  # requests of a client until it opens another connection, on average


class CrowdConfig(UsersConfig, frozen=True, kw_only=True):
    """`lanes`: the rule that each call is served by. Measured times are named after it."""

    lanes: tuple[str, ...]
    shape: str = service_time.EXPONENTIAL
    same_work: bool = True  # else each server draws how long it takes


class Crowd(Users):
    config: CrowdConfig

    class Disk(Users.Disk):
        lanes: tuple[str, ...] = ()  # none: as configured

    class Memory(Users.Memory):
        begun: dict[int, int] = {}  # operation -> when

    disk: Disk
    memory: Memory

    def lanes(self) -> tuple[str, ...]:
        return self.disk.lanes or self.config.lanes

    def begin(self, person: str, ctx: Context) -> None:
        memory, config = self.memory, self.config
        memory.arrived += 1
        client = f"c{config.popularity.draw(ctx)}"
        work_permille = 0
        if config.same_work:
            work_permille = max(1, service_time.DRAWS[config.shape](ctx))
        kind = OPEN if ctx.random(1, OPEN_ONE_IN) == 1 else REQUEST
        now_us = ctx.monotonic_us
        lanes = self.lanes()
        for place, lane in enumerate(lanes):
            id = ctx.invoke(REQUEST, client, lane.replace("-", " ") if len(lanes) > 1 else None)
            memory.asked[id], memory.begun[id] = person, now_us
            request = Request(id, 0, 0, kind, client, work_permille=work_permille)
            self.ask(id, place, request, FOREVER_US, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        lane, is_ok = name_metric(self.lanes()[call]), status in (OK, DEGRADED)
        begun_us = self.memory.begun.pop(job)
        patience_us = self.calls()[call].policy.timeout_us
        # a quick error is no quick answer
        ctx.measure(f"{lane}_us", ctx.monotonic_us - begun_us if is_ok else patience_us)
        ctx.share(f"failed_percent.{lane}", not is_ok, 1)
        super().answered(job, call, status, why, ctx)


def name_metric(rule: str) -> str:
    return rule.replace("-", "_")
