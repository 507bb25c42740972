"""The conclusions of the flash sale hold over the range of its controls."""

from itertools import product

import pytest

from labs.catalog.pipeline import LAB
from labs.catalog.pipeline.figures import SALE_CONTROLS
from labs.catalog.pipeline.flash_sale import PRESET
from labs.engine.testing import play
from tests.tiers import sample

LIMITS = [option.value for option in SALE_CONTROLS[0].options]


def play_sale(*positions):
    parameters = dict(PRESET)
    for control, value in zip(SALE_CONTROLS, positions, strict=True):
        parameters |= next(option.parameters for option in control.options if option.value == value)
    played = play(LAB, 35_000_000, (), parameters)
    assert not played.notes("failed")
    (ended,) = played.notes("round_ended")
    assert ("in-order" in played.violations()) == (ended.fields["reordered"] > 0)
    return ended.fields | {"wins": bool(played.notes("goal_met"))}


@pytest.mark.parametrize(
    ("consumers", "partitions"), sample(product((3, 1, 2, 4, 5, 6), (3, 0, 1, 2, 4, 5, 6)), 2)
)
def test_the_sale_needs_even_partitions_and_moderate_backpressure(consumers, partitions):
    sales = {limit: play_sale(limit, partitions, consumers) for limit in LIMITS}
    for limit, scores in sales.items():
        assert (scores["reordered"] > 0) == (partitions == 0 and consumers > 1)
        assert scores["wins"] == (partitions == consumers == 3 and 10 <= limit <= 14)
        keeps_up = scores["wait"] <= 4 and scores["refused"] == scores["reordered"] == 0
        assert not keeps_up or partitions == consumers == 6
    refusals = [scores["refused"] for scores in sales.values()]
    assert refusals == sorted(refusals) and refusals[0] == 0


def test_a_consumer_helps_only_if_it_gets_a_partition():
    assert [play_sale(0, *sizes)["wait"] for sizes in ((3, 3), (3, 6), (6, 6))] == [7, 7, 3]
