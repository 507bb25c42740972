"""Each brief can be met, and not without its idea."""

import json
from statistics import fmean

import pytest
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.brief import ORDINARY
from labs.catalog.studio.design import Change, Wire, changed
from labs.catalog.studio.prices import quote
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.catalog.studio.wiring import Wiring
from labs.studio import edits
from labs.studio.judge import judge, mark_percent
from labs.studio.library import briefs, list_standalone, reference
from labs.studio.problems import problems
from labs.studio.scenario_run import play
from tests.studio_cases import drawing, lacking
from tests.tiers import repeats, sample

pytestmark = pytest.mark.slow

FEW, MANY = range(1, 3), range(1, 51)
WITH_STORY = list_standalone()


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [repeats(FEW, MANY)], ids=len)
@pytest.mark.parametrize("slug", sample([*WITH_STORY, "free-play"], 3))
def test_the_reference_design_meets_its_brief_under_every_seed(slug, seeds):
    brief, runs = briefs()[slug], {}
    verdict = judge(reference(slug), brief, seeds, explain=False, known=runs)
    assert [
        (scenario.name, scenario.seed, scenario.text)
        for scenario in verdict.days
        if not scenario.met
    ] == []
    assert (verdict.mark_percent, verdict.problems) == (100, ())
    assert len(runs) >= len(seeds) * (len(brief.days) + 1)
    assert slug == "free-play" or verdict.cost_dollars > 0.7 * brief.budget_dollars
    check_realistic(verdict, runs.values(), brief)


def check_realistic(verdict, runs, brief):
    """Some scenario needs more than half of each component, unless it cannot be smaller."""
    assert verdict.measured["machines"] <= max(8, verdict.measured["requests_per_s"] / 250)
    crashes = {one.of for day in brief.days for one in day.incidents if one.what == "crash"}
    fewest = dict.fromkeys(crashes, 2) | (
        {"database": 3} if brief.objectives.no_split_brain else {}
    )
    for one in reference(brief.slug).boxes:
        if one.type.placed != "zones" or brief.slug == "free-play":
            continue
        meters = [(run["result"]["name"], run["components"][one.id]) for run in runs]
        is_smallest = quote(one, brief)["rent"] <= 60 * brief.scale * fewest.get(one.part, 1)
        assert is_smallest or max(meter["peak_percent"] for _, meter in meters) > 50, one.id
        if one.part == "fleet":  # it needs little headroom, since it grows with the load
            usual = [m["busy_percent"] / m["rented_looks"] for day, m in meters if day == ORDINARY]
            assert fmean(usual) > 25, one.id


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "id", "values", "failing"),
    sample(
        [
            ("shop", "shop", {"size": "small"}, ["newsletter"]),
            ("shop", "shop", {"machines": 1, "size": "large"}, ["crash"]),
            ("shop", "w5", {"timeout_ms": 3000}, ["slow-reviews"]),
            ("shop", "w5", {"fallback": False}, ["slow-reviews"]),
            ("shortener", "cache", {}, ["famous"]),
            ("shortener", "balancer", {}, ["crash"]),
            ("news", "limiter", {}, ["flood"]),
            ("ticket-sale", "shop", {"size": "small"}, ["opening"]),
            ("ticket-sale", "cdn", {}, ["opening"]),
            ("ticket-sale", "queue", {}, ["opening", "bots", "slow-payment"]),
            ("video", "converter", {"most": 1}, ["premiere"]),
            ("sale-day", "shop", {"most": 3}, ["sale"]),
            ("bank", "ledger", {"shards": 1}, ["pay-day", "stall"]),
            ("bank", "ledger", {"replicas": 0}, ["dead-zone"]),
            ("bank", "ledger", {"replicas": 1}, ["cut-zone", "dead-zone"]),
            ("social-network", "feeds", {}, ["final"]),
            ("social-network", "cdn", {}, ["ordinary", "final"]),
            ("messenger", "store-jp", {}, ["ordinary", "new-year"]),
        ],
        4,
    ),
)
def test_a_cheaper_design_without_one_idea_fails_on_the_day_that_needs_it(
    slug, id, values, failing
):
    brief = briefs()[slug]
    verdict = judge(lacking(slug, id, values), brief, (1,), explain=False)
    assert [scenario.name for scenario in verdict.days if not scenario.met] == failing
    assert verdict.cost_dollars < brief.budget_dollars
    assert verdict.mark_percent < 50


@pytest.mark.quick
@pytest.mark.parametrize("slug", WITH_STORY)
def test_a_reference_retries_in_one_layer_and_its_brief_says_what_is_not_judged(slug):
    design, brief = reference(slug), briefs()[slug]
    wiring = Wiring(design, brief)
    retrying = [wire for wire in design.wires if wire["attempts"] > 1]
    for outer in retrying:
        assert not [one for one in retrying if one.source in wiring.downstream(outer.target)]
    assert brief.not_judged


@pytest.mark.parametrize(
    ("slug", "name", "wires", "timeout_ms"),
    [
        ("ticket-sale", "slow-payment", ("w6", "w7"), 10_000),
        ("bank", "stall", ("w2",), 2_000),
    ],
)
def test_long_timeouts_do_not_replace_the_idempotency_key(slug, name, wires, timeout_ms):
    design, brief = lacking(slug, "people", {"idempotency_key": "per-attempt"}), briefs()[slug]
    for wire in (wire for wire in design.wires if wire.id in wires):
        design = changed(design, edits.rewired(wire, timeout_ms=timeout_ms))
    only = tuple(day for day in brief.days if day.name == name)
    assert "twice" in judge(design, replace(brief, days=only), explain=False).days[-1].text


