"""An instructor prints a page, first with the browser and then as a handout."""

import pytest
from playwright.sync_api import expect

from lessons.publishing import revisions
from tests.browser.axe import violations
from tests.web.classes.lesson_figures import GUIDED_FIGURE
from tests.web.learning.small_course import write_lesson

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FORMULA = "\n$$\n" + " + ".join(["latency"] * 20) + "\n$$\n"


def write_table(columns):
    rows = [[f"Property{n}" for n in range(columns)], ["---"] * columns]
    rows.append([*["configurable"] * (columns - 1), f"END{columns}"])
    return "\n" + "".join(f"| {' | '.join(row)} |\n" for row in rows)


BOXES = "     ".join(["+----------+"] * 6)
WIDE = f"{write_table(10)}\n```text\n{BOXES}\n```\n{write_table(24)}"
FITS = """(paper) => [...paper.querySelectorAll("table, pre, .formula")].every((box) =>
  box.scrollWidth <= box.clientWidth + 1 && box.offsetWidth <= paper.clientWidth)"""
COUNT_LINES = """(code) => {
  const range = new Range();
  range.selectNodeContents(code);
  return new Set([...range.getClientRects()].map(({ top }) => top)).size;
}"""


def test_a_page_prints_its_picture_and_fits_the_paper(page, live_site, admin_client):
    revisions.take_file(write_lesson("9.1", a=GUIDED_FIGURE + FORMULA + WIDE))
    [cookie] = admin_client.cookies.values()
    page.context.add_cookies([{"name": cookie.key, "value": cookie.value, "url": live_site}])
    page.goto(f"{live_site}/lessons/9.1/page/a/")
    picture = page.locator(".figure-picture > svg")
    expect(page.locator(".guide-strip")).to_contain_text("Topple")
    assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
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
    assert page.locator(".handout-paper").evaluate(FITS)
    assert page.locator(".prose pre > code").evaluate(COUNT_LINES) == 1
    expect(page.get_by_role("cell", name="END24")).to_be_visible()
    expect(page.get_by_role("columnheader", name="Property0")).to_have_count(4)
