"""The waterfall of a request that is not in the sample, on the whole site."""

import pytest
from playwright.sync_api import expect

from tests.lab_page import player, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
WORKER_MS = 30_000


@pytest.mark.full
def test_the_slowest_a_numbered_and_a_failed_request_are_traced(page, live_site):
    page.goto(f"{live_site}/labs/ratelimit/?scenario=greedy")
    until(page, "p.view.cluster.plan")
    player(page, "void p.view.tabs.showNamed('waterfall')")
    page.get_by_role("button", name="Any request").click()
    finder = page.get_by_role("group", name="Any request")
    total, offered = page.locator(".fall-total"), page.locator(".fall-bar option")

    def enter(label, number):
        finder.get_by_label(label).fill(str(number))
        finder.get_by_label(label).press("Enter")

    enter("Second", 9)
    expect(finder).to_contain_text("requests ended from 9 to 10 s", timeout=WORKER_MS)
    expect(total).to_contain_text("done")
    times = [title.split(" after ")[1] for title in offered.all_text_contents()]
    expect(total).to_contain_text(max(times, key=lambda took: float(took.split()[0])))
    assert player(page, "p.view.selection.request") < 0
    expect(page.locator(".fall-rows")).to_contain_text("service")
    expect(page.locator(".trail .line")).not_to_have_count(0)

    enter("No.", 7)
    expect(page.locator(".fall-bar option:checked")).to_contain_text("No. 7,", timeout=WORKER_MS)
    finder.get_by_role("button", name="Next failed").click()
    expect(page.locator(".fall-bar option:checked")).not_to_contain_text(
        "No. 7,", timeout=WORKER_MS
    )
    expect(total).to_contain_text("failed")

    # after a command the run has other requests
    burst = "p.lab.actions.find(({ name }) => name === 'burst')"
    player(page, f"void p.view.acting.carryOut({burst}, {{ client: 'greedy', requests: 5 }})")
    expect(finder).to_be_hidden(timeout=WORKER_MS)
    expect(page.locator(".trail .line")).to_have_count(0)
