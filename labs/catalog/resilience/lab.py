"""The resilience lab: what happens to a shop when one of its services becomes slow."""

from labs.catalog.resilience.challenges import CHALLENGES
from labs.catalog.resilience.figures import FIGURES, SUBJECTS
from labs.catalog.resilience.measures import GIVENS, MEASURES
from labs.catalog.resilience.panels import LABELS, NOTES, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.resilience.scenarios import SCENARIOS
from labs.catalog.resilience.services import ORDER, PAGE
from labs.catalog.resilience.settings import SETTINGS
from labs.catalog.resilience.shop import outage, split, wall
from labs.catalog.resilience.shop.figures import SHOP_FIGURES
from labs.catalog.resilience.small_shop import BreakerRow, setup
from labs.engine.definition import Lab, Objective, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS
from labs.engine.requirements import require
from labs.parts.calls.actions import EVERY_BOX, RULES, SELECTORS
from labs.parts.messages import MESSAGES
from labs.parts.objectives.invariants import Accounted, Amplification, ErrorBudget
from labs.parts.objectives.recovery import Recovers
from labs.parts.servers.actions import ACTIONS, make_experiment_action
from labs.parts.servers.occupancy import OCCUPANCY_ROWS

CALL_POLICIES = "set_timeout set_retries set_breaker set_bulkhead set_deadlines"
SETUPS = {
    "shop": setup,
    split.TOPIC: split.setup,
    outage.TOPIC: outage.setup,
    wall.TOPIC: wall.setup,
}
LAB = Lab(
    title="Resilience",
    version=6,
    summary="A shop of six services. Slow one of them down, and see who else suffers.",
    lessons=("8.1", "8.2", "8.6"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(
        *ACTIONS,
        make_experiment_action(PAGE, ORDER),
        *RULES,
        *PROCESS_FAULTS,
        *SAMPLED_LINK_FAULTS,
        *split.MOVES,
        *outage.MOVES,
        *wall.MOVES,
    ),
    retired_actions=DUPLICATION,
    requirements=(
        require(
            CALL_POLICIES,
            "This component calls no other.",
            target_not={"id": ("database", "payment", "reviews")},
        ),
        require("traffic experiment", "This experiment has fixed customers.", topic="shop"),
        require(
            f"{CALL_POLICIES} slow-reviews slow-database payment-outage",
            "This experiment has its own services and policies.",
            topic="shop",
        ),
    ),
    steps=(
        step("slow-reviews", "Slow the reviews down", "slow", node="reviews", times=25),
        step("short-timeout", "Set a 200 ms timeout", "set_timeout", ms=200, node=EVERY_BOX),
        step("bulkheads", "Add bulkheads", "set_bulkhead", places=20, node=EVERY_BOX),
        step(
            "slow-database",
            "Make the database five times as slow for 5 s",
            "slow",
            node="database",
            times=5,
            seconds=5,
        ),
        step(
            "experiment",
            "Expect that 99 % of the orders survive slow reviews",
            "experiment",
            node="reviews",
            kind=ORDER,
            percent=99,
            seconds=8,
        ),
        step("no-retries", "Turn retries off", "set_retries", attempts=1, node=EVERY_BOX),
        step(
            "payment-outage",
            "Let all payments fail for 5 s",
            "fail",
            node="payment",
            percent=100,
            seconds=5,
        ),
        step("split", "Crash the reviews", "crash_module", module=split.REVIEWS),
        step("outage", "Start the round", "start_round"),
        step("wall", "Open the shop", "open_shop"),
    ),
    invariants=(Accounted, ErrorBudget, Amplification, Recovers),
    transient=(ErrorBudget.name, Amplification.name, Recovers.name),
    subjects=SUBJECTS,
    figures=(*FIGURES, *SHOP_FIGURES),
    rows={
        **OCCUPANCY_ROWS,
        "breakers": list[BreakerRow],
        "open_calls": list[split.OpenCall],
        "transitions": list[outage.Transition],
    },
    constants={
        split.TOPIC: split.CONSTANTS,
        outage.TOPIC: outage.CONSTANTS,
        wall.TOPIC: wall.CONSTANTS,
        "limits": {
            split.TOPIC: split.Customers.limits,
            outage.TOPIC: outage.Customers.limits,
            wall.TOPIC: wall.Customers.limits,
        },
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=MESSAGES,
    notes=NOTES,
    labels=LABELS,
    outcomes=OUTCOMES,
    topology=TOPOLOGY,
    panels=PANELS,
    selectors=SELECTORS,
    setup=lambda parameters: SETUPS[parameters["topic"]](parameters),
    objective=Objective(p99_ms=300, failures_percent=1),
)
