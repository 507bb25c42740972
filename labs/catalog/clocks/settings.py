"""The lab's settings. The skew and the kind of timestamps can also change during a run."""

from labs.catalog.clocks.clock_invariants import server_of
from labs.catalog.clocks.labels import LABELS
from labs.catalog.clocks.switches import SWITCHES
from labs.catalog.clocks.versions import CRDT, POLICIES, TIMESTAMPS
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation


def set_skew(simulation: Simulation, skew_ms: int) -> str:
    process = simulation.processes["A"]
    process.skew_us = (skew_ms - server_of(process).config.ahead_ms) * 1000
    return f"The clock skew of A is now {skew_ms / 1000:g} s"


def set_timestamps(simulation: Simulation, clock: str) -> str:
    """All servers change at once, also stopped ones, or they would choose different winners."""
    for process in simulation.processes.values():
        process.node.disk.clock = process.synced.clock = clock
    return f"Last write wins now compares timestamps by the {LABELS[clock]}"


CLOCK = Setting(
    "clock",
    "Timestamps for last write wins",
    "wall",
    choices=tuple(TIMESTAMPS),
    help="The timestamp that last write wins compares. All four clocks always run.",
    live=Change(
        "Choose the timestamps",
        set_timestamps,
        action="set_timestamps",
        arg="clock",
        suggested="lamport",
        help="The clock whose timestamps last write wins compares from now on.",
    ),
)
SKEW = Setting(
    "skew_ms",
    "Clock skew of A",
    2000,
    0,
    60_000,
    "ms",
    live=Change(
        "Set the clock skew of A",
        set_skew,
        action="set_skew",
        arg="ms",
        suggested=0,
        form={"label": "Ahead by"},
        fault=True,
        help="Timestamps that A has already given to its writes do not change.",
    ),
)
SETTINGS = (
    Setting(
        "conflicts",
        "Conflict resolution",
        CRDT,
        choices=POLICIES,
        help="What a server does with concurrent versions. The application and the CRDT merge "
        "carts. Titles cannot be merged, so they stay siblings until somebody writes again.",
    ),
    CLOCK,
    SKEW,
    Setting(
        "write_every_ms",
        "Time between writes",
        4000,
        choices=(0, 1000, 2000, 4000, 8000),
        unit="ms",
        help="How long each server waits, on average. With 0, only you write.",
    ),
    Setting("latency_ms", "Link latency", 600, 10, 2000, "ms"),
    Setting(
        "by_hand",
        "Messages by hand",
        False,
        help="A writes one title and sends it to B. All other writes and messages are up to you.",
    ),
    *SWITCHES,
)
