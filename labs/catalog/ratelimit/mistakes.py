"""Feedback for the likely wrong predictions about a rate limit."""

from collections.abc import Sequence

from labs.engine.measures import Mistakes, seconds
from labs.parts.rate_limits.limiter import FIXED_WINDOW, SLIDING_WINDOW, TOKEN_BUCKET, Limit

type Outcomes = Sequence[tuple[int, bool]]  # when each request came, and whether it passed


def explain_refused(limit: Limit, outcomes: Outcomes) -> Mistakes:
    if limit.rule == TOKEN_BUCKET:
        yield from explain_tokens(limit, outcomes)
    elif limit.rule in (FIXED_WINDOW, SLIDING_WINDOW):
        yield from explain_windows(limit, outcomes)


def explain_tokens(limit: Limit, outcomes: Outcomes) -> Mistakes:
    tokens, last_us = float(limit.burst), 0
    for number, (at_us, passed) in enumerate(outcomes, 1):
        tokens = min(limit.burst, tokens + (at_us - last_us) * limit.requests / limit.window_us)
        rule = (
            "It refills between requests, and a refused request takes nothing."
            if passed
            else "A request needs a whole token, and the bucket never fills beyond its capacity."
        )
        yield (
            str(number),
            f"When request {number} comes, the bucket holds {int(100 * tokens) / 100:.2f} tokens. "
            f"{rule}",
        )
        tokens, last_us = tokens - passed, at_us


def explain_windows(limit: Limit, outcomes: Outcomes) -> Mistakes:
    for number, (at_us, _) in enumerate(outcomes, 1):
        back_us = at_us % limit.window_us if limit.rule == FIXED_WINDOW else limit.window_us
        since_us = max(0, at_us - back_us)
        used = sum(passed for other_us, passed in outcomes[: number - 1] if other_us >= since_us)
        yield (
            str(number),
            f"The window of request {number} begins at {seconds(since_us)}, and earlier requests "
            f"have used {used} of its limit of {limit.requests}. Refused requests do not count.",
        )


def explain_busiest(limit: Limit, outcomes: Outcomes, peak: int) -> Mistakes:
    if limit.rule == FIXED_WINDOW:
        if peak > limit.requests:
            yield (
                limit.requests,
                "That is the limit of each fixed window, but a span across an edge has requests "
                "from two of them.",
            )
        yield (
            2 * limit.requests,
            "Twice the limit is the worst case, but the requests that pass here are not that "
            "close together.",
        )
    yield (
        max(
            sum(0 <= at_us - since_us < limit.window_us for at_us, _ in outcomes)
            for since_us, _ in outcomes
        ),
        "That many arrive in the busiest span, but some of them are refused.",
    )
    yield (
        sum(passed for _, passed in outcomes),
        "That many pass in the whole run, which is longer than one window.",
    )
