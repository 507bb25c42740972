"""Clocks and conflicts: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.clocks import by_hand
from labs.catalog.clocks.actions import ACTIONS
from labs.catalog.clocks.challenges import CHALLENGES
from labs.catalog.clocks.clock_invariants import CLOCK_INVARIANTS
from labs.catalog.clocks.data_invariants import DATA_INVARIANTS
from labs.catalog.clocks.figures import FIGURES, SUBJECTS
from labs.catalog.clocks.labels import LABELS, NOTES
from labs.catalog.clocks.measures import GIVENS, MEASURES
from labs.catalog.clocks.messages import Update, UpdateByHand
from labs.catalog.clocks.node import TITLES, Server
from labs.catalog.clocks.scenarios import SCENARIOS, STEPS
from labs.catalog.clocks.settings import SETTINGS
from labs.catalog.clocks.state import Config
from labs.engine.appearance import rows_panel, table_panel
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME
from labs.engine.definition import Lab, Setup
from labs.engine.faults import FAULTS
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require

RESEND_US = {"A": 3_000_000, "B": 3_700_000, "C": 4_400_000}  # apart, so that few arrows cross

UPDATE = {"tone": "append", "shape": "arrow", "text": "data and clocks of {event}"}
CLOCKS = [
    {"name": "lamport", "label": "Lamport"},
    {"name": "vector", "label": "Vector"},
    {"name": "wall", "label": "Wall clock"},
    {"name": "hybrid", "label": "Hybrid"},
]


def setup(parameters: Mapping[str, Any]) -> Setup:
    settings = dict(parameters)
    skew_ms, latency_us = settings.pop("skew_ms"), settings.pop("latency_ms") * 1000
    kind = by_hand.HandServer if settings.pop("by_hand") else Server
    nodes: dict[str, Node] = {
        id: kind(Config(ahead_ms=skew_ms if id == "A" else 0, resend_us=resend_us, **settings))
        for id, resend_us in RESEND_US.items()
    }
    return Setup(nodes=nodes, link=LinkSpec(latency_us=latency_us, jitter_us=latency_us // 30))


LAB = Lab(
    title="Clocks and conflicts",
    version=2,
    summary="Three servers change the same data, and their clocks disagree. Ask which event came "
    "first, and see what each conflict resolution policy loses.",
    lessons=("8.3",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    # A server with a wiped disk would give two events the same name.
    actions=(*ACTIONS, *by_hand.ACTIONS, *(fault for fault in FAULTS if fault.name != "disk_loss")),
    requirements=(
        require("send new_try", "These servers send their messages themselves.", by_hand=True),
    ),
    steps=STEPS,
    invariants=(*DATA_INVARIANTS, *CLOCK_INVARIANTS),
    transient=("convergence",),
    subjects=SUBJECTS,
    figures=FIGURES,
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages={Update: UPDATE, UpdateByHand: UPDATE},
    rows={"events": list[by_hand.EventRow], "last_try": list[by_hand.EventRow]},
    constants={"titles": TITLES},
    notes=NOTES,
    labels=LABELS,
    outcomes=(
        {"note": "wrote", "label": "Writes saved"},
        {"note": "dropped", "label": "Times a server dropped a write"},
        {"note": "conflict", "label": "Times a server kept siblings"},
    ),
    topology={
        "role": "role",
        "badge": "{shows}",
        "roles": {
            "serving": {"tone": "follower", "shape": "circle", "word": "serving"},
            "conflict": {"tone": "candidate", "shape": "octagon", "word": "conflict"},
            "waiting": {"tone": "candidate", "shape": "diamond", "word": "waiting"},
        },
    },
    panels=(
        SPACE_TIME
        | {
            "span_us": 5_000_000,
            "order": {"name": "event", "cause": "cause", "stamps": CLOCKS, "action": "compare"},
        },
        {
            "panel": "table",
            "title": "Clocks",
            "fields": [{"name": "event", "label": "Last event"}, *CLOCKS],
        },
        rows_panel(
            "Versions",
            "versions",
            ["Value", "Number", "Source", "Wall clock", "Version vector"],
            text="A version vector counts the changes by A, B and C that the writer knew.",
            empty="Nothing is saved here yet.",
        ),
        table_panel("Data", title="Title", cart="Cart", balance="Euros", refused="Refused"),
        EVENTS,
        CHECKS,
    ),
    setup=setup,
)
