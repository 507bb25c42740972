"""A click in a browser, through a real worker, as the operator sees it."""

import pytest
from playwright.sync_api import expect

from academy.accounts.models import User
from academy.monitoring import traces
from labs import runs
from tests.lab_page import log_in, player, until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.mark.full
def test_a_click_has_a_whole_trace_below_the_charts(live_site, page, eventually):
    adam = User.objects.create_superuser("adam")
    run = runs.create(adam, "raft", "steady")
    log_in(page, live_site, adam)
    page.goto(f"{live_site}/runs/{run.pk}/")
    until(page, "p.playback.here")
    player(page, "(p.transport.pause(), p.commands.step({action: 'crash', args: {node: 'n1'}}))")
    (trace,) = eventually(
        "the five spans",
        lambda: [one for one in traces.since(0) if one.run == run.pk and len(one.steps) == 5],
    )
    page.goto(f"{live_site}/monitoring/?order=newest")
    expect(page.locator(".command-trace", has_text=trace.id)).to_contain_text("raft: crash")
    expect(page.locator(".js-plotly-plot")).to_have_count(6, timeout=20_000)
