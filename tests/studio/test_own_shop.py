"""The console's readings and its map, for designs that no incident was written for."""

from itertools import combinations

import pytest
from msgspec.structs import replace

from academy.oncall import debrief, forms, service_map
from academy.studio.diagrams import lay_out
from labs.engine.errors import ParameterError
from labs.studio import library
from labs.studio.incidents import judge, own_shop, telemetry
from labs.studio.incidents.actions import ARRIVAL, Action, count_cores, write_script
from labs.studio.incidents.files import USERS, Command, Setting, ShopNight, configure
from labs.studio.search import paging
from labs.studio.shop import read_solution

LATER = [f"shop-{number}" for number in range(6, 11)]


def make_plan(slug, *trouble, mitigation=()):
    design, brief = read_solution(slug).design, own_shop.hold_at_peak(library.briefs()[slug])
    renamed = own_shop.rename_parts(design, own_shop.name_parts(design))
    return ShopNight(seed=1, design=renamed, brief=brief, trouble=trouble, mitigation=mitigation)


def test_components_get_unique_ids_from_their_names():
    design = read_solution("shop-6").design
    names = ["Everybody", "Users", "Tea <b>shop", "Tea b shop", "茶", "Autoscaled fleet abroad"]
    boxes = [replace(box, name=name) for box, name in zip(design.boxes, names, strict=False)]
    ids = own_shop.name_parts(replace(design, boxes=tuple(boxes), wires=()))
    assert [*ids.values()] == [
        *(USERS, "users-2", "tea-b-shop", "tea-b-shop-2", "cache", "autoscaled-fleet")
    ]


def test_the_still_diagram_counts_the_leader_as_a_replica():
    design = configure(read_solution("shop-6").design, (Setting("database", "replicas", 2),))
    assert any("3 replicas" in box["detail"] for box in lay_out(design)["boxes"])


def test_a_late_answer_is_an_error_and_a_cache_beside_the_database_has_misses():
    slow = Command(
        8, "slow", {"node": ["database.1-1", "database.1-2", "database.1-3"], "times": 15}
    )
    wide = Command(8, "skew", {"request": 1, "keys": 10_000, "percent": 0})
    plan = make_plan("shop-6", slow, wide)
    readings = telemetry.observe(plan, write_script(plan))
    hits = readings["metrics"]["cache"]["hits"]
    assert hits[5] == 100 and hits[-1] < 20
    assert any("too late" in text for _, _, text in readings["logs"][USERS])


def test_a_night_is_fair_only_if_it_pages_and_the_mitigation_ends_it():
    crash = Command(8, "crash", {"node": ["workers.1"]})
    cure, placebo = (Setting(id, "machines", 3) for id in ("workers", "shop"))
    plan = make_plan("shop-6", crash, mitigation=(cure,))
    assert own_shop.is_paged(plan) and own_shop.is_mitigated(plan) and own_shop.is_prevented(plan)
    useless = replace(plan, mitigation=(placebo,))
    assert not (own_shop.is_mitigated(useless) or own_shop.is_prevented(useless))
    relapse = make_plan(
        "shop-6", crash, Command(36, "crash", {"node": ["shop.1", "shop.2"]}), mitigation=(cure,)
    )
    assert own_shop.judge_restoration(relapse, own_shop.mitigate(relapse))["restored"]
    assert not own_shop.is_mitigated(relapse)


@pytest.mark.parametrize(
    ("errors", "is_calm"),
    [
        ([0] * 15 + [7] + [0] * 16, True),
        ([0] * 4 + [20, 50] + [0] * 26, False),  # a page while the fleet grows
        ([0] * 22 + [0, 40] * 5, False),  # an outage that never pages
    ],
)
def test_a_load_is_borne_only_without_a_page_and_an_outage(monkeypatch, errors, is_calm):
    monkeypatch.setattr(judge, "replay", lambda plan: {"errors": errors})
    assert own_shop.is_calm(make_plan("shop-7")) == is_calm


