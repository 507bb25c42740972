"""The conclusions of the shop's figures hold over the range of their controls."""

from itertools import product

import pytest

from labs.catalog.autoscale import LAB
from labs.catalog.autoscale.shop.placement import SERVICES, Buyers
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import play
from tests.tiers import sample

S = 1_000_000
EVEN = ((2, 2, 2), (1, 1, 1), (1, 1, 0))


def play_rounds(topic, seconds, *script, seed=1):
    played = play(LAB, seconds * S, script, LAB.scenario(topic).parameters, seed)
    assert not played.notes("failed")
    assert dump(load(LAB, dump(played.run))) == dump(played.run)
    return [note.fields for note in played.notes("round_ended")], bool(played.notes("goal_met"))


def scale(minute, servers):
    return at(minute, "scale_by_hand", servers=servers)


def place(counts):
    ids = {
        id
        for service, row in zip(SERVICES, counts, strict=True)
        for zone, count in zip("abc", row, strict=True)
        for id in service.list_places(zone)[:count]
    }
    return [
        at(0, "toggle_container", place=id) for id in sorted(ids ^ {*Buyers.defaults["placed"]})
    ]


def cut_each_zone():
    return [at(1 + 8 * index, "cut_power", zone=zone) for index, zone in enumerate("abc")]


@pytest.mark.parametrize(
    ("out", "back", "wins"),
    sample(
        [
            (6, 18, True),
            (9, 17, False),
            (4, 19, True),
            (7, 22, True),
            (0, 17, False),
            (6, 14, False),
            (7, 28, False),
        ],
        2,
    ),
)
def test_scaling_by_hand_wins_only_just_ahead_of_the_advert(out, back, wins):
    script = (at(0, "start_evening"), scale(out, 6), scale(back, 2))
    (scores,), is_met = play_rounds("advert", 31, *script)
    assert is_met == wins
    assert (scores["rival_lost"], scores["rival_bill"]) == (26, 140)


@pytest.mark.parametrize("servers", sample([6, 1, 2, 3, 4, 5, 7, 8, 9]))
def test_a_fixed_fleet_is_too_small_or_too_expensive(servers):
    (scores,), is_met = play_rounds("advert", 32, scale(0, servers), at(0.3, "start_evening"))
    assert (scores["lost"] > 0, scores["bill"], is_met) == (servers < 6, 28 * servers, False)


@pytest.mark.parametrize(
    ("target", "lost", "bill"), sample([(25, 0, 209), (40, 14, 177), (60, 26, 140), (80, 47, 80)])
)
def test_the_target_trades_customers_for_money_whatever_came_before(target, lost, bill):
    script = (at(0, "start_evening"), at(14.321, "tune_autoscaler", target=target))
    (scores,), _ = play_rounds("advert", 45, *script, seed=target)
    assert (scores["rival_lost"], scores["rival_bill"]) == (lost, bill)


@pytest.mark.parametrize(
    ("counts", "wins"), sample([(EVEN, True), (((4, 4, 0), (2, 2, 0), (1, 1, 0)), False)])
)
def test_two_zones_survive_like_three_but_exceed_the_budget(counts, wins):
    rounds, is_met = play_rounds("placement", 25, *place(counts), *cut_each_zone())
    assert [(scores["lost"], scores["unproven"]) for scores in rounds] == [(0, 2), (0, 1), (0, 0)]
    assert is_met == wins


def test_moving_a_container_voids_the_passed_tests():
    script = (at(1, "cut_power", zone="a"), at(8, "toggle_container", place="pay-c1"))
    rounds, _ = play_rounds("placement", 15, *place(EVEN), *script)
    assert [scores["unproven"] for scores in rounds] == [2, 3]


def test_a_message_of_the_last_round_does_not_reach_the_next():
    during_a_probe = (S + 1, "cut_power", {"zone": "a"})
    (scores,), _ = play_rounds("placement", 9, *place(EVEN), during_a_probe)
    assert scores["lost"] == 0


SURVIVORS = [
    (index, *pair)
    for index, service in enumerate(SERVICES)
    for pair in product(range(service.needed + 1), repeat=2)
]


@pytest.mark.parametrize(("index", "b", "c"), sample(dict.fromkeys([(0, 2, 1), *SURVIVORS])))
def test_orders_are_lost_exactly_if_too_few_containers_survive(index, b, c):
    counts = (*EVEN[:index], (1, b, c), *EVEN[index + 1 :])
    (scores,), _ = play_rounds("placement", 9, *place(counts), at(1, "cut_power", zone="a"))
    assert (scores["lost"] > 0) == (b + c < SERVICES[index].needed)
