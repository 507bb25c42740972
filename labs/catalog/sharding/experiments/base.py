"""The parts that the experiments share."""

import dataclasses
from collections.abc import Callable
from typing import Any

from msgspec.structs import replace

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.coordinator import Coordinator
from labs.catalog.sharding.layout import Pins
from labs.catalog.sharding.router import Router
from labs.catalog.sharding.watched import WatchedShard
from labs.engine.definition import Action, Arg, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node
from labs.engine.process import UP
from labs.engine.simulation import Simulation

TRANSFER_US = 600_000  # between two shards, so that the eye can follow a row
TIMEOUT_US = 10_000_000
QUEUE_MAX = 5


@dataclasses.dataclass(frozen=True, slots=True, kw_only=True)
class Experiment:
    pin_keys: Callable[[int], Pins]  # the first placement, given the number of keys
    client: type[ShardingClient]
    router: type[Router]
    coordinator: type[Coordinator] = Coordinator
    shard: type[WatchedShard] = WatchedShard
    transfer_us: int = TRANSFER_US
    queueing_us: int = 0  # that a shard allows for another's queue, before it sends a row again

    def adapt_setup(self, usual: Setup) -> Setup:
        """Put the experiment's nodes in the place of the usual ones."""
        between_shards = LinkSpec(latency_us=self.transfer_us, jitter_us=0)

        def choose_link(src: str, dst: str) -> LinkSpec:
            if src[0] == dst[0] == "s":
                return between_shards
            return usual.link(src, dst) if callable(usual.link) else usual.link

        nodes = {id: self.adapt_node(node) for id, node in usual.nodes.items()}
        return dataclasses.replace(usual, nodes=nodes, link=choose_link)

    def adapt_node(self, node: Node) -> Node:
        if isinstance(node, ShardingClient):
            return self.client(replace(node.config, timeout_us=TIMEOUT_US, servers=("r1",)))
        first = replace(node.config.first, pins=self.pin_keys(node.config.keys))
        retry_us = node.config.retry_us + 5 * self.transfer_us
        config = replace(node.config, first=first, retry_us=retry_us, queue_max=QUEUE_MAX)
        if isinstance(node, Coordinator):
            return self.coordinator(config)
        if isinstance(node, Router):
            return self.router(config)
        return self.shard(replace(config, retry_us=retry_us + self.queueing_us))


class PinningCoordinator(Coordinator):
    """Migrates to the placement that `plan_pins` returns, as soon as no other change is running."""

    def plan_pins(self) -> Pins:
        raise NotImplementedError

    def follow_plan(self, ctx: Context) -> None:
        layout, pins = self.disk.map.layout, self.plan_pins()
        if layout.pins != pins:
            self.change(replace(layout, pins=pins), ctx)
        ctx.sync()

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        super().on_message(src, body, ctx)
        self.follow_plan(ctx)


def make_action(kind: type[Node], method: Callable[..., str], title: str, *args: Arg) -> Action:
    """Return an action that calls the method on the first node of this kind."""

    def apply(simulation: Simulation, values: dict[str, Any]) -> str:
        process = next((p for p in simulation.processes.values() if isinstance(p.node, kind)), None)
        if process is None:
            return "Nothing changed: this action belongs to another experiment"
        if process.status != UP:
            return f"Nothing changed: {process.id} is not running"
        node, said = process.node, list[str]()
        simulation.call(
            process, lambda ctx: said.append(method(node, ctx, **values)), process.context
        )
        return "".join(said)

    help = "Works only in the experiment that it belongs to."
    return Action(name=method.__name__, title=title, apply=apply, fault=False, args=args, help=help)
