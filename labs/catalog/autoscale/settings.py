"""The lab's settings."""

from msgspec.structs import asdict

from labs.catalog.autoscale.documents import service
from labs.catalog.autoscale.service import LOADS, controller
from labs.catalog.autoscale.shop import advert, placement, pods, releases
from labs.engine.actions import at
from labs.engine.settings import Change, Counterexample, Setting, Shared
from labs.engine.simulation import Simulation
from labs.parts.autoscaling.actions import apply_scaler, change_service


def change_scaler(simulation: Simulation, **fields: int) -> str:
    return apply_scaler(simulation, asdict(controller(simulation).scaler()) | fields)


def set_target(simulation: Simulation, percent: int) -> str:
    return change_scaler(simulation, busy_percent=percent)


def set_minimum(simulation: Simulation, replicas: int) -> str:
    return change_scaler(simulation, least=replicas)


def set_probes(simulation: Simulation, is_on: bool) -> str:
    return change_service(simulation, probes=is_on)


ONE_FIELD = "Changes this one field of the autoscaler's manifest."
TARGET = Setting(
    "busy_percent",
    "Target utilisation",
    60,
    0,
    100,
    "%",
    "The mean that the autoscaler aims at. 0: the number of replicas stays.",
    live=Change(
        "Set the target utilisation",
        set_target,
        action="set_target",
        arg="busy_percent",
        suggested=60,
        help=ONE_FIELD,
        form={"min": 1, "now": "busy_percent"},
    ),
)
MINIMUM = Setting(
    "least",
    "Minimum replicas",
    2,
    1,
    18,
    "replicas",
    live=Change(
        "Set the minimum replicas",
        set_minimum,
        action="set_minimum",
        arg="least",
        suggested=2,
        help=ONE_FIELD,
        form={"now": "least"},
    ),
)
PROBES = Setting(
    "probes",
    "Readiness probes",
    True,
    help="A replica gets requests only after it has answered one correctly.",
    live=Change("Turn readiness probes on or off", set_probes, arg="state", suggested="on"),
    # the front sends requests to replicas of the broken version
    without=Counterexample(
        "safe-update", 12_000_000, (at(2, "set_version", version=2),), {"busy_percent": 0}
    ),
)
REPLICAS = Setting(
    "replicas",
    "Replicas at first",
    4,
    1,
    12,
    live=Shared("apply_service", "replicas", args=service()),
)
RATE = Setting("rate_per_s", "Requests", 100, 1, 400, "/s", "The usual load.")
SETTINGS = (
    RATE,
    Setting(
        "load",
        "The load changes",
        "none",
        choices=tuple(LOADS),
        help="A spike brings three times the load for eight seconds. Waves rise and fall every "
        "eight seconds.",
    ),
    Setting(
        "work_ms", "Work", 40, 1, 1_000, "ms", "A request takes one of a replica's two workers."
    ),
    Setting("room", "Machines in each zone", 3, 1, 6, help="Each has room for one replica."),
    REPLICAS,
    Setting("start_ms", "A replica starts in", 3_000, 0, 60_000, "ms", "The cold start."),
    Setting(
        "function_start_ms",
        "A function starts in",
        300,
        0,
        10_000,
        "ms",
        "For the comparison with serverless functions.",
    ),
    TARGET,
    MINIMUM,
    Setting("most", "Maximum replicas", 9, 1, 18, "replicas"),
    Setting(
        "window_s",
        "Stabilisation window",
        10,
        0,
        120,
        "s",
        "The autoscaler scales in only if fewer replicas were enough for this long.",
    ),
    Setting("cooldown_s", "Cooldown", 0, 0, 60, "s", "The shortest time between two changes."),
    Setting(
        "broken_version", "Broken version", 2, 0, 9, help="It fails every request. 0: none does."
    ),
    Setting("timeout_ms", "Timeout", 1_000, 50, 10_000, "ms", "How long a client waits."),
    Setting("budget_dollars", "Budget", 600, 50, 5_000, "$ a month", "For the replicas."),
    PROBES,
    Setting(
        "stabilisation",
        "Stabilisation",
        True,
        help="Replicas stop only if fewer were enough for the whole window.",
        without=Counterexample("steady", 30_000_000, parameters={"load": "waves", "replicas": 6}),
    ),
    Setting(
        "spread",
        "Spread over zones",
        True,
        help="A replica starts in the zone that has the fewest.",
        # four of six replicas stand in the zone that is lost
        without=Counterexample(
            "enough-ready",
            14_000_000,
            (at(2, "zone_down", zone="a"),),
            {
                "rate_per_s": 150,
                "replicas": 6,
                "room": 4,
                "busy_percent": 0,
                "start_ms": 9_000,
            },
        ),
    ),
    Setting(
        "counts_starting",
        "Count replicas that start",
        True,
        help="While replicas start, the autoscaler does not ask for them again.",
        without=Counterexample(
            "budget",
            30_000_000,
            parameters={
                "rate_per_s": 150,
                "start_ms": 9_000,
                "replicas": 4,
                "budget_dollars": 430,
                "room": 4,
                "most": 12,
            },
        ),
    ),
    Setting(
        "topic",
        "Experiment",
        "service",
        choices={
            "service": "The service",
            advert.TOPIC: "A TV advert",
            placement.TOPIC: "Containers in three zones",
            pods.TOPIC: "Replacing pods",
            releases.TOPIC: "A month of releases",
        },
        help="The shop's experiments bring their own servers and customers.",
    ),
)
