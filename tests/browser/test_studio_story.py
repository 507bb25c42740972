"""A student goes from a brief to a verdict and into the gallery of the class."""

import json
import re

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import JoinMethod, SchoolClass
from academy.quizzes.models import Help
from labs.catalog.studio.design import plain
from labs.studio import library
from tests.browser.axe import violations
from tests.browser.board_steps import item, press, start, unfold
from tests.browser.people import join_with_homework
from tests.lab_page import until
from tests.studio_cases import lacking

pytestmark = [pytest.mark.full, pytest.mark.django_db(transaction=True)]

JUDGED = {"timeout": 120_000}


def test_from_a_brief_to_the_gallery(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.on("console", lambda said: "Content Security" in said.text and errors.append(said.text))
    page.context.add_cookies([{"name": "route", "value": "whole-module", "url": live_site}])
    page.goto(f"{live_site}/practice/briefs/")
    page.locator("#by-lesson").get_by_role("link", name="The café").click()
    expect(page.locator(".traffic-bars > div")).to_have_count(24, **JUDGED)
    expect(page.locator("script[src*=plotly]")).to_have_count(0)
    page.get_by_text("Import", exact=True).click()
    file = json.dumps(plain(library.reference("shop"))).encode()
    page.get_by_label("JSON file").set_input_files(
        {"name": "tea.json", "mimeType": "application/json", "buffer": file}
    )
    with page.expect_navigation():
        page.get_by_role("button", name="Import as a new design").click()

    unfold(page, "Your estimate")
    page.get_by_label("Machines, mean").fill("0,04k servers")
    desktop = page.viewport_size
    page.set_viewport_size({"width": 390, "height": 844})
    press(page, "Test")
    expect(page.locator("#judgement")).to_contain_text("The design meets the brief", **JUDGED)
    expect(page.locator("#judgement .design-days")).to_be_in_viewport()
    page.set_viewport_size(desktop)
    assert violations(page, "a verdict") == []

    User.objects.update(is_guest=False)
    members.enrol(SchoolClass.objects.create(name="Systems"), User.objects.get(), JoinMethod.CODE)
    page.reload()
    unfold(page, "Your estimate")
    expect(page.locator("#said-machines")).to_have_text("Read as 40. That is 10 times too high.")
    page.get_by_text("Share", exact=True).click()
    page.get_by_role("button", name="Show in the gallery").click()
    expect(page.locator(".design-chart .scatterlayer .point")).to_have_count(1, **JUDGED)
    assert violations(page, "a gallery") == []
    assert errors == []


def test_a_missed_day_names_its_cause_and_can_be_watched(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    page.goto(f"{live_site}/studio/briefs/shortener/")
    page.get_by_text("Import", exact=True).click()
    file = json.dumps(plain(lacking("shortener", "w2", {"timeout_ms": 3000}))).encode()
    page.get_by_label("JSON file").set_input_files(
        {"name": "links.json", "mimeType": "application/json", "buffer": file}
    )
    with page.expect_navigation():
        press(page, "Import as a new design")
    join_with_homework("shortener")
    page.reload()
    press(page, "Test")
    expect(page.locator("#judgement")).to_contain_text("The design misses an objective", **JUDGED)
    expect(page.locator(".design-cause").first).to_contain_text("links has a timeout of 3,000 ms")
    assert violations(page, "a verdict with a cause") == []
    press(page, "Show it on the board")
    expect(page.locator(".board-sheet").get_by_label("Timeout")).to_have_value("3000")
    press(page, "Close")
    expect(page.locator("[data-assignment-note]")).to_contain_text("Your best result is", **JUDGED)
    press(page, "Suggest a remedy")
    expect(page.locator("#advice")).to_contain_text("a remedy halves what it earns")
    assert not Help.objects.exists()
    press(page, "Suggest it, for half the mark")
    expect(page.locator("#advice")).to_contain_text("set “Timeout” to", **JUDGED)
    expect(page.locator("#advice")).to_be_focused()
    assert Help.objects.get().subject == "shortener"
    page.get_by_role("button", name="Watch the failed run").click()
    failed = "A machine stops. The design failed."
    expect(page.locator(".board-note")).to_contain_text(failed, **JUDGED)
    assert errors == []


def test_a_rehearsal_has_a_result_and_leaves_the_numbers_of_the_judge_alone(page, live_site):
    start(page, live_site)
    bill, result = page.locator(".board-bill"), page.locator(".board-rehearsal")
    item(page, "shop").click()
    page.locator(".board-sheet").get_by_label("Size").select_option("medium")
    expect(page.locator(".board-sheet")).to_contain_text("$238 a month, busy or idle: 2 machines")
    expect(bill).to_contain_text("The fixed cost is $314")
    press(page, "Run")
    until(page, "p.session.status === 'live'")
    press(page, "Rehearse: A rush")
    source = page.locator("#estimate [data-source]")
    expect(source).to_contain_text("This run had an unusual load", **JUDGED)
    press(page, "Test")
    expect(bill).to_contain_text("Why it is there: On an ordinary day", **JUDGED)
    expect(result).to_contain_text("Rehearsal missed", **JUDGED)
    expect(page.locator("lab-run")).not_to_contain_text("On target")
    expect(bill).to_contain_text("the budget does not apply")
    press(page, "End run")
    expect(result).to_be_visible()
    expect(source).to_have_text("Measured by the judge on an ordinary day.")
    press(page, "Undo")
    expect(result).to_be_hidden()
    expect(bill).to_contain_text("The fixed cost is $196")


def test_the_shop_is_solved_on_a_phone_by_roles_and_names_alone(new_context, live_site):
    page = new_context(viewport={"width": 320, "height": 700}, has_touch=True).new_page()
    page.goto(f"{live_site}/studio/briefs/shop/")
    page.get_by_role("button", name="Start a design").tap()
    page.get_by_text("The drawing as a list").tap()
    outline = page.get_by_role("list", name="Components and their wires")
    sheet = page.get_by_role("group", name="Selection")

    def tap(name, within=page):
        within.get_by_role("button", name=name, exact=True).tap()

    expect(page.get_by_role("button", name="Add Functions")).to_be_hidden()
    tap("Clients", outline)
    for part in ("Load balancer", "Service", "Cache", "Database"):
        tap(f"Add {part}")
    tap("Service", outline)
    expect(sheet.locator(":focus")).to_have_count(1)
    sheet.get_by_label("Machines").fill("4")
    tap("Add Outside provider")
    tap("Wire from Service to Reviews", outline)
    sheet.get_by_label("Timeout").fill("500")
    sheet.get_by_label("Fallback").tap()
    expect(outline).to_contain_text("called by Load balancer, calls Cache and Reviews")
    assert page.evaluate("document.documentElement.scrollWidth") == 320
    assert violations(page, "the drawing as a list") == []
    tap("Test")
    expect(page.locator("#announcement")).to_have_text("The design meets the brief", **JUDGED)

    page.evaluate("""() => {
      window.heard = [];
      const { voice } = document.querySelector("studio-board").board;
      new MutationObserver(() => heard.push(voice.textContent)).observe(voice, { childList: true });
    }""")
    tap("Stop")
    tap("Watch “A machine stops”")
    page.wait_for_function("() => heard.join().includes('Service: partly down')", **JUDGED)


def test_the_board_of_a_failed_run_says_what_split_brain_did_to_the_customers(page, live_site):
    page.goto(f"{live_site}/studio/briefs/bank/")
    expect(page.get_by_role("heading", name="What is not judged")).to_be_visible()
    page.get_by_text("Import", exact=True).click()
    file = json.dumps(plain(lacking("bank", "ledger", {"failover": "timeout"}))).encode()
    page.get_by_label("JSON file").set_input_files(
        {"name": "bank.json", "mimeType": "application/json", "buffer": file}
    )
    with page.expect_navigation():
        page.get_by_role("button", name="Import as a new design").click()
    page.get_by_role("link", name="Open the workbench").click()
    press(page, "Test")
    watch = page.get_by_role("button", name=re.compile("Watch.*A zone is cut off"))
    expect(page.locator("#judgement")).to_contain_text("which is split brain", **JUDGED)
    watch.click(**JUDGED)
    harm = page.locator(".board-harm")
    expect(harm).to_contain_text("two leaders, so customers see different data", **JUDGED)
    expect(harm).to_contain_text("“transfer” was saved, but it is gone", **JUDGED)
    expect(page.locator(".board-rehearsal")).to_contain_text("two leaders at once", **JUDGED)
    item(page, "ledger").click()
    expect(page.get_by_label("Failover by")).to_have_value("timeout")
