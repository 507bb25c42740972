"""Replicas that remember how they heard of each sale, so that a reader can compare rumours.

They gossip as every node does. Only the owner sells, so its count of changes numbers the sales.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from labs.catalog.gossip.cluster import configure
from labs.catalog.gossip.config import ROUND_US
from labs.catalog.gossip.crdt import count_of
from labs.catalog.gossip.document import Edit
from labs.catalog.gossip.messages import Repair, Rumour
from labs.catalog.gossip.node import GossipNode
from labs.catalog.gossip.settings import FAN_OUT, ROUNDS
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.settings import Setting
from labs.engine.simulation import Simulation

OWNER = "n1"
BUDGET = 120  # four messages for each of thirty nodes
SALES_KEPT = 3


class Heard(NamedTuple):
    sale: int  # the first has 1
    source: str  # empty at the owner
    is_repair: bool
    tick: int  # the round in which it happened, counted from the start of the run
    fan_out: int
    rounds: int
    sent: int = 0  # the rumours with which this node has passed it on


class Replica(GossipNode):
    class Disk(GossipNode.Disk):
        heard: tuple[Heard, ...] = ()

    disk: Disk

    def edit(self, edit: Edit, ctx: Context) -> None:
        super().edit(edit, ctx)
        self.record_sale("", ctx)

    def on_rumour(self, src: str, rumour: Rumour, ctx: Context) -> None:
        super().on_rumour(src, rumour, ctx)
        self.record_sale(src, ctx)

    def on_repair(self, src: str, repair: Repair, ctx: Context) -> None:
        super().on_repair(src, repair, ctx)
        self.record_sale(src, ctx, is_repair=True)

    def record_sale(self, source: str, ctx: Context, is_repair: bool = False) -> None:
        sale, earlier = count_of(self.disk.document.seen, OWNER), self.disk.heard
        if sale > (earlier[-1].sale if earlier else 0):
            tick, settings = ctx.monotonic_us // ROUND_US, self.settings
            heard = Heard(sale, source, is_repair, tick, settings.fan_out, settings.rounds)
            self.disk.heard = (*earlier, heard)[-SALES_KEPT:]
            ctx.sync()

    def tell(self, ctx: Context) -> None:
        before = self.disk.rumours_sent
        super().tell(ctx)
        if self.disk.heard:
            *earlier, last = self.disk.heard
            sent = last.sent + self.disk.rumours_sent - before
            self.disk.heard = (*earlier, last._replace(sent=sent))
            ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"heard": self.disk.heard, "telling": self.memory.rounds_left}


def make_change(action: str, title: str, setting: Setting) -> Action:
    """Unlike `set_fan_out`, this action leaves the rumour's other setting as it is."""

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        configure(simulation, **args)
        return f"“{setting.label}” was set to {args[setting.name]}"

    return Action(
        name=action, title=title, help=setting.help, apply=apply, args=(setting.arg(),), fault=False
    )


ACTIONS = (
    make_change("set_peers", "Set only the fan-out", FAN_OUT),
    make_change("set_rounds", "Set only the rounds", ROUNDS),
)
