"""The promises of a run and the result of a rehearsal agree with the judge."""

import pytest
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.design import Change, changed, plain
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.engine.testing import play
from labs.studio.library import briefs, list_standalone, reference
from labs.studio.scenario_run import play as play_scenario
from tests.studio_cases import SIMPLE_BRIEF, SIMPLE_DESIGN

pytestmark = pytest.mark.quick

S = 1_000_000
SHOP, DESIGN = replace(SIMPLE_BRIEF, days=SIMPLE_BRIEF.days[:1]), SIMPLE_DESIGN
SMALL = changed(DESIGN, Change(boxes=(DESIGN.boxes[1].having(size="small"),)))
REHEARSE = ("rehearse", {"day": 1})


def run(design, brief, seconds, *script):
    """The last day of the brief is open."""
    brief = replace(brief, days=(replace(brief.days[-1], hidden=False),))
    return play(LAB, seconds * S, script, board.parameters(design, brief), 1)


def shown(played):
    return next(iter(played.simulation.processes.values())).snapshot


@pytest.mark.slow
@pytest.mark.parametrize("slug", [*list_standalone(), "free-play"])
def test_a_reference_design_keeps_every_promise_on_an_ordinary_day_and_a_hard_one(slug):
    brief = briefs()[slug]
    played = run(reference(slug), brief, 40 + brief.days[-1].seconds, (25 * S, *REHEARSE))
    assert not played.violations()
    assert shown(played)["rehearsal"] == "met"


def test_a_design_that_serves_nobody_breaks_the_promise_long_before_the_day_is_over():
    assert (
        "objectives-met" in run(changed(DESIGN, Change(remove=("database",))), SHOP, 3).violations()
    )


@pytest.mark.parametrize("less_ms", [0, 1])
def test_the_promise_breaks_at_the_same_millisecond_as_the_judge(less_ms):
    p99_ms = play_scenario(DESIGN, SHOP, SHOP.days[-1], 1).result.p99_ms
    brief = replace(SHOP, days=(replace(SHOP.days[-1], p99_ms=p99_ms - less_ms),))
    assert bool(run(DESIGN, brief, 14, (0, *REHEARSE)).violations()) == bool(less_ms)


def test_a_result_stays_until_the_next_rehearsal_which_is_judged_by_itself():
    assert shown(run(SMALL, SHOP, 24, (0, *REHEARSE)))["rehearsal"] == "missed"
    mend = (20 * S, "edit", {"change": plain(Change(boxes=DESIGN.boxes))})
    played = run(SMALL, SHOP, 40, (0, *REHEARSE), mend, (24 * S, *REHEARSE))
    assert (shown(played)["rehearsal"], len(played.notes("rehearsed"))) == ("met", 2)


@pytest.mark.parametrize("action", ["spike", "flood", "rehearse", "restart_all"])
def test_a_run_remembers_that_its_load_was_not_ordinary(action):
    played = run(DESIGN, SHOP, 3, (0, action, {"seconds": 1}))
    assert shown(played)["usual_load"] == (action == "restart_all")


def test_a_rehearsed_ordinary_day_counts_each_customer_and_ends_like_the_judges():
    played = run(DESIGN, SHOP, 26, (0, "rehearse", {"day": 0}))
    judged, people = play_scenario(DESIGN, SHOP, ORDINARY_DAY, 1), shown(played)
    assert (people["rehearsal"], people["rehearsal_over"]) == ("met", True)
    assert f"p99 of {judged.result.p99_ms:,} ms" in people["rehearsal_text"]
    counted = sum(people[f"rehearsal_{name}"] for name in ("served", "slow", "failed"))
    assert counted == judged.components[DESIGN.boxes[0].id]["requests"]
