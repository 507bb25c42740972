"""The reader and the autoscaler each scale a fleet through the same TV advert.

A second stands for a minute, in which a server costs one cent.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.autoscale.service import CONTROLLER, PEOPLE, ZONES, ListingController
from labs.catalog.autoscale.shop import fleets
from labs.engine.arguments import int_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, get_node
from labs.parts.autoscaling.controller import PROBE_US
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Component, Graph

TOPIC = "advert"
YOURS, RIVAL = PREFIXES = ("", "auto-")
DEMAND = (3,) * 10 + (12,) * 7 + (3,) * 11  # customers in each minute
PER_SERVER = 2
PLACES = tuple(f"{zone}{number}" for number in (1, 2, 3) for zone in ZONES)
PROBES_PER_S = 1_000_000 // PROBE_US
# With its readiness probe, a new server gets requests after three seconds.
PRESET = {
    "work_ms": fleets.WORK_MS,
    "start_ms": 2_400,
    "room": 3,
    "least": 2,
    "most": len(PLACES),
    "window_s": 5,
}


class Usage(msgspec.Struct, frozen=True, array_like=True, tag="Usage"):
    trace: ClassVar[int] = 0
    ready: int
    billed: int


MESSAGES: dict[type, dict[str, Any]] = {
    Usage: {"tone": "vote", "shape": "ring", "text": "{ready} ready, {billed} billed"}
}


class UsageRow(NamedTuple):
    ready: int
    billed: int


class MeteredController(ListingController):
    """Reports how many replicas served and were billed between two rounds of probes."""

    def on_probed(self, ctx: Context) -> None:
        previous = self.memory.told
        super().on_probed(ctx)
        ready, billed, _ = previous if any(previous) else self.memory.told
        ctx.send(PEOPLE, Usage(ready, billed))


class Viewers(rounds.RoundUsers):
    visits = tuple(
        rounds.Visit(1000 * minute + 1000 * place // count, call)
        for minute, count in enumerate(DEMAND)
        for place in range(count)
        for call in range(len(PREFIXES))
    )
    defaults: ClassVar = {"servers": 2, "target": 60}
    limits: ClassVar = {"lost": 0, "bill": 125}

    class Memory(rounds.RoundUsers.Memory):
        usage: dict[str, tuple[UsageRow, ...]] = {}  # by the fleet's prefix

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is not Usage:
            super().on_message(src, body, ctx)
        elif self.memory.sent:
            prefix = src.removesuffix(CONTROLLER)
            rows = (*self.memory.usage.get(prefix, ()), UsageRow(body.ready, body.billed))
            self.memory.usage[prefix] = rows[: PROBES_PER_S * len(DEMAND)]

    def count_scores(self) -> dict[str, int]:
        latencies_ms = self.memory.latencies_ms
        return {
            "lost": latencies_ms[::2].count(rounds.LOST),
            "bill": self.count_cents(YOURS),
            "rival_lost": latencies_ms[1::2].count(rounds.LOST),
            "rival_bill": self.count_cents(RIVAL),
        }

    def count_cents(self, prefix: str) -> int:
        return sum(row.billed for row in self.memory.usage.get(prefix, ())) // PROBES_PER_S

    def end_round(self, ctx: Context) -> None:
        super().end_round(ctx)
        if not self.count_scores()["rival_lost"]:
            ctx.note("autoscaler_kept_up")

    def snapshot(self) -> dict[str, Any]:
        usage = self.memory.usage
        return super().snapshot() | {
            "usage": usage.get(YOURS, ()),
            "rival_usage": usage.get(RIVAL, ()),
        }


def count_first_servers(choices: Mapping[str, int]) -> dict[str, int]:
    """The autoscaler begins with the servers that keep a quiet minute within its target."""
    rival = -(-100 * DEMAND[0] // (PER_SERVER * choices["target"]))
    return {YOURS: choices["servers"], RIVAL: rival}


def setup(parameters: Mapping[str, Any]) -> Setup:
    parts: list[Component] = []
    for prefix, count in count_first_servers(Viewers.defaults).items():
        target = Viewers.defaults["target"] if prefix == RIVAL else 0
        own = {**parameters, **PRESET, "replicas": count, "busy_percent": target}
        *fleet, control = fleets.list_fleet(own, prefix, queue_max=1)
        parts += [*fleet, replace(control, node=MeteredController)]
    people = (UsersConfig(), fleets.call_fleet(YOURS), fleets.call_fleet(RIVAL))
    graph = Graph(parts=tuple(parts), people={PEOPLE: people}, users=Viewers)
    return rounds.build_round_setup(graph)


def start_evening(simulation: Simulation) -> str:
    counts = count_first_servers(rounds.choose(simulation))
    for prefix, count in counts.items():
        fleets.declare_replicas(simulation, prefix, count)
    rounds.begin_round(simulation)
    for prefix, count in counts.items():
        fleets.warm_fleet(simulation, prefix, (prefix + place for place in PLACES[:count]))
    return "The evening began"


def scale_by_hand(simulation: Simulation, servers: int) -> str:
    rounds.choose(simulation, servers=servers)
    fleets.declare_replicas(simulation, YOURS, servers)
    return f"You set the number of your servers to {servers}"


def tune_autoscaler(simulation: Simulation, target: int) -> str:
    scaler = get_node(simulation, RIVAL + CONTROLLER, MeteredController).scaler()
    change_disk(simulation, RIVAL + CONTROLLER, scaler=replace(scaler, busy_percent=target))
    rounds.choose(simulation, target=target)
    return f"{start_evening(simulation)} with a target utilisation of {target} %"


MOVES = (
    rounds.make_start(TOPIC, "Start the evening", start_evening),
    rounds.make_move(
        TOPIC, "Scale by hand", scale_by_hand, int_arg("servers", "Servers", 6, 1, len(PLACES))
    ),
    rounds.make_move(
        TOPIC, "Tune the autoscaler", tune_autoscaler, int_arg("target", "Target", 40, 20, 90, "%")
    ),
)
CONSTANTS = {
    "demand": DEMAND,
    "per_server": PER_SERVER,
    "places": PLACES,
    "prefixes": PREFIXES,
    "probes_per_s": PROBES_PER_S,
}
