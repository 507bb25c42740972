"""The family of dealt briefs: its certificates, its stories, and what a borrowed design earns."""

import re
from collections import Counter
from itertools import pairwise
from random import Random
from statistics import mean

import pytest
from msgspec.structs import replace

from labs.catalog.studio.board import palette
from labs.catalog.studio.brief import ORDINARY, Brief
from labs.catalog.studio.design import Change, Design, changed, plain, read
from labs.studio import library
from labs.studio.dealt import certification, pools
from labs.studio.dealt.stories import tell_change
from labs.studio.dealt.traits import ALL_MOVES, DEALT_TRAITS, SAFETY_MOVES, VALUES
from labs.studio.dealt.witnesses import Sizes, make_design
from labs.studio.judge import judge, mark_strictly
from labs.studio.ladder import list_open
from labs.studio.locks import find_locked
from labs.studio.problems import problems
from labs.studio.trials import Trials
from labs.studio.verdict import ScenarioResult

INSTANCES, GRADED = pools.list_instances(), pools.list_graded()
SIMPLEST = min(INSTANCES, key=lambda one: (len(one.traits.moves), one.budget_dollars))
COMPONENTS = re.compile(
    r"cach|queue|worker|cdn|balanc|limiter|gateway|fleet|scal|database|replica|follower|leader"
    r"|shard|witness|majority|zone|fallback|timeout|retr|idempot",
    re.IGNORECASE,
)


def test_every_brief_has_a_current_certificate():
    current = {one.traits for one in INSTANCES if one.is_current}
    assert current == set(DEALT_TRAITS), "Run `python -m labs.studio.dealt`."


@pytest.mark.parametrize("name", ["VERSION", "ENGINE_VERSION"])
def test_a_new_judge_outdates_a_certificate(monkeypatch, name):
    monkeypatch.setattr(f"labs.studio.dealt.instances.{name}", 1000)
    assert not SIMPLEST.is_current


def test_one_brief_is_certified_again_and_passes_after_it_was_stored():
    assert certification.certify(SIMPLEST.traits) == SIMPLEST
    stored = read(plain(SIMPLEST.make_brief(SIMPLEST.seeds[1])), Brief)
    verdict = judge(SIMPLEST.make_witness(), stored)
    assert (verdict.mark_percent, verdict.seeds) == (100, SIMPLEST.seeds[1])
    for empty in (Design(), library.starter(stored)):
        assert judge(empty, stored).mark_percent == 0


def test_a_brief_with_a_needless_move_is_not_certified(monkeypatch):
    values = VALUES["users"]
    monkeypatch.setitem(values, "home", values["overseas"])
    with pytest.raises(certification.NotCertified, match="without the move cdn"):
        certification.certify(SIMPLEST.traits)


def test_every_brief_tests_for_split_brain_and_pays_for_a_majority():
    for instance in INSTANCES:
        brief = instance.make_brief()
        assert "never have two versions" in brief.story and brief.objectives.no_split_brain
        assert "cut-leader" in {one.what for day in brief.days for one in day.incidents}
        [database] = [one for one in instance.make_witness().boxes if one.part == "database"]
        assert (database["failover"], database["witness"]) == ("majority", "london")


@pytest.mark.parametrize(
    ("lacking", "name", "harm"),
    [
        ("majority", "partition", "two leaders at once"),
        ("majority", "partition", "of the acknowledged writes"),
        ("standby", "zone", "workers were too late"),
    ],
)
def test_a_design_without_a_safeguard_breaks_its_clients_promise(lacking, name, harm):
    instance = next(one for one in GRADED if "standby" in one.traits.moves)
    brief = instance.make_brief()
    design = make_design(brief, instance.traits.moves - {lacking}, instance.sizes)
    scenario, run = Trials(brief, brief.seeds, None, {}).find_miss(design, [name])
    assert scenario.name == name and harm in run.result.text


def test_marks_have_sixty_different_answers_that_practice_never_shows():
    answers = {one.traits.moves for one in GRADED}
    assert len(answers) == len(GRADED) >= 60
    assert answers.isdisjoint(one.traits.moves for one in pools.list_practice())
    assert len({one.code for one in INSTANCES}) == len(INSTANCES)


