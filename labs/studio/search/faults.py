"""The faults that the search tries, and the scenarios that pair one of them with load.

The judge's 99 % are too strict to tell where a design gives way, so these scenarios ask only
whether there is a lasting outage. After time to react, 90 % of each kind of request must be served
within the brief's p99, no job may be late, and no data may be harmed.

The load rises gradually, so that a fleet can follow it. Faults are aimed at a role, and every
component with that role has its turn, so a scenario can be replayed on any design.
"""

from typing import NamedTuple

from msgspec.structs import replace

from labs.catalog.studio.brief import Incident, Scenario

SERVED_PERCENT_MIN = 90
RISE_S = 6
MEASURED_S = 4
LOADS = (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 14, 16)  # multiples of the peak
RUSH, RETRY_STORM, DEAD_WORKER = "rush", "retry-storm", "dead-worker"


class FaultKind(NamedTuple):
    """`story` says what happened, and `lesson` is the number of the one that explains it."""

    title: str
    story: str
    lesson: str
    incident: Incident | None


KINDS = {
    "slow-machine": FaultKind(
        "A slow machine",
        "One machine of a service became ten times slower.",
        "8.6",
        Incident(what="slow", of="service", times=10, one_machine=True),
    ),
    RETRY_STORM: FaultKind(
        "A retry storm",
        "The services stalled for a moment, and retries kept them overloaded long afterwards.",
        "8.6",
        Incident(what="slow", of="service", times=10, for_s=3),
    ),
    "lost-cache": FaultKind(
        "A lost cache",
        "A machine of the cache stopped, and did not come back by itself.",
        "8.1",
        Incident(what="crash", of="cache"),
    ),
    DEAD_WORKER: FaultKind(
        "A dead worker",
        "A machine that does the queued jobs stopped, and did not come back by itself.",
        "8.4",
        Incident(what="crash", of="workers"),
    ),
    "slow-database": FaultKind(
        "A slow database leader",
        "The leader of the database became five times slower.",
        "8.3",
        Incident(what="slow", of="database", times=5, one_machine=True),
    ),
    "failing-machine": FaultKind(
        "A machine that answers with errors",
        "One machine of a service began to answer every request with an error.",
        "8.6",
        Incident(what="fail", of="service"),
    ),
    "dead-machine": FaultKind(
        "A dead machine",
        "One machine of a service stopped, and did not come back by itself.",
        "8.0",
        Incident(what="crash", of="service"),
    ),
    RUSH: FaultKind("A rush", "Nothing broke, but far more customers came.", "8.9", None),
}


def write_scenario(title: str, load: int, fault: Incident | None, react_s: int) -> Scenario:
    """The fault begins when the load has risen, and requests count from `react_s` later."""
    incidents = [Incident(what="spike", at_s=0, times=load, rise_s=RISE_S)] if load > 1 else []
    incidents += [replace(fault, at_s=RISE_S)] if fault else []
    return Scenario(
        name="night",
        title=title,
        hidden=False,
        seconds=RISE_S + react_s + MEASURED_S,
        incidents=tuple(incidents),
        availability_percent=SERVED_PERCENT_MIN,
        hours_per_month=0,
        grace_s=RISE_S + react_s,
    )


def describe_load(load: int) -> str:
    return {1: "the peak", 2: "twice the peak"}.get(load, f"{load} times the peak")
