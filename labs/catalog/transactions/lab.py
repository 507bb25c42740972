"""Transactions: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.transactions import labels
from labs.catalog.transactions.actions import ACTIONS, SELECTORS, STEPS
from labs.catalog.transactions.challenges import CHALLENGES
from labs.catalog.transactions.coordinator import Coordinator
from labs.catalog.transactions.database import (
    READ_COMMITTED,
    READ_UNCOMMITTED,
    REPEATABLE_READ,
    Database,
    VersionRow,
)
from labs.catalog.transactions.figures import FIGURES, LEVELS, SUBJECTS
from labs.catalog.transactions.invariants import INVARIANTS
from labs.catalog.transactions.manual_commit import (
    MANUAL_ACTIONS,
    MANUAL_SERVERS,
    QUEUE_MAX,
    BusyShop,
    Crash,
    Ending,
)
from labs.catalog.transactions.manual_saga import (
    PRICE,
    SAGA_ACTIONS,
    SAGA_SERVERS,
    JacketShop,
    Verdict,
)
from labs.catalog.transactions.measures import GIVENS, MEASURES
from labs.catalog.transactions.program import Program
from labs.catalog.transactions.puzzles import PUZZLES
from labs.catalog.transactions.saga import SagaCoordinator
from labs.catalog.transactions.scheduler import Scheduler, Try
from labs.catalog.transactions.server import AFTER, Config, DataRow, Line, Server
from labs.catalog.transactions.service import SERVICES, WORK, Service
from labs.catalog.transactions.settings import SETTINGS
from labs.catalog.transactions.shard import OWNERS, Shard
from labs.catalog.transactions.shop import Shop, ShopConfig
from labs.catalog.transactions.stories import (
    BALANCE,
    ORDER,
    PEOPLE,
    SAGAS,
    STORIES,
    TWO_SHARDS,
    WRONG_ADDRESS,
)
from labs.catalog.transactions.switches import SWITCHES
from labs.engine.actions import ScriptEntry, at
from labs.engine.appearance import rows_panel
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME
from labs.engine.definition import Lab, Objective, Scenario, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require


def servers_of(story: str) -> dict[str, type[Server]]:
    if story == TWO_SHARDS:
        return {"coordinator": Coordinator, **dict.fromkeys(OWNERS, Shard)}
    if story in SAGAS:
        return {"coordinator": SagaCoordinator, **dict.fromkeys(SERVICES, Service)}
    return {**dict.fromkeys(PEOPLE, Program), "database": Database}


def setup(parameters: Mapping[str, Any]) -> Setup:
    latency_us = parameters["latency_ms"] * 1000
    is_scheduled = parameters["scheduled"] and parameters["story"] in STORIES
    is_manual = parameters["manual_commit"] and parameters["story"] == TWO_SHARDS
    is_manual_saga = parameters["manual_saga"] and parameters["story"] in SAGAS
    by_hand = parameters["by_hand"] or is_scheduled or is_manual or is_manual_saga
    servers = MANUAL_SERVERS if is_manual else servers_of(parameters["story"])
    shop: type[Shop] = Scheduler if is_scheduled else BusyShop if is_manual else Shop
    if is_manual_saga:
        servers, shop = SAGA_SERVERS, JacketShop
    rules = frozenset(switch.name for switch in SWITCHES if parameters[switch.name])
    nodes: dict[str, Node] = {
        name: server(Config(name=name, latency_us=latency_us, rules=rules, by_hand=by_hand))
        for name, server in servers.items()
    }
    nodes["shop"] = shop(
        ShopConfig(
            story=parameters["story"],
            level=parameters["isolation"],
            latency_us=latency_us,
            gap_us=parameters["gap_ms"] * 1000,
            pause_us=parameters["pause_ms"] * 1000,
            random=parameters["random_rounds"],
        )
    )
    return Setup(nodes=nodes, link=LinkSpec(latency_us=latency_us, jitter_us=latency_us // 100))


# An aborted transaction is retried, so it is no failure, and a session may stay open for long.
RETRIED = Objective(p99_ms=600_000, failures_percent=100)


def scenario(
    story: str,
    title: str,
    why: str,
    *script: ScriptEntry,
    name: str = "",
    level: str = READ_COMMITTED,
) -> Scenario:
    """Any seed would do: it moves the messages by a few milliseconds only."""
    return Scenario(
        name=name or story.replace(" ", "-"),
        title=title,
        why=why,
        parameters={"story": story, "isolation": level},
        script=script,
        objective=RETRIED if story in STORIES else None,
    )


SCENARIOS = (
    scenario(
        "lost sale",
        "Lost update: two sales",
        "Ana and Ben both read a stock of 7, and both write 6.",
    ),
    scenario(
        "missing vet",
        "Write skew: two vets",
        "Each sees that the other is on call, and both sign off. This is write skew.",
        level=REPEATABLE_READ,
    ),
    scenario(
        "double booking",
        "Phantom: one room, two bookings",
        "Both search for a booking, find none and add one. The missed row is a phantom.",
        level=REPEATABLE_READ,
    ),
    scenario(
        "report",
        "Read skew: a wrong report",
        "Ben pays between Ana's two reads. She counts 220 of 200.",
    ),
    scenario(
        "cancelled payment",
        "A dirty read",
        "Ana sees half of a payment that Ben then cancels.",
        level=READ_UNCOMMITTED,
    ),
    scenario("payment", "A payment in one database", "Ben pays Ana 20 euros with two writes."),
    scenario(TWO_SHARDS, "Two-phase commit", "Ben's account is on shard-1, and Ana's on shard-2."),
    scenario(
        TWO_SHARDS,
        "The coordinator crashes",
        "It crashes before it sends its decision. Both shards are in doubt until you start it.",
        at(0, "hang", point=AFTER),
        at(1.2, "power_loss", node="decider"),
        name="coordinator-dies",
    ),
    scenario(ORDER, "An order as a saga", "Four services do their steps one after another."),
    scenario(WRONG_ADDRESS, "A saga compensates", "Shipping refuses after the card is charged."),
    Scenario(
        name="by-hand",
        title="Two sales, step by step",
        why="You choose whose statement is next, so the seed decides nothing.",
        parameters={"by_hand": True, "latency_ms": 20, "pause_ms": 8000},
        objective=RETRIED,
    ),
    Scenario(
        name="manual-commit",
        title="Two-phase commit, with you as the coordinator",
        why="Nothing is locked until you prepare a shard, and you may crash after any step.",
        parameters={"story": TWO_SHARDS, "manual_commit": True, "latency_ms": 450},
        objective=RETRIED,
    ),
    Scenario(
        name="manual-saga",
        title="A saga, with your compensations",
        why="The first order succeeds. In the next ones, you choose a failure and repair it.",
        parameters={"story": ORDER, "manual_saga": True},
        objective=RETRIED,
    ),
    Scenario(
        name="slow-shards",
        title="Two-phase commit, message by message",
        why="Each message takes half a second, so a payment takes two.",
        parameters={"story": TWO_SHARDS, "latency_ms": 500, "pause_ms": 1000},
        objective=Objective(p99_ms=2500),
    ),
    Scenario(
        name="scheduled-sales",
        title="Two sales, in your order",
        why="Ben begins after Ana has committed, until you reorder their statements.",
        parameters={"story": "lost sale", "scheduled": True, "latency_ms": 40},
        steps=("alternate", "serial"),
        objective=RETRIED,
    ),
    Scenario(
        name="scheduled-vets",
        title="Two vets, in your order",
        why="Ben sees that Ana has signed off and stays, until you reorder their statements.",
        parameters={
            "story": "missing vet",
            "isolation": REPEATABLE_READ,
            "scheduled": True,
            "latency_ms": 40,
        },
        steps=("alternate", "serial"),
        objective=RETRIED,
    ),
)
PANELS = (
    rows_panel(
        "Steps",
        "journal",
        ["Transaction", "Step", "Result"],
        text="The steps of this round, in the order in which the server saw them.",
        empty="No steps since the server started.",
    ),
    rows_panel(
        "Data",
        "rows",
        ["Row", "Value", "State"],
        text="What each server holds at this moment.",
        empty="No rows.",
    ),
    {
        "panel": "graph",
        "title": "Dependency graph",
        "of": {"role": "shop"},
        "edges": "dependencies",
        "text": "An arrow goes from a transaction of the last finished round to one that must come "
        "after it. If the arrows form a cycle, the transactions are not serializable.",
        "empty": "Arrows appear after a round in which Ana and Ben both commit in one database.",
    },
    SPACE_TIME,
    EVENTS,
    CHECKS,
)

LAB = Lab(
    title="Transactions",
    version=4,
    summary="Make several changes atomic, with isolation levels in one database, two-phase commit "
    "across two shards, and a saga across four services.",
    lessons=("8.3", "8.4"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(*ACTIONS, *MANUAL_ACTIONS, *SAGA_ACTIONS),
    selectors=SELECTORS,
    requirements=(
        require(
            "coordinate crash_coordinator next_payment",
            "You are not the coordinator of this run.",
            manual_commit=True,
        ),
        require("place_order", "You do not choose this run's compensations.", manual_saga=True),
        require("compensate close_order", "No order has halted.", node={"stage": "choosing"}),
        require(
            "hang",
            "The server that decides is stopped or already hangs.",
            node={"role": ("database", "coordinator")},
        ),
        require(
            "set_isolation",
            "Only the workloads with one database have isolation levels.",
            story=STORIES,
            after={"action": "play_story", "story": STORIES},
        ),
        require("next_statement", "This run does not go step by step.", by_hand=True),
        require("reorder", "This run does not follow a schedule.", scheduled=True, story=STORIES),
        require("play_story", "A run that follows a schedule keeps its workload.", scheduled=False),
    ),
    steps=STEPS,
    invariants=INVARIANTS,
    transient=("short-locks", "rounds-end"),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "rows": list[DataRow],
        "journal": list[Line],
        "versions": list[VersionRow],
        "tries": list[Try],
        "crashes": list[Crash],
        "endings": list[Ending],
        "verdicts": list[Verdict],
    },
    constants={
        "levels": tuple(LEVELS),
        "shards": tuple(OWNERS),
        "balance": BALANCE,
        "price": PRICE,
        "queue_max": QUEUE_MAX,
        "services": [
            {"id": id, "step": work.step, "compensation": work.compensation}
            for id, work in WORK.items()
        ],
    },
    history="kv",
    consistency=("serializable",),
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    puzzles=PUZZLES,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={
        "role": "role",
        "badge": "{says}",
        "client": "{says}",
        "roles": labels.ROLES,
        "links": "used",
    },
    panels=PANELS,
    setup=setup,
)
