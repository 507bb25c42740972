"""Gossip: replicas and membership lists that converge without a leader."""

from collections.abc import Mapping
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.gossip import invariants, liveness, panels, phones, sales, silence, silence_figure
from labs.catalog.gossip.actions import ACTIONS, SELECTORS
from labs.catalog.gossip.challenges import CHALLENGES
from labs.catalog.gossip.config import ROUND_US, Settings
from labs.catalog.gossip.display import Stored
from labs.catalog.gossip.document import GROCERIES
from labs.catalog.gossip.figures import FIGURES, SUBJECTS
from labs.catalog.gossip.measures import GIVENS, MEASURES
from labs.catalog.gossip.messages import Belief
from labs.catalog.gossip.node import GossipNode
from labs.catalog.gossip.scenarios import SCENARIOS
from labs.catalog.gossip.settings import SETTINGS
from labs.catalog.gossip.spread import WINDOW_US, NeverForgets
from labs.catalog.gossip.steps import STEPS
from labs.engine.definition import Lab, Setup
from labs.engine.network import LinkSpec
from labs.engine.requirements import require

DEVICES = ("phone", "laptop", "cloud")


def setup(parameters: Mapping[str, Any]) -> Setup:
    settings = msgspec.convert(parameters, Settings)
    named = DEVICES if parameters["devices"] else ()
    ids: tuple[str, ...] = (*named, *(f"n{i + 1}" for i in range(len(named), settings.nodes)))
    make_node: type[GossipNode] = GossipNode
    if parameters["trace_sales"]:
        make_node = sales.Replica
    if parameters["phones"]:
        ids, make_node = phones.PHONES, phones.Phone
    if parameters["customers"]:
        ids, make_node = silence.NODES, silence.DrillNode
        settings = replace(settings, nodes=len(ids), probes=True)
    latency_us = settings.latency_ms * 1000
    return Setup(
        nodes={id: make_node(settings) for id in ids},
        link=LinkSpec(latency_us=latency_us, jitter_us=latency_us // 50),
        metrics_us=WINDOW_US,
    )


LAB = Lab(
    title="Gossip",
    version=3,
    summary="Nodes without a leader spread updates by gossip, detect failures with SWIM, and merge "
    "offline edits with CRDTs.",
    lessons=("8.2", "8.3"),
    settings=SETTINGS,
    setup=setup,
    scenarios=(*SCENARIOS, silence_figure.SCENARIO),
    actions=(*ACTIONS, phones.SYNC, *sales.ACTIONS, *silence.ACTIONS),
    requirements=(
        require("silence try_timeout try_pause", "This scenario has no drills.", customers=True),
        require("sync_phones", "This scenario has no two phones.", phones=True),
    ),
    selectors=SELECTORS,
    steps=STEPS,
    invariants=(
        liveness.Convergence,
        invariants.SameChangesSameData,
        invariants.NoEditLost,
        invariants.LikesCountOnce,
        NeverForgets,
        invariants.OnlyStoppedRemoved,
        liveness.MembersAgree,
    ),
    transient=("convergence", "only-stopped-removed", "members-agree"),
    subjects=SUBJECTS,
    figures=(*FIGURES, silence_figure.FIGURE),
    rows={
        "members": list[Belief],
        "inside": list[Stored],
        "items": list[phones.Item],
        "deeds": list[phones.Deed],
        "verdicts": list[phones.Verdict],
        "drills": list[silence.Drill],
        "opinions": list[silence.Opinion],
        "heard": list[sales.Heard],
    },
    constants={
        "round_us": ROUND_US,
        "phones": phones.PHONES,
        "groceries": GROCERIES,
        "owner": sales.OWNER,
        "budget": sales.BUDGET,
        "deadline": sales.DEADLINE,
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=panels.MESSAGES,
    notes=panels.NOTES,
    labels=panels.LABELS,
    topology=panels.TOPOLOGY,
    panels=panels.PANELS,
    outcomes=panels.OUTCOMES,
)
