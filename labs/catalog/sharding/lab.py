"""The sharding lab: its nodes, and the parts that the modules beside this one declare."""

from collections.abc import Callable, Mapping
from typing import Any

from labs.catalog.sharding import free_play
from labs.catalog.sharding import messages as m
from labs.catalog.sharding.actions import ACTIONS, SELECTORS
from labs.catalog.sharding.boundaries import (
    FIRST_BOUNDARIES,
    MOVE_BOUNDARY,
    BoundaryCoordinator,
    SteadyClient,
)
from labs.catalog.sharding.challenges import CHALLENGES
from labs.catalog.sharding.client import ShardingClient, ShardingClientConfig
from labs.catalog.sharding.coordinator import Coordinator
from labs.catalog.sharding.experiments import fame, growth, handover
from labs.catalog.sharding.experiments.base import QUEUE_MAX, TRANSFER_US
from labs.catalog.sharding.figures import FIGURES
from labs.catalog.sharding.invariants import INVARIANTS
from labs.catalog.sharding.keys import REGIONS, region_of
from labs.catalog.sharding.labels import LABELS, OUTCOMES
from labs.catalog.sharding.layout import WEIGHTED, first
from labs.catalog.sharding.measures import GIVENS, MEASURES
from labs.catalog.sharding.panels import MESSAGES, METRICS_US, NOTES, PANELS, TOPOLOGY
from labs.catalog.sharding.puzzles import PUZZLES
from labs.catalog.sharding.router import Router
from labs.catalog.sharding.scenarios import SCENARIOS
from labs.catalog.sharding.settings import SETTINGS, SHARDS_MAX
from labs.catalog.sharding.shard import HEAT_US, Shard
from labs.catalog.sharding.switches import SWITCHES
from labs.catalog.sharding.watched import ROWS, WATCHED_QUEUE_MAX, WatchedCoordinator, WatchedShard
from labs.engine import regions
from labs.engine.definition import Lab, Objective, Setup, step
from labs.engine.faults import (
    CHAOS,
    DISK_FAULTS,
    PROCESS_FAULTS,
    SAMPLED_LINK_FAULTS,
    named,
    zone_faults,
)
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.workload import Popularity

TIMEOUT_US = 1_000_000
ROUND_TRIPS = 8  # for which a client waits on slow links, since a moving key takes several
LOCAL_PERCENT = 80  # of a region's requests are for keys at home there
SAMPLED_PER_S = 40  # about so many requests a second are shown one by one
EXPERIMENTS = {
    "fame": fame.EXPERIMENT,
    "growth": growth.EXPERIMENT,
    "handover": handover.EXPERIMENT,
    free_play.NAME: free_play.EXPERIMENT,
}


