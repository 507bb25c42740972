"""The small shop: how a slow dependency spreads, and what contains it."""

from labs.catalog.resilience.services import DATABASE, ORDER, PAGE
from labs.catalog.resilience.settings import TIMEOUT
from labs.catalog.resilience.small_shop import BULKHEAD
from labs.engine.figures import (
    Control,
    Figure,
    Number,
    Option,
    button,
    buttons,
    choice,
    option,
    slider,
    toggle,
)
from labs.engine.subjects import Subject
from labs.parts.controls import make_error_rate, make_latency

ALT = (
    "Pages and orders queue for the gateway's eight workers. Each worker waits for the reviews, "
    "the catalogue or the payment."
)
REVIEWS = slider(
    "reviews",
    "Reviews take",
    {times: f"{0.4 * times:g} s" for times in (1, 3, 5, 10)},
    1,
    action="slow",
    arg="times",
    args={"node": "reviews"},
)
TIMEOUTS = {ms: f"{ms / 1000:g} s" for ms in (500, 1_000, 2_000, 3_000, 5_000)}
BULKHEADS = toggle(
    "bulkheads",
    f"Bulkheads: {BULKHEAD} workers per service",
    0,
    BULKHEAD,
    0,
    action="set_bulkhead",
    arg="places",
    args={"node": "front"},
)
EXPERIMENTS = {"reviews": "Run the experiment", "payment": "Test slow payment"}
RETRIES = Control(
    name="retries",
    kind="choice",
    label="Retries",
    options=tuple(
        Option(
            label=label,
            value=value,
            action="set_retries",
            args={"attempts": attempts, "budget_percent": budget},
        )
        for value, label, attempts, budget in (
            ("two", "Two per call", 3, 0),
            ("budget", "10 % budget", 3, 10),
            ("none", "None", 1, 0),
        )
    ),
    start="two",
)


def failed(kind: str) -> Number:
    return make_error_rate(f"Failed {kind}s", most=10, only=(kind,))


def median(kind: str, span_s: int) -> Number:
    return make_latency("latency", f"Median {kind} latency", 50, only=(kind,), span_s=span_s)


ORDERS = (failed(ORDER), median(ORDER, 4))

FIGURES = (
    Figure(
        name="timeout",
        title="A slow dependency",
        task="Only pages call the reviews service. Make it slow. Does a timeout save the orders?",
        picture="gateway-workers",
        alt=ALT,
        scenario="eight-workers",
        controls=(
            REVIEWS,
            TIMEOUT.control(
                "timeout", options=TIMEOUTS, restarts=False, start=5_000, args={"node": "front"}
            ),
        ),
        numbers=ORDERS,
        status="none",
    ),
    Figure(
        name="bulkhead",
        title="Bulkheads",
        task="Only pages call the reviews service. Make it slow, with and without bulkheads.",
        picture="gateway-workers",
        alt=ALT,
        scenario="eight-workers",
        controls=(REVIEWS, BULKHEADS),
        numbers=ORDERS,
        status="none",
    ),
    Figure(
        name="experiment",
        title="A chaos experiment",
        task="Test the hypothesis that 99 % of the orders survive 15 seconds of slow reviews.",
        picture="gateway-workers",
        alt=ALT,
        scenario="eight-workers",
        controls=(
            buttons(
                "run",
                "",
                *(
                    option(label, "experiment", node=node, kind=ORDER, percent=99, seconds=15)
                    for node, label in EXPERIMENTS.items()
                ),
            ),
            BULKHEADS,
        ),
        numbers=ORDERS,
        show={"experiment": True},
        status="none",
    ),
    Figure(
        name="retry-storm",
        title="A retry storm",
        task="Slow the database down for three seconds. When does the shop recover?",
        alt="Requests and their retries pass from the gateway to the catalogue, and from there "
        "into the database's queue.",
        scenario="small-storm",
        controls=(
            button(
                "stall", "Slow the database for 3 s", "slow", node=DATABASE, times=10, seconds=3
            ),
            RETRIES,
        ),
        numbers=(
            failed(PAGE),
            Number(name="queries", label="Queries per finished page", decimals=1, most=2),
        ),
        status="none",
        moments={"well_again": "database fast again"},
    ),
    Figure(
        name="breaker",
        title="The circuit breaker",
        task="Let the reviews service hang, and watch the switch in the wire.",
        picture="circuit-breaker",
        alt="A switch in the wire from the gateway to the reviews service opens after three "
        "failed calls, and closes after a successful trial call.",
        scenario="small-breaker",
        controls=(
            choice(
                "reviews",
                "Reviews",
                {1: "Healthy", 10: "Hanging"},
                1,
                action="slow",
                arg="times",
                args={"node": "reviews"},
            ),
        ),
        numbers=(median(PAGE, 2),),
        status="none",
        moments={"breaker_opened": "breaker opens", "breaker_closed": "breaker closes"},
    ),
)
SUBJECTS = (
    Subject("be-the-breaker"),
    Subject("split"),
    Subject("wall"),
    Subject(
        "timeout",
        task="Make the reviews slow, and watch pages take every worker. Can you save the orders?",
        controls=("reviews", "timeout", "bulkheads"),
    ),
)
