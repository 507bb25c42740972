"""The search for a design's limits and for its nights, and the scenarios that it needs."""

import random

import pytest
from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Incident
from labs.catalog.studio.design import Change, Component, changed, plain, read
from labs.studio import edits, library
from labs.studio.incidents import own_shop
from labs.studio.incidents.files import Setting, configure
from labs.studio.judge import SEEDS, judge
from labs.studio.ladder import list_chapters, list_open, read_solution
from labs.studio.scenario_run import play
from labs.studio.search.faults import KINDS, write_scenario
from labs.studio.search.growth import LEVEL_MAX, get_size
from labs.studio.search.landmarks import compute_landmark, read_landmarks
from labs.studio.search.limits import find_limits
from labs.studio.search.nights import (
    Finding,
    add_nights,
    find_night,
    write_night,
)
from labs.studio.trials import Trials

SHOP = library.briefs()["shop-6"]
OURS = read_solution("shop-6").design
# With one scenario, and payments that are soon late, a search is quick.
PAGE, ORDER = SHOP.requests
CALM = replace(SHOP, days=SHOP.days[:1], requests=(PAGE, replace(ORDER, later_s=8)))
LATER = [brief.slug for brief in list_chapters()[6:]]


def list_others(*kinds):
    return [kind for kind in KINDS if kind not in kinds]


def test_the_margin_is_where_the_cores_run_out_and_a_lone_database_has_none_to_lose():
    brief, design = library.briefs()["shop-0"], read_solution("shop-0").design
    limits = find_limits(design, brief)
    # A mean request takes 20 ms of the database, so its two cores serve 100 a second.
    work_ms = sum(one.share * one.data_ms for one in brief.requests)
    capacity = 2000 * sum(one.share for one in brief.requests) / work_ms
    assert abs(limits.healthy.times - capacity / brief.users[0].peak_per_s) <= 1
    assert limits.degraded.times == 0 and "Database went down" in limits.degraded.result.cause
    scenario, result = limits.healthy.scenario, limits.healthy.result
    assert scenario.incidents[0].times == limits.healthy.times + 1
    assert play(design, brief, scenario, result.seed, result.turn).result.text == result.text


def test_after_the_grace_a_late_answer_is_a_failure_and_before_it_nothing_counts():
    slow = Incident(what="slow", of="reviews", times=8)
    hurried = replace(SHOP, objectives=replace(SHOP.objectives, p99_ms=200))
    lasting = play(OURS, hurried, write_scenario("", 1, slow, 3), 1).result
    assert lasting.availability_percent < 50 and "served in time" in lasting.text
    passing = play(OURS, hurried, write_scenario("", 1, replace(slow, for_s=2), 3), 1).result
    assert passing.met


def test_a_night_is_survived_neither_by_renaming_nor_by_a_decoy_nor_by_striking_nothing():
    def is_met(design, kind):
        trials, scenario = Trials(CALM, SEEDS, None, {}), write_night(kind, 2, CALM)
        turns = range(trials.count_turns(design, scenario))
        return all(trials.play("", design, scenario, turn).result.met for turn in turns)

    decoy = changed(OURS, Change(boxes=(Component(id="a", part="service"),)))
    assert not is_met(decoy, "slow-machine")
    assert is_met(configure(decoy, (Setting("shop", "machines", 6),)), "slow-machine")
    workers = next(one for one in OURS.boxes if one.id == "workers")
    disguised = changed(OURS, Change(boxes=(replace(workers, part="service", name="Tea"),)))
    assert not is_met(disguised, "dead-worker")
    assert is_met(OURS, "lost-cache")
    assert not is_met(changed(OURS, Change(remove=("cache",))), "lost-cache")


def test_a_machine_that_answers_with_errors_needs_retries():
    scenario = write_night("failing-machine", 1, SHOP)
    assert play(OURS, SHOP, scenario, 1).result.met
    wire = next(one for one in OURS.wires if one.id == "balancer-shop")
    run = play(changed(OURS, edits.rewired(wire, attempts=1)), SHOP, scenario, 1)
    assert not run.result.met and "answered with errors" in run.suspects[0].text


def check_fairness(night, design, brief, known, replayed=()):
    """Runs are deterministic, so the judge may take those that are `known`."""
    for seed in SEEDS:
        assert not play(design, brief, night.scenario, seed, night.turn).result.met
    opened = {name.partition(".")[2] for name in list_open(brief).settings}
    assert night.mitigation and {one.name for one in night.mitigation} <= opened
    judged = read(plain(add_nights(brief, [*replayed, night.scenario], night.level)), Brief)
    verdict = judge(night.repair, judged, explain=False, known=known)
    assert verdict.mark_percent == 100
    assert verdict.cost_dollars == night.repair_dollars <= night.budget_dollars


