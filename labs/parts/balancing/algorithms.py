"""Which of several servers gets the next request, and which are left out.

Source of `two choices`: Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE
TPDS 2001. `least response time` weighs a server's recent time by the requests it already has, as
"peak EWMA" does in Finagle.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from math import gcd

from labs.engine.node import Context
from labs.engine.placement import preference
from labs.engine.rng import seed_of

ROUND_ROBIN, WEIGHTED, RANDOM, TWO_CHOICES = "round-robin", "weighted", "random", "two-choices"
LEAST_CONNECTIONS, LEAST_TIME = "least-connections", "least-response-time"
BY_ADDRESS, BY_HASH = "by-address", "by-hash"
RULES = (
    ROUND_ROBIN,
    WEIGHTED,
    RANDOM,
    TWO_CHOICES,
    LEAST_CONNECTIONS,
    LEAST_TIME,
    BY_ADDRESS,
    BY_HASH,
)
EWMA_SHARE = 8  # a new response time counts for one part in eight


@dataclass(slots=True)  # written to with each request, which is slower with a Struct
class Backend:
    """What a balancer knows of one server. Changed in place."""

    under_way: int = 0
    recent_us: int = 0  # response times, smoothed; 0: none yet
    failures: int = 0  # in a row
    healthy: bool = True  # as the last probes said
    out_until_us: int = 0  # left out after failures, so long
    back_us: int = 0  # when probes found it well again; 0: it never was out

    def is_well(self, now_us: int) -> bool:
        return self.healthy and self.out_until_us <= now_us

    def answered(self, took_us: int) -> None:
        self.under_way -= 1
        self.recent_us += (took_us - self.recent_us) // EWMA_SHARE if self.recent_us else took_us


def pick(
    rule: str,
    backends: dict[str, Backend],
    candidates: Sequence[str],
    weights: Sequence[int],
    turn: int,
    key: str,
    ctx: Context,
) -> str:
    """Pick one of the candidates, of which there is at least one. `turn` counts requests, and
    `weights` belong to the candidates.
    """
    count = len(candidates)
    if rule == ROUND_ROBIN:
        return candidates[turn % count]
    if rule == RANDOM:
        return candidates[ctx.random(0, count - 1)]
    if rule == TWO_CHOICES:
        first = ctx.random(0, count - 1)
        second = (first + ctx.random(1, count - 1)) % count if count > 1 else first
        one, other = candidates[first], candidates[second]
        return other if backends[other].under_way < backends[one].under_way else one
    if rule == LEAST_CONNECTIONS:
        return pick_cheapest([backends[name].under_way for name in candidates], candidates, turn)
    if rule == LEAST_TIME:
        costs = [(backends[name].under_way + 1) * backends[name].recent_us for name in candidates]
        return pick_cheapest(costs, candidates, turn)
    if rule == WEIGHTED:
        return pick_weighted(candidates, weights, turn)
    if rule == BY_ADDRESS:
        return candidates[seed_of(key) % count]
    return preference(tuple(candidates), key)[0]


def pick_cheapest(costs: list[int], candidates: Sequence[str], turn: int) -> str:
    """Pick the candidate with the lowest cost. Ties take turns."""
    least, count = min(costs), len(candidates)
    return next(
        candidates[place]
        for place in ((turn + step) % count for step in range(count))
        if costs[place] == least
    )


def pick_weighted(candidates: Sequence[str], weights: Sequence[int], turn: int) -> str:
    """Give each candidate as many turns per cycle as its weight, interleaved with the others."""
    total = sum(weights)
    # a step that shares no factor with the total visits each place once, far from the last
    place = turn * compute_stride(total) % total
    for name, weight in zip(candidates, weights, strict=True):
        place -= weight
        if place < 0:
            return name
    return candidates[-1]


def compute_stride(total: int) -> int:
    """Return a step near the golden section of `total` that shares no factor with it."""
    step = max(1, total * 618 // 1000)
    while total > 1 and gcd(step, total) != 1:
        step -= 1
    return step
