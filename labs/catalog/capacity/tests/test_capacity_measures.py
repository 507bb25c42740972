"""What can be asked of a run: every `solve` reasons from the tables alone."""

from functools import partial

import pytest

from labs.catalog.capacity import LAB
from labs.engine import testing
from labs.engine.measures import Unclear
from labs.engine.testing import look
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
SMALL = {
    "test": "none",
    "rate_per_s": 3,
    "images_percent": 100,
    "pages_percent": 0,
    "orders_percent": 0,
    "shape": "fixed",
    "service_ms": 300,
    "workers": 1,
}
BUSY_RUNS = repeats(2, 4)
agree = partial(testing.agree, LAB, runs=repeats(5, 12))


def number(text):
    return float(text.removesuffix(" ms").removesuffix(" s"))


@pytest.mark.parametrize("workers", [1, 2])
def test_a_request_waits_if_all_workers_are_busy_with_those_before(workers):
    def solve(tables):
        free, late = [0] * workers, 0
        for _, text in tables["arrivals"].rows:
            free.sort()
            late += free[0] > number(text)
            free[0] = max(free[0], number(text)) + 0.3
        return late

    settings = SMALL | {"workers": workers, "rate_per_s": 2 * workers}
    agree(solve, ("waited", 5 * S), [("arrivals", 5 * S)], "load-test", **settings)


def test_the_median_stands_in_the_middle_of_the_times_in_order():
    def solve(tables):
        times = sorted(int(number(text)) for _, text in tables["times"].rows)
        return times[(len(times) + 1) // 2 - 1]

    settings = SMALL | {"shape": "exponential", "service_ms": 40, "workers": 4}
    agree(solve, ("median", 4 * S), [("times", 4 * S)], "load-test", **settings)


def test_littles_law_gives_the_number_inside():
    def solve(tables):
        per_s, took = tables["service"].rows[0]
        return round(number(per_s) * number(took) / 1000)

    settings = {"test": "none", "rate_per_s": 200}
    args = ("inside", 6 * S), [("service", 6 * S)], "load-test"
    agree(solve, *args, off=1, runs=BUSY_RUNS, least=2, **settings)


@pytest.mark.parametrize(
    ("settings", "first"),
    [({}, "database"), ({"payment_lines": 4}, "payment"), ({"workers": 12}, "service")],
)
def test_the_box_with_the_busiest_workers_is_full_first(settings, first):
    def solve(tables):
        share = {
            box: number(per_s) * number(held) / int(workers)
            for box, per_s, held, workers in tables["boxes"].rows
        }
        return max(share, key=share.get)

    settings = {"test": "none", "rate_per_s": 200, "connections": 30} | settings
    args = ("gives_first", 6 * S), [("boxes", 6 * S)], "load-test"
    assert agree(solve, *args, runs=BUSY_RUNS, least=1, **settings) == {first}


def test_a_busy_run_shows_no_single_times():
    with pytest.raises(Unclear, match="Not every request is shown"):
        look(LAB, ("median", 2 * S), [], 1, "load-test")
