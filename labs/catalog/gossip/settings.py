"""The settings of the gossip lab."""

from labs.catalog.gossip.cluster import configure
from labs.catalog.gossip.display import DATA
from labs.catalog.gossip.switches import SWITCHES
from labs.engine.settings import Change, Setting, Shared
from labs.engine.simulation import Simulation


def set_suspicion(simulation: Simulation, ms: int) -> str:
    configure(simulation, suspect_ms=ms)
    return f"A new suspicion now lasts {ms // 1000} s before the member is removed"


FAN_OUT = Setting(
    "fan_out",
    "Fan-out",
    2,
    1,
    6,
    help="A node gossips an update to this many random nodes in each round. A round takes 1 s.",
    live=Shared("set_fan_out", "fan_out"),
)
ROUNDS = Setting(
    "rounds",
    "Gossip rounds",
    2,
    1,
    12,
    help="A node stops spreading an update after this many rounds.",
    live=Shared("set_fan_out", "rounds"),
)
SUSPICION = Setting(
    "suspect_ms",
    "Suspicion timeout",
    5000,
    1000,
    30_000,
    "ms",
    help="A suspected member is removed if it does not answer in this time.",
    live=Change(
        "Set suspicion timeout",
        set_suspicion,
        action="set_suspicion",
        arg="seconds",
        suggested=8,
        per=1000,
        form={"unit": "s"},
    ),
)
SETTINGS = (
    Setting("nodes", "Nodes", 5, 3, 30),
    FAN_OUT,
    ROUNDS,
    Setting(
        "compare_ms",
        "Anti-entropy interval",
        2000,
        1000,
        60_000,
        "ms",
        help="At this interval, each node compares its state with that of another node.",
    ),
    Setting(
        "probes", "Probe the members", True, help="Each node tests which other nodes run (SWIM)."
    ),
    SUSPICION,
    Setting("latency_ms", "Link latency", 125, 10, 800, "ms"),
    Setting("shown", "The nodes show", "likes", choices=(*DATA, "members")),
    Setting(
        "editing_ms",
        "Random edits for",
        2000,
        0,
        6000,
        "ms",
        help="For this time after the start, people at all nodes change the data that is shown.",
    ),
    Setting(
        "devices",
        "Ana's devices",
        False,
        help="The first three nodes are called phone, laptop and cloud.",
    ),
    Setting(
        "phones",
        "Two phones",
        False,
        help="The only nodes are Ana's and Ben's phones, which talk when you sync them.",
    ),
    Setting(
        "customers",
        "Ana and Ben shop",
        False,
        help="The cluster has five nodes, of which n4 serves Ana and n5 serves Ben.",
    ),
    Setting(
        "trace_sales",
        "Trace the rumours",
        False,
        help="Each node records who told it of n1's latest updates, and its own messages.",
    ),
    *SWITCHES,
)
