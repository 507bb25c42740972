"""Random moves neither derail a guide nor make it say something false. See wanderer.py.

WALKS=5 plays each guide with five seeds, and a failure prints the moves that led to it.
"""

import os

import pytest

from tests.player.conftest import REPLAYS
from tests.player.guide_steps import GUIDES
from tests.player.wanderer import Wanderer
from tests.tiers import covering, repeats

pytestmark = pytest.mark.slow

WALKS = int(os.environ.get("WALKS", repeats(1, 10)))


def list_kinds_of_steps(guide, block):
    options = ("is_goal", "is_anytime", "holds", "start", "choices")
    return {name for step in guide.steps for name in options if getattr(step, name)}


@pytest.mark.parametrize("seed", range(WALKS))
@pytest.mark.parametrize(("guide", "block"), covering(GUIDES, list_kinds_of_steps))
def test_a_guide_can_be_finished_after_random_moves(engine_reader, guide, block, seed):
    REPLAYS.clear()
    assert Wanderer(engine_reader, guide, block, seed).play() == []
