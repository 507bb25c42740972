"""The settings of the streams lab."""

from typing import Any

from labs.catalog.streams import dashboard, repair
from labs.catalog.streams.actions import ask
from labs.catalog.streams.ledger import CODES, CORRECT
from labs.catalog.streams.messages import STREAM, TOTALS
from labs.catalog.streams.stream import DROP, POLICIES
from labs.catalog.streams.switches import SWITCHES
from labs.catalog.streams.windows import SHAPES, TUMBLING
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation


def command(id: str, method: str, arg: str, title: str, **fields: Any) -> Change:
    """Return a command that calls this method of one node with the new value."""

    def apply(simulation: Simulation, value: Any) -> str:
        return ask(id, method, simulation, {arg: value})

    return Change(title, apply, action=method, arg=arg, shows=True, **fields)


CODE = Setting(
    "code",
    "Code since last week",
    CORRECT,
    choices=CODES,
    help="The faulty code subtracts a refund. The correct code adds it.",
    live=command(
        TOTALS, "deploy", "code", "Deploy code", suggested=CORRECT, form={"label": "Code"}
    ),
)
ALLOWANCE = Setting(
    "allowance_ms",
    "Allowance",
    1000,
    0,
    10_000,
    "ms",
    "How far the watermark stays behind the newest event.",
    live=command(STREAM, "set_allowance", "ms", "Set the allowance", suggested=4000),
)
LATE_EVENTS = Setting(
    "late_events",
    "Late events",
    DROP,
    choices=POLICIES,
    help="A late event can update the result of its window, or be dropped.",
    live=command(STREAM, "handle_late", "policy", "Handle late events"),
)
SETTINGS = (
    Setting("readers", "Consumers of the log", "all", choices=("all", "accounts", "counters")),
    Setting(
        "between_ms", "Time between payments", 1000, 125, 5000, "ms", "Of one phone, on average."
    ),
    Setting(
        "delay_ms", "Weak signal", 800, 0, 8000, "ms", "Half of all payments wait up to so long."
    ),
    CODE,
    Setting("snapshot_every", "Snapshot every", 10, 0, 200, "events", "0 means no snapshots."),
    Setting(
        "shape",
        "Kind of window",
        TUMBLING,
        choices=SHAPES,
        help="A sliding window begins every half length.",
    ),
    Setting("window_s", "Window size", 4, 1, 10, "s"),
    Setting("pause_ms", "Session gap", 1200, 500, 5000, "ms"),
    ALLOWANCE,
    LATE_EVENTS,
    Setting(
        "per_phone",
        "A watermark for each phone",
        False,
        help="The lowest one counts, as with the partitions of a log.",
    ),
    Setting("batch_s", "Batch job every", 10, 5, 60, "s"),
    *SWITCHES,
    Setting(
        "topic",
        "Experiment",
        "payments",
        choices={
            "payments": "Live payments",
            repair.TOPIC: "A wrong balance",
            dashboard.TOPIC: "The owner's dashboard",
        },
        help="The wrong balance has its own log and a projection, and no new payments. "
        "The dashboard gets the same payments in every run.",
    ),
)
