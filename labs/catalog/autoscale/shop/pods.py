"""The reader replaces a service's pods by hand, and then tunes the controller's rolling update.

Customers never stop coming. Each update begins with four pods of the old version, and its score is
fixed when it is over, although the fleet goes on.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.autoscale.service import CONTROLLER, PEOPLE, ZONES, ListingController
from labs.catalog.autoscale.shop import fleets
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import act, change_disk
from labs.parts.autoscaling.desired_state import Place, Wanted
from labs.parts.autoscaling.replica import Endpoints
from labs.parts.clients import rounds
from labs.parts.clients.users import Users, UsersConfig
from labs.parts.graph import Graph
from labs.parts.messages import OK

TOPIC = "pods"
DESIRED, NEEDED = 4, 3
PLACES = tuple(f"{zone}{number}" for number in (1, 2) for zone in ZONES)
SPARE = len(PLACES) - DESIRED
HAND, GOOD, BROKEN = "hand", "good", "broken"
VERSIONS = {HAND: 2, GOOD: 2, BROKEN: 3}
# An update is given up after this long. A broken one has shown by then what it will do.
LENGTH_MS_MAX = {GOOD: 10_000, BROKEN: 6_000}
SETTLE_US = 1_000_000  # in which the customers of an update's last moment get their answers
SAMPLES_KEPT, CUSTOMERS_KEPT = 20, 18
EMPTY, OLD, NEW, STARTING, UNREADY, STOPPING = ".onsut"
# With the controller's next probe, a new pod gets requests after two seconds.
PRESET = {
    "work_ms": fleets.WORK_MS,
    "start_ms": 1_490,
    "room": 2,
    "replicas": DESIRED,
    "busy_percent": 0,
    "probes": False,
    "broken_version": VERSIONS[BROKEN],
}


class Census(msgspec.Struct, frozen=True, array_like=True, tag="Census"):
    trace: ClassVar[int] = 0
    pods: str  # a letter for each place


MESSAGES: dict[type, dict[str, Any]] = {
    Census: {"tone": "vote", "shape": "ring", "text": "state of the pods"}
}


class Sample(NamedTuple):
    pods: str
    lost: int  # since the previous sample


class Update(NamedTuple):
    mode: str
    strategy: str  # the reader's settings when it began
    lost: int = 0
    took_ms: int = 0  # 0: old pods are left
    peak: int = DESIRED  # pods at once, without those that are stopping


ROWS = {"samples": list[Sample], "updates": list[Update]}


def spell_place(place: Place) -> str:
    if not place.runs:
        return STOPPING if place.stopping else EMPTY
    if place.ready:
        return OLD if place.version == 1 else NEW
    return UNREADY if place.failed else STARTING


def spell_strategy(choices: Mapping[str, Any]) -> str:
    return "{surge} {unavailable} {probe}".format_map(choices)


class PodController(ListingController):
    """Leaves the pods to the reader for as long as the desired version is the old one."""

    @property
    def is_manual(self) -> bool:
        return self.wanted().version == 1

    def reconcile(self, ctx: Context) -> None:
        if not self.is_manual:
            super().reconcile(ctx)

    def toggle(self, id: str, ctx: Context) -> None:
        places = self.memory.places
        self.order(id, 0 if places[id].runs else VERSIONS[HAND], ctx)
        ready = tuple(id for id, place in places.items() if place.ready and place.runs)
        ctx.send(self.config.front, Endpoints(ready))

    def on_probed(self, ctx: Context) -> None:
        super().on_probed(ctx)
        ctx.send(PEOPLE, Census(self.take_census()))

    def take_census(self) -> str:
        places = self.memory.places
        return "".join(spell_place(places[id]) if id in places else EMPTY for id in PLACES)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"census": self.take_census()}


class Shoppers(rounds.RoundUsers):
    """Timer besides those of its base: `settled`."""

    visits = (rounds.Visit(0),)
    period_ms = 167  # which keeps three pods busy
    defaults: ClassVar = {"surge": SPARE, "unavailable": 0, "probe": "off"}
    limits: ClassVar = {"lost": 0, "took_ms": 6_000, "peak": DESIRED + 1}

    class Disk(rounds.RoundUsers.Disk):
        updates: tuple[Update, ...] = ()  # the last two finished ones of each mode, oldest first

    class Memory(rounds.RoundUsers.Memory):
        update: Update = Update(HAND, "")
        samples: tuple[Sample, ...] = ()
        unsampled: int = 0  # customers lost since the last sample
        recent: str = ""

    disk: Disk
    memory: Memory

    def come(self, ctx: Context) -> None:
        self.schedule_visit(ctx)

    def begin_update(self, mode: str, ctx: Context) -> None:
        ctx.cancel_timer("settled")
        self.memory.update = Update(mode, "" if mode == HAND else spell_strategy(self.choices))

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        Users.answered(self, job, call, status, why, ctx)
        memory = self.memory
        memory.recent = (memory.recent + ("s" if status == OK else "l"))[-CUSTOMERS_KEPT:]
        if status != OK and not memory.is_over:
            memory.unsampled += 1
            memory.update = memory.update._replace(lost=memory.update.lost + 1)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if type(body) is not Census:
            super().on_message(src, body, ctx)
        elif not self.memory.is_over:
            self.follow_update(body.pods, ctx)

    def follow_update(self, pods: str, ctx: Context) -> None:
        memory, update = self.memory, self.memory.update
        memory.samples = (*memory.samples, Sample(pods, memory.unsampled))[-SAMPLES_KEPT:]
        memory.unsampled = 0
        if update.took_ms:
            return
        passed_ms = (ctx.monotonic_us - memory.began_us) // 1000
        running = len(pods) - pods.count(EMPTY) - pods.count(STOPPING)
        memory.update = update._replace(peak=max(update.peak, running))
        if pods.count(NEW) >= DESIRED and OLD not in pods:
            memory.update = memory.update._replace(took_ms=passed_ms)
            ctx.set_timer("settled", SETTLE_US)
        elif update.mode != HAND and passed_ms >= LENGTH_MS_MAX[update.mode]:
            self.end_round(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "settled":
            self.end_round(ctx)
        else:
            super().on_timer(timer, ctx)

    def end_round(self, ctx: Context) -> None:
        update, earlier = self.memory.update, self.disk.updates
        self.memory.is_over = True
        same = [one for one in earlier if one.mode == update.mode]
        others = [one for one in earlier if one.mode != update.mode]
        self.disk.updates = (*others, *same[-1:], update)
        ctx.sync()
        ctx.note("round_ended", **self.count_scores())
        if update.mode == HAND and not update.lost:
            ctx.note("replaced_by_hand")
        if self.has_passed(update.strategy):
            ctx.note("goal_met")

    def has_passed(self, strategy: str) -> bool:
        """Whether these settings deployed the good version in time, and survived the broken one."""
        tried = {one.mode: one for one in self.disk.updates if one.strategy == strategy}
        if GOOD not in tried or BROKEN not in tried:
            return False
        good, limits = tried[GOOD], self.limits
        is_safe = good.lost + tried[BROKEN].lost <= limits["lost"]
        return is_safe and 0 < good.took_ms <= limits["took_ms"] and good.peak <= limits["peak"]

    def count_scores(self) -> dict[str, int]:
        update = self.memory.update
        return {"lost": update.lost, "took_ms": update.took_ms, "peak": update.peak}

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "updates": self.disk.updates + (() if memory.is_over else (memory.update,)),
            "samples": memory.samples,
            "recent": memory.recent,
        }


def setup(parameters: Mapping[str, Any]) -> Setup:
    *fleet, control = fleets.list_fleet({**parameters, **PRESET, "spread": True}, "", queue_max=0)
    parts = (*fleet, replace(control, node=PodController))
    people = (UsersConfig(), fleets.call_fleet(""))
    return rounds.build_round_setup(Graph(parts=parts, people={PEOPLE: people}, users=Shoppers))


def begin_update(simulation: Simulation, mode: str) -> str:
    choices = rounds.begin_round(simulation)
    wanted = Wanted(
        replicas=DESIRED,
        version=1 if mode == HAND else VERSIONS[mode],
        surge=choices["surge"],
        unavailable=choices["unavailable"],
        probes=choices["probe"] == "on",
    )
    change_disk(simulation, CONTROLLER, wanted=wanted, replicas=DESIRED)
    fleets.warm_fleet(simulation, "", PLACES[:DESIRED])
    act(simulation, PEOPLE, "begin_update", mode)
    return f"{'You' if mode == HAND else 'The controller'} began to deploy v{VERSIONS[mode]}"


def toggle_pod(simulation: Simulation, place: str) -> str:
    act(simulation, CONTROLLER, "toggle", place)
    return f"You started or stopped the pod at {place}"


def set_surge(simulation: Simulation, pods: int) -> str:
    rounds.choose(simulation, surge=pods)
    return f"The next update has a max surge of {pods}"


def set_unavailable(simulation: Simulation, pods: int) -> str:
    rounds.choose(simulation, unavailable=pods)
    return f"The next update has a max unavailable of {pods}"


def set_probe(simulation: Simulation, state: str) -> str:
    rounds.choose(simulation, probe=state)
    return f"The readiness probe is {state} for the next update"


MODES = {GOOD: "v2, by the controller", BROKEN: "The broken v3", HAND: "v2, by hand"}
MOVES = tuple(
    rounds.make_move(TOPIC, title, move, arg)
    for title, move, arg in (
        ("Begin an update", begin_update, choice_arg("mode", "Deploy", MODES)),
        ("Start or stop a pod", toggle_pod, choice_arg("place", "Place", PLACES)),
        ("Set the max surge", set_surge, int_arg("pods", "Pods", 1, 0, SPARE)),
        ("Set the max unavailable", set_unavailable, int_arg("pods", "Pods", 1, 0, DESIRED)),
        (
            "Switch the pods' readiness probe",
            set_probe,
            choice_arg("state", "State", ("on", "off")),
        ),
    )
)
CONSTANTS = {
    "places": PLACES,
    "desired": DESIRED,
    "needed": NEEDED,
    "versions": VERSIONS,
    "samples": SAMPLES_KEPT,
    "customers": CUSTOMERS_KEPT,
}