def test_our_mitigation_is_replayed_as_the_same_change_of_a_student():
    crash = Command(8, "crash", {"node": ["workers.1"]})
    plan = make_plan("shop-6", crash, mitigation=(Setting("workers", "machines", 2),))
    action = forms.read_action({"what": "set", "workers.machines": "2"}, plan.design, plan)
    ours = judge.replay(dict(own_shop.plan_replays(plan))["mitigated"])
    assert ours["errors"] == own_shop.judge_restoration(plan, [action])["errors"]


@pytest.mark.parametrize(("most", "doubled"), [(8, 16), (12, 16), (2, 6)])
def test_doubling_a_fleet_raises_both_of_its_bounds(most, doubled):
    plan = make_plan("shop-7")
    design = configure(plan.design, (Setting("shop", "most", most),))
    action = forms.read_action({"what": "scale", "of": "shop"}, design, plan)
    assert action.settings == (Setting("shop", "machines", 6), Setting("shop", "most", doubled))
    full = configure(design, (Setting("shop", "most", 16),))
    with pytest.raises(ParameterError, match="at most 16 machines"):
        forms.read_action({"what": "scale", "of": "shop"}, full, plan)


def test_larger_machines_take_only_their_own_cores_from_the_quota():
    plan = make_plan("shop-7")
    small = configure(plan.design, (Setting("shop", "most", 8),))
    medium = configure(small, (Setting("shop", "size", "medium"),))
    assert count_cores(plan, medium) - count_cores(plan, small) == 8 * (4 - 2)


@pytest.mark.parametrize(
    ("fault", "is_cured"),
    [(("crash", {}), True), (("slow", {"times": 50}), False), (("fail", {"percent": 100}), False)],
)
def test_a_restart_does_what_the_hint_says(fault, is_cured):
    plan = make_plan("shop-6", Command(8, fault[0], fault[1] | {"node": ["shop.1", "shop.2"]}))
    restart = Action(what="restart", of="shop")
    assert own_shop.judge_restoration(plan, [restart])["restored"] == is_cured


def test_a_restart_that_does_harm_shows_in_the_failed_requests():
    crash = Command(8, "crash", {"node": ["workers.1"]})
    plan = make_plan("shop-6", crash, mitigation=(Setting("workers", "machines", 2),))
    cure, wait = own_shop.mitigate(plan), Action(what="wait")
    restart = Action(what="restart", of="shop")
    idle, harmful = (own_shop.judge_restoration(plan, (one, *cure)) for one in (wait, restart))
    assert debrief.count_failures(harmful) > debrief.count_failures(idle) + 10
    assert f"{max(harmful['errors'])}\xa0% in the worst" in debrief.compare_failures(harmful)[0]
    assert debrief.compare_failures({"errors": idle["errors"]}) == [""], "as it was once stored"


def test_nights_of_different_lengths_are_compared_over_the_same_minutes():
    nights = ({"requests": [100] * n, "errors": [10] * n} for n in (ARRIVAL + 16, ARRIVAL + 30))
    short, long = debrief.compare_failures(*nights)
    assert short == long and "160 requests failed in the first 16 minutes" in short


@pytest.mark.parametrize("slug", LATER)
def test_the_map_has_room_for_every_component(slug):
    solution = read_solution(slug)
    for design in (solution.design, solution.alternative):
        places = service_map.place_components(design)
        assert set(places) == {box.id for box in design.boxes}
        for (x1, y1), (x2, y2) in combinations(places.values(), 2):
            assert y1 != y2 or abs(x1 - x2) > 2 * service_map.HALF_WIDTH


@pytest.mark.full
@pytest.mark.parametrize("slug", LATER)
def test_our_designs_have_a_night_for_the_console(slug):
    design, brief = read_solution(slug).design, library.briefs()[slug]
    outcome = paging.find_playable(design, brief, paging.Request())
    assert outcome.plan, outcome.tried
    readings = telemetry.observe(outcome.plan, write_script(outcome.plan))
    assert any(text.startswith("ERROR") for _, _, text in readings["logs"][USERS])
