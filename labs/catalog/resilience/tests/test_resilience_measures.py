"""What can be asked of a quiet run: every `solve` reasons from the tables alone, and agrees with
the nodes.
"""

from functools import partial

import pytest

from labs.catalog.resilience import LAB
from labs.engine import testing
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
QUIET = {
    "breaker": False,
    "retry_budget": False,
    "deadline": False,
    "backoff": "fixed",
    "timeout_ms": 3_000,
}
agree = partial(testing.agree, LAB, runs=repeats(5, 12), rate_per_s=4)


def asked(measure, shows, failing):
    script = [(0, "fail", {"node": failing, "percent": 100})]
    return (measure, 4 * S), [(name, 4 * S) for name in shows], "quiet", script


@pytest.mark.parametrize("attempts", [2, 3])
def test_retries_of_two_layers_multiply(attempts):
    """The gateway asks the catalogue and the stock, and each asks the database."""

    def solve(tables):
        kind = tables["newest_request"].rows[0][0]
        graph = tables["call_graph"].rows
        callers = [to for who, for_, _, to, _ in graph if who == "front" and for_ in (kind, "all")]
        asking = [who for who, _, _, to, _ in graph if to == "database"]
        return attempts**2 * len(set(callers) & set(asking))

    # nine requests in ten are for pages
    question = asked("database_requests", ["newest_request", "call_graph"], "database")
    agree(solve, *question, least=1, attempts=attempts, **QUIET)


@pytest.mark.parametrize(("node", "partial"), [("payment", True), ("reviews", False)])
def test_a_request_fails_where_a_service_that_it_needs_does(node, partial):
    def solve(tables):
        needed = {for_ for _, for_, need, to, _ in tables["call_graph"].rows if to == node}
        return sum(kind in needed for _, kind in tables["requests"].rows)

    question = asked("errors", ["requests", "call_graph"], node)
    agree(solve, *question, least=2, partial=partial, attempts=1, **QUIET)


@pytest.mark.parametrize(("failures", "open_ms"), [(3, 1_000), (2, 700)])
def test_an_open_breaker_lets_one_request_through_after_its_time(failures, open_ms):
    def solve(tables):
        sent, open_until = 0, 0
        for _, at in tables["arrivals"].rows:
            if float(at.removesuffix(" s")) >= open_until:
                sent += 1
                if sent >= failures:
                    open_until = float(at.removesuffix(" s")) + open_ms / 1000
        return sent

    question = asked("breaker_sent", ["arrivals"], "database")
    agree(
        solve,
        *question,
        least=2,
        attempts=1,
        **QUIET | {"breaker": True, "breaker_failures": failures, "breaker_open_ms": open_ms},
    )
