"""The conclusions of the shop's figures hold over the range of their controls."""

from itertools import compress, product

import pytest

from labs.catalog.resilience import LAB
from labs.catalog.resilience.shop import outage, split
from labs.engine.actions import at
from labs.engine.testing import play
from tests.tiers import sample

S = 1_000_000


def play_round(topic, seconds, *script):
    played = play(LAB, seconds * S, script, LAB.scenario(topic).parameters)
    assert not played.notes("failed")
    (ended,) = played.notes("round_ended")
    return ended.fields | {"wins": bool(played.notes("goal_met"))}


def list_subsets(*names):
    return [tuple(compress(names, mask)) for mask in product((1, 0), repeat=len(names))]


@pytest.mark.parametrize("crashed", sample(("catalog", "reviews", "checkout", "stock"), 2))
def test_a_crash_is_contained_only_by_a_boundary_with_a_fallback(crashed):
    designs = product(list_subsets("reviews", "catalog", "stock"), list_subsets(*split.FALLBACKS))
    for remote, fallbacks in designs:
        scores = play_round(
            "split",
            6,
            at(0, "crash_module", module=crashed),
            *(at(0.3, "set_fallback", callee=callee, state="on") for callee in fallbacks),
            *(at(0.6, "toggle_boundary", callee=callee) for callee in remote),
        )
        soft = {*remote} & {*fallbacks}
        sells = {"catalog": "catalog" in soft, "reviews": "catalog" in soft or "reviews" in remote}
        assert scores["orders"] == (0 if sells.get(crashed) else split.CUSTOMERS)
        if crashed == "reviews":
            assert (scores["pages"] == 0) == ("reviews" in soft)
        if not scores["orders"]:
            assert (scores["slowest"] > 1_000) == ("stock" in remote)
        assert scores["wins"] == (crashed == "catalog" and sells[crashed] and "stock" not in remote)


def play_by_hand(*moves):
    script = (at(at_s, "move_breaker", state=state) for at_s, state in moves)
    return play_round("outage", 25, at(0, "start_round"), *script)


def test_a_breaker_that_stays_closed_or_open_misses_the_goal():
    assert play_by_hand() == {"slow": 46, "refused": 0, "wins": False}
    assert play_by_hand((0, "open")) == {"slow": 0, "refused": 19, "wins": False}


@pytest.mark.parametrize(("opened_s", "wins"), [(5.5, True), (7, True), (9, False)])
def test_a_reader_must_open_soon_and_then_try_now_and_then(opened_s, wins):
    trials = ((at_s, "half-open") for at_s in (11, 16))
    assert play_by_hand((opened_s, "open"), *trials)["wins"] == wins


@pytest.mark.parametrize("threshold", sample(sorted(outage.THRESHOLDS, key=lambda n: n != 3), 2))
def test_only_a_middling_threshold_and_pause_meet_the_goal(threshold):
    for pause_ms in outage.PAUSES_MS:
        scores = play_round(
            "outage",
            26,
            at(0, "automate_breaker", state="on"),
            at(0.4, "set_threshold", failures=threshold),
            at(1.3, "set_pause", ms=pause_ms),
        )
        assert scores["wins"] == (threshold == 3 and pause_ms in (3_000, 4_000))
        if threshold != 3:
            missed = "refused" if threshold < 3 else "slow"
            assert scores[missed] > outage.Customers.limits[missed]
