"""What can be asked of a quiet run: every `solve` reasons from the tables alone."""

from functools import partial

import pytest

from labs.catalog.request_path import LAB
from labs.engine import testing
from labs.engine.measures import Unclear
from labs.engine.testing import look
from tests.tiers import repeats

pytestmark = pytest.mark.quick

S = 1_000_000
agree = partial(testing.agree, LAB, runs=repeats(4, 10), least=2, rate_per_s=1)


def number(text):
    return float(text.split()[0].replace(",", ""))


def slowest(tables):
    """At each box: from the arrival of a message to the next one that leaves."""
    rows = [(number(a), number(b), src, dst) for a, b, src, dst, _ in tables["waterfall"].rows]
    worked = {}
    for _, arrived, _, box in rows:
        if not box.startswith("browser"):
            left = min(sent for sent, _, src, _ in rows if src == box and sent >= arrived - 0.06)
            worked[box] = worked.get(box, 0) + left - arrived
    return max(worked, key=worked.get)


@pytest.mark.slow
@pytest.mark.parametrize("release", ["stable", "amber", "blue", "green"])
def test_the_slowest_box_is_the_one_that_worked_longest_between_two_messages(release):
    shows = [("waterfall", 3 * S)]
    agree(slowest, ("slowest_box", 3 * S), shows, "world", least=1, release=release)


@pytest.mark.slow
def test_a_visit_asks_for_the_address_once_the_last_answer_has_expired():
    def solve(tables):
        known_until, count = 0, 0
        for _, moment in tables["visits"].rows:
            if number(moment) >= known_until:
                known_until, count = number(moment) + 0.2 + 2, count + 1
        return count

    shows = [("visits", 7 * S)]
    agree(solve, ("lookups", 7 * S), shows, "world", dns_ttl_ms=2_000)


@pytest.mark.parametrize("compression", [True, False])
@pytest.mark.parametrize("lazy_loading", [True, False])
def test_round_trips_follow_from_the_weight_of_a_page(compression, lazy_loading):
    def solve(tables):
        text, images, window = (number(size) for _, size in tables["weight"].rows[1:4])
        count = 2
        for weight in (text, images):
            while weight > 0:
                weight, window, count = weight - window, 2 * window, count + 1
        return count

    settings = {"compression": compression, "lazy_loading": lazy_loading}
    shows = [("weight", S)]
    agree(solve, ("crossings", S), shows, "world", least=1, runs=1, **settings)


def test_a_busy_run_gives_no_answer():
    with pytest.raises(Unclear, match="Not every request is shown"):
        look(LAB, ("slowest_box", S), [], 1, "world")
