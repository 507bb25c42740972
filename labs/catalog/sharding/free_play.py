"""Free play: cats' profiles on three busy shards, with three spares."""

from __future__ import annotations

from typing import Any

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.experiments.base import Experiment
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import MEMBERS_MIN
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


EXPERIMENT = Experiment(
    pin_keys=lambda keys: (), client=EvenClient, router=Router, coordinator=FreeCoordinator
)
SCENARIO = Scenario(
    name=NAME,
    title="Free play",
    why="Under any seed, one of three shards gets more than it can serve. Three spares can join.",
    opens_at_us=1_500_000,
    parameters={
        **WATCHED,
        "experiment": NAME,
        "shards": 3,
        "spares": 3,
        "keys": 36,
        "rate_per_s": 48,
        "reads_percent": 90,
        "service_us": 50_000,
        "keys_per_s": 1,
    },
    objective=Objective(p99_ms=2000, failures_percent=1),
    steps=("add-shard", "shrink", "spread-famous"),
)
FIGURE = Figure(
    name=NAME,
    title="Free play",
    task="One shard starts overloaded. Dots are requests, and cats are keys that grow with load.",
    alt="A router sends requests to shards. Each shard shows its keys as cats, and its load.",
    scenario=NAME,
    parameters={"experiment": NAME, "watched": True},
    controls=(
        RATE.control("rate", "Traffic", {n: f"{n} requests/s" for n in (24, 48, 72, 96)}),
        POPULARITY.control("fame", "Popularity", {"uniform": "Even", "hot": "One famous cat"}),
        SCHEME.control("scheme", "Placement", {"ring": "Ring", "modulo": "Modulo"}),
    ),
)
