"""Larger machines, more copies and caches everywhere earn no good mark."""

import pytest

from labs.studio.library import briefs, list_standalone
from labs.studio.scenario_run import play
from tests.brief_recipes import Recipe, draw_design, find_recipes
from tests.studio_cases import SIMPLE_BRIEF

pytestmark = pytest.mark.slow

GOOD_PERCENT = 70


@pytest.mark.full
@pytest.mark.parametrize("slug", list_standalone())
def test_no_blind_recipe_earns_a_good_mark(slug):
    assert list(find_recipes(briefs()[slug], GOOD_PERCENT)) == []


def test_the_search_finds_the_recipe_for_a_brief_that_needs_only_capacity():
    found = dict(find_recipes(SIMPLE_BRIEF, 50, [Recipe("small"), Recipe("large")]))
    assert list(found) == [Recipe("large")]


def test_money_alone_does_not_meet_the_shop():
    """A route counts a brief as done when its objectives are met, whatever the bill."""
    brief = briefs()["shop"]
    design = draw_design(Recipe("large", copies=3, caches=("cdn", "cache")), brief)
    assert not play(design, brief, brief.days[-1], 1).result.met
