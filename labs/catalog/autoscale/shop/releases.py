"""The reader spends a month's error budget on six releases, and chooses which get a canary.

A release occupies four days. A canary first runs it on one of the four pods for three more, which
is long enough to find and fix its bug. No release begins once the budget is spent, or if it would
not end within the month. Against whole days, replacing a pod takes no time.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.autoscale.service import CONTROLLER, PEOPLE, ListingController
from labs.catalog.autoscale.shop import fleets, pods
from labs.engine.arguments import choice_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.balancing.algorithms import ROUND_ROBIN
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Graph
from labs.parts.messages import FAILED

TOPIC = "releases"
DAYS, DAY_MS, ORDERS_PER_DAY = 30, 300, 20
SLO_PERCENT = 95
BUDGET = DAYS * ORDERS_PER_DAY * (100 - SLO_PERCENT) // 100
RELEASE_DAYS, CANARY_DAYS = 4, 3
DAWN_US = 500  # after midnight: clear of the controller's probes, and before the first order
PLACES = pods.PLACES[:4]
PRESET = {
    "work_ms": 10,
    "start_ms": 0,
    "room": 2,
    "replicas": len(PLACES),
    "busy_percent": 0,
    "broken_version": 0,
}


class Release(NamedTuple):
    name: str
    failing_percent: int = 0  # of the orders that reach a pod with its bug
    bug_days: int = 0  # until the fix is deployed


RELEASES = (
    Release("Menu", 20, 1),
    Release("Basket", 60, 1),
    Release("Fonts"),
    Release("Login", 100, 1),
    Release("Prices", 40, 3),
    Release("Logo"),
)
NAMES = tuple(release.name for release in RELEASES)


def number_version(index: int, is_fixed: bool) -> int:
    return 2 * (index + 1) + is_fixed


BUGS = {number_version(i, False): release.failing_percent for i, release in enumerate(RELEASES)}


class Deploy(msgspec.Struct, frozen=True, array_like=True, tag="Deploy"):
    trace: ClassVar[int] = 1
    version: int
    pods: int


MESSAGES: dict[type, dict[str, Any]] = {
    Deploy: {"tone": "append", "shape": "box", "text": "run version {version} on {pods} pods"}
}


class Launch(NamedTuple):
    day: int  # from 0
    canary_days: int

    @property
    def end_day(self) -> int:
        return self.day + self.canary_days + RELEASE_DAYS


ROWS = {"launches": list[Launch]}


class BuggyReplica(fleets.WatchedReplica):
    """Fails its version's share of the requests, evenly spaced. Its probes still pass."""

    def worked(self, worker: str, ctx: Context) -> None:
        memory = self.memory
        id, percent = memory.station.busy[worker], BUGS.get(memory.version, 0)
        if id * percent % 100 >= percent:
            super().worked(worker, ctx)
            return
        job = memory.jobs[id]
        job.status, job.why = FAILED, f"error at {ctx.me}"
        self.drop("error")
        self.finish(id, job, ctx)


class ReleaseController(ListingController):
    """Deploys what it is told to, so two versions may stay side by side."""

    def reconcile(self, ctx: Context) -> None:
        """Leave the pods as they are."""

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is not Deploy:
            super().on_message(src, body, ctx)
            return
        for id in PLACES[: body.pods]:
            self.order(id, body.version, ctx)
            self.memory.places[id].ready = True


