"""The lab's settings. The lease can also change during a run."""

from labs.catalog.locks.shop import WORKERS
from labs.catalog.locks.switches import SWITCHES
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation


def set_lease(simulation: Simulation, lease_ms: int) -> str:
    """A lease that is running keeps its end until it is renewed."""
    for process in simulation.processes.values():
        process.node.disk.lease_us = lease_ms * 1000
        simulation.sync(process)
    return f"A lease now lasts {lease_ms / 1000:g} s from each grant or renewal"


LEASE = Setting(
    "lease_ms",
    "Lease duration",
    3000,
    1500,
    10_000,
    "ms",
    live=Change(
        "Set the lease duration",
        set_lease,
        action="set_lease",
        arg="ms",
        suggested=8000,
        help="A longer lease survives longer pauses, but blocks the others longer after a crash.",
    ),
)
PAUSES_S = tuple(range(1, 10))
PAUSE = Setting(
    "pause_s",
    "Ana's pause",
    0,
    0,
    PAUSES_S[-1],
    "s",
    "Above 0, there is only one round, in which Ana freezes for so long before her write.",
)
SETTINGS = (
    Setting("job", "Job", "jackets", choices=("jackets", "transfers", "manual")),
    Setting("workers", "Workers", 2, 2, len(WORKERS)),
    Setting("lock_servers", "Lock servers", 1, choices=(1, 3, 5)),
    LEASE,
    Setting(
        "work_ms",
        "Time to work",
        2000,
        50,
        8000,
        "ms",
        "Between read and write, and between two locks.",
    ),
    Setting(
        "gap_ms", "Ana's lead", 800, 200, 10_000, "ms", "The others begin at most so much later."
    ),
    Setting("round_s", "A new round every", 5, 3, 30, "s"),
    Setting("wait_s", "Lock wait timeout", 5, 1, 20, "s", "It applies if lock timeouts are on."),
    Setting("latency_ms", "Link latency", 150, 1, 300, "ms"),
    PAUSE,
    *SWITCHES,
)
