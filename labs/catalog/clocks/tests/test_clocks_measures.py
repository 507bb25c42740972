"""The tables of a question are enough to answer it."""

import re

import pytest

from labs.catalog.clocks import LAB
from labs.engine.testing import agree
from tests.tiers import repeats

pytestmark = pytest.mark.quick


def numbers(text):
    """Seconds become milliseconds."""
    return [int(one) for one in re.findall(r"\d+", text.replace(".", ""))]


def lamport(events):
    times = {}
    for event, server, deed in events:
        times[event] = times[server] = max(times.get(server, 0), times.get(deed.split()[-1], 0)) + 1
    return times["C"]


def first(vectors):
    a, b = (numbers(vector) for _, vector in vectors)
    if b[0] >= a[0]:
        return "A's event"
    return "B's event" if a[1] >= b[1] else "neither: they are concurrent"


def winner(writes, skews):
    return max((sum(numbers(time + dict(skews)[id])), id) for id, _, time in writes)[1]


def counter(arrival):
    own, heard, (wall,) = (numbers(shown) for _, shown in arrival)
    highest = max(own[0], heard[0], wall)
    return max((count + 1 for time, count in (own, heard) if time == highest), default=0)


@pytest.mark.parametrize(
    ("solve", "givens"),
    [
        (lamport, ["events"]),
        (first, ["vectors"]),
        (winner, ["writes", "skews"]),
        (counter, ["arrival"]),
    ],
)
def test_the_givens_determine_the_answer_and_the_answers_vary(solve, givens):
    asked, *shown = ((name, 5_000_000) for name in (solve.__name__, *givens))
    agree(
        LAB,
        lambda tables: solve(*(tables[name].rows for name in givens)),
        asked,
        shown,
        "titles",
        runs=repeats(10, 25),
        conflicts="lww",
    )
