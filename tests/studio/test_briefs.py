"""Each brief can be met, and not without its idea."""

import json

import pytest
from msgspec.structs import replace

from labs.catalog.studio import LAB, board
from labs.catalog.studio.design import Change, changed
from labs.catalog.studio.tally import ORDINARY_DAY
from labs.studio import fixes
from labs.studio.judge import judge
from labs.studio.library import briefs, reference
from labs.studio.trial import play

FEW, MANY = range(1, 3), range(1, 51)


@pytest.mark.parametrize("seeds", [FEW, pytest.param(MANY, marks=pytest.mark.soak)], ids=len)
@pytest.mark.parametrize("slug", briefs())
def test_the_reference_design_meets_its_brief_under_every_seed(slug, seeds):
    brief, runs = briefs()[slug], {}
    verdict = judge(reference(slug), brief, seeds, explain=False, known=runs)
    assert [(day.name, day.seed, day.text) for day in verdict.days if not day.met] == []
    assert (verdict.mark_percent, verdict.problems) == (100, ())
    assert len(runs) >= len(seeds) * (len(brief.days) + 1)
    for run in list(runs.values())[: len(seeds)]:
        assert sum(box.get("cost", 0) for box in run["boxes"].values()) <= brief.budget_dollars


def lacking(slug, id, values):
    """The reference design with other settings of a box or wire, or without the box."""
    design = reference(slug)
    found = next(one for one in (*design.boxes, *design.wires) if one.id == id)
    if found in design.wires:
        return changed(design, fixes.rewired(found, **values))
    less = Change(boxes=(found.having(**values),)) if values else fixes.bypass(design, found)
    return changed(design, less)


def cost(design, brief):
    return sum(box.get("cost", 0) for box in play(design, brief, ORDINARY_DAY, 1).boxes.values())


@pytest.mark.parametrize(
    ("slug", "id", "values", "failing"),
    [
        ("shop", "shop", {"size": "small"}, ["newsletter"]),
        ("shortener", "cache", {}, ["famous"]),
        ("shortener", "balancer", {}, ["crash"]),
        ("news", "limiter", {}, ["flood"]),
        ("ticket-sale", "shop", {"size": "small"}, ["opening"]),
        ("ticket-sale", "cdn", {}, ["opening"]),
        ("ticket-sale", "queue", {}, ["opening", "bots", "slow-payment"]),
        ("video", "converter", {"size": "small"}, ["premiere"]),
        ("sale-day", "shop", {"most": 3}, ["sale"]),
        ("bank", "ledger", {"replicas": 0}, ["dead-zone"]),
        ("messenger", "store-jp", {}, ["ordinary", "new-year"]),
    ],
)
def test_a_cheaper_design_without_one_idea_fails_on_the_day_that_needs_it(
    slug, id, values, failing
):
    brief = briefs()[slug]
    verdict = judge(lacking(slug, id, values), brief, (1,), explain=False)
    assert [day.name for day in verdict.days if not day.met] == failing
    assert verdict.cost_dollars < cost(reference(slug), brief)
    assert verdict.mark_percent < 50


@pytest.mark.parametrize(
    ("slug", "id", "values", "day", "why"),
    [
        ("bank", "ledger", {"synchronous": False}, "dead-zone", "of the confirmed writes"),
        ("messenger", "dns", {"ttl_s": 60}, "dead-region", "no answer from chat"),
        ("sale-day", "w4", {"fallback": False}, "slow-tips", "breaker to tips is open"),
        ("ticket-sale", "queue", {"at_once": 1}, "opening", "too late with"),
        ("news", "limiter", {"per": "key"}, "flood", "queue full at site"),
    ],
)
def test_a_setting_that_costs_nothing_decides_a_day(slug, id, values, day, why):
    verdict = judge(lacking(slug, id, values), briefs()[slug], (1,), explain=False)
    assert {one.name: why in one.text for one in verdict.days if not one.met} == {day: True}


def test_two_boxes_of_one_machine_are_as_good_as_one_box_of_two():
    design = lacking("shortener", "links", {"machines": 1})
    twin = replace(next(box for box in design.boxes if box.id == "links"), id="twin")
    wires = [
        replace(wire, id=f"twin-{wire.id}", **{end: "twin"})
        for wire in design.wires
        for end in ("source", "target")
        if getattr(wire, end) == "links"
    ]
    design = changed(design, Change(boxes=(twin,), wires=tuple(wires)))
    assert judge(design, briefs()["shortener"], (1,), explain=False).met


@pytest.mark.parametrize("slug", list(briefs())[:-1])
def test_no_hidden_day_is_told_to_a_browser(slug):
    brief = briefs()[slug]
    told = json.dumps([board.parameters(reference(slug), brief), board.palette(brief), LAB.info()])
    hidden = [day.title for day in brief.days if day.hidden]
    assert hidden
    assert not [title for title in hidden if f'"{title}"' in told]