def setup(parameters: Mapping[str, Any]) -> Setup:
    """Shards s1.., routers r1.., the coordinator m1, and one client, or one in each of three
    regions.
    """
    members = tuple(f"s{i + 1}" for i in range(parameters["shards"]))
    spares = tuple(
        f"s{len(members) + i + 1}"
        for i in range(min(parameters["spares"], SHARDS_MAX - len(members)))
    )
    routers = tuple(f"r{i + 1}" for i in range(parameters["routers"]))
    watched = parameters["watched"]
    coordinator, shard = (WatchedCoordinator, WatchedShard) if watched else (Coordinator, Shard)
    if parameters["boundaries"]:
        coordinator = BoundaryCoordinator
    nodes: dict[str, Node] = {"m1": coordinator(config("m1", members, spares, routers, parameters))}
    nodes |= {id: Router(config(id, members, spares, routers, parameters)) for id in routers}
    nodes |= {
        id: shard(config(id, members, spares, routers, parameters)) for id in members + spares
    }
    nodes |= clients_of(routers, parameters)
    link = make_link(parameters)
    usual = Setup(
        nodes=nodes,
        link=link if parameters["places"] == "one site" else between_regions(link),
        metrics_us=METRICS_US,
        sample_every=1 if watched else max(2, parameters["rate_per_s"] // SAMPLED_PER_S),
        zones=zones_of(members + spares) if parameters["places"] != "one site" else {},
    )
    experiment = EXPERIMENTS.get(parameters["experiment"])
    if experiment is free_play.EXPERIMENT and parameters["scored"]:
        experiment = free_play.SCORED_EXPERIMENT
    return experiment.adapt_setup(usual) if experiment else usual


def make_link(parameters: Mapping[str, Any]) -> LinkSpec:
    return LinkSpec(
        latency_us=parameters["latency_us"],
        jitter_us=parameters["jitter_us"],
        loss_ppm=parameters["loss_percent"] * 10_000,
    )


def config(
    me: str,
    members: tuple[str, ...],
    spares: tuple[str, ...],
    routers: tuple[str, ...],
    parameters: Mapping[str, Any],
) -> m.ShardingConfig:
    far = parameters["places"] != "one site"
    return m.ShardingConfig(
        me=me,
        coordinator="m1",
        routers=routers,
        shards=members + spares,
        first=first(parameters["scheme"], members, parameters["virtual_nodes"]),
        retry_us=1_000_000 if far else 100_000 + 4 * parameters["latency_us"],
        round_trip_us_max=make_link(parameters).round_trip_us_max,
        queue_max=WATCHED_QUEUE_MAX if parameters["watched"] and not far else m.QUEUE_MAX,
        **{
            name: parameters[name]
            for name in ("keys", "service_us", "copy_us", "batch_keys", "keys_per_s")
        },
        **{switch.name: parameters[switch.name] for switch in SWITCHES},
    )


def clients_of(routers: tuple[str, ...], parameters: Mapping[str, Any]) -> dict[str, Node]:
    """In one site any router will do; in three regions each client asks the router that is
    nearest.
    """
    popularity = Popularity(
        kind=parameters["popularity"],
        keys=parameters["keys"],
        hot_percent=parameters["hot_percent"],
    )
    count = 1 if parameters["places"] == "one site" else len(REGIONS)
    client = SteadyClient if parameters["boundaries"] else ShardingClient
    return {
        f"c{i + 1}": client(
            ShardingClientConfig(
                servers=routers if count == 1 else (routers[i % len(routers)],),
                rate_per_s=max(1, parameters["rate_per_s"] // count),
                timeout_us=max(TIMEOUT_US, ROUND_TRIPS * make_link(parameters).round_trip_us_max),
                popularity=popularity,
                reads_percent=parameters["reads_percent"],
                region=i,
                local_percent=0 if count == 1 else LOCAL_PERCENT,
            )
        )
        for i in range(count)
    }


def between_regions(local: LinkSpec) -> Callable[[str, str], LinkSpec]:
    """Within a region as configured, between regions as published."""

    def link(src: str, dst: str) -> LinkSpec:
        here, there = region_of(src), region_of(dst)
        return local if here == there else regions.link(REGIONS[here], REGIONS[there])

    return link


def zones_of(shards: tuple[str, ...]) -> dict[str, tuple[str, ...]]:
    return {
        name: tuple(id for id in shards if region_of(id) == i) for i, name in enumerate(REGIONS)
    }


# A request is not repeated, and nobody could tell its second delivery from a new one: no
# duplicates. There is one copy of most keys: no wiped disks.
FAULTS = (
    *PROCESS_FAULTS,
    *named(DISK_FAULTS, "power_loss"),
    *SAMPLED_LINK_FAULTS,
    *zone_faults(REGIONS),
    *CHAOS,
)

LAB = Lab(
    title="Sharding",
    version=10,
    summary="A key-value store cut into shards: who holds which key, and how keys move while "
    "traffic runs.",
    lessons=("8.1", "8.3"),
    settings=SETTINGS,
    scenarios=(*SCENARIOS, free_play.SCENARIO),
    free_play=free_play.FIGURE,
    actions=(*ACTIONS, MOVE_BOUNDARY, *fame.ACTIONS, *growth.ACTIONS, *handover.ACTIONS, *FAULTS),
    requirements=(
        require(
            "add_shard remove_shard split weigh rescheme spread popularity",
            "This experiment places and requests its own keys.",
            experiment=("none", free_play.NAME),
            boundaries=False,
        ),
        require(
            "add_shard",
            "Every server is already a shard, even if it holds no keys.",
            spares=range(1, 5),
            node={"role": "spare"},
        ),
        require("add-shard", "Every spare server is in use.", node={"role": "spare"}),
        require("add_shard", "Only a spare server can be added.", target={"role": "spare"}),
        require(
            "remove_shard split weigh", "This server is not a shard.", target={"role": "shard"}
        ),
        require(
            "split",
            "A split needs ranges or a spare server.",
            scheme="range",
            node={"role": "spare"},
        ),
        require(
            "add_shard remove_shard split weigh rescheme spread throttle",
            "The coordinator is not running.",
            node={"role": "coordinator"},
        ),
        require(
            "add_shard remove_shard split weigh rescheme spread",
            "Wait until the keys have finished moving. Every shard must be running for that.",
            node={"phase": ("idle", "asking", "preparing", "settling")},
        ),
        require(
            "add_shard remove_shard split weigh rescheme spread",
            "Every shard must confirm the last change first, so it must be running and reachable.",
            node={"phase": "idle"},
        ),
        require(
            "weigh",
            "Change to a placement that has weights, such as the ring.",
            node={"scheme": WEIGHTED},
        ),
        require(
            "spread-famous",
            "Make a cat famous first.",
            node={"popularity": ("hot", "zipf")},
        ),
        require("shrink", "The cluster cannot have fewer shards.", node={"can_shrink": True}),
        require("step_by_hand", "Plan a move by hand first.", node={"by_hand": True}),
        require("step_by_hand", "Move the accounts first.", after={"action": "move_shard"}),
        require("move_boundary", "This run has no movable boundaries.", boundaries=True),
        *(
            require(
                " ".join(action.name for action in actions),
                "This belongs to another experiment.",
                experiment=name,
            )
            for name, actions in (
                ("fame", fame.ACTIONS),
                ("growth", growth.ACTIONS),
                ("handover", handover.ACTIONS),
            )
        ),
        require(
            "move_famous copy_famous drop_copy",
            "Make a cat famous first.",
            after={"action": "make_famous"},
        ),
    ),
    steps=(
        step("add-shard", "Add a shard", "add_shard", node="spare"),
        step("celebrity", "Make one key hot", "popularity", kind="hot"),
        step("remove-busiest", "Remove the busiest shard", "remove_shard", node="busiest"),
        step("remove-s3", "Remove s3", "remove_shard", node="s3"),
        step("split-busiest", "Split the busiest shard", "split", node="busiest", to="spare"),
        step("spread-hot", "Replicate the hot key", "spread", key="hot", holders=4),
        step("shrink", "Remove a shard", "remove_shard", node="fullest"),
        step("make-famous", "Make a cat famous", "popularity", kind="hot"),
        step("spread-famous", "Replicate it", "spread", key="hot", holders=3),
        step("to-ring", "Place keys on a ring", "rescheme", scheme="ring"),
        step("to-jump", "Place keys by jump hash", "rescheme", scheme="jump"),
        step("throttle", "Move 50 keys per second", "throttle", keys_per_s=50, batch_keys=5),
        step("zipf", "Use Zipf popularity", "popularity", kind="zipf"),
        step("heal", "Repair all links", "heal"),
        step("restart-all", "Start all stopped nodes", "restart_all"),
    ),
    figures=FIGURES,
    rows={**ROWS, **fame.ROWS, **growth.ROWS, **handover.ROWS, **free_play.ROWS},
    constants={
        "queue_slots": WATCHED_QUEUE_MAX - 1,
        "experiment_queue_slots": QUEUE_MAX - 1,
        "boundaries": FIRST_BOUNDARIES,
        "fans_per_s": fame.FANS_PER_S,
        "likes_per_s": fame.LIKES_PER_S,
        "ana_hash": growth.ANA_HASH,
        "ring_size": growth.RING_SIZE,
        "first_position": growth.FIRST_POSITION,
        "transfer_us": TRANSFER_US,
        "payers": handover.PAYERS,
        "payment": handover.PAYMENT,
        "slot_us": handover.SLOT_US,
        "copy_slots": handover.COPY_SLOTS,
        "window_us": HEAT_US,
        "regions": [regions.PLACES[region][0] for region in REGIONS],
    },
    invariants=INVARIANTS,
    transient=("migration-ends",),
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    puzzles=PUZZLES,
    messages=MESSAGES,
    labels=LABELS,
    outcomes=OUTCOMES,
    notes=NOTES,
    topology=TOPOLOGY,
    panels=PANELS,
    selectors=SELECTORS,
    setup=setup,
    objective=Objective(p99_ms=50, failures_percent=1),
)
