"""One gateway at a load that the eye can follow: its bucket, its window, and whom it counts."""

from labs.catalog.ratelimit.clients import FLOOD, GOOD, GREEDY
from labs.catalog.ratelimit.settings import FLOOD_RATE, GOOD_RATE, GREEDY_RATE
from labs.engine.figures import Control, Figure, Number, button
from labs.engine.settings import Setting
from labs.engine.subjects import Subject
from labs.parts.controls import make_error_rate
from labs.parts.rate_limits.actions import ALGORITHM, BUCKET, LIMIT, LIMIT_KEY


def rate(setting: Setting, label: str, stops: range, start: int) -> Control:
    labels = {per_s: f"{per_s} per second" for per_s in stops}
    return setting.control("rate", label, labels, restarts=False, start=start)


def counted(options: dict[str, str]) -> Control:
    return LIMIT_KEY.control("by", "Limit", options, restarts=False, start=next(iter(options)))


WINDOWS = {"fixed-window": "Fixed window", "sliding-window": "Sliding window"}
TOKENS = {tokens: f"{tokens} tokens" for tokens in (2, 5, 10, 15)}
LIMITS = {per_s: f"{per_s} per second" for per_s in (1, 2, 5, 10, 15, 20, 30)}
REFUSED = Number(name="refused", label="Refused in the last 5 s")
CUSTOMERS_FAILED = make_error_rate("Failed customer requests", most=10, only=(GOOD,))

FIGURES = (
    Figure(
        name="token-bucket",
        title="The token bucket",
        task="Each request takes a token. Send a burst or more requests, and watch the bucket.",
        alt="Tokens drip into a bucket. A request that gets a token goes on to the service, and "
        "the others are refused.",
        scenario="one-bucket",
        parameters={"good_per_s": 0},
        status="none",
        controls=(
            button("send", "Send 14 requests at once", "burst", client=GOOD, requests=14),
            rate(GOOD_RATE, "Requests", range(9), 0),
            BUCKET.control("capacity", "Capacity", TOKENS, restarts=False, start=10),
        ),
        numbers=(
            Number(name="passed", label="Passed in the last 5 s"),
            REFUSED,
        ),
    ),
    Figure(
        name="window",
        title="Fixed and sliding windows",
        task="The limit is 10 requests in 2 seconds. Can two bursts of 10 both get through?",
        picture="rate-window",
        alt="Requests on a timeline, with the window in which the rate limiter counts them.",
        scenario="one-window",
        parameters={"greedy_per_s": 0},
        status="none",
        controls=(
            ALGORITHM.control("algorithm", options=WINDOWS),
            button("send", "Send 10 + 10 around a boundary", "straddle", requests=10),
        ),
        numbers=(
            Number(name="peak", label="Recent peak in 2 s", most=10),
            REFUSED,
        ),
    ),
    Figure(
        name="greedy-client",
        title="A greedy client",
        task="Let the greedy client send more. Which limit keeps the customers served?",
        picture="client-buckets",
        alt="Customers and a greedy client take tokens from one bucket, or from a bucket each.",
        scenario="one-greedy",
        status="none",
        controls=(
            rate(GREEDY_RATE, "Greedy client", range(1, 20, 3), 1),
            counted({"everybody": "One for everybody", "user": "Per account"}),
        ),
        numbers=(CUSTOMERS_FAILED,),
        show={"client": GREEDY, "title": "Greedy client"},
    ),
    Figure(
        name="flood",
        title="A flood from many addresses",
        task="Let the botnet send more. Which limit keeps the customers served?",
        picture="client-buckets",
        alt="Customers and a botnet take tokens from their buckets, and then queue for a service.",
        scenario="small-flood",
        status="none",
        controls=(
            rate(FLOOD_RATE, "Botnet", range(0, 25, 2), 2),
            counted({"address": "Per IP address", "user": "Per account"}),
            LIMIT.control("refill", "Refill", LIMITS, restarts=False, start=2),
        ),
        numbers=(
            CUSTOMERS_FAILED,
            Number(name="guests", label="Guests let in", unit="/s", trend=False),
        ),
        show={"client": FLOOD, "title": "Botnet"},
    ),
)
SUBJECTS = (
    Subject(
        "token-bucket",
        controls=("send", rate(GOOD_RATE, "Requests", range(9), 1), "capacity"),
        parameters={"good_per_s": 1},
    ),
)
