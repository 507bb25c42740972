"""The remedies of one verdict work together, and are those that the course teaches."""

import pytest
from msgspec.structs import replace

from labs.catalog.studio.design import changed
from labs.catalog.studio.wiring import Wiring
from labs.studio import edits, shop
from labs.studio.advisor import NOT_FOUND, advise
from labs.studio.causes.calls import list_callers
from labs.studio.judge import judge
from labs.studio.library import briefs
from tests.studio_cases import SIMPLE_BRIEF, SIMPLE_DESIGN, lacking

pytestmark = pytest.mark.slow


def repair(design, brief, seeds=(1,)):
    """The advice, after checking that it leads to the full mark with retries in one layer."""
    known = {}
    verdict = judge(design, brief, seeds, explain=False, known=known)
    assert not verdict.met
    advice = advise(design, brief, verdict, known=known)
    assert "meets every scenario" in advice.text, advice
    assert judge(advice.design, brief, seeds, explain=False, known=known).mark_percent == 100
    wiring = Wiring(advice.design, brief)
    for wire in (wire for wire in advice.design.wires if wire["attempts"] > 1):
        assert all(caller["attempts"] == 1 for caller in list_callers(wiring, wire))
    return advice


def test_a_remedy_uses_only_what_its_chapter_has_opened():
    brief = briefs()["shop-0"]
    assert repair(shop.make_start(brief), brief).steps == (
        "At Shop, set “Machines” to 2.",
        "Add “Load balancer” between Customers and Shop.",
    )


def test_retries_move_to_the_layer_that_covers_both_crashes():
    brief = briefs()["shop-6"]
    design = shop.make_start(brief)
    inner = next(one for one in design.wires if (one.source, one.target) == ("shop", "database"))
    steps = repair(changed(design, edits.rewired(inner, attempts=4)), brief).steps
    assert "On the wire from Shop to Database, set “Attempts” to 1." in steps


@pytest.mark.full
@pytest.mark.parametrize(
    ("slug", "part"),
    [
        ("shop-1", "Cache"),
        ("shop-4", "Queue"),
        pytest.param("shop-7", "Autoscaled fleet", marks=pytest.mark.full),
        pytest.param("shop-8", "Rate limiter", marks=pytest.mark.full),
    ],
)
def test_the_fitting_component_comes_before_a_larger_machine(slug, part):
    brief = briefs()[slug]
    steps = " ".join(repair(shop.make_start(brief), brief).steps)
    assert f"“{part}”" in steps and "“Size”" not in steps


@pytest.mark.full
@pytest.mark.parametrize("slug", ["shop-2", "shop-5", "shop-9"])
def test_the_start_of_a_chapter_is_repaired(slug):
    repair(shop.make_start(briefs()[slug]), briefs()[slug])


@pytest.mark.full
def test_a_repair_removes_a_component_to_fit_a_chapters_budget():
    brief = briefs()["shop-3"]
    assert repair(shop.make_start(brief), brief).steps[0] == "Remove Cache."


@pytest.mark.full
def test_a_dear_remedy_says_so_and_a_hopeless_design_gets_none():
    design, brief = lacking("shortener", "links", {"machines": 1}), briefs()["shortener"]
    poor = replace(brief, budget_dollars=9, days=brief.days[-1:])
    assert "above the budget" in advise(design, poor, judge(design, poor, (1,), None, False)).text
    strict = replace(SIMPLE_BRIEF, objectives=replace(SIMPLE_BRIEF.objectives, p99_ms=1), days=())
    advice = advise(SIMPLE_DESIGN, strict, judge(SIMPLE_DESIGN, strict, (1,), explain=False))
    assert (advice.text, advice.steps) == (NOT_FOUND, ())
