"""Two servers sell the same eight lamps, each from its own replica, and then tell each other.

They begin at opposite ends of the shelf, and each stops at its quota. Quotas that add up to the
stock divide it, so that the servers need no messages to stay correct.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import (
    CUSTOMERS,
    NEARBY,
    Experiment,
    RoundMessage,
    RoundNode,
    replace_at,
)
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node

ACCRA, BERLIN = CITIES = ("accra", "berlin")
BUYERS = (ACCRA, BERLIN, ACCRA, ACCRA, BERLIN, ACCRA, ACCRA, BERLIN, ACCRA, ACCRA)
LAMPS = 8
NONE = -1  # in place of a buyer or a lamp
GAP_US = 500_000
LINK = LinkSpec(latency_us=440_000)


class BuyLamp(RoundMessage, frozen=True):
    buyer: int


class LampSold(RoundMessage, frozen=True):
    buyer: int
    lamp: int


class LampAnswer(RoundMessage, frozen=True):
    buyer: int
    lamp: int
    has_news: bool  # of any sale in the other city


class LampSale(NamedTuple):
    buyer: int
    lamp: int


class LampServer(RoundNode):
    class Memory(msgspec.Struct):
        owners: tuple[int, ...] = (NONE,) * LAMPS
        has_news: bool = False

    memory: Memory

    def on_round_message(self, src: str, body: BuyLamp | LampSold, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, LampSold):
            memory.owners, memory.has_news = replace_at(memory.owners, body.lamp, body.buyer), True
            return
        shelf = sorted(range(LAMPS), reverse=ctx.me == BERLIN)[: self.setting(ctx.me)]
        lamp = next((lamp for lamp in shelf if memory.owners[lamp] == NONE), NONE)
        ctx.send(src, LampAnswer(body.round, body.buyer, lamp, memory.has_news))
        if lamp != NONE:
            memory.owners = replace_at(memory.owners, lamp, body.buyer)
            ctx.send(ctx.peers[0], LampSold(body.round, body.buyer, lamp))

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"quotas": tuple(map(self.setting, CITIES))}


class LampsExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"twice": 0, "unsold": 0, "shared": 0}

    class Memory(Experiment.Memory):
        sent: int = 0
        lamp_sales: tuple[LampSale, ...] = ()
        has_news: bool = False

    memory: Memory

    def on_round(self, ctx: Context) -> None:
        ctx.set_timer("step", GAP_US)

    def take_step(self, ctx: Context) -> None:
        buyer = self.memory.sent
        if buyer == len(BUYERS):
            self.end_round(ctx, counts=not self.memory.has_news)
            return
        self.memory.sent += 1
        self.open_request(buyer, "buy", "lamp", ctx)
        ctx.send(BUYERS[buyer], BuyLamp(self.disk.round, buyer))
        ctx.set_timer("step", GAP_US)

    def on_round_message(self, src: str, body: LampAnswer, ctx: Context) -> None:
        self.memory.lamp_sales += (LampSale(body.buyer, body.lamp),)
        self.memory.has_news |= body.has_news
        self.close_request(body.buyer, "ok", ctx)

    def count_scores(self) -> dict[str, int]:
        sold = [sale.lamp for sale in self.memory.lamp_sales if sale.lamp != NONE]
        return {
            "twice": len(sold) - len(set(sold)),
            "unsold": LAMPS - len(set(sold)),
            "shared": max(0, sum(map(self.setting, CITIES)) - LAMPS),
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: LampServer(parameters) for id in CITIES}
    nodes[CUSTOMERS] = LampsExperiment(parameters)
    return Setup(nodes=nodes, link=lambda src, dst: NEARBY if CUSTOMERS in (src, dst) else LINK)
