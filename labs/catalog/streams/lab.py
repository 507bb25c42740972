"""A log of payments and its readers: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from msgspec import convert

from labs.catalog.streams import dashboard, repair
from labs.catalog.streams import messages as m
from labs.catalog.streams.actions import ACTIONS, STEPS
from labs.catalog.streams.batch import Batch, BatchConfig
from labs.catalog.streams.challenges import CHALLENGES
from labs.catalog.streams.figures import FIGURES, SUBJECTS
from labs.catalog.streams.invariants import INVARIANTS
from labs.catalog.streams.labels import LABELS, MESSAGES, NOTES
from labs.catalog.streams.log import LISTED_MAX, Entry, Log, LogConfig
from labs.catalog.streams.mail import Mail
from labs.catalog.streams.measures import GIVENS, MEASURES
from labs.catalog.streams.panels import PANELS, TOPOLOGY
from labs.catalog.streams.phone import Phone, PhoneConfig
from labs.catalog.streams.projection import Balances, Projection, ProjectionConfig
from labs.catalog.streams.settings import SETTINGS
from labs.catalog.streams.stream import Arrival, Progress, Stream, StreamConfig
from labs.catalog.streams.windows import Window, Windowing
from labs.engine.actions import at
from labs.engine.definition import Lab, Scenario, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require

LINK = LinkSpec(latency_us=150_000, jitter_us=5000)


def accounts(given: Mapping[str, Any]) -> dict[str, Node]:
    page = max(5, 5000 // given["between_ms"])  # a replay can be watched, and still catches up
    config = convert({**given, "page": page}, ProjectionConfig)
    return {m.MAIL: Mail(), m.TOTALS: Projection(config)}


def counters(given: Mapping[str, Any]) -> dict[str, Node]:
    windowing = convert({**given, "size_ms": given["window_s"] * 1000}, Windowing)
    values = {**given, "windowing": windowing, "every_us": given["batch_s"] * 1_000_000}
    stream, batch = convert(values, StreamConfig), convert(values, BatchConfig)
    return {m.STREAM: Stream(stream), m.BATCH: Batch(batch)}


def setup(given: Mapping[str, Any]) -> Setup:
    """Phones are servers here, so that a student can stop them and cut them off."""
    if given["topic"] == repair.TOPIC:
        return Setup(nodes=repair.build_nodes(given), link=LINK)
    phone, link = Phone, LINK
    if given["topic"] == dashboard.TOPIC:
        phone, link = dashboard.TimetabledPhone, dashboard.LINK
    nodes: dict[str, Node] = {account: phone(convert(given, PhoneConfig)) for account in m.ACCOUNTS}
    listed = LISTED_MAX if given["readers"] == "accounts" else 0
    nodes[m.LOG] = Log(LogConfig(store_once=given["store_once"], listed=listed))
    if given["readers"] != "counters":
        nodes |= accounts(given)
    if given["readers"] != "accounts":
        nodes |= counters(given)
    return Setup(nodes=nodes, link=link)


SCENARIOS = (
    Scenario(
        name="steady",
        title="One log, three consumers",
        why="Both phones pay in the first second. No event is late, so batch and stream agree.",
    ),
    Scenario(
        name="accounts",
        panel="Balances",
        title="Balances from events",
        parameters={"readers": "accounts"},
        why="The log has 24 events of last week, and the next snapshot comes within seconds.",
    ),
    Scenario(
        name="bug",
        panel="Balances",
        title="Last week's bug",
        parameters={"readers": "accounts", "code": "faulty"},
        why="Under every seed, Ana begins with 30 € instead of 100 €: her refunds were subtracted.",
    ),
    Scenario(
        name="windows",
        panel="Windows",
        title="Batch and stream",
        parameters={"readers": "counters"},
        why="Some payments arrive out of order, but the allowance covers their delay.",
    ),
    Scenario(
        name="tunnel",
        panel="Windows",
        title="A phone in a tunnel",
        parameters={"readers": "counters"},
        script=(at(1, "tunnel", phone="Ana", seconds=7),),
        why="Some of Ana's payments miss their window, and the others are still in time.",
    ),
    Scenario(
        name="sessions",
        panel="Windows",
        title="Sessions",
        parameters={"readers": "counters", "shape": "session"},
        why="Both phones pause often enough for several sessions in the first 20 seconds.",
    ),
    Scenario(
        name="rush",
        panel="Windows",
        title="Rush hour",
        parameters={
            "readers": "counters",
            "between_ms": 125,
            "delay_ms": 2000,
            "window_s": 1,
            "allowance_ms": 0,
        },
        why="With a weak signal and no allowance, about a third of all events are late.",
    ),
    Scenario(
        name="few-payments",
        panel="Balances",
        title="Balances, event by event",
        speed=0.5,
        parameters={"readers": "accounts", "between_ms": 4000},
        why="New payments are rare, so the whole log fits on the screen.",
    ),
    Scenario(
        name=repair.TOPIC,
        panel="Balances",
        title="A wrong balance",
        parameters=repair.PRESET,
        why="Two of Ana's four refunds were subtracted, so the newer snapshots are wrong too.",
        steps=("deploy-fix", "replay-week"),
    ),
    Scenario(
        name=dashboard.TOPIC,
        panel="Windows",
        title="The owner's dashboard",
        speed=1.5,
        parameters=dashboard.PRESET,
        why="The payments follow a timetable, so every seed has the same two late events.",
        steps=("correct-late", "recount"),
    ),
)

LAB = Lab(
    title="Event sourcing and stream processing",
    version=5,
    summary="Build a projection from a log of payments, and repair it with a replay. Then count "
    "the same payments in windows, with a watermark for late events.",
    lessons=("8.4",),
    setup=setup,
    settings=SETTINGS,
    scenarios=SCENARIOS,
    topology=TOPOLOGY,
    panels=PANELS,
    actions=ACTIONS,
    requirements=(
        require(
            "deploy look_back rebuild",
            "This run has no projection of the accounts.",
            readers=("accounts", "all"),
        ),
        require(
            "run_batch set_allowance handle_late recount",
            "This run has no batch job or stream processor.",
            readers=("counters", "all"),
        ),
        require(
            "tunnel rebuild",
            "This experiment only replays Ana's week.",
            topic=("payments", dashboard.TOPIC),
        ),
    ),
    steps=STEPS,
    messages=MESSAGES,
    notes=NOTES,
    labels=LABELS,
    outcomes=(
        {"sum": "dropped", "label": "Late events dropped"},
        {"note": "window_closed", "label": "Windows closed"},
        {"note": "corrected", "label": "Results corrected"},
        {"sum": "receipts", "label": "Receipts sent"},
    ),
    invariants=INVARIANTS,
    # A projection is derived from the log, so a replay repairs a wrong balance.
    transient=("windows-close", "balances-follow-events"),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "entries": list[Entry],
        "states": list[Balances],
        "arrivals": list[Arrival],
        "progress": list[Progress],
        "windows": list[Window],
        "results": list[Window],
        "uploads": list[dashboard.Upload],
    },
    constants={
        repair.TOPIC: repair.CONSTANTS,
        dashboard.TOPIC: dashboard.CONSTANTS,
        "limits": {repair.TOPIC: repair.LIMITS},
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
)
