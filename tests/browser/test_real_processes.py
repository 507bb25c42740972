"""A student runs a lab on real processes, by either clock, and reloads the page in the middle."""

import re

import pytest
from playwright.sync_api import expect

from labs import runs
from labs.live import sandbox_workers
from tests.lab_page import log_in, player, scrub, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
PATIENT = {"timeout": 30_000}


def start_and_crash(page, clock):
    page.get_by_role("button", name="Set up a new run").click()
    page.get_by_label("Run on real processes").check()
    page.get_by_label("Clock", exact=True).select_option(label=f"In {clock}")
    page.get_by_role("button", name="Start a new run").click()
    expect(page.locator(".host-bar")).to_contain_text(clock, **PATIENT)
    process = page.locator(".host-bar li").first
    expect(process).to_have_text(re.compile(r"s1 pid \d+$"), **PATIENT)
    page.locator("lab-run .player").focus()
    page.keyboard.press("1")
    page.keyboard.press("s")
    expect(process).to_contain_text("SIGKILL", **PATIENT)
    return process


def test_a_crash_kills_a_process_in_virtual_and_in_wall_clock_time(page, live_site):
    errors = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    page.goto(f"{live_site}/labs/tickets/?scenario=one")
    start_and_crash(page, "virtual time")
    process = start_and_crash(page, "wall-clock time")
    page.reload()
    expect(process).to_contain_text("SIGKILL", **PATIENT)
    player(
        page, "p.view.hostBar.end()"
    )  # on a busy machine, the run and its button may be gone by now
    until(page, "p.session.ending")
    for name in ("Controls", "Share this moment", "End the run"):
        expect(page.get_by_role("button", name=name, exact=True)).to_be_hidden()
    player(page, "p.transport.pause()")
    scrub(page, 0.1)
    expect(process).not_to_contain_text("SIGKILL")
    assert errors == []


@pytest.mark.full
def test_without_a_worker_the_page_says_why_and_offers_the_simulator(
    page, live_site, django_user_model, monkeypatch
):
    monkeypatch.setattr(sandbox_workers, "status", lambda: sandbox_workers.NO_WORKER)
    why = sandbox_workers.NO_WORKER.reason
    alice = django_user_model.objects.create_user("alice")
    log_in(page, live_site, alice)
    page.goto(f"{live_site}/runs/{runs.create(alice, 'tickets', host='processes').pk}/")
    expect(page.locator(".banner")).to_contain_text(why, **PATIENT)
    page.get_by_role("button", name="Continue in the simulator").click()
    until(page, "p.playback.here && !p.querySelector('.host-bar')")
    page.get_by_role("button", name="Set up a new run").click()
    expect(page.locator(".host-choice")).to_contain_text(why, **PATIENT)
    expect(page.get_by_label("Run on real processes")).to_be_disabled()
