"""The answer of each kind of question follows from its table alone."""

import pytest

from labs.catalog.locks import LAB
from labs.engine.actions import at
from labs.engine.testing import agree

pytestmark = pytest.mark.quick

S = 1_000_000
ROUND_TRIP_MS = 300


def solve_buyers(rows):
    starts = [int(at_ms) for _, at_ms in rows]
    return sum(start < min(starts) + ROUND_TRIP_MS + 2000 for start in starts)


def solve_deadlock(rows):
    ana, ben = (int(at_ms) for _, at_ms in rows)
    return "yes" if ben < ana + ROUND_TRIP_MS + 1500 else "no"


def solve_lease_end(rows):
    return max(int(at_ms) for at_ms, worker, _ in rows if worker == "Ana") + 3000


def solve_buyer(rows):
    highest = 0
    for worker, request, token in rows:
        highest = max(highest, int(token))
        if request == "write" and int(token) == highest:
            return worker
    return "none"


QUESTIONS = {
    "buyers": (solve_buyers, ("starts", S), "race", [], {"workers": 4, "gap_ms": 4500}),
    "deadlock": (solve_deadlock, ("starts", S), "deadlock", [], {"gap_ms": 3500}),
    "lease_end": (
        solve_lease_end,
        ("lock_requests", 4 * S),
        "lease",
        [at(2.9, "crash", node="Ana")],
        {},
    ),
    "buyer": (
        solve_buyer,
        ("store_requests", 10 * S),
        "lease",
        [at(1, "freeze", node="Ana", seconds=3)],
        {"fencing": True, "workers": 3, "gap_ms": 10_000, "lease_ms": 1500},
    ),
}


@pytest.mark.parametrize("name", [one.name for one in LAB.measures])
def test_the_table_determines_the_answer(name):
    solve, given, scenario, script, parameters = QUESTIONS[name]
    question, settings = ((name, 10 * S), [given], scenario, script), parameters | {"round_s": 20}
    agree(LAB, lambda tables: solve(tables[given[0]].rows), *question, runs=20, least=2, **settings)
