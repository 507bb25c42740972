"""The shop's chapters: what each opens, and how a design gets from one into the next."""

import json
from itertools import combinations, pairwise
from pathlib import Path

import pytest
from msgspec import UNSET
from msgspec.structs import replace

from labs.catalog.studio.design import (
    COMPONENTS_MAX,
    Change,
    Component,
    Design,
    Wire,
    changed,
    plain,
)
from labs.studio import library
from labs.studio.brief_text import BriefError, parse_brief
from labs.studio.editions import get_start_percent
from labs.studio.judge import judge
from labs.studio.ladder import FOLDER
from labs.studio.problems import problems
from labs.studio.shop import (
    carry,
    is_overlap,
    list_chapters,
    list_open,
    make_start,
    read_solution,
)
from tests.studio_cases import drawing

pytestmark = pytest.mark.quick

CHAPTERS = list_chapters()
each_chapter = pytest.mark.parametrize("brief", CHAPTERS, ids=lambda brief: brief.slug)


def list_blocking(design, brief):
    return [one for one in problems(design, brief) if one.blocks]


def list_overlaps(design):
    return [(a.id, b.id) for a, b in combinations(design.boxes, 2) if is_overlap(a, b)]


def list_callers(design, part):
    parts = {one.id: one.part for one in design.boxes}
    return sorted(wire.source for wire in design.wires if parts[wire.target] == part)


def test_each_lesson_has_a_chapter_in_the_library():
    assert [(one.slug, one.chapter.lesson) for one in CHAPTERS] == [
        (f"shop-{number}", f"8.{number}") for number in range(11)
    ]
    assert library.starter(library.briefs()["shop-3"]) == make_start(CHAPTERS[3])
    assert library.reference("shop-3") == read_solution("shop-3").design
    assert list_open(CHAPTERS[0]).parts == ("balancer", "service", "database")


@each_chapter
def test_a_chapter_hides_no_scenario_and_holds_nothing_of_our_solution(brief):
    solution, told = read_solution(brief.slug), json.dumps(plain(brief), ensure_ascii=False)
    assert brief.public() == brief and 2 <= len(brief.chapter.hints) <= 3
    assert not [one for one in (solution.reasons, solution.cost) if one[:40] in told]


@each_chapter
def test_our_designs_are_tidy_and_use_only_what_is_open(brief):
    solution = read_solution(brief.slug)
    for design in (solution.design, solution.alternative):
        assert problems(design, brief) == [] and list_overlaps(design) == []
        assert all(one.name for one in design.boxes)
    assert carry(make_start(brief), brief) == make_start(brief)
    assert problems(make_start(brief), brief) == []


def list_choices(design):
    """The ids of its components, and the settings that it has made."""
    made = ((one.id, name) for one in (*design.boxes, *design.wires) for name in one.settings)
    return {one.id for one in design.boxes} | set(made)


def test_our_designs_keep_what_earlier_chapters_taught():
    """Two chapters give something up, and their tasks ask for that."""
    designs = {one.slug: read_solution(one.slug).design for one in CHAPTERS}
    lost = {
        slug: list_choices(before) - list_choices(after)
        for (_, before), (slug, after) in pairwise(designs.items())
    }
    assert {slug: choices for slug, choices in lost.items() if choices} == {
        "shop-3": {"cache", ("cache", "ttl_s")},
        "shop-10": {("database", "replicas")},
    }


@pytest.mark.parametrize("brief", CHAPTERS[6:], ids=lambda brief: brief.slug)
def test_our_later_designs_retry_within_a_budget_and_limit_each_user(brief):
    solution = read_solution(brief.slug)
    for design in (solution.design, solution.alternative):
        [retrying] = [one for one in design.wires if one["attempts"] > 1]
        assert retrying["budget_percent"]
        assert all(one["requests"] == 1 for one in design.boxes if one.part == "gateway")


def test_the_first_three_chapters_are_gentle_and_the_capstone_starts_without_london():
    assert [one.chapter.unguided for one in CHAPTERS] == [False] * 3 + [True] * 8
    assert all(one.aims_incidents for one in CHAPTERS)
    assert {one.region for one in make_start(CHAPTERS[-1]).boxes} == {"washington"}


def test_an_assignment_keeps_the_start_percent_of_its_edition():
    first = replace(CHAPTERS[4], chapter=replace(CHAPTERS[4].chapter, start_percent=UNSET))
    assert get_start_percent(first) == 41 != get_start_percent(CHAPTERS[4])
    assert get_start_percent(library.briefs()["bank"]) == 0


def test_a_service_without_a_database_is_told_which_wire_it_lacks():
    design = drawing(
        "people lb:balancer s:service t:service db:database", "people-lb lb-s lb-t s-db"
    )
    [problem] = problems(design, CHAPTERS[0])
    assert problem.text.startswith("t has no wire to db") and not problem.blocks
    assert problems(changed(design, problem.fix), CHAPTERS[0]) == []


def test_a_service_that_nothing_calls_is_told_its_price():
    design = drawing("people s:service t:service db:database", "people-s s-db t-db")
    assert "You still pay $60 a month" in problems(design, CHAPTERS[0])[0].text


def test_workers_without_a_wire_are_led_to_the_step_that_may_wait():
    design = changed(library.reference("shop-4"), Change(remove=("workers-payment",)))
    design = changed(design, Change(wires=(Wire(id="w", source="shop", target="payment"),)))
    assert [one.fix_title for one in problems(design, CHAPTERS[4])] == [
        "Connect Workers to Payment"
    ]