@pytest.mark.full
def test_a_night_of_a_new_kind_is_fair_and_a_resumed_search_plays_no_run_again(monkeypatch):
    known, reports = {}, []
    had = list_others("dead-worker")
    found = find_night(OURS, CALM, had, progress=reports.append, known=known)
    night = found.night
    assert (night.kind, night.struck) == ("dead-worker", "workers")
    assert night.mitigation == (Setting("workers", "machines", 2),)
    assert read(plain(found), Finding) == found
    check_fairness(night, OURS, CALM, known)
    assert reports and not any("worker" in one.text for one in reports)
    assert find_night(OURS, CALM, had, progress=pytest.fail, known=plain(known)) == found
    plan = own_shop.plan_night(OURS, CALM, night.scenario, night.turn)
    assert plan.trouble == ((8, "crash", {"node": ["workers.1"]}),)
    for check in ("is_calm", "is_paged", "is_prevented", "is_mitigated"):
        with monkeypatch.context() as patch:
            patch.setattr(own_shop, check, lambda plan: False)
            patch.setattr("labs.studio.search.nights.TRIES_MAX", 1)
            assert not find_night(OURS, CALM, accepted=had, known=dict(known)).night, check


@pytest.mark.full
def test_an_outage_without_an_affordable_repair_is_no_night_and_the_search_says_so():
    known = {}
    poor, skipped = replace(CALM, budget_dollars=240), list_others("dead-worker")
    assert find_night(OURS, poor, accepted=skipped, known=known) == Finding(
        None,
        (
            "A dead worker: An outage at the peak, but the judge found no repair that the open "
            "settings and $480 a month allow.",
        ),
    )
    assert (
        find_night(OURS, poor, level=1, accepted=skipped, known=known).night.budget_dollars == 660
    )


def test_every_chapter_can_take_three_nights_of_the_largest_size():
    for brief in list_chapters()[6:]:
        night = write_night("retry-storm", get_size(brief, LEVEL_MAX).load, brief)
        assert len(read(plain(add_nights(brief, [night] * 3, LEVEL_MAX)), Brief).days) > 3


def vary(seed):
    """One of our later designs with other settings, which the judge still accepts."""
    draw = random.Random(seed)
    brief = library.briefs()[LATER[seed % len(LATER)]]
    solution, opened = read_solution(brief.slug), list_open(brief).settings
    values = {
        "machines": (1, 2, 3, 4), "most": (5, 8), "busy_percent": (40, 60), "size": ("medium",),
        "at_once": (4, 10), "ttl_s": (60, 300), "timeout_ms": (700, 1500), "attempts": (2, 4),
        "budget_percent": (0, 20, 50), "breaker_failures": (20,), "replica_reads": (False,),
        "rule": ("least-connections", "random"),
    }  # fmt: skip
    while True:
        design = draw.choice((solution.design, solution.alternative))
        owners = [(one.id, one.part) for one in design.boxes]
        owners += [(one.id, "wire") for one in design.wires]
        choices = [
            (id, name) for id, part in owners for name in values if f"{part}.{name}" in opened
        ]
        settings = (Setting(*one, draw.choice(values[one[1]])) for one in draw.sample(choices, 3))
        varied, known = configure(design, tuple(settings)), {}
        is_met = not Trials(brief, SEEDS, None, known).find_miss(varied)
        if is_met and judge(varied, brief, explain=False, known=known).mark_percent == 100:
            return varied, brief, known


def check_search(design, brief, first, known):
    found = find_night(design, brief, list_others(first), known=known)
    print(brief.slug, found.night and (found.night.kind, found.night.load), *found.tried)
    if found.night:
        check_fairness(found.night, design, brief, known)
    else:
        assert len(found.tried) == len(KINDS)


@pytest.mark.full
@pytest.mark.parametrize("which", ["design", "alternative"])
@pytest.mark.parametrize("slug", LATER)
def test_each_of_our_later_designs_has_a_fair_night_or_none(slug, which):
    check_search(getattr(read_solution(slug), which), library.briefs()[slug], "slow-machine", {})


@pytest.mark.full
@pytest.mark.parametrize("seed", range(20))
def test_a_variation_of_our_designs_has_a_fair_night_or_none(seed):
    design, brief, known = vary(seed)
    check_search(design, brief, list(KINDS)[seed % len(KINDS)], known)


@pytest.mark.full
def test_five_nights_on_one_shop_show_four_kinds():
    design, nights = OURS, []
    while len(nights) < 5:
        replayed = [one.scenario for one in nights[-2:]]
        had, known = [one.kind for one in nights], {}
        nights.append(find_night(design, SHOP, had, replayed=replayed, known=known).night)
        check_fairness(nights[-1], design, SHOP, known, replayed)
        design = nights[-1].repair
    assert len({one.kind for one in nights}) >= 4


def test_every_chapter_has_a_landmark_within_its_budget():
    assert all(
        read_landmarks()[one.slug].cost_dollars <= one.budget_dollars for one in list_chapters()
    )


@pytest.mark.full
@pytest.mark.parametrize("brief", list_chapters(), ids=lambda brief: brief.slug)
def test_the_stored_landmarks_are_current(brief):
    """If not, run `python -m labs.studio.search.landmarks`."""
    assert read_landmarks()[brief.slug] == compute_landmark(brief)
