"""An instructor prints a page, first with the browser and then as a handout."""

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.browser.axe import violations
from tests.web.classes.lesson_figures import GUIDED_FIGURE
from tests.web.learning.small_course import write_lesson

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FORMULA = "\n$$\n" + " + ".join(["latency"] * 20) + "\n$$\n"


def test_a_page_prints_its_picture_and_fits_the_paper(page, live_site, admin_client):
    revisions.take_file(write_lesson("9.1", a=GUIDED_FIGURE + FORMULA))
    [cookie] = admin_client.cookies.values()
    page.context.add_cookies([{"name": cookie.key, "value": cookie.value, "url": live_site}])
    page.goto(f"{live_site}/lessons/9.1/page/a/")
    picture = page.locator(".figure-picture > svg")
    expect(page.locator(".guide-strip")).to_contain_text("Topple")
    page.emulate_media(media="print")
    expect(picture).to_be_visible()
    assert "Topple" not in page.inner_text("main")

    page.emulate_media(media="screen")
    page.get_by_role("button", name="Teach").click()
    page.get_by_role("link", name="Print this page").click()
    expect(page.get_by_role("button", name="Print or save")).to_be_enabled(timeout=60_000)
    expect(picture).to_contain_text("stopped")
    assert violations(page, "handout") == []
    page.emulate_media(media="print")
    expect(picture).to_be_visible()
    assert page.locator(".formula").evaluate("(box) => box.scrollWidth <= box.clientWidth")
