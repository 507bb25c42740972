"""A server that has neighbours of its own kind in other regions.

- It asks the first server of a list that answers. The list is in the order of distance, so a far
  server is asked only while the near one is gone.
- It asks its servers once a second whether they are there. Until it knows that one is gone, the
  requests for it wait for their timeout, and then go to the next one.
- A server that is not rented does nothing, and costs nothing.
- It answers the round trips of a connection at once (`labs.parts.clients.browsers`): no worker is
  needed.
"""

from typing import Any

from labs.engine.node import Context
from labs.parts import pricing
from labs.parts.balancing.algorithms import Backend
from labs.parts.calls.rpc_client import Call, Pending, Target
from labs.parts.messages import OK, Probe, ProbeReply, Reply, Request
from labs.parts.servers.server import LOOK_US, Server, ServerConfig

CONNECT, AGREE, MORE = "connect", "agree on keys", "more"
ROUND_TRIPS = (CONNECT, AGREE, MORE)
PROBE_US = 1_000_000
WINDOWS = 10  # of half a second: so much of the past counts for the bill


class RegionalConfig(ServerConfig, frozen=True, kw_only=True):
    price: pricing.Price = pricing.Price()


class Regional(Server):
    """Timers besides those of its base: `probe`."""

    config: RegionalConfig

    class Disk(Server.Disk):
        rented: bool = True
        sizes: dict[str, int] = {}  # kind of request -> bytes that its answer sends out to people

    class Memory(Server.Memory):
        silent: dict[str, bool] = {}  # servers that have not answered the last probe yet
        sent_bytes: int = 0
        used: tuple[tuple[int, int], ...] = ((0, 0),)  # requests and bytes at the last looks
        cost: int = 0

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        ctx.set_timer("probe", PROBE_US)

    def rewire(self, calls: tuple[Call, ...]) -> None:
        """Send calls to these servers from now on. The calls keep their number and order."""
        self.disk.calls = calls
        for target, call in zip(self.memory.targets, calls, strict=False):
            for server in call.servers:
                target.backends.setdefault(server, Backend())

    # Messages

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.disk.rented:
            return
        if type(body) is ProbeReply:
            self.memory.silent.pop(src, None)
            for target in self.memory.targets:
                if src in target.backends:
                    target.backends[src].healthy = True
        else:
            super().on_message(src, body, ctx)

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if request.kind in ROUND_TRIPS:
            ctx.send(src, Reply(request.trace, request.id, request.attempt, OK))
        else:
            self.memory.sent_bytes += self.disk.sizes.get(request.kind, 0)
            super().on_request(src, request, ctx)

    # Which server is asked

    def route(self, call: Call, target: Target, pending: Pending, now_us: int, ctx: Context) -> str:
        return pick_first_healthy(call, target, now_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "probe":
            self.probe(ctx)
        else:
            super().on_timer(timer, ctx)

    def probe(self, ctx: Context) -> None:
        """Send probes, and treat the servers that missed the last one as down."""
        ctx.set_timer("probe", PROBE_US)
        if not self.disk.rented:
            return
        silent, self.memory.silent = self.memory.silent, {}
        for call, target in zip(self.calls(), self.memory.targets, strict=False):
            if len(call.servers) == 1:
                continue
            for server in call.servers:
                if server in silent:
                    target.backends[server].healthy = False
                if server not in self.memory.silent:
                    self.memory.silent[server] = True
                    ctx.send(server, Probe())

    # What is shown

    def look(self, ctx: Context) -> None:
        super().look(ctx)
        memory = self.memory
        memory.used = (*memory.used, (memory.arrived, memory.sent_bytes))[-WINDOWS - 1 :]
        (requests, sent), span = memory.used[0], len(memory.used) - 1
        if self.disk.rented:
            used = (memory.arrived - requests, memory.sent_bytes - sent)
            memory.cost = pricing.estimate_month_dollars(self.config.price, *used, LOOK_US * span)
        else:
            memory.cost = 0

    def snapshot(self) -> dict[str, Any]:
        shown = super().snapshot()
        if not self.disk.rented:
            shown["role"] = f"no {shown['role']}"
        return shown | {"cost": self.memory.cost}


def pick_first_healthy(call: Call, target: Target, now_us: int) -> str:
    """Pick the first server of the call that answers probes, or the very first if none does."""
    backends = target.backends
    for server in call.servers:
        if backends[server].is_well(now_us):
            return server
    return call.servers[0]


def make_failover_policy(timeout_us: int, servers: int) -> dict[str, Any]:
    """Return the fields of a policy that retries a failed call on a second server at once."""
    if servers == 1:
        return {"timeout_us": timeout_us}
    return {
        "timeout_us": timeout_us,
        "attempts_max": 2,
        "backoff": "at once",
        "eject_failures": 1,
        "eject_us": 3_000_000,
    }
