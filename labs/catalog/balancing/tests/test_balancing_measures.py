"""What can be asked of a small run: every `solve` reasons from the tables alone."""

from functools import partial

import pytest

from labs.catalog.balancing import LAB
from labs.engine import testing
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
SMALL = {"rows": "one-rule", "servers": 4, "spread": "fixed", "clients": 12}
agree = partial(testing.agree, LAB, runs=repeats(5, 12))


def number(text):
    return float(text.split()[0])


def next_in_turn(rows):
    names = [row[0] for row in rows]
    last = next(i for i, row in enumerate(rows) if row[3])
    return names[(last + 1) % len(names)]


NEXT = {
    "round-robin": next_in_turn,
    "least-connections": lambda rows: min(rows, key=lambda row: int(row[1]))[0],
    "least-response-time": lambda rows: min(
        rows, key=lambda row: (int(row[1]) + 1) * number(row[2])
    )[0],
}


@pytest.mark.parametrize("rule", NEXT)
def test_who_gets_the_next_request(rule):
    agree(
        lambda tables: NEXT[rule](tables["servers_now"].rows),
        ("next_server", 6 * S),
        [("servers_now", 6 * S)],
        "slow-alone",
        **SMALL | {"rule": rule, "rate_per_s": 12, "work_ms": 300, "spread": "exponential"},
    )


def test_how_many_wait_at_the_slow_server():
    def solve(tables):
        free, waiting = 0.0, 0
        for _, at in tables["arrivals"].rows:
            start = max(free, number(at))
            waiting += start > 8
            free = start + 1.5
        return waiting

    parameters = SMALL | {"servers": 3, "slow_times": 3, "work_ms": 500, "rate_per_s": 3}
    agree(solve, ("waiting", 8 * S), [("arrivals", 8 * S)], "slow-alone", **parameters)


def test_how_many_requests_a_stopped_server_costs():
    def solve(tables):
        """Checks at 4 s and at 5 s fail, the second one at 5.25 s."""
        rows = tables["after_stop"].rows
        first = ["s1", "s2", "s3"].index(rows[0][1])
        return sum(
            (first + i) % 3 == 1 and 3.3 < number(at) < 5.25 for i, (at, _) in enumerate(rows)
        )

    agree(
        solve,
        ("lost_requests", 6 * S),
        [("after_stop", 6 * S)],
        "release",
        [(3_300_000, "crash", {"node": "second-server"})],
        least=2,
        **SMALL
        | {"servers": 3, "rule": "round-robin", "rate_per_s": 4, "work_ms": 10, "check_ms": 1000},
    )


@pytest.mark.parametrize("rule", ["by-address", "by-hash"])
def test_how_many_clients_change_their_server(rule):
    def solve(tables):
        return sum(
            server == "s4" if rule == "by-hash" else server != f"s{int(place) % 3 + 1}"
            for _, place, server in tables["clients"].rows
        )

    parameters = SMALL | {"rule": rule, "rate_per_s": 2, "work_ms": 10}
    agree(solve, ("moved_clients", 5 * S), [("clients", 5 * S)], "slow-alone", **parameters)
