"""Range sharding with two boundaries that the reader moves between three shards.

A boundary is the number of letters before it. The two may cross: the lower one always ends the
first shard's range.
"""

from itertools import pairwise
from math import gcd
from typing import Any

from msgspec.structs import replace

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.cluster import coordinator
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import Layout, servers
from labs.catalog.sharding.placement.ranges import LETTERS
from labs.catalog.sharding.watched import WatchedCoordinator
from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.engine.workload import Operation

FIRST_BOUNDARIES = (13, 26)  # A to M, N to Z, and nothing for the third shard


def cut_alphabet(layout: Layout, boundaries: tuple[int, ...]) -> Layout:
    spans = pairwise((0, *sorted(boundaries), len(LETTERS)))
    borders = tuple(
        (LETTERS[start] if start else "", shard)
        for (start, end), shard in zip(spans, servers(layout), strict=False)
        if start < end
    )
    return replace(layout, borders=borders or layout.borders)


class BoundaryCoordinator(WatchedCoordinator):
    """Keeps a move that comes during a migration, and carries it out afterwards."""

    class Disk(WatchedCoordinator.Disk):
        boundaries: tuple[int, ...] = FIRST_BOUNDARIES
        is_move_due: bool = False

    disk: Disk

    def move_boundary(self, number: int, letters: int, ctx: Context) -> None:
        first, second = self.disk.boundaries
        self.disk.boundaries = (letters, second) if number == 1 else (first, letters)
        self.disk.is_move_due = True
        self.try_move(ctx)

    def try_move(self, ctx: Context) -> None:
        refusal = self.change(cut_alphabet(self.disk.map.layout, self.disk.boundaries), ctx)
        self.disk.is_move_due = bool(refusal)
        ctx.sync()

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        super().on_message(src, body, ctx)
        if self.disk.is_move_due:
            self.try_move(ctx)


class SteadyClient(ShardingClient):
    """Reads all keys in turn at a nearly even pace, so that only overload makes requests fail."""

    def next_arrival(self, ctx: Context) -> None:
        mean_us = 1_000_000 // (self.memory.rate_per_s or self.config.rate_per_s)
        ctx.set_timer("arrive", mean_us * ctx.random(70, 130) // 100)

    def draw(self, ctx: Context) -> Operation:
        keys = sorted(names(self.config.popularity.keys))
        # A stride near the golden section spreads successive requests over the whole alphabet.
        stride = len(keys) * 618 // 1000
        while gcd(stride, len(keys)) > 1:
            stride += 1
        return Operation("read", keys[self.memory.arrived * stride % len(keys)], None)


def describe_boundary(letters: int) -> str:
    return f"after {LETTERS[letters - 1].upper()}" if letters else "before A"


def move_boundary(simulation: Simulation, args: dict[str, Any]) -> str:
    process, node = coordinator(simulation)
    if not isinstance(node, BoundaryCoordinator) or node.disk.map.layout.scheme != "range":
        return "Boundary not moved: this run has no movable boundaries"
    if process.status != UP:
        return "Boundary not moved: the coordinator is not running"
    number, letters = args["boundary"], args["letters"]
    simulation.call(process, lambda ctx: node.move_boundary(number, letters, ctx), process.context)
    return f"Boundary {number} is now {describe_boundary(letters)}"


MOVE_BOUNDARY = Action(
    name="move_boundary",
    title="Move a boundary",
    apply=move_boundary,
    fault=False,
    args=(
        int_arg("boundary", "Boundary", 1, 1, len(FIRST_BOUNDARIES)),
        int_arg("letters", "Letters before it", 9, 0, len(LETTERS)),
    ),
    help="Give letters to the neighbouring shard, in a run with movable boundaries.",
)
