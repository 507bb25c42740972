"""The conclusions of the shop's figures hold over the range of their controls."""

from itertools import product

import pytest

from labs.catalog.capacity import LAB
from labs.engine.actions import at
from labs.engine.testing import play
from tests.tiers import sample

S = 1_000_000


def play_round(topic, *script):
    played = play(LAB, 16 * S, script, LAB.scenario(topic).parameters)
    assert not played.notes("failed")
    (ended,) = played.notes("round_ended")
    return ended.fields | {"wins": bool(played.notes("goal_met"))}


def play_sale(*sizes):
    rented = zip(("service", "database", "payment"), sizes, strict=True)
    return play_round("sale", *(at(0, "rent", resource=id, units=units) for id, units in rented))


def test_the_only_division_that_repairs_the_tail_worsens_the_mean():
    rounds = {
        small: play_round("tail", at(0, "open_shop"), at(2.3, "divide_workers", small=small))
        for small in range(1, 8)
    }
    assert [small for small, scores in rounds.items() if scores["wins"]] == [5]
    assert min(rounds, key=lambda small: rounds[small]["mean"]) == 6
    assert [(rounds[n]["mean"], rounds[n]["p99"]) for n in (7, 5)] == [(393, 2800), (480, 850)]


def test_money_helps_only_at_the_bottleneck_which_then_moves():
    steps = ((8, 2, 2), (8, 12, 2), (8, 2, 5), (8, 2, 12), (8, 4, 5), (8, 12, 12))
    lost = [play_sale(*sizes)["lost"] for sizes in steps]
    assert lost[0] == lost[1] > lost[2] == lost[3] > lost[4] == lost[5] > 0


@pytest.mark.parametrize(
    ("workers", "cores", "lines"),
    sample(product((10, 1, 9, 11, 12), (4, 1, 3, 5, 12), (5, 4, 12, 1, 6)), 3),
)
def test_the_sale_needs_enough_of_everything_and_little_more(workers, cores, lines):
    scores = play_sale(workers, cores, lines)
    assert (scores["lost"] == 0) == (workers >= 10 and cores >= 4 and lines >= 5)
    assert scores["wins"] == ((workers, cores, lines) in {(10, 4, 5), (11, 4, 5), (10, 4, 6)})
