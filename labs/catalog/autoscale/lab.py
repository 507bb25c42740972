"""The autoscaling lab. `service` has its nodes, `settings` what can be set."""

from labs.catalog.autoscale.challenges import CHALLENGES
from labs.catalog.autoscale.documents import scaler, service
from labs.catalog.autoscale.figures import FIGURES, SUBJECTS
from labs.catalog.autoscale.invariants import INVARIANTS
from labs.catalog.autoscale.measures import GIVENS, MEASURES
from labs.catalog.autoscale.panels import LABELS, NOTES, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.autoscale.scenarios import SCENARIOS
from labs.catalog.autoscale.service import WORKERS, ZONES, PlaceRow, setup
from labs.catalog.autoscale.settings import SETTINGS
from labs.catalog.autoscale.shop import advert, placement, pods, releases
from labs.catalog.autoscale.shop.figures import SHOP_FIGURES
from labs.engine.definition import Lab, Objective, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS, zone_faults
from labs.engine.requirements import require
from labs.parts import messages
from labs.parts.autoscaling import replica
from labs.parts.autoscaling.actions import DOCUMENTS, SELECTORS
from labs.parts.clients.load_tests import RAMP
from labs.parts.servers.actions import FAIL, SLOW, TRAFFIC
from labs.parts.servers.occupancy import OCCUPANCY_ROWS

FAULTS = (*zone_faults(ZONES), *PROCESS_FAULTS, *SAMPLED_LINK_FAULTS, SLOW, FAIL)
SETUPS = {
    "service": setup,
    advert.TOPIC: advert.setup,
    placement.TOPIC: placement.setup,
    pods.TOPIC: pods.setup,
    releases.TOPIC: releases.setup,
}
MOVES = (*advert.MOVES, *placement.MOVES, *pods.MOVES, *releases.MOVES)
LAB = Lab(
    title="Autoscaling",
    version=7,
    summary="A controller starts, replaces and scales the replicas of a service, and somebody pays "
    "for them.",
    lessons=("8.6", "8.7", "8.9"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(*DOCUMENTS, TRAFFIC, RAMP, *FAULTS, *MOVES),
    retired_actions=DUPLICATION,
    requirements=(
        require(
            "slow fail",
            "Only a replica serves requests.",
            target_not={"role": ("controller", "balancer")},
        ),
        require("traffic ramp", "This experiment has fixed customers.", topic="service"),
    ),
    steps=(
        step("crowd", "Triple the load", "traffic", percent=300),
        step("stop", "Stop a replica", "crash", node="ready-replica"),
        step("lose-zone", "Lose zone a", "zone_down", zone="a"),
        step("version-3", "Deploy version 3", "set_version", version=3),
        step("version-2", "Deploy version 2", "set_version", version=2),
        step("version-1", "Go back to version 1", "set_version", version=1),
        step("six", "Scale to six replicas", "apply_service", **service(replicas=6)),
        step("prepare", "Set a minimum of eight replicas", "apply_scaler", **scaler(least=8)),
        step("stabilise", "Set a stabilisation window of 10 s", "apply_scaler", **scaler()),
        step("advert", "Start the evening", "start_evening"),
        step("placement", "Test a power cut in zone a", "cut_power", zone="a"),
        step("pods", "Let the controller deploy v2", "begin_update", mode=pods.GOOD),
        step("releases", "Run the month", "start_round"),
    ),
    invariants=INVARIANTS,
    transient=("enough-ready", "budget", "safe-update", "steady"),
    subjects=SUBJECTS,
    figures=(*FIGURES, *SHOP_FIGURES),
    rows={
        "places": list[PlaceRow],
        "usage": list[advert.UsageRow],
        "rival_usage": list[advert.UsageRow],
        **pods.ROWS,
        **releases.ROWS,
        **OCCUPANCY_ROWS,
    },
    constants={
        "zones": ZONES,
        "workers": WORKERS,
        advert.TOPIC: advert.CONSTANTS,
        placement.TOPIC: placement.CONSTANTS,
        pods.TOPIC: pods.CONSTANTS,
        releases.TOPIC: releases.CONSTANTS,
        "limits": {
            advert.TOPIC: advert.Viewers.limits,
            placement.TOPIC: placement.Buyers.limits,
            pods.TOPIC: pods.Shoppers.limits,
            releases.TOPIC: releases.Month.limits,
        },
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=messages.MESSAGES
    | replica.MESSAGES
    | advert.MESSAGES
    | pods.MESSAGES
    | releases.MESSAGES,
    notes=NOTES,
    labels=LABELS,
    outcomes=OUTCOMES,
    topology=TOPOLOGY,
    panels=PANELS,
    selectors=SELECTORS,
    setup=lambda parameters: SETUPS[parameters["topic"]](parameters),
    objective=Objective(p99_ms=500, failures_percent=1),
)
