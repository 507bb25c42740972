"""Turns the wires of a component into the calls of one of its servers.

Of several wires that can carry a task, the one to the nearest region is best. Among those, the best
leads to a component that saves work: a cache that may keep the answer, a queue, or an object store.
Users, DNS and the CDN are outside the data centre, so they reach only a component's first server.
"""

from msgspec.structs import replace

from labs.catalog.studio.design import Component, Wire
from labs.catalog.studio.palette import MAJORITY, PROXIES
from labs.catalog.studio.placement import WITNESS, Placement, one_way_us
from labs.catalog.studio.server import Route
from labs.catalog.studio.wiring import Task, Wiring, cache_ttl_s
from labs.engine import regions
from labs.parts.balancing import algorithms
from labs.parts.calls.rpc_client import Call, Policy
from labs.parts.clients.browsers import RESOLVE

BREAKER_OPEN_US = EJECT_US = 2_000_000
TO_LEADER = Policy(timeout_us=3_000_000)


class Routing:
    """Its attributes are those of `StudioServerConfig`."""

    def __init__(
        self,
        component: Component,
        placement: Placement,
        wiring: Wiring,
        placements: dict[str, list[Placement]],
    ) -> None:
        self.component, self.placement = component, placement
        self.wiring, self.placements = wiring, placements
        self.calls: list[Call] = []
        self.routes: list[Route] = []
        self.ways: dict[str, tuple[tuple[int, ...], ...]] = {}
        self.lookups: dict[str, int] = {}
        self.ttl_us = 0
        self.witnesses: tuple[str, ...] = ()
        self.group = tuple(one.id for one in self._servers(component))
        if component.role == "database":
            self._join_shard()
        elif placement.role != "autoscaler":
            for task in wiring.tasks:
                if wires := self._wires(task):
                    self._add_ways(task, wires)
                if wire := wiring.find_lookup(component, task):
                    call = self.lookups[task.name] = self._call(wire, optional=False)
                    self.routes[call] = replace(self.routes[call], checked=wire["checks"])

    def _servers(self, component: Component) -> list[Placement]:
        servers = self.placements[component.id]
        if component.type.placed == "everywhere":
            return [one for one in servers if one.region == self.placement.region]
        return [one for one in servers if one.role == component.part]

    def _join_shard(self) -> None:
        wiring, origin = self.wiring, self.wiring.origin(self.component)
        shard = int(self.placement.id.partition(".")[2].partition("-")[0]) - 1
        self.group = ()
        for id in wiring.downstream(origin.id):
            copies = wiring.components[id]["replicas"] + 1
            self.group += tuple(one.id for one in self.placements[id][shard * copies :][:copies])
            if origin["failover"] == MAJORITY:
                witnesses = [one.id for one in self.placements[id] if one.role == WITNESS]
                self.witnesses += tuple(witnesses[shard : shard + 1])
        others = [id for id in self.group if id != self.placement.id]
        self.calls = [Call(servers=(id,), policy=TO_LEADER) for id in others]
        self.routes = [Route(name=id) for id in others]

    def _wires(self, task: Task) -> list[Wire]:
        """People know one address for a task, or all those behind name resolution."""
        wiring = self.wiring
        if task.need and self.component.type.placed == "everywhere":
            return []
        wires = wiring.taken(self.component, task)
        if self.component.part != "people" or not wires:
            return wires
        first = min(wires, key=lambda wire: self._rank(wire, task)[::2])
        names = wiring.components[first.target]
        if names.role != "dns":
            return [first]
        self.ttl_us = names["ttl_s"] * 10**6
        self.ways[RESOLVE] = ((self._call(first, optional=False),),)
        return [
            replace(
                entry,
                id=f"{first.id} {entry.id}",
                settings=first.settings | {"weight": entry["weight"]},
            )
            for entry in wiring.taken(names, task)
        ]

    def _rank(self, wire: Wire, task: Task) -> tuple[bool, int, int]:
        target = self.wiring.components[wire.target]
        keeps = cache_ttl_s(target, task) > 0
        distance_us = regions.one_way_us(self.placement.region, self._servers(target)[0].region)
        saves = 2 if keeps else target.role in ("queue", "objects", "dns")
        return target.role in ("cache", "cdn") and not keeps, distance_us, -saves

    def _add_ways(self, task: Task, wires: list[Wire]) -> None:
        providers = [one.name for one in self.wiring.brief.providers if one.optional]
        optional = task.need in providers and self.component.role != "queue"
        tiers: dict[tuple[bool, int, int], list[int]] = {}
        for wire in wires:
            call = self._call(wire, optional and wire["fallback"])
            tiers.setdefault(self._rank(wire, task), []).extend([call] * wire["weight"])
            has_choice = len(wires) > 1 or len(self.calls[call].servers) > 1
            if wire["checks"] and (has_choice or self.component.part in PROXIES):
                self.routes[call] = replace(self.routes[call], checked=True)
        self.ways[task.name] = tuple(tuple(tiers[rank]) for rank in sorted(tiers))

    def _call(self, wire: Wire, optional: bool) -> int:
        """The index of the call for a wire, which is added if it is new."""
        name = f"{wire.id} to {wire.target}{' if it answers' * optional}"
        for index, route in enumerate(self.routes):
            if route.name == name:
                return index
        target = self.wiring.components[wire.target]
        targets = self._servers(target)
        if self.component.type.placed == "everywhere":
            targets = targets[:1]
        servers = tuple(one.id for one in targets)
        rule = algorithms.BY_HASH if target.role == "cache" else wire["rule"]
        self.calls.append(Call(servers=servers, optional=optional, rule=rule, policy=_policy(wire)))
        round_trip_us = 2 * one_way_us(self.placement, targets[0])
        route = Route(name=name, wire=wire.id.partition(" ")[0], round_trip_us=round_trip_us)
        if target.role == "database":
            route = replace(route, shards=target["shards"], replica_reads=target["replica_reads"])
        elif target.part == "fleet":  # checks are how a caller learns which machines run
            route = replace(route, checked=True, spare=servers[target["machines"] :])
        self.routes.append(route)
        return len(self.routes) - 1


def _policy(wire: Wire) -> Policy:
    same = (
        "backoff", "budget_percent", "breaker_failures", "under_way_max", "eject_failures",
        "passes_deadline",
    )  # fmt: skip
    return Policy(
        timeout_us=wire["timeout_ms"] * 1000,
        attempts_max=wire["attempts"],
        hedge_us=wire["hedge_ms"] * 1000,
        breaker_open_us=BREAKER_OPEN_US,
        eject_us=EJECT_US,
        **{name: wire[name] for name in same},
    )
