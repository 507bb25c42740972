"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.resilience.goals import (
    BACK_US,
    HYPOTHESIS_PERCENT,
    LOST_PERCENT,
    OUTAGE_REQUESTS,
    OUTAGE_S,
    SERVED_PERCENT,
    SLOWER_TIMES,
    Cascade,
    EndStorm,
    LearnFromExperiment,
    StopCascade,
    TuneBreaker,
)
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

ALL = {"node": "every-box"}
EXPERIMENT = {"node": "reviews", "kind": "order", "percent": 99, "seconds": 8}

TIMEOUT = form("Set the timeout", "set_timeout", **ALL)
RETRIES = form("Set the retries", "set_retries", backoff="full jitter", budget_percent=0, **ALL)
BULKHEADS = form("Set the bulkheads", "set_bulkhead", **ALL)
CHALLENGES = (
    Challenge(
        name="cascade",
        title="Bring the shop down with one slow service",
        goal=Cascade,
        scenario="unprotected",
        brief=f"Make one service at most {SLOWER_TIMES} times as slow, one that an order does not "
        f"need. Let {LOST_PERCENT} % of the orders fail.",
        hints=(
            "An order needs the gateway, the stock, the payment and the database.",
            "The gateway has 100 workers. A worker is taken as long as its page waits for an "
            "answer.",
            "Make the reviews 20 times as slow, and watch the gateway.",
        ),
        solution=(at(2, "slow", node="reviews", times=20, seconds=0),),
        near_miss=(at(2, "fail", node="reviews", percent=100, seconds=0),),
        controls=(form("Slow down", "slow", seconds=0),),
    ),
    Challenge(
        name="stop-cascade",
        title="Stop the cascade with one setting",
        goal=StopCascade,
        scenario="slow-reviews",
        brief=f"The reviews are slow and stay slow. When the shop is down, change one setting, so "
        f"that {SERVED_PERCENT} % of the requests are served for {StopCascade.seconds} s.",
        hints=(
            "The gateway's workers all wait for the reviews. What would make them wait less?",
            "A page can be shown without its reviews, if the gateway gives up early enough.",
            "Set the timeout to 200 ms, or the bulkheads to 20 concurrent calls.",
        ),
        solution=((13_000_000, "set_timeout", {"ms": 200, **ALL}),),
        near_miss=((13_000_000, "set_retries", {"attempts": 3, **ALL}),),
        controls=(TIMEOUT, RETRIES, BULKHEADS),
    ),
    Challenge(
        name="tune-breaker",
        title="Tune the breaker",
        goal=TuneBreaker,
        scenario="nervous",
        brief=f"One payment in five fails on an ordinary day, and the breaker must stay closed. "
        f"Then let all payments fail for {OUTAGE_S} s. No more than {OUTAGE_REQUESTS} requests may "
        f"be sent there meanwhile. The breaker must close again within {BACK_US // 1_000_000} s.",
        hints=(
            "If one payment in five fails, how often do two in a row fail? And eight?",
            "While the breaker is open, nobody notices that the payment is back.",
            "Set 8 failures and 1,000 ms, wait until the breaker is closed, and begin the outage.",
        ),
        solution=(
            (500_000, "set_breaker", {"failures": 8, "open_ms": 1_000, **ALL}),
            at(6, "fail", node="payment", percent=100, seconds=5),
        ),
        near_miss=(
            (500_000, "set_breaker", {"failures": 8, "open_ms": 10_000, **ALL}),
            at(6, "fail", node="payment", percent=100, seconds=5),
        ),
        controls=(
            form("Set the breakers", "set_breaker", **ALL),
            form("Begin the outage", "fail", node="payment", percent=100, seconds=OUTAGE_S),
        ),
        panels=("Breakers",),
    ),
    Challenge(
        name="hypothesis",
        title="Let a hypothesis fail, then confirm it",
        goal=LearnFromExperiment,
        scenario="unprotected",
        brief=f"Run an experiment whose hypothesis, at least {HYPOTHESIS_PERCENT} % served, is "
        "refuted. Change a setting. Then run the same experiment and confirm the hypothesis.",
        hints=(
            "Which service could be slow without harm to an order, if the shop were built well?",
            "Expect that 99 % of the orders are served while the reviews are ten times as slow for "
            "8 s.",
            "Set the bulkheads to 20 concurrent calls, wait until all is well, and run the "
            "experiment again.",
        ),
        solution=(
            (1_000_000, "experiment", EXPERIMENT),
            (12_000_000, "set_bulkhead", {"places": 20, **ALL}),
            (15_000_000, "experiment", EXPERIMENT),
        ),
        near_miss=(
            (1_000_000, "experiment", EXPERIMENT),
            (15_000_000, "experiment", EXPERIMENT),
        ),
        controls=("experiment", TIMEOUT, BULKHEADS),
    ),
    Challenge(
        name="end-storm",
        title="End the storm",
        goal=EndStorm,
        scenario="storm",
        brief=f"The database was slow for three seconds and is fast again, but nobody is served. "
        f"Change one setting, so that {SERVED_PERCENT} % of the requests are served for "
        f"{EndStorm.seconds} s. Restart nothing, and send nobody away.",
        hints=(
            "What keeps the database saturated, now that it is as fast as before?",
            "Each page leads to more than ten requests at the database. Most of their answers come "
            "too late.",
            "Turn retries off, by allowing only one attempt.",
        ),
        solution=((15_000_000, "set_retries", {"attempts": 1, **ALL}),),
        near_miss=(at(15, "traffic", percent=50),),
        controls=(TIMEOUT, RETRIES, BULKHEADS),
    ),
)
