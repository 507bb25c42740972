"""The request path: what a click passes on its way, and what each step of the way costs."""

from labs.catalog.request_path import catalogue, scrolling
from labs.catalog.request_path.actions import ACTIONS
from labs.catalog.request_path.challenges import CHALLENGES
from labs.catalog.request_path.figures import FIGURES, SUBJECTS
from labs.catalog.request_path.graph import setup
from labs.catalog.request_path.invariants import INVARIANTS
from labs.catalog.request_path.measures import GIVENS, MEASURES
from labs.catalog.request_path.panels import LABELS, MESSAGES, NOTES, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.request_path.scenarios import SCENARIOS
from labs.catalog.request_path.settings import SETTINGS
from labs.catalog.request_path.site import COMPRESSED_BYTES, CONTINENTS, TEXT_BYTES, VISIBLE
from labs.engine.definition import Lab, Objective, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS, zone_faults
from labs.engine.requirements import require
from labs.parts import pricing

LAB = Lab(
    title="Request path",
    version=4,
    summary="Follow one click from the browser to the database and back, from four continents.",
    lessons=("8.0", "8.1", "8.9"),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(
        *PROCESS_FAULTS,
        *SAMPLED_LINK_FAULTS,
        *zone_faults(tuple(CONTINENTS.values())),
        *ACTIONS,
        *scrolling.ACTIONS,
        *catalogue.ACTIONS,
    ),
    retired_actions=DUPLICATION,
    requirements=(
        require("load_ahead scroll", "Nobody scrolls in this scenario.", scrolling=True),
        require(
            "ask_for_stock upgrade_servers",
            "Nobody opens the catalogue in this scenario.",
            catalogue=True,
        ),
        require(
            "set_region set_regions",
            "One server does everything, so there is only one region.",
            layers=True,
            after={"action": "set_rule", "rule": "layers", "state": "on"},
        ),
    ),
    steps=(
        step("cdn", "Turn on the CDN", "set_rule", rule="cdn", state="on"),
        step("rent-asia", "Add a region in Asia", "set_region", region="ap"),
        step("kill-gateway", "Stop the gateway", "crash", node="gateway-na"),
        step("compression", "Turn on compression", "set_rule", rule="compression", state="on"),
        step("lazy-loading", "Turn on lazy loading", "set_rule", rule="lazy_loading", state="on"),
        step("layers", "Give each layer its own machines", "set_rule", rule="layers", state="on"),
        step("rent-europe", "Add a region in Europe", "set_region", region="eu"),
        step("kill-database", "Stop the database", "crash", node="database-na"),
        step("restart-all", "Start all stopped components", "restart_all"),
    ),
    invariants=INVARIANTS,
    transient=("latency-budget", "no-single-box", "bill"),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={"screens": list[scrolling.Screen], "trips": list[catalogue.Trip]},
    constants={
        "scrolling": scrolling.CONSTANTS,
        "continents": tuple(CONTINENTS),
        "text_kb": TEXT_BYTES // 1000,
        "compressed_kb": COMPRESSED_BYTES // 1000,
        "images_per_visible": VISIBLE,
        "kb_per_s_dollars": pricing.BALANCER.byte_picodollars * pricing.MONTH_S / 10**9,
        "balancer_dollars": pricing.estimate_running_dollars(pricing.BALANCER, 1),
        "server_dollars": pricing.estimate_running_dollars(pricing.SERVER, 1),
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
    setup=setup,
    objective=Objective(p99_ms=1_000, failures_percent=1),
)
