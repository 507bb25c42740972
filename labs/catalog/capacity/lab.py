"""The capacity lab. `service` has its boxes, `settings` what can be set."""

from labs.catalog.capacity.actions import ACTIONS as OWN_ACTIONS
from labs.catalog.capacity.challenges import CHALLENGES
from labs.catalog.capacity.figures import FIGURES, SUBJECTS
from labs.catalog.capacity.measures import GIVENS, MEASURES
from labs.catalog.capacity.panels import LABELS, NOTES, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.capacity.scenarios import SCENARIOS
from labs.catalog.capacity.service import setup
from labs.catalog.capacity.settings import SETTINGS
from labs.catalog.capacity.shop import sale, tail
from labs.catalog.capacity.shop.figures import SHOP_FIGURES
from labs.engine.definition import Lab, Objective, Step, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS
from labs.engine.requirements import require
from labs.parts.clients.load_tests import LOAD_TESTS
from labs.parts.messages import MESSAGES
from labs.parts.objectives.invariants import Accounted
from labs.parts.objectives.slo import SlowBudget
from labs.parts.servers.actions import ACTIONS
from labs.parts.servers.occupancy import OCCUPANCY_ROWS


def resize(name: str, title: str, node: str, workers: int) -> Step:
    return step(name, title, "resize", node=node, workers=workers)


SETUPS = {"service": setup, tail.TOPIC: tail.setup, sale.TOPIC: sale.setup}
LAB = Lab(
    title="Capacity",
    version=6,
    summary="A service, its connections, a database and a payment company: how much they can "
    "serve, and what saturates first.",
    lessons=("8.2", "8.3", "8.9"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(
        *PROCESS_FAULTS,
        *SAMPLED_LINK_FAULTS,
        *ACTIONS,
        *LOAD_TESTS,
        *OWN_ACTIONS,
        *tail.MOVES,
        *sale.MOVES,
    ),
    retired_actions=DUPLICATION,
    requirements=(
        require("traffic ramp load_test", "This experiment has fixed customers.", topic="service"),
        require("resize slow-database", "This experiment has its own servers.", topic="service"),
    ),
    steps=(
        step("slow-database", "Slow the database down", "slow", node="database", times=3),
        step("double", "Double the traffic", "traffic", percent=200),
        step("stress", "Run a stress test", "load_test", kind="stress"),
        step("spike", "Run a spike test", "load_test", kind="spike"),
        resize("more-database", "Give the database 16 workers", "database", 16),
        resize("small-pool", "Give the pool ten connections", "pool", 10),
        resize("more-payment", "Give the payment 20 connections", "payment", 20),
        *(
            resize(f"workers-{size}", f"Give the service {size} workers", "service", size)
            for size in (2, 4, 8, 32)
        ),
        step("tail", "Open the shop", "open_shop"),
        step("sale", "Start the sale", "start_sale"),
    ),
    invariants=(Accounted, SlowBudget),
    transient=(SlowBudget.name,),
    subjects=SUBJECTS,
    figures=(*FIGURES, *SHOP_FIGURES),
    rows=OCCUPANCY_ROWS,
    constants={
        tail.TOPIC: tail.CONSTANTS,
        sale.TOPIC: sale.CONSTANTS,
        "limits": {tail.TOPIC: tail.Shoppers.limits, sale.TOPIC: sale.Buyers.limits},
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=MESSAGES,
    labels=LABELS,
    outcomes=OUTCOMES,
    notes=NOTES,
    topology=TOPOLOGY,
    panels=PANELS,
    setup=lambda parameters: SETUPS[parameters["topic"]](parameters),
    objective=Objective(p99_ms=1_000, failures_percent=1),
)
