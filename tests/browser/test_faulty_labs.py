"""A student's view of a poster that comes late, and of a lab that is set aside."""

import pytest
from playwright.sync_api import expect

from labs import runs
from labs.budget.overruns import TIME, Overrun
from labs.runs import faults, posters
from tests.lab_page import until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.full
@pytest.mark.parametrize("address", ["/labs/raft/", "/labs/raft/?scenario=steady"])
def test_a_poster_that_comes_late_plays(live_site, page, monkeypatch, address):
    monkeypatch.setattr(posters, "PAGE_WAIT_S", 0)
    errors = []
    page.on("pageerror", lambda error: errors.append(error))
    assert "data-poster-url" in page.goto(live_site + address).text()
    until(page, "p.playback.state && p.runs.poster")
    assert not errors


def test_a_student_reads_that_the_lab_has_a_fault(live_site, page, monkeypatch):
    monkeypatch.setattr(faults, "_has_database", True)
    for number in range(faults.FAULTS_MAX):
        subject = faults.identify(runs.lab("raft"), {}, "poster", number)
        faults.record(subject, Overrun("raft", TIME, "raft/node.py", 12))
    page.route("**/beginning/*", lambda route: route.continue_())  # bypasses the browser's cache
    page.goto(f"{live_site}/labs/raft/")
    expect(page.get_by_text(faults.SET_ASIDE).first).to_be_visible(timeout=20_000)
    page.get_by_role("button", name="Try again").click()
    expect(page.get_by_role("button", name="Start a new run")).to_be_visible(timeout=20_000)
    expect(page.get_by_text("raft/node.py, line 12").first).to_be_visible()
