"""Free play: cats' profiles on three busy shards, with two spares."""

import dataclasses
from typing import Any, NamedTuple

from msgspec.structs import replace

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.experiments.base import Experiment
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import MEMBERS_MIN, Layout, servers, table
from labs.catalog.sharding.router import Router
from labs.catalog.sharding.scenarios import WATCHED
from labs.catalog.sharding.settings import POPULARITY, RATE, SCHEME
from labs.catalog.sharding.watched import WatchedCoordinator
from labs.engine.definition import Objective, Scenario
from labs.engine.figures import Figure
from labs.engine.node import Context
from labs.engine.workload import Operation

NAME = "free-play"


class EvenClient(ShardingClient):
    """Asks at an even pace, and for equally popular keys in turn. A shard's load then changes
    because keys have moved, and not by chance.
    """

    @property
    def popularity(self) -> str:
        return self.memory.popularity or self.config.popularity.kind

    def next_arrival(self, ctx: Context) -> None:
        ctx.set_timer("arrive", 1_000_000 // (self.memory.rate_per_s or self.config.rate_per_s))

    def draw(self, ctx: Context) -> Operation:
        drawn, keys = super().draw(ctx), names(self.config.popularity.keys)
        if self.popularity != "uniform":
            return drawn
        key = keys[self.memory.arrived % len(keys)]
        return Operation(drawn.f, key, drawn.value)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"popularity": self.popularity}


class FreeCoordinator(WatchedCoordinator):
    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"can_shrink": len(self.disk.map.layout.members) > MEMBERS_MIN}


class Score(NamedTuple):
    """The keys that each placement moves for the last shard that joined or left, and for all."""

    shard: str = ""  # empty after any other change
    ring: int = 0
    modulo: int = 0
    ring_total: int = 0
    modulo_total: int = 0


class ScoringCoordinator(FreeCoordinator):
    class Disk(FreeCoordinator.Disk):
        score: Score = Score()
        moved: tuple[str, ...] = ()  # by the latest change of any kind

    disk: Disk

    def begin(self, layout: Layout, ctx: Context) -> None:
        disk, before = self.disk, self.disk.map.layout
        disk.moved = self.list_moved(before, layout)
        disk.score = disk.score._replace(shard="")
        for shard in sorted(set(servers(before)) ^ set(servers(layout))):
            ring, modulo = (
                len(self.list_moved(replace(before, scheme=scheme), replace(layout, scheme=scheme)))
                for scheme in ("ring", "modulo")
            )
            totals = disk.score.ring_total + ring, disk.score.modulo_total + modulo
            disk.score = Score(shard, ring, modulo, *totals)
        super().begin(layout, ctx)

    def list_moved(self, before: Layout, after: Layout) -> tuple[str, ...]:
        old, new = table(before), table(after)
        return tuple(key for key in names(self.config.keys) if old[key] != new[key])

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"score": self.disk.score, "moved_keys": self.disk.moved}


ROWS = {"score": Score}
EXPERIMENT = Experiment(
    pin_keys=lambda keys: (), client=EvenClient, router=Router, coordinator=FreeCoordinator
)
# The score is a setting, so that runs without it keep their events.
SCORED_EXPERIMENT = dataclasses.replace(EXPERIMENT, coordinator=ScoringCoordinator)
SCENARIO = Scenario(
    name=NAME,
    title="Free play",
    why="Under any seed, one of three shards gets more than it can serve. Two spares can join.",
    opens_at_us=1_500_000,
    parameters={
        **WATCHED,
        "experiment": NAME,
        "shards": 3,
        "spares": 2,
        "scored": True,
        "virtual_nodes": 2,
        "keys": 20,
        "rate_per_s": 24,
        "reads_percent": 90,
        "service_us": 100_000,
        "keys_per_s": 1,
    },
    objective=Objective(p99_ms=2000, failures_percent=1),
    panel="Load by shard",
    steps=("add-shard", "make-famous", "spread-famous"),
)
FIGURE = Figure(
    name=NAME,
    title="Free play",
    task="One shard starts overloaded. Add or remove a shard, and see which keys move.",
    alt="Keys sit on a hash ring as cats. Each shard owns arcs of it, and has a queue of requests.",
    scenario=NAME,
    parameters={"experiment": NAME, "watched": True},
    controls=(
        SCHEME.control("scheme", "Placement", {"ring": "Ring", "modulo": "Modulo"}),
        RATE.control("rate", "Traffic", {n: f"{n} requests/s" for n in (12, 24, 48, 72, 96)}),
        POPULARITY.control("fame", "Popularity", {"uniform": "Even", "hot": "One famous cat"}),
    ),
)