def test_a_key_decides_the_deal_and_keys_reach_every_instance_and_its_seeds():
    deals = [pools.deal(f"key {number}") for number in range(1500)]
    assert pools.deal("key 0") == deals[0]
    dealt = {(instance.code, brief.seeds) for instance, brief in deals}
    assert dealt == {(one.code, seeds) for one in GRADED for seeds in one.seeds}


@pytest.mark.parametrize("is_easy", [False, True])
def test_practice_repeats_no_brief_and_changes_one_trait_within_its_own_pool(is_easy):
    pool, had = [one for one in pools.list_practice() if one.traits.is_easy == is_easy], []
    for key in map(str, range(len(pool))):
        first, brief = pools.deal_practice(key, is_easy, had)
        second, later = pools.deal_change(key, first)
        had.append(first.code)
        assert second in pool and (later.title, later.slug) == (brief.title, pools.PRACTICE_SLUG)
        change = tell_change(first.traits, second.traits, later)
        assert f"${later.budget_dollars:,}" in change and not COMPONENTS.search(change)
    assert sorted(had) == sorted(one.code for one in pool)
    assert pools.deal_practice("once more", is_easy, had).instance in pool


@pytest.mark.parametrize("pool", [GRADED, pools.list_practice()], ids=["marks", "practice"])
def test_businesses_take_turns(pool):
    used, titles = ["a code that has left the pool"], []
    for key in map(str, range(24)):
        instance, brief = pools.deal(key, pools.list_unfamiliar(pool, used))
        used.append(instance.code)
        titles.append(brief.title)
    assert len(set(used)) == len(used) and set(Counter(titles).values()) == {8}
    assert all(one != other for one, other in pairwise(titles))


@pytest.mark.parametrize(
    ("move", "target", "settings", "key", "is_rejected"),
    [
        ("", "database", {"attempts": 2}, "none", True),
        ("", "service", {"attempts": 2}, "per-attempt", True),
        ("", "payment", {"hedge_ms": 100}, "none", True),
        ("queue", "database", {}, "none", True),
        ("queue", "database", {"attempts": 2}, "per-operation", False),
        ("", "partner", {"attempts": 2}, "none", False),  # only reads go there
    ],
)
def test_a_design_that_can_repeat_a_write_needs_a_key(move, target, settings, key, is_rejected):
    instance = next(one for one in GRADED if one.traits.payment == "later")
    brief = instance.make_brief()
    design = make_design(brief, {move}, instance.sizes)
    clients = next(one for one in design.boxes if one.part == "people").having(idempotency_key=key)
    wire = replace(next(one for one in design.wires if one.target == target), settings=settings)
    design = changed(design, Change(boxes=(clients,), wires=(wire,)))
    blocking = [one for one in problems(design, brief) if one.blocks]
    assert [one.box for one in blocking] == [clients.id] * is_rejected
    for problem in blocking:
        assert not any(one.blocks for one in problems(changed(design, problem.fix), brief))
    assert not any(one.blocks for one in problems(design, replace(brief, marks_strictly=False)))


def test_a_story_has_every_judged_number_and_names_no_component():
    for instance in INSTANCES:
        brief = read(plain(instance.make_brief()), Brief)
        page, write, _ = brief.requests
        wanted = [f"{brief.objectives.p99_ms:,} ms", f"${brief.budget_dollars:,}"]
        wanted += [f"{ms} ms" for kind in (page, write) for ms in (kind.work_ms, kind.data_ms)]
        wanted += [f"{one.work_ms} ms" for one in brief.providers]
        wanted += [f"{write.later_s} seconds"] * bool(write.later_s)
        wanted += [f"{page.stale_s // 60} minutes"] * bool(page.stale_s)
        for day in brief.days:
            [incident] = day.incidents
            wanted += [f"{incident.times} times"] * (incident.what in ("slow", "spike", "flood"))
            wanted += [f"{day.p99_ms / 1000:g} seconds"] if day.p99_ms else []
            wanted += [f"after {day.recovery_s} seconds"] if day.recovery_s else []
            if incident.what == "dead-zone":
                wanted += [f"power for {day.seconds - incident.at_s} seconds"]
            wanted += ["lose touch"] * (incident.what == "cut-leader")
        assert not brief.not_judged, "The story must tell what the judge assumes."
        assert [words for words in wanted if words not in brief.story] == []
        assert not COMPONENTS.search(" ".join([brief.story, *(day.title for day in brief.days)]))
        assert brief.public() == brief
    assert len({one.make_brief().story for one in INSTANCES}) == len(INSTANCES)
    assert min(Counter(one.make_brief().title for one in GRADED).values()) >= 20


