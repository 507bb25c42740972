"""Regions and distance: what can be set, done and seen."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from labs.catalog.geo import labels
from labs.catalog.geo import messages as m
from labs.catalog.geo.actions import ACTIONS
from labs.catalog.geo.challenges import CHALLENGES
from labs.catalog.geo.figures import FIGURES, SUBJECTS
from labs.catalog.geo.invariants import EuResidency, Quorum, Residency
from labs.catalog.geo.measures import GIVENS, MEASURES
from labs.catalog.geo.placement import BORDER_LIMIT_MS, LIMIT_MS
from labs.catalog.geo.routing import SCALE
from labs.catalog.geo.settings import SETTINGS
from labs.catalog.geo.steps import STEPS
from labs.catalog.geo.systems import nodes
from labs.engine import regions
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Lab, Objective, Scenario, Setup
from labs.engine.requirements import require

with_users = partial(Scenario, speed=0.5, opens_at_us=950_000)
SCENARIOS = (
    Scenario(
        name="voters",
        title="Five voters",
        speed=0.5,
        opens_at_us=500_000,
        objective=Objective(p99_ms=400),
        why="All voters begin in Frankfurt, where the client is, so writes are as fast as can be.",
    ),
    Scenario(
        name="page",
        title="A page across the ocean",
        speed=0.1,
        parameters={"system": "page"},
        why="One page loads at a time, so every round trip can be counted.",
    ),
    with_users(
        name="cities",
        title="Users in four cities",
        parameters={"system": "cities"},
        objective=Objective(p99_ms=LIMIT_MS),
        why="Everything begins in Washington, so only one of the four cities gets fast pages.",
    ),
    with_users(
        name="border",
        title="Users outside the EU",
        parameters={"system": "border"},
        objective=Objective(p99_ms=BORDER_LIMIT_MS),
        why="The database is too far from the users, and their own city is not in the EU.",
    ),
    with_users(
        name="shop",
        title="A European shop",
        parameters={"system": "shop"},
        objective=Objective(p99_ms=LIMIT_MS, of="page"),
        why="Everything begins in Frankfurt, which is fast and in the EU, but only one region.",
    ),
    Scenario(
        name="regions",
        title="Three regions behind GeoDNS",
        parameters={"system": "regions"},
        objective=Objective(p99_ms=300, failures_percent=1),
        why="Every region has room for its own users, but none for those of another as well.",
    ),
    with_users(
        name="continents",
        title="Users on four continents",
        parameters={"system": "continents"},
        objective=Objective(p99_ms=LIMIT_MS),
        why="Everything begins in Washington, far from the users in Europe, Africa and Asia.",
    ),
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    return Setup(
        nodes=nodes(parameters),
        link=lambda src, dst: regions.link(m.region_of(src), m.region_of(dst)),
    )


LAB = Lab(
    title="Regions and distance",
    version=3,
    summary="Place five voters, read replicas and edge functions on the map, within limits for "
    "latency and data residency. Then lose a zone and a region, and watch the quorum, the DNS TTL "
    "and the spare capacity.",
    lessons=("8.2", "8.3", "8.6", "8.7"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    requirements=(
        require("move", "This machine is idle.", target_not={"role": "spare"}),
        require("move", "The origin cannot be moved.", target_not={"id": "origin-frankfurt"}),
        require("lose_zone", "This scenario has no zones.", system=("regions", "voters", "shop")),
        require("place", "This scenario has no voters.", system=("voters", "shop")),
        require(
            "deploy move",
            "The servers of this scenario have fixed places.",
            system=("cities", "continents", "voters", "shop"),
        ),
        require(
            "move", "Place a server first.", system=("voters", "shop"), after={"action": "deploy"}
        ),
    ),
    steps=STEPS,
    invariants=(Residency, EuResidency, Quorum),
    transient=(EuResidency.name, Quorum.name),
    subjects=SUBJECTS,
    figures=FIGURES,
    constants={"zones": m.ZONES, "share_rps": SCALE, "home": m.HOME},
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology=labels.TOPOLOGY,
    panels=(FIGURE, SPACE_TIME, EVENTS, CHECKS),
    setup=setup,
)
