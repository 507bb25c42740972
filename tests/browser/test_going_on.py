"""Reading a lesson page by page, arriving at an old address, and going on where one stopped."""

import re

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from lessons.models import SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LONG = "A paragraph.\n\n" * 40
SOURCE = f"""---
id: "9.1"
title: Clocks
pages: {{skew: Clock skew, order: Order, summary: Summary}}
moved: {{sundial: "#drift"}}
---
# Clocks

## Clock skew {{#skew}}

{LONG}## Drift

{LONG}## Order

{LONG}### Vectors

Called.[^a]

{LONG}## Summary

{LONG}[^a]: A source.
"""


@pytest.fixture
def lesson(served, page):
    revisions.take_file(SOURCE)
    page.set_viewport_size({"width": 1280, "height": 900})
    return f"{served}/lessons/9.1/"


def ticked(page):
    return page.locator("[data-outline] .done a")


def press_next(page, address):
    page.locator("a[rel=next]").click()
    page.wait_for_url(address)


@pytest.mark.full
def test_a_visitor_goes_on_after_the_last_section_read(page, lesson, served):
    page.goto(f"{lesson}page/skew/")
    page.locator("#drift").evaluate("h => h.scrollIntoView({block: 'center'})")
    page.wait_for_function("() => document.cookie.includes('section=9.1/drift')")
    expect(ticked(page)).to_have_count(0)
    page.goto(f"{served}/practice/")
    page.locator("a.continue").click()
    expect(page.locator("#drift")).to_be_in_viewport()
    page.locator(".turn").scroll_into_view_if_needed()
    expect(ticked(page)).to_have_text(["Clock skew"])
    page.goto(lesson)
    expect(ticked(page)).to_have_text(["Clock skew"])
    page.locator("[data-stop]").get_by_role("link", name="Order").click()
    page.wait_for_url(f"{lesson}page/order/")


@pytest.mark.full
@pytest.mark.parametrize(("answer", "ticks"), [("Yes", ["Clock skew"]), ("No", [])])
def test_a_login_asks_before_it_takes_a_visitors_ticks(page, lesson, served, answer, ticks):
    User.objects.create_user("alice", password="correct-horse-9")
    page.goto(f"{lesson}page/skew/")
    press_next(page, f"{lesson}page/order/")
    page.goto(f"{served}/accounts/login/?next=/lessons/9.1/")
    page.locator("[name=login]").fill("alice")
    page.locator("[name=password]").fill("correct-horse-9")
    page.keyboard.press("Enter")
    page.get_by_role("button", name=f"{answer},").click()
    page.wait_for_url(lesson)
    page.wait_for_function("() => !localStorage.getItem('read:9.1')")
    expect(ticked(page)).to_have_text(ticks)
    assert SectionRead.objects.exists() == bool(ticks)


def test_next_counts_a_page_as_read_and_a_user_goes_on_elsewhere(
    page, lesson, served, browser, eventually
):
    alice = User.objects.create_user("alice")
    log_in(page, served, alice)
    page.goto(lesson)
    press_next(page, f"{lesson}page/skew/")
    press_next(page, f"{lesson}page/order/")
    expect(ticked(page)).to_have_text(["Clock skew"])
    eventually(
        "the place", lambda: (at := tracking.find_last_place(alice)) and at.section == "order"
    )
    phone = browser.new_context(viewport={"width": 390, "height": 800}).new_page()
    log_in(phone, served, alice)
    phone.goto(lesson)
    phone.locator("[data-stop] a").click()
    expect(phone.locator("h1")).to_have_text("Order")
    expect(phone.locator("h1")).to_be_in_viewport()
    phone.get_by_role("button", name="Pages").click()
    phone.locator("[data-outline]").get_by_role("link", name=re.compile("Clock skew")).click()
    phone.wait_for_url(f"{lesson}page/skew/")
    phone.context.close()


@pytest.mark.full
def test_a_lesson_without_pages_ticks_its_sections(page, lesson):
    revisions.take_file(re.sub("pages:.*\n", "", SOURCE))
    page.goto(lesson)
    page.locator("#drift").evaluate("h => h.scrollIntoView({block: 'center'})")
    expect(ticked(page)).to_have_text(["Clock skew"])
    page.reload()
    expect(page.locator("[data-stop] a")).to_have_text("Drift")


@pytest.mark.full
def test_an_old_address_arrives_and_back_returns(page, lesson, served):
    page.goto(f"{served}/accounts/login/")
    page.goto(f"{lesson}#vectors", wait_until="commit")
    page.wait_for_url(f"{lesson}page/order/#vectors")
    expect(page.locator("#vectors")).to_be_in_viewport()
    page.evaluate("() => { location.hash = 'sundial'; }")
    page.wait_for_url(f"{lesson}page/skew/#drift")
    expect(page.locator("#drift")).to_be_in_viewport()
    page.go_back()
    page.wait_for_url(f"{lesson}page/order/#vectors")
    page.go_back()
    page.wait_for_url(f"{served}/accounts/login/")
    page.goto(f"{lesson}#fn1", wait_until="commit")
    expect(page.locator("#fn1")).to_be_in_viewport()


@pytest.mark.full
def test_a_visitor_keeps_what_was_read_when_a_section_is_cut(page, lesson):
    page.goto(f"{lesson}page/order/")
    press_next(page, f"{lesson}page/summary/")
    revisions.take_file(SOURCE.replace("### Vectors", "## Vectors").replace("y}", "y, vectors: V}"))
    page.goto(lesson)
    expect(ticked(page)).to_have_text(["Order", "V"])
    page.evaluate("""() => localStorage.setItem("read:9.1", '["order"]')""")  # read after the cut
    page.reload()
    expect(ticked(page)).to_have_text(["Order"])
