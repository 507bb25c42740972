"""The workbench's stage: its subjects, their controls, and a picture that stays where it is."""

import json
import re

import pytest
from playwright.sync_api import expect

from labs import catalog
from labs.pages.subjects import find_subject, list_subjects
from tests.lab_page import player, scrub, until

PICTURE = ".free-play .figure-picture"


def open_subject(stage, slug, name=""):
    stage.lab, subject = slug, find_subject(catalog.find(slug), name)
    stage.page.emulate_media(reduced_motion="reduce")  # the run stands still
    html = stage.partial(
        subject.scenario,
        own=True,
        opening_subject=subject,
        parameters_json=json.dumps(subject.parameters),
        poster_json="",
    )
    stage.open(subject.scenario, around=html)
    stage.page.get_by_role("button", name="Start again").click()
    wait_for_picture(stage.page, subject)
    return stage.page


def wait_for_picture(page, subject):
    player(page, "p.clock.pause()")
    until(page, "p.session.greeted && p.playback.here")
    expect(page.get_by_role("img", name=subject.alt)).not_to_be_empty()
    expect(page.locator(PICTURE)).to_be_visible()


def test_a_reader_sees_a_race_repairs_it_and_changes_the_subject(stage):
    page = open_subject(stage, "locks", "race")
    expect(page.locator(".cluster")).to_be_hidden()
    scrub(page, 12)
    expect(page.locator(".figure-status")).to_contain_text("Violated")
    expect(page.locator(".track .mark[data-kind=violated]")).not_to_have_count(0)
    player(page, "void (p.clock.seek(1e5), p.viewer.forgetAfter(0), p.viewer.cut())")
    expect(page.locator(".track .mark[data-kind=violated]")).to_have_count(0)
    scrub(page, 12)

    page.get_by_role("switch", name="Compare and set").check()
    stage.hears(lambda: stage.created[-1]["parameters"].get("compare_and_set"))
    page.get_by_role("combobox", name="Subject").select_option(label="Deadlock and lock ordering")
    wait_for_picture(page, find_subject(catalog.find("locks"), "cycle"))
    assert stage.created[-1]["parameters"] == {}
    page.get_by_role("switch").first.check()
    expect(page.locator("[data-number=cycle]")).to_contain_text(re.compile(r"before: \d"))
    page.get_by_role("button", name="Show the network diagram").click()
    expect(page.locator(".cluster .node").first).to_be_visible()


@pytest.mark.full
def test_no_notice_moves_the_picture(stage):
    stage.page.set_viewport_size({"width": 390, "height": 844})
    page = open_subject(stage, "failover")
    top = f"p.querySelector('{PICTURE}').getBoundingClientRect().top + scrollY"
    before = player(page, top)
    scrub(page, 2)
    scrub(page, 1)
    page.get_by_role("button", name="Stop the primary").click()
    expect(page.locator(".branch")).to_be_visible()
    stage.online = False
    stage.drop()
    expect(page.locator(".banner")).to_be_in_viewport()
    player(page, "p.viewer.tell('A long refusal. '.repeat(12), 'refused')")
    expect(page.locator(".answering")).to_be_visible()
    assert player(page, top) == before


@pytest.mark.full
@pytest.mark.parametrize("slug", [slug for slug in catalog.slugs() if slug != "studio"])
def test_the_stage_draws_every_subject_with_play_in_sight(stage, slug):
    stage.page.set_viewport_size({"width": 390, "height": 844})
    page = open_subject(stage, slug)
    for subject in list_subjects(catalog.find(slug))[1:]:
        page.get_by_role("combobox", name="Subject").select_option(subject.name)
        wait_for_picture(page, subject)
        expect(page.get_by_role("button", name="Play", exact=True)).to_be_in_viewport()
        expect(page.get_by_label("Speed", exact=True)).not_to_have_value("")
