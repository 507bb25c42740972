"""A student shares their shop from a phone, and a stranger watches it survive."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from labs.catalog.studio.design import plain
from labs.studio import library
from labs.studio.judge import judge
from labs.studio.shop import read_solution
from tests.browser.axe import in_the_dark, violations
from tests.lab_page import log_in
from tests.studio_cases import pass_brief

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]


def pass_chapter(user, slug):
    design = read_solution(slug).design
    verdict = judge(design, library.briefs()[slug])
    pass_brief(user, slug, drawing=plain(design), verdict=plain(verdict))


def test_a_stranger_watches_a_shared_shop(page, live_site):
    student = User.objects.create_user(username="cleo")
    pass_chapter(student, "shop-0")
    log_in(page, live_site, student)
    page.set_viewport_size({"width": 390, "height": 400})
    page.goto(f"{live_site}/progress/", wait_until="networkidle")
    assert page.evaluate("!customElements.get('studio-board')"), "nobody sees the board yet"
    diagram = page.locator(".shop-standing .design-diagram")
    expect(diagram).to_be_visible()  # so somebody who goes offline now still has a picture
    page.locator("studio-board").evaluate("board => board.scrollIntoView()")
    expect(page.locator("studio-board .board-box").first).to_be_visible()
    expect(diagram).to_be_hidden()
    page.emulate_media(media="print")
    expect(diagram).to_be_visible()
    page.emulate_media(media="screen")
    page.set_viewport_size({"width": 390, "height": 800})
    page.get_by_role("link", name="Choose what to show").click()
    expect(page.locator(".showcase")).to_be_hidden()
    page.get_by_label("Your shop, with its verdicts").check()
    expect(page.locator(".showcase .design-diagram")).to_be_visible()
    page.get_by_role("button", name="Create a link").click()
    link = page.get_by_label("Link to your page").input_value()

    page.context.clear_cookies()
    page.goto(link)
    board = page.locator("studio-board")
    board.evaluate("el => el.addEventListener('play-ended', (e) => el.dataset.met = e.detail.met)")
    page.get_by_role("button", name="Watch: A machine stops").click()
    expect(board).to_have_attribute("data-met", "true", timeout=90_000)
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    assert violations(page, "shared shop") + in_the_dark(page, "shared shop") == []
