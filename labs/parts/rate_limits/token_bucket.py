"""The token bucket, and the leaky bucket that is built on it.

A bucket holds up to `limit.burst` tokens and gains `limit.requests` of them in each window. A
request passes if it can take a token, so at most `burst + rate * t` requests pass in any time t. A
leaky bucket admits the same requests, but delays them so that they leave at an even rate.

No timer adds the tokens. Instead, `refill` works out what has been added since its last call.
`count.level` holds the tokens that are *missing*, so a new count is a full bucket. One token is
`window_us` units of it, which makes the refill of one microsecond a whole number.

Sources: the bound is that of RFC 2212; the leaky bucket is from Turner, "New Directions in
Communications", IEEE Communications Magazine 24(10), 1986.
"""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from labs.parts.rate_limits.limiter import Count, Limit


def refill(limit: Limit, count: Count, now_us: int) -> None:
    count.level = max(0, count.level - (now_us - count.since_us) * limit.requests)
    count.since_us = now_us


def count_missing(limit: Limit, count: Count) -> int:
    """Return how many tokens are missing from a full bucket, rounded up."""
    return -(-count.level // limit.window_us)


def take(limit: Limit, count: Count) -> None:
    count.level += limit.window_us


def compute_leak_delay_us(limit: Limit, count: Count) -> int:
    """Return how long a leaky bucket needs to release the requests that it has admitted."""
    return -(-count.level // limit.requests)
