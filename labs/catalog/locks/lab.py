"""Locks, leases and deadlocks: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.locks import by_hand, labels, single_sale
from labs.catalog.locks.actions import ACTIONS, SELECTORS, STEPS
from labs.catalog.locks.challenges import CHALLENGES
from labs.catalog.locks.figures import FIGURES, SUBJECTS
from labs.catalog.locks.invariants import INVARIANTS
from labs.catalog.locks.lock_server import LockRow, LockServer
from labs.catalog.locks.measures import GIVENS, MEASURES
from labs.catalog.locks.puzzles import PUZZLES
from labs.catalog.locks.scenarios import SCENARIOS
from labs.catalog.locks.settings import PAUSES_S, SETTINGS
from labs.catalog.locks.shop import PURCHASE, STORE, WORKERS, Config, transfer
from labs.catalog.locks.store import OPENS_US, Store, StoreRow
from labs.catalog.locks.switches import SWITCHES
from labs.catalog.locks.worker import Worker
from labs.engine.appearance import rows_panel
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME
from labs.engine.definition import Lab, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require

PANELS = (
    SPACE_TIME,
    {
        "panel": "graph",
        "title": "Wait-for graph",
        "of": {"role": "locks"},
        "edges": "waits",
        "empty": "Nobody waits for a lock.",
        "text": "As lock server 1 sees it. An arrow goes from a worker that waits to the holder "
        "of the lock. A cycle is a deadlock.",
    },
    rows_panel(
        "Locks",
        "locks",
        ["Lock", "Holder", "Token", "Waiting"],
        text="Each new holder gets a higher token.",
        empty="Nobody has asked for a lock.",
    ),
    rows_panel(
        "Store",
        "rows",
        ["Row", "Value", "Version", "Highest token"],
        role="store",
        text="Compare and set checks the version. Fencing checks the token.",
    ),
    rows_panel(
        "Rules", "rules", ["Rule", "Now"], role="store", text="Change a rule with “Controls”."
    ),
    EVENTS,
    CHECKS,
)


def choose_node_types(config: Config) -> tuple[type[LockServer], type[Worker], type[Store]]:
    if config.is_by_hand:
        return by_hand.HandLockServer, by_hand.HandWorker, by_hand.HandStore
    if config.pause_us:
        return single_sale.SaleLockServer, single_sale.SaleWorker, single_sale.SaleStore
    return LockServer, Worker, Store


def setup(parameters: Mapping[str, Any]) -> Setup:
    """In the picture, the locks stand at the top, Ben at the right and Ana at the left."""
    buying, is_by_hand = parameters["job"] == "jackets", parameters["job"] == "manual"
    workers = WORKERS if is_by_hand else WORKERS[: parameters["workers"]]
    jobs = {id: PURCHASE if buying else transfer(i, len(workers)) for i, id in enumerate(workers)}
    config = Config(
        jobs=by_hand.JOBS if is_by_hand else jobs,
        lock_servers=tuple(f"lock{i + 1}" for i in range(parameters["lock_servers"])),
        rules={one.name: parameters[one.name] for one in SWITCHES},
        lease_us=parameters["lease_ms"] * 1000,
        work_us=parameters["work_ms"] * 1000,
        gap_us=parameters["gap_ms"] * 1000,
        round_us=parameters["round_s"] * 1_000_000,
        wait_us=parameters["wait_s"] * 1_000_000,
        is_by_hand=is_by_hand,
        pause_us=parameters["pause_s"] * 1_000_000,
    )
    lock_server, worker, store = choose_node_types(config)
    nodes: dict[str, Node] = {id: lock_server(config) for id in config.lock_servers}
    nodes |= {id: worker(config) for id in workers[1:]}
    nodes |= {STORE: store(config), workers[0]: worker(config)}
    latency_us = parameters["latency_ms"] * 1000
    return Setup(nodes=nodes, link=LinkSpec(latency_us=latency_us, jitter_us=latency_us // 30))


LAB = Lab(
    title="Locks, leases and deadlocks",
    version=4,
    summary="Two buyers race for the last jacket. See how a lease helps, how a pause breaks it, "
    "why it needs fencing tokens, and how two locks deadlock.",
    lessons=("8.2", "8.3"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(*ACTIONS, *by_hand.ACTIONS),
    selectors=SELECTORS,
    requirements=(
        require("freeze", "Only a worker can freeze.", target_not={"role": ("locks", "store")}),
        require(
            "take_lock swap_order rush", "These workers take their locks themselves.", job="manual"
        ),
    ),
    steps=STEPS,
    invariants=INVARIANTS,
    consistency=("mutual-exclusion",),
    effects={"acquired": "acquire", "admitted": "effect"},
    transient=("no-deadlock", "work-goes-on"),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "locks": list[LockRow],
        "rows": list[StoreRow],
        "phases": list[single_sale.Phase],
        "leases": list[single_sale.Lease],
        "requests": list[single_sale.Request],
    },
    constants={
        "transfers": {id: transfer(place, 2) for place, id in enumerate(WORKERS[:2])},
        "transfers_by_hand": by_hand.JOBS,
        "opens_us": OPENS_US,
        "pauses_s": PAUSES_S,
        "timeline_us": single_sale.TIMELINE_US,
    },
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
        "roles": labels.ROLES,
        "names": labels.NAMES,
        "links": "used",
        "off": "rules_off",
    },
    panels=PANELS,
    setup=setup,
)
