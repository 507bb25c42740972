"""Whole runs: what the counts do."""

import pytest

from labs.catalog.ratelimit import LAB
from labs.catalog.ratelimit.graph import METRICS_US
from labs.engine.testing import play

pytestmark = pytest.mark.quick

S = 1_000_000


def per_s(played, name, after_us):
    """The mean of a count, over the windows in which requests came."""
    windows = len(played.series("came.count", after_us))
    return sum(played.series(name, after_us)) / windows * S / METRICS_US


def test_the_other_rules_are_compared_on_the_double_burst():
    """150 requests before the edge at 4 s, 150 after it; the limit is 200 in 2 s."""
    edge = LAB.scenario("edge")
    played = play(LAB, 5 * S, edge.script, edge.parameters, edge.seed)
    passed = {
        rule: sum(played.series(f"passed.{rule}.count", 3_750_000)[:2])
        for rule in ("fixed-window", "sliding-window", "token-bucket", "leaky-bucket")
    }
    assert passed["fixed-window"] > 300
    assert passed["sliding-window"] <= 200
    assert passed["token-bucket"] <= 200 + 50
    assert passed["leaky-bucket"] <= 50 + 1


def test_a_client_with_ten_keys_gets_ten_limits_and_with_one_count_one():
    keys = LAB.scenario("keys")
    got = {}
    for by in ("key", "user"):
        played = play(LAB, 5 * S, (), {**keys.parameters, "by": by, "workers": 100}, keys.seed)
        got[by] = per_s(played, "ok.scrape_us.count", 3 * S)
    assert got["user"] == pytest.approx(40, rel=0.1)
    assert got["key"] == pytest.approx(400, rel=0.1)


@pytest.mark.parametrize(("then", "passes"), [("everybody passes", True), ("nobody passes", False)])
def test_without_the_counter_everybody_passes_or_nobody(then, passes):
    played = play(
        LAB,
        4 * S,
        [(S, "crash", {"node": "counter"})],
        {"without_counter": then, "compare": False},
    )
    assert bool(played.series("passed.count", 2 * S)) == passes


def test_an_office_with_one_address_has_one_count_if_addresses_are_counted():
    """Eight of twenty good users sit there; they send 80 requests a second, and 20 pass."""
    parameters = {"gateways": 1, "by": "address", "good_per_s": 200, "greedy_per_s": 0}
    played = play(LAB, 5 * S, (), parameters)
    assert per_s(played, "fail.page_us.count", 2 * S) == pytest.approx(60, rel=0.2)


def test_a_concurrency_limit_lets_no_more_requests_into_the_service_at_once():
    parameters = {
        "gateways": 1, "rule": "concurrency", "by": "everybody", "requests": 5, "workers": 20,
        "greedy_per_s": 800,
    }  # fmt: skip
    played = play(LAB, 4 * S, (), parameters)
    # Little's law: 5 requests under way, each for 20 ms in the service and 1.3 ms on the way there
    assert per_s(played, "passed.count", 2 * S) == pytest.approx(5 / 0.0213, rel=0.15)
