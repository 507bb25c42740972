"""A lab's own guide, on the story of the home page: each step has a run and a button of its own."""

from typing import Any

import pytest
from django.utils.html import strip_tags
from playwright.sync_api import expect

from labs.catalog import find
from lessons.content.blocks import LabBlock
from lessons.content.own_guides import read_own_guide
from lessons.course.embeds import render_own_guide

pytestmark = pytest.mark.slow

LAB = find("tickets")
BLOCK = LabBlock(line=0, lab="tickets", name="raft-first", scenario=None, parameters={})
STEPS = read_own_guide(LAB, BLOCK).steps
WAIT_MS = 60_000


def open_story(stage: Any, scenario: str) -> Any:
    stage.lab = "tickets"
    stage.open(scenario, around="{lab}" + render_own_guide(BLOCK))
    return stage.page


@pytest.fixture
def page(stage: Any) -> Any:
    return open_story(stage, "one")


def expect_result(page: Any, number: int) -> None:
    result = strip_tags(STEPS[number - 1].result)
    expect(page.locator(".strip-words")).to_have_text(result, timeout=WAIT_MS)


def press(page: Any, words: str) -> None:
    page.get_by_role("button", name=words, exact=True).click()


def hurry(page: Any) -> None:
    page.evaluate("document.querySelector('lab-run').clock.speed = 5")


@pytest.mark.full
def test_the_reader_breaks_the_cluster_in_each_step_and_reads_what_came_of_it(page):
    act = page.get_by_role("button", name="Controls")
    for number, step in enumerate(STEPS, 1):
        expect(page.locator(".strip-count")).to_have_text(f"{number} of {len(STEPS)}")
        expect(page.locator(".strip-words")).to_have_text(strip_tags(step.html))
        expect(act).to_be_hidden()
        hurry(page)
        press(page, next(one.title for one in LAB.steps if one.name == step.button))
        expect_result(page, number)
        if "one-buyer" in step.see:  # both tickets for the one seat stay in sight
            assert len(set(page.locator(".pill .says").all_inner_texts())) == 1
        press(page, "Next" if number < len(STEPS) else "Finish")
    expect(act).to_be_visible()
    expect(page.locator(".chip.scenario")).to_have_text("Custom set-up")
    expect(page.locator("table.fields td", has_text="stopped")).to_have_count(1)
    press(page, "Reset the steps")
    expect(act).to_be_hidden()
    expect(page.locator("[data-node=s2]")).to_be_hidden()


@pytest.mark.full
def test_after_a_reload_the_story_goes_on_and_a_step_can_be_repeated(page):
    hurry(page)
    press(page, "Stop s1")
    expect_result(page, 1)
    press(page, "Next")
    expect(page.locator("[data-node=s2]")).to_be_visible()
    page.reload()
    expect(page.locator(".strip-count")).to_have_text(f"2 of {len(STEPS)}")
    expect(page.locator("[data-node=s2]")).to_be_visible()
    hurry(page)
    press(page, "Stop s1")
    expect_result(page, 2)
    press(page, "Once more")
    hurry(page)
    press(page, "Stop s1")
    expect_result(page, 2)


@pytest.mark.full
def test_a_first_step_that_needs_another_run_waits_for_a_click(stage):
    page = open_story(stage, "three")
    expect(page.locator("[data-node=s3]")).to_be_visible()
    press(page, "Start")
    expect(page.locator("[data-node=s3]")).to_be_hidden()
    expect(page.get_by_role("button", name="Stop s1")).to_be_visible()


@pytest.mark.full
def test_every_customer_is_drawn_with_what_became_of_them(page, stage):
    hurry(page)
    press(page, "Stop s1")
    people = page.locator(".pill")
    expect(people).to_have_count(2)
    expect(people.first).to_contain_text("Ana")
    expect(people.first).to_contain_text("got no ticket", timeout=WAIT_MS)


@pytest.mark.full
def test_a_hasty_reader_who_taps_twice_gets_on(page, stage):
    hurry(page)
    page.get_by_role("button", name="Stop s1").dblclick()
    expect_result(page, 1)


@pytest.mark.full
def test_on_a_phone_the_story_plays_in_sight_and_can_be_paused(page):
    page.set_viewport_size({"width": 390, "height": 664})
    page.locator("h1").evaluate("(heading) => heading.style.setProperty('height', '380px')")
    press(page, "Pause")
    expect(page.get_by_role("button", name="Play", exact=True)).to_be_visible()
    page.evaluate("scrollTo(0, 0)")
    press(page, "Stop s1")
    for part in (".strip-words", ".cluster"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.98)
