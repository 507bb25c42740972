"""The bar of panels: every panel can be reached, however many there are."""

from typing import Any

import pytest
from playwright.sync_api import expect

from labs.catalog import find
from labs.pages.panels import panels_of
from tests.lab_page import player, show_panel, until

pytestmark = pytest.mark.slow


def opened(stage: Any, lab: str, width: int, height: int = 900) -> Any:
    stage.lab = lab
    stage.page.set_viewport_size({"width": width, "height": height})
    stage.open(scenario=find(lab).scenarios[0].name)
    until(stage.page, "p.view.cluster.plan")
    return stage.page


@pytest.mark.full
@pytest.mark.parametrize(("lab", "width"), [("raft", 1440), ("sharding", 768), ("caching", 360)])
def test_every_panel_is_in_a_group_of_few(stage: Any, lab: str, width: int) -> None:
    page = opened(stage, lab, width)
    # A run that plays on gives the panels ever more to draw, the slower the machine is.
    until(page, "p.clock.t_us > 500_000")
    player(page, "p.transport.pause()")
    for panel in panels_of(find(lab)):
        show_panel(page, panel["title"])
        expect(page.get_by_role("tabpanel")).to_have_accessible_name(panel["title"])
        assert page.get_by_role("tab").count() <= 6
    assert page.evaluate("() => document.documentElement.scrollWidth") == width


def test_arrows_go_round_a_group_and_a_group_remembers_its_panel(stage: Any) -> None:
    page = opened(stage, "raft", 1440)
    last = page.get_by_role("tab").last.inner_text()
    page.get_by_role("tab").first.press("ArrowLeft")
    expect(page.get_by_role("tab", name=last)).to_be_focused()
    page.get_by_role("button", name="Trace").click()
    expect(page.get_by_role("tabpanel")).to_have_accessible_name("Space-time")
    page.get_by_role("button", name="System").click()
    expect(page.get_by_role("tabpanel")).to_have_accessible_name(last)


@pytest.mark.full
def test_the_first_steps_of_a_lab_are_buttons_on_its_picture(stage: Any) -> None:
    page = opened(stage, "raft", 1440)
    steps = find("raft").steps[:3]
    expect(page.locator(".quick button")).to_have_text([step.title for step in steps])
    page.locator(".quick button").first.click()
    stage.hears(lambda: steps[0].action in [frame.get("action") for frame in stage.said])


def test_one_challenge_is_shown_at_a_time(stage: Any) -> None:
    page = opened(stage, "raft", 1440)
    show_panel(page, "Challenges")
    first, second, *_ = find("raft").challenges
    expect(page.locator(".challenge:visible")).to_contain_text([first.brief])
    page.get_by_label("Challenge", exact=True).select_option(index=1)
    expect(page.locator(".challenge:visible")).to_have_count(1)
    expect(page.locator(".challenge:visible")).to_contain_text(second.brief)


@pytest.mark.full
def test_a_scenario_opens_its_panel(stage: Any) -> None:
    stage.lab = "streams"
    stage.open(scenario="tunnel")
    shown = stage.page.get_by_role("tab", selected=True)
    expect(shown).to_have_text("Windows")
    stage.page.get_by_role("button", name="Set up").click()
    stage.page.get_by_label("Scenario").select_option("bug")
    stage.page.locator("form [type=submit]").click()
    expect(shown).to_have_text("Balances")
