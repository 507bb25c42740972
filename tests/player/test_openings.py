"""What a figure shows before the reader takes part, and what a guide shows when they come back."""

import json

import msgspec
import pytest
from django.template import Context, Engine
from playwright.sync_api import expect

from labs import catalog
from labs.pages import real
from labs.pages.figures import figure_of
from labs.pages.player import view_context
from labs.pages.stills import Opening, find_opening, read_stills
from labs.real import demonstrations, registry
from labs.runs.posters import BEGINNING_US
from lessons.content.text import parse
from tests.lab_page import player, until
from tests.player.conftest import template
from tests.player.figure_page import GUIDE_SCRIPT, advance, figure_in, open_figure, operate
from tests.player.guide_steps import LESSON, STEPS

WATCHED = "1. Watch. {see: 1s}\n\n   Seen."


def parse_guide(steps):
    text = parse(f"{LESSON}{steps}\n:::\n")
    return figure_in(text.labs[0]), text.parts[-1]


def encode(opening):
    return msgspec.json.encode(opening).decode()


def open_simulated(stage, steps, opening):
    figure, guide = parse_guide(steps)
    stage.lab = "balancing"
    name = stage._create(
        {**figure, "seed": catalog.find("balancing").scenario(figure["scenario"]).seed}, None
    )["run"]
    stage.created.clear()
    later = [json.loads(chunk.frame(0)) for _, chunk in stage.runs[name].compute(6_000_000)[1:]]
    stage.page.route("**/beginning/", lambda route: route.fulfill(json=later))
    given = {"opening_json": encode(opening), "beginning_url": "/labs/balancing/beginning/"}
    return open_figure(stage, "balancing", figure, guide, name="lb", **given)


def open_recorded(stage, slug, name, guide, why_not="", is_loaded=True):
    lab = registry.labs()[slug]
    figure = figure_of(lab.info(), name)
    opening = find_opening(slug, figure, figure["parameters"])
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(real.real_queue, "why_not", lambda user: why_not)
        context = view_context(lab, figure) | real.view_context(None, lab, figure)
    context |= {
        "lab": lab,
        "lab_json": json.dumps(lab.info() | {"panels": []}),
        "poster_json": demonstrations.make_poster(lab, name, opening.at_us),
        "opening_json": encode(opening),
        "scenario": lab.scenario(figure["scenario"]),
        "parameters_json": "{}",
        "name": guide.name,
    }
    frames = f"[{','.join(demonstrations.frames(lab, name))}]" if is_loaded else "[]"
    stage.page.route(f"**{context['beginning_url']}", lambda route: route.fulfill(body=frames))
    parts = (("labs/player.html", context), ("lessons/blocks/guide.html", {"part": guide}))
    html = "".join(Engine().from_string(template(one)).render(Context(data)) for one, data in parts)
    stage.lab = "raft"  # the stage knows no real lab, and only serves this page
    stage.open(around=html + GUIDE_SCRIPT)
    until(
        stage.page, f"p.view.isDrawn && p.runs.isAtOpening && {int(is_loaded)} == !!p.runs.shipped"
    )
    return stage.page


def test_every_recording_has_an_opening_with_a_question_before_its_still():
    for slug, lab in registry.labs().items():
        for name, still in read_stills(slug).items():
            assert still.opening.question.endswith("?")
            assert 0 < still.opening.at_us < still.at_us
            poster = json.loads(demonstrations.make_poster(lab, name, still.opening.at_us))
            assert poster["from_us"] <= still.opening.at_us == poster["to_us"] - 1


def test_a_simulated_opening_lies_within_the_stored_beginning():
    stills = [one for slug in catalog.slugs() for one in read_stills(slug).values()]
    moments = [one.opening.at_us for one in stills if one.opening]
    assert 0 < min(moments) <= max(moments) < BEGINNING_US


def test_a_challenge_and_a_changed_figure_have_no_opening():
    figure = {"name": "indexes", "parameters": {}}
    assert find_opening("queries", figure, {})
    assert not find_opening("queries", figure, {"page": "reviews"})
    assert not find_opening("queries", figure | {"challenge": {}}, {})


@pytest.mark.full
def test_a_guide_that_is_watched_leaves_the_opening_for_the_beginning(stage):
    page = open_simulated(stage, WATCHED, Opening(5_000_000, hides=("p99",)))
    until(page, "p.runs.isAtOpening && p.viewer.now.t_us === 5000000")
    expect(page.locator('[data-number="p99"] b')).to_have_text("–")
    expect(page.locator('[data-number="errors"] b')).not_to_have_text("–")
    assert stage.created == []
    page.get_by_role("button", name="Watch", exact=True).click()
    expect(page.locator(".guide-strip")).to_contain_text("Seen.", timeout=20_000)
    assert player(page, "p.clock.t_us") < 5_000_000


def test_a_recording_opens_with_its_question_and_its_guide_plays_from_the_start(stage):
    page = open_recorded(stage, "queries", "indexes", parse_guide(WATCHED)[1], "No cluster here.")
    strip = page.locator(".guide-strip")
    expect(strip).to_contain_text("Which index finds")
    expect(page.locator(".real-badge")).to_contain_text("Recording")
    expect(page.locator(".figure-picture svg")).to_contain_text("? of")
    expect(page.locator(".figure-number b")).to_have_text(["–"] * 3)
    strip.get_by_role("button", name="Watch the recording").click()
    expect(strip).to_contain_text("Seen.", timeout=20_000)
    assert player(page, "p.clock.t_us") < 3_000_000


@pytest.mark.full
def test_the_poster_alone_draws_the_opening_of_a_recording(stage):
    page = open_recorded(stage, "queries", "joins", parse_guide(WATCHED)[1], is_loaded=False)
    expect(page.locator('[data-number="queries"] b')).to_have_text("21")
    expect(page.locator(".real-badge")).to_contain_text("recorded")


def reach_first_result(stage):
    figure, guide = parse_guide(STEPS)
    page = open_figure(stage, "balancing", figure, guide, name="lb")
    speed = next(one for one in figure["controls"] if one["name"] == "speed")
    operate(page, speed, len(speed["options"]) - 1)
    assert advance(page, 20_000_000, terms=0)
    return page


def test_a_result_keeps_its_moment_after_a_return_and_in_the_workbench(stage):
    page = reach_first_result(stage)
    said_us = int(player(page, "p.clock.t_us"))
    page.reload()
    until(page, "p.view.isDrawn && p.session.greeted")
    player(page, "p.openWorkbench()")
    expect(page.locator(".guide-strip")).to_have_attribute("data-phase", "result")
    assert player(page, "p.clock.t_us") == said_us


@pytest.mark.full
@pytest.mark.parametrize("run", ["left in the workbench", "expired"])
def test_a_result_never_stands_over_another_run(stage, run):
    page = reach_first_result(stage)
    if run == "expired":
        stage.runs.clear()
    else:
        player(page, "p.openWorkbench()")
    page.reload()
    until(page, "p.view.isDrawn && !p.session.run")
    expect(page.locator(".guide-strip")).to_contain_text("Slow it.")
    expect(page.locator(".guide-strip")).not_to_have_attribute("data-phase", "result")
