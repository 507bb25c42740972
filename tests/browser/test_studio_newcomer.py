"""A newcomer with a phone takes the pager, learns the studio and solves the shop, by taps."""

import pytest
from playwright.sync_api import expect

from academy.oncall import shifts
from tests.browser.axe import violations

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SIMULATED = {"timeout": 120_000}


@pytest.fixture
def phone(new_context):
    page = new_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    yield page
    assert errors == []


def tap(within, name):
    within.get_by_role("button", name=name).tap()


def select(within, id):
    within.locator(f'[data-id="{id}"] .box-body').tap()


@pytest.mark.full
def test_the_lesson_teaches_three_moves(phone, live_site):
    phone.goto(f"{live_site}/lessons/8.10/page/studio/")

    def begin(name):
        figure = phone.locator(f"#lab-first-{name}")
        figure.scroll_into_view_if_needed()
        expect(figure.locator(".coach-foot .failing")).to_be_visible(**SIMULATED)
        return figure, figure.locator(".coach-words")

    figure, words = begin("wire")
    select(figure, "shop")
    tap(figure, "Connect to another")
    select(figure, "database")
    expect(words).to_contain_text("It works", **SIMULATED)
    tap(figure, "Start again")
    expect(words).to_contain_text("cannot reach its data", **SIMULATED)

    figure, words = begin("component")
    tap(figure, "Add Load balancer")  # before the clients are selected
    select(figure, "shop")
    figure.get_by_role("spinbutton", name="Machines").fill("3")
    expect(words).to_contain_text("It works", **SIMULATED)

    figure, words = begin("timeout")
    select(figure, "shop")
    tap(figure, "Edit the wire to Reviews")
    figure.get_by_role("spinbutton", name="Timeout").fill("300")
    expect(words).to_contain_text("Turn on Fallback")
    figure.get_by_role("checkbox", name="Fallback").tap()
    expect(words).to_contain_text("It works", **SIMULATED)
    assert violations(phone, "the three moves") == []


@pytest.mark.full
def test_those_moves_solve_the_shop(phone, live_site):
    phone.goto(f"{live_site}/studio/briefs/shop/")
    tap(phone, "Start a design")
    select(phone, "people")
    expect(phone.get_by_role("button", name="Add Functions")).to_be_hidden()
    tap(phone, "Add Service")
    for part in ("Database", "Outside provider", "Cache"):
        tap(phone, f"Add {part}")
    select(phone, "people")
    tap(phone, "Add Load balancer")
    select(phone, "service")
    phone.get_by_role("spinbutton", name="Machines").fill("4")
    tap(phone, "Edit the wire to Reviews")
    expect(phone.get_by_label("Bulkhead")).to_be_hidden()
    phone.get_by_role("spinbutton", name="Timeout").fill("300")
    phone.get_by_role("checkbox", name="Fallback").tap()
    phone.get_by_text("More settings").tap()
    expect(phone.get_by_label("Bulkhead")).to_be_visible()
    tap(phone, "More components")
    expect(phone.get_by_role("button", name="Add Functions")).to_be_visible()
    phone.get_by_role("button", name="Test", exact=True).tap()
    expect(phone.locator("#announcement")).to_contain_text("The design", **SIMULATED)
    expect(phone.locator("#announcement")).to_have_text("The design meets the brief")
    expect(phone.locator(".board-budget")).to_contain_text("Bill:")
    expect(phone.get_by_role("main")).not_to_contain_text("” fails", use_inner_text=True)
    tap(phone, "What if you spent less?")
    expect(phone.locator("#advice")).to_contain_text("would fail", **SIMULATED)


@pytest.mark.full
def test_five_minutes_on_call_survive_a_wrong_rollback(phone, live_site, monkeypatch):
    monkeypatch.setattr(shifts, "draw_seed", lambda: 1)
    phone.goto(f"{live_site}/on-call/incidents/five-minutes/")
    tap(phone, "Take the pager")
    phone.get_by_text("Which requests fail?").tap(**SIMULATED)
    service = phone.locator("li.oc-tile.bad b").inner_text()
    phone.get_by_text("How are the machines?").tap()
    assert violations(phone, "the short console") == []
    crashed = phone.locator("p.oc-tile.bad", has_text=service).inner_text().split()[-1]
    for which, answer in (("has_not_text", "That did not help"), ("has_text", "fallen to 0 %")):
        phone.get_by_text("What changed tonight?").tap()
        tap(phone.locator(".oc-change", has_text=service).filter(**{which: crashed}), "Roll back")
        expect(phone.get_by_text(answer)).to_be_visible(**SIMULATED)
    phone.get_by_role("link", name="Explain what happened").tap()
    for answer in (f"library was updated on one {service}", "a machine that was down", "health"):
        phone.get_by_role("radio", name=answer).tap()
    tap(phone, "Submit and replay")
    expect(phone.get_by_text("Diagnosis 100 %")).to_be_visible(**SIMULATED)
