"""Replicas that remember how they heard of each sale, so that a reader can compare rumours.

They gossip as every node does. Only the owner sells, so its count of changes numbers the sales.
"""

from typing import Any, NamedTuple

from labs.catalog.gossip.cluster import configure, nodes
from labs.catalog.gossip.config import ROUND_US
from labs.catalog.gossip.crdt import count_of
from labs.catalog.gossip.document import Edit
from labs.catalog.gossip.messages import Compare, Repair, Rumour
from labs.catalog.gossip.node import GossipNode
from labs.catalog.gossip.settings import FAN_OUT, ROUNDS
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import Process
from labs.engine.settings import Setting
from labs.engine.simulation import Simulation

OWNER = "n1"
BUDGET = 120  # four messages for each of thirty nodes
DEADLINE = 12  # rounds, which anti-entropy alone seldom meets
SALES_KEPT = 3


class Heard(NamedTuple):
    sale: int  # the first has 1
    source: str  # empty at the owner
    is_repair: bool
    tick: int  # the round in which it happened, counted from the start of the run
    fan_out: int
    rounds: int
    sent: int = 0  # the rumours with which this node has passed it on
    tally: int = 0  # the anti-entropy messages of all nodes until then; see `record_tally`


class Replica(GossipNode):
    class Disk(GossipNode.Disk):
        heard: tuple[Heard, ...] = ()
        exchanged: int = 0  # the messages that it has sent for anti-entropy

    disk: Disk

    def edit(self, edit: Edit, ctx: Context) -> None:
        super().edit(edit, ctx)
        self.record_sale("", ctx)

    def on_rumour(self, src: str, rumour: Rumour, ctx: Context) -> None:
        super().on_rumour(src, rumour, ctx)
        self.record_sale(src, ctx)

    def compare(self, ctx: Context) -> None:
        self.count_exchange(self.settings.anti_entropy, ctx)
        super().compare(ctx)

    def on_compare(self, src: str, compare: Compare, ctx: Context) -> None:
        self.count_exchange(compare.seen != self.disk.document.seen, ctx)
        super().on_compare(src, compare, ctx)

    def count_exchange(self, is_sent: bool, ctx: Context) -> None:
        if is_sent:
            self.disk.exchanged += 1
            ctx.sync()

    def on_repair(self, src: str, repair: Repair, ctx: Context) -> None:
        self.count_exchange(repair.wants_yours, ctx)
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
        return super().snapshot() | {
            "heard": self.disk.heard,
            "telling": self.memory.rounds_left,
            "exchanged": self.disk.exchanged,
            "fan_out": self.settings.fan_out,
            "rounds": self.settings.rounds,
            "is_comparing": self.settings.anti_entropy,
        }


def record_tally(process: Process, simulation: Simulation) -> None:
    """No node knows what all have sent, so a checker adds that to the news that one has heard."""
    node = process.node
    if isinstance(node, Replica) and node.disk.heard:
        *earlier, last = node.disk.heard
        tally = sum(one.disk.exchanged for one in nodes(simulation) if isinstance(one, Replica))
        node.disk.heard = process.synced.heard = (*earlier, last._replace(tally=tally))
        simulation.observe(process)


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