def test_a_witness_needs_only_what_the_board_for_its_brief_offers():
    for instance in pools.list_practice():
        chapter = library.briefs()["shop-6" if instance.traits.is_easy else "shop-9"]
        witness = instance.make_witness()
        assert {box.region for box in witness.boxes} == {palette(instance.make_brief())["region"]}
        boxes = tuple(replace(box, region="washington") for box in witness.boxes)
        assert not list(find_locked(replace(witness, boxes=boxes), chapter)), list_open(chapter)


@pytest.mark.parametrize(
    ("missed", "cost", "mark"),
    [
        ((), 1000, 100),
        ((), 1010, 75),
        ((), 1040, 0),
        ((), 5000, 0),
        (("rush",), 500, 30),
        (("rush",), 1020, 15),
        (("rush", "zone"), 500, 0),
        ((ORDINARY,), 500, 0),
    ],
)
def test_the_strict_mark(missed, cost, mark):
    numbers = ("seed", "p99_ms", "p99_ms_max", "lost_writes", "late_jobs")
    rest = dict.fromkeys((*numbers, "availability_percent", "availability_percent_min"), 0)
    results = [
        ScenarioResult(name=name, title="", text="", met=name not in missed, **rest)
        for name in (ORDINARY, "rush", "zone")
    ]
    assert mark_strictly(results, cost, 1000) == mark


def compute_mark(instance, moves, sizes, timeout_ms=None):
    """The mark of a design whose providers are renamed for this instance, as a student would do.
    It saves the further runs of a design that has already earned 0.
    """
    brief, known = instance.make_brief(), {}
    design = make_design(brief, moves, sizes)
    if timeout_ms:
        wire = next(one for one in design.wires if one.target == "partner")
        patient = replace(wire, settings=wire.settings | {"timeout_ms": timeout_ms})
        design = changed(design, Change(wires=(patient,)))
    trials, results = Trials(brief, brief.seeds, None, known), []
    for scenario in trials.order_scenarios():
        results.append(trials.play("", design, scenario, 0).result)
        if not mark_strictly(results, 0, brief.budget_dollars):
            return 0
    return judge(design, brief, explain=False, known=known).mark_percent


@pytest.mark.full
@pytest.mark.parametrize("instance", INSTANCES, ids=lambda one: one.code)
def test_the_certificate_still_holds(instance):
    assert certification.certify(instance.traits) == instance


@pytest.mark.full
def test_a_class_that_swaps_designs_gains_under_five_points():
    """The worst case: the copier would have earned 0, and the classmate's design is perfect."""
    dice, marks = Random(1), []
    for own in GRADED:
        others = dice.sample([one for one in GRADED if one != own], 4)
        marks += [compute_mark(own, one.traits.moves, one.sizes) for one in others]
    print(f"swapped: mean {mean(marks):.1f}, {marks.count(100)} of {len(marks)} pass")
    assert mean(marks) < 5
    assert marks.count(100) < 0.05 * len(marks)


@pytest.mark.full
def test_everything_on_earns_under_a_fifth_even_at_the_best_sizes():
    marks = []
    for instance in GRADED:
        _, database, caches = instance.sizes
        harmful = {"fallback"} - instance.traits.moves
        sizes = Sizes(2, "medium" if database == "small" else database, max(1, caches))
        marks.append(compute_mark(instance, ALL_MOVES - harmful, sizes))
    print(f"everything on: mean {mean(marks):.1f}, at most {max(marks)}")
    assert max(marks) < 20


@pytest.mark.full
@pytest.mark.parametrize("paid", [{"cache", "queue", "cdn"}, {"cache", "cdn"}], ids=len)
def test_one_good_design_for_every_brief_earns_little(paid):
    """It has a majority, each move that costs no rent, and a timeout that suits both partners."""
    moves = {*SAFETY_MOVES, "fleet", "zones", "retries", "fallback", *paid}
    marks = [compute_mark(one, moves, Sizes(2, "small", 1), timeout_ms=600) for one in GRADED]
    print(f"generic, with {sorted(paid)}: mean {mean(marks):.1f}, {marks.count(100)} pass")
    assert mean(marks) < 10
