"""Placing voters, edge functions and read replicas on a map, by pointer and by keyboard."""

from typing import Any

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from tests.lab_page import player
from tests.player.figure_page import advance, look_at, open_figure, settle

pytestmark = pytest.mark.slow


def opened(stage: Any, name: str) -> Any:
    stage.page.set_viewport_size({"width": 390, "height": 800})
    figure = next(one for one in find("geo").info()["figures"] if one["name"] == name)
    page = open_figure(stage, "geo", figure)
    player(page, "p.viewer.engage()")
    advance(page, 1_000_000)
    return page


def button(page: Any, name: str) -> Any:
    return page.get_by_role("button", name=name, exact=True)


def place(page: Any, thing: str, where: str, then: str) -> None:
    button(page, thing).click()
    button(page, where).click()
    expect(button(page, then)).to_be_visible()
    settle(page)


@pytest.mark.full
def test_the_shop_is_prepared_on_a_phone_and_survives_frankfurt_within_the_eu(stage: Any) -> None:
    page = opened(stage, "shop")
    for n in (1, 2, 3):
        place(page, f"Voter {n} in Frankfurt", "Move to Madrid", f"Voter {n} in Madrid")
    place(page, "1 edge function to place", "Place in London", "The edge function in London")
    place(page, "The edge function in London", "Remove it", "1 edge function to place")
    button(page, "1 edge function to place").click()
    page.locator('[data-target="pin Place in Madrid"]').click()
    expect(button(page, "The edge function in Madrid")).to_be_visible()
    settle(page)
    button(page, "Voter 4 in Frankfurt").click()
    expect(page.get_by_role("button", name="Move to")).to_have_count(2)  # Madrid is full
    look_at(page, "geo-placing-selected")
    button(page, "Voter 4 in Frankfurt").click()
    advance(page, 6_000_000)
    button(page, "Lose Frankfurt").click()
    settle(page)
    advance(page, 16_000_000)
    look_at(page, "geo-placing-survived")
    expect(page.locator(".figure-status")).to_contain_text("Recovered")
    assert player(page, "p.viewer.now.state.goals['survive-in-the-eu'].progress") == 1


def test_a_click_on_its_place_puts_the_replica_there_and_the_control_follows(stage: Any) -> None:
    page = opened(stage, "residency")
    button(page, "Place the replica in London").click()
    expect(button(page, "Remove the replica from London")).to_be_visible()
    expect(page.get_by_role("radio", name="In London")).to_be_checked()


def test_a_voter_is_moved_by_keyboard_in_a_paused_run_and_keeps_the_focus(stage: Any) -> None:
    page = opened(stage, "voters")
    button(page, "Pause").click()
    voter = button(page, "Voter 2 in Frankfurt")
    voter.press("Enter")
    expect(voter).to_have_attribute("aria-pressed", "true")
    expect(button(page, "Move to Washington")).to_be_focused()
    page.keyboard.press("Escape")
    expect(voter).to_be_focused()
    expect(page.get_by_role("button", name="Move to")).to_have_count(0)
    for key in ("Space", "Tab", "Enter"):
        page.keyboard.press(key)
    expect(button(page, "Voter 2 in Madrid")).to_be_focused()
