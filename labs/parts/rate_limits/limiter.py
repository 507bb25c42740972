"""Rate limiting: five algorithms, each a function of a count and the time.

- A fixed window admits a number of requests, and starts a new count at the end of the window. Twice
  the limit can therefore pass in a short time, half before the boundary and half after it.
- A sliding window admits that number in the window that ends now, wherever it began.
- The token bucket and the leaky bucket are in `labs.parts.rate_limits.token_bucket`.
- A concurrency limit admits a request while fewer than that number are in progress, at any rate.

Source of the concurrency limit: Tarjan, "Scaling your API with rate limiters", Stripe, 2017.
"""

import msgspec

from labs.parts.rate_limits import token_bucket

FIXED_WINDOW, SLIDING_WINDOW = "fixed-window", "sliding-window"
TOKEN_BUCKET, LEAKY_BUCKET, CONCURRENCY = "token-bucket", "leaky-bucket", "concurrency"
RULES = (FIXED_WINDOW, SLIDING_WINDOW, TOKEN_BUCKET, LEAKY_BUCKET, CONCURRENCY)
BUCKETS = (TOKEN_BUCKET, LEAKY_BUCKET)
NO = -1


class Limit(msgspec.Struct, frozen=True, kw_only=True):
    """`requests` in each window, or under way at once. `burst` is the capacity of a bucket."""

    rule: str = TOKEN_BUCKET
    requests: int = 100
    window_us: int = 1_000_000
    burst: int = 100

    @property
    def capacity(self) -> int:
        """How many requests make a count full."""
        return self.burst if self.rule in BUCKETS else self.requests


class Count(msgspec.Struct):
    """What a rule knows of those it counts together. Changed in place; a new one is empty.

    `level` is the number of requests that are counted, except in a bucket (`token_bucket`).
    """

    since_us: int = 0  # begin of the fixed window; when the level of a bucket was right
    level: int = 0
    times_us: list[int] = []  # sliding window: when each request passed


def admit(limit: Limit, count: Count, now_us: int) -> int:
    """Count a request if it may pass, and return how long it must wait: NO if it is refused, and
    otherwise 0 unless the algorithm is a leaky bucket.
    """
    if count_used(limit, count, now_us) >= limit.capacity:
        return NO
    rule = limit.rule
    wait_us = token_bucket.compute_leak_delay_us(limit, count) if rule == LEAKY_BUCKET else 0
    if rule in BUCKETS:
        token_bucket.take(limit, count)
    else:
        count.level += 1
    if rule == SLIDING_WINDOW:
        count.times_us.append(now_us)
    return wait_us


def settle(limit: Limit, count: Count, now_us: int) -> None:
    """Forget the requests that no longer count."""
    rule = limit.rule
    if rule in BUCKETS:
        token_bucket.refill(limit, count, now_us)
    elif rule == FIXED_WINDOW:
        begun_us = now_us - now_us % limit.window_us
        if begun_us != count.since_us:
            count.since_us, count.level = begun_us, 0
    elif rule == SLIDING_WINDOW:
        times_us, gone = count.times_us, 0
        while gone < len(times_us) and times_us[gone] <= now_us - limit.window_us:
            gone += 1
        del times_us[:gone]
        count.level = len(times_us)


def release(limit: Limit, count: Count) -> None:
    """Record the end of a request that passed."""
    if limit.rule == CONCURRENCY and count.level:
        count.level -= 1


def count_used(limit: Limit, count: Count, now_us: int) -> int:
    """Return how much of `limit.capacity` is in use, rounded up to whole requests."""
    settle(limit, count, now_us)
    return token_bucket.count_missing(limit, count) if limit.rule in BUCKETS else count.level


def compute_window_max(limit: Limit) -> int | None:
    """Return how many requests any window may hold, or None without such a limit. A fixed window
    claims this guarantee too, but breaks it.
    """
    if limit.rule == CONCURRENCY:
        return None
    return limit.requests + {TOKEN_BUCKET: limit.burst, LEAKY_BUCKET: 1}.get(limit.rule, 0)


def compute_most_passing(limit: Limit, span_us: int) -> int | None:
    """Return the most requests that can pass in a span of this length, or None if unlimited."""
    windows = -(-span_us // limit.window_us)
    flow = span_us * limit.requests // limit.window_us
    return {
        FIXED_WINDOW: limit.requests * (windows + 1),
        SLIDING_WINDOW: limit.requests * windows,
        TOKEN_BUCKET: limit.burst + flow,
        LEAKY_BUCKET: 1 + flow,
        CONCURRENCY: None,
    }[limit.rule]