class Month(rounds.RoundUsers):
    """The customers, and the calendar that follows their SLI. Timer besides its base's: `dawn`."""

    visits = tuple(
        rounds.Visit(number * DAY_MS // ORDERS_PER_DAY) for number in range(DAYS * ORDERS_PER_DAY)
    )
    defaults: ClassVar = {"canaries": []}
    limits: ClassVar = {"lost": BUDGET, "unshipped": 0}

    class Disk(rounds.RoundUsers.Disk):
        failed_before: tuple[int, ...] = ()

    class Memory(rounds.RoundUsers.Memory):
        failed_by_day: tuple[int, ...] = ()  # of the days that are over
        launches: tuple[Launch, ...] = ()  # in the order of the releases
        is_frozen: bool = False

    disk: Disk
    memory: Memory

    def begin_round(self, ctx: Context) -> None:
        if self.memory.is_over:
            self.disk.failed_before = self.memory.failed_by_day
        super().begin_round(ctx)
        ctx.sync()
        ctx.set_timer("dawn", DAWN_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "dawn":
            super().on_timer(timer, ctx)
            return
        if self.memory.sent:
            self.close_day(ctx)
        day = len(self.memory.failed_by_day)
        if day < DAYS and not self.memory.is_over:
            self.launch_release(day, ctx)
            self.advance_release(day, ctx)
        if day < DAYS - 1:
            ctx.set_timer("dawn", 1000 * DAY_MS)

    def close_day(self, ctx: Context) -> None:
        memory = self.memory
        lost = memory.latencies_ms.count(rounds.LOST)
        memory.failed_by_day += (lost - sum(memory.failed_by_day),)
        if lost >= BUDGET and not memory.is_frozen:
            memory.is_frozen = True
            ctx.note("frozen")

    def launch_release(self, day: int, ctx: Context) -> None:
        memory, index = self.memory, len(self.memory.launches)
        if memory.is_frozen or index == len(RELEASES):
            return
        launch = Launch(day, CANARY_DAYS if NAMES[index] in self.choices["canaries"] else 0)
        if launch.end_day <= DAYS and all(one.end_day <= day for one in memory.launches):
            memory.launches += (launch,)

    def advance_release(self, day: int, ctx: Context) -> None:
        """Deploy the newest release, its fix, or what its canary has proved, when that is due."""
        if not self.memory.launches:
            return
        index = len(self.memory.launches) - 1
        launch, bug_days = self.memory.launches[index], RELEASES[index].bug_days
        age = day - launch.day
        if age in (0, bug_days, launch.canary_days):
            count = 1 if age < launch.canary_days else len(PLACES)
            ctx.send(CONTROLLER, Deploy(number_version(index, age >= bug_days), count))

    def end_round(self, ctx: Context) -> None:
        self.close_day(ctx)
        super().end_round(ctx)

    def count_scores(self) -> dict[str, int]:
        memory = self.memory
        is_decided = memory.is_over or memory.is_frozen
        return {
            "lost": sum(memory.failed_by_day),
            "unshipped": len(RELEASES) - len(memory.launches) if is_decided else 0,
            "canaries": len(self.choices["canaries"]),
        }

    def spell_outcomes(self) -> str:
        """Leave out the month's 600 letters, because `failed_by_day` sums them up."""
        return ""

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "failed_by_day": memory.failed_by_day,
            "failed_before": self.disk.failed_before,
            "launches": memory.launches,
            "is_frozen": memory.is_frozen,
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    *replicas, front, control = fleets.list_fleet({**parameters, **PRESET, "spread": True}, "")
    parts = (
        *(replace(replica, node=BuggyReplica) for replica in replicas),
        replace(front, asks=(replace(front.asks[0], rule=ROUND_ROBIN),)),
        replace(control, node=ReleaseController),
    )
    people = (UsersConfig(), fleets.call_fleet(""))
    return rounds.build_round_setup(Graph(parts=parts, people={PEOPLE: people}, users=Month))


def start_round(simulation: Simulation) -> str:
    rounds.begin_round(simulation)
    fleets.warm_fleet(simulation, "", PLACES)
    return "The month began"


def toggle_canary(simulation: Simulation, release: str) -> str:
    canaries = rounds.choose(simulation)["canaries"]
    start_round(simulation)
    rounds.choose(simulation, canaries=sorted({*canaries} ^ {release}))
    return f"The month began {'without' if release in canaries else 'with'} a canary for {release}"


MOVES = (
    rounds.make_start(TOPIC, "Run the month", start_round),
    rounds.make_move(
        TOPIC, "Add or remove a canary", toggle_canary, choice_arg("release", "Release", NAMES)
    ),
)
CONSTANTS = {
    "risks": [release._asdict() for release in RELEASES],
    "places": PLACES,
    "days": DAYS,
    "orders_per_day": ORDERS_PER_DAY,
    "slo_percent": SLO_PERCENT,
    "budget": BUDGET,
    "release_days": RELEASE_DAYS,
    "canary_days": CANARY_DAYS,
}
