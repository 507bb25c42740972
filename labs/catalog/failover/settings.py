"""The lab's settings. Most of them can be changed during a run."""

from functools import partial

from labs.catalog.failover.invariants import OnePrimary
from labs.engine.actions import at
from labs.engine.settings import IS_NOW, Change, Counterexample, Setting

CUT = at(3, "cut_monitor")
change = partial(Change, result=IS_NOW)

INTERVAL = Setting(
    "interval_ms",
    "Health check interval",
    1000,
    400,
    5000,
    "ms",
    live=change("Set the check interval", suggested=500),
)
THRESHOLD = Setting(
    "threshold",
    "Failure threshold",
    3,
    1,
    8,
    help="Missed checks in a row.",
    live=change("Set the failure threshold", suggested=5),
)
ROUTING = Setting(
    "routing",
    "Re-routing",
    "DNS",
    choices={"DNS": "DNS", "virtual IP": "Virtual IP"},
    live=change("Choose how to re-route"),
)
FENCING = Setting(
    "fencing",
    "Fencing",
    True,
    help="A primary needs a lease, and the monitor waits for its end before it promotes.",
    live=change("Turn fencing on or off"),
    without=Counterexample(OnePrimary.name, 16_000_000, (CUT,)),
)
SPARES = Setting(
    "spares",
    "Number of spare servers",
    0,
    0,
    2,
    help="For active-active.",
    live=change("Set the spare servers", suggested=1),
)
MTTR = Setting(
    "mttr_ms",
    "MTTR",
    2000,
    200,
    8000,
    "ms",
    "For active-active.",
    live=change("Set the MTTR", suggested=500),
)
ARRANGEMENT = Setting(
    "arrangement",
    "Arrangement",
    "active-passive",
    choices={
        "active-passive": "Active-passive",
        "active-active": "Active-active",
        "n-plus-1": "N+1",
    },
    help="For the scenario with three arrangements.",
    live=True,
)
LOAD = Setting(
    "load_per_s",
    "Load",
    3,
    3,
    6,
    "requests/s",
    "For the scenario with three arrangements. A server handles 5 requests/s.",
    live=True,
)
CLUSTERS = ("active-passive", "active-active", "compared", "drills")
SETTINGS = (
    Setting("cluster", "Cluster", "active-passive", choices=CLUSTERS),
    INTERVAL,
    THRESHOLD,
    Setting("loss_percent", "Lost health checks", 0, 0, 50, "%"),
    ROUTING,
    Setting("ttl_s", "DNS TTL", 8, 1, 60, "s"),
    FENCING,
    SPARES,
    Setting("mtbf_s", "MTBF", 12, 1, 120, "s", "For active-active."),
    MTTR,
    ARRANGEMENT,
    LOAD,
)
