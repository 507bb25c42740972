"""Rolling updates and error budgets, over the whole range of their figures' controls."""

from itertools import combinations, product

import pytest

from labs.catalog.autoscale import LAB
from labs.catalog.autoscale.shop import pods, releases
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play

S = 1_000_000
STRATEGIES = list(product(range(pods.SPARE + 1), range(pods.DESIRED + 1)))
COSTS = {"Menu": 4, "Basket": 12, "Fonts": 0, "Login": 20, "Prices": 24, "Logo": 0}
PLANS = [plan for count in range(7) for plan in combinations(releases.NAMES, count)]
BEST_PLAN = ("Login", "Prices")


def play_topic(topic, seconds, script, seed=1):
    played = play(LAB, seconds * S, script, LAB.scenario(topic).parameters, seed)
    assert not played.notes("failed")
    return played


def list_scores(played):
    return [note.fields for note in played.notes("round_ended")]


def deploy(surge, unavailable, probe, *modes, seed=1):
    script = [
        at(0, "set_surge", pods=surge),
        at(0, "set_unavailable", pods=unavailable),
        at(0, "set_probe", state=probe),
        *(at(0.1 * seed + 7.3 * i, "begin_update", mode=mode) for i, mode in enumerate(modes)),
    ]
    return play_topic(pods.TOPIC, 18 if pods.GOOD in modes else 8, script, seed)


def tap(second, *machines):
    return [at(second, "toggle_pod", place=pods.PLACES[number - 1]) for number in machines]


def test_only_one_strategy_is_quick_small_and_safe():
    for surge, unavailable in STRATEGIES:
        played = deploy(surge, unavailable, "on", pods.BROKEN, pods.GOOD)
        is_short = pods.DESIRED - unavailable < pods.NEEDED
        assert [scores["lost"] > 0 for scores in list_scores(played)] == [is_short] * 2
        assert bool(played.notes("goal_met")) == (surge == unavailable == 1)


def test_without_a_probe_every_update_to_the_broken_version_fails_customers():
    for surge, unavailable in STRATEGIES:
        [scores] = list_scores(deploy(surge, unavailable, "off", pods.BROKEN))
        assert (scores["lost"] > 0) == (surge + unavailable > 0)


def test_the_best_strategy_wins_on_any_seed_and_can_be_stored():
    for seed in (2, 3):
        played = deploy(1, 1, "on", pods.GOOD, pods.BROKEN, seed=seed)
        assert played.notes("goal_met")
    assert dump(load(LAB, dump(played.run))) == dump(played.run)


@pytest.mark.parametrize(("wait_s", "fails"), [(0.1, True), (2.5, False)])
def test_old_pods_may_stop_only_when_new_ones_are_ready(wait_s, fails):
    script = [*tap(1, 5, 6), *tap(1 + wait_s, 1, 2, 3), *tap(6, 1, 2), *tap(9, 4)]
    played = play_topic(pods.TOPIC, 11, script)
    [scores] = list_scores(played)
    assert (scores["lost"] > 0) == fails
    assert bool(played.notes("replaced_by_hand")) != fails


def count_month(plan):
    """Return the failed orders and the unshipped releases that the lesson's arithmetic predicts."""
    day = lost = shipped = 0
    for name, cost in COSTS.items():
        day += 7 if name in plan else 4
        if lost >= 30 or day > 30:
            break
        lost, shipped = lost + (cost // 4 if name in plan else cost), shipped + 1
    return lost, len(COSTS) - shipped


def test_the_risks_that_the_reader_sees_multiply_to_the_costs():
    shown = releases.CONSTANTS
    for risk in shown["risks"]:
        orders = shown["orders_per_day"] * risk["bug_days"]
        assert orders * risk["failing_percent"] / 100 == COSTS[risk["name"]]


def test_only_the_two_most_costly_releases_should_get_the_canaries():
    months = {plan: count_month(plan) for plan in PLANS}
    winners = [plan for plan, (lost, unshipped) in months.items() if lost <= 30 and not unshipped]
    assert winners == [BEST_PLAN]


@pytest.mark.parametrize("plan", [(), BEST_PLAN, ("Basket", "Login"), PLANS[-1]])
def test_a_month_costs_what_the_arithmetic_predicts(plan):
    script = [at(0, "start_round"), *(at(0.4, "toggle_canary", release=name) for name in plan)]
    played = play_topic(releases.TOPIC, 10, script, seed=len(plan) + 1)
    [scores] = list_scores(played)
    assert (scores["lost"], scores["unshipped"]) == count_month(plan)
    assert bool(played.notes("goal_met")) == (plan == BEST_PLAN)
