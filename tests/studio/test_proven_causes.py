"""The judge names a cause only if a rerun proves it, and otherwise says what it measured."""

from collections import Counter

import pytest
from msgspec.structs import replace

from academy.studio.scenario_rows import summarise_result
from labs.catalog.studio.design import Change, changed, plain
from labs.studio import edits
from labs.studio.dealt import pools
from labs.studio.judge import REMEDIES_MAX, UNPROVEN, explain_run, judge
from labs.studio.library import briefs, reference
from labs.studio.problems import problems
from labs.studio.repairs import list_repairs
from labs.studio.shop import make_start
from labs.studio.trials import Trials
from tests.studio import near_misses
from tests.studio_cases import lacking

pytestmark = pytest.mark.slow


def explain_scenario(design, brief, name, turn=0):
    trials = near_misses.make_trials(brief)
    [scenario] = [one for one in trials.order_scenarios() if one.name == name]
    return explain_run(trials, design, scenario, trials.play("", design, scenario, turn))


def find_instance(reads):
    return next(
        one
        for one in pools.list_practice()
        if one.traits[:5] == (reads, "later", "optional", "home", "none")
    )


def edit(design, id, **fields):
    [box] = [one for one in design.boxes if one.id == id]
    box = replace(box, zones=fields.pop("zones", box.zones)).having(**fields)
    return changed(design, Change(boxes=(box,)))


def test_a_nearly_overloaded_database_is_named_and_not_a_timeout_beside_it():
    """On this seed the database reaches 94 %, and its queue stays short."""
    instance = find_instance("fresh")
    brief, design = instance.make_brief(), edit(instance.make_witness(), "database", size="small")
    page, *others = brief.requests
    slow = tuple(one for one in brief.days if one.name == "slow-partner")
    brief = replace(brief, requests=(replace(page, data_ms=100), *others), days=slow)
    [partner] = [one for one in design.wires if one.target == "partner"]
    design = changed(design, edits.rewired(partner, timeout_ms=150))
    trials = Trials(brief, (33,), None, {})
    run = trials.play("", design, *slow, 0)
    assert "Database was nearly overloaded" in explain_run(trials, design, *slow, run).cause
    assert "the size medium" in [one.suspect.remedy for one in list_repairs(design, brief, run)]


def test_without_a_proof_the_judge_says_what_it_measured():
    brief = briefs()["shop-10"]
    result = explain_scenario(make_start(brief), brief, "dead-region")
    assert result.cause.startswith(UNPROVEN) and "went down" in result.cause
    assert (result.culprit, result.symptom) == ("", "")


def test_a_verdict_without_reruns_names_no_cause():
    brief = briefs()["shop-1"]
    missed = judge(make_start(brief), brief, (1,), explain=False).days[-1]
    assert missed.cause.startswith(f"{UNPROVEN} Database reached 100 %") and not missed.culprit


def test_replicas_that_share_the_lost_zone_are_told_so():
    design = edit(reference("shop-7"), "database", zones=("a",))
    cause = explain_scenario(design, briefs()["shop-7"], "dead-zone").cause
    assert cause == "Every replica of Database was in the zone that was lost."


def test_single_points_that_only_fail_together_are_named_together():
    design = edit(edit(reference("shop-7"), "database", zones=("a",)), "shop", zones=("a",))
    cause = explain_scenario(design, briefs()["shop-7"], "dead-zone").cause
    assert cause == "Database and Shop had no machine outside the zone that was lost."


def test_a_fallback_on_an_ordinary_day_is_told_why_it_does_not_count():
    design = lacking("shop-2", "shop-reviews", {"timeout_ms": 10})
    result = explain_scenario(design, briefs()["shop-2"], "ordinary")
    assert "an answer without “reviews” does not count as served" in result.text
    assert result.culprit == "shop-reviews"


def test_a_row_names_the_kind_of_request_that_its_percentage_is_about():
    result = explain_scenario(make_start(briefs()["shop-3"]), briefs()["shop-3"], "database-crash")
    assert summarise_result(plain(result)) == f"{result.availability_percent:g} % of “order” served"


def test_a_cache_is_to_be_removed_once_reads_must_be_exact():
    design, exact = find_instance("stale").make_witness(), find_instance("fresh").make_brief()
    [problem] = [one for one in problems(design, exact) if one.box == "cache"]
    assert problem.fix == Change(remove=("cache",)) and "exact" in problem.text


def check_cause(case):
    """Returns where the judge sees the cause, such as at the `changed` component or wire."""
    trials, design, scenario, turn, culprit = case
    run, known = trials.play("", design, scenario, turn), len(trials.known)
    result = explain_run(trials, design, scenario, run)
    assert len(trials.known) - known <= REMEDIES_MAX
    if "struck nothing" in result.cause:
        return "unstruck"
    if not result.culprit:
        assert result.cause == f"{UNPROVEN} {run.measured}" and run.measured
        return "unproven"
    named = (one for one in list_repairs(design, trials.brief, run) if one[0].text == result.cause)
    assert any(trials.play("", one.design, scenario, turn).result.met for one in named)
    return "changed" if result.culprit == culprit else "elsewhere"


@pytest.mark.full
@pytest.mark.parametrize(
    ("list_cases", "least_percent"),
    [(near_misses.list_overloaded, 80), (near_misses.list_broken, 50)],
)
def test_designs_that_are_one_change_from_passing(list_cases, least_percent):
    """Another remedy can be as good as undoing the change, such as a cache for a small database."""
    counts = Counter(map(check_cause, list_cases()))
    print(f"\n{list_cases.__name__}: {dict(counts)}")
    assert counts.total() >= 60
    assert 100 * counts["changed"] >= least_percent * counts.total()
    assert 10 * counts["unproven"] <= counts.total()
