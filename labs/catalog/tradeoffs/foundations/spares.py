"""One customer comes each hour, and the order passes four services in series.

If a machine does not answer, the order tries its spare. Without one the order is lost, unless the
service is optional. On the bad day, each main machine is silent for some hours.
"""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any, ClassVar, NamedTuple

from labs.catalog.tradeoffs.rounds import CUSTOMERS, Experiment, RoundMessage, RoundNode, replace_at
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node


class Service(NamedTuple):
    price: int  # of a spare
    outage: tuple[int, ...]  # hours of the bad day
    is_optional: bool = False


SERVICES = {
    "website": Service(20, (5, 6)),
    "reviews": Service(10, (1, 2, 3, 4), is_optional=True),
    "payment": Service(30, (10, 11)),
    "database": Service(50, (7, 8, 9)),
}
HOURS = 12
HOUR_US = 250_000
TIMEOUT_US = 240_000
LINK = LinkSpec(latency_us=100_000)


class Visit(RoundMessage, frozen=True):
    hour: int


class Served(RoundMessage, frozen=True):
    hour: int


class Trip(NamedTuple):
    machine: str  # which was asked last
    asked_us: int = 0
    served_by: tuple[str, ...] = ()
    outcome: str = ""


class Machine(RoundNode):
    def on_round_message(self, src: str, body: Visit, ctx: Context) -> None:
        service = SERVICES.get(ctx.me)
        if not (service and self.setting("bad_day") and body.hour in service.outage):
            ctx.send(src, Served(body.round, body.hour))


class SparesExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"lost": 3, "spent": 50}

    class Disk(Experiment.Disk):
        spares: tuple[str, ...] = ()

    class Memory(Experiment.Memory):
        trips: tuple[Trip, ...] = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.on_round(ctx)

    def toggle_spare(self, service: str, ctx: Context) -> None:
        self.disk.spares = tuple(sorted({*self.disk.spares} ^ {service}))

    def on_round(self, ctx: Context) -> None:
        for hour in range(HOURS):
            ctx.cancel_timer(f"timeout {hour}")
        self.take_step(ctx)

    def take_step(self, ctx: Context) -> None:
        hour = len(self.memory.trips)
        if hour < HOURS:
            self.memory.trips += (Trip("website"),)
            self.open_request(hour, "buy", "shirt", ctx)
            self.ask_machine(hour, "website", ctx)
            ctx.set_timer("step", HOUR_US)

    def update_trip(self, hour: int, **changes: Any) -> None:
        trips = self.memory.trips
        self.memory.trips = replace_at(trips, hour, trips[hour]._replace(**changes))

    def ask_machine(self, hour: int, machine: str, ctx: Context) -> None:
        self.update_trip(hour, machine=machine, asked_us=ctx.monotonic_us)
        ctx.send(machine, Visit(self.disk.round, hour))
        ctx.set_timer(f"timeout {hour}", TIMEOUT_US)

    def on_round_message(self, src: str, body: Served, ctx: Context) -> None:
        trip = self.memory.trips[body.hour]
        if src == trip.machine and not trip.outcome:
            self.update_trip(body.hour, served_by=(*trip.served_by, src))
            self.pass_service(body.hour, src.removesuffix("-spare"), ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not timer.startswith("timeout"):
            super().on_timer(timer, ctx)
            return
        hour = int(timer.split()[1])
        machine = self.memory.trips[hour].machine
        service = machine.removesuffix("-spare")
        if machine in self.disk.spares:
            self.ask_machine(hour, f"{machine}-spare", ctx)
        elif SERVICES[service].is_optional:
            self.pass_service(hour, service, ctx)
        else:
            self.end_trip(hour, "fail", ctx)

    def pass_service(self, hour: int, service: str, ctx: Context) -> None:
        if following := dict(pairwise(SERVICES)).get(service):
            self.ask_machine(hour, following, ctx)
        else:
            self.end_trip(hour, "ok", ctx)

    def end_trip(self, hour: int, outcome: str, ctx: Context) -> None:
        ctx.cancel_timer(f"timeout {hour}")
        self.update_trip(hour, outcome=outcome)
        self.close_request(hour, outcome, ctx)
        trips = self.memory.trips
        if len(trips) == HOURS and not self.memory.pending:
            self.end_round(ctx, counts=self.setting("bad_day"))
            lost = self.count_scores()["lost"]
            if lost == HOURS:
                ctx.note("shop_closed")
            elif not lost and any(id not in SERVICES for trip in trips for id in trip.served_by):
                ctx.note("spare_took_over")

    def count_scores(self) -> dict[str, int]:
        return {
            "lost": sum(trip.outcome == "fail" for trip in self.memory.trips),
            "spent": sum(SERVICES[service].price for service in self.disk.spares),
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"spares": self.disk.spares, "bad_day": self.setting("bad_day")}


def setup(parameters: Mapping[str, Any]) -> Setup:
    ids = (*SERVICES, *(f"{service}-spare" for service in SERVICES))
    nodes: dict[str, Node] = {id: Machine(parameters) for id in ids}
    return Setup(nodes=nodes | {CUSTOMERS: SparesExperiment(parameters)}, link=LINK)
