"""The statements in the figures on isolation levels can be dragged, and moved by keyboard."""

import pytest
from playwright.sync_api import expect

from tests.player.figure_page import look_at
from tests.player.guide_steps import open_course_guide
from tests.player.readers import BrowserReader

pytestmark = pytest.mark.full


def test_a_moved_statement_pushes_its_own_session_along(stage):
    reader, page = BrowserReader(stage), stage.page
    open_course_guide(reader, "tx-levels")

    def locate(key):
        return page.locator(f'.target[data-target="{key}"]')

    locate("Ben 3").hover()
    held, goal = locate("Ben 3").bounding_box(), locate("Ana 3").bounding_box()
    page.mouse.down()
    page.mouse.move(held["x"] + held["width"] / 2, goal["y"] + goal["height"] / 2, steps=4)
    look_at(page, "transactions-schedule-held")
    page.mouse.up()
    reader.advance(4_000_000)
    expect(locate("Ben 1")).to_have_attribute("aria-label", "Ben's SELECT stock, position 1")
    expect(locate("Ana 1")).to_have_attribute("aria-label", "Ana's SELECT stock, position 4")

    locate("Ana 1").press("Enter")
    locate("zone row 2").press("Enter")
    assert reader.advance(10_000_000, 0)
    expect(page.locator(".figure-picture")).to_contain_text("counts 5, database says 6")