def test_a_witness_can_replace_the_third_replica_of_the_bank():
    design = lacking("bank", "ledger", {"replicas": 1, "witness": "frankfurt"})
    assert judge(design, briefs()["bank"], (1,), explain=False).mark_percent == 100


@pytest.mark.quick
def test_a_cache_may_not_answer_a_click_that_must_reach_the_service():
    brief = briefs()["shortener"]
    design = drawing(
        "people lb:balancer c:cache s:service db:database", "people-lb lb-c lb-s c-s s-db"
    )
    verdict = judge(design, brief)
    assert verdict.mark_percent == 0
    assert "every “follow” request must reach a service, but c answers" in verdict.problems[0].text
    assert problems(changed(design, verdict.problems[0].fix), brief) == []


@pytest.mark.quick
@pytest.mark.parametrize(("slug", "workers"), [("ticket-sale", "cashier"), ("video", "converter")])
def test_a_write_that_must_be_stored_at_once_may_not_wait_in_the_queue(slug, workers):
    design = reference(slug)
    direct = next(wire for wire in design.wires if wire.target == "database")
    queued = Wire(id="later", source=workers, target="database")
    design = changed(design, Change(wires=(queued, replace(direct, settings={"carries": "reads"}))))
    [problem] = [one for one in problems(design, briefs()[slug]) if one.blocks]
    assert "needs a database" in problem.text


@pytest.mark.quick
def test_a_flood_that_is_served_costs_more_than_a_rate_limiter():
    design = drawing(
        "people cdn s:functions db:database",
        "people-cdn cdn-s s-db",
        "london",
        cdn={"ttl_s": 120},
        s={"at_once": 200},
        db={"size": "large", "shards": 5},
    )
    served, limited = (
        judge(one, briefs()["news"], (1,), explain=False) for one in (design, reference("news"))
    )
    assert served.met and served.mark_percent < 80
    assert served.days[-1].extra_dollars > 2 * limited.days[-1].extra_dollars > 0


def test_posts_of_friends_are_late_behind_those_of_stars_on_as_many_shared_cores():
    design = lacking("social-network", "fan-out", {"size": "medium"})
    posts = next(one for one in design.boxes if one.id == "posts")
    shared = Change(
        boxes=(posts.having(at_once=40),),
        wires=(
            Wire(id="w7", source="app", target="posts"),
            Wire(id="w8", source="posts", target="fan-out", settings={"timeout_ms": 10_000}),
        ),
        remove=("star-posts", "star-fan-out"),
    )
    verdict = judge(changed(design, shared), briefs()["social-network"], (1,), explain=False)
    ordinary, final = verdict.days
    assert ordinary.met and verdict.cost_dollars < verdict.budget_dollars
    assert not final.met and final.late_jobs and final.availability_percent == 100


def test_a_brief_says_that_a_hot_key_has_only_one_answer():
    feed, _, latest, *_ = board.facts(briefs()["social-network"])
    assert "There are 300 different answers" in feed and "only one answer" not in feed
    assert "There is only one answer" in latest and "different answers" not in latest


def test_the_budget_does_not_pay_for_the_machines_of_the_sale_day_all_month():
    fixed = lacking("sale-day", "shop", {"machines": 6, "most": 6})
    verdict = judge(fixed, briefs()["sale-day"], (1,), explain=False)
    assert verdict.cost_dollars > verdict.budget_dollars


def test_a_lost_region_must_be_replaced_in_time_even_if_few_requests_fail():
    brief = briefs()["messenger"]
    result = play(lacking("messenger", "dns", {"ttl_s": 8}), brief, brief.days[-1], 1, 3).result
    assert result.availability_percent > result.availability_percent_min
    assert not result.met and "After 4 s to recover, still only" in result.text


@pytest.mark.parametrize("slug", sample(WITH_STORY, 2))
def test_everything_at_its_maximum_passes_no_brief(slug):
    """Its rent alone is too high, even if it meets every day."""
    brief = briefs()[slug]
    sizes = {"machines": 16, "most": 16, "shards": 8, "replicas": 4, "size": "large"}
    rent = 0
    for component in reference(slug).boxes:
        known = {one.name for one in component.type.settings}
        rent += quote(
            component.having(**{name: sizes[name] for name in known & set(sizes)}), brief
        )["rent"]
    met = play(reference("shop"), briefs()["shop"], ORDINARY_DAY, 1).result
    assert mark_percent([met], rent, brief.budget_dollars) < 50


def test_two_boxes_of_one_machine_are_as_good_as_one_box_of_two():
    design = lacking("shortener", "links", {"machines": 1})
    twin = replace(
        next(component for component in design.boxes if component.id == "links"), id="twin"
    )
    wires = [
        replace(wire, id=f"twin-{wire.id}", **{end: "twin"})
        for wire in design.wires
        for end in ("source", "target")
        if getattr(wire, end) == "links"
    ]
    design = changed(design, Change(boxes=(twin,), wires=tuple(wires)))
    assert judge(design, briefs()["shortener"], (1,), explain=False).met


@pytest.mark.parametrize("slug", WITH_STORY)
def test_no_hidden_day_is_told_to_a_browser(slug):
    brief = briefs()[slug]
    told = json.dumps([board.parameters(reference(slug), brief), board.palette(brief), LAB.info()])
    hidden = [scenario.title for scenario in brief.days if scenario.hidden]
    assert hidden
    assert not [title for title in hidden if f'"{title}"' in told]
