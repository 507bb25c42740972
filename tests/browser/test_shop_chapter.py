"""A visitor with a phone begins the first chapter of the shop, finishes it as homework, and takes
it into the second.
"""

import re

import pytest
from playwright.sync_api import expect

from labs.studio import library
from tests.browser.axe import violations
from tests.browser.board_steps import button, item, unfold
from tests.browser.people import join_with_homework

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 120_000}


def test_the_trouble_plays_before_the_task_and_the_repair_is_kept(new_context, live_site):
    page = new_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.on("console", lambda said: "Security Policy" in said.text and errors.append(said.text))
    page.goto(f"{live_site}/studio/shop/")
    assert violations(page, "the shop") == []
    page.get_by_role("link", name="Chapter 1").tap()
    button(page, "See what happens").tap()
    stage, task = page.locator(".board-stage"), page.locator("#task > summary")
    expect(stage).to_be_visible()
    expect(task).to_be_hidden()
    expect(page.locator(".board-note")).to_have_attribute("data-result", "missed", **SIMULATED)
    expect(task).to_be_focused()
    page.keyboard.press("Tab")
    expect(button(page, "Give me a hint")).to_be_focused()
    expect(page.get_by_text("Cause:")).to_be_hidden()
    button(page, "Why did it fail?").tap(**SIMULATED)
    expect(page.get_by_text("Cause:")).to_be_visible()
    button(page, "Give me a hint").tap()
    expect(page.locator("#hints li:visible")).to_be_focused()

    join_with_homework("shop-0")
    while button(page, "Give me another hint").is_visible():
        button(page, "Give me another hint").tap()
    moves = library.briefs()["shop-0"].chapter.hints[-1]
    button(page, "Show me the moves").tap()
    expect(page.locator("#hints li:focus")).to_contain_text("halves what it earns")
    assert moves not in page.content()
    assert violations(page, "a chapter") == []
    button(page, "Show them, for half the mark").tap()
    expect(page.locator("#hints li:focus")).to_have_text(moves)

    button(page, "Add Load balancer").tap()
    item(page, "shop").tap()
    page.get_by_role("spinbutton", name="Machines").fill("2")
    button(page, "Test").tap()
    expect(page.get_by_role("heading", name="Your shop survives")).to_be_focused(**SIMULATED)
    button(page, "Watch it give way").tap(**SIMULATED)
    expect(stage).to_contain_text("times the peak.")
    button(page, "Stop").tap()
    assert violations(page, "a pass") == []
    unfold(page, "Write down your decision")
    page.get_by_label("What did you decide?").fill("A spare machine.")
    page.reload()
    expect(page.locator("[data-assignment-note]")).to_contain_text("Your best result is 50 %")
    expect(page.get_by_label("What did you decide?")).to_have_value("A spare machine.")
    page.get_by_role("main").get_by_role("link", name="Your shop", exact=True).tap()
    page.get_by_role("link", name="The only machine").tap()
    expect(page.get_by_label("What did you decide?")).to_have_value("A spare machine.")
    page.get_by_role("link", name="Compare with our design").tap()
    expect(page.get_by_role("heading", name="Our design", exact=True)).to_be_visible()
    assert violations(page, "two designs") == []
    page.goto(f"{live_site}/studio/shop/document/")
    expect(page.get_by_text("A spare machine.")).to_be_visible()
    assert violations(page, "the design document") == []
    page.get_by_label("Your name").fill("Ada <b>")
    with page.expect_download() as download:
        button(page, "Download as one file").tap()
    file = download.value.path().read_text()
    assert all(text in file for text in ("Ada &lt;b&gt;", "A spare machine.", ">Load balancer<"))
    assert "--paper" in file and not re.search("<script|<link|studio-board|@font-face", file)

    page.goto(f"{live_site}/studio/briefs/shop-1/")
    button(page, "See what happens").tap()
    button(page, "Stop").tap()
    button(page, "Add Cache").tap()
    expect(item(page, "cache")).to_be_visible()
    button(page, "Close").tap()
    page.get_by_text("Start again, or look closer").tap()
    button(page, "Take over our design of chapter 1").tap()
    expect(item(page, "cache")).to_have_count(0)
    button(page, "Undo").tap()
    expect(item(page, "cache")).to_be_visible()
    assert errors == []


@pytest.mark.full
def test_a_later_chapter_shows_its_numbers_and_keeps_the_answer_for_a_hint(page, live_site):
    page.goto(f"{live_site}/studio/briefs/shop-7/")
    page.get_by_role("radio", name="Database").check()
    button(page, "See what happens").click()
    said = re.compile(r"You predicted Database, which reached \d+\s%. Shop ran out")
    expect(page.locator("#prediction")).to_have_text(said, **SIMULATED)
    load = item(page, "shop").locator(".load")
    expect(load).to_have_text(re.compile(r"peak (9\d|100) %, queue \d+"))
    item(page, "shop").click()
    page.get_by_role("spinbutton", name="Machines").fill("3")
    page.keyboard.press("Tab")
    expect(page.locator(".board-note")).to_contain_text("before your change")
    expect(load).to_be_visible()
    button(page, "Close").click()
    badges = page.locator(".board-new, [data-new]")
    expect(badges).to_have_count(0)
    button(page, "Give me a hint").click()
    expect(badges.first).to_be_visible()


@pytest.mark.full
def test_a_later_chapters_cause_names_the_remedy_only_after_a_hint(page, live_site):
    page.goto(f"{live_site}/studio/briefs/shop-8/")
    button(page, "See what happens").click()
    button(page, "Stop").click()
    expect(page.get_by_role("heading", name="misses an objective")).to_be_visible(**SIMULATED)
    button(page, "Why did it fail?").click()
    cause = page.locator(".design-cause:visible")
    expect(cause).to_contain_text("Cause: The whole flood reached Shop.", use_inner_text=True)
    button(page, "Give me a hint").click()
    named = "Cause: The whole flood reached Shop, because no rate limiter protects it."
    expect(cause).to_contain_text(named, use_inner_text=True)


@pytest.mark.full
def test_a_pass_is_not_claimed_for_a_design_that_fails(page, live_site):
    page.goto(f"{live_site}/studio/briefs/shop-1/")
    button(page, "See what happens").click()
    button(page, "Stop").click()
    heading = page.get_by_role("heading", name="Your shop survives")
    button(page, "Add Cache").click()
    button(page, "Test").click()
    expect(heading).to_be_focused(**SIMULATED)
    item(page, "cache").click()
    button(page, "Delete").click()
    button(page, "Test").click()
    expect(page.get_by_text("An earlier design of yours has passed")).to_be_visible(**SIMULATED)
    expect(heading).to_be_hidden()
    button(page, "Go back to that design").click()
    expect(item(page, "cache")).to_be_visible()
    with page.expect_response("**/judge/") as asked:
        button(page, "Test").click()
    assert "The design meets" in asked.value.text(), "its verdict is known"
    expect(heading).to_be_focused(**SIMULATED)
