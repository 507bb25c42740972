"""Typing into the console of a real lab."""

import pytest
from playwright.sync_api import expect

from labs.runs import real_queue
from labs.sandbox.jail import Availability
from tests.browser.real_labs import PATIENT, press
from tests.lab_page import log_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.needs("bubblewrap")
def test_a_student_completes_recalls_and_stops_commands(page, live_site, django_user_model):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    real_queue.announce(Availability("server"))  # Redis was emptied since the last heartbeat
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    page.goto(f"{live_site}/labs/etcd/")
    press(page, "Start a real cluster")
    expect(page.locator(".real-badge")).to_contain_text("Live: etcd 3.4", **PATIENT)
    line, output = page.get_by_label("Command for Console"), page.locator(".console-output")
    jobs, hint, keys = (
        page.locator(".console-jobs li"),
        page.locator(".console-hint"),
        page.keyboard,
    )

    for typed in ("etc", "wa", "job --pre", ""):
        line.press_sequentially(typed)
        keys.press("Tab")
    expect(line).to_have_value("etcdctl watch job --prev-kv")
    keys.press("Enter")
    expect(jobs).to_contain_text("etcdctl watch job", **PATIENT)
    keys.type("put job one")
    keys.press("Shift+Enter")
    keys.type("get job --hex\n")
    expect(output).to_contain_text("PUT\njob\none", **PATIENT)
    expect(output).to_contain_text(r"\x6f\x6e\x65", **PATIENT)
    expect(output.locator(".source").first).to_contain_text("From ")
    expect(hint).to_contain_text("Ctrl-C stops the newest", **PATIENT)
    keys.press("Control+c")
    expect(jobs).to_have_count(0, **PATIENT)

    keys.type("a draft")
    for key, shown in (
        ("ArrowUp", "get job --hex"),
        ("ArrowUp", "put job one"),
        ("ArrowDown", "get job --hex"),
        ("ArrowDown", "a draft"),
        ("Control+c", ""),
    ):
        keys.press(key)
        expect(line).to_have_value(shown)

    for typed, answer in (("txn", "compares:"), ("", "success requests"), ("", "failure requests")):
        keys.type(f"{typed}\n")
        expect(output).to_contain_text(answer, **PATIENT)
        expect(hint).to_contain_text("An empty line ends", **PATIENT)
    keys.press("Control+c")
    expect(hint).to_contain_text("Tab completes", **PATIENT)
    keys.press("Tab")
    expect(page.get_by_role("button", name="Run", exact=True)).to_be_focused()
    press(page, "End and keep the recording")
    expect(page.locator(".real-badge")).to_contain_text("Recording", **PATIENT)
    assert errors == []


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_statement_typed_on_two_lines_runs_once_it_is_whole(page, live_site, django_user_model):
    real_queue.announce(Availability("server"))
    log_in(page, live_site, django_user_model.objects.create_user("alice"))
    page.goto(f"{live_site}/labs/postgresql/")
    press(page, "Start a real cluster")
    expect(page.locator(".real-badge")).to_contain_text("Live: PostgreSQL 18", **PATIENT)
    page.locator(".console textarea").press_sequentially("select 'all'\nwhere false;\n")
    expect(page.locator(".console-output")).to_contain_text("(0 rows)", **PATIENT)
    expect(page.locator(".console-output .typed")).to_have_count(1)
    press(page, "End and keep the recording")
    expect(page.locator(".real-badge")).to_contain_text("Recording", **PATIENT)
