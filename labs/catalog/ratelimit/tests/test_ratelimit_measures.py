"""What can be asked of a small run: every `solve` reasons from the tables alone, and agrees with
the gateway.
"""

from functools import partial

import pytest

from labs.catalog.ratelimit import LAB
from labs.engine.measures import Unclear
from labs.engine.testing import agree, look
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
SMALL = {
    "gateways": 1,
    "by": "everybody",
    "good_per_s": 3,
    "greedy_per_s": 0,
    "requests": 3,
    "burst": 3,
    "window_ms": 2_000,
    "compare": False,
}
SHOWS = [("arrivals", 5 * S), ("rule", 5 * S)]
RULES = ("fixed-window", "sliding-window", "token-bucket")


def times(tables):
    return [float(at.removesuffix(" s")) for _, at in tables["arrivals"].rows]


def on_paper(rule, tables, until=5.0):
    """The times that pass three in 2 s, and how much room there is at the end."""
    passed, tokens, before = [], 3.0, 0.0
    for at in [*times(tables), until]:
        tokens, before = min(3.0, tokens + (at - before) * 1.5), at
        if rule == "fixed-window":
            room = 3 - sum(one // 2 == at // 2 for one in passed)
        elif rule == "sliding-window":
            room = 3 - sum(one > at - 2 for one in passed)
        else:
            room = int(tokens)
        if at == until:
            return passed, room
        if room:
            passed.append(at)
            tokens -= 1
    raise AssertionError


SOLVE = {
    "refused": lambda rule, tables: len(times(tables)) - len(on_paper(rule, tables)[0]),
    "left": lambda rule, tables: on_paper(rule, tables)[1],
    "busiest": lambda rule, tables: max(
        sum(at <= one < at + 2 for one in passed)
        for passed in [on_paper(rule, tables)[0]]
        for at in passed
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("rule", RULES)
@pytest.mark.parametrize("measure", SOLVE)
def test_a_rule_on_paper_decides_as_the_gateway_does(measure, rule):
    busiest = {"fixed-window": 3, "sliding-window": 1, "token-bucket": 2}  # different answers
    least = busiest[rule] if measure == "busiest" else 3
    solve, question = partial(SOLVE[measure], rule), ((measure, 5 * S), SHOWS, "fixed")
    agree(LAB, solve, *question, runs=repeats(8, 25), least=least, rule=rule, **SMALL)


def test_a_busy_run_gives_no_answer():
    with pytest.raises(Unclear, match="Not every request is shown"):
        look(LAB, ("refused", 2 * S), [], 7, "greedy")
