"""Marks, measurements and explanations."""

import json

import pytest
from msgspec.structs import replace

from labs.catalog.studio.design import Change, changed
from labs.catalog.studio.prices import quote
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.studio import edits, scenario_run
from labs.studio.advisor import advise
from labs.studio.judge import judge
from labs.studio.library import briefs, reference
from labs.studio.scenario_run import play as play_scenario
from tests.studio_cases import SIMPLE_BRIEF, SIMPLE_DESIGN, drawing, lacking

pytestmark = pytest.mark.slow

SHOP, DESIGN = SIMPLE_BRIEF, SIMPLE_DESIGN
TICKETS = replace(briefs()["ticket-sale"], days=())


@pytest.mark.quick
@pytest.mark.parametrize("sample", [1, 30])
def test_what_is_measured_agrees_with_the_envelope(sample):
    """A sample multiplies requests and bytes, but no machine."""
    brief = replace(SHOP, days=(), scale=10, sample=sample)
    verdict = judge(DESIGN, brief, range(10), explain=False)
    rate = sample * 10 * 20 * sum(SHOP.users[0].hours) / 2400
    stored_gb, sent = rate / 5 * 500 * 86_400 * 365 / 1e9, rate * (0.8 * 8000 + 0.2 * 2000)
    cost = 10 * 5 * 730 * 0.0816 + stored_gb * 0.115 + sent * 730 * 3600 / 1e9 * 0.09
    assert verdict.cost_dollars == pytest.approx(cost, rel=0.005 if sample == 1 else 0.03)
    assert verdict.measured == pytest.approx(
        {
            "requests_per_s": rate,
            "storage_gb": stored_gb,
            "bandwidth_mbit_per_s": sent * 8 / 1e6,
            "machines": 20,
            "cost_dollars": cost,
        },
        rel=0.05,
    )


@pytest.mark.quick
@pytest.mark.parametrize(("budget", "mark"), [(400, 100), (290, 90), (161, 50), (9, 2)])
def test_the_mark_falls_with_the_multiple_of_the_budget(budget, mark):
    brief = replace(SHOP, days=(), budget_dollars=budget)
    assert judge(DESIGN, brief, (1,), explain=False).mark_percent == mark


def test_a_near_miss_within_the_budget_beats_a_wide_miss_and_36_times_the_budget():
    near = drawing("people s:functions db:database", "people-s s-db", s={"at_once": 200})
    wide = changed(DESIGN, Change(boxes=(DESIGN.boxes[1].having(size="small"),)))
    near, wide = (judge(one, SHOP, explain=False) for one in (near, wide))
    costly = judge(DESIGN, replace(SHOP, budget_dollars=9), (1,), explain=False)
    assert costly.met and "cold start at s" in near.days[-1].cause
    assert costly.mark_percent < wide.mark_percent < near.mark_percent < 50


@pytest.mark.parametrize(("hours", "billed"), [(None, 12), (0, 0), (365, 365)])
def test_a_spike_is_billed_for_its_hours_of_a_month(hours, billed):
    brief = replace(SHOP, sample=100, days=(replace(SHOP.days[0], hours_per_month=hours),))
    usual, verdict = (judge(DESIGN, one, explain=False) for one in (replace(brief, days=()), brief))
    more = (2 * 20 + 10 * 80) / 12 / (20 * sum(SHOP.users[0].hours) / 2400) - 1  # requests
    extra = (usual.cost_dollars - 5 * 730 * 0.0816) * more * billed / 730
    assert verdict.cost_dollars - usual.cost_dollars == verdict.days[1].extra_dollars
    assert verdict.days[1].extra_dollars == pytest.approx(extra, rel=0.1)
    assert ("for spikes and floods" in verdict.boxes[0].price) == bool(billed)


@pytest.mark.quick
def test_functions_pay_for_a_sample_once_for_their_work_and_each_time_for_their_wait():
    design = drawing("people s:functions db:database", "people-s s-db")
    one, ten = (
        play_scenario(design, replace(SHOP, scale=100, sample=sample), ORDINARY_DAY, 1).components[
            "s"
        ]
        for sample in (1, 10)
    )
    work_ms, wait_ms = 60, 0.8 * 8 + 0.2 * 20 + 2
    times = (work_ms + 10 * wait_ms) / (work_ms + wait_ms)
    assert ten["time at work"] / one["time at work"] == pytest.approx(times, rel=0.15)


@pytest.mark.quick
def test_the_peak_is_that_of_the_busiest_server_during_the_incident():
    """On pay day a leader has 75 requests a second of 62 ms for 8 cores, and its replica none."""
    brief = briefs()["bank"]
    ledger = play_scenario(reference("bank"), brief, brief.days[0], 1).components["ledger"]
    assert ledger["peak_percent"] == pytest.approx(100 * 75 * 0.0625 / 8, abs=10)


@pytest.mark.quick
def test_workers_take_the_jobs_of_a_queue_in_batches():
    queue = next(one for one in reference("video").boxes if one.part == "queue")
    assert "$0.48 for a million requests" in quote(queue, briefs()["video"])["text"]


