"""Ten experiments in a shop, each with a goal that no extreme setting reaches."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from labs.catalog.tradeoffs import balancer, basket, partition, quorum, storm
from labs.catalog.tradeoffs.figures import FIGURES, SUBJECTS
from labs.catalog.tradeoffs.foundations import figures, moves, topics
from labs.catalog.tradeoffs.moves import MOVES, SETTINGS
from labs.catalog.tradeoffs.rounds import NEW_PRICE, SECOND_US
from labs.engine import defaults
from labs.engine.appearance import style_notes
from labs.engine.definition import Lab, Scenario, Setup, step
from labs.engine.settings import Setting

SETUPS = {
    "basket": basket.setup,
    "quorum": quorum.setup,
    "partition": partition.setup,
    "storm": storm.setup,
    "balancer": balancer.setup,
    **topics.SETUPS,
}
SPEEDS = {"distance": 0.25, "basket": 2, "quorum": 0.1, "storm": 2}
TITLES = {figure.name: figure.title for figure in (*FIGURES, *figures.FIGURES)}
OPEN_REQUESTS = {
    "panel": "chart",
    "title": "Open requests",
    "min": 0,
    "series": [{"metric": "open_requests.p50", "label": "Open requests"}],
}


def setup(parameters: Mapping[str, Any]) -> Setup:
    return replace(SETUPS[parameters["topic"]](parameters), metrics_us=SECOND_US)


LAB = Lab(
    version=2,
    title="Trade-offs in a shop",
    summary="Route reads, size quorums, survive a partition, tame retries and balance load. "
    "Every cure has a cost.",
    lessons=("8.0", "8.3", "8.6", "8.7"),
    setup=setup,
    settings=(
        Setting("topic", "Experiment", "basket", choices=TITLES),
        *SETTINGS,
        *moves.SETTINGS,
        Setting("voucher", "Both cities accept a voucher", True),
    ),
    scenarios=tuple(
        Scenario(name=topic, title=title, parameters={"topic": topic}, speed=SPEEDS.get(topic, 1))
        for topic, title in TITLES.items()
    ),
    actions=(*MOVES, *moves.MOVES, *defaults.FAULTS),
    steps=(step("round", "Start a round", "start_round"),),
    subjects=SUBJECTS,
    figures=(*FIGURES, *figures.FIGURES),
    challenges=(figures.HEADROOM,),
    panels=(defaults.FIGURE, OPEN_REQUESTS, defaults.SPACE_TIME, defaults.EVENTS),
    rows={
        **topics.ROWS,
        "reloads": list[basket.Reload],
        "queue": list[storm.Queued],
        "shoppers": list[storm.Shopper],
        "jobs": list[balancer.Job],
        "placements": list[balancer.Placement],
    },
    constants={
        **topics.CONSTANTS,
        "limits": {
            **topics.LIMITS,
            "basket": basket.BasketExperiment.limits,
            "quorum": quorum.QuorumExperiment.limits,
            "partition": partition.PartitionExperiment.limits,
            "storm": storm.StormExperiment.limits,
            "balancer": balancer.BalancerExperiment.limits,
        },
        "lags_ms": basket.LAGS_MS,
        "replicas": quorum.REPLICAS,
        "new_price": NEW_PRICE,
        "records": partition.RECORDS,
        "visits": [visit._asdict() for visit in partition.VISITS],
        "shoppers": storm.SHOPPERS,
        "gap_ms": storm.GAP_MS,
        "stall_us": storm.STALL_US,
        "service_us": storm.SERVICE_US,
        "queue_max": storm.QUEUE_MAX,
        "pools": list(balancer.POOLS.values()),
        "slowdowns": balancer.SLOWDOWNS,
    },
    labels={
        "rate_per_s": "orders per second",
        "applied_us": "time of the last write",
        "heard_us": "time of the last heartbeat",
        "began_us": "start of the round",
        "served_us": "time of the last answer",
        "worked_us": "time of the last turn",
        "dealt_us": "time of the last arrival",
        "works_s": "work in each request",
        "write_ms": "write latency",
        "read_ms": "read latency",
        "pending": "open requests",
        "before": "earlier scores",
    },
    notes=style_notes(
        *topics.NOTES,
        ("round_ended", "round", "The round is over"),
        ("goal_met", "goal", "The round stayed within all its limits"),
        ("went_back", "", "Ana saw the mug, and then an empty basket"),
        ("overlapped", "", "Ben's read found the new price"),
        ("stall_ended", "", "The database is back at full speed"),
        ("robin_beaten", "", "Your longest wait was shorter than round robin's"),
    ),
    outcomes=(
        {"note": "round_ended", "label": "Rounds played"},
        {"note": "goal_met", "label": "Rounds that met the goal"},
    ),
)
