"""A cache beside the database is looked up, filled and bypassed by its service."""

import pytest
from msgspec.structs import replace

from labs.catalog.studio.brief import Incident, Scenario
from labs.catalog.studio.design import Change, Wire, changed
from labs.studio import library
from labs.studio.judge import WITHOUT_CACHE_ASIDE, judge
from labs.studio.problems import problems
from labs.studio.scenario_run import play

pytestmark = pytest.mark.slow
SHOP = library.briefs()["shop"]
ASIDE = changed(
    library.reference("shop"), Change(wires=(Wire(id="w4", source="shop", target="database"),))
)
SERVICE = ASIDE.boxes[2]


def test_cache_aside_meets_the_brief_of_the_shop():
    verdict = judge(ASIDE, SHOP, seeds=(1,), explain=False)
    assert (verdict.mark_percent, verdict.problems) == (100, ())


@pytest.mark.parametrize("part", ["service", "fleet", "functions"])
def test_a_cache_that_comes_back_empty_is_filled_again(part):
    design = changed(ASIDE, Change(boxes=(replace(SERVICE, part=part, settings={}),)))
    crash = Incident(what="crash", of="cache", at_s=0, for_s=2)
    meters = play(design, SHOP, Scenario(name="crash", incidents=(crash,)), 1).components
    assert meters["catalogue"]["hits"] > 100


def test_a_loose_cache_is_offered_a_wire_from_the_service():
    [problem] = problems(changed(ASIDE, Change(remove=("w3",))), SHOP)
    assert problem.fix_title == "Connect shop to catalogue"


def test_a_design_that_passed_while_its_cache_was_idle_still_passes():
    crash = Scenario(name="crash", incidents=(Incident(what="crash", of="cache"),), p99_ms=2000)
    database = ASIDE.boxes[4].having(size="large")
    verdict = judge(
        changed(ASIDE, Change(boxes=(database,))), replace(SHOP, days=(crash,)), (1,), explain=False
    )
    assert verdict.met
    assert WITHOUT_CACHE_ASIDE in verdict.text
