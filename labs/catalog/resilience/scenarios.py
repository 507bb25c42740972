"""Named starts, each with a seed that shows the typical case."""

from labs.catalog.resilience.services import ORDER, PAGE
from labs.catalog.resilience.shop import outage, split, wall
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

BUSY = {"rate_per_s": 200}
UNPROTECTED = {
    **BUSY,
    "retry_budget": False,
    "breaker": False,
    "bulkhead": False,
    "shedding": False,
    "deadline": False,
}
PATIENT = {**UNPROTECTED, "attempts": 1, "timeout_ms": 2_000}
STUBBORN = {
    **UNPROTECTED,
    "rate_per_s": 100,
    "attempts": 3,
    "timeout_ms": 300,
    "backoff": "fixed",
    "recovery_s": 3,
}
SMALL = {**UNPROTECTED, "small": True, "rate_per_s": 6, "attempts": 1, "timeout_ms": 1_000}
PAGES = Objective(p99_ms=2_000, failures_percent=10, of=PAGE, who="Pages")
SLOW_REVIEWS = ("slow", {"node": "reviews", "times": 25})
SLOW_DATABASE = ("slow", {"node": "database", "times": 5, "seconds": 3})

SCENARIOS = (
    Scenario(
        name="shop",
        title="A shop at work",
        why="An ordinary day with all safeguards on: every service has spare capacity.",
        parameters=BUSY,
    ),
    Scenario(
        name="slow-reviews",
        title="One slow service",
        why="Nobody needs the reviews. At 6 s they become slow. Soon no page is served, and most "
        "orders fail too.",
        parameters=PATIENT,
        script=((6_000_000, *SLOW_REVIEWS),),
        opens_at_us=5_000_000,
    ),
    Scenario(
        name="storm",
        title="Retries that never end",
        why="The database is slow from 3 s to 6 s only, and the shop does not recover.",
        parameters=STUBBORN,
        script=((3_000_000, *SLOW_DATABASE),),
        opens_at_us=2_000_000,
    ),
    Scenario(
        name="weathered",
        title="The same trouble with all safeguards on",
        why="The same slow database as in the storm. Requests succeed again as soon as it "
        "recovers.",
        parameters={"rate_per_s": 100, "attempts": 3, "timeout_ms": 300},
        script=((3_000_000, *SLOW_DATABASE),),
        opens_at_us=2_000_000,
    ),
    Scenario(
        name="unprotected",
        title="A shop without protection",
        why="All is well, since nothing has gone wrong yet. Each service waits up to two seconds "
        "for another one.",
        parameters=PATIENT,
    ),
    Scenario(
        name="nervous",
        title="A breaker that opens too early",
        why="One payment in five fails on an ordinary day. The breaker opens after two failures "
        "in a row, and most orders are refused without need.",
        parameters={
            **BUSY,
            "attempts": 1,
            "payment_errors_percent": 20,
            "breaker_failures": 2,
            "breaker_open_ms": 10_000,
        },
    ),
    Scenario(
        name="offline",
        title="The shop is gone, the page is not",
        why="At 6 s the gateway stops. Six pages in ten were opened before on the same device, so "
        "that the browser can show them.",
        parameters={**BUSY, "offline_percent": 60},
        script=(
            at(6, "crash", node="front"),
            at(12, "restart", node="front"),
        ),
        opens_at_us=5_000_000,
    ),
    Scenario(
        name="quiet",
        title="Request by request",
        why="Ten requests per second: slow enough to follow each one through the shop.",
        parameters={"rate_per_s": 10},
    ),
    Scenario(
        name="eight-workers",
        title="A gateway with eight workers",
        why="Four pages and two orders per second occupy about two of the eight workers.",
        parameters={**SMALL, "workers": 8, "timeout_ms": 5_000},
        objective=Objective(p99_ms=2_000, failures_percent=10, of=ORDER, who="Orders"),
    ),
    Scenario(
        name="small-storm",
        title="A small shop that retries",
        why="Two layers make up to three attempts each, so one page can cause nine queries.",
        parameters={**SMALL, "attempts": 3},
        objective=PAGES,
    ),
    Scenario(
        name="small-breaker",
        title="A small shop with circuit breakers",
        why="A breaker opens after three failures in a row, and allows a trial call 4 s later.",
        parameters={**SMALL, "breaker": True, "breaker_failures": 3, "breaker_open_ms": 4_000},
        objective=PAGES,
    ),
    Scenario(
        name=split.TOPIC,
        title="A monolith to split",
        why="Four modules share one process, so a bug in any of them stops the whole shop.",
        parameters={"topic": split.TOPIC},
        objective=PAGES,
        steps=("split",),
    ),
    Scenario(
        name=outage.TOPIC,
        title="A breaker to work by hand",
        why="Payment has three glitches and an outage, in which its calls hold every worker.",
        parameters={"topic": outage.TOPIC},
        objective=PAGES,
        steps=("outage",),
    ),
    Scenario(
        name=wall.TOPIC,
        title="Workers to divide",
        why="Pages and orders share ten workers, so slow reviews stop the orders too.",
        parameters={"topic": wall.TOPIC},
        objective=PAGES,
        steps=("wall",),
    ),
)