def test_the_most_expensive_box_comes_first_with_the_day_that_needs_it():
    known = {}
    verdict = judge(DESIGN, SHOP, (1,), known=known)
    assert [box.id for box in verdict.boxes] == ["shop", "database"]
    assert len(known) == 3, "a passing verdict plays nothing but its scenarios"
    first = advise(DESIGN, SHOP, verdict).steps[0]
    assert "shop: With half of its cores, “The newsletter goes out” would fail" in first


def test_the_order_of_the_scenarios_changes_no_verdict_and_a_miss_is_told_after_one_run():
    small, told = changed(DESIGN, Change(boxes=(DESIGN.boxes[1].having(size="small"),))), []
    verdict = judge(small, SHOP, (1, 2), told.append, first=["gone", "newsletter"])
    assert [(day.name, day.met) for day in told[1].days] == [("newsletter", False)]
    assert "overloaded" in told[-1].days[0].cause
    assert verdict == judge(small, SHOP, (1, 2))


def test_no_component_tells_of_failures_in_a_scenario_that_was_met():
    design, brief = reference("shop"), briefs()["shop"]
    known = {}
    verdict = judge(design, brief, (1,), known=known)
    assert any(run["components"]["shop"]["dropped"] for run in known.values()), "it fell back"
    assert verdict.met and not [box for box in verdict.boxes if "gave up" in box.why]
    failed = judge(
        lacking("shop", "shop", {"size": "small", "machines": 1}), brief, (1,), None, False
    )
    assert any("gave up" in box.why for box in failed.boxes)


def test_a_judgement_goes_on_from_its_stored_runs():
    known, told = {}, []

    def stop(progress):
        if progress.done == 2:
            raise InterruptedError

    with pytest.raises(InterruptedError):
        judge(DESIGN, SHOP, (1,), stop, known=known)
    verdict = judge(DESIGN, SHOP, (1,), told.append, known=json.loads(json.dumps(known)))
    assert verdict == judge(DESIGN, SHOP, (1,))
    assert [scenario.name for scenario in told[0].days] == ["ordinary", "newsletter"]


def test_sending_the_people_away_does_not_help():
    people, shop, _ = DESIGN.boxes
    less = Change(boxes=(people.having(load_percent=0), shop.having(size="small")))
    assert not judge(changed(DESIGN, less), SHOP, (1,), explain=False).met


def test_a_design_without_a_store_gets_nothing():
    verdict = judge(changed(DESIGN, Change(remove=("database",))), SHOP)
    assert (verdict.mark_percent, verdict.days) == (0, ())
    assert "needs a database" in verdict.problems[0].text


def test_no_zone_is_safe():
    design = reference("bank")
    design = changed(design, Change(boxes=(replace(design.boxes[2], zones=("c",)),)))
    assert "Zone c was lost" in judge(design, briefs()["bank"], (1,), explain=False).days[-1].text


def test_a_fallback_does_not_replace_a_provider_on_an_ordinary_day():
    design = reference("sale-day")
    design = changed(design, edits.rewired(design.wires[-1], timeout_ms=10))
    played = play_scenario(design, briefs()["sale-day"], ORDINARY_DAY, 1)
    assert "Only 0 % of the “page” requests were served" in played.result.text


def test_a_run_past_its_limit_is_stopped_and_fails(monkeypatch):
    monkeypatch.setattr(scenario_run, "STEPS_MAX", 100)
    result = play_scenario(DESIGN, SHOP, ORDINARY_DAY, 1).result
    assert not result.met and "too many messages" in result.text


def test_each_box_has_a_reason_of_its_own_and_the_price_that_was_quoted():
    design = lacking("ticket-sale", "database", {"replicas": 0})
    brief = replace(TICKETS, scale=100, sample=1)
    verdict = judge(design, brief, (1,))
    rows = {component.id: component for component in verdict.boxes}
    advice = " ".join(advise(design, brief, verdict).steps)
    assert quote(design.boxes[2], brief)["rent"] == rows["limiter"].cost_dollars == 13_556
    assert "two small machines ($135.56) in each of 100 cells" in rows["limiter"].price
    storage = rows["database"].cost_dollars - 5_957
    assert f"$5,957 for rent and ${storage} for storage" in rows["database"].price
    assert "nothing keeps the data for “buy” and “seats”" in advice
    assert "almost idle" in rows["cashier"].why and "queued jobs for “buy”" in advice


def test_the_reasons_and_the_estimate_give_the_same_numbers():
    design, brief = reference("ticket-sale"), replace(TICKETS, scale=100)
    verdict = judge(design, brief, explain=False)
    why = {component.id: component.why for component in verdict.boxes}["database"]
    assert f"It stores {round(verdict.measured['storage_gb']):,} GB in all" in why
    assert "per second in each of 100 cells" in why
    assert verdict.measured["machines"] == 100 * (5 + 2)  # the limiter has two


@pytest.mark.parametrize(("size", "met"), [("large", True), ("small", False)])
def test_a_needless_box_is_named_only_when_every_day_is_met(size, met):
    design = drawing(
        "people lb:balancer s:service db:database spare:objects",
        "people-lb lb-s s-db",
        s={"size": size},
    )
    verdict = judge(design, SHOP, (1,))
    assert verdict.met == met
    assert any("you may not need it" in one for one in advise(design, SHOP, verdict).steps) == met
    assert any(problem.fix.remove for problem in verdict.problems) == met
