"""One number of a box against another, and boxes that nobody watches."""

from typing import Any

import pytest
from playwright.sync_api import expect

from tests.player.panel_page import a_run, scrub, tab

pytestmark = pytest.mark.slow


def test_a_point_for_each_half_second_up_to_the_playhead(stage: Any) -> None:
    a_run(stage, "capacity", "stress-test", 5)
    scrub(stage.page, 4.2)
    tab(stage.page, "Throughput against load")
    points = stage.page.locator(".scatter circle")
    expect(points).to_have_count(8)
    expect(stage.page.locator(".scatter-said")).to_contain_text("Served: ")
    scrub(stage.page, 2.2)
    expect(points).to_have_count(4)
    stage.page.get_by_role("button", name="Workers", exact=True).click()
    expect(stage.page.locator(".scatter-said")).to_contain_text("Workers: 40.")


@pytest.mark.full
def test_a_box_that_tells_no_load_shows_none(stage: Any) -> None:
    a_run(stage, "capacity", "hidden", 3)
    scrub(stage.page, 2.2)
    boxes = stage.page.locator(".node.box .busy")
    expect(boxes).to_have_count(4)
    assert set(boxes.all_text_contents()) == {""}
