"""The lab's settings. In the counterexample of a safeguard, all other safeguards are off.

A slow database costs responses under any safeguard. Where that is the fault, the error budget is as
large as it can be, and the time to recover is what is judged.
"""

from typing import Any

from labs.catalog.resilience.shop import outage, split, wall
from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared
from labs.parts.calls import backoff

S = 1_000_000
RULES = ("retry_budget", "breaker", "bulkhead", "shedding", "deadline")
SLOW_DATABASE = at(1, "slow", node="database", times=5, seconds=3)
SLOW_REVIEWS = at(1, "slow", node="reviews", times=25, seconds=0)


def alone(rule: str, **parameters: Any) -> dict[str, Any]:
    """All other rules off."""
    return {"rate_per_s": 100, **{name: False for name in RULES if name != rule}, **parameters}


STORM = {
    "attempts": 3,
    "timeout_ms": 300,
    "backoff": "fixed",
    "budget_percent": 100,
    "amplification_max": 100,
}
TIMEOUT = Setting(
    "timeout_ms",
    "Timeout",
    500,
    10,
    10_000,
    "ms",
    "How long a service waits for another one.",
    live=Shared("set_timeout", "ms"),
)
SETTINGS = (
    Setting(
        "rate_per_s",
        "Requests",
        100,
        1,
        500,
        "/s",
        "Client requests per second, with nine pages for each order.",
    ),
    TIMEOUT,
    Setting(
        "attempts",
        "Attempts",
        2,
        1,
        5,
        help="How many attempts a service makes before it gives up. 1 means no retries.",
    ),
    Setting(
        "backoff",
        "Backoff",
        backoff.FULL_JITTER,
        choices=backoff.BACKOFFS,
        help="Jitter makes the backoff random, so that callers do not all retry at once.",
    ),
    Setting(
        "retry_budget",
        "Retry budget",
        True,
        help="Retries are at most a tenth of the requests. A service that is in trouble gets "
        "hardly more to do.",
        without=Counterexample(
            "recovery", 12 * S, (SLOW_DATABASE,), alone("retry_budget", **STORM)
        ),
    ),
    Setting(
        "breaker",
        "Circuit breaker",
        True,
        help="After several consecutive failures, calls to a dependency fail fast for a while.",
        without=Counterexample("recovery", 12 * S, (SLOW_DATABASE,), alone("breaker", **STORM)),
    ),
    Setting("breaker_failures", "Failures until the breaker opens", 5, 1, 1_000),
    Setting(
        "breaker_open_ms",
        "The breaker stays open for",
        2_000,
        10,
        60_000,
        "ms",
        "After this time the breaker is half-open, and allows one trial call.",
    ),
    Setting(
        "bulkhead",
        "Bulkheads",
        True,
        help="A service makes at most 20 concurrent calls to each dependency. Further ones fail at "
        "once.",
        without=Counterexample(
            "error-budget",
            12 * S,
            (SLOW_REVIEWS,),
            alone("bulkhead", attempts=1, timeout_ms=3_000, rate_per_s=200),
        ),
    ),
    Setting(
        "shedding",
        "Load shedding",
        True,
        help="A service refuses requests when 20 are waiting. Without load shedding, 1,000 may "
        "wait.",
        without=Counterexample("recovery", 12 * S, (SLOW_DATABASE,), alone("shedding", **STORM)),
    ),
    Setting(
        "deadline",
        "Deadlines",
        True,
        help="A request says how long its caller waits, and nobody works for a caller that has "
        "given up.",
        without=Counterexample("recovery", 12 * S, (SLOW_DATABASE,), alone("deadline", **STORM)),
    ),
    Setting(
        "partial",
        "Partial pages",
        True,
        help="A page is shown without its reviews if these do not come.",
        without=Counterexample(
            "error-budget",
            11 * S,
            (at(1, "fail", node="reviews", percent=100, seconds=0),),
            {"rate_per_s": 50},
        ),
    ),
    Setting(
        "payment_errors_percent",
        "Payments that fail on an ordinary day",
        0,
        0,
        100,
        "%",
        "The payment belongs to another company. This is its normal error rate.",
    ),
    Setting(
        "offline_percent",
        "Pages kept by browsers",
        0,
        0,
        100,
        "%",
        "The share of pages that the browser has cached. If the shop does not answer, the "
        "browser shows the page as it was then.",
    ),
    Setting(
        "budget_percent",
        "Error budget",
        5,
        0,
        100,
        "%",
        "The share of requests in any ten seconds that may fail.",
    ),
    Setting(
        "amplification_max",
        "Database requests for each request",
        4,
        1,
        100,
        help="A page needs two requests at the database. Retries add to them.",
    ),
    Setting(
        "recovery_s",
        "Time to recover",
        5,
        1,
        60,
        "s",
        "Requests must succeed again this soon after the last fault.",
    ),
    Setting("workers", "Workers of the gateway", 100, 1, 100),
    Setting(
        "small",
        "Small shop",
        False,
        help="Slow services, short queues, bulkheads of four calls and no stock service, so that "
        "every request can be followed.",
    ),
    Setting(
        "topic",
        "Experiment",
        "shop",
        choices={
            "shop": "The shop",
            split.TOPIC: "A monolith to split",
            outage.TOPIC: "A breaker to work by hand",
            wall.TOPIC: "Workers to divide",
        },
        help="The last three bring their own services and customers.",
    ),
)