def test_writes_through_the_only_cache_get_advice():
    design = drawing("people s:service cache db:database", "people-s s-cache cache-db")
    [problem] = problems(design, CHAPTERS[1])
    assert "Every “order” passes through cache" in problem.text and not problem.blocks
    assert problems(changed(design, problem.fix), CHAPTERS[1]) == []


def test_a_chapters_fields_leave_stored_verdicts_current():
    assert "chapter" not in plain(library.briefs()["bank"])
    assert CHAPTERS[0].without_words() == replace(CHAPTERS[0], chapter=UNSET).without_words()


@pytest.mark.parametrize(
    ("right", "wrong", "said"),
    [
        ("trouble: crash", "trouble: fire", "`trouble` is 'fire'"),
        ("[balancer,", "[balancers,", "'balancers'"),
        ("service.machines", "service.copies", "'service.copies'"),
    ],
)
def test_a_chapter_that_names_something_unknown_is_refused(right, wrong, said):
    text = (FOLDER / "chapters" / "shop-0.yaml").read_text(encoding="utf-8")
    with pytest.raises(BriefError, match=said):
        parse_brief(text.replace(right, wrong))


@pytest.mark.parametrize(
    ("id", "fields", "said"),
    [
        ("shop", {"part": "functions", "settings": {}}, "“Functions”, which is not open"),
        ("shop", {"zones": ("a", "b")}, "Shop sets “Zones”, which is not open"),
        ("balancer", {"region": "london"}, "sets “Region”"),
        ("database", {"settings": {"shards": 2, "replicas": 1}}, "“Shards” and “Followers”"),
        ("people", {"settings": {"idempotency_key": "per-operation"}}, "“Idempotency key”"),
        ("balancer-shop", {"settings": {"attempts": 2}}, "to Shop sets “Attempts”"),
    ],
)
def test_the_judge_names_what_is_not_open_yet(id, fields, said):
    ours = library.reference("shop-0")
    boxes, wires = (
        tuple(replace(one, **fields) for one in group if one.id == id)
        for group in (ours.boxes, ours.wires)
    )
    design = changed(ours, Change(boxes=boxes, wires=wires))
    verdict = judge(design, CHAPTERS[0])
    assert (verdict.mark_percent, verdict.days) == (0, ())
    assert said in verdict.problems[0].text
    fixed = changed(design, verdict.problems[0].fix)
    assert not [one for one in problems(fixed, CHAPTERS[0]) if "not open" in one.text]
    assert list_blocking(design, replace(CHAPTERS[0], chapter=UNSET)) == []


def test_a_default_value_and_the_load_of_ones_own_runs_are_never_locked():
    design = drawing(
        "people s:service db:database",
        "people-s s-db",
        people={"load_percent": 300},
        db={"shards": 1},
    )
    assert problems(design, CHAPTERS[0]) == []


@pytest.mark.parametrize(
    ("boxes", "wires", "title"),
    [
        ("lb:balancer", "people-lb lb-s", "Remove the wire that bypasses lb"),
        ("t:service", "people-t t-db", "Put a load balancer in between"),
    ],
)
def test_two_addresses_are_joined_without_dns_in_a_chapter(boxes, wires, title):
    design = drawing(f"people s:service db:database {boxes}", f"people-s s-db {wires}")
    problem = problems(design, CHAPTERS[0])[0]
    assert problem.fix_title == title
    assert problems(changed(design, problem.fix), CHAPTERS[0]) == []


def test_a_new_provider_is_wired_to_each_service_and_not_to_a_cache_or_workers():
    design = drawing(
        "people lb:balancer s:service t:service reviews:cache db:database",
        "people-lb lb-s lb-t s-reviews t-reviews reviews-db s-db t-db",
    )
    carried = carry(design, CHAPTERS[2])
    assert list_callers(carried, "provider") == ["s", "t"]
    assert {one.id for one in design.boxes} < {one.id for one in carried.boxes}
    assert problems(carried, CHAPTERS[2]) == list_overlaps(carried) == []
    assert carry(carried, CHAPTERS[2]) == carried


def test_the_first_editions_standby_replicates_a_database_of_any_shape():
    text = (Path(__file__).parent / "former_capstone.yaml").read_text(encoding="utf-8")
    carried = carry(read_solution("shop-9").alternative, parse_brief(text))
    [standby] = [one for one in carried.boxes if one.part == "database" and one.region == "london"]
    assert (standby["shards"], standby["replicas"]) == (3, 1)
    assert list_callers(carried, "database") == ["database", "shop", "standby"]


def test_a_carried_design_keeps_the_places_that_do_not_overlap():
    design = library.reference("shop-0")
    moved = replace(design.boxes[1], x=13, y=-500)
    design = changed(design, Change(boxes=(moved,)))
    assert carry(design, CHAPTERS[1]) == design


CROWDED = tuple(Component(id=f"s{number}", part="service") for number in range(COMPONENTS_MAX))


def test_a_design_beyond_repair_is_not_carried():
    assert carry(Design(boxes=CROWDED), CHAPTERS[4]) is None


@pytest.mark.parametrize("number", [0, 2, 4, 10])
@pytest.mark.parametrize(
    "design",
    [
        Design(),
        drawing("people s:service a:database b:database", "people-s s-a s-b b-s"),
        library.reference("messenger"),
        library.reference("shop-10"),
    ],
    ids=["empty", "split", "foreign", "later"],
)
def test_whatever_was_drawn_arrives_unblocked_and_without_overlaps(design, number):
    carried = carry(design, CHAPTERS[number])
    assert list_blocking(carried, CHAPTERS[number]) == list_overlaps(carried) == []
