"""Customers on four continents load a page from the nearer of a server and its replica.

A page takes three round trips, and copying a write to the replica takes one. The links have the
measured latencies of `labs.engine.regions`, and the servers answer at once.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any, ClassVar, NamedTuple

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
from labs.engine.regions import one_way_us

HOMES = ("frankfurt", "sao-paulo", "tokyo", "sydney")
SITES = ("dallas", "sao-paulo", "frankfurt", "johannesburg", "tokyo", "sydney")
NOWHERE = "nowhere"
PAGE_TRIPS = 3
FAIR_MS = 600  # the slowest page that one well-placed server allows


class Fetch(RoundMessage, frozen=True):
    request: int
    site: str


class Ping(RoundMessage, frozen=True):
    request: int


class Pong(RoundMessage, frozen=True):
    request: int


class Transfer(NamedTuple):
    origin: str
    site: str
    trips: int
    ends_ms: tuple[int, ...] = ()  # of the finished round trips


class Endpoint(RoundNode):
    """A server or a browser. It makes a round trip when told to, and reports the answer."""

    def on_round_message(self, src: str, body: Fetch | Ping | Pong, ctx: Context) -> None:
        match body:
            case Fetch():
                ctx.send(body.site, Ping(body.round, body.request))
            case Ping():
                ctx.send(src, Pong(body.round, body.request))
            case Pong():
                ctx.send(CUSTOMERS, body)


class Browser(Endpoint):
    kind = "client"


class DistanceExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"page": 450, "copy": 150}

    class Disk(Experiment.Disk):
        server: str = "frankfurt"
        replica: str = NOWHERE

    class Memory(Experiment.Memory):
        transfers: tuple[Transfer, ...] = ()  # the pages, and then the write

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.on_round(ctx)

    def move_server(self, site: str, ctx: Context) -> None:
        if site == self.disk.replica:
            self.disk.replica = self.disk.server
        self.disk.server = site

    def move_replica(self, site: str, ctx: Context) -> None:
        self.disk.replica = NOWHERE if site == self.disk.server else site

    def on_round(self, ctx: Context) -> None:
        server, replica = self.disk.server, self.disk.replica
        sites = [site for site in (server, replica) if site != NOWHERE]
        self.memory.transfers = tuple(
            Transfer(f"phone-{home}", min(sites, key=partial(one_way_us, home)), PAGE_TRIPS)
            for home in HOMES
        )
        if replica != NOWHERE:
            self.memory.transfers += (Transfer(server, replica, 1),)
        for request, transfer in enumerate(self.memory.transfers):
            self.open_request(
                request, "write" if transfer.origin == server else "read", "page", ctx
            )
            ctx.send(transfer.origin, Fetch(self.disk.round, request, transfer.site))

    def on_round_message(self, src: str, body: Pong, ctx: Context) -> None:
        memory = self.memory
        transfer = memory.transfers[body.request]
        transfer = transfer._replace(ends_ms=(*transfer.ends_ms, self.measure_elapsed_ms(ctx)))
        memory.transfers = replace_at(memory.transfers, body.request, transfer)
        if len(transfer.ends_ms) < transfer.trips:
            ctx.send(src, Fetch(body.round, body.request, transfer.site))
            return
        self.close_request(body.request, "ok", ctx)
        if not memory.pending:
            self.end_round(ctx)
            if self.disk.server == "sydney":
                ctx.note("moved_to_sydney")
            if self.count_scores()["page"] <= FAIR_MS:
                ctx.note("placed_fairly")

    def count_scores(self) -> dict[str, int]:
        times = [max(transfer.ends_ms, default=0) for transfer in self.memory.transfers]
        return {"page": max(times[: len(HOMES)], default=0), "copy": sum(times[len(HOMES) :])}

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"server": self.disk.server, "replica": self.disk.replica}


def choose_link(src: str, dst: str) -> LinkSpec:
    if CUSTOMERS in (src, dst):
        return NEARBY
    return LinkSpec(latency_us=one_way_us(src.removeprefix("phone-"), dst.removeprefix("phone-")))


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {site: Endpoint(parameters) for site in SITES}
    nodes |= {f"phone-{home}": Browser(parameters) for home in HOMES}
    return Setup(nodes=nodes | {CUSTOMERS: DistanceExperiment(parameters)}, link=choose_link)
