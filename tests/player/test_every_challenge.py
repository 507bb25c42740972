"""Every challenge's figure draws its solution, fits a phone, and ends with the verdict.

CI plays a few, and the full tier plays all. With FIGURE_SHOTS=folder, they leave screenshots there.
"""

import os
import re

import pytest
from playwright.sync_api import expect

from labs import catalog
from labs.pages.challenge_figures import find_challenge_figure
from tests.lab_page import player, until
from tests.player.figure_page import overlaps
from tests.tiers import covering_labs

pytestmark = pytest.mark.slow

CHALLENGES = [
    pytest.param(slug, challenge, id=f"{slug}-{challenge.name}")
    for slug in catalog.slugs()
    for challenge in catalog.find(slug).challenges
]
SAMPLE = covering_labs(CHALLENGES, lambda _, found: {(bool(found.figure), bool(found.panels))})
SEND = """([action, args]) => document.querySelector("lab-run").view.send({ action, args })"""


@pytest.mark.parametrize(("slug", "challenge"), SAMPLE)
def test_a_figure_shows_the_solution_and_its_verdict(engine_reader, slug, challenge):
    reader, page = engine_reader, engine_reader.page
    figure = find_challenge_figure(slug, challenge.name)
    speed = catalog.find(slug).scenario(challenge.scenario).speed
    page.set_viewport_size({"width": 390, "height": 800})
    reader.open(slug, figure)
    until(page, "p.view.panels.tabs.panels.every(Boolean)")
    player(page, "p.view.togglePlay()")
    until(page, "p.session.greeted")
    if figure["challenge"]["needs_early_move"]:  # the stage only branches from a watched moment
        player(page, f"p.viewer.seen_us = {challenge.solution[0][0]} + 1")
    for at_us, action, args in challenge.solution:
        reader.pause((at_us - 1 - player(page, "p.clock.t_us")) / speed)
        reader.call("draw")
        page.evaluate(SEND, [action, args])
    reader.pause(60_000_000 / speed)
    reader.call("draw")
    if folder := os.environ.get("FIGURE_SHOTS"):
        page.locator("lab-run").screenshot(path=f"{folder}/{slug}-{challenge.name}.png")
    expect(page.locator(".challenge-outcome b")).to_have_text("Challenge met.")
    assert not figure["picture"] or overlaps(page) == []
    expect(page.locator(".challenge-announcement")).to_contain_text("Progress: 100 %.")
    if not figure["picture"]:
        description = page.get_by_role("group", name="In words")
        expect(description.get_by_role("table", name="Servers")).to_have_count(1)
        expect(description).not_to_contain_text(re.compile(r"undefined|NaN|\[object"))
    assert player(page, "p.scrollWidth <= p.clientWidth")
    for index in range(len(challenge.panels)):
        player(page, f"p.view.panels.tabs.show({index + 1})")
        reader.call("draw")


def test_a_map_names_each_group_of_clients_and_describes_its_traffic(engine_reader):
    reader, page = engine_reader, engine_reader.page
    reader.open("request-path", find_challenge_figure("request-path", "near"))
    until(page, "p.view.panels.tabs.panels.every(Boolean)")
    player(page, "p.view.togglePlay()")
    until(page, "p.session.greeted")
    reader.pause(2_000_000)
    player(page, "p.view.description.updated_ms = -Infinity")
    reader.call("draw")
    names = page.locator(".pill").evaluate_all("(pills) => pills.map((pill) => pill.ariaLabel)")
    assert len(set(names)) == len(names) > 1
    traffic = page.get_by_role("table", name="Traffic per second")
    expect(traffic).to_contain_text("Tokyo to Washington")
