"""How long a caller waits before it tries again.

Source: Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog, 2015. With full jitter the
whole pause is drawn, with equal jitter half of it.
"""

from labs.engine.node import Context

AT_ONCE, FIXED, EXPONENTIAL, EQUAL_JITTER, FULL_JITTER = (
    "at once",
    "fixed",
    "exponential",
    "equal jitter",
    "full jitter",
)
BACKOFFS = (AT_ONCE, FIXED, EXPONENTIAL, EQUAL_JITTER, FULL_JITTER)


def compute_pause_us(
    backoff: str, base_us: int, longest_us: int, failures: int, ctx: Context
) -> int:
    """Return the pause after this many failures, counting from 1."""
    if backoff == AT_ONCE:
        return 0
    if backoff == FIXED:
        return base_us
    grown_us = min(longest_us, base_us << min(failures - 1, 20))
    if backoff == EQUAL_JITTER:
        return grown_us // 2 + ctx.random(0, grown_us // 2)
    if backoff == FULL_JITTER:
        return ctx.random(0, grown_us)
    return grown_us
