"""The balancing lab: which server gets the next request."""

from labs.catalog.balancing.actions import ACTIONS, SELECTORS
from labs.catalog.balancing.challenges import CHALLENGES
from labs.catalog.balancing.figures import FIGURES, SUBJECTS
from labs.catalog.balancing.givens import GIVENS
from labs.catalog.balancing.hedging import AXIS_MS, BIN_MS
from labs.catalog.balancing.invariants import INVARIANTS, OBJECTIVE_MS
from labs.catalog.balancing.lanes import setup
from labs.catalog.balancing.measures import MEASURES
from labs.catalog.balancing.panels import LABELS, NOTES, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.balancing.scenarios import SCENARIOS
from labs.catalog.balancing.settings import SECOND, SETTINGS
from labs.engine.definition import Lab, Objective, step
from labs.engine.faults import DUPLICATION, SAMPLED_LINK_FAULTS
from labs.engine.requirements import require
from labs.parts.messages import MESSAGES

LAB = Lab(
    title="Load balancing",
    version=5,
    summary="Eight algorithms choose servers for the same requests. Which one wins depends on the "
    "load.",
    lessons=("8.7", "8.9"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(*ACTIONS, *SAMPLED_LINK_FAULTS),
    retired_actions=DUPLICATION,
    requirements=(
        require(
            "slow fail drain break_server",
            "This applies to servers, not to balancers.",
            target_not={"id": ("lb", *"ABCDEFGH")},
        ),
        require("put-back", "Drain a server first.", after={"action": "drain"}),
        require("set_hedging", "A layer 4 balancer does not see single requests.", layer="layer-7"),
    ),
    steps=(
        step("stop", "Stop the second server", "crash", node=SECOND),
        step("drain", "Drain the second server", "drain", node=SECOND),
        step("put-back", "Put the second server back", "drain", node=SECOND, state="off"),
        step(
            "break", "Let the second server answer with errors at once", "break_server", node=SECOND
        ),
        step("restart", "Start all stopped servers", "restart_all"),
        step("crowd", "140 % of the normal traffic", "traffic", percent=140),
        step("passive", "Turn passive health checks on", "set_ejection"),
        step("shallow", "Make the health checks shallow", "set_checks"),
        step("hedge", "Hedge after 100 ms", "set_hedging", ms=100),
        step("hedge-all", "Hedge after 1 ms", "set_hedging", ms=1),
        step("least", "Change the algorithm to least connections", "set_rule"),
    ),
    subjects=SUBJECTS,
    figures=FIGURES,
    transient=tuple(invariant.name for invariant in INVARIANTS),
    invariants=INVARIANTS,
    constants={"bin_ms": BIN_MS, "axis_ms": AXIS_MS},
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    outcomes=OUTCOMES,
    messages=MESSAGES,
    notes=NOTES,
    labels=LABELS,
    topology=TOPOLOGY,
    panels=PANELS,
    selectors=SELECTORS,
    setup=setup,
    objective=Objective(p99_ms=OBJECTIVE_MS, failures_percent=1),
)
