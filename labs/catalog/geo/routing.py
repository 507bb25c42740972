"""Global load distribution: GeoDNS sends the users of three regions to regions that are alive.

One simulated request stands for `SCALE` real ones. A region's capacity is spread over its zones,
and it rejects what exceeds it. DNS knows how much each group of users asks for.
"""

from collections.abc import Mapping
from typing import Any

import msgspec

from labs.catalog.geo import messages as m
from labs.engine.node import Context, Node
from labs.engine.regions import one_way_us
from labs.engine.tunable import Tunable
from labs.parts.clients.steady_client import SteadyClient

S = 1_000_000
DEMAND_RPS = {m.HOME: 500, m.FAR: 300, "dallas": 200}
SCALE = 50
DNS = "dns-london"
BEAT_US, DEAD_US = 250_000, 800_000
BURST = 4  # requests that a region can queue


def plan(capacity_rps: Mapping[str, int], policy: str) -> dict[str, tuple[str, ...]]:
    """For each group of users, a region for each `SCALE` of its requests. The closest pairs are
    matched first. What fits nowhere goes to the nearest region that is alive.
    """
    free = dict(capacity_rps)
    shares: dict[str, list[str]] = {users: [] for users in DEMAND_RPS}
    pairs = sorted((one_way_us(users, site), users, site) for users in DEMAND_RPS for site in free)
    for must_fit in (policy == "capacity", False):
        for _, users, site in pairs:
            wanted = DEMAND_RPS[users] // SCALE - len(shares[users])
            taken = min(wanted, free[site] // SCALE) if must_fit else wanted
            shares[users] += [site] * taken
            free[site] -= taken * SCALE
    return {users: interleaved(sites) for users, sites in shares.items()}


def interleaved(sites: list[str]) -> tuple[str, ...]:
    """Each region's shares are spread evenly, so that none gets a burst."""
    turns = [
        ((2 * sites[:i].count(site) + 1) * 1000 // sites.count(site), site)
        for i, site in enumerate(sites)
    ]
    return tuple(site for _, site in sorted(turns))


class Site(Tunable):
    class Disk(Tunable.Disk):
        zones: int = m.ZONES

    class Memory(msgspec.Struct):
        free_us: int = 0  # when the work accepted so far is done
        beats: int = 0
        served: int = 0  # in this second
        rejected: int = 0
        busy_percent: int = 0  # in the last second
        rejected_rps: int = 0

    disk: Disk
    memory: Memory

    @property
    def capacity_rps(self) -> int:
        return int(self.setting("capacity_rps")) * self.disk.zones // m.ZONES

    def on_start(self, ctx: Context) -> None:
        ctx.send(DNS, m.Capacity(self.capacity_rps))
        ctx.set_timer("heartbeat", BEAT_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        memory.beats += 1
        if memory.beats % (S // BEAT_US) == 0:
            memory.busy_percent = min(100, 100 * SCALE * memory.served // self.capacity_rps)
            memory.rejected_rps = SCALE * memory.rejected
            memory.served = memory.rejected = 0
        self.on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory, work_us = self.memory, S * SCALE // self.capacity_rps
        fits = memory.free_us - ctx.now_us < BURST * work_us
        if fits:
            memory.free_us = max(memory.free_us, ctx.now_us) + work_us
        memory.served += fits
        memory.rejected += not fits
        ctx.send(src, m.Response(body.id, fits))

    def snapshot(self) -> dict[str, Any]:
        rejected_rps = self.memory.rejected_rps
        return {
            "role": "site",
            "busy_percent": self.memory.busy_percent,
            "dropped": f"{rejected_rps} over capacity" if rejected_rps else "",
            "says": f"({self.disk.zones} AZ)",
            "zones": self.disk.zones,
            "capacity_rps": self.capacity_rps,
        }


class Dns(Tunable):
    """A region is dead once its heartbeats stop. DNS itself is anycast, and never lost."""

    class Memory(msgspec.Struct):
        capacity_rps: dict[str, int] = {}

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        capacity_rps, region = self.memory.capacity_rps, m.region_of(src)
        if isinstance(body, m.Capacity):
            capacity_rps[region] = body.rps
            ctx.set_timer(region, DEAD_US)
        elif capacity_rps:
            ctx.send(src, m.Answer(plan(capacity_rps, self.setting("policy"))[region]))

    def on_timer(self, timer: str, ctx: Context) -> None:
        del self.memory.capacity_rps[timer]
        ctx.note("withdrawn", region=m.title_of(timer))

    def snapshot(self) -> dict[str, Any]:
        return {"role": "dns", "says": "", "alive": len(self.memory.capacity_rps)}


class Users(SteadyClient):
    class Memory(SteadyClient.Memory):
        regions: tuple[str, ...] = ()  # the cached answer

    memory: Memory

    def gap_us(self, ctx: Context) -> int:
        return S * SCALE // DEMAND_RPS[m.region_of(ctx.me)]

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        home = m.region_of(ctx.me)
        self.memory.regions = (home,) * (DEMAND_RPS[home] // SCALE)
        ctx.set_timer("ttl", self.setting("ttl_s") * S)

    def ask(self, id: int, ctx: Context) -> None:
        regions = self.memory.regions
        ctx.send(f"site-{regions[self.memory.sent % len(regions)]}", m.Request(id))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, m.Answer):
            self.finish(body.id, "ok" if body.ok else "fail", ctx)
        elif body.regions != self.memory.regions:
            self.memory.regions = body.regions
            ctx.note("rerouted", regions=", ".join(sorted({*map(m.title_of, body.regions)})))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "ttl":
            ctx.send(DNS, m.Lookup())
            ctx.set_timer("ttl", self.setting("ttl_s") * S)
        else:
            super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        return {"regions": self.memory.regions}


def nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    found: dict[str, Node] = {f"site-{region}": Site(parameters) for region in DEMAND_RPS}
    found[DNS] = Dns(parameters)
    return found | {f"users-{region}": Users(parameters) for region in DEMAND_RPS}
